#include "pages/coding/noticebar.h"

#include "widgets/screenreader.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>

namespace retrylab {

NoticeBar::NoticeBar() : m_text(new QLabel), m_action(new QPushButton), m_close(new QPushButton)
{
    m_text->setObjectName(QStringLiteral("sourceNotice"));
    m_text->setTextFormat(Qt::PlainText);
    m_text->setWordWrap(true);
    m_text->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred); // A long path must not widen the page.
    m_action->setObjectName(QStringLiteral("sourceNoticeAction"));
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(8, 4, 4, 4);
    layout->addWidget(m_text, 1);
    layout->addWidget(m_action);
    layout->addWidget(m_close);
    connect(m_action, &QPushButton::clicked, this, [this] { m_notice.action(); });
    connect(m_close, &QPushButton::clicked, this, &QWidget::hide);
    hide();
}

void NoticeBar::showNotice(const Notice &notice)
{
    m_notice = notice;
    setAlarming(notice.isError);
    m_text->setText(notice.text);
    m_action->setText(notice.actionText);
    m_action->setVisible(bool(notice.action));
    m_close->setText(tr("Close"));
    show();
    speak(*m_text, notice.text);
}

} // namespace retrylab

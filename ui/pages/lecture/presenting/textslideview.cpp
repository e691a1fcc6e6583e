#include "pages/lecture/presenting/textslideview.h"

#include "export/lecture/slide.h"
#include "pages/lecture/presenting/slidebody.h"
#include "widgets/fittedlabel.h"
#include "widgets/screenreader.h"

#include <QPainter>
#include <QVBoxLayout>

#include <algorithm>

namespace retrylab {

namespace {

/// A label, so that screen readers get its text.
class SlideBodyLabel : public QLabel
{
public:
    SlideBodyLabel()
    {
        setTextFormat(Qt::PlainText);
        setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    }
    QSize minimumSizeHint() const override { return {0, 0}; }

protected:
    void paintEvent(QPaintEvent *) override
    {
        QFont largest = font();
        largest.setPixelSize(std::max(1, parentWidget()->height() / 18));
        QPainter painter(this);
        SlideBody(text(), largest, size(), alignment() & Qt::AlignHorizontal_Mask).paint(painter);
    }
};

} // namespace

TextSlideView::TextSlideView(QWidget *parent) : QWidget(parent), m_title(new FittedLabel), m_text(new SlideBodyLabel)
{
    QFont bold;
    bold.setBold(true);
    m_title->setFont(bold);
    m_title->setObjectName(QStringLiteral("textSlideTitle"));
    m_text->setObjectName(QStringLiteral("textSlideBody"));
    auto *layout = new QVBoxLayout(this);
    layout->addWidget(m_title);
    layout->addWidget(m_text);
}

void TextSlideView::setSlide(const QString &title, const QString &text, bool isOpening)
{
    const QString heading = shortenedForSlide(title), body = withBullets(shortenedForSlide(text));
    if (heading == m_title->text() && body == m_text->text() && isOpening == m_isOpening)
        return;
    m_isOpening = isOpening;
    m_title->setText(heading);
    m_text->setText(body);
    fit();
    speak(*this, heading + u'\n' + body, Speak::Debounced);
}

void TextSlideView::setPicture(QWidget *picture)
{
    if (picture == m_picture)
        return;
    if (m_picture)
        m_picture->hide();
    m_picture = picture;
    if (picture && layout()->indexOf(picture) < 0)
        static_cast<QVBoxLayout *>(layout())->addWidget(picture, 36);
    if (picture)
        picture->show();
    fit();
}

void TextSlideView::fit()
{
    constexpr int smallest = 10, charactersInOneLine = 80;
    auto *rows = static_cast<QVBoxLayout *>(layout());
    const bool hasPicture = m_picture != nullptr;
    const int margin = hasPicture ? 0 : width() / 20;
    rows->setContentsMargins(margin, 0, margin, hasPicture ? 0 : height() / 30);
    rows->setSpacing(height() / (hasPicture ? 100 : 30));
    m_title->setVisible(!hasPicture);
    m_text->setVisible(!hasPicture || !m_text->text().isEmpty());
    rows->setStretch(0, m_isOpening ? 5 : 1);
    rows->setStretch(1, hasPicture ? 2 + 2 * int(m_text->text().size() > charactersInOneLine) : 6);
    m_title->setAlignment(m_isOpening ? Qt::AlignHCenter | Qt::AlignBottom : Qt::AlignLeft | Qt::AlignVCenter);
    m_text->setAlignment((m_isOpening ? Qt::AlignHCenter : Qt::AlignLeft) | Qt::AlignTop);
    m_title->setPixelRange(smallest, height() / (m_isOpening ? 9 : 12));
}

void TextSlideView::resizeEvent(QResizeEvent *event)
{
    fit();
    QWidget::resizeEvent(event);
}

} // namespace retrylab

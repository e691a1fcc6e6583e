#include "pages/lab/subjectpanel.h"

#include <QLabel>
#include <QListWidget>
#include <QVBoxLayout>

namespace retrylab {

SubjectPanel::SubjectPanel(QWidget *parent) : QWidget(parent), m_title(new QLabel)
{
    QFont bold = m_title->font();
    bold.setBold(true);
    m_title->setFont(bold);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 3, 0, 0);
    layout->addWidget(m_title);
    hide();
}

void SubjectPanel::setSubject(const Subject &subject)
{
    if (std::exchange(m_subject, subject) == subject)
        return;
    setVisible(!subject.title.isEmpty());
    if (!m_lines) {
        m_lines = new QListWidget;
        m_lines->setObjectName(QStringLiteral("subject"));
        m_lines->setWordWrap(true);
        m_lines->setSpacing(2);
        m_lines->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
        m_lines->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
        m_lines->setMinimumWidth(fontMetrics().height() * 7);
        static_cast<QVBoxLayout *>(layout())->addWidget(m_lines, 1);
    }
    m_title->setText(subject.title);
    m_lines->setAccessibleName(subject.title);
    m_lines->setWhatsThis(tr("The state of the value or lease at this point in the run."));
    while (m_lines->count() > subject.lines.size())
        delete m_lines->item(m_lines->count() - 1);
    for (int row = 0; row < subject.lines.size(); ++row) {
        if (row == m_lines->count())
            m_lines->addItem(QString());
        m_lines->item(row)->setText(subject.lines[row]);
    }
}

} // namespace retrylab

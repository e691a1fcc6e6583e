#include "pages/coding/suppliedpane.h"

#include "widgets/elidedlabel.h"

#include <QFile>

namespace retrylab {

SuppliedPane::SuppliedPane() : Card({}), m_title(new ElidedLabel), m_editor(new CodeEditor)
{
    QFont bold;
    bold.setBold(true);
    m_title->setFont(bold);
    m_title->setContentsMargins(4, 0, 0, 0);
    if (QFile file(QStringLiteral(":/program-template/racy.py")); file.open(QIODevice::ReadOnly | QIODevice::Text))
        m_editor->setPlainText(QString::fromUtf8(file.readAll()));
    m_editor->setObjectName(QStringLiteral("suppliedEditor"));
    m_editor->setReadOnly(true);
    m_editor->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    contents().addWidget(m_title);
    contents().addWidget(m_editor, 1);
    retranslate();
}

void SuppliedPane::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    Card::changeEvent(event);
}

void SuppliedPane::retranslate()
{
    m_title->setText(tr("Supplied handler (read-only, not graded)"));
    m_editor->setAccessibleName(m_title->text());
}

} // namespace retrylab

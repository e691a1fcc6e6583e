#include "pages/coding/warninglist.h"

#include "widgets/theme.h"

#include <QAbstractTextDocumentLayout>
#include <QEvent>
#include <QtMath>

namespace retrylab {

WarningList::WarningList()
{
    setObjectName(QStringLiteral("codingWarnings"));
    setReadOnly(true);
    setTabChangesFocus(true);
    setFrameShape(QFrame::NoFrame);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Maximum);
    connect(document()->documentLayout(), &QAbstractTextDocumentLayout::documentSizeChanged, this, &QWidget::updateGeometry);
    hide();
}

void WarningList::showWarnings(const QList<ProgramWarning> &warnings)
{
    m_warnings = warnings;
    refresh();
    setVisible(!warnings.isEmpty());
}

QSize WarningList::sizeHint() const
{
    return {0, qCeil(document()->size().height())};
}

QSize WarningList::minimumSizeHint() const
{
    return {0, std::min(sizeHint().height(), 3 * fontMetrics().lineSpacing())};
}

void WarningList::refresh()
{
    const Colors &colors = colorsOf(palette());
    QString rows;
    for (const ProgramWarning warning : std::as_const(m_warnings)) {
        rows += QStringLiteral("<tr><td style='color: %1'><b>△</b></td><td>%2</td></tr>")
                    .arg(colors.warn.name(), warningText(warning).toHtmlEscaped());
    }
    setAccessibleName(tr("Warnings"));
    setHtml(QStringLiteral("<table width='100%' cellspacing='0' cellpadding='4' bgcolor='%1'>%2</table>")
                .arg(colors.warnFill.name(), rows));
}

void WarningList::changeEvent(QEvent *event)
{
    QTextEdit::changeEvent(event);
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::PaletteChange)
        refresh();
}

} // namespace retrylab

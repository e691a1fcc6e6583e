#include "views/questions/stepguide.h"

#include "course/lessons/runschema.h"
#include "narration/stepbranch.h"
#include "widgets/codefont.h"
#include "widgets/theme.h"

#include <QRegularExpression>

#include <utility>

namespace retrylab {

namespace {

QString guideHeading(const QString &title, bool isFirst = false)
{
    return QStringLiteral("<h4 style=\"margin-top:%1px; margin-bottom:2px\">%2</h4>")
        .arg(isFirst ? 0 : 10)
        .arg(title.toHtmlEscaped());
}

} // namespace

StepGuide::StepGuide()
{
    setObjectName(QStringLiteral("stepGuide"));
    setReadOnly(true);
    setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard); // A screen reader follows the caret.
    setTabChangesFocus(true);
    setUndoRedoEnabled(false);
    document()->setDocumentMargin(8);
}

QString StepGuide::missingKeyNote(const Design &design, const QPalette &palette)
{
    if (design.recordKey)
        return {};
    return QStringLiteral("<b style=\"color:%1\">%2</b>")
        .arg(colorsOf(palette).warn.name(), tr("The requests table has no primary key.").toHtmlEscaped());
}

/// Constraints on the idempotency key are bold.
QString StepGuide::sqlHtml(const QStringList &statements) const
{
    static const QRegularExpression constraint(QStringLiteral("((PRIMARY KEY|UNIQUE)\\([^)]*\\))"));
    QString html;
    for (const QString &sql : statements) {
        html += QStringLiteral("<div style=\"font-family:'%1'; color:%2; margin-left:14px; text-indent:-14px\">%3;</div>")
                    .arg(codeFont().families().join(u"','"), colorsOf(palette()).transaction.name(),
                         sql.toHtmlEscaped().replace(constraint, QStringLiteral("<b>\\1</b>")));
    }
    return html;
}

QString StepGuide::schemaHtml(const Experiment &experiment) const
{
    const QString note = missingKeyNote(experiment.design, palette());
    return guideHeading(tr("Schema"), true) + (note.isEmpty() ? note : QStringLiteral("<div>%1</div>").arg(note)) +
           sqlHtml(pragmasOf(experiment) + schemaOf(experiment));
}

QString StepGuide::stepsHtml(const QString &title, const Experiment &experiment, const Design &design,
                             const QList<Step> &steps) const
{
    if (steps.isEmpty())
        return {};
    QString html = guideHeading(title) + QStringLiteral("<table cellspacing=\"0\" cellpadding=\"3\">");
    for (int i = 0; i < steps.size(); ++i) {
        const QStringList sql = statementsOf(experiment, design, steps[i]);
        const QString name = QStringLiteral("<div><b>%1</b></div>").arg(stepLine(design, steps[i]).toHtmlEscaped());
        html += QStringLiteral("<tr><td>%1</td><td>%2<div>%3 <b>%4</b></div></td></tr>")
                    .arg(QString::number(i + 1), sql.isEmpty() ? name : sqlHtml(sql), stepDescription(steps[i]).toHtmlEscaped(),
                         branchText(design, steps, i).toHtmlEscaped());
    }
    return html + QStringLiteral("</table>");
}

void StepGuide::setExperiment(const Experiment &experiment)
{
    setAccessibleName(tr("Schema and SQL"));
    setWhatsThis(tr("The tables of this experiment, and the SQL that each step executes. Names such as :rid are parameters."));
    const Design &design = experiment.design, &retry = experiment.designOfTry(2);
    QString html = schemaHtml(experiment) + stepsHtml(tr("The server’s steps"), experiment, design, design.steps) +
                   stepsHtml(tr("The relay’s steps"), experiment, design, design.relay);
    if (retry != design)
        html += stepsHtml(tr("The steps of the server that handles the retry"), experiment, retry, retry.steps);
    if (std::exchange(m_html, html) != html) // Keeps the scroll position.
        setHtml(html);
}

} // namespace retrylab

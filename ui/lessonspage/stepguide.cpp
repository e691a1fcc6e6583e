#include "lessonspage/stepguide.h"

#include "widgets/fieldcolumn.h"
#include "widgets/scaledfont.h"
#include "widgets/theme.h"

#include <QLabel>

namespace retrylab {

namespace {
constexpr qreal kGuideTextScale = 1.15;
}

StepGuide::StepGuide() : Card({}), m_text(new QLabel)
{
    m_text->setObjectName(QStringLiteral("stepGuide"));
    m_text->setTextFormat(Qt::RichText);
    m_text->setWordWrap(true);
    m_text->setAlignment(Qt::AlignTop);
    m_text->setBackgroundRole(QPalette::Base);
    contents().addWidget(new FieldColumn(m_text));
}

void StepGuide::setDesign(const Design &design)
{
    const Colors &c = colorsOf(palette());
    const auto section = [this, &design](const QString &title, const QList<Step> &steps) {
        QString html = QStringLiteral("<h3>%1</h3><table cellspacing=\"0\" cellpadding=\"%2\">")
                           .arg(title.toHtmlEscaped(), QString::number(fontMetrics().height() / 2));
        for (qsizetype i = 0; i < steps.size(); ++i) {
            QString description = stepDescription(steps[i]);
            if (const QString heading = stepLine(steps[i]) + QStringLiteral(": "); description.startsWith(heading))
                description.remove(0, heading.size());
            html += QStringLiteral("<tr><td>%1</td><td><b>%2</b><br>%3</td></tr>")
                        .arg(QString::number(i + 1), stepLine(design, steps[i]).toHtmlEscaped(), description.toHtmlEscaped());
        }
        return steps.isEmpty() ? QString() : html + QStringLiteral("</table>");
    };
    m_text->setFont(scaledFont(font(), kGuideTextScale));
    m_text->setText(section(tr("The server’s steps"), design.steps) + section(tr("The relay’s steps"), design.relay) +
                    QStringLiteral("<p style=\"color:%1\">%2</p>")
                        .arg(c.dim.name(), tr("Run the experiment to see the results here.").toHtmlEscaped()));
}

} // namespace retrylab

#include "window/help/manual.h"

#include "support/i18n/language.h"
#include "widgets/actions.h"

#include <QAction>
#include <QCoreApplication>
#include <QFile>
#include <QRegularExpression>

namespace retrylab {

namespace {

struct ManualText
{
    Q_DECLARE_TR_FUNCTIONS(Manual)
};

QString shortcutRow(const QAction &action)
{
    const QString keys = shortcutsText(action);
    const QString name = action.text().remove(u'&');
    const QString tip = action.toolTip().remove(QStringLiteral(" (%1)").arg(keys));
    QStringList cells{keys, name, tip == name ? QString() : tip.simplified()};
    static const QRegularExpression markup(QStringLiteral(R"(([\\`*_<>|~&\[\]]))"));
    return QStringLiteral("| %1 |").arg(cells.replaceInStrings(markup, QStringLiteral(R"(\\1)")).join(QStringLiteral(" | ")));
}

} // namespace

QList<ManualSection> manualSections()
{
    const auto pages = [](const char *names) { return QString::fromLatin1(names).split(u' '); };
    return {{ManualText::tr("For everyone"),
             pages("first-experiments.md experiments.md designs.md failure-model.md glossary.md install.md changes.md")},
            {ManualText::tr("For students"),
             pages("self-study.md safe-handler.md testing-programs.md assignments.md http-and-postgresql.md")},
            {ManualText::tr("For teachers"), pages("first-class.md teaching.md grading.md writing-lessons.md")},
            {ManualText::tr("For script authors"), pages("commands.md formats.md")},
            {ManualText::tr("For contributors"), pages("architecture.md subsystems.md contributing.md benchmarks.md")}};
}

QStringList manualPages()
{
    QStringList pages;
    for (const ManualSection &section : manualSections())
        pages << section.pages;
    return pages;
}

QString manualPage(const QString &name)
{
    QFile file(QStringLiteral(":/docs/%1/%2").arg(Language::current(), name));
    if (!file.exists())
        file.setFileName(QStringLiteral(":/docs/") + name);
    return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}

QImage manualPicture(const QString &link)
{
    return QImage(QStringLiteral(":/") + link.section(QStringLiteral("../"), -1));
}

QString shortcutsPage(const QList<const QAction *> &actions)
{
    QStringList table{QStringLiteral("| %1 | %2 | %3 |")
                          .arg(ManualText::tr("Shortcut"), ManualText::tr("Action"), ManualText::tr("Description")),
                      QStringLiteral("|---|---|---|")};
    for (const QAction *action : actions) {
        if (!action->shortcuts().isEmpty())
            table << shortcutRow(*action);
    }
    const QStringList blocks{
        QStringLiteral("# ") + ManualText::tr("Keyboard shortcuts"),
        table.join(u'\n'),
        ManualText::tr("Press Alt and the underlined letter to open a menu. Tab moves to the next control."),
        ManualText::tr("The arrow keys move the kill point, step through the trace, or move between table cells. Enter opens "
                       "the selected cell."),
        ManualText::tr("In “Edit steps”, the arrow keys select a step, Ctrl and an arrow key move it, and Delete removes it. Tab "
                       "moves to the available steps, and Space adds one."),
        ManualText::tr("In the Lab, F7 or Ctrl+D lists the actions on the diagram, and Ctrl+H covers the server. In a paused "
                       "race, Alt+1 to Alt+9 step that worker."),
        ManualText::tr(
            "In this window, Ctrl+F searches the manual, Enter goes to the next match, and Escape closes the window.")};
    return blocks.join(QStringLiteral("\n\n"));
}

QString headingAnchor(const QString &heading)
{
    static const QRegularExpression punctuation(QStringLiteral(R"([^\p{L}\p{N} _-])"));
    return heading.toLower().remove(punctuation).replace(u' ', u'-');
}

} // namespace retrylab

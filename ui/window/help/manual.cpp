#include "window/help/manual.h"

#include "support/i18n/language.h"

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
    QStringList keys;
    for (const QKeySequence &sequence : action.shortcuts())
        keys << sequence.toString(QKeySequence::NativeText);
    const QString name = action.text().remove(u'&');
    const QString tip = action.toolTip().remove(QStringLiteral(" (%1)").arg(keys.constFirst()));
    QStringList cells{keys.join(QStringLiteral(", ")), name, tip == name ? QString() : tip.simplified()};
    static const QRegularExpression markup(QStringLiteral(R"(([\\`*_<>|~&\[\]]))"));
    return QStringLiteral("| %1 |").arg(cells.replaceInStrings(markup, QStringLiteral(R"(\\1)")).join(QStringLiteral(" | ")));
}

} // namespace

QStringList manualPages()
{
    return QStringLiteral("first-experiments.md safe-handler.md first-class.md http-and-postgresql.md experiments.md "
                          "self-study.md teaching.md designs.md failure-model.md glossary.md testing-programs.md "
                          "assignments.md grading.md writing-lessons.md install.md changes.md commands.md formats.md "
                          "architecture.md subsystems.md contributing.md benchmarks.md")
        .split(u' ');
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
        ManualText::tr(
            "When several workers are waiting in a paused run, Alt+1, Alt+2 and so on advance that worker by one step."),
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

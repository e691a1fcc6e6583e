#include "cli/help.h"

#include "cli/handlers.h"
#include "cli/textlayout.h"
#include "model/design/designfile.h"
#include "support/i18n/contexts.h"

#include <QTextStream>

#include <algorithm>
#include <limits>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

/// A term and its explanation.
using Definitions = QList<std::pair<QString, QString>>;

/// The name with everything that is required or positional: "code DESIGN -o FILE". infix follows the name.
QString synopsisOf(const CommandSpec &command, const QString &infix = {})
{
    QStringList name{command.name}, positional, named;
    for (const Option &option : command.options) {
        if (option.name == command.selector())
            name << option.valueName;
        else if (option.isPositional())
            positional << (option.isRequired ? option.valueName : u'[' + option.valueName + u']');
        else if (option.isRequired)
            named << usageOf(option);
    }
    if (command.isGroup())
        positional << u"COMMAND"_s;
    return (name + QStringList{infix} + positional + named).join(u' ').simplified();
}

QString descriptionOf(const CommandSpec &command)
{
    return command.description.isEmpty() ? command.summary.left(1).toUpper() + command.summary.mid(1) + u'.'
                                         : command.description;
}

QString exampleOf(const CommandSpec &command)
{
    return u"retrylab %1 %2"_s.arg(command.name, command.example);
}

std::pair<QString, QString> definitionOf(const Option &option)
{
    QStringList terms, text{option.help};
    if (option.isPositional())
        terms << option.valueName;
    if (option.isNamed())
        terms << (option.spellings().join(u", "_s) + u' ' + option.valueName).trimmed();
    if (!option.choices.isEmpty() && option.type == Option::Type::Choice)
        text << CommandLineText::tr("One of: %1.").arg(option.choices.join(u", "_s));
    else if (!option.choices.isEmpty())
        text << CommandLineText::tr("For example: %1.").arg(option.choices.join(u", "_s));
    if (option.range.high == std::numeric_limits<int>::max())
        text << CommandLineText::tr("Minimum: %1.").arg(option.range.low);
    else if (option.range.high > 0)
        text << CommandLineText::tr("Range: %1 to %2.").arg(option.range.low).arg(option.range.high);
    if (!option.defaultValue.isEmpty())
        text << CommandLineText::tr("Default: %1.").arg(option.defaultValue);
    return {terms.join(u", "_s), text.join(u' ')};
}

/// Positional arguments come first.
Definitions optionsOf(const CommandSpec &command, Option::Listing listing)
{
    QList<Option> options = command.options;
    std::stable_partition(options.begin(), options.end(), [](const Option &option) { return option.isPositional(); });
    Definitions definitions;
    for (const Option &option : std::as_const(options)) {
        if (option.listing == listing)
            definitions << definitionOf(option);
    }
    return definitions;
}

/// Leaves out groups, and the subcommands of a command that is listed itself.
Definitions subcommandsOf(const CommandSpec &parent)
{
    Definitions definitions;
    const CommandSpec *previous = nullptr;
    const QList<CommandSpec> table = commandTable();
    for (const CommandSpec &command : table) {
        const bool isCovered = previous && previous->contains(command) && command.selector().isEmpty();
        if (!parent.contains(command) || command.summary.isEmpty() || command.isGroup() || isCovered)
            continue;
        definitions.append({synopsisOf(command), command.summary});
        previous = &command;
    }
    return definitions;
}

int helpWidth()
{
    return std::clamp(terminalWidth().value_or(defaultTextWidth), 50, 100);
}

QString helpParagraph(const QString &text)
{
    return u'\n' + wrapLine(text, helpWidth()).join(u'\n') + u'\n';
}

QString helpSection(const QString &heading, const Definitions &definitions, int indent = 26)
{
    QString text = definitions.isEmpty() ? QString() : u'\n' + heading + u'\n';
    for (const auto &[term, explanation] : definitions) {
        QString start = u"  "_s + term;
        if (start.size() + 2 > indent)
            text += std::exchange(start, {}) + u'\n';
        for (const QString &line : wrapLine(explanation, helpWidth() - indent))
            text += std::exchange(start, {}).leftJustified(indent) + line + u'\n';
    }
    return text;
}

QString usageLine(const QString &synopsis)
{
    return CommandLineText::tr("Usage: retrylab %1").arg(synopsis) + u'\n';
}

QString titleLine()
{
    return CommandLineText::tr("Retry Lab: when is it safe to retry?") + u'\n';
}

QString exitCodesParagraph()
{
    return helpParagraph(
        CommandLineText::tr("Exit codes: 0 success, 1 a tested program failed or the result differs from --expect, "
                            "2 invalid arguments, 3 could not run."));
}

/// Fits on a screen of 80 columns and 40 lines.
QString overviewText()
{
    const QList<CommandSpec> table = commandTable();
    const auto task = [&table](const QString &heading, const QString &names) {
        Definitions definitions;
        for (const QString &name : names.split(u','))
            if (const auto command = std::ranges::find(table, name, &CommandSpec::name); command != table.end())
                definitions.append({synopsisOf(*command), command->summary});
        return helpSection(heading, definitions);
    };
    const Definitions examples{
        {u"retrylab run kill-points"_s, CommandLineText::tr("kill a worker in three ways, and retry")},
        {u"retrylab guarantees one-commit"_s, CommandLineText::tr("see which faults a design survives")},
        {u"retrylab new handler submit.py"_s, CommandLineText::tr("start writing your own request handler")}};
    constexpr int kExampleIndent = 34;
    return titleLine() + helpSection(CommandLineText::tr("Examples:"), examples, kExampleIndent) +
           task(CommandLineText::tr("Run an experiment:"), u"window,designs,run race,run traffic"_s) +
           task(CommandLineText::tr("Find failures:"), u"guarantees,check,attack"_s) +
           task(CommandLineText::tr("Test your own code:"), u"new,test,attack --program"_s) +
           task(CommandLineText::tr("Teach a class:"), u"lecture,figure,lessons collect,grade"_s) +
           helpSection(CommandLineText::tr("Get help:"),
                       {{u"help COMMAND"_s, CommandLineText::tr("show the options of a command")},
                        {u"help --all"_s, CommandLineText::tr("list all commands and designs")}}) +
           exitCodesParagraph();
}

QString allCommandsText()
{
    Definitions commands = subcommandsOf({});
    commands.append({u"--version"_s, CommandLineText::tr("show the Retry Lab and SQLite versions")});
    return titleLine() + u'\n' + usageLine(u"[COMMAND] [options]"_s) + helpSection(CommandLineText::tr("Commands:"), commands) +
           helpParagraph(CommandLineText::tr("Designs: %1; or a design file saved from the window").arg(designIds())) +
           exitCodesParagraph();
}

QString roffText(const QString &plain)
{
    QString text;
    for (const QChar c : plain) {
        if (c.unicode() > 0x7f)
            text += u"\\[u%1]"_s.arg(QString::number(c.unicode(), 16).toUpper().rightJustified(4, u'0'));
        else
            text += c == u'\\' ? u"\\e"_s : c == u'-' ? u"\\-"_s : QString(c);
    }
    return text.startsWith(u'.') || text.startsWith(u'\'') ? u"\\&"_s + text : text;
}

QString roffBold(const QString &plain)
{
    return u"\\fB"_s + roffText(plain) + u"\\fR"_s;
}

QString roffList(const Definitions &definitions)
{
    QString text;
    for (const auto &[term, explanation] : definitions)
        text += u".TP\n%1\n%2\n"_s.arg(roffBold(term), roffText(explanation));
    return text;
}

QString roffSection(const CommandSpec &command)
{
    QStringList sharedNames;
    for (const Option &option : command.options) {
        if (option.listing == Option::Listing::Shared)
            sharedNames << roffBold(u"--"_s + option.name);
    }
    return u".SS %1\n.PP\n%2\n.PP\n%3\n"_s.arg(roffText(command.name), roffBold(u"retrylab "_s + synopsisOf(command)),
                                               roffText(descriptionOf(command))) +
           roffList(optionsOf(command, Option::Listing::Own)) +
           u".PP\nShared options: %1.\n.PP\nExample: %2\n"_s.arg(sharedNames.join(u", "_s), roffBold(exampleOf(command)));
}

} // namespace

QString usageOf(const Option &option)
{
    return option.isPositional() ? option.valueName : option.spellings().constLast() + u' ' + option.valueName;
}

QString helpText(const CommandSpec &command)
{
    if (command.name.isEmpty())
        return overviewText();
    QString text = usageLine(synopsisOf(command, u"[options]"_s)) + helpParagraph(descriptionOf(command)) +
                   helpSection(CommandLineText::tr("Commands:"), subcommandsOf(command)) +
                   helpSection(CommandLineText::tr("Options:"), optionsOf(command, Option::Listing::Own)) +
                   helpSection(CommandLineText::tr("Shared options:"), optionsOf(command, Option::Listing::Shared));
    if (!command.example.isEmpty())
        text += u'\n' + CommandLineText::tr("Example:") + u"\n  "_s + exampleOf(command) + u'\n';
    return text;
}

int helpCommand(const Invocation &call, const Options &)
{
    const Invocation described(QStringList{u"--help"_s} + call.rest());
    if (call.has(u"all") && call.value(u"words").isEmpty()) {
        QTextStream(stdout) << allCommandsText();
        return ExitOk;
    }
    return execute(described, described.command().run);
}

int manPageCommand(const Invocation &, const Options &)
{
    QTextStream out(stdout);
    out << ".SH COMMANDS\n" << roffList(subcommandsOf({}));
    Definitions shared;
    for (const CommandSpec &command : commandTable()) {
        if (command.summary.isEmpty() || command.isGroup())
            continue;
        out << roffSection(command);
        for (const auto &definition : optionsOf(command, Option::Listing::Shared)) {
            if (!shared.contains(definition))
                shared << definition;
        }
    }
    out << ".SH SHARED OPTIONS\n" << roffList(shared);
    return ExitOk;
}

} // namespace retrylab

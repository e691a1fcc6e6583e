#include "cli/help.h"

#include "cli/handlers.h"
#include "cli/textlayout.h"
#include "model/design/designfile.h"
#include "support/files/atomicwrite.h"
#include "support/i18n/contexts.h"

#include <QFile>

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

/// How a document marks up the parts of the reference.
struct Markup
{
    QString (*text)(const QString &);
    QString (*code)(const QString &);
    QString heading, subheading, paragraph, listStart, listItem; ///< Patterns for QString::arg().
    bool abbreviatesSharedOptions = false;
};

QString definitionList(const Definitions &definitions, const Markup &markup)
{
    QString text = definitions.isEmpty() ? QString() : markup.listStart;
    for (const auto &[term, explanation] : definitions)
        text += markup.listItem.arg(markup.code(term), markup.text(explanation));
    return text;
}

QStringList sharedOptionNames(const CommandSpec &command)
{
    QStringList names;
    for (const Option &option : command.options) {
        if (option.listing == Option::Listing::Shared)
            names << u"--"_s + option.name;
    }
    return names;
}

QString codeList(QStringList terms, const Markup &markup)
{
    std::ranges::transform(terms, terms.begin(), markup.code);
    return terms.join(u", "_s);
}

/// Options that an earlier command has described are only named, unless that reference would be about as long.
QString ownOptionsText(const CommandSpec &command, const QList<CommandSpec> &earlier, const Markup &markup)
{
    constexpr int kShortExplanation = 40;
    Definitions own = optionsOf(command, Option::Listing::Own);
    QStringList references;
    for (const CommandSpec &other : earlier) {
        Definitions remaining = own;
        QStringList names;
        qsizetype saved = 0;
        for (const auto &definition : optionsOf(other, Option::Listing::Own)) {
            if (remaining.removeOne(definition)) {
                const QString &terms = definition.first; // Such as "DESIGN, --design DESIGN".
                names << terms.mid(std::max<qsizetype>(0, terms.indexOf(u"--"))).section(u' ', 0, 0).remove(u',');
                saved += definition.second.size();
            }
        }
        if (saved > kShortExplanation) {
            references << u"As for %1: %2."_s.arg(markup.code(other.name), codeList(names, markup));
            own = remaining;
        }
    }
    return definitionList(own, markup) + (references.isEmpty() ? QString() : markup.paragraph.arg(references.join(u' ')));
}

/// Leaves out the options of every command, and abbreviates a long list that an earlier command has given.
QString sharedOptionsText(const CommandSpec &command, const QList<CommandSpec> &earlier, const QStringList &universal,
                          const Markup &markup)
{
    constexpr int kLongList = 12;
    QStringList names = sharedOptionNames(command), parts;
    if (!markup.abbreviatesSharedOptions)
        return markup.paragraph.arg(u"Shared options: %1."_s.arg(codeList(names, markup)));
    for (const CommandSpec &other : earlier) {
        const QStringList known = sharedOptionNames(other);
        if (known.size() >= kLongList && std::ranges::all_of(known, [&](const QString &name) { return names.contains(name); })) {
            parts << u"those of "_s + markup.code(other.name);
            names.removeIf([&](const QString &name) { return known.contains(name); });
        }
    }
    names.removeIf([&](const QString &name) { return universal.contains(name); });
    if (!names.isEmpty())
        parts << codeList(names, markup);
    return parts.isEmpty() ? QString() : markup.paragraph.arg(u"Shared options: %1."_s.arg(parts.join(u", and "_s)));
}

/// A section for each command, then the shared options.
QString referenceText(const Markup &markup)
{
    QList<CommandSpec> commands = commandTable(), earlier;
    commands.removeIf([](const CommandSpec &command) { return command.summary.isEmpty() || command.isGroup(); });
    QStringList universal = sharedOptionNames(commands.constFirst());
    for (const CommandSpec &command : std::as_const(commands))
        universal.removeIf([&](const QString &name) { return !sharedOptionNames(command).contains(name); });
    QString text;
    Definitions shared;
    for (const CommandSpec &command : std::as_const(commands)) {
        text += markup.subheading.arg(markup.text(command.name)) +
                markup.paragraph.arg(markup.code(u"retrylab "_s + synopsisOf(command))) +
                markup.paragraph.arg(markup.text(descriptionOf(command))) + ownOptionsText(command, earlier, markup) +
                sharedOptionsText(command, earlier, universal, markup) +
                markup.paragraph.arg(u"Example: "_s + markup.code(exampleOf(command)));
        for (const auto &definition : optionsOf(command, Option::Listing::Shared)) {
            if (!shared.contains(definition))
                shared << definition;
        }
        earlier << command;
    }
    return text + markup.heading.arg(u"Shared options"_s) +
           markup.paragraph.arg(u"Every command accepts %1."_s.arg(codeList(universal, markup).replace(u", "_s, u" and "_s))) +
           definitionList(shared, markup);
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
    const auto bold = [](const QString &plain) -> QString { return u"\\fB"_s + roffText(plain) + u"\\fR"_s; };
    const Markup markup{roffText, bold, u".SH %1\n"_s, u".SS %1\n"_s, u".PP\n%1\n"_s, {}, u".TP\n%1\n%2\n"_s};
    QTextStream(stdout) << markup.heading.arg(u"COMMANDS"_s) << definitionList(subcommandsOf({}), markup)
                        << referenceText(markup).replace(u".SH Shared options"_s, u".SH SHARED OPTIONS"_s);
    return ExitOk;
}

/// Regenerates the part of commands.md from the heading "Commands" up to the heading "Schedules".
int referenceCommand(const Invocation &call, const Options &)
{
    QFile file(call.value(u"file"));
    if (!file.open(QIODevice::ReadOnly | QIODevice::Text))
        return runError({ErrorCode::FileNotReadable, file.fileName(), file.errorString()});
    QString page = QString::fromUtf8(file.readAll());
    file.close();
    const qsizetype start = page.indexOf(u"## Commands\n"), end = page.indexOf(u"## Schedules\n");
    if (start < 0 || end < start)
        return usageError(file.fileName() + u" lacks the headings Commands and Schedules"_s);
    const auto code = [](const QString &plain) -> QString { return u'`' + plain + u'`'; };
    const QString text = referenceText({markdownText, code, u"\n## %1\n"_s, u"\n### %1\n"_s, u"\n%1\n"_s,
                                        u"\n| Option | Meaning |\n|---|---|\n"_s, u"| %1 | %2 |\n"_s, true});
    const auto written = writeWhole(file.fileName(), page.replace(start, end - start, u"## Commands\n%1\n"_s.arg(text)).toUtf8());
    return written ? ExitOk : runError(written.error());
}

} // namespace retrylab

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
        if (!option.isListed())
            continue;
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

QString helpSection(const QString &heading, const Definitions &definitions, int width)
{
    constexpr int kIndent = 26;
    QString text = definitions.isEmpty() ? QString() : u'\n' + heading + u'\n';
    for (const auto &[term, explanation] : definitions) {
        QString start = u"  "_s + term;
        if (start.size() + 2 > kIndent)
            text += std::exchange(start, {}) + u'\n';
        for (const QString &line : wrapLine(explanation, width - kIndent))
            text += std::exchange(start, {}).leftJustified(kIndent) + line + u'\n';
    }
    return text;
}

/// How a document marks up the parts of the reference.
struct Markup
{
    QString (*text)(const QString &);
    QString (*code)(const QString &);
    QString heading, subheading, paragraph, listStart, listItem; ///< Patterns for QString::arg().
};

QString referenceText(const Markup &markup)
{
    const auto list = [&](const Definitions &definitions) {
        QString text = definitions.isEmpty() ? QString() : markup.listStart;
        for (const auto &[term, explanation] : definitions)
            text += markup.listItem.arg(markup.code(term), markup.text(explanation));
        return text;
    };
    QString text = markup.heading.arg(u"Commands"_s) + list(subcommandsOf({})).replace(u"| Option |"_s, u"| Command |"_s);
    Definitions shared;
    for (const CommandSpec &command : commandTable()) {
        if (command.summary.isEmpty() || command.isGroup())
            continue;
        QStringList sharedNames;
        for (const Option &option : command.options) {
            if (option.listing != Option::Listing::Shared)
                continue;
            sharedNames << markup.code(u"--"_s + option.name);
            if (const auto definition = definitionOf(option); !shared.contains(definition))
                shared << definition;
        }
        text += markup.subheading.arg(markup.text(command.name)) +
                markup.paragraph.arg(markup.code(u"retrylab "_s + synopsisOf(command))) +
                markup.paragraph.arg(markup.text(descriptionOf(command))) + list(optionsOf(command, Option::Listing::Own)) +
                markup.paragraph.arg(u"Shared options: "_s + sharedNames.join(u", "_s) + u'.') +
                markup.paragraph.arg(u"Example: "_s + markup.code(exampleOf(command)));
    }
    return text + markup.heading.arg(u"Shared options"_s) + list(shared);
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
    const int width = std::clamp(terminalWidth().value_or(defaultTextWidth), 50, 100);
    const auto paragraph = [width](const QString &text) { return u'\n' + wrapLine(text, width).join(u'\n') + u'\n'; };
    const QString usage = CommandLineText::tr("Usage: retrylab %1");
    Definitions commands = subcommandsOf(command);
    if (command.name.isEmpty()) {
        commands.append({u"--version"_s, CommandLineText::tr("show the Retry Lab and SQLite versions")});
        return CommandLineText::tr("Retry Lab: when is it safe to retry?") + u"\n\n"_s + usage.arg(u"[COMMAND] [options]"_s) +
               u'\n' + helpSection(CommandLineText::tr("Commands:"), commands, width) +
               paragraph(CommandLineText::tr("Designs: %1; or a design file saved from the window").arg(designIds())) +
               paragraph(CommandLineText::tr(
                   "Exit codes: 0 success, 1 result differs from --expect, 2 invalid arguments, 3 could not run."));
    }
    QString text = usage.arg(synopsisOf(command, u"[options]"_s)) + u'\n' + paragraph(descriptionOf(command)) +
                   helpSection(CommandLineText::tr("Commands:"), commands, width) +
                   helpSection(CommandLineText::tr("Options:"), optionsOf(command, Option::Listing::Own), width) +
                   helpSection(CommandLineText::tr("Shared options:"), optionsOf(command, Option::Listing::Shared), width);
    if (!command.example.isEmpty())
        text += u'\n' + CommandLineText::tr("Example:") + u"\n  "_s + exampleOf(command) + u'\n';
    return text;
}

int helpCommand(const Invocation &call, const Options &)
{
    const Invocation described(QStringList{u"--help"_s} + call.rest());
    return execute(described, described.command().run);
}

int manPageCommand(const Invocation &, const Options &)
{
    const auto bold = [](const QString &plain) -> QString { return u"\\fB"_s + roffText(plain) + u"\\fR"_s; };
    QString text = referenceText({roffText, bold, u".SH %1\n"_s, u".SS %1\n"_s, u".PP\n%1\n"_s, {}, u".TP\n%1\n%2\n"_s});
    QTextStream(stdout)
        << text.replace(u".SH Commands"_s, u".SH COMMANDS"_s).replace(u".SH Shared options"_s, u".SH SHARED OPTIONS"_s);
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
                                        u"\n| Option | Meaning |\n|---|---|\n"_s, u"| %1 | %2 |\n"_s});
    const auto written = writeWhole(file.fileName(), page.replace(start, end - start, text.mid(1) + u'\n').toUtf8());
    return written ? ExitOk : runError(written.error());
}

} // namespace retrylab

#include "cli/invocation.h"

#include "cli/help.h"
#include "cli/options.h"
#include "cli/output.h"
#include "cli/progressline.h"
#include "cli/suggestion.h"
#include "model/experiment/experimentfields.h"
#include "support/files/typedpath.h"
#include "support/i18n/contexts.h"
#include "support/i18n/language.h"

#include <QCommandLineParser>
#include <QFileInfo>
#include <QSet>

#include <algorithm>
#include <new>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

/// The options of a command and its subcommands.
QStringList spellingsWithin(const QList<CommandSpec> &table, const CommandSpec &parent)
{
    QStringList spellings;
    for (const CommandSpec &command : table) {
        if (command.name != parent.name && !parent.contains(command))
            continue;
        for (const Option &option : command.options)
            spellings << option.spellings();
    }
    return spellings;
}

/// Each command needs its own parser: --kills takes a value in chaos but not in schedules.
/// It also gets the options of the other commands, so that their values are not mistaken for the name of a command.
void addOptionsFor(const CommandSpec &command, const QList<CommandSpec> &table, QCommandLineParser &parser)
{
    parser.setSingleDashWordOptionMode(QCommandLineParser::ParseAsLongOptions); // Or else -theme would contain -h.
    QSet<QString> added;
    for (const CommandSpec &owner : QList{command} + table) {
        for (const Option &option : owner.options) {
            QStringList names = option.names();
            names.removeIf([&added](const QString &name) { return added.contains(name); });
            if (!names.isEmpty())
                parser.addOption({names, {}, option.valueName});
            added += QSet(names.cbegin(), names.cend());
        }
    }
}

bool parseArguments(QCommandLineParser &parser, const QStringList &arguments)
{
    return parser.parse(QStringList{u"retrylab"_s} + arguments);
}

/// How many parts the command's name has; -1 unless the arguments contain them all.
qsizetype matchLength(const CommandSpec &command, const QList<CommandSpec> &table, const QStringList &arguments)
{
    const QStringList words = command.words();
    if (!words.isEmpty() && !arguments.contains(words.constLast())) // Saves building most of the parsers.
        return -1;
    QCommandLineParser parser;
    addOptionsFor(command, table, parser);
    parseArguments(parser, arguments);
    if (parser.positionalArguments().mid(0, words.size()) != words)
        return -1;
    if (command.selector().isEmpty())
        return words.size();
    return parser.isSet(command.selector()) ? words.size() + 1 : -1;
}

/// The parser reports no positions, so this parses ever more arguments until a positional one appears.
QStringList withoutFirstPositional(QCommandLineParser &parser, QStringList arguments)
{
    for (qsizetype i = 0; i < arguments.size(); ++i) {
        parseArguments(parser, arguments.first(i + 1));
        if (!parser.positionalArguments().isEmpty()) {
            arguments.removeAt(i);
            break;
        }
    }
    return arguments;
}

} // namespace

Invocation::Invocation(const QStringList &arguments)
{
    parse(commandTable(), arguments);
    if (const QString language = value(u"lang"); Language::all().contains(language) && language != Language::current()) {
        Language::use(language);
        parse(commandTable(), arguments); // Again, for translated texts.
    }
}

void Invocation::parse(const QList<CommandSpec> &table, const QStringList &arguments)
{
    m_values.clear();
    m_error.clear();
    qsizetype longest = -1;
    for (const CommandSpec &command : table) {
        if (const qsizetype length = matchLength(command, table, arguments); length > longest) {
            longest = length;
            m_command = command;
        }
    }
    QCommandLineParser parser;
    addOptionsFor(m_command, table, parser);
    m_rest = arguments;
    for (qsizetype i = 0; i < m_command.words().size(); ++i)
        m_rest = withoutFirstPositional(parser, m_rest);
    const bool isWellFormed = parseArguments(parser, m_rest);

    for (const QString &argument : arguments) {
        if (argument.contains(QChar::ReplacementCharacter)) // What Qt makes of invalid bytes.
            fail(CommandLineText::tr("“%1” is not valid UTF-8").arg(argument));
    }
    if (const QStringList unknown = parser.unknownOptionNames(); !unknown.isEmpty()) {
        const QString spelling = spellingOf(unknown.constFirst());
        fail(withSuggestion(CommandLineText::tr("unknown option “%1”").arg(spelling),
                            closestWord(spelling, spellingsWithin(table, m_command)), helpHint()));
    }
    checkSubcommand(table, parser.positionalArguments().value(0));
    readOptions(table, parser);
    if (!isWellFormed)
        explainSyntaxError(parser.optionNames());
    readPositionals(parser.positionalArguments());
    for (const Option &option : std::as_const(m_command.options))
        checkValue(option);
}

void Invocation::checkSubcommand(const QList<CommandSpec> &table, const QString &word)
{
    const QStringList subcommands = subcommandWords(table, m_command);
    const QString expected = CommandLineText::tr("expected one of: %1").arg(subcommands.join(u", "_s));
    if (word.isEmpty() && m_command.isGroup())
        fail(CommandLineText::tr("%1 requires %2").arg(m_command.name, u"COMMAND"_s) + u"; "_s + expected);
    if (word.isEmpty() || subcommands.isEmpty())
        return;
    // The commands that have both subcommands and a handler take a file in the same position.
    const bool isPath = word.contains(u'.') || word.contains(u'/') || QFileInfo::exists(pathFromText(word));
    if (isPath && !m_command.isGroup())
        return;
    m_unknownCommand = word;
    const QString prefix = m_command.name.isEmpty() ? QString() : m_command.name + u' ';
    QString meant = closestWord(word, subcommands);
    if (findDesign(word) && subcommands.contains(u"check") && !m_command.isGroup())
        meant = u"check "_s + word;
    else if (meant.isEmpty() &&
             std::ranges::any_of(table, [&](const CommandSpec &one) { return one.name == prefix + u"run "_s + word; }))
        meant = u"run "_s + word;
    fail(withSuggestion(CommandLineText::tr("unknown command “%1”").arg(prefix + word), meant.isEmpty() ? meant : prefix + meant,
                        prefix.isEmpty() ? helpHint() : expected));
}

void Invocation::readOptions(const QList<CommandSpec> &table, const QCommandLineParser &parser)
{
    for (const QString &name : parser.optionNames()) {
        if (const Option *option = m_command.findNamed(name)) {
            m_values[option->name] = option->takesValue() ? parser.values(name) : QStringList{QString()};
            continue;
        }
        const auto variant = std::ranges::find_if(
            table, [&](const CommandSpec &other) { return m_command.contains(other) && other.findNamed(name); });
        const QString command = m_command.name.isEmpty() ? u"window"_s : m_command.name;
        fail(CommandLineText::tr("%1 does not support %2").arg(command, spellingOf(name)) + u"; "_s +
             (variant == table.end() ? helpHint() : CommandLineText::tr("see retrylab %1").arg(variant->name + u" --help"_s)));
    }
    if (value(m_command.selector()) == u"--help") // As in "attack --program --help".
        m_values.insert(u"help"_s, {});
}

/// The parser reports a missing or unexpected value only as a sentence in Qt's own words.
void Invocation::explainSyntaxError(const QStringList &givenNames)
{
    for (const QString &name : givenNames) {
        const Option *option = m_command.findNamed(name);
        if (!option)
            continue;
        const auto uses = std::ranges::count_if(givenNames,
                                                [option](const QString &one) { return option->names().contains(one); });
        if (option->takesValue() && values(option->name).size() < uses) {
            m_unfinishedOption = option->name;
            fail(CommandLineText::tr("%1 requires %2").arg(spellingOf(name), option->valueName));
        } else if (!option->takesValue() && !m_rest.filter(u'-' + name + u'=').isEmpty()) {
            fail(CommandLineText::tr("%1 does not take a value").arg(spellingOf(name)));
        }
    }
}

void Invocation::readPositionals(QStringList words)
{
    bool hasText = false;
    for (const Option &option : std::as_const(m_command.options)) {
        hasText = hasText || (option.type == Option::Type::Text && has(option.name));
        if (option.isPositional() && !has(option.name) && !words.isEmpty())
            m_values[option.name] = option.takesRest ? std::exchange(words, {}) : QStringList{words.takeFirst()};
    }
    if (!words.isEmpty())
        fail(CommandLineText::tr("unexpected argument “%1”").arg(words.constFirst()) + u"; "_s +
             (hasText ? CommandLineText::tr("put quotes around a value that contains spaces") : helpHint()));
}

void Invocation::checkValue(const Option &option)
{
    const QString text = value(option.name);
    if (option.isRequired && text.isEmpty())
        fail(CommandLineText::tr("%1 requires %2").arg(m_command.name, usageOf(option)) + u"; "_s + helpHint());
    if (!has(option.name))
        return;
    if (option.type == Option::Type::Choice) {
        Experiment scratch; // A field may accept further spellings, such as "wal" for "WAL".
        if (option.field ? option.field->setText(scratch, text) : option.choices.contains(text))
            return;
        fail(withSuggestion(CommandLineText::tr("--%1: invalid value “%2”").arg(option.name, text),
                            closestWord(text, option.choices),
                            CommandLineText::tr("expected one of: %1").arg(option.choices.join(u", "_s))));
    } else if (option.type == Option::Type::Integer || option.type == Option::Type::Decimal) {
        const bool isInteger = option.type == Option::Type::Integer;
        bool isNumber = false;
        const double number = isInteger ? text.toInt(&isNumber) : text.toDouble(&isNumber);
        if (isNumber && number >= option.range.low && number <= option.range.high)
            return;
        fail((isInteger ? CommandLineText::tr("--%1: expected an integer from %3 to %4, got “%2”")
                        : CommandLineText::tr("--%1: expected a number from %3 to %4, got “%2”"))
                 .arg(option.name, text, QString::number(option.range.low), QString::number(option.range.high)));
    }
}

void Invocation::fail(const QString &problem)
{
    if (m_error.isEmpty())
        m_error = problem;
}

QString Invocation::spellingOf(const QString &optionName) const
{
    return (m_rest.contains(u'-' + optionName) ? u"-"_s : u"--"_s) + optionName;
}

QString Invocation::helpHint() const
{
    return CommandLineText::tr("see retrylab %1").arg((m_command.name + u" --help"_s).trimmed());
}

QString Invocation::value(QStringView name) const
{
    if (const QStringList given = values(name); !given.isEmpty())
        return given.constLast();
    const auto found = std::ranges::find_if(m_command.options, [&](const Option &option) { return option.name == name; });
    return found == m_command.options.end() ? QString() : found->defaultValue;
}

QStringList subcommandWords(const QList<CommandSpec> &table, const CommandSpec &command)
{
    QStringList words;
    for (const CommandSpec &other : table) {
        if (command.contains(other) && !other.summary.isEmpty())
            words << other.words().mid(command.words().size(), 1);
    }
    words.removeDuplicates();
    return words;
}

int execute(const Invocation &call, CommandHandler handler)
{
    const bool startsWithUnknownCommand = call.command().name.isEmpty() && call.rest().indexOf(call.unknownCommand()) == 0;
    if (call.wantsHelp() && !startsWithUnknownCommand) {
        if (!call.unknownCommand().isEmpty())
            complain(call.error());
        QTextStream(stdout) << helpText(call.command());
        return ExitOk;
    }
    if (!call.error().isEmpty() && call.command().name != u"help") // Its options belong to the command that it describes.
        return usageError(call.error());
    const auto options = Options::read(call);
    if (!options)
        return usageError(options.error().text());
    std::optional<ProgressClock> clock;
    if (!call.command().name.isEmpty() && call.command().name != u"window")
        clock.emplace();
    try {
        return handler(call, *options);
    } catch (const std::bad_alloc &) {
        complain(CommandLineText::tr("there is not enough memory to finish the command"));
        return ExitCouldNotRun;
    }
}

} // namespace retrylab

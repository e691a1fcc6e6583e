#include "cli/invocation.h"

#include "cli/help.h"
#include "cli/options.h"
#include "cli/output.h"
#include "cli/suggestion.h"
#include "model/experiment/experimentfields.h"
#include "support/files/typedpath.h"
#include "support/i18n/contexts.h"
#include "support/i18n/language.h"

#include <QFileInfo>

#include <algorithm>
#include <new>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

const Option *findInAnyCommand(const QList<CommandSpec> &table, const QString &name)
{
    for (const CommandSpec &command : table) {
        if (const Option *option = command.findNamed(name))
            return option;
    }
    return nullptr;
}

/// The documented options of a command and its subcommands.
QStringList listedSpellings(const QList<CommandSpec> &table, const CommandSpec &parent)
{
    QStringList spellings;
    for (const CommandSpec &command : table) {
        for (const Option &option : command.options) {
            if (option.isListed() && (command.name == parent.name || parent.contains(command)))
                spellings << option.spellings();
        }
    }
    return spellings;
}

} // namespace

/// The arguments as one command reads them. That depends on the command: --kills takes a value in chaos but not in schedules.
struct Invocation::Tokens
{
    struct Named
    {
        QString spelling; ///< As typed, without the value.
        QString name;     ///< Without dashes.
        std::optional<QString> value;
    };
    QList<Named> named;
    QStringList positionals;
    QStringList rest; ///< The arguments without the command's words.

    Tokens(const QList<CommandSpec> &table, const CommandSpec &command, const QStringList &arguments)
    {
        const qsizetype commandWords = command.words().size();
        bool optionsEnded = false;
        for (qsizetype i = 0; i < arguments.size(); ++i) {
            const QString &argument = arguments[i];
            const bool isPositional = optionsEnded || !argument.startsWith(u'-') || argument == u"-";
            if (!isPositional || positionals.size() >= commandWords)
                rest << argument;
            if (isPositional) {
                positionals << argument;
            } else if (argument == u"--") {
                optionsEnded = true;
            } else {
                Named one = split(argument);
                const Option *own = command.findNamed(one.name), *option = own ? own : findInAnyCommand(table, one.name);
                const bool asksForHelp = one.name == command.selector() && arguments.value(i + 1) == u"--help";
                if (option && option->takesValue() && !one.value && !asksForHelp && i + 1 < arguments.size()) {
                    one.value = arguments[++i];
                    rest << arguments[i];
                }
                named << one;
            }
        }
    }

    /// "--name", "--name=value", "-o", "-oFILE" or "-o=FILE".
    static Named split(const QString &argument)
    {
        if (argument.startsWith(u"-o") && argument.size() > 2)
            return {u"-o"_s, u"o"_s, argument.mid(argument[2] == u'=' ? 3 : 2)};
        const QString spelling = argument.section(u'=', 0, 0);
        const bool hasOwnDashes = spelling.startsWith(u"--") || spelling.size() == 2;
        return {spelling, hasOwnDashes ? spelling.mid(spelling.startsWith(u"--") ? 2 : 1) : spelling,
                argument.contains(u'=') ? std::optional(argument.section(u'=', 1)) : std::nullopt};
    }

    /// How many parts of the command's name the arguments contain; -1 unless they contain all.
    qsizetype matchLength(const CommandSpec &command) const
    {
        const QStringList words = command.words();
        if (positionals.mid(0, words.size()) != words)
            return -1;
        const QString selector = command.selector();
        if (selector.isEmpty())
            return words.size();
        return std::ranges::any_of(named, [&](const Named &one) { return one.name == selector; }) ? words.size() + 1 : -1;
    }
};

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
        if (const qsizetype length = Tokens(table, command, arguments).matchLength(command); length > longest) {
            longest = length;
            m_command = command;
        }
    }
    const Tokens tokens(table, m_command, arguments);
    const QStringList positionals = tokens.positionals.mid(m_command.words().size());
    m_rest = tokens.rest;

    for (const QString &argument : arguments) {
        if (argument.contains(QChar::ReplacementCharacter)) // What Qt makes of invalid bytes.
            fail(CommandLineText::tr("“%1” is not valid UTF-8").arg(argument));
    }
    for (const Tokens::Named &one : tokens.named) {
        if (!findInAnyCommand(table, one.name))
            fail(withSuggestion(CommandLineText::tr("unknown option “%1”").arg(one.spelling),
                                closestWord(one.spelling, listedSpellings(table, m_command)), helpHint()));
    }
    checkSubcommand(table, positionals.value(0));
    readOptions(table, tokens);
    readPositionals(positionals);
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

void Invocation::readOptions(const QList<CommandSpec> &table, const Tokens &tokens)
{
    for (const Tokens::Named &one : tokens.named) {
        const Option *option = m_command.findNamed(one.name);
        if (!option) {
            const auto variant = std::ranges::find_if(table, [&](const CommandSpec &other) {
                const Option *found = other.findNamed(one.name);
                return m_command.contains(other) && found && found->isListed();
            });
            const QString name = m_command.name.isEmpty() ? u"window"_s : m_command.name;
            fail(
                CommandLineText::tr("%1 does not support %2").arg(name, one.spelling) + u"; "_s +
                (variant == table.end() ? helpHint() : CommandLineText::tr("see retrylab %1").arg(variant->name + u" --help"_s)));
        } else if (option->takesValue() && !one.value) {
            m_unfinishedOption = option->name;
            fail(CommandLineText::tr("%1 requires %2").arg(one.spelling, option->valueName));
        } else if (!option->takesValue() && one.value) {
            fail(CommandLineText::tr("%1 does not take a value").arg(one.spelling));
        } else {
            m_values[option->name] << one.value.value_or(QString());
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
        const bool listsAll = call.command().name.isEmpty() && call.rest().contains(u"--help-all");
        QTextStream(stdout) << (listsAll ? allCommandsText() : helpText(call.command()));
        return ExitOk;
    }
    if (!call.error().isEmpty() && call.command().name != u"help") // Its options belong to the command that it describes.
        return usageError(call.error());
    const auto options = Options::read(call);
    if (!options)
        return usageError(options.error().text());
    for (const Option &option : call.command().options) {
        if (option.listing == Option::Listing::Ignored && option.isNamed() && call.has(option.name))
            warnIgnored(option.name, call.command().name);
    }
    try {
        return handler(call, *options);
    } catch (const std::bad_alloc &) {
        complain(CommandLineText::tr("there is not enough memory to finish the command"));
        return ExitCouldNotRun;
    }
}

} // namespace retrylab

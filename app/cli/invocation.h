#pragma once

#include "cli/commandtable.h"

#include <QMap>

class QCommandLineParser;

namespace retrylab {

/// A command line, parsed with the command table. Options may appear anywhere, even before the command.
/// After an error, it still holds the best matching command and the values that could be read.
class Invocation
{
public:
    /// The arguments do not include the program name. Applies --lang, because it decides the language of error messages.
    explicit Invocation(const QStringList &arguments);

    const CommandSpec &command() const { return m_command; }
    /// The first problem, as one line; empty if there is none.
    const QString &error() const { return m_error; }
    bool wantsHelp() const { return has(u"help"); }
    /// The arguments as typed, without the words that name the command.
    const QStringList &rest() const { return m_rest; }

    /// These take Option::name, not an alias. An option that the command does not have is unset and empty.
    bool has(QStringView name) const { return m_values.contains(name.toString()); }
    QStringList values(QStringView name) const { return m_values.value(name.toString()); }
    /// The last value given, or else the default.
    QString value(QStringView name) const;
    int integer(QStringView name) const { return value(name).toInt(); }

    /// The first word where a subcommand was expected, if it is not one.
    const QString &unknownCommand() const { return m_unknownCommand; }
    /// For completion: the name of the last option, if its value is missing.
    const QString &unfinishedOption() const { return m_unfinishedOption; }

private:
    void parse(const QList<CommandSpec> &table, const QStringList &arguments);
    void checkSubcommand(const QList<CommandSpec> &table, const QString &word);
    void readOptions(const QList<CommandSpec> &table, const QCommandLineParser &parser);
    void explainSyntaxError(const QStringList &givenNames);
    void readPositionals(QStringList words);
    void checkValue(const Option &option);
    void fail(const QString &problem);
    QString spellingOf(const QString &optionName) const;
    QString helpHint() const;

    CommandSpec m_command;
    QStringList m_rest;
    QMap<QString, QStringList> m_values;
    QString m_error, m_unknownCommand, m_unfinishedOption;
};

/// The words that can follow a command to name a documented subcommand.
QStringList subcommandWords(const QList<CommandSpec> &table, const CommandSpec &command);

/// Shows help, reports an error, or calls the handler. Returns an ExitCode.
int execute(const Invocation &call, CommandHandler handler);

} // namespace retrylab

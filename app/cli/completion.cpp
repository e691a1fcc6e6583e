// retrylab __complete -- WORD... CURRENT prints the completions of CURRENT, one per line. If there are none, the shell
// completes file names.
#include "cli/handlers.h"

#include <QTextStream>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

QStringList valuesFor(const Option &option, const Invocation &typed)
{
    QStringList values = option.choices;
    const Design *design = findDesign(typed.value(u"design").isEmpty() ? u"one-commit"_s : typed.value(u"design"));
    if (option.type == Option::Type::Design) {
        for (const Design &one : builtInDesigns())
            values << one.id;
    } else if (design && option.type == Option::Type::KillPoint) {
        Experiment experiment;
        experiment.design = *design;
        for (const Case &one : killPointCases(experiment))
            values << one.id;
        if (option.acceptsNone)
            values << u"none"_s;
        if (option.acceptsAnywhere)
            values << u"anywhere"_s;
    } else if (design && option.type == Option::Type::Step) {
        for (const Step step : design->steps)
            values << stepId(step);
    }
    return values;
}

QStringList candidatesFor(const Invocation &typed, const QString &current)
{
    const QList<CommandSpec> table = commandTable();
    const CommandSpec &command = typed.command();
    if (const Option *option = command.findNamed(typed.unfinishedOption()))
        return valuesFor(*option, typed);
    QStringList found;
    if (current.startsWith(u"--") && current.contains(u'=')) {
        const QString spelling = current.section(u'=', 0, 0);
        if (const Option *option = command.findNamed(spelling.mid(2))) {
            for (const QString &value : valuesFor(*option, typed))
                found << spelling + u'=' + value;
        }
    } else if (current.startsWith(u'-')) {
        for (const Option &option : command.options)
            found << option.spellings();
        for (const CommandSpec &other : table) {
            if (other.words() == command.words() && command.contains(other))
                found << u"--"_s + other.selector();
        }
    } else if (typed.unknownCommand().isEmpty()) {
        for (const Option &option : command.options) {
            if (option.isPositional() && !typed.has(option.name))
                return subcommandWords(table, command) + valuesFor(option, typed);
        }
        if (command.isGroup())
            return subcommandWords(table, command);
    }
    return found;
}

} // namespace

int completeCommand(const Invocation &call, const Options &)
{
    QStringList words = call.values(u"words");
    QString current = words.isEmpty() ? QString() : words.takeLast();
    if (current == u"=") // Bash splits --name=value into three words.
        current.clear();
    words.removeAll(u"="_s);
    if (words.value(0) == u"help")
        words.removeFirst();
    QStringList candidates = candidatesFor(Invocation(words), current);
    candidates.removeDuplicates();
    QTextStream out(stdout);
    for (const QString &candidate : std::as_const(candidates)) {
        if (candidate.startsWith(current))
            out << candidate << '\n';
    }
    return ExitOk;
}

} // namespace retrylab

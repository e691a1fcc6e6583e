#pragma once

#include "model/experiment/experiment.h"

#include <QStringList>

// The command table. Parsing, --help, the man page, shell completion and the command reference are all derived from it.
namespace retrylab {

class Invocation;
struct ExperimentField;
struct Options;

/// A named option or a positional argument.
struct Option
{
    /// Decides how the value is validated and completed.
    enum class Type { Flag, Text, Choice, Integer, Decimal, Path, Design, KillPoint, Step };
    enum class Syntax { Named, Positional, Either };
    enum class Listing {
        Own,    ///< Documented with its command.
        Shared, ///< The same in many commands, so the man page and the reference describe it once.
    };

    QString name; ///< Without dashes.
    Type type = Type::Flag;
    QString valueName = {}; ///< Empty only for a flag.
    QString help = {};
    QString defaultValue = {};
    QStringList choices = {}; ///< Enforced for Type::Choice; otherwise only offered by completion.
    limits::Range range = {}; ///< For Integer and Decimal.
    QStringList aliases = {};
    Syntax syntax = Syntax::Named;
    Listing listing = Listing::Own;
    bool isRequired = false;
    bool takesRest = false;                 ///< A positional argument that takes all remaining words.
    bool acceptsNone = false;               ///< For Type::KillPoint: "none" means a run without a kill.
    bool acceptsAnywhere = false;           ///< For Type::KillPoint: see FaultPlace::anywhere().
    const ExperimentField *field = nullptr; ///< Where Options::read() stores the value, if anywhere.

    bool takesValue() const { return type != Type::Flag; }
    bool isNamed() const { return syntax != Syntax::Positional; }
    bool isPositional() const { return syntax != Syntax::Named; }
    /// The name and its aliases. Empty for a positional argument.
    QStringList names() const { return isNamed() ? QStringList{name} + aliases : QStringList(); }
    /// The names with dashes: "--output", "-o".
    QStringList spellings() const;
};

/// Returns an ExitCode.
using CommandHandler = int (*)(const Invocation &, const Options &);

struct CommandSpec
{
    QString name;         ///< "check", "run race", or "attack --program" if an option selects it. Empty for the default command.
    QString summary = {}; ///< For lists of commands. Empty for an undocumented command.
    QString description = {}; ///< Replaces the summary in the command's own help.
    QString example = {};     ///< What follows the name.
    QList<Option> options = {};
    CommandHandler run = nullptr;
    bool runsInWindow = false; ///< Handled by retrylab-window instead of run.

    /// The name without a selecting option: {"run", "race"}, {"attack"}.
    QStringList words() const;
    /// The name of the selecting option, without dashes; usually empty.
    QString selector() const { return name.section(QStringLiteral(" --"), 1); }
    /// A group, such as "run", does nothing without a subcommand.
    bool isGroup() const { return !run && !runsInWindow; }
    /// True for "run race" in "run", "attack --program" in "attack", and every other command in the default command.
    bool contains(const CommandSpec &other) const;
    /// Finds a named option by its name or an alias. Null if there is none.
    const Option *findNamed(const QString &optionName) const;
};

/// All commands in the order of the help, with texts in the current language. The default command is first.
QList<CommandSpec> commandTable();

inline constexpr limits::Range figureScaleRange{1, 4}, figureWidthRange{80, 400};

} // namespace retrylab

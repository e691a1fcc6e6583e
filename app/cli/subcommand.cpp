#include "cli/subcommand.h"

#include <algorithm>
#include <array>

namespace retrylab {

namespace {

bool isFollowedByValue(QStringView argument)
{
    // The options of run, check and schedules that take no value. tst_subcommands checks this list against their help.
    static constexpr std::array<QStringView, 8> kSwitches{u"--",      u"--all",      u"--help",       u"--help-all",
                                                          u"--kills", u"--messages", u"--own-scopes", u"--receiver-recognises"};
    return argument == u"-o" || (argument.startsWith(u"--") && !argument.contains(u'=') &&
                                 std::find(kSwitches.begin(), kSwitches.end(), argument) == kSwitches.end());
}

} // namespace

Subcommand Subcommand::split(const QStringList &arguments)
{
    const QStringList program = arguments.mid(0, 1);
    Subcommand command{{}, program, program, {}};
    bool optionsEnded = false;
    for (qsizetype i = 1; i < arguments.size();) {
        const QString &argument = arguments[i];
        const bool isOption = !optionsEnded && argument.startsWith(u'-');
        const QStringList group = arguments.mid(i, isOption && isFollowedByValue(argument) ? 2 : 1);
        i += group.size();
        optionsEnded = optionsEnded || argument == u"--";
        if (!isOption && command.name.isEmpty()) {
            command.name = argument;
            continue;
        }
        const bool isOutput = argument.startsWith(u"-o") || argument.section(u'=', 0, 0) == u"--output";
        const bool isHelp = argument == u"-h" || argument == u"-?" || argument == u"--help";
        command.rest += group;
        (isOption && (isOutput || isHelp) ? command.pageOptions : command.forwarded) += group;
    }
    return command;
}

} // namespace retrylab

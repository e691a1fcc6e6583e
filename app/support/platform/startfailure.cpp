#include "support/platform/startfailure.h"

#include "support/i18n/contexts.h"

#include <QRegularExpression>
#include <QStringList>

#include <algorithm>
#include <array>
#include <cerrno>

#ifdef Q_OS_WIN
#include <windows.h>
#endif

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

#ifdef Q_OS_WIN
constexpr std::array kMachineErrnos{EAGAIN, ENOMEM, EMFILE, ENFILE, ENOSPC, EIO};
#else
constexpr std::array kMachineErrnos{EAGAIN, ENOMEM, EMFILE, ENFILE, ENOSPC, EIO, EDQUOT};
#endif

/// Matches a message only as a whole clause, because a compiler's output may quote it in a line of source code.
QRegularExpression machineFailurePattern()
{
#ifdef Q_OS_WIN
    constexpr std::array numbers{ERROR_NOT_ENOUGH_MEMORY,   ERROR_OUTOFMEMORY,         ERROR_COMMITMENT_LIMIT,
                                 ERROR_NO_SYSTEM_RESOURCES, ERROR_TOO_MANY_OPEN_FILES, ERROR_DISK_FULL};
#else
    constexpr auto numbers = kMachineErrnos;
#endif
    QStringList messages{u"Cannot fork"_s, u"MemoryError"_s, u"can't start new thread"_s}; // From dash and Python.
    for (const int number : numbers)
        messages << QRegularExpression::escape(qt_error_string(number));
    return QRegularExpression(uR"((?:^|: |\] )(?:%1)(?:$|: ))"_s.arg(messages.join(u'|')));
}

} // namespace

bool isMachineErrno(int number)
{
    return std::ranges::find(kMachineErrnos, number) != kMachineErrnos.end();
}

Error startErrorFor(const QString &program, int number)
{
    const QString message = qt_error_string(number);
    return {ErrorCode::CannotStart, program,
            number == EAGAIN ? PlatformText::tr("too many processes: %1").arg(message) : message};
}

QString machineFailureIn(const QString &output)
{
    const QRegularExpression pattern = machineFailurePattern();
    for (const QString &line : output.split(u'\n')) {
        if (line.trimmed().contains(pattern))
            return line.trimmed();
    }
    return {};
}

bool blamesMachine(const QString &systemMessage)
{
    return !machineFailureIn(systemMessage).isEmpty();
}

bool isMachineStartFailure(const Error &error)
{
    return error.code == ErrorCode::CannotStart && blamesMachine(error.detail);
}

} // namespace retrylab

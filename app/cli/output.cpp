#include "cli/output.h"

#include "cli/progressline.h"
#include "cli/replacing.h"
#include "export/sheet/sheet.h"
#include "support/files/typedpath.h"
#include "support/i18n/contexts.h"

#include <cerrno>
#include <cstdio>

#ifdef Q_OS_WIN
#include <fcntl.h>
#include <io.h>
#else
#include <poll.h>
#include <unistd.h>
#endif

namespace retrylab {

namespace {

/// A reader such as `head` closes the pipe when it has enough, which is not an error.
bool isReaderGone()
{
#ifdef Q_OS_WIN
    return false;
#else
    pollfd out{STDOUT_FILENO, POLLOUT, 0};
    return poll(&out, 1, 0) == 1 && (out.revents & POLLERR);
#endif
}

} // namespace

void complain(const QString &line)
{
    const auto hidden = hideProgressLine();
    QTextStream(stderr) << "retrylab: " << printableText(line) << '\n';
}

void printText(const QString &text)
{
    const auto hidden = hideProgressLine();
    QTextStream(stdout) << text;
}

ExitCode usageError(const QString &line)
{
    complain(line);
    return ExitBadArguments;
}

ExitCode runError(const Error &error)
{
    complain(error.text());
    return ExitCouldNotRun;
}

ExitCode reportErrors(const QList<Error> &errors)
{
    for (const Error &error : errors)
        complain(error.text());
    if (errors.isEmpty())
        return ExitOk;
    return errors.constFirst().code == ErrorCode::BadArgument ? ExitBadArguments : ExitCouldNotRun;
}

void warnIgnored(const QString &optionName, const QString &context)
{
    complain(CommandLineText::tr("warning: --%1 has no effect on %2").arg(optionName, context));
}

Result<> writeOutput(const QString &typedPath, const QByteArray &bytes, bool force)
{
    if (typedPath != u"-") {
        const QString path = pathFromText(typedPath);
        const QList<Error> errors = writeOutputs({{{path, bytes}}}, {path}, force);
        return errors.isEmpty() ? Result<>(Done{}) : errors.constFirst();
    }
#ifdef Q_OS_WIN
    _setmode(_fileno(stdout), _O_BINARY);
#endif
    const auto hidden = hideProgressLine();
    std::fwrite(bytes.constData(), 1, std::size_t(bytes.size()), stdout); // flushOutput() reports a failure.
    return Done{};
}

int flushOutput(int exitCode)
{
    errno = 0;
    if (std::fflush(stdout) == 0 && !std::ferror(stdout))
        return exitCode;
    const QString why = errno != 0 ? qt_error_string(errno) : QString();
    if (isReaderGone())
        return exitCode;
    complain(Error{ErrorCode::CannotPrint, {}, why}.text());
    return exitCode == ExitOk ? int(ExitCouldNotRun) : exitCode;
}

} // namespace retrylab

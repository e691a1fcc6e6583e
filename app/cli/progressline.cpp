#include "cli/progressline.h"

#include "export/sheet/sheet.h"
#include "support/base/logging.h"
#include "support/i18n/contexts.h"

#include <QLocale>

#include <algorithm>
#include <condition_variable>
#include <cstdio>
#include <system_error>
#include <utility>

#ifdef Q_OS_WIN
#include <io.h>
#else
#include <unistd.h>
#endif

namespace retrylab {

namespace {

bool isErrorOutputTerminal()
{
#ifdef Q_OS_WIN
    return _isatty(_fileno(stderr));
#else
    return isatty(STDERR_FILENO);
#endif
}

struct TerminalLine
{
    std::mutex mutex;
    const bool isTerminal = isErrorOutputTerminal();
    const bool isForWindow = qEnvironmentVariableIsSet(kProgressForWindow);
    QString progress, time;
    int width = 0; ///< Of what the terminal shows.

    void draw(const QString &text)
    {
        if (isForWindow)
            QTextStream(stdout) << text << Qt::endl;
        if (!isTerminal || (text.isEmpty() && width == 0))
            return;
        const int previous = std::exchange(width, displayWidth(text));
        QTextStream(stderr) << '\r' << text << QString(std::max(0, previous - width), u' ') << (text.isEmpty() ? "\r" : "");
    }
    void set(QString &part, const QString &text)
    {
        const std::lock_guard lock(mutex);
        part = text;
        draw(progress.isEmpty() || time.isEmpty() ? progress + time : progress + QStringLiteral("; ") + time);
    }
};

TerminalLine &terminalLine()
{
    static TerminalLine line;
    return line;
}

void countSeconds(const std::stop_token &stop, const QString &text)
{
    std::mutex mutex;
    std::unique_lock lock(mutex);
    std::condition_variable_any timer;
    const auto isStopped = [&stop] { return stop.stop_requested(); };
    for (int seconds = 1; !timer.wait_for(lock, stop, std::chrono::seconds(1), isStopped); ++seconds)
        terminalLine().set(terminalLine().time, text.arg(seconds));
    terminalLine().set(terminalLine().time, {});
}

} // namespace

ProgressClock::ProgressClock()
{
    try {
        if (terminalLine().isTerminal || terminalLine().isForWindow)
            m_thread = std::jthread(countSeconds, CommandLineText::tr("running for %1 s"));
    } catch (const std::system_error &error) {
        qCDebug(workerLog) << "cannot start a thread:" << error.what();
    }
}

std::unique_lock<std::mutex> hideProgressLine()
{
    std::unique_lock lock(terminalLine().mutex);
    terminalLine().draw({});
    return lock;
}

void ProgressLine::showSettings(int done, int total)
{
    write(CommandLineText::tr("settings measured: %1 of %2").arg(done).arg(total));
}

void ProgressLine::show(int runs, int open, int part, int parts)
{
    const QLocale locale;
    const QString text = CommandLineText::tr("runs: %1 done, at least %2 to go").arg(locale.toString(runs), locale.toString(open));
    write(parts > 0 ? CommandLineText::tr("part %1 of %2: %3").arg(part).arg(parts).arg(text) : text);
}

void ProgressLine::write(const QString &text)
{
    terminalLine().set(terminalLine().progress, text);
}

} // namespace retrylab

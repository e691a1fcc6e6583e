#include "cli/progressline.h"

#include "export/sheet/sheet.h"
#include "support/i18n/contexts.h"

#include <QElapsedTimer>
#include <QLocale>

#include <algorithm>
#include <cstdio>

#ifdef Q_OS_WIN
#include <io.h>
#else
#include <unistd.h>
#endif

namespace retrylab {

ProgressLine::ProgressLine()
#ifdef Q_OS_WIN
    : m_isTerminal(_isatty(_fileno(stderr)))
#else
    : m_isTerminal(isatty(STDERR_FILENO))
#endif
{
}

ProgressLine::~ProgressLine()
{
    clear();
}

void ProgressLine::clear()
{
    m_clock.stop();
    if (m_width > 0)
        write({});
}

void ProgressLine::showSettings(int done, int total)
{
    write(CommandLineText::tr("settings measured: %1 of %2").arg(done).arg(total));
}

void ProgressLine::showElapsedTime()
{
    QElapsedTimer elapsed;
    elapsed.start();
    const auto update = [this, elapsed] { write(CommandLineText::tr("running for %1 s").arg((elapsed.elapsed() + 500) / 1000)); };
    update();
    QObject::connect(&m_clock, &QTimer::timeout, &m_clock, update);
    m_clock.start(1000);
}

void ProgressLine::show(int runs, int open, int part, int parts)
{
    const QLocale locale;
    const QString text = CommandLineText::tr("runs: %1 done, at least %2 to go").arg(locale.toString(runs), locale.toString(open));
    write(parts > 0 ? CommandLineText::tr("part %1 of %2: %3").arg(part).arg(parts).arg(text) : text);
}

void ProgressLine::write(const QString &text)
{
    if (!m_isTerminal)
        return;
    const int width = displayWidth(text);
    QTextStream(stderr) << '\r' << text << QString(std::max(0, m_width - width), u' ') << (text.isEmpty() ? "\r" : "");
    m_width = width;
}

} // namespace retrylab

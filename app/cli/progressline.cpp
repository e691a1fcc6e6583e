#include "cli/progressline.h"

#include "i18n/contexts.h"
#include "sheet/sheet.h"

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
    if (m_width > 0) // Else nothing stands there.
        write({});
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

#include "program/sourceline.h"

#include <QFile>
#include <QFileInfo>
#include <QRegularExpression>

#include <algorithm>

namespace retrylab {

namespace {

/// The pattern captures a file and a line number.
QList<SourceLine> framesIn(const QString &text, const QString &pattern)
{
    QList<SourceLine> all;
    for (auto frames = QRegularExpression(pattern, QRegularExpression::MultilineOption).globalMatch(text); frames.hasNext();) {
        const auto one = frames.next();
        all.append({one.captured(1), one.captured(2).toInt(), {}});
    }
    return all;
}

/// `frames` begins with the innermost.
std::optional<SourceLine> userLineIn(const QList<SourceLine> &frames)
{
    static const QRegularExpression library(QStringLiteral("/lib/python|/site-packages/|/node_modules/|^<"));
    if (frames.isEmpty())
        return std::nullopt;
    const auto own = std::ranges::find_if(frames, [](const SourceLine &frame) { return !frame.file.contains(library); });
    SourceLine found = own == frames.end() ? frames.constFirst() : *own;
    if (QFile source(found.file); QFileInfo(found.file).isFile() && source.open(QIODevice::ReadOnly)) {
        for (int line = 1; line < found.line && !source.atEnd(); ++line)
            source.readLine();
        found.text = QString::fromUtf8(source.readLine(2000)).trimmed();
    }
    return found;
}

} // namespace

std::optional<SourceLine> abortedLine(const QByteArray &errorOutput)
{
    const QString traceback = QFile::decodeName(errorOutput);
    const qsizetype current = traceback.indexOf(u"\nCurrent thread "); // Other threads are listed before it.
    return userLineIn(
        framesIn(traceback.mid(std::max<qsizetype>(current, 0)), QStringLiteral("^  File \"(.*)\", line (\\d+) in ")));
}

std::optional<SourceLine> exceptionLine(const QByteArray &errorOutput)
{
    const QString text = QFile::decodeName(errorOutput);
    QList<SourceLine> python = framesIn(text, QStringLiteral("^  File \"(.*)\", line (\\d+)"));
    std::reverse(python.begin(), python.end());
    return userLineIn(python + framesIn(text, QStringLiteral("^    at (?:.* \\()?(?:file://)?(/.*):(\\d+):\\d+\\)?(?: \\{)?$")));
}

} // namespace retrylab

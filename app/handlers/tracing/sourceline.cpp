#include "handlers/tracing/sourceline.h"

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
    static const QRegularExpression library(
        QStringLiteral(R"(/lib/python|\\Lib\\|site-packages|/node_modules/|retrylab_runner|call_submit\.py|^<)"));
    if (frames.isEmpty())
        return std::nullopt;
    const auto own = std::ranges::find_if(frames, [](const SourceLine &frame) { return !frame.file.contains(library); });
    return (own == frames.end() ? frames.constFirst() : *own).withText();
}

} // namespace

SourceLine SourceLine::withText() const
{
    SourceLine found = *this;
    if (QFile source(file); QFileInfo(file).isFile() && source.open(QIODevice::ReadOnly)) {
        for (int skipped = 1; skipped < line && !source.atEnd(); ++skipped)
            source.readLine();
        found.text = QString::fromUtf8(source.readLine(2000)).trimmed();
    }
    return found;
}

std::optional<SourceLine> exceptionLine(const QByteArray &errorOutput)
{
    // A standard library that is compiled into a zip file has relative names. Before Python 3.9, the main file may too.
    static const QRegularExpression zippedLibraryCall(QStringLiteral(R"(\n  File "(?![/\\]|\w:).*", line \d+, in .*)"));
    static const QRegularExpression absoluteMainFile(QStringLiteral(R"(call last\):\r?\n  File "([/\\]|\w:))"));
    QString text = QString::fromUtf8(errorOutput);
    if (text.contains(absoluteMainFile))
        text.remove(zippedLibraryCall);
    QList<SourceLine> python = framesIn(text, QStringLiteral("^  File \"(.*)\", line (\\d+)"));
    std::reverse(python.begin(), python.end());
    return userLineIn(python + framesIn(text, QStringLiteral("^    at (?:.* \\()?(?:file://)?(/.*):(\\d+):\\d+\\)?(?: \\{)?$")));
}

} // namespace retrylab

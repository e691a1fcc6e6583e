#include "program/sourceline.h"

#include <QFile>
#include <QRegularExpression>

namespace retrylab {

std::optional<SourceLine> pythonLine(const QByteArray &errorOutput)
{
    static const QRegularExpression frame(QStringLiteral("^  File \"(.*)\", line (\\d+) in "),
                                          QRegularExpression::MultilineOption);
    const QString traceback = QFile::decodeName(errorOutput);
    const qsizetype current = traceback.indexOf(u"\nCurrent thread "); // Other threads are listed before it.
    std::optional<SourceLine> found;
    for (auto frames = frame.globalMatch(traceback, std::max<qsizetype>(current, 0)); frames.hasNext();) {
        const auto one = frames.next();
        const SourceLine candidate{one.captured(1), one.captured(2).toInt(), {}};
        const bool isUserCode = !candidate.file.contains(u"/lib/python") && !candidate.file.contains(u"/site-packages/") &&
                                !candidate.file.startsWith(u'<');
        if (!found || isUserCode)
            found = candidate;
        if (isUserCode)
            break;
    }
    if (!found)
        return std::nullopt;
    QFile source(found->file);
    if (source.open(QIODevice::ReadOnly)) {
        for (int line = 1; line < found->line && !source.atEnd(); ++line)
            source.readLine();
        found->text = QString::fromUtf8(source.readLine(2000)).trimmed();
    }
    return found;
}

} // namespace retrylab

#include "program/sourceline.h"

#include <QFile>
#include <QRegularExpression>

namespace retrylab {

std::optional<SourceLine> pythonLine(const QByteArray &errorOutput)
{
    static const QRegularExpression frame(QStringLiteral("^  File \"(.*)\", line (\\d+) in "),
                                          QRegularExpression::MultilineOption);
    const QString told = QFile::decodeName(errorOutput);
    const qsizetype current = told.indexOf(u"\nCurrent thread "); // The others come before it.
    std::optional<SourceLine> found;
    for (auto frames = frame.globalMatch(told, std::max<qsizetype>(current, 0)); frames.hasNext();) {
        const auto one = frames.next();
        const SourceLine here{one.captured(1), one.captured(2).toInt(), {}};
        const bool isOwn = !here.file.contains(u"/lib/python") && !here.file.contains(u"/site-packages/") &&
                           !here.file.startsWith(u'<');
        if (!found || isOwn)
            found = here;
        if (isOwn)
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

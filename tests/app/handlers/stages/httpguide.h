#pragma once

#include "support/classfolder.h"

#include <QRegularExpression>

namespace retrylab {

struct GuideBlock
{
    QString language;
    QString file; ///< Named after the language if the reader saves or edits one.
    QString text;

    bool operator==(const GuideBlock &) const = default;
};

/// The code blocks of the guide "HTTP and PostgreSQL". `folder` is "." or "ko".
inline QList<GuideBlock> httpGuideBlocks(const QString &folder = ".")
{
    static const QRegularExpression fenced(R"((?sm)^```(\w+) ?(\S*)\n(.*?)^```$)");
    const QString guide = QString::fromUtf8(
        bytesOfFile(RETRYLAB_SOURCE_DIR "/resources/docs/" + folder + "/http-and-postgresql.md"));
    QList<GuideBlock> blocks;
    for (const auto &match : fenced.globalMatch(guide))
        blocks.append({match.captured(1), match.captured(2), match.captured(3)});
    return blocks;
}

} // namespace retrylab

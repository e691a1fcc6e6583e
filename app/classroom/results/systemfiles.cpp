#include "classroom/results/systemfiles.h"

#include <QRegularExpression>

namespace retrylab {

bool isSystemFile(const QString &path)
{
    static const QRegularExpression pattern(
        QStringLiteral(R"((?:^|/)(?:)"
                       // macOS
                       R"(__MACOSX|\.DS_Store|\.AppleDouble|\.localized|\.LSOverride|\.apdisk|\.VolumeIcon\.icns|Icon\r|)"
                       R"(\.Spotlight-V100|\.fseventsd|\.Trashes|\.TemporaryItems|\.DocumentRevisions-V100|)"
                       // Windows, Linux and network drives
                       R"((?:eh)?thumbs(?:_vista)?\.db|desktop\.ini|\$RECYCLE\.BIN|System Volume Information|)"
                       R"(\.directory|\.Trash(?:-\d+)?|@eaDir)"
                       R"()(?:/|\z)|(?:^|/)(?:)"
                       // Resource forks, and the lock and temporary files of editors
                       R"(\._[^/]*|~\$[^/]*|~[^/]*\.tmp|\.~lock\.[^/]*#|\.[^/]+\.sw[op]|[^/]*:Zone\.Identifier)"
                       R"()\z)"),
        QRegularExpression::CaseInsensitiveOption);
    return path.contains(pattern);
}

} // namespace retrylab

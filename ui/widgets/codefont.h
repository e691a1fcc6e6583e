#pragma once

#include <QFont>
#include <QFontDatabase>
#include <QFontInfo>
#include <QStringList>

namespace retrylab {

/// The monospaced font for code and plain-text tables. Its size is inherited from the parent widget.
inline QFont codeFont()
{
    // Not the alias "monospace", which Qt resolves for each script: spaces before Korean text would get another width.
    QStringList families{QFontInfo(QFontDatabase::systemFont(QFontDatabase::FixedFont)).family()};
#ifdef Q_OS_WIN // The defaults, Courier New and Gulim, are too thin for a projector.
    if (QFontDatabase::hasFamily(QStringLiteral("Consolas")))
        families = {QStringLiteral("Consolas"), QStringLiteral("Malgun Gothic")};
#endif
    QFont font;
    font.setFamilies(families);
    return font;
}

} // namespace retrylab

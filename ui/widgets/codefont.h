#pragma once

#include <QFont>
#include <QFontDatabase>
#include <QStringList>

namespace retrylab {

/// The monospaced font for code and plain-text tables. Its size is inherited from the parent widget.
inline QFont codeFont()
{
    QStringList families{QFontDatabase::systemFont(QFontDatabase::FixedFont).family()};
#ifdef Q_OS_WIN // The defaults, Courier New and Gulim, are too thin for a projector.
    if (QFontDatabase::hasFamily(QStringLiteral("Consolas")))
        families = {QStringLiteral("Consolas"), QStringLiteral("Malgun Gothic")};
#endif
    QFont font;
    font.setFamilies(families);
    return font;
}

} // namespace retrylab

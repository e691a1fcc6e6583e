#include "widgets/documentfont.h"

#include <QFontDatabase>
#include <QFontInfo>
#include <QStringList>

namespace retrylab {

QFont documentFont(QFont font)
{
    font.setLetterSpacing(QFont::PercentageSpacing, 100); // Turns off ligatures.
#if QT_VERSION >= QT_VERSION_CHECK(6, 7, 0)
    font.setFeature("locl", 0);
#else
    // The variants cannot be turned off, so another font draws those characters.
    const QString family = QFontInfo(font).family();
    if (!family.contains(u"CJK") && !family.startsWith(u"Source Han"))
        return font;
    const QString candidates = family.contains(u"Mono") ? QStringLiteral("DejaVu Sans Mono,Noto Sans Mono,Liberation Mono")
                                                        : QStringLiteral("DejaVu Sans,Noto Sans,Liberation Sans");
    for (const QString &latin : candidates.split(u',')) {
        if (QFontDatabase::hasFamily(latin)) {
            font.setFamilies({latin, family});
            break;
        }
    }
#endif
    return font;
}

} // namespace retrylab

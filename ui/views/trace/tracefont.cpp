#include "views/trace/tracefont.h"

#include "widgets/codefont.h"

#include <QFontInfo>

namespace retrylab {

TraceFont::TraceFont(const QFont &font)
    : m_size(font.pixelSize() > 0 ? font.pixelSize() : QFontInfo(font).pixelSize()),
      m_faces(std::make_shared<std::vector<Face>>())
{
    for (const Style style : {Style::Regular, Style::Bold, Style::Code}) {
        QFont styled = font;
        styled.setPixelSize(int(m_size));
        styled.setHintingPreference(QFont::PreferNoHinting); // Its widths are then the same at every scale.
        styled.setBold(style == Style::Bold);
        if (style == Style::Code)
            styled.setFamilies(codeFont().families() + font.families());
        m_faces->push_back({styled, QFontMetricsF(styled)});
    }
}

qreal TraceFont::width(const QString &text, Style style) const
{
    constexpr qsizetype maxCached = 20'000;
    if (text.isEmpty())
        return 0;
    Face &own = face(style);
    if (const auto cached = own.widths.constFind(text); cached != own.widths.constEnd())
        return *cached;
    if (own.widths.size() >= maxCached)
        own.widths.clear();
    return *own.widths.insert(text, own.metrics.horizontalAdvance(text));
}

} // namespace retrylab

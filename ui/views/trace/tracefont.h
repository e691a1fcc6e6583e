#pragma once

#include <QFont>
#include <QFontMetricsF>
#include <QHash>

#include <memory>
#include <vector>

namespace retrylab {

/// The three fonts of a trace, which have one size. Copies share a cache of text widths.
class TraceFont
{
public:
    enum class Style : quint8 { Regular, Bold, Code };

    explicit TraceFont(const QFont &font);

    /// The font size in pixels, which is the unit of all lengths in a trace.
    qreal size() const { return m_size; }
    const QFont &font(Style style) const { return face(style).font; }
    qreal width(const QString &text, Style style = Style::Regular) const;

private:
    struct Face
    {
        QFont font;
        QFontMetricsF metrics;
        QHash<QString, qreal> widths = {};
    };
    Face &face(Style style) const { return (*m_faces)[std::size_t(style)]; }

    qreal m_size;
    std::shared_ptr<std::vector<Face>> m_faces;
};

} // namespace retrylab

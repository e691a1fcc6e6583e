#pragma once

#include <QFont>
#include <QFontMetrics>
#include <QRawFont>

#include <array>

class QPainter;

namespace retrylab {

/// Draws short texts that are new each time. To lay one out takes several times as long as to draw it; but the letters of
/// ASCII stand side by side, each as wide as the font says. Texts with others are left to Qt.
class QuickText
{
public:
    explicit QuickText(const QFont &font = {});

    /// In one line, elided in the middle where there is no room.
    void draw(QPainter &painter, const QRect &place, Qt::Alignment alignment, const QString &text) const;

private:
    struct Letter { quint32 glyph = 0; qreal width = 0; };
    Letter letter(QChar c) const { return c.unicode() < m_letters.size() ? m_letters[c.unicode()] : Letter(); }

    QFont m_font;
    QFontMetrics m_metrics;
    QRawFont m_raw;
    std::array<Letter, 128> m_letters; ///< No glyph: not to be drawn so.
    Letter m_ellipsis;
};

} // namespace retrylab

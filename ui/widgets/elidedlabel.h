#pragma once

#include <QLabel>
#include <QPainter>
#include <QStyle>

#include <utility>

namespace retrylab {

/// A line of plain text that takes the room it gets: what does not fit is elided, neither cut nor widening the window. So
/// nothing around it need be laid out anew when its words change, as Qt would for those of a QLabel.
class ElidedLabel : public QLabel
{
public:
    ElidedLabel() { setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred); }

    /// These two hide those of QLabel, which are not virtual: call them by this type.
    QString text() const { return m_text; }
    void setText(const QString &text)
    {
        if (std::exchange(m_text, text) == text)
            return;
        setAccessibleName(text);
        update();
    }

    QSize sizeHint() const override { return {0, fontMetrics().size(0, m_text + u'x').height()}; }
    QSize minimumSizeHint() const override { return sizeHint(); }

protected:
    void paintEvent(QPaintEvent *) override
    {
        QPainter painter(this);
        const QRect room = contentsRect();
        style()->drawItemText(&painter, room, int(alignment()), palette(), isEnabled(),
                              painter.fontMetrics().elidedText(m_text, Qt::ElideRight, room.width()), foregroundRole());
    }

private:
    QString m_text;
};

} // namespace retrylab

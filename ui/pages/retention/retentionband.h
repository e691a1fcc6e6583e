#pragma once

#include "narration/retentionresult.h"
#include "widgets/accessibleitemlist.h"

#include <QWidget>

#include <optional>

namespace retrylab {

/// The retry window and the retention period as bars on a time axis, with the retry and the results of the runs. Moving one of
/// the three only asks for new settings. The picture changes when their result arrives, so it never mixes two sets of settings.
class RetentionBand : public QWidget, public AccessibleItemList
{
    Q_OBJECT
public:
    enum Handle { Retry, Window, Keep }; ///< From top to bottom.
    static constexpr int minimumEms = 22;

    RetentionBand();

    void showResult(const RetentionSettings &settings, const QMap<qint64, Outcome> &outcomes);
    /// The settings from which the next move starts. Emits nothing.
    void setWanted(const RetentionSettings &settings);
    void moveBy(Handle handle, int steps);
    /// The point for a time, in the handle's row.
    QPoint pointOf(qint64 seconds, Handle row = Retry) const;
    /// The place of the text about the retries that find no record. No line crosses it.
    QRectF uncoveredLabelBox() const;

    int itemCount() const override { return Keep + 1; }
    int currentItem() const override { return m_handle; }
    QString itemText(int place) const override;

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void settingsPicked(const retrylab::RetentionSettings &settings);

protected:
    void paintEvent(QPaintEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    struct Drag
    {
        qint64 span;  ///< The axis keeps its scale until the button is released.
        qreal offset; ///< From the pointer to the handle, in pixels.
    };

    qreal em() const { return fontMetrics().height(); }
    qint64 span() const;
    qreal x(qint64 seconds) const;
    QString nameOf(Handle bar) const;
    QString retryText(qint64 seconds) const;
    QString uncoveredText() const;
    QRectF boxOf(Handle handle) const;
    std::optional<Handle> handleAt(const QPointF &point) const;
    bool showsFocusOn(Handle handle) const;
    void moveTo(Handle handle, qint64 seconds);
    void paintUncovered(QPainter &painter) const;
    void paintBar(QPainter &painter, Handle bar, const QColor &ink, const QColor &fill) const;
    void paintAxis(QPainter &painter) const;
    void paintOutcomes(QPainter &painter) const;
    void retranslate();

    RetentionSettings m_shown, m_wanted;
    QMap<qint64, Outcome> m_outcomes;
    Handle m_handle = Retry;
    std::optional<Drag> m_drag;
};

} // namespace retrylab

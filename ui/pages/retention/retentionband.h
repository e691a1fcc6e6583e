#pragma once

#include "model/design/verdict.h"
#include "model/experiment/retention.h"
#include "widgets/accessibleitemlist.h"

#include <QMap>
#include <QWidget>

#include <algorithm>
#include <optional>

namespace retrylab {

struct Colors;

/// For how long records are kept and clients may retry, as bands over one axis; what lies beyond the first and within the
/// second is marked. The retry is dragged along it, and each run leaves its sign where it had asked.
class RetentionBand : public QWidget, public AccessibleItemList
{
    Q_OBJECT
public:
    static constexpr int minimumEms = 24; ///< Its least width, in line heights.

    explicit RetentionBand(QWidget *parent = nullptr);

    /// Other periods than before take the signs away: they told of those.
    void setRetention(const Retention &retention);
    void setRetryAt(qint64 seconds);
    qint64 retryAt() const { return m_at; }
    /// From 0 to where the axis ends.
    qint64 span() const;
    void addResult(qint64 at, const Judgement &verdict);
    const QMap<qint64, Judgement> &results() const { return m_results; }
    /// Where a time lies, for clicks.
    QPoint placeOf(qint64 seconds) const;

    int itemCount() const override { return int(span() / step()) + 1; }
    int currentItem() const override { return int(std::min(m_at, span()) / step()); }
    QString itemText(int place) const override;

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void retryMoved(qint64 seconds);

protected:
    void paintEvent(QPaintEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    qreal em() const;
    QString windowLabel() const;
    QString keepLabel() const;
    qreal labelWidth() const;
    qreal x(qint64 seconds) const;
    qint64 step() const;
    void move(qint64 seconds);
    void paintBand(QPainter &p, qreal y, qint64 until, const QString &text, const QColor &ink, const QColor &fill) const;
    void paintDanger(QPainter &p, const Colors &c) const;
    void paintAxis(QPainter &p, const Colors &c) const;
    void paintResults(QPainter &p, const Colors &c) const;
    void paintRetry(QPainter &p, const Colors &c) const;
    void describe();

    Retention m_retention;
    qint64 m_at = 0;
    QMap<qint64, Judgement> m_results;
};

} // namespace retrylab

#pragma once

#include "model/experiment/experiment.h"
#include "model/design/verdict.h"
#include "widgets/accessibleitemlist.h"

#include <QWidget>

namespace retrylab {

/// The steps of a design and of its relay, like code with a breakpoint: a radio button between every two steps selects the kill
/// point, and its outcome stands beside it. Kill points are numbered as in killPointCases().
class KillPointList : public QWidget, public AccessibleItemList
{
    Q_OBJECT

public:
    /// What stands beside a kill point.
    struct Result
    {
        std::optional<Judgement> outcome = {};
        std::optional<Verdict> prediction = {};
        bool awaitsPrediction = false;
        bool isRunning = false;

        bool operator==(const Result &) const = default;
    };

    KillPointList();

    void setExperiment(const Experiment &experiment);
    /// One for each kill point, or none.
    void setResults(const QList<Result> &results);
    const QList<Result> &results() const { return m_results; }
    /// The centre of a kill point's radio button.
    QPoint pointCentre(int point) const;
    QRect resultRect(int point) const;
    QString resultText(int point) const;

    int itemCount() const override { return m_design.killPointCount() + m_design.relayKillPointCount(); }
    int currentItem() const override { return m_current; }
    QString itemText(int point) const override;
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    /// The place is empty if the user has cleared the kill point.
    void picked(const retrylab::FaultPlace &place);
    void predictionWanted(int point);

protected:
    bool event(QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    int slotCount() const;
    qreal pitch() const;
    qreal pointY(int point) const;
    int pointAt(qreal y) const;
    QRectF stepRect(int pointBefore) const;
    QString placeText(int point) const;
    QString toolTipAt(const QPoint &at) const;
    void pick(int point);
    void describe();
    void paintSteps(QPainter &painter, const QList<Step> &steps, const QList<CommitGroup> &groups, int firstPoint) const;
    void paintPoint(QPainter &painter, int point) const;

    Design m_design;
    Fault m_fault;
    QList<Result> m_results;
    int m_current = -1, m_hovered = -1;
};

} // namespace retrylab

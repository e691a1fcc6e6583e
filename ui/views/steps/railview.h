#pragma once

#include "model/history/moment.h"
#include "views/steps/killflag.h"
#include "views/steps/raillayout.h"
#include "widgets/accessibleitemlist.h"

#include <QFont>
#include <QHash>
#include <QList>
#include <QWidget>

#include <optional>

class QPainter;

namespace retrylab {

struct Colors;

/// The steps of a design on a line, what shares a COMMIT in boxes behind them, and the kill point between them.
class RailView : public QWidget, public AccessibleItemList
{
    Q_OBJECT
public:
    explicit RailView(QWidget *parent = nullptr);

    void setDesign(const Design &design);
    /// The relay's steps instead: only its own progress is shown.
    void setRelayOf(const Design &design);
    /// inside: not before the step that follows the gap, but within it.
    /// Whether the flag marks a power cut or a kill.
    void setCutsPower(bool cutsPower)
    {
        m_flag.cutsPower = cutsPower;
        update();
    }
    void setKillTarget(const FaultTarget &target, bool isAnywhere)
    {
        m_flag.target = target;
        if (std::exchange(m_flag.isAnywhere, isAnywhere) != isAnywhere)
            describe();
        update();
    }
    void setKillGap(std::optional<int> gap, bool inside = false);
    std::optional<int> killGap() const { return m_flag.gap; }
    const KillFlag &flag() const { return m_flag; }
    /// The text above the steps: the title, and the attempt whose progress is drawn.
    QString caption() const;
    /// Paints how far the request has come. activeWorker: whose; -1 leaves the choice to the rail.
    void setMoment(const Moment &moment, int activeWorker = -1);

    /// For a figure: a marker at each of these kill points, with the outcome of a crash there.
    void setKillPointResults(const QHash<int, Judgement> &fates);
    /// The design's name above its steps, where the flag leaves room.
    void setTitle(const QString &title);
    /// What the user is asked to answer by a kill point, for those who only hear it.
    void setAsked(const QString &question);

    /// What a step has come to, at the moment that is shown.
    enum class State {
        Ahead,
        Current,
        Done,    ///< Committed, or nothing to commit.
        Pending, ///< Done inside a transaction that is still open.
        Undone,  ///< Done, and rolled back.
        Failed,  ///< It was tried, and an error came back.
        Skipped,
    };
    State stateOf(int step) const;
    const Design &design() const { return m_design; }
    /// The design that is drawn: that of the active try, if it is handled by another one.
    const Design &shownDesign() const { return m_other ? *m_other : m_design; }
    /// Where a gap is, for clicks.
    QPoint gapCentre(int gap) const;

    /// No kill point, then each.
    int itemCount() const override { return int(m_design.steps.size()) + 2; }
    int currentItem() const override { return m_flag.gap ? *m_flag.gap + 1 : 0; }
    QString itemText(int place) const override;

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void killGapPicked(std::optional<int> gap);
    
protected:
    bool event(QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void changeEvent(QEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void leaveEvent(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void focusInEvent(QFocusEvent *event) override;
    void focusOutEvent(QFocusEvent *event) override;

private:
    void relayout();
    void pick(std::optional<int> gap);
    void showOwnDesign();
    void describe();
    QString toolTipAt(const QPoint &at) const;
    void paintTitle(QPainter &p, const Colors &c) const;
    void paintGroups(QPainter &p, const Colors &c) const;
    void paintSteps(QPainter &p, const Colors &c) const;
    void paintMarkers(QPainter &p, const Colors &c) const;

    Design m_design;
    bool m_isRelay = false;
    std::optional<Design> m_other;
    KillFlag m_flag;
    std::optional<int> m_lastGap; ///< Brought back by Space.
    std::optional<QHash<int, Judgement>> m_killPointResults;
    std::optional<WorkerStatus> m_worker;
    int m_active = -1;
    bool m_namesClient = false;  ///< The run has several clients.
    bool m_namesRequest = false; ///< Each client has several requests.
    bool m_focusRing = false;
    QString m_title;
    QString m_asked;
    RailLayout m_layout;
};

} // namespace retrylab

#pragma once

#include "narration/killpointresults.h"

#include <QWidget>

class QMenu;
class QPushButton;
class QToolButton;

namespace retrylab {

class RailRow;

/// The design as a table of fates: its steps, the kill point among them, and in each gap what became of the request when the
/// worker died there. Below it, if wanted, another design for comparison.
class RailDeck : public QWidget
{
    Q_OBJECT
public:
    explicit RailDeck(QWidget *parent = nullptr);

    void setExperiment(const Experiment &experiment);
    void setOwnDesigns(const QList<Design> &own);
    /// The design to compare with; none: the deck has one rail.
    void setOther(const std::optional<Design> &other);
    bool hasOther() const { return m_hasOther; }
    /// Of the experiment's design, and of the other one.
    void setKillPointResults(const QList<KillPointResults> &fates);
    /// A question is open: no sign is read.
    void setCovered(bool covered);
    void setMoment(const Moment &moment, int activeWorker);
    void setRunning(bool running);
    void setPresenting(bool presenting);

Q_SIGNALS:
    void killGapPicked(std::optional<int> gap);
    void relayKillGapPicked(std::optional<int> gap);
    /// The sign of this case was clicked; isOther: it is one of the other design.
    void resultPicked(int row, bool isOther);
    void everyKillPointRequested();
    void stopWanted();
    void otherPicked(const std::optional<retrylab::Design> &other);
    /// Somebody does not know which design to use.
    void adviceWanted();

protected:
    void changeEvent(QEvent *event) override;

private:
    void retranslate();
    void fillMenu();
    void showKillPointResults();

    RailRow *m_present, *m_second;
    QPushButton *m_every;
    QToolButton *m_compare;
    QMenu *m_menu;
    bool m_hasOther = false;
    QList<Design> m_own;
    QList<KillPointResults> m_killPointResults;
    bool m_hidesResults = false; ///< The run on screen has a fault that the kill point results do not cover.
    bool m_running = false;
};

} // namespace retrylab

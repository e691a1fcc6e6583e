#pragma once

#include "narration/killpointresults.h"

#include <QWidget>

class QLabel;
class QMenu;
class QToolButton;

namespace retrylab {

class RailRow;
class TargetButton;

/// The steps of the design with the selected kill point, and a marker at each kill point for the outcome of a crash there. A
/// second design can be shown below it for comparison.
class RailDeck : public QWidget
{
    Q_OBJECT
public:
    /// `outcomeTable` joins the menu of ways to test the design.
    explicit RailDeck(QAction *outcomeTable, QWidget *parent = nullptr);

    void setExperiment(const Experiment &experiment);
    void setOwnDesigns(const QList<Design> &own);
    /// The design to compare with. Without one, a single rail is shown.
    void setOther(const std::optional<Design> &other);
    bool hasOther() const { return m_hasOther; }
    /// The results for the experiment's design, then those for the compared design.
    void setKillPointResults(const QList<KillPointResults> &fates);
    /// Hides the markers while a prediction question is open.
    void setCovered(bool covered);
    /// How the run of a moment relates to the settings.
    struct Relation
    {
        bool hasResults = true;  ///< The kill point results are for its settings.
        bool isOutdated = false; ///< The settings have changed since.
        bool isEarlier = false;  ///< It is from before the shown moment, so its relay is out of date.
    };
    /// An empty moment shows no run.
    void setMoment(const Moment &moment, int activeWorker, Relation relation);
    void setRunning(bool running);
    /// Checks the action that shows the level grid.
    void setGridShown(bool shown);
    void setButtonShown(bool shown);
    void setPresenting(bool presenting);
    /// When the diagram has the page to itself, the relay gets a row of its own, followed by the service that it calls.
    void setAlone(bool alone);
    /// The size that it then needs, in line heights.
    QSizeF linesNeededAlone() const;

Q_SIGNALS:
    void designChanged();
    void killGapPicked(std::optional<int> gap);
    void relayKillGapPicked(std::optional<int> gap);
    void anywherePicked();
    void targetPicked(const retrylab::FaultTarget &target);
    /// The marker of this case was clicked. `isOther` is true for the compared design.
    void resultPicked(int row, bool isOther);
    void everyKillPointRequested();
    void stopWanted();
    void gridToggled(bool shown);
    void otherPicked(const std::optional<retrylab::Design> &other);

protected:
    void changeEvent(QEvent *event) override;

private:
    void retranslate();
    void fillMenu();
    void updateButton();
    void updateService();
    void showKillPointResults();

    RailRow *m_present, *m_second;
    QLabel *m_service;
    QToolButton *m_button;
    TargetButton *m_target;
    QMenu *m_menu, *m_compare;
    QAction *m_every, *m_grid;
    bool m_hasOther = false;
    QList<Design> m_own;
    QList<KillPointResults> m_killPointResults;
    bool m_hidesResults = false; ///< The run on screen has other settings or other faults than the results.
    bool m_running = false;
    bool m_isAlone = false;
    bool m_serviceDeduplicates = false;
};

} // namespace retrylab

#pragma once

#include "narration/killpointresults.h"
#include "session/labsession.h"

#include <QHash>
#include <QTimer>

#include <array>

namespace retrylab {

class MatrixPanel;

/// Runs kill point cases on temporary files, and keeps their results for the outcome table and the markers of the step diagram.
///
/// These runs are the only source of results, and each result is stored under the experiment that produced it. Nothing that
/// happens in the live run can therefore change one.
class CaseRunner : public QObject
{
    Q_OBJECT
public:
    CaseRunner(LabSession &session, MatrixPanel &matrix, QObject *parent = nullptr);

    /// The experiment whose kill points are the rows. If its sweepSettings() differ, all results are dropped.
    void setBase(const Experiment &experiment);
    /// Whether the results are for the settings of this run, which may use the compared design.
    bool appliesTo(const Experiment &run) const;
    /// What the outcome table shows.
    const QList<Case> &cases() const { return m_sets[shownSet()].cases; }
    QHash<int, Outcome> outcomes() const;
    /// The design to compare with, if any.
    void setOther(const std::optional<Design> &other);
    const std::optional<Design> &other() const { return m_other; }
    /// For the base's design, then for the compared one. Results that are still to be predicted are left out.
    QList<KillPointResults> fates() const;
    /// Whether fates() has a result for every kill point.
    bool isComplete() const;
    /// The runs behind them, row by row.
    QList<Recording> recordings() const;
    /// Runs each kill point and shows it, one after the other, slowly enough to be watched.
    void watchAll();
    /// Ends watchAll().
    void stop();
    /// The same at the user's request.
    void cancelSweep();
    /// Shows the run behind a row again.
    void showCase(int row, bool ofOther);
    /// If this finished run of one request crashed at a kill point without a result, runs that case in the background.
    void runCaseOf(const Moment &end);
    bool isSweeping() const { return m_activity == Activity::Sweep; }
    bool isRunningInBackground() const { return m_activity == Activity::Background; }

Q_SIGNALS:
    void fatesChanged();
    void watchingChanged(bool watching);
    /// watchAll() has shown its last case.
    void sweepFinished();
    void sweepCancelled();
    void caseShown(const retrylab::Case &one, const retrylab::Recording &recording);
    /// The user has selected the kill point of this experiment.
    void killPointPicked(const retrylab::Experiment &one);
    void failed(const retrylab::Error &error);

private:
    struct Set
    {
        QList<Case> cases;
        QHash<int, Outcome> outcomes = {};
        QHash<int, Recording> recordings = {};
    };
    enum class Activity { None, Background, Sweep };
    static constexpr std::size_t kOwn = 0, kChapter = 1, kOther = 2;

    std::size_t shownSet() const;
    void setActivity(Activity activity);
    void run(const QList<Case> &cases);
    void fillTable();
    void watchNext();
    void showSet();
    void highlight();
    void store(const Experiment &experiment, const Outcome &outcome, const Recording &recording);

    LabSession &m_session;
    MatrixPanel &m_matrix;
    Experiment m_base;
    std::array<Set, 3> m_sets; ///< This design, the three basic cases, and the compared design.
    std::optional<Design> m_other;
    Activity m_activity = Activity::None;
    QList<Case> m_running;
    int m_batch = 0; ///< The session's number for m_running.
    QList<Case> m_toWatch;
    QTimer m_pause{this}; ///< Between two cases of a sweep.
};

} // namespace retrylab

#pragma once

#include "narration/killpointresults.h"
#include "run/labsession.h"

#include <QHash>
#include <QTimer>

#include <array>

namespace retrylab {

class MatrixPanel;

/// Runs cases in the background and keeps what came of them: for the outcome matrix, and for the signs on the rails. The live
/// run adds its own.
class CaseRunner : public QObject
{
    Q_OBJECT
public:
    CaseRunner(LabSession &session, MatrixPanel &matrix, QObject *parent = nullptr);

    /// The experiment whose kill points are the rows. Outcomes of another design or other settings are dropped.
    void setBase(const Experiment &experiment);
    /// What the matrix shows.
    const QList<Case> &cases() const { return m_sets[shownSet()].cases; }
    QHash<int, Outcome> outcomes() const;
    /// Killed in every gap beside the base's own design; none: it is alone.
    void setOther(const std::optional<Design> &other);
    const std::optional<Design> &other() const { return m_other; }
    /// Of the base's design, and of the one to compare with; without those that are still to be predicted.
    QList<KillPointResults> fates() const;
    /// The runs behind them, row by row.
    QList<Recording> recordings() const;
    /// Runs each kill point and shows it, one after the other, slowly enough to be watched.
    void watchAll();
    void stop();
    /// Shows the run behind a row again.
    void showCase(int row, bool ofOther);
    /// A run that dies at a kill point of the base design fills that row.
    void noteLive(const Timeline &live);

Q_SIGNALS:
    void fatesChanged();
    void watchingChanged(bool watching);
    void caseShown(const retrylab::Case &one, const retrylab::Recording &recording);
    /// The user means the kill point of this experiment.
    void killPointPicked(const retrylab::Experiment &one);
    void failed(const retrylab::Error &error);

private:
    struct Set
    {
        QList<Case> cases;
        QHash<int, Outcome> outcomes;
        QHash<int, Recording> recordings;
    };
    std::size_t shownSet() const;
    static constexpr std::size_t kOwn = 0, kChapter = 1, kOther = 2;
    void runAll();
    void watchNext();
    void showSet();
    void highlight();
    void store(int set, int index, const Outcome &outcome, const Recording &recording);

    LabSession &m_session;
    MatrixPanel &m_matrix;
    Experiment m_base;
    std::array<Set, 3> m_sets; ///< This design; the chapter's three; the design to compare with.
    std::optional<Design> m_other;
    int m_runningSet = -1;     ///< Which of them.
    QList<std::pair<std::size_t, int>> m_toWatch; ///< Set and row.
    std::pair<std::size_t, int> m_watched;
    QTimer m_pause;            ///< While one looks at a death.
    bool m_isWatching = false;
    int m_number = 0;          ///< As the session knows it.
};

} // namespace retrylab

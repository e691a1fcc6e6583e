#pragma once

#include "simulation/engine/run.h"

namespace retrylab {

/// Brings a new run to a moment of an earlier one, by doing the same things in the same order: real workers, real steps. From
/// there on it is a run like any other, paused, and may go another way.
class Replayer : public QObject
{
    Q_OBJECT
public:
    /// The run must outlive it, must not have started yet, and is to start paused. after: so many events of the earlier one.
    Replayer(Run &run, Recording earlier, qsizetype after, QObject *parent = nullptr);

    /// Construct the run with these options, so that it starts with the same rows.
    static RunOptions optionsFor(const Recording &earlier, RunOptions options = {});
    /// Why this moment of it cannot be taken up; empty if it can.
    static QString problemOf(const Recording &earlier, qsizetype after);

Q_SIGNALS:
    void arrived();
    /// It went another way than the earlier one, and rests there.
    void failed(const retrylab::Error &error);

private:
    void rest();
    void goOn();
    void doNext(const Event &next);
    void repeatIntervention(const Event &next);
    std::optional<Choice> choiceFor(const Event &next) const;
    Choice ofMessage(Choice::Kind kind, const Event &next, bool isReply) const;
    void giveUp();

    Run &m_run;
    Recording m_earlier;
    qsizetype m_after = 0;
    qsizetype m_seen = 0; ///< So many events were the same.
    bool m_isWaiting = false;
    bool m_isDone = false;
};

} // namespace retrylab

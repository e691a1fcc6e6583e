#pragma once

#include "simulation/search/faultrunner.h"

#include <QMap>

namespace retrylab {

/// The ways to attack a design, the simplest first.
enum class AttackKind {
    Kill,        ///< One client; its worker dies at a kill point, and it asks again.
    Race,        ///< Two clients send the same request at the same time: every schedule of their workers.
    RaceAndKill, ///< The same, and one of the workers dies, at every place of every schedule.
    Messages,    ///< One client, which asks twice at most; messages get lost, doubled and late.
    PowerCut,    ///< One client; a simulated power cut at each kill point and inside each commit.
};

/// How much of a kind was tried.
struct AttackPart
{
    AttackKind kind = AttackKind::Kill;
    double attacks = 0;    ///< Kill points or schedules; none of them is counted in two parts.
    double broken = 0;     ///< So many of them ended badly.
    int runs = 0;          ///< Really run.
    bool complete = false; ///< These are all there are.
};

/// One way in which a design breaks.
struct Weakness
{
    AttackKind kind = AttackKind::Kill;
    Verdict verdict = Verdict::Half;
    double attacks = 0;  ///< So many of this kind end so.
    Enactment shortest;  ///< The shortest of them, as it was really run.
    QString killPoint = {}; ///< Its ID, unless the fault is in the schedule.
};

/// A kill after which the data is correct, but the client's last attempt is refused.
struct Unanswered
{
    Case killPoint;
    ReplyKind lastReply = ReplyKind::Failed;
};

struct AttackReport
{
    QList<AttackPart> parts;     ///< In the order of AttackKind; a kind that was not begun is not among them.
    QList<Weakness> weaknesses;  ///< See sortWeaknesses(). One for each kill point, and for each bad end of a race.
    Journal journal = Journal::Delete; ///< Of all files on which it was tried.
    bool goesOutside = false;          ///< The design needs the services, which nobody has killed.
    bool isServiceDown = false;        ///< The design needs the services, which refused every call.
    bool omitsDuplicates = false;      ///< AttackKind::Messages covered only loss and delay.
    std::optional<Synchronous> cutLevel; ///< Set if power cuts were asked for.
    bool isCutSampled = false;           ///< Some power cut had too many disk states to test them all.
    QMap<int, Unanswered> unanswered;  ///< By index in killPointCases().
    std::optional<ReplyKind> replyWithoutKill; ///< Set if a failing service alone leaves the client without a result.
    int attempts = 0;                  ///< Per client, at most.
    int messageAttempts = 0;           ///< The same in AttackKind::Messages, or 0 if that was not searched.
    std::optional<Error> error;

    int runs() const; ///< Real runs. attacks() also counts the schedules that merged states stand for.
    double attacks() const;
    bool isComplete() const; ///< Everything was tried, and to its end.
};

/// The order in which every report lists counterexamples: a partly applied request last, otherwise the simplest kind of fault
/// first, and then the shortest run.
void sortWeaknesses(QList<Weakness> &weaknesses);

/// Which of the three it was, in the present language: "killed before COMMIT", "two at the same time", …
QString attackLabel(const Weakness &weakness);

/// The result in real runs, what was tested and what was not. An incomplete search says so first.
QString attackSummary(const AttackReport &report);

/// The first kill point after which the client gets no result. Empty if there is none.
QString unansweredText(const AttackReport &report);
/// The faults that no phase of the search covers.
QString untestedFaultsText(const AttackReport &report);

/// The first sentence of any report on a search that did not finish.
QString incompleteSearchText();

struct AttackOptions
{
    AttackKind last = AttackKind::RaceAndKill; ///< After these it is over.
    /// A long design has too many schedules: after so many runs of races it is given up, and the report says so.
    int mostRuns = kMaxInterleavingRuns;
    bool messages = false; ///< After all that, AttackKind::Messages.
    bool powerCuts = false; ///< Last of all, AttackKind::PowerCut.
    bool stopsAtFirst = false; ///< It ends as soon as it has a counterexample.
};

/// Attacks a design with real processes, and looks for the shortest way to break it. Same thread as its pool; needs an
/// event loop.
class Attack : public QObject
{
    Q_OBJECT
public:
    /// base: design, file settings, and whether the receiver of mails recognises them. Files are made in folder, which must exist and be empty. The pool must outlive the
    /// attack.
    Attack(const Experiment &base, const AttackOptions &options, const QString &folder, WorkerPool &pool);

    void start();

Q_SIGNALS:
    /// open: known and not yet tried; in a race more may be found.
    void progressed(retrylab::AttackKind kind, int runs, int open);
    void finished(const retrylab::AttackReport &report);

private:
    void crash(const FaultPlan &plan);
    void takeCrash(const Case &one, const RunResult &run);
    void interleave(const Experiment &experiment, ScheduleOptions options);
    void takeInterleavings(const FaultPlan &search, const FaultCoverage &coverage);
    void continueAfter(const FaultCoverage &coverage);

    Experiment m_base;
    AttackOptions m_options;
    QList<AttackKind> m_kinds; ///< The first is running. Race includes RaceAndKill, because one search covers both.
    FaultRunner m_runner;
    AttackReport m_report;
};

} // namespace retrylab

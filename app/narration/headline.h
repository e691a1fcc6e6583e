#pragma once

#include "model/events/event.h"
#include "narration/reason.h"

namespace retrylab {

class Moment;

/// A multiple-choice question about a run. By default it is "How many will there be in the end?", asked after a fault and before
/// the retry. prediction.h has the choices.
struct CrashQuestion
{
    enum class Topic {
        Count,          ///< The number of `of` for `request`.
        RowsAfterCrash, ///< The jobs and records that the crash leaves.
        LastReply,
        Outcome, ///< The worst verdict among the requests.
        Retry,   ///< A vote on whether a client without a reply should retry. No choice is right or wrong.
    };

    Counted of = Counted::Jobs;
    Request request;    ///< The request that the question is about.
    bool relay = false; ///< The relay crashed, not a worker.
    /// The retry delay and the retention period, in seconds.
    std::optional<std::pair<qint64, qint64>> late = {};
    bool powerCut = false;    ///< The question is about the worst outcome of a simulated power cut.
    bool wasReplied = false;  ///< The client has its reply, and will not retry.
    int client = -1;          ///< Whose request it is, from 0, if there are several clients.
    bool isBeforeRun = false; ///< Its wording does not assume that the crash has happened.
    bool isQueue = false;     ///< See Design::isQueue().
    Topic topic = Topic::Count;
    bool mayCorrupt = false; ///< A corrupt database is among the choices.
    QString wording = {};    ///< A lecturer's text, which replaces the standard one.
    bool lostReply = false;  ///< Nothing crashed: the network dropped the reply.

    bool hasAnswer() const { return topic != Topic::Retry; }
    bool operator==(const CrashQuestion &) const = default;
};

/// True for every power cut. Offering the choice only at the unsafe levels would give the answer away.
bool offersCorruption(const Experiment &experiment);
/// Returns a question only if the last event is the first read of the file after a crash, a retry will follow, and no running
/// worker could give the answer away. After a power cut, the question comes just before that read, even if nobody will retry.
/// After the first lost reply, it comes when that client has timed out and waits to retry.
std::optional<CrashQuestion> questionNow(const Moment &now, const Event &last);

/// The current state in a few words, for a projector, and one sentence about it. Every output shows both.
struct Headline
{
    enum class Kind {
        Ask,      ///< No request has been sent, or the page waits for the user.
        Progress, ///< The counts so far of a run that is under way.
        Verdict,
        KillPointResults,
        Traffic, ///< The outcomes so far of running traffic.
    };
    Kind kind = Kind::Ask;
    QString text;
    QString detail;                        ///< The sentence; may be empty.
    std::optional<Judgement> verdict = {}; ///< Never set for Kind::Ask and Kind::Progress.
    RunReason reason = {};                 ///< Of a run's result: what `detail` says.
    QString limits = {};                   ///< What the result does not show, for a tooltip.
    bool operator==(const Headline &) const = default;

    /// Both lines.
    QString whole() const { return detail.isEmpty() ? text : text + u' ' + detail; }
};

/// The headline of a run in this state. See reasonOf() for `request`.
Headline headlineOf(const Moment &now, int request = -1);
/// For a run that a problem with the machine has stopped.
Headline headlineOfProblem(const Error &problem);
/// The text of the question, and its second line.
std::pair<QString, QString> wordsOf(const CrashQuestion &question);
/// The current value of the count that the question asks for.
qint64 answerTo(const CrashQuestion &question, const Moment &now);

} // namespace retrylab

#pragma once

#include "model/events/event.h"

namespace retrylab {

class Moment;
class Timeline;

/// A multiple-choice question about a run. By default it is "How many will there be in the end?", asked after a crash and before
/// the retry. prediction.h has the choices.
struct CrashQuestion
{
    enum class Topic {
        Count,          ///< The number of `of` for `request`.
        RowsAfterCrash, ///< The jobs and records that the crash leaves.
        LastReply,
        Outcome, ///< The worst verdict among the requests.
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
    bool operator==(const CrashQuestion &) const = default;
};

/// True for every power cut. Offering the choice only at the unsafe levels would give the answer away.
bool offersCorruption(const Experiment &experiment);
/// Returns a question only if the last event is the first read of the file after a crash, a retry will follow, and no running
/// worker could give the answer away. After a power cut, the question comes just before that read, even if nobody will retry.
std::optional<CrashQuestion> questionNow(const Moment &now, const Event &last);

/// The current state in one short sentence, for a projector, and a second line. If it has a verdict, the second line holds the
/// caveats without which the first can mislead, so every output must show both.
struct Headline
{
    /// headline*.cpp has the condition for each kind, and tst_headline checks it against real runs.
    enum class Kind {
        Ask,
        Sent,
        SentAgain,
        NoAnswer,
        GaveUp,
        Blocked,
        Locked,
        Opened,
        NoRecord,
        Finished,
        Unfinished,
        Inserted,
        Outside,
        Known,
        Remembered,
        Replying,
        TooMany,
        Together,
        Both,
        JobAlone,
        RecordAlone,
        Reserved,
        Committed,
        RolledBack,
        Failed,
        RelayPicked,
        RelaySent,
        RelayMarked,
        RelayDone,
        Late,
        Answered,
        Promised,
        MessageLost,
        Doubled,
        HeldBack,
        CameAgain,
        CameLate,
        RelayDied,
        PowerCut,
        ReplyLost,
        ReplyArrived,
        DiedAtWork,
        DiedInside,
        DiedUnwritten,
        DiedOutsideFirst,
        DiedInTransaction,
        DiedBetween,
        DiedBeforeOutside,
        DiedAfterCommit,
        Died,
        FileChanged,
        RecordsGone,
        Verdict,
        KillPointResults,
        Traffic, ///< The counts so far.
    };
    Kind kind = Kind::Ask;
    QString text;
    QString detail;                        ///< A second, smaller line; may be empty.
    std::optional<Judgement> verdict = {}; ///< Set for Kind::Verdict and the kinds after it.
    bool operator==(const Headline &) const = default;
    int client = -1;      ///< The client concerned, from 0, if there are several.
    bool isQueue = false; ///< That client is a queue.

    /// The first line, prefixed with the client's name if needed.
    QString said() const;
    /// Both lines.
    QString whole() const { return detail.isEmpty() ? said() : said() + u' ' + detail; }
    /// Puts a note about the page into the second line. It replaces that line only if there is no verdict.
    void addNote(const QString &note);
    bool isDeath() const { return kind >= Kind::RelayDied && kind <= Kind::Died; }
};

/// The headline after the first count events. now is the state at that point.
Headline headlineAt(const Timeline &timeline, qsizetype count, const Moment &now);
/// The text of the question, and its second line.
std::pair<QString, QString> wordsOf(const CrashQuestion &question);
/// The current value of the count that the question asks for.
qint64 answerTo(const CrashQuestion &question, const Moment &now);

} // namespace retrylab

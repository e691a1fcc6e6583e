#pragma once

#include "history/moment.h"

namespace retrylab {

/// "How many will there be in the end?", asked when a server has died and somebody is about to go on.
struct CrashQuestion
{
    Counted of = Counted::Jobs;
    Request request;    ///< Of which request.
    bool relay = false; ///< It was the relay that died.
    /// The client asks again after so many seconds, and records are kept for so many.
    std::optional<std::pair<qint64, qint64>> late = {};
    bool operator==(const CrashQuestion &) const = default;
};

/// Nothing unless the last thing that happened is the first look at the file after a death, the death is to have
/// consequences, and nothing else goes on that would answer the question by the way.
std::optional<CrashQuestion> questionNow(const Moment &now, const Event &last);

/// What is true now, in one sentence that can be read from the back row and repeated.
struct Headline
{
    /// When a sentence is true: headline.cpp says it, and tst_headline holds every run to it.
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
    };
    Kind kind = Kind::Ask;
    QString text;
    QString detail;                      ///< A second, smaller line; may be empty.
    std::optional<Verdict> verdict = {}; ///< With Kind::Verdict and Kind::Fates.
    int client = -1;                     ///< Whose try it is about, where there are several; from 0.

    /// The first line, with that client's name where it is needed.
    QString said() const;
    QString whole() const { return detail.isEmpty() ? text : text + u' ' + detail; }
    bool isDeath() const { return kind >= Kind::RelayDied && kind <= Kind::Died; }
};

/// After the first count events; now is the moment then.
Headline headlineAt(const Timeline &timeline, qsizetype count, const Moment &now);
/// The question in words, and the second line below it.
std::pair<QString, QString> wordsOf(const CrashQuestion &question);
/// How many there are now of what is asked for.
qint64 answerTo(const CrashQuestion &question, const Moment &now);

} // namespace retrylab

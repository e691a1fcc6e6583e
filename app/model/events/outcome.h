#pragma once

#include "model/design/request.h"
#include "model/design/verdict.h"
#include "model/events/cause.h"
#include "storage/labfile/rows.h"

namespace retrylab {

/// The state of a run just after its crash, and at its end.
struct Outcome
{
    std::optional<Counts> afterKill; ///< Nothing if there was no crash, or if it corrupted the database.
    std::optional<Verdict> verdictAfterKill;
    std::optional<Counts> afterRetry;
    std::optional<Verdict> verdict; ///< At the end, even if nobody retried.
    std::optional<Reply> lastReply; ///< To the first client.
    /// Totals over all requests, without refunded charges. Set only for designs that use the service.
    struct Outside
    {
        std::optional<qint64> mails;
        std::optional<qint64> charges;
        bool operator==(const Outside &) const = default;
    };
    Outside outsideAfterKill = {};
    Outside outside = {}; ///< At the end.
    /// What a Judgement adds to a verdict.
    struct Detail
    {
        Qualifier qualifier;
        int copies;
        HarmSet otherHarms = {};
        bool operator==(const Detail &) const = default;
    };
    Detail detailAfterKill = {Qualifier::None, Judgement().copies};
    Detail detail = detailAfterKill; ///< At the end.

    std::optional<Judgement> judgementAfterKill() const { return combine(verdictAfterKill, detailAfterKill); }
    std::optional<Judgement> judgement() const { return combine(verdict, detail); }
    static std::optional<Judgement> combine(const std::optional<Verdict> &base, const Detail &extra)
    {
        return base ? std::optional(Judgement(*base, extra.qualifier, extra.copies, extra.otherHarms)) : std::nullopt;
    }
    /// The final counts. A client that had its reply before the crash does not retry.
    std::optional<Counts> atEnd() const { return afterRetry || !verdict ? afterRetry : afterKill; }
    bool operator==(const Outcome &) const = default;
};

/// What a power cut did to the rows that had been committed.
enum class CutEffect {
    Durable,        ///< They survive in every state that was examined.
    WrittenBack,    ///< They survived only because the OS had already written them back.
    CommitSurvived, ///< They survived, and so did rows of a commit that was in progress.
    NotWritten,     ///< Some are lost: none of the unsynced pages had reached the disk.
    PartlyWritten,  ///< Some are lost: only part of the unsynced pages had reached the disk.
    RolledBack,     ///< Some are lost: the journal was still on disk, and SQLite rolled them back.
    Corrupt,
};

inline bool losesRows(CutEffect effect)
{
    return effect >= CutEffect::NotWritten;
}

/// One group of disk states after a power cut, and what happens when the run continues from it.
struct CutOutcome
{
    CutEffect effect = CutEffect::Durable;
    Outcome result;                ///< Empty in an event that has only one outcome; see cutOutcomesOf().
    QList<CauseCount> causes = {}; ///< Of all harms.
    bool operator==(const CutOutcome &other) const { return effect == other.effect && result == other.result; }
};

/// The possible outcomes of a simulated power cut. They are not equally likely.
struct PowerCutReport
{
    QList<CutOutcome> outcomes; ///< Worst first.
    int shown = 0;              ///< The one with which this run continues.
    int statesExamined = 0;
    bool isSampled = false; ///< Not every disk state was examined, so there may be other outcomes.

    CutEffect effect() const { return outcomes[shown].effect; }
    bool operator==(const PowerCutReport &) const = default;
};

} // namespace retrylab

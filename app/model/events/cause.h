#pragma once

#include "model/design/verdict.h"

#include <QList>
#include <QMap>

#include <tuple>

namespace retrylab {

/// Why an effect is duplicated or missing, or a reused ID was accepted.
enum class CauseKind {
    // The request was not recognised, so an effect was repeated.
    NoDeduplication,      ///< The attempt did not check for an earlier one before the effect.
    NoRecordStored,       ///< It checked, but the earlier attempt's design stores no record.
    RecordElsewhere,      ///< It checked in one place, and the earlier attempt's design stores its record in another.
    NewRequestId,         ///< The retry had another request ID.
    RecordDeleted,        ///< By the user, or after the retention period.
    RecordLostInPowerCut, ///< The effect survived the cut, and the record did not.
    RecordLostInCache,    ///< The cache was restarted.
    RecordInMemory,       ///< The check was in memory, and the earlier attempt ran in another process.
    Race,                 ///< The check came while another attempt was still running.
    LeaseExpired,         ///< The attempt took over the key of another that was still running.
    // An attempt ended between an effect and its record. A retry then repeats the effect.
    CrashBeforeRecord,
    FailureBeforeRecord, ///< A step returned an error.
    // An effect is missing.
    CrashAfterRecord,
    FailureAfterRecord,
    RepliedEarly,       ///< The attempt replied, and ended before it had finished.
    KeyStuck,           ///< The attempt reserved the key and never completed the record.
    CommitLost,         ///< In a power cut.
    Overwritten,        ///< By an older request that arrived late.
    PayloadNotCompared, ///< The lookup found another operation's result and replayed it.
    Refunded,
    MessageIdReused, ///< A power cut undid a message that had been sent, and the receiver ignored the next one with its ID.
    SkippedByDesign, ///< There is no step for the job, or a lookup before the effect finds the attempt's own record.
    ServiceDown,     ///< The record came before a call that would have failed even without the crash.
    // Either.
    EarlierRun,
    OtherProgram,
    Unknown, ///< Stays last.
};
constexpr int kCauseKinds = int(CauseKind::Unknown) + 1;

/// The cause of one extra effect, or of a request's missing effect. The events are indices into the run's events, or -1.
struct Cause
{
    CauseKind kind = CauseKind::Unknown;
    Counted effect = Counted::Jobs;
    /// The attempt that repeated the effect or left it out. tryNo is 0 for a relay, and if the attempt is not known.
    int client = -1;
    int tryNo = 0;
    bool byRelay = false;
    Verdict harm = Verdict::Duplicate;
    /// The cause before this one in its list explains the same effect, and either would have been enough.
    bool isAlternative = false;

    int fault = -1;               ///< The kill, failure, deletion, power cut or overwrite.
    int check = -1;               ///< The lookup that missed the record, or that found a record without its effect.
    QList<int> racingChecks = {}; ///< The lookups of the attempts that were running at the same time.
    int step = -1;                ///< The step that repeated the effect.
    int observed = -1;            ///< The event at which the duplicate appeared, or at which the effect was found missing.

    /// All of the above, in order.
    QList<int> events() const;
    Cause withFault(CauseKind ownKind, int ownFault = -1) const
    {
        Cause cause = *this;
        cause.kind = ownKind;
        cause.fault = ownFault;
        return cause;
    }
    bool operator==(const Cause &) const = default;
};

/// How many extra effects, or requests with a missing effect, have one kind of cause.
struct CauseCount
{
    CauseKind kind = CauseKind::Unknown;
    int count = 0;
    bool byRelay = false;       ///< Only for a crash or error, which then came between sending and marking a message.
    bool isAlternative = false; ///< True if it is for each of them.
    bool operator==(const CauseCount &) const = default;
};

/// Running totals of causes.
class CauseTotals
{
public:
    void add(const Cause &cause, int by);
    /// Of one harm, or of all. The most frequent kind comes first, and alternatives come last.
    QList<CauseCount> counts(std::optional<Verdict> harm = {}) const;

private:
    QMap<std::tuple<CauseKind, bool, bool, Verdict>, int> m_counts; ///< By kind, byRelay, isAlternative and harm.
};

QList<CauseCount> countCauses(const QList<Cause> &causes);
/// "crash-before-record", for JSON output and run files.
QString causeId(CauseKind kind);
std::optional<CauseKind> causeFromId(QStringView id);

} // namespace retrylab

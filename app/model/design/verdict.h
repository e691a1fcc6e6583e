#pragma once

#include <QList>
#include <QString>

#include <array>
#include <optional>

namespace retrylab {

/// What became of one operation; see "What counts as harm" in the manual. The harms are in the order of their severity.
enum class Verdict {
    Nothing, ///< No effect and no record, and no client was told otherwise.
    Once,    ///< Every effect exists once, with its record.
    /// Every effect exists once, and there is no record because the design stores none or it was deleted.
    OnceNoRecord,
    Half,      ///< Some of the effects and the record, without the others.
    ReusedId,  ///< It was carried out under the key of another operation.
    Duplicate, ///< More than one job, email or charge.
    Lost,      ///< A promised effect is missing, an earlier operation replaced its value, or its key is blocked for good.
    Corrupt,   ///< SQLite's own integrity check fails.
};

constexpr int kVerdicts = int(Verdict::Corrupt) + 1;
constexpr std::array kAllVerdicts{Verdict::Nothing,  Verdict::Once,      Verdict::OnceNoRecord, Verdict::Half,
                                  Verdict::ReusedId, Verdict::Duplicate, Verdict::Lost,         Verdict::Corrupt};
static_assert(kAllVerdicts.size() == kVerdicts);
/// What can happen to an operation in an intact file, the worst first.
inline constexpr std::array kHarms{Verdict::Lost, Verdict::Duplicate, Verdict::ReusedId, Verdict::Half};

/// Some of kHarms.
class HarmSet
{
public:
    HarmSet() = default;
    HarmSet(const QList<Verdict> &harms)
    {
        for (const Verdict harm : harms)
            insert(harm);
    }
    void insert(Verdict harm) { m_bits |= 1U << unsigned(harm); }
    bool contains(Verdict harm) const { return (m_bits & 1U << unsigned(harm)) != 0; }
    bool isEmpty() const { return m_bits == 0; }
    /// The worst first.
    QList<Verdict> values() const;
    bool operator==(const HarmSet &) const = default;

private:
    unsigned m_bits = 0;
};

/// Why a verdict cannot be taken at face value.
enum class Qualifier {
    None,
    Repaired,  ///< Reconciliation had to correct the charges, or the request was lost until someone sent it again.
    Uncertain, ///< An earlier run left matching rows without a request ID, which may be duplicates.
    // No harm was done, but the run does not show that it is safe; see model/history/safety.h.
    Pending,     ///< The run has not ended, a message is delayed, or an email is still in the outbox.
    FaultMissed, ///< The chosen fault did not happen.
    Unanswered,  ///< A client gave up without a result.
    NoFault,     ///< There was no fault, retry or race.
    PartlyTested, ///< Kills anywhere have hit only some of the kill points.
    GaveUp,      ///< In traffic: some clients gave up with nothing done, and every other request was done once.
    AtRisk,      ///< In running traffic: see RequestState::AtRisk.
    Lucky,       ///< In a headline: this power cut did no harm, but another one can.
};

/// A verdict as people are shown it.
struct Judgement
{
    static constexpr int variousCopies = 0;

    Judgement(Verdict ownVerdict = Verdict::Nothing, Qualifier ownQualifier = Qualifier::None, int ownCopies = 2,
              HarmSet others = {})
        : verdict(ownVerdict), qualifier(ownQualifier), copies(ownCopies), otherHarms(others)
    {
    }
    bool operator==(const Judgement &) const = default;

    Verdict verdict;
    Qualifier qualifier;
    int copies;         ///< Of a duplicated effect.
    HarmSet otherHarms; ///< Besides the verdict.
};

struct Evidence
{
    qint64 jobs = 0;           ///< Rows in jobs that stem from this request; with several items, of the one that has most.
    qint64 records = 0;        ///< Rows in requests with its key, or keys, and what else tells a retry that it was done.
    bool acknowledged = false; ///< Some client was answered NEW or REPLAY.
    bool intact = true;        ///< PRAGMA integrity_check said ok, as far as it was asked.
    qint64 inProgress = 0;     ///< Those of the records that name no job yet.
    bool toldToWait = false;   ///< Some client was answered IN_PROGRESS.
    bool abandoned = false;    ///< A record is in progress and no handling is at work on it.
    bool wantsMail = false;    ///< To send a mail is part of the request, and so is
    bool wantsCharge = false;  ///< to charge.
    qint64 mails = 0;          ///< That the mail service has sent for this request.
    qint64 charges = 0;        ///< That the payment service has made for it, and not paid back.
    qint64 unsent = 0;         ///< Its messages in the outbox, not marked as sent: as good as a mail, the relay will see to it.
    bool expired = false;      ///< Some client was answered EXPIRED: who comes so late needs no record to be refused.
    bool leased = false;       ///< Who retries will take an abandoned record over, once its lease has run out, or at once.
    bool calledInVain = false; ///< A mail or a charge for it has failed.
    bool robbed = false;       ///< Its client was told that all is done, and another program has deleted of it since.
    bool undone = false;       ///< An older request has put its value in the place of this one's.
    bool reusesKey = false;    ///< It has a job under a key whose oldest job belongs to another operation.
    bool sharesKey = false;    ///< Another operation has used one of its keys.
    bool toldOfConflict = false; ///< Some client was answered PAYLOAD_CONFLICT.
    qint64 elsewhere = 0;      ///< Of the records those that stand in a cache, or with the job itself.
    int items = 1;             ///< Pieces of work that it is about: there is to be one job for each.
    int itemsMissing = 0;      ///< Those without one, where others have one;
    int itemsRepeated = 0;     ///< and with more than one, of several.
    bool expectsRecord = true; ///< False if the design stores no record, or if the record was deleted on purpose.

    bool hasEveryJob() const { return jobs > 0 && itemsMissing == 0; }
    bool isRecorded() const { return expired ? records <= 1 : records == 1; }
    /// A mail or a charge is missing.
    bool lacksOutside() const { return (wantsMail && mails + unsent == 0) || (wantsCharge && charges == 0); }
    /// Nobody will ever finish the record, and nobody else may: every retry is told to come back later.
    bool isWedged() const { return abandoned && !leased; }
    bool operator==(const Evidence &) const = default;
};

/// Every harm that an operation has suffered, starting with the one that is its verdict.
QList<Verdict> harmsOf(const Evidence &evidence);
Verdict judge(const Evidence &evidence);

/// What there is to be one of for each request.
enum class Counted { Jobs, Mails, Charges };
struct Count
{
    Counted what = Counted::Jobs;
    qint64 number = 0;
    bool operator==(const Count &) const = default;
};
/// The effects that exist more than once.
QList<Count> repeatedEffects(const Evidence &evidence);
QList<Counted> missingEffects(const Evidence &evidence);
/// The first repeated effect, otherwise the first missing one, otherwise the jobs.
Count decisive(const Evidence &evidence);
/// "charges 2", as in the tables that programs read; the same in every language.
QString countedId(Counted what);

/// Whether a run that ends so shows a fault of the design: nothing done at all is none.
bool isBad(Verdict verdict);
/// Every effect exists exactly once, with or without a record.
bool tookEffectOnce(Verdict verdict);
/// The worse of two: for a run with many requests.
Verdict worse(Verdict a, Verdict b);

/// The verdict whose ID programs get. OnceNoRecord was released as Half.
Verdict releasedVerdict(Verdict verdict);
/// "once", "duplicate", …: the ID of releasedVerdict(), for lessons and the command line.
QString verdictId(Verdict verdict);
std::optional<Verdict> verdictFromId(QStringView id);
/// What verdictId() leaves out: "no-record", "repaired", "uncertain", "pending", "fault-missed" or an empty string.
QString qualifierId(const Judgement &judgement);
/// The IDs of all its harms, separated by spaces.
QString harmIds(const Judgement &judgement);
/// The word for people, in the present language. Several harms are listed.
QString verdictWord(const Judgement &judgement);
/// A sign that tells verdicts apart without colour.
QString verdictSign(const Judgement &judgement);
/// The sign and the word: "×3 duplicate".
QString verdictLabel(const Judgement &judgement);

/// How a verdict is coloured.
enum class VerdictTone { Neutral, Good, Warning, Bad };
VerdictTone verdictTone(const Judgement &judgement);

} // namespace retrylab

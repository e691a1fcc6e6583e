#pragma once

#include <QStringList>

namespace retrylab {

/// The sentences of an explanation. why.cpp selects them from the state of the run. tst_why checks each against the run's events
/// and the rows in the file.
enum class SentenceId {
    // Titles.
    NotRunYet,
    IsCorrupt,
    CopyIsCorrupt,
    PowerWasCut,
    RelayIsDead,
    WillAskAgain,
    StillWaits,
    WorkerIsDead,
    AsksAgain,
    OnItsWay,
    LeaseRuns,
    KeyIsStuck,
    OthersToo,
    IsUndone,
    IsPending,
    IsNotTested,
    IsUnanswered,
    IsOnceInThisOrder,
    IsOnce,
    IsRepaired,
    IsRepairedByResending,
    IsOnceWithoutRecord,
    IsUnrecorded,
    IsHalf,
    IsReused,
    IsTwice,
    IsLost,
    HasSeveralHarms,
    HowToBegin,
    // A simulated power cut.
    CutLostRows,
    CutKeptRows,
    CutCorrupted,
    LostForGood,
    CutCoverage, ///< The footnote.
    // Message faults.
    MessagesHeld,
    // A rejection, explained by the steps of the attempt that sent it.
    OtherPayload,
    ChargeKeyReused,
    RetryRefused,
    SameAsJson,
    FileWasLocked,
    KeyInProgress,
    KeyInProgressFor,
    KeyRefused,
    LeaseWasLost,
    JobRolledBack,
    TooOld,
    NewerStands,
    AsHttp, ///< The HTTP status code of a rejection.
    // The outcome.
    OutcomeClient,  ///< Whose request it is about, if there are several clients.
    OutcomeRequest, ///< Which one, if a client has sent several payloads or scopes.
    OthersWrote,
    OthersDeleted,
    EarlierRowsNotCounted,
    NothingLeft,
    DoneOnce,
    DoneOnceByKey,
    ValueIsSet,
    DoneOnceByCache,
    EachDoneOnce,
    EachOnce,
    EachItemOnce,
    OneMail,
    OneCharge,
    MailStillWaits,
    DoneOnceWithoutRecord,
    EachOnceWithoutRecord,
    ReusedId,
    RecoveredByResending,
    NoFault,
    Refunded,
    ChargedLater,
    ExtraRecords,
    RefusedByAge,
    ItemsMissing,
    JobWithoutRecord,
    RecordWithoutJob,
    StuckWithJob,
    StuckWithoutJob,
    LeaseFreesWithJob,
    LeaseFrees,
    RetryGoesOn,
    MailWithoutJob,
    ChargeWithoutRecord,
    MailIsMissing,
    ChargeIsMissing,
    CauseIs,
    CausesAre,
    CausesEachSuffice,
    ReuseAccepted,
    DoneAgain,
    ItemsDoneAgain,
    CameAsAnother,
    RecordWasDeleted,
    LookedTooEarly,
    NoKeyRefused,
    KeyCameTooLate,
    MessageTwice,
    RelaysPickedSame,
    MailedTwice,
    MailHadNoNumber,
    ChargedTwice,
    ServiceHadNoKey,
    ToldTooEarly,
    UndoneByOlder,
    ToldOtherResult,
    ToldButIncomplete,
    ToldButNoJob,
    ToldButNotAll,
    ToldButOnlyMarked,
    ToldButNoMail,
    ToldButNoCharge,
    ToldButPaidBack,
    CallHadFailed,
    SameAtEveryLevel, ///< The footnote.
};
constexpr int kSentences = int(SentenceId::SameAtEveryLevel) + 1;

/// A sentence and its arguments.
struct Claim
{
    SentenceId says = SentenceId::NotRunYet;
    QStringList values = {}; ///< For %1, %2, …

    QString text() const; ///< In the current language.
    /// Substitutes the values into another wording of the sentence.
    QString fill(const QString &text) const;
    bool operator==(const Claim &) const = default;
};

/// The subject of a sentence: "Attempt 2", with the client's number if there are several. client counts from 0, or is -1.
/// In a queue design it is "Delivery 2".
QString attemptName(int tryNo, int client, bool isQueue = false);

} // namespace retrylab

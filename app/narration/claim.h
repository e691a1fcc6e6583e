#pragma once

#include <QStringList>

namespace retrylab {

/// The sentences of an explanation. why.cpp decides by what happened which of them are said; tst_why holds each against the
/// events of the run and the rows in the file.
enum class SentenceId {
    // Above the text.
    NotRunYet,
    IsCorrupt,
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
    IsSafe,
    IsOnceInThisOrder,
    IsOnce,
    IsRepaired,
    IsUnrecorded,
    IsHalf,
    IsTwice,
    IsLost,
    HowToBegin,
    CutBefore, ///< What describePowerCut() says.
    // What the last kill met.
    Killed,
    KilledInside,
    RelayKilled,
    CommitWasWhole,
    CommitWasNotWhole,
    CommitWasOverlooked,
    NeverCommitted,
    NothingStored,
    JobAndRecordKept,
    JobKept,
    JobKeptWithKey,
    JobKeptInCache,
    ItemsKept,
    RecordKept,
    KeyReserved,
    JobKeptInProgress,
    HotJournal,
    ColdJournal,
    Repairs,
    MailIsOut,
    ChargeIsOut,
    NumberIsOut,
    ReplyWasLost,
    ReplyHadCome,
    MessageWaits,
    MessageSent,
    MessageMarked,
    MessageDone,
    LeftInFile,
    // What befell messages on their way.
    MessagesLost,
    MessagesDoubled,
    MessagesHeld,
    // What the client was told, by the steps of the try that answered it.
    NoAnswer,
    AnsweredLate,
    TookOver,
    FoundNone,
    RememberedNone,
    NeverLooked,
    WentOn,
    ServiceKnewKey,
    NumberWasFree,
    ValueWasSet,
    CacheKnewNone,
    AnsweredFirst,
    LookedTooLate,
    Replayed,
    ReplayedFromMemory,
    ReplayedFromJob,
    ReplayedFromCache,
    FinishedMeanwhile,
    OtherPayload,
    SameAsJson,
    FileWasLocked,
    KeyInProgress,
    KeyInProgressFor,
    KeyJustReserved,
    KeyRefused,
    LeaseWasLost,
    JobRolledBack,
    TooOld,
    NewerStands,
    AsHttp, ///< The status code of an answer that refuses.
    StepFailed,
    // What has come of it.
    OthersWrote,
    OthersDeleted,
    NothingLeft,
    DoneOnce,
    DoneOnceByKey,
    DoneOnceByCache,
    EachDoneOnce,
    EachOnce,
    EachItemOnce,
    OneMail,
    OneCharge,
    MailStillWaits,
    AddsNothing,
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
    DoneAgain,
    ItemsDoneAgain,
    CameAsAnother,
    NeverLookedAgain,
    NothingTold,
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
    ToldButIncomplete,
    ToldButNoJob,
    ToldButNotAll,
    ToldButOnlyMarked,
    ToldButNoMail,
    ToldButNoCharge,
    ToldButPaidBack,
    CallHadFailed,
    SameAtEveryLevel, ///< The note below.
};
constexpr int kSentences = int(SentenceId::SameAtEveryLevel) + 1;

/// A sentence, and what it names.
struct Claim
{
    SentenceId says = SentenceId::NotRunYet;
    QStringList values = {}; ///< For %1, %2, …

    QString text() const; ///< In the present language.
    bool operator==(const Claim &) const = default;
};

/// The subject of a sentence: "Try 2", or "Try 2 of client 1"; from 0, -1 where there is but one.
QString attemptName(int tryNo, int client);

} // namespace retrylab

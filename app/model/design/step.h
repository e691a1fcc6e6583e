#pragma once

#include <QList>
#include <QString>

#include <optional>

// The steps that designs are made of, and their properties, which come from the table in step.cpp.
// Ask for a property instead of listing steps, so that a new step needs no change in your code.
namespace retrylab {

/// One action of a server. A worker announces each step before executing it. The step palette shows them in this order.
enum class Step {
    BeginImmediate,
    BeginDeferred,
    Commit,
    LookUp,         ///< If it finds the completion record, the steps up to COMMIT or the reply are skipped.
    InsertJob,      ///< The effect.
    InsertRecord,   ///< The completion record.
    ReserveRecord,  ///< A record without a result, which means "in progress".
    FinishRecord,   ///< Stores the result in the reserved record.
    InsertKeyedJob, ///< The effect, with the idempotency key in a unique column.
    SetValue,       ///< An idempotent effect: replaces the one row of the scope.
    CheckVersion,   ///< Optimistic concurrency control for SetValue.
    LookUpMemory,
    Remember,
    LookUpCache,
    KeepInCache,
    CheckAge, ///< Rejects a request that was first sent at least Design::maxAgeSeconds ago.
    SendMail,
    InsertOutbox,
    Charge,
    ChargeWithKey,
    Reply,
    // The relay, a separate process that empties the outbox.
    PickMessage, ///< If no message is unsent, the relay's pass ends.
    SendMessage,
    MarkSent, ///< Stays last.
};

/// What a step acts on. usesFile() and callsService() rely on the order of the groups.
enum class StepTarget {
    // In the lab file.
    Transaction,
    Jobs,
    Records,
    Outbox,
    // External services.
    Cache,
    Email,
    Payments,
    // Neither.
    Memory,
    Clock,
    Client,
};

const QList<Step> &allSteps();
/// The steps that a worker can execute: all but the relay's.
const QList<Step> &stepsToBuildFrom();

/// The name in the worker protocol, in files and on the command line: "begin-immediate".
QString stepId(Step step);
std::optional<Step> stepFromId(QStringView id);
/// The label in a list of steps. SQL is not translated.
QString stepLine(Step step);
/// The label of steps[at], numbered if the step occurs more than once. Empty if at is out of range.
QString stepName(const QList<Step> &steps, int at);
/// What the step does, for a tooltip.
QString stepDescription(Step step);

StepTarget targetOf(Step step);
/// It only reads its target. What it finds can decide the reply.
bool isRead(Step step);
bool isWrite(Step step);
bool writesTo(Step step, StepTarget target);
bool storesJob(Step step);
/// It uses the lab file.
bool usesFile(Step step);
bool writesFile(Step step);
bool callsService(Step step);
/// It changes the state of an external service, which no rollback can undo.
bool hasExternalEffect(Step step);
bool beginsTransaction(Step step);
/// It needs the request's key in the jobs table.
bool usesJobKey(Step step);
/// It recognizes a request that was already handled, or makes repeating it harmless, even after a crash.
bool detectsRetry(Step step);
bool isRelayStep(Step step);

} // namespace retrylab

#pragma once

#include "model/events/event.h"

#include <QStringList>

// An oracle for "What counts as harm" in resources/docs/failure-model.md. It shares no code with the app's assessment, and
// does not use the app's attribution of rows.
namespace retrylab {

struct ExpectedOperation
{
    Request request;          ///< As first sent.
    QString verdict;          ///< "nothing", "once", "half", "duplicate", "lost" or "reused-id".
    QStringList harms;        ///< In the order of the manual's table.
    bool hasNoRecord = false; ///< Complete, but only because the design stores no record or its record was deleted.
    bool isAcknowledged = false;
    bool isCorrectlyRefused = false;
    QList<int> jobs;    ///< For each item.
    int records = 0;    ///< Rows in requests.
    int inProgress = 0; ///< Those of them without a result.
    int cacheEntries = 0;
    int emails = 0;
    int unsent = 0;     ///< Outbox messages.
    int markedSent = 0; ///< Outbox messages.
    int charges = 0;    ///< Without the refunded ones.
    int refunds = 0;
    QList<ReplyKind> replies; ///< Those that were delivered.
};

struct ExpectedRun
{
    QList<ExpectedOperation> operations; ///< In the order first sent. Empty if the file is corrupt.
    QString verdict;                     ///< That of an operation, or "corrupt".
    QString skipReason;                  ///< Not empty if the oracle cannot decide.

    /// The verdict, and a line for each operation.
    QString summary() const;
};

/// Judges a settled run that started on empty tables. labFile is the path with which it started.
ExpectedRun expectedResult(const Recording &run, const QString &labFile);

} // namespace retrylab

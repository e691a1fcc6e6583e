#pragma once

#include "model/events/event.h"
#include "narration/claim.h"

#include <QMap>

namespace retrylab {

/// A run's state, folded from its events independently of the app, as an oracle for the app's explanations.
struct History
{
    /// One attempt handled by one worker, or one pass of the relay.
    struct Attempt
    {
        int client = -1;
        int no = 0;
        int worker = -1;
        Request request;
        QList<Step> steps;             ///< The design's steps.
        QList<protocol::StepDone> did; ///< Includes failed steps.
        std::optional<Event> replied;

        /// The step's result; null if it did not run or failed.
        const protocol::StepDone *resultOf(Step step) const;
        /// The last step that looked up a record, in the file or in memory.
        std::optional<Step> lookup() const;
        bool has(Step step) const { return resultOf(step); }
        bool hasFailedAt(Step step) const
        {
            return !did.isEmpty() && steps.value(did.constLast().step) == step && !did.constLast().error.isEmpty();
        }
    };
    struct Job
    {
        int by = -1;
        int at = 0;
        QString payload;
    }; ///< `by` indexes `attempts`; `at` is the event count when the row was stored.
    struct Record
    {
        RecordRow row;
        int by = -1;
        int at = 0;
    };
    /// The totals for one logical request, even if it was sent with several IDs.
    struct Totals
    {
        qint64 jobs = 0, records = 0, inProgress = 0, mails = 0, charges = 0, waiting = 0;
        bool acked = false, gotInProgress = false, gotConflict = false;
        QMap<QString, int> items; ///< Job counts by payload; `jobs` is their maximum.
        int itemsMissing = 0;     ///< Counted only if at least one item has a job.
    };

    Experiment experiment;
    int count = 0; ///< Events added so far.
    QList<Attempt> attempts;
    QMap<qint64, Job> jobs;
    QMap<qint64, Record> records;
    QMap<qint64, OutboxRow> outbox;
    QList<Origin> mails;
    QList<QString> numbers;           ///< Request IDs in the cache.
    QMap<qint64, Origin> charges;     ///< Excludes refunded charges.
    QMap<int, EventKind> lastEventOf; ///< Each client's last event.
    std::optional<Event> killed;      ///< The last kill.
    int dead = -1;                    ///< The attempt that it ended.
    std::optional<Event> read;        ///< The first read of the file after it.
    int requestsLost = 0, repliesLost = 0, requestsDoubled = 0, repliesDoubled = 0, held = 0; ///< Injected message faults.
    int deletedAt = 0; ///< The event count when records were last deleted.
    bool hasRefund = false;
    bool hasGivenUp = false;
    bool hasEnded = false;
    bool isDamaged = false;
    bool haveOthersWritten = false;

    void add(const Event &event);
    /// Without the requests that were rejected for reusing a key.
    QList<Totals> totals() const;
    /// The latest attempt with this attemptName().
    const Attempt *named(const QString &name) const;
    bool isKeptJobOf(int which) const;

private:
    /// The same for every attempt of one request.
    QString nameOf(const Request &request) const;
    /// The request of the attempt that made a row, or else the first one with its key.
    Request requestOf(const Origin &origin) const;

    QMap<QString, int> m_sentAt;         ///< The event count when each request was first sent, by nameOf().
    QMap<QString, bool> m_superseded;    ///< Whether a newer request has overwritten this request's value.
    QMap<QString, QString> m_originalOf; ///< Maps a retry with a new ID to the original request's reference.
};

/// Whether the events and rows support the claim. A new SentenceId does not compile until it has a case here.
bool isTrue(const Claim &claim, const History &history);

} // namespace retrylab

#pragma once

#include "history/event.h"
#include "narration/claim.h"

#include <QMap>

namespace retrylab {

/// What a run's events say, put together here and not by the app: to hold its explanations against.
struct History
{
    /// One try in the hands of one worker, or one round of the relay.
    struct Try
    {
        int client = -1;
        int no = 0;
        int worker = -1;
        Request request;
        QList<Step> steps;             ///< Of its design.
        QList<protocol::StepDone> did; ///< Also in vain.
        std::optional<Event> replied;

        /// What this step said, if it worked and was not rolled back with it.
        const protocol::StepDone *after(Step step) const;
        /// The last that looked for a record, in file or memory.
        std::optional<Step> look() const;
        bool has(Step step) const { return after(step); }
        bool hasInserted() const
        {
            return has(Step::InsertJob) || has(Step::InsertKeyedJob) || has(Step::SetValue) || has(Step::InsertRecord) ||
                   has(Step::ReserveRecord);
        }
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
    }; ///< Which of tries, after how many events.
    struct Record
    {
        RecordRow row;
        int by = -1;
        int at = 0;
    };
    /// All that there is for one thing that a client wants.
    struct Sum
    {
        qint64 jobs = 0, records = 0, inProgress = 0, mails = 0, charges = 0, waiting = 0;
        bool toldDone = false, toldToWait = false;
        QMap<QString, int> items; ///< Jobs by payload; then jobs is the most of one.
        int itemsMissing = 0;     ///< Where there are others.
    };

    struct Kept
    {
        bool job = false;
        bool record = false;
        bool inProgress = false;
        bool operator==(const Kept &) const = default;
    };

    Experiment experiment;
    int count = 0; ///< Of events.
    QList<Try> tries;
    QMap<qint64, Job> jobs;
    QMap<qint64, Record> records;
    QMap<qint64, OutboxRow> outbox;
    QList<Origin> mails;
    QList<QString> numbers;                                                                   ///< In the cache.
    QMap<qint64, Origin> charges;                                                             ///< Not paid back.
    QMap<int, EventKind> lastOf;                                                              ///< Of each client.
    std::optional<Event> killed;                                                              ///< The last one,
    int dead = -1;                                                                            ///< with this one of tries,
    bool isHot = false;                                                                       ///< a journal with a header,
    std::optional<Event> read;                                                                ///< and the first look after it,
    Kept kept;                                                                                ///< which found this of that try.
    int requestsLost = 0, repliesLost = 0, requestsDoubled = 0, repliesDoubled = 0, held = 0; ///< By a hand.
    int deletedAt = 0;                                                                        ///< When records were last deleted.
    bool hasPaidBack = false;
    bool hasEnded = false;
    bool isDamaged = false;
    bool haveOthersWritten = false;

    /// isHot: the journal on disk has a header.
    void add(const Event &event, bool isHot);
    QList<Sum> sums() const;
    /// The latest that goes by this name, as attemptName() has it.
    const Try *named(const QString &name) const;
    bool isKeptJobOf(int which) const;
    const Record *recordOf(int which) const;

private:
    QMap<QString, int> m_sentAt;     ///< By the reference: when it was first asked for.
    QMap<QString, bool> m_set;       ///< Whose value a newer request has changed since.
    QMap<QString, QString> m_wishes; ///< By the reference of another request for the same.
};

/// Whether events and rows bear this sentence out. Without a case here a new one does not compile.
bool isTrue(const Claim &claim, const History &history);

} // namespace retrylab

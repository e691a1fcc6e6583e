#include "export/sheet/rowstatus.h"

#include "model/history/recordcopies.h"
#include "model/history/moment.h"

#include <numeric>

namespace retrylab {

bool RowFilter::accepts(const Moment &moment, const Origin &origin) const
{
    return request < 0 || moment.assessment().indexOf(origin) == request;
}

QList<int> RowFilter::workersOf(const Moment &moment) const
{
    QList<int> numbers = only ? only->workers : QList<int>(moment.workers().size());
    if (!only)
        std::iota(numbers.begin(), numbers.end(), 0);
    numbers.removeIf([&](int number) {
        const WorkerStatus &worker = moment.workers()[number];
        const bool hasRows = !worker.ghostJobs.isEmpty() || !worker.ghostRecords.isEmpty() || !worker.ghostMessages.isEmpty();
        return !hasRows || !accepts(moment, worker.origin(number));
    });
    return numbers;
}

QList<RowStatus> rowStatuses(const Moment &moment, const QString &table, const RowFilter &filter)
{
    const Assessment &assessment = moment.assessment();
    QList<RowStatus> rows;
    const auto addCommitted = [&](const auto &entries, const auto &idAndCopies) {
        for (const auto &entry : filter.entriesOf(moment, entries)) {
            const std::pair<qint64, qint64> row = idAndCopies(entry);
            const int singleMark = entry.seenAt > 1 && entry.seenAt == moment.lastChange() ? kNewMark : kCommittedMark;
            rows.append({row.first, entry.origin.worker, entry.origin.tryNo, row.second > 1 ? int(row.second) : singleMark,
                         assessment.indexOf(entry.origin)});
        }
    };
    const auto addUncommitted = [&](auto list) {
        for (const int number : filter.workersOf(moment)) {
            const WorkerStatus &worker = moment.workers()[number];
            for (const auto &row : worker.*list)
                rows.append({keyOf(row), number, worker.tryNo, kUncommittedMark, assessment.indexOfWorker(number)});
        }
    };
    const auto single = [](const auto &entry) { return std::pair(entry.row.id, 1); };
    if (table == u"jobs") {
        addCommitted(moment.jobs(), [&](const Moment::Job &job) {
            return std::pair(job.row.id, assessment.copiesOf(Counted::Jobs, job.origin));
        });
        addUncommitted(&WorkerStatus::ghostJobs);
    } else if (table == u"requests") {
        addCommitted(moment.records(), [&](const Moment::Record &record) {
            return std::pair(record.row.rowid, copiesOfRecord(record.row, moment));
        });
        addUncommitted(&WorkerStatus::ghostRecords);
    } else if (table == u"outbox") {
        addCommitted(moment.outbox(), single);
        addUncommitted(&WorkerStatus::ghostMessages);
    } else if (table == u"mails") {
        addCommitted(moment.mails(), [&](const Moment::Mail &mail) {
            return std::pair(mail.row.id, assessment.copiesOf(Counted::Mails, mail.origin));
        });
    } else if (table == u"charges") {
        addCommitted(moment.charges(), [&](const Moment::Charge &charge) {
            return std::pair(charge.row.id, charge.row.refunded ? 1 : assessment.copiesOf(Counted::Charges, charge.origin));
        });
    } else {
        addCommitted(moment.numbers(), single);
    }
    return rows;
}

} // namespace retrylab

#include "export/sheet/rowstatus.h"

#include "model/history/moment.h"

namespace retrylab {

QList<RowStatus> rowStatuses(const Moment &moment, const QString &table)
{
    QList<RowStatus> rows;
    const auto add = [&](const auto &entry, qint64 id, qint64 copies) {
        const bool isNew = entry.seenAt > 1 && entry.seenAt == moment.lastChange();
        const int request = moment.assessment().indexOf(entry.origin);
        rows.append({id, entry.origin.worker, entry.origin.tryNo,
                     copies > 1 ? int(copies)
                     : isNew    ? kNewMark
                                : kCommittedMark,
                     request});
    };
    const auto addUncommitted = [&](auto list) {
        for (int number = 0; number < moment.workers().size(); ++number) {
            const WorkerStatus &worker = moment.workers()[number];
            for (const auto &row : worker.*list)
                rows.append({keyOf(row), number, worker.tryNo, kUncommittedMark, moment.assessment().indexOfWorker(number)});
        }
    };
    if (table == u"jobs") {
        for (const Moment::Job &job : moment.jobs())
            add(job, job.row.id, moment.assessment().copiesOf(Counted::Jobs, job.origin));
        addUncommitted(&WorkerStatus::ghostJobs);
    } else if (table == u"requests") {
        for (const Moment::Record &record : moment.records())
            add(record, record.row.rowid, moment.assessment().recordsOf(record.row));
        addUncommitted(&WorkerStatus::ghostRecords);
    } else if (table == u"outbox") {
        for (const Moment::Message &message : moment.outbox())
            add(message, message.row.id, 1);
        addUncommitted(&WorkerStatus::ghostMessages);
    } else if (table == u"mails") {
        for (const Moment::Mail &mail : moment.mails())
            add(mail, mail.row.id, moment.assessment().copiesOf(Counted::Mails, mail.origin));
    } else if (table == u"charges") {
        for (const Moment::Charge &charge : moment.charges())
            add(charge, charge.row.id, charge.row.refunded ? 1 : moment.assessment().copiesOf(Counted::Charges, charge.origin));
    } else {
        for (const Moment::Number &number : moment.numbers())
            add(number, number.row.id, 1);
    }
    return rows;
}

} // namespace retrylab

#include "model/events/event.h"

#include <QSet>

namespace retrylab {

namespace {

/// One table's changes.
template<typename Row>
struct Part
{
    QList<Row> &added;
    QList<Origin> &origins;
    QList<qint64> &removed;
    QList<qint64> &dropped;

    void follow(const QList<Row> &addedLater, const QList<Origin> &originsLater, const QList<qint64> &removedLater,
                const QList<qint64> &droppedLater)
    {
        QSet<qint64> gone(removedLater.begin(), removedLater.end());
        gone.unite(QSet<qint64>(droppedLater.begin(), droppedLater.end()));
        QSet<qint64> cameAndWent;
        QList<Row> rows;
        QList<Origin> from;
        for (qsizetype i = 0; i < added.size(); ++i) {
            if (gone.contains(keyOf(added[i]))) {
                cameAndWent.insert(keyOf(added[i]));
                continue;
            }
            rows.append(added[i]);
            from.append(origins.value(i));
        }
        for (qsizetype i = 0; i < addedLater.size(); ++i) {
            rows.append(addedLater[i]);
            from.append(originsLater.value(i));
        }
        const auto takeOver = [&cameAndWent](QList<qint64> &keys, const QList<qint64> &later) {
            for (qint64 key : later) {
                if (!cameAndWent.contains(key))
                    keys.append(key);
            }
        };
        takeOver(removed, removedLater);
        takeOver(dropped, droppedLater);
        added = rows;
        origins = from;
    }
};

} // namespace

SeenChanges SeenChanges::followedBy(const SeenChanges &later) const
{
    SeenChanges both = *this;
    TableChanges &ours = both.rows;
    const TableChanges &theirs = later.rows;
    Part<JobRow>{ours.jobsAdded, both.jobOrigins, ours.jobsRemoved, ours.jobsDropped}
        .follow(theirs.jobsAdded, later.jobOrigins, theirs.jobsRemoved, theirs.jobsDropped);
    Part<RecordRow>{ours.recordsAdded, both.recordOrigins, ours.recordsRemoved, ours.recordsDropped}
        .follow(theirs.recordsAdded, later.recordOrigins, theirs.recordsRemoved, theirs.recordsDropped);
    Part<OutboxRow>{ours.outboxAdded, both.outboxOrigins, ours.outboxRemoved, ours.outboxDropped}
        .follow(theirs.outboxAdded, later.outboxOrigins, theirs.outboxRemoved, theirs.outboxDropped);
    ours.counts = theirs.counts;
    ours.damage = theirs.damage;
    ours.recounted = ours.recounted || theirs.recounted;
    return both;
}

} // namespace retrylab

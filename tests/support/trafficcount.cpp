#include "support/trafficcount.h"

#include "simulation/engine/run.h"
#include "support/terminal.h"

#include <QFileInfo>
#include <QSet>

#include <algorithm>

namespace retrylab {

namespace {

/// How often each line occurs in the result of a query.
QHash<QString, int> linesOfQuery(const QString &file, const QString &sql)
{
    QHash<QString, int> lines;
    if (!QFileInfo::exists(file))
        return lines;
    for (const QString &line : sqliteShell(file, sql).out.split(u'\n', Qt::SkipEmptyParts))
        ++lines[line];
    return lines;
}

struct SentOrder
{
    Request request;
    QSet<ReplyKind> replies = {};
    bool wasAnsweredBeforeCut = false;

    bool isAcknowledged() const { return replies.contains(ReplyKind::New) || replies.contains(ReplyKind::Replay); }
};

QList<SentOrder> sentOrders(const Recording &run)
{
    QList<SentOrder> orders;
    for (const Event &event : run.events) {
        if (event.kind == EventKind::RequestSent && event.tryNo == 1)
            orders.append({*event.request});
        if (event.kind == EventKind::Replied && !event.lost)
            std::ranges::find(orders, *event.request, &SentOrder::request)->replies << event.reply->kind;
        if (event.powerCut) {
            for (SentOrder &order : orders)
                order.wasAnsweredBeforeCut = order.isAcknowledged();
        }
    }
    return orders;
}

} // namespace

QString countTraffic(const Recording &run, const QString &labFile)
{
    const Design &design = run.experiment.design;
    const QString services = outsidePathOf(labFile);
    const auto jobs = linesOfQuery(run.file, "SELECT payload FROM jobs"),
               records = linesOfQuery(run.file, "SELECT payload FROM requests"),
               reserved = linesOfQuery(run.file, "SELECT payload FROM requests WHERE result IS NULL"),
               unsent = linesOfQuery(run.file, "SELECT text FROM outbox WHERE sent_at IS NULL"),
               emails = linesOfQuery(services, "SELECT text FROM mails"),
               charges = linesOfQuery(services, "SELECT reference FROM charges WHERE NOT refunded");
    const QList<SentOrder> orders = sentOrders(run);
    int once = 0, duplicate = 0, lost = 0;
    for (auto order = orders.begin(); order != orders.end(); ++order) {
        const QString payload = order->request.payload;
        const int ownJobs = jobs.value(payload), ownEmails = emails.value(payload);
        const int ownCharges = charges.value(order->request.scope + u':' + order->request.rid);
        const auto overwrites = [&](const SentOrder &later) { // Not after a power cut that has undone the value.
            return later.request.scope == order->request.scope && later.wasAnsweredBeforeCut == order->wasAnsweredBeforeCut &&
                   (later.isAcknowledged() || jobs.contains(later.request.payload));
        };
        const bool isOverwritten = design.steps.contains(Step::SetValue) && order->isAcknowledged() &&
                                   std::any_of(order + 1, orders.end(), overwrites);
        const bool hasEffects = (ownJobs == 1 || isOverwritten) && (ownCharges == 1) == design.charges() &&
                                (ownEmails + unsent.value(payload) > 0) == design.sendsMail();
        const bool isStuck = reserved.contains(payload) && design.leaseSeconds == 0 && !design.goesOnFromRecord() &&
                             order->replies.contains(ReplyKind::InProgress);
        const bool needsRecord = design.steps.contains(Step::InsertRecord) || design.steps.contains(Step::ReserveRecord);
        if (std::max({ownJobs, ownEmails, ownCharges}) > 1)
            ++duplicate;
        else if (hasEffects)
            once += !reserved.contains(payload) && records.value(payload) == int(needsRecord);
        else
            lost += order->isAcknowledged() || (ownJobs == 0 && isStuck);
    }
    const qsizetype other = orders.size() - once - duplicate - lost;
    return QString("%1,%2,%3,%4,%5").arg(orders.size()).arg(once).arg(duplicate).arg(lost).arg(other);
}

} // namespace retrylab

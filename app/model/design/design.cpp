#include "model/design/design.h"

#include "model/design/request.h"
#include "support/i18n/contexts.h"


#include <algorithm>

namespace retrylab {

bool Design::isSamePayload(const QString &one, const QString &other) const
{
    return anyPayload || (payloadAsJson ? isEquivalentPayload(one, other) : one == other);
}

QString Design::jobPayload(const QString &payload, int item) const
{
    return itemCount() < 2 ? payload : QStringLiteral("%1 %2/%3").arg(payload).arg(item + 1).arg(itemCount());
}

std::pair<QString, int> Design::payloadAndItemOf(const QString &job) const
{
    for (int item = 0; itemCount() > 1 && item < itemCount(); ++item) {
        if (const QString suffix = jobPayload({}, item); job.endsWith(suffix))
            return {job.chopped(suffix.size()), item};
    }
    return {job, 0};
}

namespace {
QList<CommitGroup> groupsOf(const QList<Step> &steps)
{
    QList<CommitGroup> groups;
    int begin = -1;
    for (int i = 0; i < steps.size(); ++i) {
        const Step step = steps[i];
        if (beginsTransaction(step)) {
            begin = i;
        } else if (step == Step::Commit) {
            if (begin >= 0) // A draft may lack its BEGIN.
                groups.append({begin, i});
            begin = -1;
        } else if (begin < 0 && writesFile(step)) {
            groups.append({i, i});
        }
    }
    return groups;
}

} // namespace

QList<CommitGroup> Design::commitGroups() const
{
    return groupsOf(steps);
}

int Design::firstJob() const
{
    const auto job = std::find_if(steps.begin(), steps.end(), storesJob);
    return job == steps.end() ? -1 : int(job - steps.begin());
}

bool Design::hasKeyedJobs() const
{
    return std::ranges::any_of(steps, usesJobKey);
}

bool Design::goesOnFromRecord() const
{
    const auto groups = commitGroups();
    return std::any_of(groups.begin(), groups.end(), [this](const CommitGroup &group) {
        const QList<Step> together = steps.mid(group.first, group.last + 1 - group.first);
        return together.contains(Step::ReserveRecord) && together.contains(Step::InsertKeyedJob);
    });
}

int Design::knowsAgainAt() const
{
    const auto first = std::find_if(steps.begin(), steps.end(), detectsRetry);
    return first == steps.end() ? -1 : int(first - steps.begin());
}

QList<CommitGroup> Design::relayGroups() const
{
    return groupsOf(relay);
}

QString stepLine(const Design &design, Step step)
{
    return step == Step::Reply && design.isQueue() ? QStringLiteral("ack") : stepLine(step);
}

QString stepName(const Design &design, int at)
{
    const bool isReply = at >= 0 && at < design.steps.size() && design.steps[at] == Step::Reply;
    return isReply && design.isQueue() ? stepLine(design, Step::Reply) : stepName(design.steps, at);
}

QString killPointId(const Design &design, int gap)
{
    if (gap == design.steps.size())
        return QStringLiteral("after-") + stepId(design.steps.last());
    const Step step = design.steps[gap];
    return design.steps.count(step) > 1 ? QString::number(gap) : QStringLiteral("before-") + stepId(step);
}

QString killPointLabel(const Design &design, int gap, KillPointBy by)
{
    if (gap == design.steps.size() || (by == KillPointBy::LastStep && gap > 0))
        return DesignText::tr("after %1").arg(stepName(design, gap - 1));
    return DesignText::tr("before %1").arg(stepName(design, gap));
}

std::optional<int> killPointFromId(const Design &design, QStringView id)
{
    bool isNumber = false;
    if (const int gap = id.toInt(&isNumber); isNumber)
        return gap >= 0 && gap < design.killPointCount() ? std::optional(gap) : std::nullopt;
    const bool after = id.startsWith(u"after-");
    if (!after && !id.startsWith(u"before-"))
        return std::nullopt;
    QStringView name = id.mid(after ? 6 : 7);
    if (name == u"begin")
        name = design.steps.contains(Step::BeginDeferred) ? u"begin-deferred" : u"begin-immediate";
    const auto step = stepFromId(name);
    if (!step || design.steps.count(*step) != 1)
        return std::nullopt;
    return int(design.steps.indexOf(*step)) + (after ? 1 : 0);
}

QString relayKillPointId(const Design &design, int gap)
{
    const int last = int(design.relay.size());
    return gap == last ? QStringLiteral("relay-after-") + stepId(design.relay.last())
                       : QStringLiteral("relay-before-") + stepId(design.relay[gap]);
}

QString relayKillPointLabel(const Design &design, int gap, KillPointBy by)
{
    if (gap == design.relay.size() || (by == KillPointBy::LastStep && gap > 0))
        return DesignText::tr("after %1 (relay)").arg(stepLine(design.relay[gap - 1]));
    return DesignText::tr("before %1 (relay)").arg(stepLine(design.relay[gap]));
}

std::optional<int> relayKillPointFromId(const Design &design, QStringView id)
{
    const bool after = id.startsWith(u"relay-after-");
    if (!after && !id.startsWith(u"relay-before-"))
        return std::nullopt;
    const auto step = stepFromId(id.mid(after ? 12 : 13));
    const auto at = step ? design.relay.indexOf(*step) : -1;
    return at < 0 ? std::nullopt : std::optional(int(at) + (after ? 1 : 0));
}

} // namespace retrylab

#include "design/design.h"

#include "i18n/contexts.h"

#include <QJsonDocument>

#include <algorithm>
#include <array>

namespace retrylab {

namespace {

struct StepFacts
{
    Step step;
    const char16_t *id;
    bool changesFile;
};

constexpr std::array kSteps{
    StepFacts{Step::BeginImmediate, u"begin-immediate", false},
    StepFacts{Step::BeginDeferred, u"begin-deferred", false},
    StepFacts{Step::LookUp, u"look-up", false},
    StepFacts{Step::InsertJob, u"insert-job", true},
    StepFacts{Step::InsertKeyedJob, u"insert-job-with-key", true},
    StepFacts{Step::SetValue, u"set-value", true},
    StepFacts{Step::CheckVersion, u"check-version", false},
    StepFacts{Step::InsertRecord, u"insert-record", true},
    StepFacts{Step::ReserveRecord, u"reserve-record", true},
    StepFacts{Step::FinishRecord, u"finish-record", true},
    StepFacts{Step::Commit, u"commit", false},
    StepFacts{Step::LookUpMemory, u"look-up-memory", false},
    StepFacts{Step::Remember, u"remember", false},
    StepFacts{Step::LookUpCache, u"look-up-cache", false},
    StepFacts{Step::KeepInCache, u"keep-in-cache", false},
    StepFacts{Step::CheckAge, u"check-age", false},
    StepFacts{Step::InsertOutbox, u"insert-outbox", true},
    StepFacts{Step::SendMail, u"send-mail", false},
    StepFacts{Step::Charge, u"charge", false},
    StepFacts{Step::ChargeWithKey, u"charge-with-key", false},
    StepFacts{Step::Reply, u"reply", false},
    StepFacts{Step::PickMessage, u"pick-message", false},
    StepFacts{Step::SendMessage, u"send-message", false},
    StepFacts{Step::MarkSent, u"mark-sent", true},
};

} // namespace

bool usesFile(Step step)
{
    switch (step) {
    case Step::LookUpMemory:
    case Step::Remember:
    case Step::LookUpCache:
    case Step::KeepInCache:
    case Step::CheckAge:
    case Step::SendMail:
    case Step::SendMessage:
    case Step::Charge:
    case Step::ChargeWithKey:
    case Step::Reply: return false;
    default: return true;
    }
}

bool storesJob(Step step)
{
    return step == Step::InsertJob || step == Step::InsertKeyedJob || step == Step::SetValue;
}

bool beginsTransaction(Step step)
{
    return step == Step::BeginImmediate || step == Step::BeginDeferred;
}

QString stepId(Step step)
{
    return QString::fromUtf16(kSteps[std::size_t(step)].id);
}

std::optional<Step> stepFromId(QStringView id)
{
    for (const StepFacts &facts : kSteps) {
        if (id == QStringView(facts.id))
            return facts.step;
    }
    return std::nullopt;
}

QString stepLabel(Step step)
{
    switch (step) {
    case Step::BeginImmediate: return QStringLiteral("BEGIN\nIMMEDIATE");
    case Step::BeginDeferred: return QStringLiteral("BEGIN\nDEFERRED");
    case Step::LookUp: return QStringLiteral("SELECT\nrequests");
    case Step::InsertJob: return QStringLiteral("INSERT\njobs");
    case Step::InsertKeyedJob: return DesignText::tr("INSERT jobs\nwith key");
    case Step::SetValue: return QStringLiteral("REPLACE\njobs");
    case Step::CheckVersion: return DesignText::tr("check\nversion");
    case Step::InsertRecord: return QStringLiteral("INSERT\nrequests");
    case Step::ReserveRecord: return DesignText::tr("reserve\nkey");
    case Step::FinishRecord: return QStringLiteral("UPDATE\nrequests");
    case Step::Commit: return QStringLiteral("COMMIT");
    case Step::LookUpMemory: return DesignText::tr("look up\nin memory");
    case Step::Remember: return DesignText::tr("store\nin memory");
    case Step::LookUpCache: return DesignText::tr("look up\nin cache");
    case Step::KeepInCache: return DesignText::tr("store\nin cache");
    case Step::CheckAge: return DesignText::tr("check\nage");
    case Step::InsertOutbox: return QStringLiteral("INSERT\noutbox");
    case Step::SendMail: return DesignText::tr("send\nemail");
    case Step::Charge: return DesignText::tr("charge\nno key");
    case Step::ChargeWithKey: return DesignText::tr("charge\nwith key");
    case Step::Reply: return DesignText::tr("reply");
    case Step::PickMessage: return QStringLiteral("SELECT\noutbox");
    case Step::SendMessage: return DesignText::tr("send\nmessage");
    case Step::MarkSent: return QStringLiteral("UPDATE\noutbox");
    }
    return {};
}

QString stepLine(Step step)
{
    return stepLabel(step).replace(u'\n', u' ');
}

QString stepName(const QList<Step> &steps, int at)
{
    if (at < 0 || at >= steps.size())
        return {};
    const QString name = stepLine(steps[at]);
    return steps.count(steps[at]) < 2 ? name : QStringLiteral("%1 (%2)").arg(name).arg(steps.first(at + 1).count(steps[at]));
}

bool Design::isSamePayload(const QString &one, const QString &other) const
{
    if (one == other || anyPayload || !payloadAsJson)
        return one == other || anyPayload;
    const auto json = QJsonDocument::fromJson(one.toUtf8());
    return !json.isNull() && json == QJsonDocument::fromJson(other.toUtf8());
}

QString Design::jobPayload(const QString &payload, int item) const
{
    return itemCount() < 2 ? payload : QStringLiteral("%1 %2/%3").arg(payload).arg(item + 1).arg(itemCount());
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
            groups.append({begin, i});
            begin = -1;
        } else if (begin < 0 && kSteps[std::size_t(step)].changesFile) {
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

bool Design::promisesFirst() const
{
    const auto groups = commitGroups();
    return std::any_of(groups.begin(), groups.end(), [this](const CommitGroup &group) {
        return group.last > steps.indexOf(Step::Reply) && std::any_of(steps.begin() + group.first, steps.begin() + group.last + 1, storesJob);
    });
}

int Design::firstJob() const
{
    const auto job = std::find_if(steps.begin(), steps.end(), storesJob);
    return job == steps.end() ? -1 : int(job - steps.begin());
}

bool Design::hasKeyedJobs() const
{
    return steps.contains(Step::InsertKeyedJob) || steps.contains(Step::SetValue) || steps.contains(Step::CheckVersion);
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
    const auto knows = [](Step step) {
        return step == Step::LookUp || step == Step::ReserveRecord || step == Step::LookUpCache || step == Step::CheckVersion
            || step == Step::InsertKeyedJob || step == Step::SetValue;
    };
    const auto first = std::find_if(steps.begin(), steps.end(), knows);
    return first == steps.end() ? -1 : int(first - steps.begin());
}

QList<CommitGroup> Design::relayGroups() const
{
    return groupsOf(relay);
}

const QList<Step> &stepsToBuildFrom()
{
    static const QList<Step> steps{Step::BeginImmediate, Step::BeginDeferred, Step::Commit, Step::LookUp, Step::InsertJob,
                                   Step::InsertRecord, Step::ReserveRecord, Step::FinishRecord, Step::InsertKeyedJob,
                                   Step::SetValue, Step::CheckVersion, Step::LookUpMemory, Step::Remember, Step::LookUpCache,
                                   Step::KeepInCache, Step::CheckAge, Step::SendMail, Step::InsertOutbox, Step::Charge,
                                   Step::ChargeWithKey, Step::Reply};
    return steps;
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
        return DesignText::tr("after %1").arg(stepName(design.steps, gap - 1));
    return DesignText::tr("before %1").arg(stepName(design.steps, gap));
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

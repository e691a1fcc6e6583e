#include "support/upgrades/runfileupgrade.h"

#include "support/files/jsonserializer.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QStringList>

#include <algorithm>
#include <initializer_list>
#include <utility>

// Versions 2 to 12 only added optional fields and names. Version 13 removed "countedClock", stores the exact result of each
// outcome of a power cut, and replaced "askAgain" and "dropsFirstReply" with "killLosesReply" and "losesReply".
namespace retrylab {

/// The "powerCut" of an experiment in version 1: a cut before the run, which left the files that the run started from.
struct EarlierPowerCut
{
    int afterOps = 0;
    int ops = 0;
    int acknowledged = 0;
    int request = 0;
    QString story; ///< In the language in which the run was saved.
};

template<typename Archive>
void fields(Archive &archive, EarlierPowerCut &cut)
{
    archive(u"afterOps", cut.afterOps);
    archive(u"ops", cut.ops);
    archive(u"acknowledged", cut.acknowledged);
    archive(u"request", cut.request);
    archive(u"story", cut.story);
}

namespace {

struct RunUpgradeText
{
    Q_DECLARE_TR_FUNCTIONS(RunFile)
};

constexpr int kLastRunVersionToUpgrade = 12;

void removeExperimentField(QJsonObject &owner, QStringView key)
{
    if (QJsonObject experiment = owner.value(u"experiment").toObject(); !experiment.take(key).isUndefined())
        owner[u"experiment"] = experiment;
}

bool isStoredTraffic(const QJsonValue &experiment)
{
    return experiment[u"workload"].toString() == u"traffic";
}

bool mayKillAfterLastStep(const QJsonObject &experiment)
{
    const auto isAfterLastStep = [&experiment](QStringView design) {
        const QJsonValue steps = experiment[design][u"steps"];
        return steps.isArray() && experiment[u"killGap"].toInt(-1) == steps.toArray().size();
    };
    return experiment[u"killsAnywhere"].toBool() || isAfterLastStep(u"design") || isAfterLastStep(u"retryDesign");
}

/// Such a kill also lost the reply, unless "askAgain" was false.
void upgradeKillAfterReply(QJsonObject &experiment)
{
    const bool losesReply = experiment.take(u"askAgain").toBool(true) && !experiment.value(u"cutsPower").toBool();
    if (losesReply && mayKillAfterLastStep(experiment))
        experiment[u"killLosesReply"] = true;
}

/// Each client lost the reply to its very first attempt, whatever the target was.
void upgradeDroppedFirstReply(QJsonObject &experiment)
{
    QJsonObject script = experiment.value(u"script").toObject();
    if (!script.take(u"dropsFirstReply").toBool())
        return;
    experiment[u"script"] = script;
    experiment[u"losesReply"] = true;
    const bool hasCrash = experiment.value(u"killGap").toInt(-1) >= 0 || experiment.value(u"relayKillGap").toInt(-1) >= 0 ||
                          experiment.value(u"killsAnywhere").toBool();
    if (hasCrash) // The target belongs to it.
        return;
    const bool sendsMoreOrders = experiment.value(u"workload").toString() == u"orders" &&
                                 experiment.value(u"requestsEach").toInt() > 1;
    if (sendsMoreOrders || isStoredTraffic(experiment))
        experiment[u"killTarget"] = QStringLiteral("first-of-each-client");
    else
        experiment.remove(u"killTarget");
}

/// `owner` is a run or its baseline.
void upgradeExperimentOf(QJsonObject &owner)
{
    QJsonObject experiment = owner.value(u"experiment").toObject();
    if (experiment.isEmpty())
        return;
    experiment.remove(u"countedClock");
    upgradeKillAfterReply(experiment);
    upgradeDroppedFirstReply(experiment);
    owner[u"experiment"] = experiment;
}

void upgradeExperiments(QJsonObject &run)
{
    upgradeExperimentOf(run);
    if (QJsonObject baseline = run.value(u"baseline").toObject(); !baseline.isEmpty()) {
        upgradeExperimentOf(baseline);
        run[u"baseline"] = baseline;
    }
}

/// The run's first event already has the rows that survived the cut.
void moveEarlierPowerCutToCaption(QJsonObject &run)
{
    EarlierPowerCut cut;
    if (!readJson(run.value(u"experiment")[u"powerCut"], cut))
        return;
    removeExperimentField(run, u"powerCut");
    const QString description = RunUpgradeText::tr("This run follows a simulated power cut after file operation %1 of %2. "
                                                   "Commits acknowledged before the cut: %3.")
                                    .arg(cut.afterOps)
                                    .arg(cut.ops)
                                    .arg(cut.acknowledged);
    QStringList parts{run.value(u"words").toString(), description, cut.story};
    parts.removeAll(QString());
    run[u"words"] = parts.join(u' ');
}

/// How often the steps occur in the design of the first attempt, and in that of a retry.
std::pair<qint64, qint64> storedStepCounts(const QJsonValue &experiment, std::initializer_list<QStringView> ids)
{
    const auto countIn = [ids](const QJsonObject &design) {
        qint64 count = 0;
        for (const auto &step : design[u"steps"].toArray())
            count += std::ranges::count(ids, step.toString());
        return count;
    };
    const QJsonObject design = experiment[u"design"].toObject();
    return {countIn(design), countIn(experiment[u"retryDesign"].toObject(design))};
}

/// The fields that describe an outcome at one time.
struct StoredOutcomeKeys
{
    QStringView verdict, counts, mails, charges;
};

/// "Once, no record" was stored as "half". The counts tell them apart: without a duplicate, a full count means that every request
/// has each of its effects.
void restoreOnceNoRecord(QJsonObject &outcome, const StoredOutcomeKeys &keys, const QJsonValue &experiment,
                         const RunUpgrade::Totals &totals)
{
    const auto [records, retryRecords] = storedStepCounts(
        experiment, {u"insert-record", u"reserve-record", u"finish-record", u"keep-in-cache"});
    if (outcome.value(keys.verdict).toString() != u"half" || !outcome.contains(keys.counts) || (records > 0 && retryRecords > 0))
        return;
    const auto [items, retryItems] = storedStepCounts(experiment, {u"insert-job", u"insert-job-with-key", u"set-value"});
    const qint64 jobsEach = std::max({qint64(1), items, retryItems});
    const qint64 jobs = outcome.value(keys.counts)[u"jobs"].toInt() - totals.earlierJobs;
    const QJsonValue mails = outcome.value(keys.mails), charges = outcome.value(keys.charges);
    const qint64 requests = totals.requests;
    if (jobs == requests * jobsEach && mails.toInteger(requests) >= requests && charges.toInteger(requests) >= requests)
        outcome[keys.verdict] = QStringLiteral("once-no-record");
}

/// Before version 5, an outcome did not store what keeps a harmless result from being safe.
void restoreMissingEvidence(QJsonObject &outcome, const QJsonValue &experiment, qint64 requests)
{
    if (outcome.contains(u"missingEvidence") || !outcome.value(u"verdict").toString().startsWith(u"once"))
        return;
    const QString reply = outcome.value(u"lastReply")[u"kind"].toString(QStringLiteral("NEW"));
    const bool isAnswered = outcome.contains(u"lastReply") && (reply == u"NEW" || reply == u"REPLAY");
    if (outcome.value(u"mails").toInteger(requests) < requests)
        outcome[u"missingEvidence"] = QStringLiteral("pending");
    else if (!isStoredTraffic(experiment) && !isAnswered)
        outcome[u"missingEvidence"] = QStringLiteral("unanswered");
}

QJsonObject upgradedCutOutcome(QJsonObject outcome, const QJsonValue &experiment, const RunUpgrade::Totals &totals)
{
    const QStringView finalCounts = outcome.contains(u"afterRetry") ? u"afterRetry" : u"afterKill";
    restoreOnceNoRecord(outcome, {u"verdictAfterKill", u"afterKill", u"mailsAfterKill", u"chargesAfterKill"}, experiment, totals);
    restoreOnceNoRecord(outcome, {u"verdict", finalCounts, u"mails", u"charges"}, experiment, totals);
    restoreMissingEvidence(outcome, experiment, totals.requests);
    return outcome;
}

} // namespace

RunUpgrade::RunUpgrade(QJsonObject run, int version) : m_run(std::move(run)), m_isCurrent(version > kLastRunVersionToUpgrade)
{
    if (m_isCurrent)
        return;
    upgradeExperiments(m_run);
    moveEarlierPowerCutToCaption(m_run);
    const QJsonValue experiment = m_run.value(u"experiment");
    const qint64 senders = experiment[u"sharedRequest"].toBool() ? 1 : experiment[u"clients"].toInt(1);
    m_isTraffic = isStoredTraffic(experiment);
    m_totals.requests = m_isTraffic ? 0 : senders * experiment[u"requestsEach"].toInt(1);
}

QJsonValue RunUpgrade::event(const QJsonValue &stored)
{
    if (m_isCurrent)
        return stored;
    QJsonObject event = stored.toObject();
    if (!event.contains(u"kind")) // The start of the run, which is the default kind.
        m_totals.earlierJobs = stored[u"changes"][u"rows"][u"counts"][u"jobs"].toInt();
    else if (m_isTraffic && stored[u"kind"].toString() == u"request-sent" && stored[u"tryNo"].toInt() == 1)
        ++m_totals.requests;
    QJsonObject cut = event.value(u"cut").toObject();
    QJsonArray outcomes = cut.value(u"outcomes").toArray();
    if (outcomes.isEmpty())
        return stored;
    for (auto outcome : outcomes) {
        if (outcome.isObject())
            outcome = upgradedCutOutcome(outcome.toObject(), m_run.value(u"experiment"), m_totals);
    }
    cut[u"outcomes"] = outcomes;
    event[u"cut"] = cut;
    return event;
}

} // namespace retrylab

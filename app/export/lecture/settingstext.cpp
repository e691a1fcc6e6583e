#include "export/lecture/settingstext.h"

#include "export/lecture/interventions.h"
#include "export/runfile/runfile.h"
#include "model/experiment/clientmode.h"
#include "model/history/moment.h"
#include "narration/powercuttext.h"
#include "narration/scoretext.h"
#include "support/i18n/duration.h"

#include <QCoreApplication>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

struct SettingsText
{
    Q_DECLARE_TR_FUNCTIONS(SettingsText)
};

struct NamedSetting
{
    QString name;
    QString value;
    bool matters = true;
};

QString yesNo(bool yes)
{
    return yes ? SettingsText::tr("yes") : SettingsText::tr("no");
}

QString clientsSetting(const Experiment &e)
{
    if (e.isTraffic())
        return SettingsText::tr("%1, sending continuously").arg(e.clients);
    if (e.clients == 1)
        return u"1"_s;
    return (e.sharedRequest ? SettingsText::tr("%1, the same request at the same time")
                            : SettingsText::tr("%1, different requests"))
        .arg(e.clients);
}

QString failureSetting(const Experiment &e)
{
    if (!e.fault.place)
        return e.fault.losesReply ? lostReplyLabel(e.design) : SettingsText::tr("no crash");
    return (e.fault.cutsPower() ? SettingsText::tr("simulated power cut %1") : SettingsText::tr("process killed %1"))
        .arg(killLabel(e));
}

QString followUpsSetting(const Script &script)
{
    QStringList names;
    for (const FollowUp followUp : script.followUps) {
        names << (followUp == FollowUp::Retry           ? SettingsText::tr("the request is sent again")
                  : followUp == FollowUp::RetryAlone    ? SettingsText::tr("a client that gave up retries alone")
                  : followUp == FollowUp::DeleteRecords ? SettingsText::tr("the records are deleted")
                                                        : SettingsText::tr("the ID is reused with another payload"));
    }
    return names.join(u", "_s);
}

QString serviceSetting(ServiceFate fate)
{
    switch (fate) {
    case ServiceFate::Up: break;
    case ServiceFate::Down: return SettingsText::tr("down");
    case ServiceFate::DiesBeforeStoring: return SettingsText::tr("crashes before it acts");
    case ServiceFate::DiesBeforeAnswering: return SettingsText::tr("crashes before it replies");
    }
    return SettingsText::tr("running");
}

QString retrySetting(RetryAs retryAs)
{
    switch (retryAs) {
    case RetryAs::Same: break;
    case RetryAs::NewNumber: return SettingsText::tr("with a new request ID");
    case RetryAs::UpperCase: return SettingsText::tr("with the ID in capitals");
    case RetryAs::OtherOrder: return SettingsText::tr("with the JSON fields reordered");
    }
    return SettingsText::tr("unchanged");
}

QString payloadComparisonSetting(const Design &design)
{
    if (design.anyPayload)
        return SettingsText::tr("not compared");
    return design.payloadAsJson ? SettingsText::tr("compared as JSON") : SettingsText::tr("compared as text");
}

bool usesSeed(const Experiment &e)
{
    return e.policy.jitter > 0 || e.fault.place.isAnywhere() || (e.fault.isSet() && e.target().kind == FaultTarget::Kind::Share);
}

bool cutsPowerLater(const Experiment &e)
{
    return e.isTraffic() && e.cutAfterRequests > 0;
}

/// A saved run or a fix can have a lost reply besides its crash.
bool addsLostReply(const Experiment &e)
{
    return e.fault.losesReply && e.fault.place;
}

bool losesPower(const Recording &run)
{
    return std::ranges::any_of(run.events, [](const Event &event) { return event.kind == EventKind::Killed && event.powerCut; });
}

bool hasFailingService(const Experiment &e)
{
    return e.service != ServiceFate::Up && (e.design.goesOutside() || e.designOfTry(2).goesOutside());
}

QList<NamedSetting> settingsWithControls(const Experiment &e, bool hasLostPower = false)
{
    const Experiment usual;
    const bool isAboutDurability = hasLostPower || (e.fault.place && e.fault.cutsPower()) || e.cutAfterRequests > 0 ||
                                   e.file.synchronous != usual.file.synchronous;
    const bool isAboutJournal = e.file.journal != usual.file.journal || e.fault.place.fileOp() ||
                                (e.clients > 1 && e.design.steps.contains(Step::BeginDeferred));
    return {{SettingsText::tr("Design"), e.design.title()},
            {SettingsText::tr("Clients"), clientsSetting(e), e.clients > 1 || e.isTraffic()},
            {SettingsText::tr("Failure"), failureSetting(e), e.fault.isSet()},
            {u"journal"_s, journalWord(e.file.journal), isAboutDurability || isAboutJournal},
            {u"synchronous"_s, synchronousWord(e.file.synchronous), isAboutDurability}};
}

/// Every experiment gets the same entries in the same order.
QList<NamedSetting> otherSettings(const Experiment &e)
{
    const auto number = [](int value) { return QString::number(value); };
    const auto period = [](std::optional<qint64> seconds, const QString &otherwise) {
        return seconds ? durationText(*seconds * 1000) : otherwise;
    };
    const Experiment usual;
    const ClientPolicy usualPolicy = defaultPolicy(e);
    const bool usesKey = e.design.steps.contains(Step::ChargeWithKey);
    return {
        {SettingsText::tr("Design for retries"), e.designOfTry(2).title(), e.designOfTry(2) != e.design},
        {SettingsText::tr("Concurrent workers"), number(e.workers), e.workers < e.clients},
        {SettingsText::tr("Requests"), number(e.plannedRequests()), !e.isTraffic() && e.requestsEach > 1},
        {SettingsText::tr("Request limit"), number(e.trafficRequests),
         e.isTraffic() && e.trafficRequests != usual.trafficRequests},
        {SettingsText::tr("Target"), targetText(e), e.fault.isSet() && e.plannedRequests() > 1},
        {SettingsText::tr("Replies before the simulated power cut"), number(e.cutAfterRequests), cutsPowerLater(e)},
        {SettingsText::tr("Primary key on requests"), yesNo(e.design.recordKey), !e.design.recordKey || e.sharedRequest},
        {SettingsText::tr("Records are kept for"), period(e.keepSeconds, SettingsText::tr("no limit")), bool(e.keepSeconds)},
        {SettingsText::tr("Retry after"), period(e.retryAfterSeconds, SettingsText::tr("the backoff")),
         bool(e.retryAfterSeconds)},
        {SettingsText::tr("Retries are sent"), retrySetting(e.policy.retryAs), e.policy.retryAs != RetryAs::Same},
        {SettingsText::tr("Most attempts per request"), number(e.policy.tries), e.policy.tries != usual.policy.tries},
        {SettingsText::tr("Timeout"), durationText(e.policy.timeoutMs),
         e.firstTryDelayMs > 0 || e.policy.timeoutMs != usualPolicy.timeoutMs},
        {SettingsText::tr("Backoff"), durationText(e.policy.backoffMs), e.policy.backoffMs != usualPolicy.backoffMs},
        {SettingsText::tr("First attempt delayed by"), durationText(e.firstTryDelayMs), e.firstTryDelayMs > 0},
        {SettingsText::tr("Lock timeout"), durationText(e.file.lockWaitMs), e.file.lockWaitMs != usual.file.lockWaitMs},
        {SettingsText::tr("WAL checkpoint after each commit"), yesNo(e.file.checkpointsEachCommit), e.file.checkpointsEachCommit},
        {SettingsText::tr("Jitter"), u"%1%"_s.arg(e.policy.jitter), e.policy.jitter > 0},
        {SettingsText::tr("First reply"), addsLostReply(e) ? SettingsText::tr("lost") : SettingsText::tr("not dropped"),
         addsLostReply(e)},
        {SettingsText::tr("Afterwards"), followUpsSetting(e.script), !e.script.followUps.isEmpty()},
        {SettingsText::tr("The email service deduplicates"), yesNo(e.receiverRecognises), e.design.sendsMail()},
        {SettingsText::tr("The payment service deduplicates by key"), yesNo(usesKey), usesKey},
        {SettingsText::tr("External service"), serviceSetting(e.service), hasFailingService(e)}};
}

QStringList settingLines(const QList<NamedSetting> &settings)
{
    QStringList lines;
    for (const NamedSetting &setting : settings) {
        if (setting.matters)
            lines << u"%1: %2"_s.arg(setting.name, setting.value);
    }
    return lines;
}

} // namespace

QStringList decidingSettings(const Experiment &experiment)
{
    QStringList lines = settingLines(settingsWithControls(experiment) + otherSettings(experiment));
    if (experiment.cutOutcome > 0)
        lines << SettingsText::tr("Shown: one of several possible outcomes");
    return lines;
}

QStringList detailedSettings(const Experiment &experiment)
{
    const Experiment &e = experiment;
    const Design &retry = e.designOfTry(2);
    const bool isRace = e.sharedRequest && e.clients > 1 && e.workers > 1;
    const bool canAttemptsOverlap = e.firstTryDelayMs > 0 || e.messages;
    return settingLines(
        {{SettingsText::tr("Lease"), durationText(retry.leaseSeconds * 1000LL), retry.leaseSeconds > 0},
         {SettingsText::tr("Maximum request age"), durationText(retry.maxAgeSeconds * 1000),
          retry.steps.contains(Step::CheckAge)},
         {SettingsText::tr("Payloads"), payloadComparisonSetting(retry),
          retry.anyPayload || e.policy.retryAs == RetryAs::OtherOrder},
         {u"rid"_s, inOneLine(e.request.rid), e.policy.retryAs == RetryAs::UpperCase && !e.sendsOrders()},
         {SettingsText::tr("Concurrent workers"), QString::number(e.workers), canAttemptsOverlap && e.workers >= e.clients},
         {SettingsText::tr("Relays"), QString::number(e.relays), e.design.hasOutbox() && e.relays > 1},
         {SettingsText::tr("Service call that fails"), QString::number(e.fatefulCall + 1),
          hasFailingService(e) && e.fatefulCall > 0},
         {SettingsText::tr("Seed"), QString::number(e.policy.seed), usesSeed(e)},
         {SettingsText::tr("Default interleaving"), SettingsText::tr("one step each, in turn"), isRace}});
}

QStringList runSettings(const Recording &run)
{
    QStringList lines = settingLines(settingsWithControls(run.experiment, losesPower(run)) + otherSettings(run.experiment));
    for (const Event &event : run.events) {
        if (event.cut && event.cut->outcomes.size() > 1)
            lines << SettingsText::tr("Shown: %1")
                         .arg(shownOutcomeText(event.cut->outcomes.size(), event.cut->shown == 0, event.cut->isSampled));
    }
    return lines + interventionsIn(run);
}

QString durabilitySuffix(const Recording &run)
{
    const Experiment &e = run.experiment;
    if (!e.fault.cutsPower() && !cutsPowerLater(e) && e.file.synchronous == Experiment().file.synchronous && !losesPower(run))
        return {};
    return u" (%1, %2)"_s.arg(journalWord(e.file.journal), synchronousWord(e.file.synchronous));
}

QStringList sharedSettings(const Moment &first, const Moment &second)
{
    const auto settingsOf = [](const Moment &run) {
        QList<NamedSetting> settings = settingsWithControls(run.experiment(), run.hasLostPower()) +
                                       otherSettings(run.experiment());
        settings.removeIf([](const NamedSetting &one) {
            return one.name == SettingsText::tr("Design") || one.name == SettingsText::tr("Failure");
        });
        return settings;
    };
    QList<NamedSetting> settings = settingsOf(first);
    const QList<NamedSetting> others = settingsOf(second);
    for (qsizetype i = 0; i < settings.size(); ++i)
        settings[i].matters = settings[i].value == others[i].value && (settings[i].matters || others[i].matters);
    const Experiment &a = first.experiment(), &b = second.experiment();
    QStringList lines = (settingDifference(a, b) ? commonSettings(a, b) : QStringList()) + settingLines(settings);
    lines.removeDuplicates();
    return lines;
}

QString settingsLine(QStringList settings)
{
    constexpr qsizetype maxUnbroken = 60; // A longer one may not fit on a line.
    for (QString &setting : settings) {
        if (setting.size() <= maxUnbroken)
            setting.replace(u' ', u'\u00a0');
    }
    return settings.join(u"\u00a0\u00a0·  "_s);
}

QStringList differingSettings(const Experiment &own, const Experiment &other)
{
    const auto settingsOf = [](const Experiment &e) {
        return settingsWithControls(e) + otherSettings(e) +
               QList<NamedSetting>{{SettingsText::tr("Timeout"), durationText(e.policy.timeoutMs)},
                                   {SettingsText::tr("Backoff"), durationText(e.policy.backoffMs)},
                                   {SettingsText::tr("Relays"), QString::number(e.relays), e.design.hasOutbox()},
                                   {SettingsText::tr("Seed"), QString::number(e.policy.seed)},
                                   {SettingsText::tr("Empty the tables first"), yesNo(e.emptyFirst)},
                                   {u"scope"_s, inOneLine(e.request.scope), !e.sendsOrders()},
                                   {u"rid"_s, inOneLine(e.request.rid), !e.sendsOrders()},
                                   {u"payload"_s, inOneLine(e.request.payload), !e.sendsOrders()}};
    };
    QList<NamedSetting> settings = settingsOf(own);
    const QList<NamedSetting> others = settingsOf(other);
    for (qsizetype i = 0; i < settings.size(); ++i)
        settings[i].matters = settings[i].value != others[i].value && (settings[i].matters || others[i].matters);
    QStringList lines = settingLines(settings);
    lines.removeDuplicates();
    return lines;
}

std::optional<std::array<QString, 2>> settingDifference(const Experiment &first, const Experiment &second)
{
    const auto ownSettings = [](const Experiment &own, Experiment other) {
        other.emptyFirst = own.emptyFirst; // A run on a temporary file has nothing to empty.
        return differingSettings(own, other).join(u" · ");
    };
    const bool hasSameCrash = first.design == second.design && first.fault.kind == second.fault.kind &&
                              first.fault.place == second.fault.place;
    const std::array difference{ownSettings(first, second), ownSettings(second, first)};
    return hasSameCrash && !difference[0].isEmpty() ? std::optional(difference) : std::nullopt;
}

QStringList commonSettings(const Experiment &first, const Experiment &second)
{
    QStringList settings = decidingSettings(first);
    settings.removeIf([others = decidingSettings(second)](const QString &setting) { return !others.contains(setting); });
    return settings;
}

std::array<QString, 2> pairTitles(const Moment &first, const Moment &second)
{
    if (const auto difference = settingDifference(first.experiment(), second.experiment()))
        return *difference;
    const auto titleOf = [](const Moment &run, Experiment other) {
        const Experiment &own = run.experiment();
        other.design = own.design; // The label names these.
        const FaultTarget target = other.fault.target;
        other.fault = own.fault;
        other.fault.target = target;
        other.emptyFirst = own.emptyFirst; // A run on a temporary file has nothing to empty.
        return (QStringList{labelOf(run)} + differingSettings(own, other)).join(u" · ");
    };
    return {titleOf(first, second.experiment()), titleOf(second, first.experiment())};
}

QStringList otherFaults(const Experiment &experiment)
{
    QStringList faults;
    if (cutsPowerLater(experiment))
        faults << (experiment.fault.place && experiment.fault.cutsPower()
                       ? SettingsText::tr("power cut after reply %1, if that comes first")
                       : SettingsText::tr("power cut after reply %1"))
                      .arg(experiment.cutAfterRequests);
    if (hasFailingService(experiment))
        faults << SettingsText::tr("service: %1").arg(serviceSetting(experiment.service));
    if (experiment.firstTryDelayMs > 0)
        faults << SettingsText::tr("first attempt delayed by %1").arg(durationText(experiment.firstTryDelayMs));
    if (experiment.file.lockWaitMs == 0)
        faults << SettingsText::tr("no waiting for locks");
    if (addsLostReply(experiment))
        faults << SettingsText::tr("first reply lost");
    if (experiment.fault.killLosesReply)
        faults << SettingsText::tr("a kill after the last step loses the reply");
    if (experiment.policy.retryAs != RetryAs::Same)
        faults << SettingsText::tr("retries %1").arg(retrySetting(experiment.policy.retryAs));
    if (experiment.designOfTry(2) != experiment.design)
        faults << SettingsText::tr("another design for retries");
    if (experiment.keepSeconds)
        faults << SettingsText::tr("records expire after %1").arg(durationText(*experiment.keepSeconds * 1000));
    if (!experiment.schedule.isEmpty())
        faults << SettingsText::tr("workers take turns in a recorded order");
    if (!experiment.script.followUps.isEmpty())
        faults << SettingsText::tr("afterwards, %1").arg(followUpsSetting(experiment.script));
    return faults;
}

QStringList changedSettings(const Experiment &before, const Experiment &after)
{
    const QList<NamedSetting> old = settingsWithControls(before) + otherSettings(before);
    const QList<NamedSetting> now = settingsWithControls(after) + otherSettings(after);
    QStringList changes;
    for (qsizetype i = 0; i < old.size(); ++i) {
        if (old[i].value == now[i].value || !(old[i].matters || now[i].matters))
            continue;
        const bool isShort = old[i].value.size() + now[i].value.size() <= 16;
        changes << (isShort ? u"%1: %2 → %3"_s.arg(old[i].name, old[i].value, now[i].value)
                            : u"%1: %2"_s.arg(old[i].name, now[i].value));
    }
    return changes;
}

} // namespace retrylab

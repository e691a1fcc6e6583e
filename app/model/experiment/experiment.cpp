#include "model/experiment/experiment.h"

#include "model/experiment/tellinggap.h"
#include "support/i18n/duration.h"

#include <QCoreApplication>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRandomGenerator>

#include <algorithm>
#include <array>

namespace retrylab {

namespace {
struct ExperimentText { Q_DECLARE_TR_FUNCTIONS(Experiment) };

/// Attempts count from 1, so this number gives the relay its own random draws.
constexpr int kRelayAttempt = 0;

/// The same object with its fields in another order; the text itself where there is none.
QString reordered(const QString &json)
{
    const QJsonObject object = QJsonDocument::fromJson(json.toUtf8()).object();
    QStringList fields;
    for (auto it = object.begin(); it != object.end(); ++it) {
        const QByteArray one = QJsonDocument(QJsonObject{{it.key(), it.value()}}).toJson(QJsonDocument::Compact);
        fields.prepend(QString::fromUtf8(one).sliced(1).chopped(1));
    }
    if (fields.size() < 2)
        return json;
    const auto written = [&fields] { return QString(u'{' + fields.join(u',') + u'}'); };
    const auto bare = [](const QString &text) { return text.simplified().remove(u' '); };
    if (bare(written()) == bare(json))
        std::reverse(fields.begin(), fields.end());
    return written();
}
}

int ClientPolicy::pauseMs(int client, int request, int tryNo) const
{
    constexpr qint64 kLongest = 3'600'000;
    const qint64 whole = std::min(qint64(backoffMs) << std::clamp(tryNo - 1, 0, 30), kLongest);
    if (jitter == 0) // Seeding the generator is slow, and a search asks at every step.
        return int(whole);
    // The standard lays down every bit of this generator; what its distributions make of it differs among libraries.
    const quint32 place[] = {quint32(seed), quint32(client), quint32(request), quint32(tryNo)};
    const quint64 chance = QRandomGenerator(place, std::size(place)).generate();
    return int(whole - ((quint64(whole * jitter / 100) * chance) >> 32));
}

Request ClientPolicy::asTry(Request request, int client, int tryNo) const
{
    if (tryNo < 2)
        return request;
    switch (retryAs) {
    case RetryAs::Same: break;
    case RetryAs::NewNumber: request.rid += QStringLiteral("-%1.%2").arg(client + 1).arg(tryNo); break;
    case RetryAs::UpperCase: request.rid = request.rid.toUpper(); break;
    case RetryAs::OtherOrder: request.payload = reordered(request.payload); break;
    }
    return request;
}

QString Experiment::problem() const
{
    if (isTraffic() && sharedRequest)
        return ExperimentText::tr("Continuous clients cannot share one request.");
    if (sendsOrders())
        return {};
    if (policy.retryAs == RetryAs::OtherOrder && reordered(request.payload) == request.payload)
        return ExperimentText::tr("Reordering fields requires a JSON payload with at least two fields, such as %1.")
            .arg(QStringLiteral(R"({"item":"A4 paper","qty":1})"));
    return request.problem();
}

Request Experiment::requestOf(int client, int number) const
{
    if (sendsOrders())
        return orderOf(client, number * clients + client);
    Request own = request;
    if (client > 0 && !sharedRequest)
        own.scope += u'/' + QString::number(client + 1);
    if (number > 0)
        own.rid += u'/' + QString::number(number + 1);
    if (number > 0 && design.steps.contains(Step::SetValue)) // Else nobody could tell a newer value from an older one.
        own.payload += u'/' + QString::number(number + 1);
    return own;
}

Request Experiment::orderOf(int client, int serial) const
{
    static constexpr std::array<QStringView, 7> goods{u"book", u"pen", u"lamp", u"cup", u"chair", u"mug", u"map"};
    const QString number = QString::number(serial + 1);
    const int quantity = (serial * 3 + 2) % 4 + 1;
    QString item = QString::number(quantity) + u' ' + goods[std::size_t(serial) % goods.size()].toString();
    if (quantity > 1)
        item += u's';
    const QString payload = policy.retryAs == RetryAs::OtherOrder ? QStringLiteral(R"({"item":"%2","order":%1})")
                                                                  : QStringLiteral("#%1: %2");
    return {QStringLiteral("client-%1").arg(client + 1), QStringLiteral("order-") + number, payload.arg(number, item)};
}

FaultTarget Experiment::target() const
{
    if (plannedRequests() <= 1 && !isTraffic())
        return {};
    FaultTarget own = fault.target;
    own.request = std::min(own.request, plannedRequests());
    return own;
}

bool Experiment::isTargeted(int serial, int tryNo) const
{
    const FaultTarget own = target();
    switch (own.kind) {
    case FaultTarget::Kind::FirstAttempts: return tryNo == 1 && (sendsOrders() || serial < clients); // Of copies, the first.
    case FaultTarget::Kind::OneRequest: return tryNo == 1 && serial + 1 == own.request;
    case FaultTarget::Kind::FirstOfEachClient: return tryNo == 1 && serial < clients;
    case FaultTarget::Kind::Share: break;
    }
    const quint32 place[] = {quint32(policy.seed), quint32(serial), quint32(tryNo)};
    const quint64 chance = QRandomGenerator(place, std::size(place)).generate();
    return (chance * FaultTarget::million) >> 32 < quint64(own.perMillion);
}

bool Experiment::isRelayTargeted(int round) const
{
    return isTargeted(round, fault.place.isAnywhere() && target().kind == FaultTarget::Kind::Share ? kRelayAttempt : 1);
}

bool Experiment::losesReplyTo(int serial, int tryNo) const
{
    if (!fault.losesReply)
        return false;
    return fault.place ? tryNo == 1 && serial < clients : isTargeted(serial, tryNo);
}

Experiment withoutTraffic(Experiment experiment)
{
    if (experiment.fault.place.isAnywhere())
        experiment.fault.place = FaultPlace::beforeStep(tellingGap(experiment.design));
    if (experiment.workload == ClientWorkload::Traffic) {
        experiment.workload = ClientWorkload::Orders;
        experiment.requestsEach = 1;
        experiment.fault.target = {};
    }
    experiment.trafficRequests = Experiment().trafficRequests;
    experiment.cutAfterRequests = 0;
    experiment.fault.target = experiment.target().kind == FaultTarget::Kind::FirstAttempts ? FaultTarget() : experiment.target();
    return experiment;
}

void Experiment::forgetSchedule()
{
    schedule.clear();
    messages = false;
}

std::optional<Experiment> killedAt(Experiment experiment, QStringView killPoint)
{
    experiment.fault.place = FaultPlace::beforeStep(killPointFromId(experiment.design, killPoint))
                                 .withRelayStep(relayKillPointFromId(experiment.design, killPoint));
    return experiment.fault.place ? std::optional(experiment) : std::nullopt;
}

Experiment killedWhere(Experiment experiment, int gap, int op, bool isRelay)
{
    const FaultPlace::Index step = gap < 0 ? std::nullopt : std::optional(gap); // A saved kill may have no step.
    experiment.fault.place = isRelay ? FaultPlace::beforeRelayStep(step)
                                     : FaultPlace::insideStep(step, op < 0 ? std::nullopt : std::optional(op));
    return experiment;
}

QString Case::label() const
{
    if (id == u"effect-only")
        return ExperimentText::tr("effect only, then one COMMIT");
    if (experiment.fault.losesReply && !experiment.retryAfterSeconds)
        return lostReplyLabel(experiment.design);
    const bool isOfKillPoint = op || killPointFromId(experiment.design, id) || relayKillPointFromId(experiment.design, id);
    if (experiment.retryAfterSeconds && !isOfKillPoint)
        return ExperimentText::tr("retried after %1").arg(durationText(*experiment.retryAfterSeconds * 1000));
    if (op)
        return killLabel(experiment) + QStringLiteral(": ") + fileOpLabel(*op);
    if (id.startsWith(u"after-") && experiment.fault.place.step())
        return killPointLabel(experiment.design, *experiment.fault.place.step(), KillPointBy::LastStep);
    if (id.startsWith(u"relay-after-") && experiment.fault.place.relayStep())
        return relayKillPointLabel(experiment.design, *experiment.fault.place.relayStep(), KillPointBy::LastStep);
    return killLabel(experiment);
}

QString killLabel(const Experiment &experiment)
{
    const FaultPlace &place = experiment.fault.place;
    const Design &design = experiment.design;
    if (place.isAnywhere())
        return ExperimentText::tr("anywhere");
    if (const auto step = place.relayStep()) // A saved run may name a kill point that its design does not have.
        return design.relay.isEmpty() || *step > design.relay.size() ? QString() : relayKillPointLabel(design, *step);
    if (!place || *place.step() > design.steps.size())
        return {};
    if (!place.fileOp())
        return killPointLabel(experiment.design, *place.step());
    return ExperimentText::tr("inside %1, before file operation %2")
        .arg(stepLine(experiment.design.steps.value(*place.step())))
        .arg(*place.fileOp() + 1);
}

QString lostReplyLabel(const Design &design)
{
    return design.isQueue() ? ExperimentText::tr("lost ack") : ExperimentText::tr("lost reply");
}

static Experiment asCase(Experiment experiment)
{
    experiment.script = {};
    experiment.fault = experiment.fault.crashAt(experiment.fault.place);
    return withoutTraffic(experiment);
}

Case lostReplyCase(const Experiment &base)
{
    Case one{QStringLiteral("lost-reply"), asCase(base)};
    one.experiment.fault = Fault::lostReply(one.experiment.fault.target);
    return one;
}

QList<Case> fileOpCases(const Experiment &base, int step, const QList<FileOp> &ops)
{
    QList<Case> cases;
    for (int op = 0; op < ops.size(); ++op) {
        if (!ops[op].isOwnCall())
            continue;
        Case one{QStringLiteral("in-%1-%2").arg(stepId(base.design.steps[step])).arg(op + 1), asCase(base), ops[op]};
        one.experiment.fault.place = FaultPlace::insideStep(step, op);
        cases.append(one);
    }
    return cases;
}

QList<Case> killPointCases(const Experiment &base)
{
    QList<Case> cases;
    for (int gap = 0; gap < base.design.killPointCount(); ++gap) {
        Case one{killPointId(base.design, gap), asCase(base)};
        one.experiment.fault.place = FaultPlace::beforeStep(gap);
        cases.append(one);
    }
    for (int gap = 0; gap < base.design.relayKillPointCount(); ++gap) {
        Case one{relayKillPointId(base.design, gap), asCase(base)};
        one.experiment.fault.place = FaultPlace::beforeRelayStep(gap);
        cases.append(one);
    }
    return cases;
}

QList<Case> chapterCases(const Experiment &base)
{
    const Design &right = *findDesign(u"one-commit");
    const Design &wrong = *findDesign(u"effect-only");
    QList<Case> cases{{QStringLiteral("before-commit"), asCase(base)},
                      {QStringLiteral("after-commit"), asCase(base)},
                      {QStringLiteral("effect-only"), asCase(base)}};
    for (Case &one : cases) {
        one.experiment.design = right;
        one.experiment.retryDesign = right;
    }
    const int commit = int(right.steps.indexOf(Step::Commit));
    cases[0].experiment.fault.place = FaultPlace::beforeStep(commit);
    cases[1].experiment.fault.place = FaultPlace::beforeStep(commit + 1);
    cases[2].experiment.design = wrong;
    cases[2].experiment.fault.place = FaultPlace::beforeStep(int(wrong.steps.indexOf(Step::InsertJob)) + 1);
    return cases;
}

} // namespace retrylab

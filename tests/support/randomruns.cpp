#include "support/randomruns.h"

#include "model/experiment/experimentfields.h"

#include <QJsonDocument>

namespace retrylab {

namespace {

QString generateValue(const ExperimentField &field, QRandomGenerator &random)
{
    const QStringView key(field.key);
    if (field.isFlag())
        return pickOne<QString>(random, {"true", "false"});
    if (!field.choices().isEmpty())
        return pickOne(random, field.choices());
    if (key.endsWith(u"Ms"))
        return QString::number(pickOne<int>(random, {field.range.low, 100, 900, 1000, 1900, 2000, 14'900, 15'000, 20'000}));
    if (key.endsWith(u"Seconds"))
        return QString::number(pickOne<int>(random, {1, 2, 14, 15, 16}));
    if (key == u"jitter" || key == u"seed" || key == u"killsPerMillion")
        return QString::number(random.bounded(field.range.low, field.range.high + 1));
    if (field.isNumber())
        return QString::number(std::min(field.range.low + random.bounded(3), field.range.high));
    return pickOne<QString>(random, {"a", "주문", R"({"item":"pen","qty":2})"});
}

} // namespace

Design generateDesign(QRandomGenerator &random)
{
    Design design = pickOne(random, builtInDesigns());
    design.id = QStringLiteral("generated");
    for (int edits = 1 << random.bounded(4); edits > 0;) {
        QList<Step> steps = design.steps;
        const int at = random.bounded(int(steps.size()));
        Design edited = design;
        switch (random.bounded(8)) {
        case 0: edited.recordKey = !edited.recordKey; break;
        case 1: steps.removeAt(at); break;
        case 2:
        case 3: steps.move(at, random.bounded(int(steps.size()))); break;
        default: steps.insert(at, pickOne(random, stepsToBuildFrom()));
        }
        edited.setSteps(steps);
        if (!problemOf(edited)) {
            design = edited;
            --edits;
        }
    }
    return design;
}

Fault generateLostReply(QRandomGenerator &random)
{
    const FaultTarget one = FaultTarget::onlyRequest(random.bounded(1, 4));
    const FaultTarget share = FaultTarget::share(random.bounded(FaultTarget::million));
    return Fault::lostReply(pickOne<FaultTarget>(random, {{}, one, share, {FaultTarget::Kind::FirstOfEachClient}}));
}

Experiment generateAnyExperiment(QRandomGenerator &random)
{
    Experiment experiment;
    do {
        experiment = {};
        for (const ExperimentField &field : experimentFields()) {
            if (random.bounded(3) == 0 && !field.setText(experiment, generateValue(field, random)))
                qFatal("No valid value for %s", qPrintable(QString::fromUtf16(field.key)));
        }
    } while (!experiment.problem().isEmpty());
    experiment.trafficRequests = std::min(experiment.trafficRequests, 4);
    experiment.design = random.bounded(2) == 0 ? pickOne(random, builtInDesigns()) : generateDesign(random);
    if (experiment.design.steps.contains(Step::CheckAge))
        experiment.design.maxAgeSeconds = pickOne<int>(random, {1, 2, 10});
    experiment.fault.place = pickOne(random, killPointCases(experiment)).experiment.fault.place;
    if (experiment.fault.losesReply && random.bounded(4) != 0) // Otherwise it joins the crash, as in an older saved run.
        experiment.fault = generateLostReply(random);
    experiment.cutOutcome = experiment.fault.cutsPower() ? random.bounded(3) : 0;
    if (!experiment.isTraffic() && random.bounded(4) == 0) {
        for (int count = random.bounded(3); count > 0; --count)
            experiment.script.followUps << pickOne<FollowUp>(
                random, {FollowUp::Retry, FollowUp::RetryWithOtherPayload, FollowUp::DeleteRecords});
    }
    return experiment;
}

Scheduler::Director randomFaults(QRandomGenerator &random)
{
    return [&random, faults = random.bounded(4)](const QList<Choice> &among) mutable -> std::optional<Choice> {
        const Choice choice = pickOne(random, among);
        if (choice.kind == Choice::Kind::Step || choice.kind == Choice::Kind::Arrival)
            return choice;
        if (faults == 0 || random.bounded(4) != 0)
            return std::nullopt;
        --faults;
        return choice;
    };
}

void doRandomAction(Run &run, QRandomGenerator &random)
{
    switch (random.bounded(6)) {
    case 0: run.deleteRecords(); break;
    case 1: run.moveClock(pickOne<int>(random, {-60, 20, 3600, 100'000})); break;
    case 2:
    case 3: run.reconcile(); break;
    default: run.askAgain(run.timeline().experiment().request);
    }
    LabTest::settle(run);
}

Timeline playRandomRun(int seed)
{
    QRandomGenerator random{quint32(seed)};
    Experiment experiment = generateAnyExperiment(random);
    const bool intervenes = seed % 2 == 1 && !experiment.isTraffic();
    experiment.messages = intervenes && random.bounded(2) == 0;
    if (random.bounded(5) == 0)
        experiment.fault.place = {};
    LabTest lab;
    Run run(experiment, lab.file(), lab.pool(), {.skipsSyncs = true});
    if (intervenes)
        run.setDirector(randomFaults(random));
    run.start();
    LabTest::settle(run);
    for (int actions = intervenes ? random.bounded(3) : 0; actions > 0; --actions)
        doRandomAction(run, random);
    return run.timeline();
}

int seedCount(int usual)
{
    return std::max(usual, qEnvironmentVariableIntValue("RETRYLAB_SEEDS"));
}

QString settingsSummary(const Experiment &experiment)
{
    QStringList parts{QString::fromUtf8(QJsonDocument(experiment.design.toJson()).toJson(QJsonDocument::Compact)).remove(u'"'),
                      "kill point: " + (experiment.fault.place ? killLabel(experiment) : "none")};
    for (const ExperimentField &field : experimentFields()) {
        if (field.text(experiment) != field.text(Experiment()))
            parts << QString::fromUtf16(field.key) + u'=' + field.text(experiment);
    }
    return parts.join(", ");
}

} // namespace retrylab

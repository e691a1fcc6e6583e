#pragma once

#include "model/experiment/clientmode.h"
#include "storage/labfile/labfile.h"
#include "support/randomruns.h"

namespace retrylab {

/// Plays real runs for the tests of traces. Each run has a new file, so it depends only on its seed.
class TracedRuns
{
public:
    Recording play(const Experiment &experiment) { return play(experiment, newFile(), nullptr); }

    /// Odd seeds add random interleavings, faults and later actions.
    Recording playRandom(int seed)
    {
        QRandomGenerator random{quint32(seed)};
        Experiment experiment = generate(random, seed);
        const QString file = newFile();
        if (!experiment.isTraffic() && random.bounded(8) == 0) {
            Experiment earlier = experiment;
            earlier.fault.setCutsPower(false);
            earlier.cutOutcome = 0;
            earlier.policy.tries = 1;
            play(earlier, file, nullptr);
            experiment.emptyFirst = false;
        }
        const bool intervenes = seed % 2 == 1 && !experiment.isTraffic();
        experiment.messages = intervenes && random.bounded(2) == 0;
        return play(experiment, file, intervenes ? &random : nullptr);
    }

private:
    static Experiment generate(QRandomGenerator &random, int seed)
    {
        Experiment experiment;
        do {
            experiment = random.bounded(3) == 0 ? Experiment() : generateAnyExperiment(random);
            if (seed % 4 != 3 || experiment.design.steps.isEmpty())
                experiment.design = builtInDesigns()[(seed + seed / 4) % builtInDesigns().size()];
            drawClients(experiment, random);
            drawFault(experiment, random);
        } while (!experiment.problem().isEmpty());
        return experiment;
    }

    static void drawClients(Experiment &experiment, QRandomGenerator &random)
    {
        if (experiment.isTraffic() && random.bounded(2) == 0)
            return;
        const int clients = pickOne<int>(random, {1, 1, 1, 1, 2, 2, 2, 3, 3, 4, 5, 6, 7, 10, 14});
        const bool isRace = clients > 10 || (clients > 1 && random.bounded(3) > 0);
        setClients(experiment, clients, isRace ? ClientMode::SameRequest : ClientMode::DifferentRequests);
        if (random.bounded(4) == 0)
            experiment.workers = random.bounded(1, 4);
        experiment.requestsEach = clients <= 3 && random.bounded(4) == 0 ? random.bounded(2, 4) : 1;
        experiment.policy.tries = pickOne<int>(random, {1, 2, 3, 3, 3, 3, 6});
    }

    static void drawFault(Experiment &experiment, QRandomGenerator &random)
    {
        FaultPlace &place = experiment.fault.place;
        place = pickOne(random, killPointCases(experiment)).experiment.fault.place;
        if (const int variant = random.bounded(6); variant == 0)
            place = {};
        else if (variant == 1)
            place = FaultPlace::insideStep(pickOne(random, experiment.design.commitGroups() << CommitGroup()).last,
                                           random.bounded(12));
        else if (variant == 2 && !experiment.design.relay.isEmpty())
            place = FaultPlace::beforeRelayStep(random.bounded(experiment.design.relayKillPointCount()));
        experiment.fault.setCutsPower(random.bounded(5) == 0);
        experiment.cutOutcome = experiment.fault.cutsPower() ? random.bounded(2) : 0;
    }

    QString newFile()
    {
        QString file = QStringLiteral("%1/lab-%2.sqlite").arg(m_lab.folder()).arg(++m_files);
        if (const auto made = LabFile::create(file); !made)
            qFatal("%s", qPrintable(made.error().text()));
        return file;
    }

    Recording play(const Experiment &experiment, const QString &file, QRandomGenerator *random)
    {
        Run run(experiment, file, m_lab.pool(), {.skipsSyncs = true});
        if (random)
            run.setDirector(randomFaults(*random));
        if (random && experiment.messages && random->bounded(2) == 0)
            delayOneMessage(run, *random);
        run.start();
        LabTest::settle(run);
        if (const QList<Choice> delayed = run.choices(); random && !delayed.isEmpty()) {
            run.step(pickOne(*random, delayed));
            LabTest::settle(run);
        }
        for (int actions = random ? random->bounded(3) : 0; actions > 0; --actions)
            doRandomAction(run, *random);
        return run.recording();
    }

    static void delayOneMessage(Run &run, QRandomGenerator &random)
    {
        const auto arrivals = [&run] {
            QList<Choice> choices = run.choices();
            choices.removeIf([](const Choice &choice) { return choice.kind != Choice::Kind::Arrival; });
            return choices;
        };
        run.playUntil(Run::Unlimited,
                      [arrivals, &random](const Timeline &) { return !arrivals().isEmpty() && random.bounded(2) == 0; });
        const auto delay = [arrivals, &run] {
            if (const QList<Choice> choices = arrivals(); !choices.isEmpty())
                run.holdBack(choices.constFirst());
            run.setPace(Run::Unlimited);
        };
        QObject::connect(&run, &Run::targetReached, &run, delay, Qt::QueuedConnection);
    }

    LabTest m_lab;
    int m_files = 0;
};

} // namespace retrylab

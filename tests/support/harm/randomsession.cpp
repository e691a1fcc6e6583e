#include "support/harm/randomsession.h"

#include "support/limitedeventloop.h"
#include "support/randomruns.h"

#include <QDir>
#include <QJsonDocument>
#include <QScopeGuard>

namespace retrylab {

namespace {

/// Pairs of them are equal as JSON. The numbers are not, because they are neither objects nor arrays.
const QStringList kSessionPayloads{"report", "other", R"({"item":"pen","qty":2})", R"({"qty":2,"item":"pen"})", "[1,2]", "[1, 2]",
                                   "1",      "1.0"};

class SessionPlayer
{
public:
    explicit SessionPlayer(int seed) : m_random(quint32(seed)) { m_session.seed = seed; }

    void play(WorkerPool &pool, const std::function<bool(const RandomSession &)> &onSettled)
    {
        const Experiment experiment = drawExperiment();
        const QTemporaryDir folder;
        if (!folder.isValid())
            qFatal("%s", qPrintable(folder.errorString()));
        // The pool's workers may be deleting the WAL at the same time, about which QTemporaryDir would warn.
        const auto removal = qScopeGuard([&folder] { QDir(folder.path()).removeRecursively(); });
        m_session.labFile = folder.filePath("lab.sqlite");
        if (const auto made = LabFile::create(m_session.labFile, {}, FileCare::Scratch); !made)
            qFatal("%s", qPrintable(made.error().text()));
        Run run(experiment, m_session.labFile, pool, {.skipsSyncs = true});
        m_session.run = &run;
        m_sent = {experiment.request};
        m_interleaves = experiment.messages || oneIn(3);
        if (m_interleaves)
            m_session.actions << "interleave at random";
        perform(run, [&run] { run.start(); });
        int actions = m_random.bounded(experiment.isTraffic() ? 3 : 7);
        while (onSettled(m_session) && actions-- > 0 && run.timeline().events().constLast().intact)
            act(run);
    }

private:
    bool oneIn(int n) { return m_random.bounded(n) == 0; }

    Design drawDesign()
    {
        if (oneIn(2))
            return pickOne(m_random, builtInDesigns());
        return generateDesign(m_random);
    }

    void varyDesign(Design &design)
    {
        design.payloadAsJson = oneIn(3);
        design.anyPayload = oneIn(6);
        if (design.steps.contains(Step::CheckAge))
            design.maxAgeSeconds = pickOne<int>(m_random, {1, 2, 10});
        if (design.leaseSeconds > 0)
            design.leaseSeconds = pickOne<int>(m_random, {1, 15});
    }

    void drawTraffic(Experiment &experiment)
    {
        experiment.workload = ClientWorkload::Traffic;
        experiment.sharedRequest = false;
        experiment.script = {};
        experiment.trafficRequests = m_random.bounded(1, oneIn(3) ? 37 : 13);
        experiment.cutAfterRequests = oneIn(4) ? m_random.bounded(1, experiment.trafficRequests + 1) : 0;
        experiment.cutOutcome = m_random.bounded(4);
        if (!oneIn(3) && !experiment.fault.losesReply) {
            experiment.fault.place = FaultPlace::anywhere();
            experiment.fault.target = FaultTarget::share(m_random.bounded(FaultTarget::million / 2));
        }
    }

    Experiment drawExperiment()
    {
        Experiment experiment = generateAnyExperiment(m_random);
        if (oneIn(6)) { // The rules for these have the most cases.
            experiment.design = *findDesign(pickOne<QString>(
                m_random, {"set-value", "set-value", "set-value-version", "refuse-old", "in-progress-key", "payment-no-key"}));
            experiment.fault.place = pickOne(m_random, killPointCases(experiment)).experiment.fault.place;
        }
        varyDesign(experiment.design);
        if (oneIn(6)) {
            Design retry = drawDesign();
            varyDesign(retry);
            experiment.retryDesign = retry;
        }
        if (oneIn(3)) {
            experiment.clients = oneIn(4) ? 10 : m_random.bounded(1, 10);
            experiment.workers = m_random.bounded(1, 5);
        }
        if (experiment.policy.retryAs != RetryAs::OtherOrder && oneIn(3))
            experiment.request.payload = pickOne(m_random, kSessionPayloads);
        if (const QList<CommitGroup> commits = experiment.design.commitGroups(); !commits.isEmpty() && oneIn(5)) {
            const int step = pickOne(m_random, commits).last;
            experiment.fault.place = FaultPlace::insideStep(step, m_random.bounded(16));
        } else if (oneIn(6)) {
            experiment.fault.place = {};
        }
        if (experiment.fault.cutsPower() && oneIn(2)) // Only this level can corrupt the file.
            experiment.file.synchronous = Synchronous::Off;
        experiment.fault.killLosesReply = oneIn(6) && !experiment.fault.cutsPower();
        if (experiment.isTraffic() || oneIn(12))
            drawTraffic(experiment);
        else
            experiment.messages = oneIn(3);
        return experiment;
    }

    /// Starts something and plays until the run has settled, sometimes with an intervention on the way.
    void perform(Run &run, const std::function<void()> &start)
    {
        run.setDirector(m_interleaves ? randomFaults(m_random) : Scheduler::Director());
        bool isPaused = false;
        LimitedEventLoop loop;
        QObject::connect(&run, &Run::settled, &loop, &QEventLoop::quit);
        QObject::connect(&run, &Run::targetReached, &loop, [&] {
            isPaused = true;
            loop.quit();
        });
        const Experiment &experiment = run.timeline().experiment();
        const bool delays = experiment.messages || (experiment.firstTryDelayMs > 0 && !experiment.isTraffic());
        if (oneIn(delays ? 2 : 4)) {
            int turns = m_random.bounded(delays ? 4 : experiment.isTraffic() ? 60 : 12);
            run.playUntil(Run::Unlimited, [&run, delays, turns](const Timeline &) mutable {
                return (!delays || !arrivals(run).isEmpty()) && turns-- == 0;
            });
        }
        start();
        if (!run.isSettled() && !isPaused)
            loop.exec();
        if (isPaused)
            intervene(run);
        run.playUntil(Run::Unlimited, {});
        LabTest::settle(run);
    }

    static QList<Choice> arrivals(const Run &run)
    {
        QList<Choice> choices = run.choices();
        choices.removeIf([](const Choice &choice) { return choice.kind != Choice::Kind::Arrival; });
        return choices;
    }

    void intervene(Run &run)
    {
        const QString when = QString("  after %1 events: ").arg(run.timeline().events().size());
        const bool isTraffic = run.timeline().experiment().isTraffic();
        if (const QList<Choice> messages = arrivals(run); !isTraffic && !messages.isEmpty()) {
            const Choice message = pickOne(m_random, messages);
            m_session.actions << when + "delay " + scheduleText({message});
            run.holdBack(message);
            if (!oneIn(3)) // The director would soon deliver it.
                run.setDirector({});
        } else if (isTraffic && oneIn(2)) {
            m_session.actions << when + "delete the records";
            run.deleteRecords();
        } else if (isTraffic && oneIn(2)) {
            m_session.actions << when + "cut the power";
            run.cutPower();
        } else {
            moveClock(run, when);
        }
    }

    void moveClock(Run &run, const QString &when = {})
    {
        const int seconds = pickOne<int>(m_random, {-60, 2, 20, 3600, 100'000});
        m_session.actions << when + QString("move the clock by %1 s").arg(seconds);
        run.moveClock(seconds);
    }

    /// The last request, an earlier one, or one of them with any of its parts changed.
    Request drawRetry()
    {
        const Request first = m_sent.constFirst();
        Request request = oneIn(2) ? m_sent.constLast() : pickOne(m_random, m_sent);
        if (oneIn(4))
            return request;
        if (oneIn(5)) // The last is the scope of the second client.
            request.scope = pickOne<QString>(m_random, {first.scope, "other:scope", first.scope + "/2"});
        if (oneIn(2)) // The last is the ID of a client's second request.
            request.rid = pickOne<QString>(m_random, {first.rid, "id-2", "id-3", first.rid.toUpper(), first.rid + "/2"});
        if (oneIn(2)) {
            const qsizetype known = kSessionPayloads.indexOf(request.payload);
            request.payload = known >= 0 && oneIn(2) ? kSessionPayloads[known ^ 1] : pickOne(m_random, kSessionPayloads);
        }
        return request;
    }

    void act(Run &run)
    {
        const Experiment &experiment = run.timeline().experiment();
        const bool charges = experiment.design.charges() || experiment.designOfTry(2).charges();
        if (const QList<Choice> delayed = arrivals(run); !delayed.isEmpty() && oneIn(2)) {
            const Choice message = pickOne(m_random, delayed);
            m_session.actions << "deliver " + scheduleText({message});
            perform(run, [&] { run.step(message); });
        } else if (oneIn(charges ? 3 : 30)) {
            m_session.actions << "reconcile";
            run.reconcile();
        } else if (oneIn(experiment.isTraffic() ? 2 : 6)) {
            m_session.actions << "delete the records";
            run.deleteRecords();
        } else if (experiment.isTraffic() && oneIn(2)) {
            m_session.actions << "cut the power";
            run.cutPower();
        } else if (experiment.isTraffic() || oneIn(6)) {
            moveClock(run);
        } else {
            const Request request = drawRetry();
            m_sent << request;
            m_session.actions << "retry " + request.reference() + u' ' + request.payload;
            perform(run, [&] { run.askAgain(request); });
        }
        LabTest::settle(run);
    }

    QRandomGenerator m_random;
    RandomSession m_session;
    QList<Request> m_sent;
    bool m_interleaves = false;
};

} // namespace

QString RandomSession::description() const
{
    const Experiment &experiment = run->timeline().experiment();
    QStringList settings{settingsSummary(experiment)};
    if (const auto &retry = experiment.retryDesign)
        settings << "retryDesign=" +
                        QString::fromUtf8(QJsonDocument(retry->toJson()).toJson(QJsonDocument::Compact)).remove(u'"');
    if (experiment.cutOutcome > 0)
        settings << QString("cutOutcome=%1").arg(experiment.cutOutcome);
    if (experiment.messages)
        settings << "messages=true";
    if (experiment.fault.killLosesReply)
        settings << "killLosesReply=true";
    for (const FollowUp followUp : experiment.script.followUps)
        settings << "then " + QStringList{"retry", "retry with another payload", "delete the records"}.value(int(followUp));
    return QString("Seed %1\nSettings: %2\nActions:\n  %3")
        .arg(QString::number(seed), settings.join(", "), actions.isEmpty() ? "none" : actions.join("\n  "));
}

void playRandomSession(int seed, WorkerPool &pool, const std::function<bool(const RandomSession &)> &onSettled)
{
    SessionPlayer(seed).play(pool, onSettled);
}

} // namespace retrylab

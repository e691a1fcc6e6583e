// Two runs side by side: where they part, and what stands beside what.
#include "model/events/eventkinds.h"
#include "trace/runalignment.h"
#include "support/answerfirst.h"
#include "support/labtest.h"

using namespace retrylab;

class TestRunAlignment : public QObject
{
    Q_OBJECT

    /// On a file of its own; at the pace of somebody who watches, if asked to.
    static Recording recordingOf(const Experiment &experiment, int pace = Run::Unlimited)
    {
        LabTest lab;
        Run run(experiment, lab.file(), lab.pool());
        run.setPace(pace);
        run.setStepsInto(pace != Run::Unlimited);
        run.start();
        LabTest::settle(run);
        return {run.timeline().experiment(), lab.file(), run.timeline().events()};
    }
    static Experiment killed(QStringView design, const char *point)
    {
        Experiment experiment = LabTest::experiment(design, QString::fromLatin1(point));
        return experiment;
    }
    static int columnOf(const RunAlignment &clock, int side, EventKind kind, int tryNo)
    {
        for (int column = 0; column < clock.columnCount(); ++column) {
            const Event *event = clock.eventAt(side, column);
            if (event && event->kind == kind && event->tryNo == tryNo)
                return column;
        }
        return -1;
    }
    static void keepTheRule(const Recording &a, const Recording &b)
    {
        const RunAlignment clock(a, b);
        const std::array runs{&a, &b};
        const int divergence = clock.divergence().value_or(clock.columnCount());
        std::array<qint64, 2> since{};
        std::array<QList<qint64>, 2> times;
        for (int side : {0, 1}) {
            const QList<int> &columns = clock.columns(side);
            QCOMPARE(columns.size(), std::count_if(runs[side]->events.begin(), runs[side]->events.end(),
                                                   [](const Event &e) { return isShownInDiagram(e.kind); }));
            QVERIFY(std::adjacent_find(columns.begin(), columns.end(), std::greater_equal<>()) == columns.end());
            for (int column = 0; column < clock.columnCount(); ++column) {
                const Event *event = clock.eventAt(side, column);
                QVERIFY(event || column >= divergence); // Up to there they have the same.
                if (event && column < divergence)
                    since[side] = event->labMs;
                times[side] << (event ? event->labMs - since[side] : -1);
            }
        }
        for (int i = divergence; i < clock.columnCount(); ++i) {
            QVERIFY(times[0][i] >= 0 || times[1][i] >= 0);
            if (times[0][i] >= 0 && times[1][i] >= 0)
                QVERIFY(std::abs(times[0][i] - times[1][i]) <= RunAlignment::atOnce);
            for (int side : {0, 1}) {
                for (int j = divergence; j <= i; ++j) // What is clearly earlier stands further left.
                    QVERIFY(times[side][j] < 0 || times[1 - side][i] < 0 ||
                            times[side][j] <= times[1 - side][i] + RunAlignment::atOnce);
            }
        }
        for (int side : {0, 1}) {
            QCOMPARE(clock.eventsIn(side, 0), 0);
            QCOMPARE(clock.eventsIn(side, clock.columnCount()), runs[side]->events.size());
        }
    }

private Q_SLOTS:
    void sameInEveryStep_data()
    {
        QTest::addColumn<QString>("design");
        Sample sample = Sample::everyNth(7, 6);
        for (const Design &design : builtInDesigns() + designsThatAnswerFirst())
            sample.newRow(design.id) << design.id;
    }

    /// Other processes, on another file, at another pace, and watched more closely.
    SAMPLED void sameInEveryStep()
    {
        QFETCH(QString, design);
        Experiment experiment = LabTest::experiment(design);
        experiment.fault.place = FaultPlace::beforeStep(int(experiment.design.steps.size()) / 2);
        const Recording quick = recordingOf(experiment), slow = recordingOf(experiment, 1);
        QVERIFY(quick.events.size() <= slow.events.size());
        const RunAlignment clock(quick, slow);
        QVERIFY2(!clock.divergence(), qPrintable(clock.divergenceLabel(0) + " / " + clock.divergenceLabel(1)));
        QCOMPARE(clock.columns(0), clock.columns(1));
        QCOMPARE(clock.divergenceLabel(0), QString());
    }

    void whereTheyPart_data()
    {
        QTest::addColumn<Experiment>("a");
        QTest::addColumn<Experiment>("b");
        QTest::addColumn<QString>("words");
        const Experiment early = killed(u"effect-first", "before-insert-record"), late = killed(u"effect-first", "before-reply");
        QTest::newRow("killed one step later") << early << late << "killed before INSERT requests / INSERT requests";
        QTest::newRow("the other way round") << late << early << "INSERT requests / killed before INSERT requests";
        QTest::newRow("another design") << killed(u"effect-first", "before-insert-record")
                                        << killed(u"one-commit", "before-insert-record") << "SELECT requests / BEGIN IMMEDIATE";
        Experiment inside = early;
        inside.fault.place = FaultPlace::insideStep(inside.fault.place.step(), 1);
        QTest::newRow("inside the step")
            << early << inside << "killed before INSERT requests / killed inside INSERT requests, before file operation 2";
        Experiment cut = early;
        cut.fault.kind = Fault::Kind::PowerCut;
        QTest::newRow("a power cut") << early << cut
                                     << "killed before INSERT requests / simulated power cut before INSERT requests";
        Experiment full = killed(u"one-commit", "after-reply");
        full.fault.kind = Fault::Kind::PowerCut;
        Experiment extra = full;
        extra.file.synchronous = Synchronous::Extra;
        QTest::newRow("another level") << full << extra
                                       << "COMMIT, last fsync missing → 1 job, 1 record / COMMIT, synced → 1 job, 1 record";
        Experiment other = early;
        other.request.payload = "other";
        QTest::newRow("another request") << early << other << "request-7 “report” / request-7 “other”";
        Experiment patient = early;
        patient.policy.tries = 1;
        QTest::newRow("nobody asks again") << early << patient << "request-7, attempt 2 / gives up";
        Experiment relay = LabTest::experiment(u"outbox");
        Experiment relayKilled = relay;
        relayKilled.fault.place = FaultPlace::beforeRelayStep(int(relay.design.relay.indexOf(Step::MarkSent)));
        QTest::newRow("the relay") << relay << relayKilled << "UPDATE outbox / killed before UPDATE outbox (relay)";
    }

    void whereTheyPart()
    {
        QFETCH(Experiment, a);
        QFETCH(Experiment, b);
        QFETCH(QString, words);
        const Recording one = recordingOf(a), other = recordingOf(b);
        const RunAlignment clock(one, other);
        QVERIFY(clock.divergence());
        QCOMPARE(clock.divergenceLabel(0) + " / " + clock.divergenceLabel(1), words);
        keepTheRule(one, other);
    }

    /// Both clients wait for equally long, and ask again side by side, though one server has done a step more.
    void sameTimeSameColumn()
    {
        const Recording early = recordingOf(killed(u"effect-first", "before-insert-record"));
        const Recording late = recordingOf(killed(u"effect-first", "before-reply"));
        const RunAlignment clock(early, late);
        const int again = columnOf(clock, 0, EventKind::RequestSent, 2);
        QVERIFY(again > *clock.divergence());
        QCOMPARE(columnOf(clock, 1, EventKind::RequestSent, 2), again);
        QVERIFY(!clock.eventAt(0, columnOf(clock, 0, EventKind::ClientTimedOut, 1) - 1)); // It has waited for the other.
    }

    /// They can part before anybody has asked.
    void otherRowsToBeginWith()
    {
        LabTest lab;
        Experiment experiment = killed(u"one-commit", "before-commit");
        const Timeline first = lab.run(experiment);
        experiment.emptyFirst = false;
        const Timeline second = lab.run(experiment);
        const RunAlignment clock({first.experiment(), {}, first.events()}, {second.experiment(), {}, second.events()});
        QCOMPARE(clock.divergence(), std::optional(0));
        QCOMPARE(clock.divergenceLabel(0) + " / " + clock.divergenceLabel(1), "0 jobs, 0 records / 1 job, 1 record");
    }

    void oneIsOverSooner()
    {
        const Recording whole = recordingOf(killed(u"one-commit", "before-commit"));
        Recording part = whole;
        part.events = whole.events.first(12);
        const RunAlignment clock(part, whole);
        QVERIFY(clock.divergence());
        QCOMPARE(clock.divergenceLabel(0), "no more events");
        QCOMPARE(clock.eventsIn(0, *clock.divergence()), 12);
        keepTheRule(part, whole);
        const RunAlignment none(Recording{}, Recording{});
        QVERIFY(none.columnCount() == 0 && !none.divergence());
    }

    /// Many clients with real locks between them, on the real clock: ten thousand events and more.
    SLOW void manyClients()
    {
        Experiment experiment = LabTest::experiment(u"one-commit");
        experiment.clients = 40;
        experiment.requestsEach = 16;
        const Recording one = recordingOf(experiment);
        QVERIFY2(one.events.size() >= 10'000, qPrintable(QString::number(one.events.size())));
        experiment.fault.place = FaultPlace::beforeStep(2);
        const Recording other = recordingOf(experiment);
        const RunAlignment clock(one, other);
        QVERIFY(clock.divergence());
        QVERIFY(clock.divergenceLabel(0) != clock.divergenceLabel(1));
        QVERIFY(clock.columnCount() >= std::max(clock.columns(0).size(), clock.columns(1).size()));
    }

    /// What a moment shows is the same whether the rest is known or not.
    void theTimelineAsItWas()
    {
        Experiment experiment = killed(u"effect-first", "before-insert-record");
        experiment.clients = 30;
        const Recording run = recordingOf(experiment);
        Timeline whole, grown;
        whole.start(run.experiment);
        for (const Event &event : run.events)
            whole.append(event);
        grown.start(run.experiment);
        for (qsizetype count = 0; count <= run.events.size(); ++count) {
            Timeline then = whole.until(count);
            QCOMPARE(then.events().size(), count);
            QCOMPARE(then.latest().counts(), grown.latest().counts());
            QCOMPARE(then.latest().eventCount(), grown.latest().eventCount());
            if (count == run.events.size())
                break;
            grown.append(run.events[count]);
            if (count % 100 == 0) { // It can go on, and still be looked back into.
                for (qsizetype i = count; i < run.events.size(); ++i)
                    then.append(run.events[i]);
                QCOMPARE(then.at(count).counts(), whole.at(count).counts());
                QCOMPARE(then.at(run.events.size() - 1).jobs().size(), whole.at(run.events.size() - 1).jobs().size());
            }
        }
    }
};

RETRYLAB_TEST(TestRunAlignment)
#include "tst_runalignment.moc"

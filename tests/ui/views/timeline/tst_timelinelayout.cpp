#include "model/experiment/clientmode.h"
#include "support/labtest.h"
#include "support/randomruns.h"
#include "ui/views/timeline/scenechecks.h"
#include "ui/views/timeline/writtenrun.h"
#include "views/timeline/clientstatus.h"
#include "views/timeline/model/timelinemodel.h"
#include "views/timeline/sequence.h"
#include "views/timeline/sequencefold.h"
#include "views/timeline/timelinescene.h"
#include "widgets/scaledfont.h"

#include <QApplication>
#include <QRegularExpression>

using namespace retrylab;

/// What the diagrams say about a run. tst_timelinegeometry checks that they fit.
class TestTimelineLayout : public QObject
{
    Q_OBJECT

    static Scene sceneOf(const Timeline &timeline, QSizeF size = {2400, 400}, int openRow = -1)
    {
        TimelineModel model(&timeline);
        model.update();
        const SceneFont font(QApplication::font());
        Scene scene = layOutTimeline(model, font, {size, model.eventCount()}, openRow);
        if (const QString fault = faultOf(scene, font, size); !fault.isEmpty())
            QTest::qFail(qPrintable(fault), __FILE__, __LINE__);
        return scene;
    }
    static Experiment experimentOf(QStringView design, const std::optional<QString> &killPoint = {}, int clients = 1)
    {
        Experiment experiment = LabTest::experiment(design, killPoint);
        experiment.clients = clients;
        return experiment;
    }
    static QList<Tone> tonesOf(const Scene &scene, const QString &text)
    {
        QList<Tone> tones;
        for (const SceneShape &shape : shapesWith(scene, text))
            tones << shape.tone;
        return tones;
    }

private Q_SLOTS:
    void aFoldedReplyFollowsItsOwnRequest()
    {
        using Item = Sequence::Item;
        Sequence whole{{{Sequence::Lane::Role::Client, "client"}, {Sequence::Lane::Role::Worker, "worker"}}, {}, {}};
        for (const char *attempt : {"1", "2", "3"}) {
            whole.items.append({.kind = Item::Kind::Message, .lane = 0, .target = 1, .text = attempt});
            whole.items.append(Item{.lane = 1});
            whole.items.append(
                {.kind = Item::Kind::Message, .lane = 1, .target = 0, .text = attempt, .role = Item::Role::Result});
        }
        const SequenceFolder folder(whole);
        for (int count = 1; count <= folder.itemCount(); ++count) {
            const Sequence folded = folder.folded(count);
            QString request;
            for (const Item &item : folded.items) {
                if (item.target == 1)
                    request = item.text;
                else if (item.target == 0 && !request.isEmpty())
                    QCOMPARE(item.text, request);
            }
        }
    }

    void aFoldedReplyLeavesAMarkOnItsClientsLane()
    {
        using Item = Sequence::Item;
        using Role = Sequence::Lane::Role;
        Sequence whole{{{Role::Client, "1"}, {Role::Client, "2"}, {Role::Worker, "worker"}}, {}, {}};
        for (const int client : {0, 1})
            whole.items.append({.kind = Item::Kind::Message, .lane = 2, .target = client, .role = Item::Role::Result});
        const QList<Item> items = SequenceFolder(whole).folded(1).items;
        QVERIFY(std::ranges::any_of(items, [](const Item &item) { return item.source.isFold && item.lane == 0; }));
    }

    void aFoldedRaceKeepsItsLookupsAndAllOrNoFirstRequests()
    {
        using Item = Sequence::Item;
        Experiment experiment = experimentOf(u"effect-first", {}, 3);
        experiment.workers = 3;
        experiment.sharedRequest = true;
        const Timeline run = LabTest().run(experiment);
        TimelineModel model(&run);
        model.update();
        const SequenceFolder folder(buildSequence({&model}, StepDetail::OneLine, {{}, model.eventCount()}));
        for (int count = folder.essentialCount(); count <= folder.itemCount(); ++count) {
            const QList<Item> items = folder.folded(count).items;
            QCOMPARE(std::ranges::count(items, QString("SELECT: no record"), &Item::text), 3);
            QCOMPARE(std::ranges::count(items, QString("request-7"), &Item::text) % 3, 0);
        }
    }

    void aWorkerHasOneLane()
    {
        for (int workers = 3; workers <= 6; ++workers) {
            Experiment experiment = experimentOf(u"effect-first", {}, workers);
            experiment.workers = workers;
            experiment.sharedRequest = true;
            const Timeline run = LabTest().run(experiment);
            TimelineModel model(&run);
            model.update();
            for (int other = 1; other < workers; ++other) {
                QStringList processIds;
                for (const Sequence::Lane &lane : buildSequence({&model, 0, -1, {0, other}}, StepDetail::OneLine, {}).lanes) {
                    if (lane.role == Sequence::Lane::Role::Worker)
                        processIds << lane.toolTip.section(": ", 1).split(", ");
                }
                QVERIFY(processIds.size() >= 2);
                QCOMPARE(processIds.removeDuplicates(), 0);
            }
        }
    }

    void retriesRepliesAndCallsAreFoldedLast_data()
    {
        QTest::addColumn<QString>("design");
        QTest::addColumn<QString>("killPoint");
        QTest::addColumn<QStringList>("labels");
        QTest::newRow("emails") << "mail-before-commit"
                                << "before-commit" << QStringList{"attempt ", "NEW", "REPLAY", "send", "deleted"};
        QTest::newRow("relay") << "outbox"
                               << "relay-before-mark-sent" << QStringList{"attempt ", "NEW", "REPLAY", "send", "deleted"};
    }
    void retriesRepliesAndCallsAreFoldedLast()
    {
        QFETCH(QString, design);
        QFETCH(QString, killPoint);
        QFETCH(const QStringList, labels);
        Experiment experiment = experimentOf(design, killPoint);
        experiment.script.followUps = {FollowUp::Retry, FollowUp::DeleteRecords, FollowUp::Retry};
        const Timeline run = LabTest().run(experiment);
        TimelineModel model(&run);
        model.update();
        const SceneFont font(QApplication::font());
        const Scene whole = sceneOf(run, {6000, 400});
        QList<int> laterPasses;
        for (const Handling &handling : model.marks().handlings()) {
            if (handling.isRelay && !handling.marks.isEmpty())
                laterPasses << model.marks().marks()[handling.marks.constFirst()].event;
        }
        laterPasses = laterPasses.mid(1);
        bool hasFolded = false, hasScrolled = false;
        for (int width = 300; width <= 2100; width += 150) {
            const Scene scene = layOutTimeline(
                model, font,
                {.size = QSizeF(width, 230), .position = model.eventCount(), .minScale = 1, .overflow = Overflow::FoldOrScroll});
            hasFolded = hasFolded || scene.texts().contains("…");
            hasScrolled = hasScrolled || !scene.scrollArea.isEmpty();
            for (const QString &label : labels)
                QVERIFY2(shapesWith(scene, label).size() == shapesWith(whole, label).size(), qPrintable(label));
            for (const int event : std::as_const(laterPasses))
                QVERIFY(!scene.anchorAt(event + 1)->isFold);
        }
        QVERIFY(hasFolded);
        QVERIFY(hasScrolled);
    }

    void givingUpStaysInTheBandOfItsAttempt()
    {
        Experiment experiment = experimentOf(u"one-commit", "before-reply");
        experiment.policy.tries = 1;
        experiment.script.followUps = {FollowUp::Retry};
        const Timeline run = LabTest().run(experiment);
        const auto gaveUp = std::ranges::find(run.events(), EventKind::ClientGaveUp, &Event::kind) - run.events().begin();
        for (int width = 300; width < 900; width += 10) {
            const QList<SceneAnchor> anchors = sceneOf(run, QSizeF(width, 0)).anchors;
            const auto note = std::ranges::find(anchors, gaveUp, &SceneAnchor::event);
            QVERIFY(note != anchors.end());
            QCOMPARE(note->cursor.y1(), std::prev(note)->cursor.y1());
        }
    }

    void expiredMemoryIsOnTheLaneOfItsWorker()
    {
        Experiment experiment = experimentOf(u"memory-only");
        experiment.script.dropsFirstReply = true;
        experiment.keepSeconds = 3600;
        experiment.retryAfterSeconds = 7200;
        const Timeline run = LabTest().run(experiment);
        TimelineModel model(&run);
        model.update();
        const Sequence sequence = buildSequence({&model}, StepDetail::OneLine, {});
        const auto item = std::ranges::find(sequence.items, QString("keys in the worker’s memory expired"),
                                            &Sequence::Item::text);
        QVERIFY(item != sequence.items.end());
        QCOMPARE(sequence.lanes[item->lane].title, "worker 1");
        QCOMPARE(shapesWith(sceneOf(run), "memory expired").size(), 1);
    }

    void aClearedCacheIsOnTheLaneOfTheServices()
    {
        Experiment experiment = experimentOf(u"cache-after-commit", "before-reply");
        experiment.script.followUps = {FollowUp::DeleteRecords, FollowUp::Retry};
        const Timeline run = LabTest().run(experiment);
        TimelineModel model(&run);
        model.update();
        QList<Mark::Kind> kinds;
        for (const Mark &mark : model.marks().marks()) {
            if (run.events()[mark.event].kind == EventKind::RecordsDeleted)
                kinds << mark.kind;
        }
        QCOMPARE(kinds, QList{Mark::Kind::Service});
        QCOMPARE(shapesWith(sceneOf(run), "cache cleared").size(), 1);
    }

    void everyKillWriteAndLossHasItsMark_data()
    {
        QTest::addColumn<int>("seed");
        Sample sample = Sample::everyNth(5);
        for (int seed = 0; seed < seedCount(100); ++seed)
            sample.newRow(QString::number(seed)) << seed;
    }

    SAMPLED void everyKillWriteAndLossHasItsMark()
    {
        using Kind = Sequence::Item::Kind;
        using Role = Sequence::Lane::Role;
        QFETCH(int, seed);
        const Timeline run = playRandomRun(seed);
        TimelineModel model(&run);
        model.update();
        const Sequence diagram = buildSequence({&model}, StepDetail::OneLine, {{2400, 400}, model.eventCount()});
        QHash<int, bool> hasWritten;
        for (int index = 0; index < run.events().size(); ++index) {
            const Event &event = run.events()[index];
            const auto isOwn = [&](int lane, Role role) {
                const Sequence::Lane own = diagram.lanes.value(lane);
                return lane >= 0 && own.role == role && (role != Role::Worker || own.title.contains("relay") == event.relay);
            };
            const auto has = [&](Kind kind, Role from, std::optional<Role> to = {}) {
                return std::ranges::any_of(diagram.items, [&](const Sequence::Item &item) {
                    return item.source.event == index && item.kind == kind &&
                           (kind == Kind::PowerCut || isOwn(item.lane, from)) && (!to || isOwn(item.target, *to));
                });
            };
            const QByteArray where = QString(QString::number(index) + u' ' + settingsSummary(run.experiment())).toUtf8();
            if (event.kind == EventKind::Killed)
                QVERIFY2(has(event.powerCut ? Kind::PowerCut : Kind::Death, Role::Worker), where);
            if (event.lost)
                QVERIFY2(event.reply ? has(Kind::LostMessage, Role::Worker, Role::Client) : has(Kind::LostMessage, Role::Client),
                         where);
            if (event.kind == EventKind::CallAnswered && event.worker >= 0)
                QVERIFY2(has(Kind::Step, Role::Worker, Role::Service), where);
            const bool isDeletion = event.kind == EventKind::RecordsDeleted;
            const bool clearsCache = isDeletion && event.outside && event.outside->rows.forgotten;
            const bool changesRows = event.changes && !event.changes->rows.isEmpty();
            if (clearsCache)
                QVERIFY2(has(Kind::State, Role::Service), where);
            if (event.cut || event.kind == EventKind::RecordsPurged || (isDeletion && (changesRows || !clearsCache)))
                QVERIFY2(has(Kind::State, Role::Database), where);
            if (event.kind != EventKind::StepDone)
                continue;
            const protocol::StepDone &facts = *event.facts;
            hasWritten[event.worker] |= event.relay ? run.experiment().design.relay[event.step] == Step::MarkSent
                                                    : facts.job || facts.record || facts.message;
            if (!facts.inTransaction && hasWritten.take(event.worker) && facts.error.isEmpty() && !facts.rolledBack)
                QVERIFY2(has(Kind::Step, Role::Worker, Role::Database), where);
        }
    }

    void aKillAfterTheAckAppearsInEachRequest()
    {
        const Timeline run = LabTest().run(experimentOf(u"queue-done-first", "before-commit", 3));
        for (const int request : {-1, 0, 1, 2})
            QCOMPARE(shapesWith(sceneOf(run, {2400, 400}, request), "killed").size(), 1);
    }

    void aRepeatedWriteHasItsArrow()
    {
        QCOMPARE(shapesWith(sceneOf(LabTest().run(experimentOf(u"set-value", "before-reply"))), "same value").size(), 1);
    }

    void killAndRetryAreLabelledAtEveryWidth()
    {
        WrittenRun story;
        story.handle(0, 0, true);
        story.handle(0, 1, false, 2);
        for (const int width : {480, 800, 1600}) {
            const QString all = sceneOf(story.timeline(), QSizeF(width, 400)).texts().join(u'|');
            for (const char *label : {"worker 1, 2", "BEGIN", "SELECT", "INSERT", "killed", "no reply", "timeout", "attempt 2",
                                      "COMMIT", "NEW: job 1", "2 rows never committed", "1 job, 1 record"})
                QVERIFY2(all.contains(label), qPrintable(QStringLiteral("%1 is not in %2").arg(label, all)));
        }
    }

    void duplicateIsRedAndItsCauseIsMarked()
    {
        const Scene scene = sceneOf(LabTest().run(experimentOf(u"effect-first", "before-insert-record")));
        QCOMPARE(tonesOf(scene, "SELECT"), (QList{Tone::Plain, Tone::Bad}));
        QCOMPARE(tonesOf(scene, "INSERT jobs: duplicate"), QList{Tone::Bad});
        QCOMPARE(tonesOf(scene, "2 jobs"), (QList{Tone::Bad, Tone::Bad}));
        QCOMPARE(tonesOf(scene, "NEW: job 2"), QList{Tone::Bad});
    }

    /// At every position, what has happened looks as it did in the live run.
    void aRewoundSceneShowsNothingFromLater_data()
    {
        QTest::addColumn<Experiment>("experiment");
        Experiment race = experimentOf(u"lookup-outside-no-key", {}, 2);
        race.sharedRequest = true;
        QTest::newRow("sequence diagram") << race;
        QTest::newRow("rows") << experimentOf(u"effect-first", "before-insert-record", 3);
    }
    void aRewoundSceneShowsNothingFromLater()
    {
        QFETCH(Experiment, experiment);
        const Timeline whole = LabTest().run(experiment);
        const SceneFont font(QApplication::font());
        const auto redTexts = [&font](const Timeline &timeline, qsizetype position) {
            TimelineModel model(&timeline);
            model.update();
            QStringList texts;
            for (const SceneShape &shape : layOutTimeline(model, font, {QSizeF(4000, 600), position}).shapes) {
                if (shape.tone == Tone::Bad && shape.source.event < position)
                    texts << shape.text;
            }
            return texts;
        };
        for (qsizetype position = 1; position < whole.events().size(); ++position)
            QCOMPARE(redTexts(whole, position), redTexts(whole.until(position), position));
        QVERIFY(!redTexts(whole, whole.events().size()).isEmpty());
    }

    void aPowerCutComesBeforeARetryByHand()
    {
        LabTest lab;
        Experiment experiment = experimentOf(u"one-commit", "after-reply", 3);
        experiment.fault.kind = Fault::Kind::PowerCut;
        Run run(experiment, lab.file(), lab.pool());
        run.start();
        LabTest::settle(run);
        run.askAgain(experiment.request);
        LabTest::settle(run);
        const Scene scene = sceneOf(run.timeline(), {4000, 400}, 0);
        const QList<SceneShape> cuts = shapesWith(scene, "power cut"), retries = shapesWith(scene, "attempt 2");
        QVERIFY2(!cuts.isEmpty() && !retries.isEmpty(), qPrintable(scene.texts().join(u'|')));
        QVERIFY(cuts.constFirst().rect.left() < retries.constFirst().rect.left());
    }

    void aRepairedRequestIsNotShownAsOnce()
    {
        LabTest lab;
        Run run(experimentOf(u"payment-no-key", "before-commit", 3), lab.file(), lab.pool());
        run.start();
        LabTest::settle(run);
        run.reconcile();
        LabTest::settle(run);
        const QString texts = sceneOf(run.timeline()).texts().join(u'|');
        QVERIFY2(texts.count("↩|") == 4 && texts.contains("repaired later") && !texts.contains("once"), qPrintable(texts));
    }

    void bothLookupsOfARaceAreMarked()
    {
        Experiment race = experimentOf(u"lookup-outside-no-key", {}, 2);
        race.sharedRequest = true;
        const Scene scene = sceneOf(LabTest().run(race));
        QCOMPARE(tonesOf(scene, "SELECT: no record"), (QList{Tone::Bad, Tone::Bad}));
        QCOMPARE(tonesOf(scene, "duplicate"), QList{Tone::Bad});
        QCOMPARE(tonesOf(scene, "NEW: job 2"), QList{Tone::Bad});
    }

    void staleWriteIsMarked()
    {
        Experiment experiment = experimentOf(u"set-value");
        experiment.requestsEach = 2;
        experiment.policy = {};
        experiment.firstTryDelayMs = 5'000;
        QCOMPARE(tonesOf(sceneOf(LabTest().run(experiment)), "REPLACE"), (QList{Tone::Plain, Tone::Plain, Tone::Bad}));
    }

    void externalEffectIsOutsideTheTransaction()
    {
        const Scene scene = sceneOf(LabTest().run(experimentOf(u"mail-before-commit", "before-commit")));
        const QList<SceneShape> emails = shapesWith(scene, " sent");
        QCOMPARE(tonesOf(scene, " sent"), (QList{Tone::Good, Tone::Bad}));
        QCOMPARE(shapesWith(scene, "(external)").size(), 1);
        for (const SceneShape &shape : scene.shapes) {
            if (shape.kind == SceneShape::Kind::Frame && shape.tone == Tone::Transaction)
                QVERIFY(shape.rect.bottom() < emails.constFirst().rect.top());
        }
    }

    void queueDesignsUseQueueTerms()
    {
        LabTest lab;
        const QStringList texts = sceneOf(lab.run(experimentOf(u"queue-done-last", "after-commit"))).texts();
        for (const char *label : {"queue", "delivery", "no ack", "redelivery", "ack"})
            QVERIFY2(texts.contains(label), label);
        const Scene lost = sceneOf(lab.run(experimentOf(u"queue-done-first", "before-commit")));
        QVERIFY(lost.texts().contains("has its ack, no automatic redelivery"));
        QCOMPARE(tonesOf(lost, "never committed"), QList{Tone::Bad});
    }

    void commitSaysWhetherItWasSynced_data()
    {
        QTest::addColumn<Journal>("journal");
        QTest::addColumn<Synchronous>("level");
        QTest::addColumn<QString>("label");
        QTest::newRow("DELETE OFF") << Journal::Delete << Synchronous::Off << "write, no fsync";
        QTest::newRow("DELETE FULL") << Journal::Delete << Synchronous::Full << "last fsync missing";
        QTest::newRow("DELETE EXTRA") << Journal::Delete << Synchronous::Extra << "write, fsync";
        QTest::newRow("WAL NORMAL") << Journal::Wal << Synchronous::Normal << "write, no fsync";
        QTest::newRow("WAL FULL") << Journal::Wal << Synchronous::Full << "write, fsync";
    }
    void commitSaysWhetherItWasSynced()
    {
        QFETCH(Journal, journal);
        QFETCH(Synchronous, level);
        QFETCH(QString, label);
        const Tone tone = label == "write, fsync" ? Tone::Good : label == "write, no fsync" ? Tone::Warn : Tone::Bad;
        Experiment experiment = experimentOf(u"one-commit", "after-reply");
        experiment.file = {journal, level};
        for (const bool cutsPower : {false, true}) { // The commit comes before the fault, so it must look the same.
            experiment.fault.setCutsPower(cutsPower);
            const Scene scene = sceneOf(LabTest().run(experiment));
            const bool isOnTheCut = label == "last fsync missing";
            QCOMPARE(tonesOf(scene, "fsync"), isOnTheCut && !cutsPower ? QList<Tone>() : QList{tone});
            QCOMPARE(scene.texts().contains(isOnTheCut ? "power cut (simulated): " + label : label), !isOnTheCut || cutsPower);
            QCOMPARE(tonesOf(scene, "1 job, 1 record").value(0), tone == Tone::Warn ? Tone::Warn : Tone::Good);
        }
    }

    void expiredRecordIsDeletedAfterThePauseAndBeforeTheRetry()
    {
        Experiment experiment = experimentOf(u"one-commit", "after-commit");
        experiment.keepSeconds = 3600;
        experiment.retryAfterSeconds = 7200;
        const Scene scene = sceneOf(LabTest().run(experiment));
        const auto rectOf = [&scene](const QString &text) { return shapesWith(scene, text).value(0).rect; };
        const QRectF pause = rectOf("2 h later"), deletion = rectOf("old records deleted; now 1 job, 0 records");
        QVERIFY(pause.isValid() && deletion.isValid());
        QVERIFY(rectOf("timeout").right() < pause.left() && pause.left() < deletion.left());
        for (const SceneShape &shape : scene.shapes)
            QVERIFY2(shape.source.tryNo < 2 || shape.bounds().left() >= deletion.right(), qPrintable(shape.text));
    }

    void eachMoveOfTheClockIsDrawn()
    {
        WrittenRun story;
        story.handle(0, 0);
        Timeline timeline = story.timeline();
        for (const qint64 ms : {86'400'000, -3'600'000}) {
            Event moved;
            moved.kind = EventKind::ClockMoved;
            moved.ms = ms;
            timeline.append(moved);
        }
        QCOMPARE(sceneOf(timeline).texts().filter("clock"), (QStringList{"clock forward 24 h", "clock back 1 h"}));
    }

    void powerCutLosesAnAcknowledgedCommit()
    {
        Experiment experiment = experimentOf(u"one-commit", "after-reply");
        experiment.fault.kind = Fault::Kind::PowerCut;
        experiment.file = {Journal::Wal, Synchronous::Normal};
        const Scene scene = sceneOf(LabTest().run(experiment), {900, 250});
        QCOMPARE(tonesOf(scene, "write, no fsync"), QList{Tone::Warn});
        QCOMPARE(tonesOf(scene, "power cut (simulated)"), QList{Tone::Bad});
        QCOMPARE(tonesOf(scene, "0 jobs, 0 records"), QList{Tone::Bad});
        QVERIFY(scene.texts().contains("has its reply, no automatic retry") && !scene.texts().contains("killed"));
    }

    void aReplyThatIsLostInAKillIsCalledLost()
    {
        LabTest lab;
        Experiment experiment = experimentOf(u"one-commit", "after-reply");
        setClientsWithDefaults(experiment, 3, ClientMode::DifferentRequests);
        const Timeline run = lab.run(experiment);
        const auto kill = std::ranges::find(run.events(), EventKind::Killed, &Event::kind);
        QVERIFY(kill != run.events().end());
        TimelineModel model(&run);
        model.update();
        const int position = int(kill - run.events().begin()) + 1;
        const Moment now = run.at(position);
        QCOMPARE(clientStatusAt(model, position, now, requestCells(now), kill->client).text, "reply lost");
    }

    void powerCutStopsEveryWorkerAndLosesQueuedRequests()
    {
        LabTest lab;
        Experiment experiment = experimentOf(u"one-commit", "before-commit", 2);
        experiment.fault.kind = Fault::Kind::PowerCut;
        QCOMPARE(shapesWith(sceneOf(lab.run(experiment)), "no reply").size(), 2);
        experiment.workers = 1;
        const Scene queued = sceneOf(lab.run(experiment));
        QCOMPARE(shapesWith(queued, "no reply").size(), 1);
        QCOMPARE(shapesWith(queued, "request lost").size(), 1);
        experiment.clients = 3;
        const Timeline three = lab.run(experiment);
        for (const int request : {0, 1, 2})
            QCOMPARE(shapesWith(sceneOf(three, {2400, 400}, request), "power cut (simulated)").size(), 1);
    }

    void discardedRowsAreThoseThatACommitAdds()
    {
        LabTest lab;
        for (const Design &design : builtInDesigns()) {
            if (!design.steps.contains(Step::Commit))
                continue;
            const Timeline timeline = lab.run(experimentOf(design.id, "before-commit"));
            const auto kill = std::ranges::find(timeline.events(), EventKind::Killed, &Event::kind);
            const WorkerStatus worker = timeline.at(kill - timeline.events().begin()).workers()[kill->worker];
            const qsizetype rows = worker.ghostJobs.size() + worker.ghostRecords.size() + worker.ghostMessages.size();
            const QString label = shapesWith(sceneOf(timeline), "never committed").value(0).text;
            QVERIFY2(label.startsWith(QString::number(rows)), qPrintable(design.id + ": " + label));
        }
    }

    void lostReplyDoesNotReachTheClient()
    {
        LabTest lab;
        for (const bool messages : {false, true}) {
            Experiment experiment = experimentOf(u"one-commit", "after-reply");
            experiment.messages = messages;
            const Scene scene = sceneOf(lab.run(experiment));
            QCOMPARE(tonesOf(scene, "reply lost"), QList{Tone::Bad});
            const auto isReply = [](const SceneShape &shape) {
                return shape.kind == SceneShape::Kind::Arrow && shape.line.dy() < 0;
            };
            QCOMPARE(std::ranges::count_if(scene.shapes, isReply), 1); // Only the retry's.
        }
    }

    void delayedRequestArrivesAfterItsRetry()
    {
        Experiment experiment = experimentOf(u"one-commit", {}, 2);
        experiment.sharedRequest = true;
        experiment.policy = {3, 20'000, 5'000};
        experiment.firstTryDelayMs = 50'000;
        const Scene scene = sceneOf(LabTest().run(experiment), {4000, 400});
        QVERIFY(scene.texts().contains("client 2"));
        const QList<SceneShape> firstAttempts = shapesWith(scene, "request-7"), retries = shapesWith(scene, "attempt 2");
        QCOMPARE(firstAttempts.size(), 4); // Each is labelled where it leaves and where it arrives.
        QVERIFY(firstAttempts[1].rect.left() < retries.constFirst().rect.left());
        QVERIFY(firstAttempts[2].rect.left() > retries.constLast().rect.left());
    }

    void aFewRequestsShowTheOneThatWentWrong()
    {
        Experiment experiment = experimentOf(u"effect-first", "before-insert-record", 10);
        experiment.fault.target = FaultTarget::onlyRequest(2);
        const Timeline timeline = LabTest().run(experiment);
        const Scene scene = sceneOf(timeline, {900, 250});
        QCOMPARE(scene.requestBelowCells, 1);
        QCOMPARE(std::ranges::count_if(scene.shapes, [](const SceneShape &shape) { return shape.source.row >= 0; }), 10);
        QVERIFY(scene.texts().contains("client 2: request-7: ×2 duplicate") && scene.texts().contains("killed"));
        QVERIFY(!sceneOf(timeline, {900, 250}, 4).texts().contains("killed"));
        const Scene opened = sceneOf(timeline, {2400, 400}, 1);
        QVERIFY(opened.texts().contains("client 2") && !opened.texts().contains("client 1"));
        QCOMPARE(shapesWith(opened, "killed").size(), 1);
        QCOMPARE(tonesOf(opened, "INSERT jobs: duplicate"), QList{Tone::Bad});
    }

    void aLargeRaceIsOneCellAndDrawsTwoClients()
    {
        Experiment experiment = experimentOf(u"lookup-outside-no-key", {}, 6);
        experiment.sharedRequest = true;
        const Scene scene = sceneOf(LabTest().run(experiment));
        QCOMPARE(std::ranges::count_if(scene.shapes, [](const SceneShape &shape) { return shape.source.row >= 0; }), 1);
        QCOMPARE(scene.texts().filter(QRegularExpression("^client \\d$")).size(), 2);
        QVERIFY(scene.texts().contains("2 of the 6 clients are drawn") && !shapesWith(scene, "INSERT jobs: duplicate").isEmpty());
        QVERIFY(scene.texts().contains("copies (duplicated)"));
        QVERIFY(shapesWith(scene, "total:").isEmpty()); // With two workers, the hidden clients find the record.
        experiment.workers = 6;
        QCOMPARE(tonesOf(sceneOf(LabTest().run(experiment)), "total: 6 jobs, 6 records"), QList{Tone::Bad});
    }

    void aRequestDoesNotShowWhatHappenedToOthers()
    {
        Experiment experiment = experimentOf(u"mail-after-commit", {}, 3);
        experiment.service = ServiceFate::DiesBeforeStoring;
        const Timeline crash = LabTest().run(experiment);
        const auto kills = [&crash](int request) { return shapesWith(sceneOf(crash, {2400, 400}, request), "killed").size(); };
        QCOMPARE((QList{kills(0), kills(1), kills(2)}), (QList<qsizetype>{1, 0, 0}));

        experiment = experimentOf(u"one-commit", "after-reply", 3);
        experiment.fault = {Fault::Kind::PowerCut, experiment.fault.place, FaultTarget::onlyRequest(3)};
        const Timeline cut = LabTest().run(experiment);
        QCOMPARE(tonesOf(sceneOf(cut, {2400, 400}, 0), "1 job, 1 record"), (QList{Tone::Good, Tone::Plain}));
        QCOMPARE(tonesOf(sceneOf(cut, {2400, 400}, 2), "0 jobs, 0 records"), QList{Tone::Bad});
    }

    void aDelayedRequestIsNotSaidToBeQueued()
    {
        Experiment experiment = experimentOf(u"one-commit", "before-begin", 3);
        experiment.firstTryDelayMs = 1000;
        const Timeline run = LabTest().run(experiment);
        TimelineModel model(&run);
        model.update();
        const SceneFont font(QApplication::font());
        QString texts;
        for (qsizetype position = 1; position < run.events().size(); ++position)
            texts += layOutTimeline(model, font, {{1200, 400}, position}).texts().join(u'|');
        const auto received = std::ranges::find(run.events(), EventKind::RequestReceived, &Event::kind) - run.events().begin();
        QVERIFY(!layOutTimeline(model, font, {{1200, 400}, received + 1}).texts().contains("idle"));
        QVERIFY(texts.contains("client 3: delayed") && texts.contains("about to retry") && !texts.contains("retry in 0"));
    }

    void anOpenedRequestCountsOnlyItsOwnRows()
    {
        const auto countsIn = [](const Experiment &experiment, int row) {
            return sceneOf(LabTest().run(experiment), {2400, 400}, row).texts().filter(QRegularExpression("\\d jobs?, "));
        };
        QCOMPARE(countsIn(experimentOf(u"effect-first", "before-insert-record", 3), 2),
                 (QStringList{"1 job, 0 records", "2 jobs, 0 records", "2 jobs, 1 record"}));
        Experiment cut = experimentOf(u"one-commit", "after-reply", 3);
        cut.fault.kind = Fault::Kind::PowerCut;
        cut.file.synchronous = Synchronous::Extra;
        const QStringList counts = countsIn(cut, 2);
        QVERIFY(!counts.isEmpty());
        QVERIFY2(counts.constFirst().endsWith("0 jobs, 0 records") && counts.constLast() == "1 job, 1 record",
                 qPrintable(counts.join('|')));
    }

    void theGridOfManyRequestsMatchesTheRun()
    {
        Experiment experiment = experimentOf(u"effect-first", "before-insert-record", 24);
        experiment.requestsEach = 2;
        const Timeline timeline = LabTest().run(experiment);
        QCOMPARE(timeline.latest().assessment().count(Verdict::Duplicate), 24);
        const QStringList texts = sceneOf(timeline, {900, 250}).texts();
        for (const char *label : {"24 duplicated", "requests: 48, kills: 24", "kill every first attempt, before INSERT requests"})
            QVERIFY2(texts.contains(QString::fromUtf8(label)), qPrintable(texts.join(u'|')));
    }

    void growsTheSameWayAsItIsMadeAtOnce()
    {
        for (const int clients : {2, 3}) {
            WrittenRun story(clients);
            for (int i = 0; i < 6; ++i)
                story.handle(i % clients, i / 3, i % 3 == 2, i / clients + 1);
            Timeline growing;
            growing.start(story.timeline().experiment());
            TimelineModel model(&growing);
            const SceneFont font(QApplication::font());
            Scene scene;
            for (const Event &event : story.timeline().events()) {
                growing.append(event);
                model.update();
                scene = layOutTimeline(model, font, {{900, 400}, model.eventCount()});
                QCOMPARE(faultOf(scene, font, {900, 400}), QString());
            }
            QCOMPARE(scene.texts(), sceneOf(story.timeline(), {900, 400}).texts());
        }
    }

    void aFoldedRunKeepsItsLastState()
    {
        WrittenRun story;
        for (int attempt = 1; attempt <= 6; ++attempt)
            story.handle(0, 0, false, attempt);
        const QString lastState = sceneOf(story.timeline(), {600, 0}).texts().filter(" jobs, ").constLast();
        for (int width = 300; width < 700; width += 50) {
            const QStringList texts = sceneOf(story.timeline(), QSizeF(width, 130)).texts();
            QVERIFY2(texts.contains("…") && texts.contains(lastState), qPrintable(texts.join(u'|')));
        }
    }

    void longRunIsFoldedOnScreenAndWholeInAFigure()
    {
        WrittenRun story;
        for (int i = 0; i < 40; ++i)
            story.handle(0, i / 4, i % 4 == 3, i + 1);
        QCOMPARE(shapesWith(sceneOf(story.timeline(), {600, 0}), "killed").size(), 10);
        TimelineModel model(&story.timeline());
        model.update();
        for (const qreal scale : {0.8, 1.0, 2.0}) {
            const SceneFont font(scaledFont(QApplication::font(), scale));
            for (const qsizetype position : {2, model.eventCount() / 2, model.eventCount()}) {
                const Scene scene = layOutTimeline(model, font, {{640, 230}, position});
                QCOMPARE(faultOf(scene, font, {640, 230}), QString());
                QVERIFY(!shapesWith(scene, "…").isEmpty());
            }
        }
    }
};

RETRYLAB_TEST(TestTimelineLayout)
#include "tst_timelinelayout.moc"

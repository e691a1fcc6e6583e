// Runs as files: what was kept is what is seen again.
#include "export/runfile/runfile.h"
#include "export/runfile/runjson.h"
#include "narration/headline.h"
#include "narration/why.h"
#include "support/answerfirst.h"
#include "support/labtest.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

using namespace retrylab;

namespace {

/// All that is said of a moment, and its rows.
QStringList toldAt(const Timeline &timeline, qsizetype position)
{
    const Moment moment = timeline.at(position);
    QStringList told{headlineOf(moment).text, headlineOf(moment).detail};
    told << explain(moment).paragraphs;
    if (position > 0)
        told << fieldsOf(timeline.events()[position - 1]);
    for (const Moment::Job &job : moment.jobs())
        told << QStringLiteral("%1 %2 %3").arg(job.row.id).arg(job.row.payload).arg(job.origin.worker);
    for (const Moment::Record &record : moment.records())
        told << QStringLiteral("%1 %2 %3").arg(record.row.rid).arg(record.row.storedAt).arg(record.origin.pid);
    return told;
}

Timeline timelineOf(const Recording &recording)
{
    Timeline timeline;
    timeline.start(recording.experiment);
    for (const Event &event : recording.events)
        timeline.append(event);
    return timeline;
}

/// The writer would turn a run without events into a text slide, so the JSON is edited instead.
QByteArray withoutEvents(const QByteArray &file)
{
    const QByteArray json = runsToJson(*readRuns(file, {}), maxRunFileBytes).value();
    QJsonObject run = QJsonDocument::fromJson(json)["runs"][0].toObject();
    run["events"] = QJsonArray();
    const QByteArray edited = QJsonDocument(QJsonObject{{"runs", QJsonArray{run}}}).toJson();
    QByteArray bytes = file.first(file.indexOf('\n') + 1);
    QDataStream out(&bytes, QIODevice::Append);
    out << qCompress(edited);
    return bytes;
}

} // namespace

class TestRunFile : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void everyDesignAtEveryMoment_data()
    {
        QTest::addColumn<QString>("design");
        for (const Design &design : builtInDesigns() + designsThatAnswerFirst())
            QTest::addRow("%s", qPrintable(design.id)) << design.id;
    }

    /// Killed in its middle, asked again, and read back: every moment tells the same.
    void everyDesignAtEveryMoment()
    {
        QFETCH(QString, design);
        LabTest lab;
        Experiment experiment = LabTest::experiment(design);
        experiment.fault.place = FaultPlace::beforeStep(int(experiment.design.steps.size()) / 2);
        const Timeline ran = lab.run(experiment);
        const Recording recording{ran.experiment(), lab.file(), ran.events()};
        const QByteArray bytes = writeRuns({{recording, QStringLiteral("Look at \"jobs\" <b>한글</b> 🙂")}});
        const auto read = readRuns(bytes, QStringLiteral("x"));
        QVERIFY2(read, read ? "" : qPrintable(read.error().text()));
        QCOMPARE(read->size(), 1);
        const SavedRun &kept = read->constFirst();
        QCOMPARE(kept.words, "Look at \"jobs\" <b>한글</b> 🙂");
        QCOMPARE(kept.recording.file, "lab.sqlite"); // Not the folder.
        QCOMPARE(kept.recording.experiment, experiment);
        const Timeline again = timelineOf(kept.recording);
        QCOMPARE(again.events().size(), ran.events().size());
        for (qsizetype i = 0; i <= ran.events().size(); ++i)
            QCOMPARE(toldAt(again, i), toldAt(ran, i));
        QCOMPARE(writeRuns(*read), bytes); // So that nothing of it is lost.
    }

    /// A file that somebody has: it was written by the first version that keeps runs.
    void firstFormat()
    {
        const auto runs = loadRuns(QStringLiteral(RETRYLAB_SOURCE_DIR "/tests/support/runs-of-format-1.retrylab"));
        QVERIFY2(runs, runs ? "" : qPrintable(runs.error().text()));
        QStringList ends;
        for (const SavedRun &run : *runs)
            ends << killPointId(run.recording.experiment.design, *run.recording.experiment.fault.place.step()) + u' ' +
                        verdictId(endOf(run.recording).verdict());
        QCOMPARE(ends, (QStringList{"before-look-up once", "before-insert-job once", "before-insert-record duplicate",
                                    "before-reply once", "after-reply once"}));
    }

    /// Version 1 stored a power cut that preceded the run in the experiment.
    void earlierPowerCutBecomesTheCaption()
    {
        const auto runs = loadRuns(QStringLiteral(RETRYLAB_SOURCE_DIR "/tests/support/runs-of-format-1.retrylab"));
        QVERIFY(runs);
        const auto withCut = [](const SavedRun &run, const QByteArray &cut) {
            return runsFromJson(
                runsToJson({run}, maxRunFileBytes)->replace(R"("experiment":{)", R"("experiment":{"powerCut":)" + cut + ','), 1);
        };
        const QByteArray cut = R"({"afterOps":7,"ops":20,"acknowledged":1,"request":1,"story":"A story."})";
        SavedRun unreadable = runs->constFirst(); // The cut left nothing that SQLite could open.
        unreadable.recording.events.clear();
        for (const EventKind kind : {EventKind::RunStarted, EventKind::Failed}) {
            Event &event = unreadable.recording.events.emplaceBack();
            event.kind = kind;
            event.error = Error{ErrorCode::NotADatabase, "lab.sqlite", {}};
        }
        QCOMPARE(endOf(unreadable.recording).verdict(), Verdict::Corrupt);
        for (SavedRun run : *runs + QList{unreadable}) {
            run.words = "Mine.";
            const auto converted = withCut(run, cut);
            QVERIFY2(converted, converted ? "" : qPrintable(converted.error().text()));
            run.words += " This run follows a simulated power cut after file operation 7 of 20. Commits acknowledged before the "
                         "cut: 1. A story.";
            QCOMPARE(converted->constFirst().words, run.words);
            QCOMPARE(converted->constFirst().recording.experiment, run.recording.experiment);
            QCOMPARE(writeRuns(*converted), writeRuns({run}));
        }
        QVERIFY(!withCut(unreadable, R"({"ops":"many"})"));
    }

    void aKillWithoutAStepHasNoKillPoint()
    {
        for (const bool isRelay : {false, true}) {
            Experiment experiment = killedWhere(LabTest::experiment(u"outbox"), 1, -1, isRelay);
            Recording run{experiment, "lab.sqlite", LabTest().run(experiment).events()};
            const auto kill = std::ranges::find(run.events, EventKind::Killed, &Event::kind);
            QVERIFY(kill != run.events.end());
            kill->step = -1;
            QCOMPARE(nameOf(run), experiment.design.title());
            QCOMPARE(killLabel(killedWhere(experiment, -1, -1, isRelay)), QString());
        }
    }

    void selectionAndComparisonAreSaved()
    {
        const auto old = loadRuns(QStringLiteral(RETRYLAB_SOURCE_DIR "/tests/support/runs-of-format-1.retrylab"));
        QVERIFY(old);
        SavedRun selected = old->at(0), pair = old->at(1);
        QVERIFY(!pair.comparedRun);
        selected.options.emplace();
        QCOMPARE(readRuns(writeRuns({selected}), {})->at(0).options->request, -1);

        selected.options->request = 0;
        pair.comparedRun = old->at(2).recording;
        pair.comparedRun->file = "/private/lab.sqlite";
        const auto bytes = runFileData({pair, selected}, {});
        QVERIFY(bytes);
        const auto read = readRuns(*bytes, {});
        QVERIFY(read && read->size() == 2 && read->at(0).comparedRun && !read->at(1).comparedRun);
        QCOMPARE(read->at(0).comparedRun->file, "lab.sqlite");
        QCOMPARE(endOf(*read->at(0).comparedRun).verdict(), Verdict::Duplicate);
        QCOMPARE(read->at(1).options->request, 0);
        QCOMPARE(writeRuns(*read), *bytes);

        // The second run is missing, is a text slide, or begins another comparison.
        for (const QList<SavedRun> &rest : {QList<SavedRun>(), QList{SavedRun()}, QList{pair}}) {
            QByteArray json = runsToJson(QList{selected} + rest, maxRunFileBytes).value();
            QVERIFY(!runsFromJson(json.replace(R"({"runs":[{)", R"({"runs":[{"comparedWithNext":true,)")));
        }
    }

    SLOW void manyEventsAreSmall()
    {
        LabTest lab;
        Experiment experiment = LabTest::experiment();
        experiment.clients = 40;
        experiment.requestsEach = 16;
        const Timeline ran = lab.run(experiment);
        QVERIFY2(ran.events().size() >= 10'000, qPrintable(QString::number(ran.events().size())));
        const QByteArray bytes = writeRuns({{{experiment, lab.file(), ran.events()}}});
        QVERIFY2(bytes.size() < 1'000'000, qPrintable(QString::number(bytes.size())));
        QVERIFY(readRuns(bytes, {}));
    }

    void whatIsNoRunIsRefused_data()
    {
        LabTest lab;
        const Timeline ran = lab.run(LabTest::experiment());
        const Recording recording{ran.experiment(), lab.file(), ran.events()};
        const auto with = [&recording](const auto &spoil) {
            Recording spoilt = recording;
            spoil(spoilt);
            return writeRuns({{spoilt}});
        };
        const QByteArray good = with([](Recording &) {});
        const QByteArray header = "retrylab-runs " + QByteArray::number(runFileVersion);
        QVERIFY(good.startsWith(header + '\n') && readRuns(good, {}));
        QTest::addColumn<QByteArray>("bytes");
        QTest::newRow("nothing") << QByteArray();
        QTest::newRow("something else") << QByteArray("SQLite format 3");
        QTest::newRow("a newer version") << QByteArray(good).replace(header,
                                                                     "retrylab-runs " + QByteArray::number(runFileVersion + 1));
        QTest::newRow("no version") << QByteArray(good).replace(header, "retrylab-runs x");
        QTest::newRow("the half of it") << good.first(good.size() / 2);
        QTest::newRow("another byte in the middle") << QByteArray(good).replace(good.size() / 2, 1, "~~");
        QTest::newRow("no runs") << writeRuns({});
        QTest::newRow("a run of nothing") << withoutEvents(good);
        QTest::newRow("a worker that cannot be") << with([](Recording &r) { r.events[4].worker = 2'000'000'000; });
        QTest::newRow("a client that is not there") << with([](Recording &r) { r.events[1].client = 1; });
        QTest::newRow("a reply without words") << with([](Recording &r) {
            for (Event &event : r.events)
                event.reply = {};
        });
        QTest::newRow("a step too far") << with([](Recording &r) {
            for (Event &event : r.events)
                event.step = 100;
        });
        QTest::newRow("an experiment that cannot run") << with([](Recording &r) { r.experiment.design.steps.removeLast(); });
    }

    void whatIsNoRunIsRefused()
    {
        QFETCH(QByteArray, bytes);
        const auto read = readRuns(bytes, QStringLiteral("x.runs"));
        QVERIFY(!read);
        QVERIFY(read.error().text().contains("x.runs"));
    }
};

RETRYLAB_TEST(TestRunFile)
#include "tst_runfile.moc"

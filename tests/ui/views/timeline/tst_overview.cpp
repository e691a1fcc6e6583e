#include "export/blocks/figureblock.h"
#include "model/experiment/clientmode.h"
#include "support/i18n/contexts.h"
#include "support/i18n/language.h"
#include "support/labtest.h"
#include "ui/views/timeline/scenechecks.h"
#include "ui/views/timeline/writtenrun.h"
#include "views/timeline/clientstatus.h"
#include "views/timeline/model/timelinemodel.h"
#include "views/timeline/runpicture.h"
#include "views/timeline/scenepainter.h"
#include "views/timeline/trafficscene.h"

#include <QApplication>
#include <QDir>
#include <QPainter>

using namespace retrylab;

/// The pictures of runs with several requests: that of traffic, and the cells above the trace of one request. To look at them,
/// set RETRYLAB_PICTURES to a folder.
class TestOverview : public QObject
{
    Q_OBJECT

    struct Canvas
    {
        const char *name;
        QSizeF size;
    };
    static constexpr Canvas kCanvases[] = {
        {"1024", {628, 218}}, {"1366", {888, 238}}, {"1920", {1300, 420}}, {"page", {594, 0}}, {"column", {400, 0}}};

    static Experiment experimentOf(QStringView design, const std::optional<QString> &killPoint, int clients)
    {
        Experiment experiment = LabTest::experiment(design, killPoint);
        experiment.clients = clients;
        return experiment;
    }

    /// Each client's first attempt is killed late in the design.
    static Experiment crowdOf(const Design &design, int clients)
    {
        Experiment experiment = experimentOf(design.id, {}, clients);
        experiment.policy = {.jitter = 50};
        if (clients == 200) // Starting 200 replacement workers for each design would take minutes.
            experiment.file = {Journal::Wal, Synchronous::Off};
        else
            experiment.fault.place = FaultPlace::beforeStep(int(design.steps.size()) - (design.steps.size() > 3 ? 2 : 1));
        return experiment;
    }

    static Scene overviewOf(const Timeline &timeline, int request = -1, qsizetype position = RunTrace::end)
    {
        constexpr QSizeF size(900, 250);
        TimelineModel model(&timeline);
        model.update();
        const SceneFont font(QApplication::font());
        Scene scene = RunPicture{.model = &model, .position = position, .selectedRequest = request}.overview(font, {size});
        if (const QString fault = faultOf(scene, font, size); !fault.isEmpty())
            QTest::qFail(qPrintable(fault), __FILE__, __LINE__);
        return scene;
    }

    /// The rows of the trace that the overview opens for this request.
    static QStringList rowsOf(const Timeline &timeline, int request = -1)
    {
        TimelineModel model(&timeline);
        model.update();
        QStringList texts;
        for (const TraceRow &row : RunPicture{.model = &model, .selectedRequest = request}.trace().rows)
            texts << row.text(RunTrace::end);
        return texts;
    }

    static QStringList rowCountsOf(const Timeline &timeline, int request)
    {
        QStringList counts;
        for (const QString &row : rowsOf(timeline, request).filter(QRegularExpression("→ \\d+ jobs?, ")))
            counts << row.section("→ ", 1);
        return counts;
    }

    static QString missingCell(const Scene &scene, const RunPicture &picture)
    {
        const bool mergesCells = !picture.hasTrace() && !scene.texts().contains(TimelineText::tr("One cell per request."));
        for (int row = 0; row < picture.model->requests().rows().size() && picture.hasOverview() && !mergesCells; ++row) {
            if (std::ranges::none_of(scene.shapes, [row](const SceneShape &shape) { return shape.source.row == row; }))
                return QStringLiteral("no shape for request %1").arg(row);
        }
        return {};
    }

    static void savePicture(const Scene &scene, const SceneFont &font, QSizeF size, const QString &name)
    {
        const QString folder = qEnvironmentVariable("RETRYLAB_PICTURES");
        if (folder.isEmpty())
            return;
        const bool isKorean = name.contains("-ko-");
        const QPalette palette = schemePalette(name.endsWith("column") ? Scheme::Print : isKorean ? Scheme::Dark : Scheme::Light);
        QImage image(size.expandedTo(scene.pixelSize()).toSize(), QImage::Format_RGB32);
        image.fill(colorsOf(palette).base);
        QPainter painter(&image);
        paintScene(painter, scene, font, colorsOf(palette));
        image.save(QDir(folder).filePath(name + ".png"), nullptr, 90);
    }

    std::unique_ptr<LabTest> m_lab;

private Q_SLOTS:
    void initTestCase() { m_lab = std::make_unique<LabTest>(); }
    void cleanupTestCase() { m_lab.reset(); }
    void cleanup() { Language::use("en"); }

    void everyDesignFits_data()
    {
        QTest::addColumn<QString>("id");
        QTest::addColumn<int>("clients");
        Sample sample = Sample::everyNth(11);
        for (const Design &design : builtInDesigns()) {
            for (const int clients : {3, 10, 200})
                sample.newRow(QString::asprintf("%s-%d", qPrintable(design.id), clients)) << design.id << clients;
        }
    }

    SLOW EXHAUSTIVE void everyDesignFits()
    {
        QFETCH(QString, id);
        QFETCH(int, clients);
        const Timeline timeline = m_lab->run(crowdOf(*findDesign(id), clients));
        TimelineModel model(&timeline);
        model.update();
        const RunPicture all{.model = &model}, opened{.model = &model, .selectedRequest = clients - 1};
        QVERIFY(all.hasOverview() && opened.hasTrace());
        QCOMPARE(all.hasTrace(), clients <= 10);
        for (const QString &language : Language::all()) {
            Language::use(language);
            const SceneFont screenFont(QApplication::font()), figureFont(FigureLook(Scheme::Print).font);
            for (const Canvas &canvas : kCanvases) {
                const SceneFont &font = canvas.size.height() > 0 ? screenFont : figureFont;
                const SceneOptions options{.size = canvas.size, .isInteractive = canvas.size.height() > 0};
                const QString name = QStringLiteral("%1-%2-%3")
                                         .arg(QString::fromUtf8(QTest::currentDataTag()), language,
                                              QString::fromUtf8(canvas.name));
                const Scene scene = all.overview(font, options);
                savePicture(scene, font, canvas.size, name);
                const QString fault = faultOf(scene, font, canvas.size) + missingCell(scene, all) +
                                      faultOf(opened.overview(font, options), font, canvas.size);
                QVERIFY2(fault.isEmpty(), qPrintable(name + ": " + fault));
            }
        }
    }

    void faultsFitAtEveryMoment_data()
    {
        QTest::addColumn<Experiment>("experiment");
        const auto add = [](const char *name, QStringView design, int clients, const auto &change) {
            Experiment experiment = crowdOf(*findDesign(design), clients);
            change(experiment);
            QTest::newRow(name) << experiment;
        };
        add("gives-up", u"in-progress-key", 4, [](Experiment &e) { e.policy.tries = 5; });
        add("one-worker", u"record-first", 3, [](Experiment &e) { e.workers = 1; });
        add("cut-rows", u"one-commit", 6, [](Experiment &e) {
            e.fault = {Fault::Kind::PowerCut, FaultPlace::beforeStep(6)};
            e.file = {Journal::Wal, Synchronous::Normal};
        });
        add("crowd", u"effect-first", 30, [](Experiment &e) { e.requestsEach = 2; });
    }

    /// As in a live run, which is laid out again after each event.
    void faultsFitAtEveryMoment()
    {
        QFETCH(Experiment, experiment);
        const Timeline whole = m_lab->run(experiment);
        Timeline growing;
        growing.start(whole.experiment());
        TimelineModel model(&growing);
        const RunPicture picture{.model = &model};
        const SceneFont font(QApplication::font());
        const QSizeF size = kCanvases[1].size;
        for (const Event &event : whole.events()) {
            growing.append(event);
            model.update();
            const qsizetype left = whole.events().size() - model.eventCount();
            if (left % (whole.events().size() / 40 + 1) != 0)
                continue;
            const Scene scene = picture.overview(font, {size});
            if (left == 0)
                savePicture(scene, font, size, QStringLiteral("fault-") + QTest::currentDataTag());
            const QString fault = faultOf(scene, font, size) + missingCell(scene, picture) +
                                  faultOf(layOutTraffic(model, font, {size, model.eventCount()}), font, size);
            QVERIFY2(fault.isEmpty(), qPrintable(QStringLiteral("after %1 events: %2").arg(model.eventCount()).arg(fault)));
        }
    }

    void growsTheSameWayAsItIsMadeAtOnce()
    {
        for (const int clients : {2, 3, 30}) {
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
                scene = RunPicture{.model = &model}.overview(font, {{900, 250}});
                QCOMPARE(faultOf(scene, font, {900, 250}), QString());
            }
            QCOMPARE(scene.texts(), overviewOf(story.timeline()).texts());
        }
    }

    /// At every position, it looks as it did in the live run.
    void aRewoundOverviewShowsNothingFromLater()
    {
        const Timeline whole = m_lab->run(experimentOf(u"effect-first", "before-insert-record", 3));
        const auto redTexts = [](const Timeline &timeline, qsizetype position) {
            QStringList texts;
            for (const SceneShape &shape : overviewOf(timeline, 0, position).shapes)
                texts << QStringList(shape.tone == Tone::Bad, shape.text);
            return texts;
        };
        for (qsizetype position = 1; position < whole.events().size(); ++position)
            QCOMPARE(redTexts(whole, position), redTexts(whole.until(position), position));
        QVERIFY(!redTexts(whole, whole.events().size()).isEmpty());
    }

    void aRepairedRequestIsNotShownAsOnce()
    {
        LabTest lab;
        Run run(experimentOf(u"payment-no-key", "before-commit", 3), lab.file(), lab.pool());
        run.start();
        LabTest::settle(run);
        run.reconcile();
        LabTest::settle(run);
        const QString texts = overviewOf(run.timeline()).texts().join(u'|');
        QVERIFY2(texts.count("↩|") == 4 && texts.contains("repaired later") && !texts.contains("once"), qPrintable(texts));
    }

    void aReplyThatIsLostInAKillIsCalledLost()
    {
        Experiment experiment = LabTest::experiment(u"one-commit", "after-reply");
        experiment.fault.killLosesReply = true;
        setClientsWithDefaults(experiment, 3, ClientMode::DifferentRequests);
        const Timeline run = m_lab->run(experiment);
        const auto kill = std::ranges::find(run.events(), EventKind::Killed, &Event::kind);
        QVERIFY(kill != run.events().end());
        TimelineModel model(&run);
        model.update();
        const int position = int(kill - run.events().begin()) + 1;
        const Moment now = run.at(position);
        QCOMPARE(clientStatusAt(model, position, now, requestCells(now), kill->client).text, "reply lost");
    }

    void aDelayedRequestIsNotSaidToBeQueued()
    {
        Experiment experiment = experimentOf(u"one-commit", "before-begin", 3);
        experiment.firstTryDelayMs = 1000;
        const Timeline run = m_lab->run(experiment);
        TimelineModel model(&run);
        model.update();
        const SceneFont font(QApplication::font());
        QString texts;
        for (qsizetype position = 1; position < run.events().size(); ++position)
            texts += layOutTraffic(model, font, {{1200, 400}, position}).texts().join(u'|');
        const auto received = std::ranges::find(run.events(), EventKind::RequestReceived, &Event::kind) - run.events().begin();
        QVERIFY(!layOutTraffic(model, font, {{1200, 400}, received + 1}).texts().contains("idle"));
        QVERIFY(texts.contains("client 3: delayed") && texts.contains("about to retry") && !texts.contains("retry in 0"));
    }

    void theGridOfManyRequestsMatchesTheRun()
    {
        Experiment experiment = experimentOf(u"effect-first", "before-insert-record", 24);
        experiment.requestsEach = 2;
        const Timeline timeline = m_lab->run(experiment);
        QCOMPARE(timeline.latest().assessment().count(Verdict::Duplicate), 24);
        const QStringList texts = overviewOf(timeline).texts();
        for (const char *label :
             {"24 duplicated", "requests: 48, kills: 24", "kill each client’s first attempt, before INSERT requests"})
            QVERIFY2(texts.contains(QString::fromUtf8(label)), qPrintable(texts.join(u'|')));
    }

    void aFewRequestsShowTheOneThatWentWrong()
    {
        Experiment experiment = experimentOf(u"effect-first", "before-insert-record", 10);
        experiment.fault.target = FaultTarget::onlyRequest(2);
        const Timeline timeline = m_lab->run(experiment);
        const Scene scene = overviewOf(timeline);
        QCOMPARE(std::ranges::count_if(scene.shapes, [](const SceneShape &shape) { return shape.source.row >= 0; }), 10);
        QVERIFY(scene.texts().contains("request-7 from client 2: ×2 duplicate"));
        const QStringList rows = rowsOf(timeline);
        QCOMPARE(rows, rowsOf(timeline, 1));
        QCOMPARE(rows.filter("killed").size(), 1);
        QCOMPARE(rows.filter(QRegularExpression("INSERT jobs.*a duplicate")).size(), 1);
        QVERIFY(!rows.filter("client 2").isEmpty() && rows.filter("client 1").isEmpty());
        QVERIFY(rowsOf(timeline, 4).filter("killed").isEmpty());
    }

    void aKillAfterTheAckAppearsInEachRequest()
    {
        const Timeline run = m_lab->run(experimentOf(u"queue-done-first", "before-commit", 3));
        for (const int request : {-1, 0, 1, 2})
            QCOMPARE(rowsOf(run, request).filter("killed").size(), 1);
    }

    void aPowerCutAppearsInEachRequest()
    {
        Experiment experiment = experimentOf(u"one-commit", "before-commit", 3);
        experiment.fault.kind = Fault::Kind::PowerCut;
        experiment.workers = 1;
        const Timeline run = LabTest().run(experiment);
        for (const int request : {0, 1, 2})
            QCOMPARE(rowsOf(run, request).filter("power cut (simulated)").size(), 1);
    }

    void aRequestDoesNotShowWhatHappenedToOthers()
    {
        Experiment experiment = experimentOf(u"mail-after-commit", {}, 3);
        experiment.service = ServiceFate::DiesBeforeStoring;
        const Timeline crash = LabTest().run(experiment);
        const auto crashes = [&crash](int request) { return rowsOf(crash, request).filter("the service crashes").size(); };
        QCOMPARE((QList{crashes(0), crashes(1), crashes(2)}), (QList<qsizetype>{1, 0, 0}));

        experiment = experimentOf(u"one-commit", "after-reply", 3);
        experiment.fault = {Fault::Kind::PowerCut, experiment.fault.place, FaultTarget::onlyRequest(3)};
        const Timeline cut = LabTest().run(experiment);
        QCOMPARE(rowCountsOf(cut, 0), QStringList(2, "1 job, 1 record"));
        QCOMPARE(rowCountsOf(cut, 2), (QStringList{"1 job, 1 record", "0 jobs, 0 records"}));
    }

    void anOpenedRequestCountsOnlyItsOwnRows()
    {
        QCOMPARE(rowCountsOf(LabTest().run(experimentOf(u"effect-first", "before-insert-record", 3)), 2),
                 (QStringList{"1 job, 0 records", "2 jobs, 0 records", "2 jobs, 1 record"}));
        Experiment cut = experimentOf(u"one-commit", "after-reply", 3);
        cut.fault.kind = Fault::Kind::PowerCut;
        cut.file.synchronous = Synchronous::Extra;
        QCOMPARE(rowCountsOf(LabTest().run(cut), 2), (QStringList{"0 jobs, 0 records", "1 job, 1 record"}));
    }
};

RETRYLAB_TEST(TestOverview)
#include "tst_overview.moc"

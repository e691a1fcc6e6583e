#include "export/blocks/figureblock.h"
#include "support/i18n/contexts.h"
#include "support/i18n/language.h"
#include "support/labtest.h"
#include "ui/views/timeline/scenechecks.h"
#include "views/timeline/model/timelinemodel.h"
#include "views/timeline/scenepainter.h"
#include "views/timeline/timelinescene.h"

#include <QApplication>
#include <QDir>
#include <QPainter>

using namespace retrylab;

/// Lays out real runs of every design and checks that everything is labelled, apart and inside the canvas.
/// To look at the diagrams too, set RETRYLAB_PICTURES to a folder.
class TestTimelineGeometry : public QObject
{
    Q_OBJECT

    struct Canvas
    {
        const char *name;
        QSizeF size;
        qreal minScale; ///< For the built-in designs with one or two clients.
    };
    static constexpr Canvas kCanvases[] = {{"1024", {628, 218}, 0.58},
                                           {"1366", {888, 238}, 0.7},
                                           {"1920", {1300, 420}, 0.85},
                                           {"page", {594, 0}, 0.75},
                                           {"column", {400, 0}, 0.75}};

    /// Each client's first attempt is killed late in the design. Two clients race for the same request instead.
    static Experiment experimentFor(const Design &design, int clients)
    {
        Experiment experiment = LabTest::experiment(design.id);
        experiment.clients = clients;
        experiment.policy = {.jitter = 50};
        experiment.sharedRequest = clients == 2;
        if (clients == 200) // Starting 200 replacement workers for each design would take minutes.
            experiment.file = {Journal::Wal, Synchronous::Off};
        else if (clients != 2)
            experiment.fault.place = FaultPlace::beforeStep(int(design.steps.size()) - (design.steps.size() > 3 ? 2 : 1));
        return experiment;
    }

    static QString missingPart(const Scene &scene, const TimelineModel &model)
    {
        if (std::ranges::any_of(scene.anchors, &SceneAnchor::isFold))
            return QStringLiteral("only a part of the run is shown");
        const auto hasShape = [&](auto matches) { return std::ranges::any_of(scene.shapes, matches); };
        const bool mergesCells = !scene.texts().contains(TimelineText::tr("One cell per request.")) &&
                                 scene.requestBelowCells < 0;
        for (int row = 0; row < model.requests().rows().size() && model.hasManyRequests() && !mergesCells; ++row) {
            if (!hasShape([row](const SceneShape &shape) { return shape.source.row == row; }))
                return QStringLiteral("no shape for request %1").arg(row);
        }
        if (model.hasManyRequests() && model.hasEnded() && model.requests().rows().size() <= 10 && scene.anchors.isEmpty())
            return QStringLiteral("no sequence diagram");
        for (const Mark &mark : model.hasManyRequests() ? QList<Mark>() : model.marks().marks()) {
            const auto covers = [&](const SceneShape &shape) { // A folded box and a message stand for a range of events.
                const auto [first, last] = std::minmax(shape.source.event, shape.source.pick);
                return !shape.text.isEmpty() && first <= mark.event && mark.event <= last;
            };
            if (mark.kind != Mark::Kind::Arrive && !hasShape(covers))
                return QStringLiteral("no label for event %1").arg(mark.event);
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
    void initTestCase()
    {
        m_lab = std::make_unique<LabTest>();
        m_lab->pool().forkWorkers();
    }
    void cleanupTestCase() { m_lab.reset(); }
    void cleanup() { Language::use("en"); }

    void everyDesignFits_data()
    {
        QTest::addColumn<QString>("id");
        QTest::addColumn<int>("clients");
        Sample sample = Sample::everyNth(11);
        for (const Design &design : builtInDesigns()) {
            for (const int clients : {1, 2, 3, 10, 200})
                sample.newRow(QString::asprintf("%s-%d", qPrintable(design.id), clients)) << design.id << clients;
        }
    }
    EXHAUSTIVE void everyDesignFits()
    {
        QFETCH(QString, id);
        QFETCH(int, clients);
        const Timeline timeline = m_lab->run(experimentFor(*findDesign(id), clients));
        TimelineModel model(&timeline);
        model.update();
        QCOMPARE(model.hasManyRequests(), clients >= 3);
        for (const QString &language : Language::all()) {
            Language::use(language);
            const SceneFont screenFont(QApplication::font()), figureFont(FigureLook(Scheme::Print).font);
            for (const Canvas &canvas : kCanvases) {
                const SceneFont &font = canvas.size.height() > 0 ? screenFont : figureFont;
                const SceneOptions options{canvas.size, model.eventCount(), "lab.sqlite", 1, canvas.size.height() > 0};
                const QString name = QStringLiteral("%1-%2-%3")
                                         .arg(QString::fromUtf8(QTest::currentDataTag()), language,
                                              QString::fromUtf8(canvas.name));
                const Scene scene = layOutTimeline(model, font, options);
                savePicture(scene, font, canvas.size, name);
                QString fault = faultOf(scene, font, canvas.size) + missingPart(scene, model);
                if (clients <= 2 && scene.scale < canvas.minScale)
                    fault += QStringLiteral("too small: %1").arg(scene.scale);
                if (clients > 2 && options.isInteractive)
                    fault += faultOf(layOutTimeline(model, font, options, clients - 1), font, canvas.size);
                QVERIFY2(fault.isEmpty(), qPrintable(name + ": " + fault));
            }
        }
    }

    void faultsFitAtEveryMoment_data()
    {
        QTest::addColumn<Experiment>("experiment");
        const auto add = [](const char *name, QStringView design, int clients, const auto &change) {
            Experiment experiment = experimentFor(*findDesign(design), clients);
            change(experiment);
            QTest::newRow(name) << experiment;
        };
        add("race-and-kill", u"payment-no-key", 2, [](Experiment &e) { e.fault.place = FaultPlace::beforeStep(5); });
        add("relay-killed", u"outbox", 1, [](Experiment &e) { e.fault.place = FaultPlace::beforeRelayStep(2); });
        add("service-killed", u"mail-before-commit", 1,
            [](Experiment &e) { e.fault.place = {}, e.service = ServiceFate::DiesBeforeAnswering; });
        add("service-down", u"payment-with-key", 1, [](Experiment &e) { e.fault.place = {}, e.service = ServiceFate::Down; });
        add("delayed", u"set-value", 1, [](Experiment &e) { e.fault.place = {}, e.requestsEach = 2, e.firstTryDelayMs = 5000; });
        add("messages", u"deferred-begin", 2, [](Experiment &e) { e.messages = true; });
        add("new-id", u"one-commit", 1,
            [](Experiment &e) { e.fault.place = FaultPlace::beforeStep(5), e.policy.retryAs = RetryAs::NewNumber; });
        add("gives-up", u"in-progress-key", 4, [](Experiment &e) { e.policy.tries = 5; });
        add("one-worker", u"record-first", 3, [](Experiment &e) { e.workers = 1, e.sharedRequest = true; });
        const auto cutsPower = [](int gap, FileSettings file) {
            return [gap, file](Experiment &e) { e.fault = {Fault::Kind::PowerCut, FaultPlace::beforeStep(gap)}, e.file = file; };
        };
        add("cut-outbox", u"outbox", 1, cutsPower(7, {Journal::Wal, Synchronous::Normal}));
        add("cut-payment", u"payment-no-key", 1, cutsPower(6, {Journal::Wal, Synchronous::Normal}));
        add("cut-race", u"one-commit", 2, cutsPower(4, {Journal::Wal, Synchronous::Full}));
        add("cut-corrupt", u"one-commit", 1, cutsPower(5, {Journal::Delete, Synchronous::Off}));
        add("cut-rows", u"one-commit", 6, cutsPower(6, {Journal::Wal, Synchronous::Normal}));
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
        const SceneFont font(QApplication::font());
        const QSizeF size = kCanvases[1].size;
        for (const Event &event : whole.events()) {
            growing.append(event);
            model.update();
            const qsizetype left = whole.events().size() - model.eventCount();
            if (left % (whole.events().size() / 40 + 1) != 0)
                continue;
            const Scene scene = layOutTimeline(model, font, {size, model.eventCount()});
            if (left == 0)
                savePicture(scene, font, size, QStringLiteral("fault-") + QTest::currentDataTag());
            const QString fault = faultOf(scene, font, size) + missingPart(scene, model);
            QVERIFY2(fault.isEmpty(), qPrintable(QStringLiteral("after %1 events: %2").arg(model.eventCount()).arg(fault)));
        }
    }

    void aRewoundDiagramPaintsNothingFromLater()
    {
        const Timeline run = m_lab->run(LabTest::experiment(u"effect-first", "before-insert-record"));
        TimelineModel model(&run);
        model.update();
        const SceneFont font(QApplication::font());
        const QSizeF size = kCanvases[1].size;
        const qsizetype kill = std::ranges::find(run.events(), EventKind::Killed, &Event::kind) - run.events().begin();
        const Colors colors = colorsOf(schemePalette(Scheme::Light));
        const auto picture = [&](const Scene &scene, qsizetype position) {
            QImage image(size.toSize(), QImage::Format_RGB32);
            image.fill(colors.base);
            QPainter painter(&image);
            paintScene(painter, scene, font, colors, {.position = position});
            painter.end();
            return image;
        };
        const Scene whole = layOutTimeline(model, font, {size, kill});
        Scene earlier = whole;
        QVERIFY(earlier.shapes.removeIf([kill](const SceneShape &shape) { return shape.source.event >= kill; }) > 5);
        QCOMPARE(picture(whole, kill), picture(earlier, kill));
        QVERIFY(picture(whole, kill + 1) != picture(earlier, kill + 1));
    }
};

RETRYLAB_TEST(TestTimelineGeometry)
#include "tst_timelinegeometry.moc"

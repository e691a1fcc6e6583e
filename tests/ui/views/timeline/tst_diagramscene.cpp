#include "model/experiment/clientmode.h"
#include "support/i18n/language.h"
#include "support/labtest.h"
#include "support/randomruns.h"
#include "ui/views/timeline/scenechecks.h"
#include "views/timeline/foldeddiagram.h"
#include "views/timeline/model/timelinemodel.h"

#include <QApplication>

using namespace retrylab;

class TestDiagramScene : public QObject
{
    Q_OBJECT

    static DiagramOffers everythingIn(const Moment &now)
    {
        DiagramOffers offers{.replaysMessages = true, .canCover = true};
        for (int worker = 0; worker < now.workers().size(); ++worker)
            offers.choices << Choice{Choice::Kind::Step, worker} << Choice{Choice::Kind::Kill, worker};
        return offers;
    }

    static QString firstFaultOf(const Timeline &run)
    {
        constexpr qsizetype checkedPositions = 30;
        TimelineModel model(&run);
        model.update();
        const SceneFont font(QApplication::font());
        for (qsizetype position = run.events().size(); position > 0; position -= 1 + run.events().size() / checkedPositions) {
            const SystemDiagram diagram = model.diagramAt(position, "lab.sqlite", -1);
            for (const QSizeF size : {QSizeF(400, 150), QSizeF(680, 280), QSizeF(1100, 400), QSizeF(600, 0)}) {
                const DiagramOptions options{.size = size,
                                             .minScale = 0.9,
                                             .maxScale = 1.5,
                                             .offers = everythingIn(run.at(position)),
                                             .showsControls = size.height() > 0,
                                             .canFold = true};
                const QSizeF line(size.width(), foldedDiagramHeight * font.em());
                const QString fault = faultOf(layOutDiagram(diagram, font, options).scene, font, size) +
                                      faultOf(layOutDiagram(diagram.covered(), font, options).scene, font, size) +
                                      faultOf(layOutFoldedDiagram(diagram, font, {line}).scene, font, line);
                if (!fault.isEmpty())
                    return QString("%1, at %2, %3 wide").arg(fault).arg(position).arg(size.width());
            }
        }
        return {};
    }

    /// The centre of the shape with this text, as the diagram at one position moves in from that at an earlier one.
    static QPointF placeOf(const QString &text, const Timeline &run, std::pair<qsizetype, qsizetype> positions, qreal progress)
    {
        TimelineModel model(&run);
        model.update();
        const SystemDiagram before = model.diagramAt(positions.first, {}, -1);
        const DiagramOptions options{.size = {680, 280}, .before = &before, .progress = progress};
        QList<SceneShape> shapes = layOutDiagram(model.diagramAt(positions.second, {}, -1), SceneFont(QApplication::font()),
                                                 options)
                                       .scene.shapes;
        shapes.removeIf([&text](const SceneShape &shape) { return shape.text != text || shape.kind == SceneShape::Kind::Text; });
        return shapes.size() == 1 ? shapes[0].rect.center() : QPointF();
    }

private Q_SLOTS:
    void cleanup() { Language::use("en"); }

    SAMPLED void nothingOverlaps_data()
    {
        QTest::addColumn<int>("seed");
        Sample sample = Sample::everyNth(6);
        for (int seed = 0; seed < seedCount(60); ++seed)
            sample.newRow(QString::number(seed)) << seed;
    }
    SAMPLED void nothingOverlaps()
    {
        QFETCH(const int, seed);
        const Timeline run = playRandomRun(seed);
        Language::use(seed % 4 < 2 ? "en" : "ko");
        const QString fault = firstFaultOf(run);
        QVERIFY2(fault.isEmpty(), qPrintable(fault + ": " + settingsSummary(run.experiment())));
    }

    void aCrowdFits()
    {
        Experiment experiment = LabTest::experiment(u"outbox", "before-commit");
        setClients(experiment, 10, ClientMode::SameRequest);
        experiment.relays = limits::relays.high;
        QCOMPARE(firstFaultOf(LabTest().run(experiment)), QString());
    }

    void noClientTalksToAService()
    {
        for (const auto design : {u"mail-before-commit", u"payment-no-key"}) {
            Experiment experiment = LabTest::experiment(design);
            setClients(experiment, 5, ClientMode::DifferentRequests);
            const Timeline run = LabTest().run(experiment);
            TimelineModel model(&run);
            model.update();
            const SystemDiagram diagram = model.diagramAt(run.events().size(), {}, -1);
            const auto shapes = layOutDiagram(diagram, SceneFont(QApplication::font()), {.size = {680, 280}}).scene.shapes;
            const QRectF server = std::ranges::find(shapes, SceneShape::Kind::Frame, &SceneShape::kind)->rect;
            int arrows = 0;
            for (const SceneShape &shape : shapes) {
                if (shape.kind != SceneShape::Kind::Arrow || shape.line.x2() >= server.left())
                    continue;
                QVERIFY(shape.line.y2() < server.bottom());
                ++arrows;
            }
            QCOMPARE(arrows, 5);
        }
    }

    void messagesAndRowsTravel()
    {
        const Timeline run = LabTest().run(LabTest::experiment());
        const auto positionAfter = [&run](const auto &matches) {
            return std::ranges::find_if(run.events(), matches) - run.events().begin() + 1;
        };
        const qsizetype received = positionAfter([](const Event &event) { return event.kind == EventKind::RequestReceived; });
        const qsizetype committed = positionAfter([](const Event &event) { return event.facts && event.changes; });
        const auto distance = [&run](const QString &text, qsizetype from, qsizetype to) {
            const QPointF early = placeOf(text, run, {from, to}, 0.1), late = placeOf(text, run, {from, to}, 0.9);
            return early.isNull() || late.isNull() ? 0 : late.x() - early.x();
        };
        QVERIFY(distance("request-7", 1, received) > 100);
        QVERIFY(distance("job", committed - 1, committed) > 100 && distance("record", committed - 1, committed) > 100);
        QVERIFY(placeOf("job", run, {committed - 1, committed}, 1).isNull());
        QVERIFY(distance("NEW: job 1", committed, run.events().size()) < -100);
        QCOMPARE(distance("request-7", received, committed), 0);
    }
};

RETRYLAB_TEST(TestDiagramScene)
#include "tst_diagramscene.moc"

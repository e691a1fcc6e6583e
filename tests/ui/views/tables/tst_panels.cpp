#include "export/blocks/outcometable.h"
#include "pages/course/lessonstage.h"
#include "pages/lab/settings/killpointlist.h"
#include "support/i18n/language.h"
#include "support/labtest.h"
#include "views/explanation/whypanel.h"
#include "views/steps/stepdiagram.h"
#include "views/tables/quicktext.h"
#include "views/tables/tablepanel.h"
#include "widgets/fieldcolumn.h"
#include "widgets/theme.h"

#include <QApplication>
#include <QBitmap>
#include <QLabel>
#include <QPainter>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QTableWidget>
#include <QTextEdit>
#include <QToolButton>
#include <QWheelEvent>

using namespace retrylab;

namespace {

Moment momentWithJobs(int count)
{
    Event event;
    event.kind = EventKind::FileRead;
    auto changes = std::make_shared<SeenChanges>();
    for (int id = 1; id <= count; ++id) {
        changes->rows.jobsAdded.append({id, QStringLiteral("p")});
        changes->jobOrigins.append(Origin());
    }
    changes->rows.counts = {count, 0};
    event.changes = changes;
    Moment moment;
    moment.apply(event);
    return moment;
}

} // namespace

/// The panels beside the timeline, by real keys and clicks.
class TestPanels : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { applyScheme(Scheme::Light); }
    void cleanup()
    {
        Language::use("en");
        QApplication::processEvents();
    }

    void outcomeTable()
    {
        const Experiment base = LabTest::experiment(u"effect-first");
        const QHash<int, Outcome> outcomes{{2, {Counts{1, 0}, Verdict::Half, Counts{2, 1}, Verdict::Duplicate, {}}},
                                           {3, {{}, Verdict::Corrupt, {}, Verdict::Corrupt, {}}}};
        const auto make = [&] { return makeOutcomeTable(killPointCases(base), outcomes, colorsOf(QApplication::palette())); };
        const auto table = make();
        QCOMPARE(table->rowCount(), 5);
        QCOMPARE(table->item(2, 0)->text(), killPointLabel(base.design, 2));
        QCOMPARE(table->item(2, 1)->text(), "1 · 0  " + verdictLabel(Verdict::Half));
        QCOMPARE(table->item(2, 2)->text(), "2 · 1  " + verdictLabel(Verdict::Duplicate));
        QCOMPARE(table->item(3, 2)->text(), verdictLabel(Verdict::Corrupt));
        QCOMPARE(table->item(1, 2)->text(), "");

        Language::use("ko");
        const auto korean = make();
        for (int column = 0; column < table->columnCount(); ++column) {
            QVERIFY(korean->item(2, column)->text() != table->item(2, column)->text());
            QVERIFY(korean->horizontalHeaderItem(column)->text() != table->horizontalHeaderItem(column)->text());
        }
    }

    void killPointsDoNotMoveWhenOutcomesArrive()
    {
        KillPointList list;
        list.setExperiment(LabTest::experiment());
        list.resize(246, 300);
        list.show();
        const auto centres = [&list] {
            QList<QPoint> found;
            for (int point = 0; point < list.itemCount(); ++point)
                found << list.pointCentre(point);
            return found;
        };
        const auto before = centres();
        const QSize needed = list.minimumSizeHint();
        list.setResults(QList<KillPointList::Result>(list.itemCount(), {.outcome = Judgement(Verdict::Duplicate)}));
        QApplication::processEvents();
        QCOMPARE(centres(), before);
        QCOMPARE(list.minimumSizeHint(), needed);
        const QSize text = list.fontMetrics().size(0, list.noteText(3));
        QVERIFY(text.width() <= list.noteRect(3).width() && text.height() <= list.noteRect(3).height());
    }

    void tableShowsGhostsAndCounts()
    {
        LabTest lab;
        const Timeline timeline = lab.run(LabTest::experiment(u"one-commit", QStringLiteral("before-commit")));
        TablePanel panel(RowsModel::Table::Requests);
        panel.resize(400, 180);
        panel.show();
        qsizetype killed = 0;
        while (timeline.events()[killed].kind != EventKind::Killed)
            ++killed;
        panel.show(timeline.at(killed));
        QCOMPARE(panel.view()->model()->rowCount(), 1);
        QVERIFY(panel.view()->model()->index(0, 0).data(RowsModel::GhostRole).toBool());
        panel.show(timeline.at(killed + 1));
        QCOMPARE(panel.view()->model()->rowCount(), 1);
        QVERIFY(panel.view()->model()->index(0, 0).data(RowsModel::GoneRole).toBool());
        panel.show(timeline.latest());
        QCOMPARE(panel.view()->model()->rowCount(), 1);
        QVERIFY(!panel.view()->model()->index(0, 0).data(RowsModel::GoneRole).toBool());
    }

    /// The end is followed only by one who is at the end.
    void tableKeepsItsPlace()
    {
        TablePanel panel(RowsModel::Table::Jobs);
        panel.resize(260, 180);
        panel.show();
        auto *bar = panel.view()->verticalScrollBar();
        panel.show(momentWithJobs(100));
        QApplication::processEvents();
        QCOMPARE(bar->value(), bar->maximum());
        panel.show(momentWithJobs(120));
        QApplication::processEvents();
        QCOMPARE(bar->value(), bar->maximum());

        bar->setValue(40);
        panel.show(momentWithJobs(140));
        QApplication::processEvents();
        QCOMPARE(bar->value(), 40);
        // Rows that go above what is read do not move it.
        Moment purged = momentWithJobs(140);
        Event event;
        event.kind = EventKind::FileChanged;
        auto changes = std::make_shared<SeenChanges>();
        for (int id = 1; id <= 30; ++id)
            changes->rows.jobsRemoved.append(id);
        changes->rows.counts = {110, 0};
        event.changes = changes;
        purged.apply(event);
        const auto top = [&] { return panel.view()->indexAt({2, 2}).siblingAtColumn(1).data().toString(); };
        const QString before = top();
        panel.show(purged);
        QApplication::processEvents();
        QCOMPARE(top(), before);
    }

    /// What is painted without Qt's layout is in the same place: letters may stand closer there, by less than a pixel.
    void quickTextIsAsQtWritesIt()
    {
        QFont bold = QApplication::font();
        bold.setBold(true);
        for (const QFont &font : {QApplication::font(), bold}) {
            for (const QString text : {"request-1234567", "reader-1", "a <b>c</b> & %1", "보고서 7", "x"}) {
                const auto drawn = [&](const std::function<void(QPainter &, const QRect &)> &draw) {
                    QImage image(200, 24, QImage::Format_RGB32);
                    image.fill(Qt::white);
                    QPainter painter(&image);
                    draw(painter, image.rect().adjusted(4, 0, -4, 0));
                    painter.end();
                    return QRegion(QBitmap::fromImage(image.createMaskFromColor(qRgb(255, 255, 255), Qt::MaskOutColor))).boundingRect();
                };
                const QRect quick = drawn([&](QPainter &painter, const QRect &place) { QuickText(font).draw(painter, place, Qt::AlignLeft, text); });
                const QRect usual = drawn([&](QPainter &painter, const QRect &place) {
                    painter.setFont(font);
                    painter.drawText(place, Qt::AlignLeft | Qt::AlignVCenter, text);
                });
                QVERIFY(usual.width() > 4);
                QVERIFY2(usual.adjusted(-1, 0, 1, 0).contains(quick) && quick.adjusted(-1, 0, 1, 0).contains(usual), qPrintable(text));
            }
        }
    }

    /// Told by more than a colour.
    void newRowsAreBold()
    {
        Moment moment = momentWithJobs(1);
        Event event;
        event.kind = EventKind::FileChanged;
        auto changes = std::make_shared<SeenChanges>();
        changes->rows.jobsAdded.append({2, QStringLiteral("p")});
        changes->jobOrigins.append(Origin());
        changes->rows.counts = {2, 0};
        event.changes = changes;
        moment.apply(event);
        TablePanel panel(RowsModel::Table::Jobs);
        panel.resize(400, 200);
        panel.show();
        panel.show(moment);
        const auto inkOf = [&panel](int row) {
            const QImage cell = panel.view()->viewport()->grab(panel.view()->visualRect(panel.view()->model()->index(row, 2))).toImage();
            int ink = 0;
            for (int y = 0; y < cell.height(); ++y) {
                for (int x = 0; x < cell.width(); ++x)
                    ink += qGray(cell.pixel(0, 0)) - qGray(cell.pixel(x, y)) > 60;
            }
            return ink;
        };
        QVERIFY(inkOf(0) > 5);
        QVERIFY2(inkOf(1) > inkOf(0), qPrintable(QStringLiteral("%1, %2").arg(inkOf(1)).arg(inkOf(0))));
    }

    /// What is still to be predicted is not given away by the run of the lesson before.
    void nextLessonBeginsWithoutResults()
    {
        LessonRun run;
        run.id = QStringLiteral("run");
        run.experiment = LabTest::experiment();
        LessonStage stage(WorkerPool::defaultProgram());
        Lesson lesson;
        lesson.runs = {run};
        lesson.prose["en"] = {};
        stage.setLesson(std::make_shared<const Lesson>(lesson));
        stage.resize(600, 700);
        stage.show();
        stage.setFindings({run}, {});
        const auto *steps = stage.findChild<StepDiagram *>();
        QVERIFY(steps->isVisible());
        LabTest lab;
        Finding found;
        found.recording = Recording{run.experiment, lab.file(), lab.run(run.experiment).events()};
        stage.setFindings({run}, {{run.id, found}});
        QVERIFY(!steps->isVisible() && !stage.timeline().events().isEmpty()); // The trace has its room.
        stage.setFindings({run}, {});
        QVERIFY(steps->isVisible() && stage.timeline().events().isEmpty());
    }

    void idsAreReadWhole()
    {
        TablePanel panel(RowsModel::Table::Jobs);
        panel.show(momentWithJobs(12'345));
        QFont bold = panel.view()->font();
        bold.setBold(true);
        QVERIFY(panel.view()->columnWidth(1) >= QFontMetrics(bold).horizontalAdvance("12345") + 6);
    }

    void whyKeepsItsPlace()
    {
        WhyPanel panel;
        panel.resize(290, 160);
        panel.show();
        const Why why{"title", QStringList(20, "a paragraph that is long enough to be scrolled"), "note", Verdict::Once};
        panel.show(why);
        QApplication::processEvents();
        auto *bar = panel.findChild<QTextEdit *>("why")->verticalScrollBar();
        QVERIFY(bar->maximum() > 50);
        bar->setValue(40);
        panel.show(why);
        QApplication::processEvents();
        QCOMPARE(bar->value(), 40);
        panel.show({"title", QStringList(30, "another text, of which nobody has read a word yet"), {}, Verdict::Once});
        QApplication::processEvents();
        QCOMPARE(bar->value(), 0);
    }

    void aWheelScrollsAColumnOfFields()
    {
        auto *content = new QWidget;
        content->setMinimumHeight(2000);
        FieldColumn column(content);
        column.resize(200, 200);
        column.show();
        const QPointF at(50, 50);
        QWheelEvent wheel(at, column.viewport()->mapToGlobal(at), {}, {0, -120}, Qt::NoButton, Qt::NoModifier, Qt::NoScrollPhase, false);
        QCoreApplication::sendEvent(column.viewport(), &wheel);
        QVERIFY(column.verticalScrollBar()->value() > 0);
    }

    void markupIsNotInterpreted()
    {
        WhyPanel panel;
        panel.show({"<b>title</b>", {"<img src=x>", "a & b"}, {}, Verdict::Lost});
        QCOMPARE(panel.findChild<QTextEdit *>("why")->toPlainText(), "<img src=x>\na & b");
        auto *badge = panel.findChild<QLabel *>("verdict");
        QVERIFY(badge->text().contains(verdictSign(Verdict::Lost)));
        QVERIFY(badge->text().contains(verdictWord(Verdict::Lost)));
    }
};

RETRYLAB_TEST(TestPanels)
#include "tst_panels.moc"

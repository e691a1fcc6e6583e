// The run viewer in the real window: where a finished run opens, and the selection on every page.
#include "simulation/search/schedules.h"
#include "support/labtest.h"
#include "ui/views/trace/tracereader.h"
#include "ui/window/windowtest.h"
#include "views/timeline/diagramview.h"
#include "views/run/runviewer.h"
#include "views/tables/tablepanel.h"

#include <QScrollBar>

using namespace retrylab;

class TestRunViewer : public QObject, WindowTest
{
    Q_OBJECT

    template<typename T>
    T *onPage(const char *name = nullptr) const
    {
        return find<Pages>()->current()->findChild<T *>(name);
    }

    /// Painting can make the diagram ask for more height.
    void finishPaintedLayout()
    {
        finishLayout();
        onPage<TimelineView>()->repaint();
        finishLayout();
    }

    void run(const Experiment &experiment)
    {
        m_window->view().setExperiment(experiment);
        fullSpeed();
        press("run");
        settle();
        finishPaintedLayout();
    }

    /// The faults, the last reply, and the step that repeated an effect, or else the last lookup that found a record.
    QList<int> storyEvents() const
    {
        const QList<Event> &events = m_window->session().timeline().events();
        QList<int> story;
        int lastReply = -1, decisive = -1;
        for (int i = 0; i < events.size(); ++i) {
            const Event &event = events[i];
            if (event.kind == EventKind::Killed)
                story << i;
            if (event.kind == EventKind::Replied)
                lastReply = i;
            if (event.kind == EventKind::StepDone && !event.relay && event.facts->found.value_or(false))
                decisive = i;
        }
        if (now().verdict() == Verdict::Duplicate)
            decisive = now().assessment().worst().causes.value(0).step;
        story << lastReply << decisive;
        story.removeAll(-1);
        return story;
    }

    bool showsHarmfulRows() const
    {
        return std::ranges::all_of(m_window->view().findChildren<TablePanel *>(), [](const TablePanel *panel) {
            const QTableView *view = panel->view();
            const QModelIndexList bad = view->model()->match(view->model()->index(0, 0), RowsModel::BadRole, true, -1,
                                                             Qt::MatchExactly);
            return panel->isHidden() || bad.isEmpty() ||
                   view->viewport()->visibleRegion().contains(view->visualRect(bad.constLast()).center());
        });
    }

    QString missingFromView() const
    {
        const TraceReader trace(onPage<TimelineView>());
        for (const int event : storyEvents()) {
            if (std::ranges::none_of(trace.rows(),
                                     [event](const TraceRow &row) { return row.event <= event && event <= row.lastEvent; }))
                return QString("a row for event %1").arg(event);
        }
        if (now().verdict() == Verdict::Duplicate && trace.view().trace().firstHighlightedRow() < 0)
            return "a highlighted row";
        if (!trace.showsResult())
            return "the result, with " + trace.view().hiddenRowsText();
        return showsHarmfulRows() ? QString() : QString("a harmful row");
    }

    void checkStory(const QString &name)
    {
        for (const int width : {1366, 1024}) {
            m_window->resize(width, 768);
            finishPaintedLayout();
            const QString label = QString("%1-%2-%3").arg(QTest::currentDataTag(), name).arg(width);
            if (const QString folder = qEnvironmentVariable("RETRYLAB_PICTURES"); !folder.isEmpty())
                m_window->grab().save(folder + u'/' + label + ".png");
            QVERIFY2(missingFromView().isEmpty(), qPrintable(label + ": " + missingFromView()));
        }
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init() { prepare(); }
    void cleanup() { tidyUp(); }

    void aFinishedRunShowsItsStory_data()
    {
        QTest::addColumn<QString>("design");
        QTest::addColumn<QString>("language");
        Sample sample = Sample::everyNth(15);
        for (const Design &design : builtInDesigns()) {
            for (const QString language : {"en", "ko"})
                sample.newRow(design.id + u'-' + language) << design.id << language;
        }
    }

    SLOW EXHAUSTIVE void aFinishedRunShowsItsStory()
    {
        QFETCH(QString, design);
        QFETCH(QString, language);
        openWindow({1366, 768});
        Language::use(language);
        Experiment experiment;
        experiment.design = *findDesign(design);
        for (const Case &one : killPointCases(experiment)) {
            run(one.experiment);
            checkStory(one.id);
        }
        run(raceOf(experiment, 2));
        checkStory("race");
        if (language != u"en")
            return;
        m_window->view().setExperiment(experiment);
        if (!playFailureUnder(FaultClass::Race))
            return;
        settle();
        checkStory("searched-race");
    }

    void aHarmfulRowIsScrolledIntoView()
    {
        openWindow({1024, 768});
        Experiment experiment = LabTest::experiment(u"effect-first", "before-insert-record");
        experiment.requestsEach = 30;
        experiment.fault.target = FaultTarget::onlyRequest(2);
        run(experiment);
        QCOMPARE(now().verdict(), Verdict::Duplicate);
        QVERIFY(showsHarmfulRows());
        const QScrollBar *bar = find<QTableView>("jobs")->verticalScrollBar();
        QVERIFY(bar->value() < bar->maximum());
    }

    void theFirstScreenShowsTheSystem()
    {
        openWindow({1024, 768});
        for (const char *part : {"client", "worker", "database"})
            QVERIFY(onPage<TimelineView>()->diagramView().scene().scene.texts().contains(part));
    }

    void theOutcomesFillThemselves()
    {
        openWindow({1366, 768});
        openPanel("showGuarantees");
        for (const QStringView design : {u"one-commit", u"payment-no-key"}) {
            chooseDesign(design);
            QCOMPARE(killPointOutcomes().constFirst(), "…");
            press("step"); // A live run does not stop it.
            QTRY_VERIFY(m_window->view().outcomes().shown().isWhole());
            QCOMPARE(killPointOutcomes().filter(QRegularExpression("^[a-z]")).size(), findDesign(design)->killPointCount());
        }
    }

    void keysAndSelectionAreTheSameOnEachPage()
    {
        openWindow({1366, 768});
        run(LabTest::experiment(u"effect-first", "before-insert-record"));
        for (const auto page : {MainWindow::Page::Lab, MainWindow::Page::Retention}) {
            m_window->showPage(page);
            auto *diagram = onPage<TimelineView>();
            const TablePanel &jobs = onPage<RunTables>()->table(ShownTable::Which::Jobs);
            QTRY_COMPARE(jobs.rowCount(), 2);
            finishPaintedLayout();
            TraceReader(diagram).press(Qt::Key_Return);
            QCOMPARE(jobs.highlightedRows(), QList{1});
            const QImage second = diagram->grab().toImage();
            jobs.view()->selectRow(0);
            QVERIFY(diagram->grab().toImage() != second);
            TraceReader(diagram).rewindToStart();
            QCOMPARE(jobs.rowCount(), 0);
            QCOMPARE(onPage<QSlider>()->value(), 0);
        }
    }
};

RETRYLAB_TEST(TestRunViewer)
#include "tst_runviewer.moc"

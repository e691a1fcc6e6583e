#include "export/runfile/guaranteestore.h"
#include "pages/lab/presentation/answerrow.h"
#include "pages/lecture/presenting/presentation.h"
#include "support/tools.h"
#include "ui/window/presentingtest.h"
#include "views/durability/pagetilesview.h"
#include "views/guarantees/guaranteeview.h"

#include <QCheckBox>

using namespace retrylab;

/// What-ifs, questions and the table of guarantees in a presented lecture.
class TestImprovising : public QObject, private PresentingTest
{
    Q_OBJECT

    void start(const QString &id)
    {
        openForClass({1280, 720});
        presentChapter();
        jumpTo(id);
    }
    void pressNext()
    {
        const qsizetype position = m_window->view().playback().position();
        key(Qt::Key_PageDown);
        QTRY_VERIFY(m_window->view().playback().position() > position && isResting());
    }
    void pressUntilConclusion(const Scenario &step)
    {
        for (int presses = 0; presses < 20 && conclusion() != step.conclusion() && !QTest::currentTestFailed(); ++presses)
            pressNext();
        QCOMPARE(conclusion(), step.conclusion());
    }
    QString markedOption() const
    {
        const auto *row = find<AnswerRow>();
        return row->isVisible() ? row->content().options.value(row->content().right) : QString();
    }
    Counts shownRows() const { return m_window->view().playback().moment().counts(); }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init() { prepare(); }
    void cleanup()
    {
        if (m_window)
            m_window->appearance().setPresenting(false);
        tidyUp();
    }

    /// It must come first, because a process searches each table only once.
    SLOW void openingALectureSearchesItsTable()
    {
        const auto restore = withVariables({{"XDG_CACHE_HOME", m_folder->filePath("cache")}});
        openForClass();
        const auto isStored = [this] {
            GuaranteeCache cache;
            GuaranteeTable table = chapterTable();
            GuaranteeStore::ofUser(m_window->session().workerProgram()).loadInto(cache, table);
            return cache.fill(table).isEmpty();
        };
        QVERIFY(!isStored());
        find<QAction>("editChapter")->trigger();
        QVERIFY(QTest::qWaitFor([&] { return lecture().isOpen(); }, waitLimitMs()));
        QTimer poll; // Reading the files at each turn of the event loop would starve the search.
        bool isDone = false;
        poll.callOnTimeout([&] { isDone = isStored(); });
        poll.start(500);
        QVERIFY(QTest::qWaitFor([&] { return isDone; }, 10 * waitLimitMs()));
        QVERIFY(!find<GuaranteeView>());
    }

    void aManualActionIsAWhatIf_data()
    {
        QTest::addColumn<QString>("step");
        QTest::addColumn<int>("presses");
        QTest::addColumn<QString>("action");
        QTest::addColumn<QString>("change");
        Sample sample = Sample::of({"power cut", "kill"});
        sample.newRow("power cut") << "traffic-fixed" << 1 << "cutTraffic"
                                   << "simulated power cut, which ends the traffic";
        sample.newRow("stop") << "traffic-fixed" << 1 << "stopTraffic"
                              << "stop the traffic";
        sample.newRow("kill") << "after-commit" << 1 << "kill"
                              << "kill (before reply)";
        sample.newRow("deletion after the result") << "retry" << 3 << "deleteRecords"
                                                   << "delete records";
        sample.newRow("retry before the script's") << "exercise-1" << 1 << "retry"
                                                   << "retry";
        sample.newRow("clock") << "expired-record" << 2 << "clockHour"
                               << "clock +1 h";
        sample.newRow("retry") << "before-commit" << 1 << "retry"
                               << "retry";
    }
    SAMPLED void aManualActionIsAWhatIf()
    {
        QFETCH(const QString, step);
        QFETCH(const int, presses);
        QFETCH(const QString, action);
        QFETCH(const QString, change);
        start(step);
        const QString planned = place();
        for (int press = 0; press < presses; ++press)
            pressNext();
        const qsizetype leftAt = m_window->view().playback().position();
        key(Qt::Key_W);
        trigger(qPrintable(action));
        QTRY_COMPARE(label("slideTitle"), "What if?");
        QTRY_VERIFY(now().hasEnded() && m_window->session().state() == LabSession::State::Idle);
        QCOMPARE(caption(), "Manually: " + change + " · Page Down returns to the lecture.");
        QVERIFY(find<HeadlineBar>()->isVisible() && feedback().isEmpty() && markedOption().isEmpty());
        QVERIFY(!find<QLabel>("slideSettings")->isVisible());
        QTRY_COMPARE(killPoints().isVisible(), !now().hasLostPower());
        savePicture("what-if-" + action);

        key(Qt::Key_PageDown);
        QCOMPARE(place(), planned);
        QCOMPARE(m_window->view().playback().position(), leftAt);
        pressUntilConclusion(*findScenario(step));
        QVERIFY(!markedOption().isEmpty());
    }

    void aRemoteGetsTheAnswerAtTheMomentThatWasAsked()
    {
        start("before-commit");
        QVERIFY(std::ranges::none_of(m_window->view().findChildren<QTableView *>(), &QWidget::isVisible));
        pressNext();
        QCOMPARE(markedOption(), "");
        pressNext();
        QCOMPARE(markedOption(), "(0, 0)");
        QCOMPARE(shownRows(), (Counts{0, 0}));
        QCOMPARE(label("slideTitle"), "The crash leaves 0 jobs and 0 records.");
        pressUntilConclusion(*findScenario(u"before-commit"));
        QCOMPARE(find<AnswerRow>()->accessibleName(), "(jobs, records) right after the crash: (0, 0) In the end: (1, 1).");

        key(Qt::Key_PageDown);
        QTRY_VERIFY(isAsking());
        QCOMPARE(markedOption(), "");
        key(Qt::Key_PageUp);
        QCOMPARE(markedOption(), "(0, 0)");
    }

    void votesOutlastAWhatIfAndTheQuestionReturns()
    {
        start("lost-reply");
        moveMouse();
        click<QCheckBox>("countHands");
        for (const char *choice : {"predict1", "predict2", "predict2"})
            click<QPushButton>(choice);
        pressNext();
        key(Qt::Key_F10, Qt::ShiftModifier);
        key(Qt::Key_PageUp);
        QTRY_VERIFY(isAsking() && find<QPushButton>("predict2")->isVisible());
        pressNext();
        trigger("clockDay");
        QTRY_COMPARE(label("slideTitle"), "What if?");
        QTRY_VERIFY(now().hasEnded() && isResting());
        key(Qt::Key_PageDown);
        pressUntilConclusion(*findScenario(u"lost-reply"));
        QCOMPARE(find<AnswerRow>()->content().options, (QStringList{"0 ↑ 0", "1 ↑ 1", "2 or more ↑ 2"}));
        QCOMPARE(find<AnswerRow>()->content().right, 1);
    }

    void closingTheLectureEndsItsUnfinishedRun()
    {
        openForClass();
        const Experiment own = m_window->view().experiment();
        find<QAction>("editChapter")->trigger();
        QTRY_VERIFY(lecture().isOpen());
        key(Qt::Key_F11);
        jumpTo("power-cut-full");
        key(Qt::Key_Escape);
        QTRY_VERIFY(!m_window->isFullScreen());
        trigger("closeLecture");
        m_window->showPage(MainWindow::Page::Lab);
        QTRY_VERIFY(m_window->session().state() == LabSession::State::Idle && now().clients().isEmpty());
        m_window->view().setAsks(false);
        press("run");
        QTRY_VERIFY(now().experiment() == own);
    }

    /// The expected options are reasoned from each step's caption.
    SLOW void everyQuestionOfTheChapterIsAnswered()
    {
        const QStringList expected{
            "1", "REPLAY", "PAYLOAD_CONFLICT", "(0, 0)",    "(1, 1)",    "(1, 0)", "1", "duplicate", "once",      "1", "0", "1",
            "0", "1",      "2 or more",        "2 or more", "2 or more", "1",      "1", "2 or more", "2 or more", "1", "0", "1"};
        start("lost-reply");
        QStringList marked;
        for (const Scenario &step : chapterScenarios()) {
            if (step.id() == "journal" || step.id() == "wal") {
                QCOMPARE(textSlide(), step.title());
                QTRY_VERIFY(find<PageTilesView>()->isVisible() && find<PageTilesView>()->shown().analysis);
                while (m_window->presentation().isBeforeAnswer())
                    key(Qt::Key_PageDown);
                key(Qt::Key_PageDown);
            }
            if (step.id() == "recap")
                key(Qt::Key_PageDown);
            if (step.isText() || step.options().isCovered()) // A vote has no answer.
                continue;
            QTRY_VERIFY(step.isSetUpIn(now().experiment()) && isAsking());
            QVERIFY(now().eventCount() == 1 && markedOption().isEmpty());
            pressUntilConclusion(step);
            marked << markedOption();
            key(Qt::Key_PageDown);
        }
        QCOMPARE(marked, expected);
    }

    void rowsKeepTheirSizeWhileCellsFill_data()
    {
        QTest::addColumn<QString>("language");
        QTest::newRow("English") << "en";
        QTest::newRow("Korean") << "ko";
    }
    void rowsKeepTheirSizeWhileCellsFill()
    {
        QFETCH(const QString, language);
        Language::use(language);
        for (const int width : {640, 920, 1700}) {
            GuaranteeView view;
            view.resize(width, 600);
            view.show();
            const auto sizes = [&view](const GuaranteeTable &table) {
                view.setTable(table);
                QList<int> all;
                for (int row = 0; row < view.model()->rowCount(); ++row)
                    all << view.rowHeight(row) << view.columnWidth(row % view.model()->columnCount());
                return all << int(view.hasRoomForLabels());
            };
            GuaranteeTable table = GuaranteeTable::of(chapterDesigns(), {});
            const QList<int> pending = sizes(table);
            for (const Verdict harm : {Verdict::Duplicate, Verdict::Lost, Verdict::ReusedId}) {
                for (DesignGuarantees &row : table.rows) {
                    row.cells.fill({.state = Guarantee::State::Holds});
                    row.cells[std::size_t(FaultClass::PowerCut)] = {
                        .state = Guarantee::State::Fails,
                        .failure = Counterexample{{}, harm},
                        .cure = GuaranteeSettings{Journal::Delete, Synchronous::Extra, row.design.hasOutbox()}};
                }
                QCOMPARE(sizes(table), pending);
            }
        }
    }
};

RETRYLAB_TEST(TestImprovising)
#include "tst_improvising.moc"

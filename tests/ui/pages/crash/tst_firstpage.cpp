#include "pages/crash/raildeck.h"
#include "ui/views/trace/tracereader.h"
#include "ui/window/windowtest.h"
#include "views/explanation/headlinebar.h"
#include "widgets/fittedlabel.h"

#include <QApplication>
#include <QMenu>
#include <QPushButton>
#include <QScrollBar>

using namespace retrylab;

/// The page as a class sees it: one sentence, a question at the death, and the fates of a design.
class TestFirstPage : public QObject, private WindowTest
{
    Q_OBJECT

    QString headline() const { return find<QLabel>("headlineText")->text(); }
    /// As it is at the very first start, in its usual speed; questions are asked.
    void openAsNew(QSize size = {1366, 768})
    {
        QSettings().remove(QStringLiteral("asksAtDeath"));
        openWindow(size);
    }
    void runToQuestion()
    {
        press("run");
        QTRY_VERIFY(find<HeadlineBar>()->isAsking());
        QCOMPARE(m_window->session().state(), LabSession::State::Paused);
    }
    void pickFromMenu(const char *button, const QString &id)
    {
        for (QAction *action : (find<QMenu>(button) ? find<QMenu>(button) : find<QToolButton>(button)->menu())->actions()) {
            if (action->data().toString() == id)
                return action->trigger();
        }
        QFAIL(qPrintable(id));
    }
    TraceReader trace() const { return TraceReader(find<TimelineView>()); }
    RailView *rail() const { return m_window->view().findChild<RailView *>(); }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init() { prepare(); }
    void cleanup() { tidyUp(); }

    /// Records deleted by hand, and one more retry: neither the prediction nor the gap is to blame for that.
    void whatComesAfterTheEndJudgesNeither_data()
    {
        QTest::addColumn<QString>("design");
        for (const char *design : {"one-commit", "cache-after-commit"})
            QTest::newRow(design) << design;
    }
    void whatComesAfterTheEndJudgesNeither()
    {
        QFETCH(QString, design);
        openAsNew();
        const Experiment experiment = LabTest::experiment(design, QStringLiteral("before-reply"));
        m_window->view().setExperiment(experiment);
        almostFullSpeed();
        runToQuestion();
        click<QPushButton>("predict1");
        settle();
        QVERIFY2(label("headlineDetail").startsWith("You predicted 1. Correct!"), qPrintable(label("headlineDetail")));
        trigger("deleteRecords");
        QTRY_VERIFY(now().records().isEmpty() && now().numbers().isEmpty());
        press("retry");
        QTRY_COMPARE(now().counts().jobs, 2);
        settle();
        QVERIFY2(!label("headlineDetail").contains("You predicted"), qPrintable(label("headlineDetail")));
        QTRY_COMPARE(rail()->fates()->value(*experiment.fault.place.step()), Verdict::Once);
    }

    void asksAndAnswers()
    {
        openAsNew();
        QVERIFY(headline().contains("is it safe to retry?"));
        almostFullSpeed();
        runToQuestion();
        QVERIFY(headline().contains("How many jobs"));
        QCOMPARE(now().counts(), (Counts{1, 0})); // The run has not gone on.
        openPanel("showExplanation");
        QVERIFY(!find<QLabel>("verdict")->isVisible());
        click<QPushButton>("predict1");
        settle();
        QCOMPARE(headline(), "1 request, 2 jobs: done twice.");
        QVERIFY(label("headlineDetail").startsWith("You predicted 1; the result is 2."));
        // The death again, with every panel.
        trigger("watchDeath");
        QVERIFY(trace().view().currentItem() < trace().rowWith("killed")); // It begins a little before, and plays up to it.
        QTRY_COMPARE(trace().currentText(), "worker 1: killed, before INSERT requests");
        QCOMPARE(column("requests", 1).size(), 0);
        QVERIFY(find<QAction>("watchDeath")->isEnabled()); // As often as it is asked for.
        QCOMPARE(headline(), "1 request, 2 jobs: done twice.");
        trace().press(Qt::Key_End);
        QVERIFY(m_window->view().playback().isAtEnd());
        QCOMPARE(column("requests", 1).size(), 1);
    }

    /// Who looks at another moment meanwhile is left there.
    void aReplayStopsForWhoLooksElsewhere()
    {
        openAsNew();
        fullSpeed();
        press("run");
        settle();
        trigger("watchDeath");
        trace().rewindToStart();
        QTRY_VERIFY(!find<QTimer>("replay")->isActive());
        QCOMPARE(m_window->view().playback().position(), 0);
    }

    /// Nobody is told to press a button that has another name now.
    void aPausedRunNamesItsButtons()
    {
        openAsNew();
        QVERIFY(label("headlineDetail").contains("Run"));
        m_window->session().start(m_window->view().experiment(), Run::Paused);
        QTRY_VERIFY2(label("headlineDetail").contains(find<QAction>("run")->text()), qPrintable(label("headlineDetail")));
        QCOMPARE(find<QAction>("run")->text(), "Resume");
    }

    /// What was seen before does not answer the question that is open now.
    void nothingGivesTheAnswerAway()
    {
        openAsNew();
        almostFullSpeed();
        runToQuestion();
        click<QPushButton>("goOnUnasked");
        settle();
        QTRY_VERIFY(rail()->accessibleDescription().contains(verdictWord(Verdict::Duplicate)));
        runToQuestion();
        for (const auto *widget : m_window->view().findChildren<QWidget *>()) {
            for (const QString &text : {widget->accessibleName(), widget->accessibleDescription()})
                QVERIFY2(!widget->isVisible() || !text.contains(verdictWord(Verdict::Duplicate)), qPrintable(text));
        }
        press("run"); // To resume is to go on, too.
        settle();
        QVERIFY(!find<HeadlineBar>()->isAsking());
    }

    void aClassPutsItsHandsUp()
    {
        openAsNew();
        almostFullSpeed();
        runToQuestion();
        QTest::mouseClick(find<QAbstractButton>("countHands"), Qt::LeftButton, {}, {6, 6});
        for (const char *hand : {"predict1", "predict1", "predict2"})
            click<QPushButton>(hand);
        QVERIFY(find<HeadlineBar>()->isAsking());
        click<QPushButton>("goOnUnasked");
        settle();
        QCOMPARE(label("headlineDetail"), "Votes for 0: 0  ·  for 1: 2  ·  for 2 or more: 1 ✓");
        QVERIFY(find<FittedLabel>("headlineDetail")->font().pixelSize() >=
                m_window->height() / 40); // To be read from the back row.
    }

    void everyGapShowsItsFate()
    {
        openAsNew();
        pickFromMenu("compare", QStringLiteral("one-commit"));
        trigger("everyGap");
        QTRY_COMPARE(headline(), "Only one design has an unsafe kill point.");
        QCOMPARE(m_window->view().runs().size(), 5 + 7); // So that a web page of them has every gap.
        using KillPointResults = QHash<int, Judgement>;
        QCOMPARE(rail()->fates(),
                 (KillPointResults{
                     {0, Verdict::Once}, {1, Verdict::Once}, {2, Verdict::Duplicate}, {3, Verdict::Once}, {4, Verdict::Once}}));
        const KillPointResults other = *find<RailView>("otherRail")->fates();
        QCOMPARE(other.size(), 7);
        QVERIFY(std::all_of(other.begin(), other.end(), [](const Judgement &one) { return one == Verdict::Once; }));
        // A click on a sign shows that death, beginning at the kill, and leaves the kill point there.
        QTest::mouseClick(rail(), Qt::LeftButton, {}, rail()->gapCentre(3));
        QVERIFY2(trace().currentText().startsWith("worker 1: killed"), qPrintable(trace().text()));
        QVERIFY2(trace().texts().value(trace().view().currentItem() - 1).endsWith("1 job, 1 record"), qPrintable(trace().text()));
        QCOMPARE(m_window->view().experiment().fault.place.step(), 3);
        // Its flag goes by its own cross only.
        QTest::mouseClick(rail(), Qt::LeftButton, {}, rail()->gapCentre(3));
        QCOMPARE(m_window->view().experiment().fault.place.step(), 3);
    }

    void choosingTheComparedDesignEndsTheComparison()
    {
        openAsNew();
        pickFromMenu("compare", QStringLiteral("one-commit"));
        QVERIFY(find<RailDeck>()->hasOther());
        pickFromMenu("designs", QStringLiteral("one-commit"));
        QCOMPARE(m_window->view().experiment().design, *findDesign(u"one-commit"));
        QVERIFY(!find<RailDeck>()->hasOther());
    }

    void killResultsStateTheirLimitAndOfferARace()
    {
        openAsNew({1024, 768});
        fullSpeed();
        m_window->view().setExperiment(LabTest::experiment(u"lookup-outside-no-key"));
        trigger("everyGap");
        QTRY_VERIFY(label("headlineDetail").startsWith("Only kills were tested"));
        QCOMPARE(rail()->fates()->size(), 7);
        QVERIFY(playFailureUnder(FaultClass::Race));
        QTRY_COMPARE(now().verdict(), Verdict::Duplicate);
        settle();
        QVERIFY(label("headlineDetail").startsWith("Cause: a race condition."));
        QVERIFY(rail()->fates()->isEmpty());
        QCOMPARE(nextStep(), "Try the fix");
    }

    /// What was said of all gaps is no longer said of other settings.
    void anOldSumGoes()
    {
        openAsNew();
        pickDesign("effect-only");
        trigger("everyGap");
        QTRY_VERIFY(headline().contains("kill points"));
        auto *level = find<QComboBox>("synchronous");
        level->setFocus();
        QTest::keyClick(level, Qt::Key_Home);
        QVERIFY2(!headline().contains("kill point"), qPrintable(headline()));
    }

    /// The keyboard does not jump from the answer to another button, which a presenter's Space would press.
    void spaceIsThePresenters()
    {
        openAsNew();
        almostFullSpeed();
        runToQuestion();
        click<QPushButton>("predict1");
        QVERIFY(!qobject_cast<QAbstractButton *>(QApplication::focusWidget()));
        pickFromMenu("compare", QStringLiteral("one-commit"));
        QVERIFY(!qobject_cast<QAbstractButton *>(QApplication::focusWidget()));
        settle();
    }

    void anOldVerdictIsMarked()
    {
        openAsNew();
        fullSpeed();
        press("run");
        settle();
        QCOMPARE(headline(), "1 request, 2 jobs: done twice.");
        pickDesign("one-commit");
        QCOMPARE(headline(), "The settings have changed. Run again.");
        press("run");
        settle();
        QCOMPARE(headline(), "1 request, 1 job: done once.");
    }

    void aKillPointsRecordingIsMarkedToo()
    {
        openAsNew();
        trigger("everyGap");
        QTRY_COMPARE(headline(), "1 of 5 kill points is unsafe.");
        QTest::mouseClick(rail(), Qt::LeftButton, {}, rail()->gapCentre(3));
        while (m_window->view().presenter().stepForward()) {}
        QCOMPARE(headline(), "1 request, 1 job: done once.");
        chooseIn("synchronous", "OFF");
        QCOMPARE(headline(), "The settings have changed. Run again.");
    }

    void borrowedSettingsGoBack()
    {
        openAsNew();
        const Experiment own = m_window->view().experiment();
        Experiment other = own;
        other.keepSeconds = 60;
        m_window->view().borrow(other, [] { return QStringLiteral("Retention"); });
        QVERIFY(find<QToolButton>("ownSettings")->isVisible());
        QCOMPARE(m_window->view().settings().own(), own);
        QTest::mouseClick(find<QToolButton>("ownSettings"), Qt::LeftButton);
        QCOMPARE(m_window->view().experiment(), own);
        QVERIFY(!find<QToolButton>("ownSettings")->isVisible());
        pickDesign("effect-only");
        find<QAction>("defaultSettings")->trigger();
        QCOMPARE(m_window->view().experiment(), ExperimentModel::defaults());
    }

    /// The page fits, and the trace shows the result, also beside another design and before an audience.
    void theResultIsInView_data()
    {
        QTest::addColumn<QString>("language");
        QTest::addColumn<QSize>("size");
        QTest::addColumn<QString>("other");
        for (const char *language : {"en", "ko"}) {
            for (const QSize size : {QSize(1024, 768), QSize(1366, 768)}) {
                for (const char *other : {"", "one-commit"})
                    QTest::addRow("%s %d %s", language, size.width(), other) << language << size << other;
            }
        }
    }
    void theResultIsInView()
    {
        QFETCH(QString, language);
        QFETCH(QSize, size);
        QFETCH(QString, other);
        Language::use(language);
        openAsNew(size);
        if (!other.isEmpty())
            pickFromMenu("compare", other);
        fullSpeed();
        press("run");
        settle();
        const auto isWhole = [this] {
            const auto *page = m_window->view().parentWidget();
            return page->height() >= m_window->view().minimumSizeHint().height();
        };
        QTRY_VERIFY(isWhole() && trace().showsResult());
        QTest::keyClick(m_window.get(), Qt::Key_F11);
        m_window->resize(size); // The offscreen platform's screen is smaller.
        QTRY_VERIFY(isWhole() && trace().isInView(trace().view().itemCount() - 1));
        QTest::keyClick(m_window.get(), Qt::Key_F11); // The size of the letters is the application's.
    }

    /// The longest sentences have room, at every size.
    void headlineIsWhole_data()
    {
        QTest::addColumn<QString>("language");
        QTest::addColumn<QSize>("size");
        for (const char *language : {"en", "ko"}) {
            for (const QSize size : {QSize(1024, 768), QSize(1366, 768), QSize(1920, 1080)})
                QTest::addRow("%s %dx%d", language, size.width(), size.height()) << language << size;
        }
    }
    void headlineIsWhole()
    {
        QFETCH(QString, language);
        QFETCH(QSize, size);
        Language::use(language);
        openAsNew(size);
        auto *bar = find<HeadlineBar>();
        const int height = bar->height();
        for (const Counted what : {Counted::Jobs, Counted::Mails, Counted::Charges}) {
            bar->ask({what, {}, false});
            QApplication::processEvents();
            QVERIFY(bar->isWhole());
            QCOMPARE(bar->height(), height); // Nothing jumps.
        }
        QVERIFY(bar->findChild<FittedLabel *>("headlineText")->font().pixelSize() >= size.height() / 40);
    }
};

RETRYLAB_TEST(TestFirstPage)
#include "tst_firstpage.moc"

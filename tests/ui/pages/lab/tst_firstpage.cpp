#include "ui/views/trace/tracereader.h"
#include "ui/window/windowtest.h"
#include "views/explanation/headlinebar.h"
#include "widgets/fittedlabel.h"

#include <QApplication>
#include <QMenu>
#include <QPushButton>
#include <QScrollBar>

using namespace retrylab;

/// The page as a class sees it: one sentence, a question at the death, and the outcomes of a design.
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
    TraceReader trace() const { return TraceReader(find<TimelineView>()); }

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
        trigger("showGuarantees");
        const Experiment experiment = LabTest::experiment(design, QStringLiteral("before-reply"));
        m_window->view().setExperiment(experiment);
        almostFullSpeed();
        runToQuestion();
        click<QPushButton>("predict1");
        settle();
        QCOMPARE(feedback(), "You predicted 1. Correct!");
        trigger("deleteRecords");
        QTRY_VERIFY(now().records().isEmpty() && now().numbers().isEmpty());
        press("retry");
        QTRY_COMPARE(now().counts().jobs, 2);
        settle();
        QCOMPARE(feedback(), QString());
        QCOMPARE(killPointOutcomes().value(*experiment.fault.place.step()), "once");
    }

    void asksAndAnswers()
    {
        openAsNew();
        QVERIFY(headline().contains("is it safe to retry?"));
        almostFullSpeed();
        runToQuestion();
        QVERIFY(headline().contains("After the retry, how many jobs"));
        QCOMPARE(now().counts(), (Counts{1, 0})); // The run has not gone on.
        click<QPushButton>("predict1");
        settle();
        QCOMPARE(headline(), "1 request, 2 jobs: done twice.");
        QCOMPARE(feedback(), "You predicted 1; the result is 2.");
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
        trigger("showGuarantees");
        almostFullSpeed();
        runToQuestion();
        click<QPushButton>("goOnUnasked");
        settle();
        QTRY_VERIFY(killPoints().accessibleDescription().contains(verdictWord(Verdict::Duplicate)));
        chooseDesign(u"effect-only"); // The outcomes of the first design are known, so its runs ask no more.
        runToQuestion();
        QCOMPARE(killPointOutcomes().join(QString()), QString());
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
        QCOMPARE(feedback(), "Votes for 0: 0  ·  for 1: 2  ·  for 2 or more: 1 ✓");
        m_window->setPresenting(true);
        m_window->resize(1366, 768); // The offscreen platform's screen is smaller.
        const auto *votes = find<FittedLabel>("headlineFeedback");
        QTRY_VERIFY(votes->isVisible() && votes->font().pixelSize() >= m_window->height() / 40); // For the back row.
        m_window->setPresenting(false);
    }

    void aPresentedQuestionNamesTheDurabilitySettings()
    {
        openAsNew();
        almostFullSpeed();
        Experiment cut = LabTest::experiment(u"one-commit", "after-reply");
        cut.fault.setCutsPower(true);
        cut.file.journal = Journal::Wal;
        cut.file.synchronous = Synchronous::Normal;
        m_window->view().setExperiment(cut);
        runToQuestion();
        QVERIFY(!headlineDetail().contains("WAL")); // The controls show it.
        m_window->setPresenting(true);
        QTRY_VERIFY(headlineDetail().contains("journal_mode=WAL, synchronous=NORMAL"));
        QVERIFY(find<QPushButton>("predict0")->toolTip().endsWith("(0)"));
        m_window->setPresenting(false);
    }

    void theFeedbackHasRoomBesideASuggestion()
    {
        HeadlineBar bar;
        bar.setCompact(true);
        bar.setFixedSize(1000, 96); // As on a slide at 1024x768.
        QFont large = bar.font();
        large.setPixelSize(22);
        bar.setFont(large);
        bar.showHeadline({.text = "2 of 3 requests: job lost.", .detail = {}}, "You predicted corrupt; the result is lost.");
        bar.setNextStep("Fix: synchronous = EXTRA", {});
        bar.show();
        QVERIFY(QTest::qWaitForWindowExposed(&bar));
        const auto *line = bar.findChild<FittedLabel *>("headlineFeedback");
        QVERIFY(bar.isWhole());
        QVERIFY2(line->width() >= bar.width() / 8, qPrintable(QString::number(line->width())));
    }

    void everyKillPointShowsItsOutcome()
    {
        openWindow({1366, 768});
        trigger("showGuarantees");
        QTRY_COMPARE(killPointOutcomes(), (QStringList{"once", "once", "duplicate", "once", "once"}));
        QCOMPARE(m_window->view().runs().size(), 5); // So that a web page of them has every kill point.
        pickDesign("one-commit");
        QTRY_COMPARE(killPointOutcomes(), QStringList(7, "once"));
        QCOMPARE(m_window->view().runs().size(), 7);
        for (int clicks = 0; clicks < 2; ++clicks) { // The second click does not clear it.
            QTest::mouseClick(&killPoints(), Qt::LeftButton, {}, killPoints().noteRect(3).center());
            QCOMPARE(m_window->view().experiment().fault.place.step(), 3);
        }
    }

    void aKillRevealsTheOutcomes()
    {
        openAsNew();
        fullSpeed();
        trigger("showGuarantees");
        chooseNoFailure();
        press("run");
        QTRY_VERIFY(now().assessment().requestCount() == 1 && now().hasEnded());
        QCOMPARE(killPointOutcomes().join("") + label("outcomeCaption"), "");
        clickGap(4);
        press("run");
        QTRY_COMPARE(killPointOutcomes(), QStringList({"once", "once", "duplicate", "once", "once"}));
    }

    void killResultsStateTheirLimitAndOfferARace()
    {
        openAsNew({1024, 768});
        fullSpeed();
        m_window->view().setExperiment(LabTest::experiment(u"lookup-outside-no-key"));
        trigger("showGuarantees");
        clickGap(6);
        press("run");
        QTRY_COMPARE(killPointOutcomes(), QStringList(7, "once"));
        QCOMPARE(label("outcomeCaption"), "outcome of a run");
        settle();
        QVERIFY(playFailureUnder(FaultClass::Race));
        QTRY_COMPARE(now().verdict(), Verdict::Duplicate);
        settle();
        QCOMPARE(m_window->view().report().headline.reason.causes.value(0).kind, CauseKind::Race);
        QCOMPARE(killPointOutcomes().join(QString()), QString());
        QTRY_COMPARE(nextStep(), "Fix: effect and record in one COMMIT");
    }

    /// What was said of all kill points is no longer said of other settings.
    void oldOutcomesGo()
    {
        openWindow({1366, 768});
        trigger("showGuarantees");
        pickDesign("effect-only");
        QTRY_VERIFY(killPointOutcomes().contains("duplicate"));
        chooseIn("synchronous", "OFF");
        QCOMPARE(killPointOutcomes(), QStringList(killPoints().itemCount(), "…"));
    }

    /// The keyboard does not jump from the answer to another button, which a presenter's Space would press.
    void spaceIsThePresenters()
    {
        openAsNew();
        almostFullSpeed();
        runToQuestion();
        click<QPushButton>("predict1");
        QVERIFY(!qobject_cast<QAbstractButton *>(QApplication::focusWidget()));
        clickGap(1);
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

    /// The page fits, and the trace shows the result, also before an audience.
    void theResultIsInView_data()
    {
        QTest::addColumn<QString>("language");
        QTest::addColumn<QSize>("size");
        for (const char *language : {"en", "ko"}) {
            for (const QSize size : {QSize(1024, 768), QSize(1366, 768)})
                QTest::addRow("%s %d", language, size.width()) << language << size;
        }
    }
    void theResultIsInView()
    {
        QFETCH(QString, language);
        QFETCH(QSize, size);
        Language::use(language);
        openAsNew(size);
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
        m_window->setPresenting(true);
        m_window->resize(size); // The offscreen platform's screen is smaller.
        bar->ask({Counted::Charges, {}, false});
        QTRY_VERIFY(bar->isWhole() && bar->findChild<FittedLabel *>("headlineText")->font().pixelSize() >= size.height() / 40);
        m_window->setPresenting(false);
    }
};

RETRYLAB_TEST(TestFirstPage)
#include "tst_firstpage.moc"

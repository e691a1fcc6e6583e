#include "ui/window/windowtest.h"
#include "widgets/choicebutton.h"

#include <QPushButton>

using namespace retrylab;

/// Choosing and running the less common designs in the window.
class TestDesignChoice : public QObject, WindowTest
{
    Q_OBJECT
    void take(const Design &design)
    {
        Experiment experiment;
        experiment.design = design;
        m_window->view().setExperiment(experiment);
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init()
    {
        prepare();
        openWindow({1024, 768});
        fullSpeed();
    }
    void cleanup() { tidyUp(); }

    /// What is mended afterwards does not make the gap safe.
    void reconciliationLeavesTheSignOfTheGap()
    {
        trigger("showGuarantees");
        for (const Experiment &experiment : {LabTest::experiment(u"payment-no-key", "before-commit"),
                                             LabTest::experiment(u"payment-after-commit", "before-charge-with-key")}) {
            m_window->view().setExperiment(experiment);
            press("run");
            QTRY_VERIFY(now().experiment().design == experiment.design && now().kill());
            settle();
            const Verdict fate = now().verdict();
            QVERIFY(isBad(fate));
            click<QAbstractButton>("reconcile");
            QTRY_COMPARE(now().verdict(), Verdict::Once);
            settle();
            const auto outcome = killPoints().results().value(*experiment.fault.place.step()).outcome;
            QCOMPARE(outcome.value_or(Judgement()), fate);
        }
    }

    /// Also where nothing is left to do after the death.
    void aRunThatAsksComesToItsEnd()
    {
        LabSession &session = m_window->session();
        m_window->view().setAsks(true);
        connect(&session, &LabSession::asked, this, [&session] { session.setPace(1); });
        Experiment experiment;
        experiment.design = *findDesign(u"outbox-mark-first");
        for (int gap = 0; gap < experiment.design.relayKillPointCount(); ++gap) {
            experiment.fault.place = FaultPlace::beforeRelayStep(gap);
            session.start(experiment, 1);
            settle();
            QVERIFY(now().kill());
            QCOMPARE(session.state(), LabSession::State::Idle);
        }
    }

    /// Several differ in their last words only.
    void theChosenDesignIsNamedWhole()
    {
        const auto *button = dynamic_cast<ChoiceButton *>(find<QToolButton>("designs"));
        QStringList shortened;
        for (const QString &language : Language::all()) {
            Language::use(language);
            for (const Design &design : builtInDesigns()) {
                take(design);
                QTRY_COMPARE(button->text(), design.title());
                finishLayout();
                if (button->shownText() != design.title())
                    shortened << button->shownText();
            }
        }
        QVERIFY2(shortened.isEmpty(), qPrintable(shortened.join(u'\n')));
    }

    void aCacheIsEmptiedLikeTheRecords()
    {
        take(*findDesign(u"cache-after-commit"));
        press("run");
        QTRY_COMPARE(now().numbers().size(), 1);
        settle();
        trigger("deleteRecords");
        QTRY_VERIFY(now().numbers().isEmpty() && find<QAction>("retry")->isEnabled());
        press("retry");
        QTRY_COMPARE(now().verdict(), Verdict::Duplicate);
    }
};

RETRYLAB_TEST(TestDesignChoice)
#include "tst_designchoice.moc"

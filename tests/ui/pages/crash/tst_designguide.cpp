#include "pages/crash/settings/designguide.h"
#include "ui/window/windowtest.h"

#include <QPushButton>
#include <QRadioButton>

using namespace retrylab;

/// "Which design should I use?", and the designs that it leads to, in the window.
class TestDesignGuide : public QObject, WindowTest
{
    Q_OBJECT
    void choose(int question, int answer)
    {
        auto *button = find<DesignGuide>()->findChildren<QRadioButton *>().at(2 * question + answer);
        QTest::keyClick(button, Qt::Key_Space);
        QVERIFY(button->isChecked());
    }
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

    void everyDoubtIsRunInPlainSight()
    {
        const Experiment own = m_window->view().experiment();
        const QList<RequirementQuestion> questions = requirementQuestions();
        m_window->view().showDesignGuide();
        for (int question = 0; question < questions.size(); ++question) {
            for (const int answer : {0, 1}) {
                const RequirementQuestion::Answer &doubted = questions[question].answers[std::size_t(answer)];
                choose(question, answer);
                click<QPushButton>(qPrintable(QString("doubt%1").arg(question + 1)));
                QVERIFY(!find<DesignGuide>()->isVisible());
                QTRY_VERIFY(now().experiment().design == doubted.against.design && now().kill());
                settle();
                QCOMPARE(now().verdict(), doubted.end);
                click<QToolButton>("ownSettings");
                QVERIFY(find<DesignGuide>()->isVisible());
                QCOMPARE(m_window->view().experiment(), own);
            }
        }
        click<QPushButton>("doubt3");
        m_window->view().showDesignGuide();
        click<QPushButton>("useDesign"); // With the answers of before, and nothing of the doubt.
        QCOMPARE(m_window->view().settings().own().design.id, "payment-phases");
        QCOMPARE(m_window->view().experiment().keepSeconds, own.keepSeconds);
    }

    void anotherDesignEndsTheDoubt()
    {
        m_window->view().showDesignGuide();
        click<QPushButton>("doubt3");
        QTRY_VERIFY(now().experiment().keepSeconds && now().kill());
        settle();
        pickDesign("effect-only");
        QCOMPARE(m_window->view().settings().own().design.id, "effect-only");
        QVERIFY(!m_window->view().experiment().keepSeconds);
    }

    /// What is mended afterwards does not make the gap safe.
    void reconciliationLeavesTheSignOfTheGap()
    {
        const auto *rail = m_window->view().findChild<RailView *>();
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
            QTRY_COMPARE(rail->fates()->value(*experiment.fault.place.step()), fate);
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

    void saysWhatItsAdviceLeavesOpen()
    {
        m_window->view().showDesignGuide();
        choose(0, 1);
        QVERIFY(label("advice").contains("at-least-once"));
        choose(1, 1);
        QVERIFY(!label("advice").contains("at-least-once") && !label("advice").contains("reject"));
        choose(2, 1);
        QVERIFY(label("advice").contains("reject"));
    }

    /// Several differ in their last words only.
    void theChosenDesignIsNamedWhole()
    {
        for (const QString &language : Language::all()) {
            Language::use(language);
            for (const Design &design : builtInDesigns()) {
                take(design);
                const auto *button = find<QToolButton>("designs");
                QTRY_COMPARE(button->text(), design.title());
                QTRY_VERIFY2(button->width() >= button->sizeHint().width(), qPrintable(design.title()));
            }
        }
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

RETRYLAB_TEST(TestDesignGuide)
#include "tst_designguide.moc"

#include "model/experiment/clientmode.h"
#include "model/experiment/tellinggap.h"
#include "pages/lab/settings/experimentpanel.h"
#include "pages/lab/settings/killpointlist.h"
#include "support/i18n/language.h"
#include "support/labtest.h"
#include "widgets/plaincombo.h"
#include "widgets/theme.h"

#include <QApplication>
#include <QCheckBox>
#include <QComboBox>
#include <QLineEdit>
#include <QScrollArea>
#include <QSignalSpy>
#include <QSpinBox>
#include <QToolButton>
#include <QWheelEvent>

using namespace retrylab;

/// The fields that make an experiment, by real keys and clicks.
class TestExperimentPanel : public QObject
{
    Q_OBJECT

    /// As the design button does.
    static void chooseDesign(ExperimentPanel &panel, const Design &design)
    {
        Experiment experiment = panel.experiment();
        changeDesign(experiment, design);
        panel.setExperiment(experiment);
    }

    static void setKillGap(ExperimentPanel &panel, std::optional<int> gap)
    {
        Experiment experiment = panel.experiment();
        experiment.fault.place = FaultPlace::beforeStep(gap);
        panel.setExperiment(experiment);
    }

private Q_SLOTS:
    void initTestCase() { applyScheme(Scheme::Light); }
    void cleanup()
    {
        Language::use("en");
        QApplication::processEvents();
    }

    void experimentBeginsWithTheMainCase()
    {
        ExperimentPanel panel;
        const Experiment experiment = panel.experiment();
        QCOMPARE(experiment.design.id, "one-commit");
        QCOMPARE(killPointId(experiment.design, *experiment.fault.place.step()), "before-commit");
        QCOMPARE(experiment.request, (Request{"reader-1", "request-7", "report"}));
        QCOMPARE(experiment.file, FileSettings());
        QVERIFY(panel.isValid());
    }

    /// Some come and go with the design, and some are folded: what stays keeps its height.
    void noFieldVanishesWhenOthersHide()
    {
        ExperimentPanel panel;
        panel.resize(280, 900);
        panel.show();
        auto *more = panel.findChild<QToolButton *>("more");
        QTest::mouseClick(more, Qt::LeftButton);
        QCoreApplication::processEvents();
        QTest::mouseClick(more, Qt::LeftButton);
        const int height = more->sizeHint().height();
        chooseDesign(panel, *findDesign(u"payment-no-key")); // It reaches a service, which has a field.
        QCoreApplication::processEvents();
        QVERIFY(panel.findChild<QComboBox *>("service")->isVisible());
        QCOMPARE(more->height(), height);
    }

    void aNumberBelowTheRangeBecomesTheMinimum()
    {
        ExperimentPanel panel;
        auto *timeout = panel.findChild<QSpinBox *>("timeout");
        timeout->selectAll();
        QTest::keyClicks(timeout, "5");
        QTest::keyClick(timeout, Qt::Key_Return);
        QCOMPARE(panel.experiment().policy.timeoutMs, 10);
        QVERIFY(timeout->toolTip().contains("Range: 10 to "));
    }

    void choicesAreNotShortenedAndNoSectionIsEmpty()
    {
        ExperimentPanel panel;
        panel.resize(15 * panel.fontMetrics().height(), 900);
        panel.show();
        QTest::mouseClick(panel.findChild<QToolButton *>("more"), Qt::LeftButton);
        chooseDesign(panel, *findDesign(u"payment-no-key"));
        QCoreApplication::processEvents();
        for (const char *name : {"retryAs", "service"}) {
            auto *combo = dynamic_cast<PlainCombo *>(panel.findChild<QComboBox *>(name));
            combo->setCurrentIndex(combo->count() - 1);
            QTRY_COMPARE(combo->shownChoice(), combo->choice());
        }
        const auto lines = [&panel] {
            return std::ranges::count_if(panel.findChildren<QFrame *>(), [](const QFrame *frame) {
                return frame->frameShape() == QFrame::HLine && frame->isVisible();
            });
        };
        QCOMPARE(lines(), 2);
        Experiment traffic = panel.experiment();
        setClientsWithDefaults(traffic, 3, ClientMode::Continuous);
        panel.setExperiment(traffic);
        QCOMPARE(lines(), 1);
    }

    void everyFieldReachesTheExperiment()
    {
        ExperimentPanel panel;
        QSignalSpy changed(&panel, &ExperimentPanel::changed);
        const auto type = [&](const char *name, const char *text) {
            auto *field = panel.findChild<QWidget *>(name);
            QVERIFY(field);
            field->setFocus();
            if (auto *line = qobject_cast<QLineEdit *>(field))
                line->selectAll();
            else if (auto *number = qobject_cast<QSpinBox *>(field))
                number->selectAll();
            QTest::keyClicks(field, text);
            QTest::keyClick(field, Qt::Key_Return);
        };
        type("scope", "me");
        type("rid", "r1");
        type("payload", "p <b>");
        type("tries", "4");
        type("timeout", "450");
        type("backoff", "0");
        type("lockWait", "20");
        type("requestsEach", "3");
        type("firstTryDelay", "900");
        type("jitter", "40");
        type("seed", "99");
        QTest::keyClick(panel.findChild<QComboBox *>("retryAs"), Qt::Key_Down);
        QTest::keyClick(panel.findChild<QComboBox *>("retryDesign"), Qt::Key_Down);
        QTest::keyClick(panel.findChild<QCheckBox *>("emptyFirst"), Qt::Key_Space);
        const Experiment e = panel.experiment();
        QCOMPARE(e.request, (Request{"me", "r1", "p <b>"}));
        QCOMPARE(e.policy, (ClientPolicy{4, 450, 0, 40, 99, RetryAs::NewNumber}));
        QCOMPARE(e.requestsEach, 3);
        QCOMPARE(e.firstTryDelayMs, 900);
        QCOMPARE(e.file.lockWaitMs, 20);
        QCOMPARE(e.retryDesign, *findDesign(u"one-commit"));
        QVERIFY(!e.emptyFirst);
        QVERIFY(changed.size() >= 12);
        QCOMPARE(changed.constLast()[0].value<Experiment>(), e);

        changed.clear();
        Experiment other;
        other.design = *findDesign(u"effect-first");
        other.fault.place = FaultPlace::beforeStep(2);
        panel.setExperiment(other);
        QCOMPARE(changed.size(), 0);
        QCOMPARE(panel.experiment(), other);
    }

    /// What makes no sense cannot be run, and is said.
    void retriesAndRelays()
    {
        ExperimentPanel panel;
        auto *how = panel.findChild<QComboBox *>("retryAs");
        QTest::keyClick(how, Qt::Key_End);
        QCOMPARE(panel.experiment().policy.retryAs, RetryAs::OtherOrder);
        QVERIFY(panel.problem().contains("JSON"));
        panel.findChild<QLineEdit *>("payload")->setText(R"({"item":"A4 paper","qty":1})");
        QVERIFY2(panel.isValid(), qPrintable(panel.problem()));
        QVERIFY(panel.findChild<QSpinBox *>("relays")->isHidden());
        Experiment outbox = panel.experiment();
        outbox.design = *findDesign(u"outbox");
        panel.setExperiment(outbox);
        auto *relays = panel.findChild<QSpinBox *>("relays");
        QVERIFY(!relays->isHidden());
        QTest::keyClick(relays, Qt::Key_Up);
        QCOMPARE(panel.experiment().relays, 2);
    }

    /// Another design brings its own kill points, with the most telling one chosen.
    void designBringsItsKillPoints()
    {
        ExperimentPanel panel;
        KillPointList list;
        for (const Design &one : builtInDesigns()) {
            chooseDesign(panel, one);
            list.setExperiment(panel.experiment());
            QCOMPARE(panel.experiment().design, one);
            QCOMPARE(list.itemCount(), one.killPointCount() + one.relayKillPointCount());
            QVERIFY(panel.experiment().fault.place.step());
            QCOMPARE(list.currentItem(), *panel.experiment().fault.place.step());
        }
    }

    void runHasOneKillPoint()
    {
        Experiment experiment = LabTest::experiment(u"outbox");
        experiment.fault.place = FaultPlace::insideStep(2, 1);
        KillPointList list;
        list.setExperiment(experiment);
        connect(&list, &KillPointList::picked, &list, [&](const FaultPlace &place) {
            experiment.fault.place = place;
            list.setExperiment(experiment);
        });
        QTest::keyClick(&list, Qt::Key_End);
        QCOMPARE(experiment.fault.place, FaultPlace::beforeRelayStep(experiment.design.relayKillPointCount() - 1));
        QTest::keyClick(&list, Qt::Key_Home);
        QCOMPARE(experiment.fault.place, FaultPlace::beforeStep(0));
        QTest::keyClick(&list, Qt::Key_Delete);
        QVERIFY(!experiment.fault.place);
    }

    void emptyKeyIsRefused()
    {
        ExperimentPanel panel;
        auto *rid = panel.findChild<QLineEdit *>("rid");
        rid->selectAll();
        QTest::keyClick(rid, Qt::Key_Delete);
        QVERIFY(!panel.isValid());
        QVERIFY(!panel.problem().isEmpty());
        QCOMPARE(rid->actions().size(), 1); // A sign, and not colour alone.
        QCOMPARE(rid->actions().constFirst()->toolTip(), panel.problem());
        QTest::keyClicks(rid, "x");
        QVERIFY(panel.isValid());
        QVERIFY(rid->actions().isEmpty());
    }

    /// The list of steps and the list of file operations are one choice.
    void killPointBothWays()
    {
        ExperimentPanel panel;
        QSignalSpy changed(&panel, &ExperimentPanel::changed);
        auto *kill = panel.findChild<QComboBox *>("killInside");
        Experiment inside = panel.experiment();
        inside.fault.place = FaultPlace::insideStep(4, 1);
        panel.setFileOperations({{inside.fault.place}});
        panel.setExperiment(inside);
        QCOMPARE(kill->currentIndex(), 1);
        setKillGap(panel, 2);
        QCOMPARE(kill->currentIndex(), 0);
        QCOMPARE(changed.size(), 0);
        QTest::keyClick(kill, Qt::Key_Down);
        QCOMPARE(panel.experiment().fault.place, inside.fault.place);
        QCOMPARE(changed.size(), 1);
        QTest::keyClick(kill, Qt::Key_Up);
        QCOMPARE(panel.experiment().fault.place, FaultPlace::beforeStep(4));
        QCOMPARE(changed.size(), 2);
        QTest::keyClick(panel.findChild<QComboBox *>("retryDesign"), Qt::Key_End);
        QCOMPARE(changed.size(), 3);
    }

    void chosenStepIsKeptInAnotherDesign()
    {
        ExperimentPanel panel;
        setKillGap(panel, killPointFromId(panel.experiment().design, u"before-insert-job"));
        chooseDesign(panel, builtInDesigns()[1]);
        QVERIFY(panel.experiment().design != builtInDesigns().constFirst());
        QCOMPARE(killPointId(panel.experiment().design, *panel.experiment().fault.place.step()), "before-insert-job");
        setKillGap(panel, std::nullopt);
        chooseDesign(panel, builtInDesigns()[2]);
        QVERIFY(!panel.experiment().fault.place.step());
    }

    /// A design of the user's own is shown by its name, and a change of anything else keeps it.
    void ownDesignIsKept()
    {
        ExperimentPanel panel;
        Experiment own;
        own.design = {"mine", {Step::InsertRecord, Step::InsertJob, Step::Reply}, false};
        own.retryDesign = Design{"other", {Step::InsertJob, Step::Reply}, true};
        own.fault.place = FaultPlace::beforeStep(1);
        own.file.journal = Journal::Persist;
        panel.setExperiment(own);
        QTest::keyClick(panel.findChild<QCheckBox *>("emptyFirst"), Qt::Key_Space);
        own.emptyFirst = false;
        QCOMPARE(panel.experiment(), own);
    }

    /// The seldom ones are folded away, by mouse and by key, and never in force without a word.
    void moreIsUnfolded()
    {
        ExperimentPanel panel;
        panel.resize(260, 420);
        panel.show();
        auto *more = panel.findChild<QToolButton *>("more");
        auto *each = panel.findChild<QSpinBox *>("requestsEach");
        const auto isShown = [&](const char *name) { return panel.findChild<QWidget *>(name)->isVisible(); };
        const auto all = [&] { return isShown("requestsEach") && isShown("firstTryDelay") && isShown("jitter") && isShown("seed"); };
        QVERIFY(!isShown("requestsEach") && !isShown("seed"));
        const QString folded = more->text();
        QTest::mouseClick(more, Qt::LeftButton);
        QVERIFY(all());
        auto *seed = panel.findChild<QSpinBox *>("seed");
        QVERIFY(!seed->visibleRegion().isEmpty()); // What was asked for is in view, in a low window too.
        QTest::keyClick(more, Qt::Key_Space);
        QVERIFY(!isShown("jitter"));
        QCOMPARE(more->text(), folded);
        QTest::keyClick(more, Qt::Key_Space);
        QTest::keyClick(each, Qt::Key_Up);
        QCOMPARE(panel.experiment().requestsEach, 2);
        QTest::mouseClick(more, Qt::LeftButton);
        QVERIFY(!all() && more->text() != folded);
        QCOMPARE(more->accessibleName(), more->text());
        Experiment other = panel.experiment();
        other.requestsEach = 1;
        other.policy.jitter = 10;
        panel.setExperiment(other);
        QVERIFY(all());
        QCOMPARE(panel.experiment(), other);
    }

    void wheelOnlyChangesWhatHasTheFocus()
    {
        ExperimentPanel panel;
        panel.resize(240, 690);
        panel.show();
        auto *tries = panel.findChild<QSpinBox *>("tries");
        const QPointF at = QRectF(tries->rect()).center();
        const auto wheel = [&] {
            QWheelEvent event(at, tries->mapToGlobal(at), {}, {0, 120}, {}, {}, Qt::NoScrollPhase, false);
            QApplication::sendEvent(tries, &event);
        };
        panel.findChild<QLineEdit *>("rid")->setFocus();
        wheel();
        QCOMPARE(panel.experiment().policy.tries, 3);
        panel.activateWindow();
        tries->setFocus();
        QTRY_VERIFY(tries->hasFocus());
        wheel();
        QCOMPARE(panel.experiment().policy.tries, 4);
    }

    /// Whatever the font, the column is wide enough for its fields.
    void fieldsAreNeverCut()
    {
        const QFont normal = QApplication::font();
        QFont big = normal;
        big.setPointSizeF(normal.pointSizeF() * 1.5);
        ExperimentPanel panel;
        panel.resize(100, 690);
        panel.show();
        panel.findChild<QToolButton *>("more")->click();
        for (const QFont &font : {normal, big}) {
            QApplication::setFont(font);
            QApplication::processEvents();
            panel.resize(panel.minimumSizeHint().width(), 690);
            QApplication::processEvents();
            auto *area = panel.findChild<QScrollArea *>();
            for (const char *name : {"retryDesign", "lockWait", "rid", "journal", "killInside", "firstTryDelay"}) {
                auto *field = panel.findChild<QWidget *>(name);
                const int right = field->mapTo(area->viewport(), field->rect().topRight()).x();
                QVERIFY2(right < area->viewport()->width(), name);
                QVERIFY2(field->width() >= field->minimumSizeHint().width(), name);
            }
        }
        QApplication::setFont(normal);
    }

    void fieldsAreNamed()
    {
        ExperimentPanel panel;
        for (const char *name : {"retryDesign", "journal", "killInside", "scope", "rid",
                                 "payload", "tries", "timeout", "backoff", "lockWait",
                                 "requestsEach", "firstTryDelay", "jitter", "seed"}) {
            auto *field = panel.findChild<QWidget *>(name);
            QVERIFY2(!field->accessibleName().isEmpty() && !field->toolTip().isEmpty(), name);
        }
    }
};

RETRYLAB_TEST(TestExperimentPanel)
#include "tst_experimentpanel.moc"

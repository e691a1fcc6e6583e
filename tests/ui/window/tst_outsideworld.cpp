#include "export/runfile/runfile.h"
#include "narration/why.h"
#include "pages/lab/labview.h"
#include "pages/lab/bars/reconcilebar.h"
#include "ui/window/windowtest.h"

#include <QCheckBox>
#include <QPushButton>

using namespace retrylab;

/// Mail, payment and the clock in the real window.
class TestOutsideWorld : public QObject, private WindowTest
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init() { prepare(); }
    void cleanup() { tidyUp(); }

    /// Charged twice, seen in the service's own table, and mended with one click.
    void paymentIsReconciled()
    {
        open();
        QVERIFY(find<ReconcileBar>()->isHidden());
        chooseDesign(u"payment-no-key");
        clickGap(int(findDesign(u"payment-no-key")->steps.indexOf(Step::Commit)));
        fullSpeed();
        press("run");
        settle();
        QCOMPARE(now().verdict(), Verdict::Duplicate);
        QVERIFY(find<ReconcileBar>()->isVisible());
        QCOMPARE(column("charges", 0), (QStringList{"", "copy of 1"}));
        QTRY_VERIFY(find<QPushButton>("reconcile")->isEnabled());
        click<QPushButton>("reconcile");
        QTRY_COMPARE(now().chargeCount(), 1);
        settle();
        QCOMPARE(column("charges", 0), (QStringList{"", ""}));
        QCOMPARE(column("charges", 4), (QStringList{"paid", "refunded"}));
        QCOMPARE(now().verdict(), Verdict::Once);
        QTRY_VERIFY(!find<QPushButton>("reconcile")->isEnabled());
        QCOMPARE(headlineDetail(), "Reconciliation had to correct the charges.");
        QCOMPARE(label("headlineSign"), "!");
        QVERIFY(!explain(now()).paragraphs.join(u' ').contains("exactly once"));
        QVERIFY(labelOf(now()).endsWith("↩ repaired"));
        const auto claimsMatch = [this] {
            return std::ranges::any_of(find<ReconcileBar>()->findChildren<QLabel *>(),
                                       [](const QLabel *one) { return one->text() == u"charges and records match"; });
        };
        QVERIFY(claimsMatch());
        for (auto *rewind = find<QSlider>("rewind"); rewind->value() > 1; rewind->setValue(rewind->value() - 1))
            QVERIFY(!column("charges", 0).contains("copy of 1") || !claimsMatch());
        // Back in time, the second charge stands.
        find<QSlider>("rewind")->setValue(find<QSlider>("rewind")->maximum() - 3);
        QCOMPARE(column("charges", 0).last(), QStringLiteral("copy of 1"));
    }

    /// The relay's steps are kill points like any other, listed after the worker's.
    SLOW void relayDies()
    {
        open();
        openPanel("showGuarantees");
        QCOMPARE(killPoints().itemCount(), findDesign(u"one-commit")->killPointCount());
        chooseDesign(u"outbox");
        const Design &outbox = *findDesign(u"outbox");
        const int first = outbox.killPointCount(), mark = int(outbox.relay.indexOf(Step::MarkSent));
        QCOMPARE(killPoints().itemCount(), first + outbox.relayKillPointCount());
        clickGap(first + mark);
        QCOMPARE(m_window->view().experiment().fault.place.relayStep(), std::optional(mark));
        QCOMPARE(m_window->view().experiment().fault.place.step(), std::nullopt);
        QVERIFY(killPoints().itemText(first + mark).contains(relayKillPointLabel(outbox, mark)));
        fullSpeed();
        press("run");
        settle();
        QCOMPARE(column("mails", 0), (QStringList{"", "copy of 1"}));
        QCOMPARE(column("outbox", 3), QStringList{"sent"});
        QCOMPARE(now().verdict(), Verdict::Duplicate);
        QCOMPARE(killPointOutcomes().value(first + mark), "duplicate");
        QCOMPARE(killPointOutcomes().value(mark), "once");
        for (int gap : {0, mark}) {
            clickGap(first + gap);
            QCOMPARE(m_window->view().experiment().fault.place.relayStep(), std::optional(gap));
        }
        // A receiver that knows the number again gets it once.
        click<QCheckBox>("recognises");
        press("run");
        settle();
        QCOMPARE(now().mails().size(), 1);
        QCOMPARE(now().verdict(), Verdict::Once);
        clickGap(0); // One death a run.
        QCOMPARE(m_window->view().experiment().fault.place.relayStep(), std::nullopt);
    }

    /// By hand in the lab: the request, then two hours on, then the retry.
    void clockIsMoved()
    {
        open();
        QVERIFY(!find<QAction>("clockHour")->isEnabled());
        chooseNoFailure();
        Experiment experiment = m_window->view().experiment();
        experiment.keepSeconds = 7200;
        m_window->view().setExperiment(experiment);
        fullSpeed();
        press("run");
        settle();
        find<QAction>("clockHour")->trigger();
        press("retry");
        settle();
        QCOMPARE(now().clients().constFirst().reply->kind, ReplyKind::Replay);
        find<QAction>("clockHour")->trigger();
        press("retry");
        settle();
        QCOMPARE(now().clients().constFirst().reply->kind, ReplyKind::New);
        QCOMPARE(now().counts(), (Counts{2, 1}));
    }
};

RETRYLAB_TEST(TestOutsideWorld)
#include "tst_outsideworld.moc"

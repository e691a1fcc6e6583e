#include "durability/modeltext.h"
#include "i18n/language.h"
#include "powercutpage/operationspainting.h"
#include "ui/powercutpage/powercutpage.h"
#include "widgets/theme.h"

#include <QAbstractButton>
#include <QApplication>
#include <QHelpEvent>
#include <QLabel>
#include <QScrollBar>
#include <QSet>
#include <QSignalSpy>
#include <QToolTip>

using namespace retrylab;

namespace {

constexpr QStringView kLost = u"an acknowledged request is lost";

} // namespace

class TestPowerCutView : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { applyScheme(Scheme::Light); }
    void init() { failOnWarnings(); }
    void cleanup()
    {
        Language::use("en");
        QApplication::processEvents();
    }

    void recordsByItselfWhenItIsShown()
    {
        PowerCutPage page;
        QApplication::processEvents();
        QVERIFY(!page.cut->isEnabled());
        QVERIFY(!page.operations->accessibleDescription().contains(u"after operation"));
        page.show();
        // Just after the first acknowledgement; what was recorded is known from recording it here.
        Workload workload;
        const auto trace = record(workload);
        QVERIFY(trace);
        QCOMPARE(page.operations->cut(), cutAfterCommit(*trace, 1));
        QVERIFY(page.operations->accessibleDescription().contains(
            QStringLiteral("after operation %1 of %2").arg(trace->commits[0].end).arg(trace->ops.size())));
        QVERIFY(page.outcomes->accessibleDescription().contains(u"Cut the power"));
        QVERIFY(!page.goOn->isEnabled());
        QVERIFY(page.failures.isEmpty());
    }

    void keysAndClicksMoveTheCut()
    {
        PowerCutPage page;
        page.show();
        QSignalSpy spy(page.operations, &OperationsView::cutPicked);
        const auto picked = [&] { return spy.takeLast().at(0).value<Cut>(); };
        const Cut told = page.operations->cut();
        QTest::keyClick(page.operations, Qt::Key_Up); // The same operations, and the client not told yet.
        QCOMPARE(picked(), (Cut{told.afterOps, 0}));
        QTest::keyClick(page.operations, Qt::Key_Up);
        QCOMPARE(picked(), (Cut{told.afterOps - 1, 0}));
        QTest::keyClick(page.operations, Qt::Key_Down);
        QTest::keyClick(page.operations, Qt::Key_Down);
        QCOMPARE(picked(), told);
        QTest::keyClick(page.operations, Qt::Key_Home);
        QCOMPARE(picked(), (Cut{0, 0}));
        spy.clear();
        QTest::keyClick(page.operations, Qt::Key_Up); // No further.
        QVERIFY(spy.isEmpty());
        QTest::keyClick(page.operations, Qt::Key_End);
        const Cut last = picked();
        QCOMPARE(last.acknowledged, 2);
        QVERIFY(page.operations->verticalScrollBar()->value() > 0); // It is in sight.
        QTest::keyClick(page.operations, Qt::Key_Down);
        QVERIFY(spy.isEmpty());
        for (int ops = 0; ops <= last.afterOps; ++ops) {
            const QPoint at = page.operations->pointOf({ops, ops >= last.afterOps ? 2 : ops >= told.afterOps ? 1 : 0});
            QTest::mouseClick(page.operations->viewport(), Qt::LeftButton, {}, at + QPoint(0, 2));
            QCOMPARE(page.operations->cut().afterOps, ops);
            QVERIFY(page.operations->accessibleDescription().contains(QStringLiteral("after operation %1 of").arg(ops)));
        }
        page.operations->setCut({1000, 0}); // No such moment.
        QCOMPARE(page.operations->cut(), last);
    }

    /// The journal is not deleted yet, or the client not told: nothing that anybody was promised can be lost.
    void fullSyncsLoseNothingBeforeTheAcknowledgement()
    {
        PowerCutPage page;
        page.show();
        QTest::keyClick(page.operations, Qt::Key_Up);
        page.cutThePower();
        QVERIFY(page.outcomes->count() >= 2);
        for (int row = 0; row < page.outcomes->count(); ++row)
            QVERIFY2(!page.outcome(row).contains(kLost), qPrintable(page.outcome(row)));
        QVERIFY(page.coverage->text().contains(u"all possible disk states"));
        // The first is chosen, and told.
        QCOMPARE(page.outcomes->currentRow(), 0);
        QVERIFY(page.operations->story());
        QVERIFY(!page.story->text().isEmpty());
        QVERIFY(page.goOn->isEnabled());
    }

    /// In large letters there is little room: how much is written may go, but not into which file.
    void fileIsNamedInLittleRoom()
    {
        const auto trace = record(levelWorkload({Journal::Delete, Synchronous::Full}, false));
        QVERIFY(trace);
        QFont large;
        large.setPointSizeF(large.pointSizeF() * 1.5);
        const QFontMetrics metrics(large);
        for (const char *language : {"en", "ko"}) {
            Language::use(language);
            for (const FileOp &op : trace->ops) {
                const QString whole = fileOpLabel(op);
                QCOMPARE(shortened(whole, metrics, metrics.horizontalAdvance(whole)), whole);
                const int room = 14 * metrics.height();
                const QString shown = shortened(whole, metrics, room);
                QVERIFY2(metrics.horizontalAdvance(shown) <= room, qPrintable(shown));
                const int end = Language::current() == u"ko" ? 0 : -1; // Where the name stands.
                QCOMPARE(shown.section(u' ', end, end), whole.section(u' ', end, end));
            }
        }
        Language::use("en");
    }

    void extraSyncKeepsWhatWasAcknowledged()
    {
        PowerCutPage page(Journal::Delete, Synchronous::Extra);
        page.show();
        page.cutThePower();
        QVERIFY(page.outcomes->count() > 0);
        QVERIFY(!page.anyOutcome(kLost));
    }

    void walNormalLosesAnAcknowledgedCommit()
    {
        PowerCutPage page(Journal::Wal, Synchronous::Normal);
        page.show();
        page.anywhere->click();
        page.cutThePower();
        QVERIFY(page.anyOutcome(kLost));
        QVERIFY(!page.anyOutcome(u"corrupt"));
        // Each example shows its own cut, and the fate of what was before it.
        for (int row = 0; row < page.outcomes->count(); ++row) {
            page.outcomes->setCurrentRow(row);
            QVERIFY(page.operations->story());
            QCOMPARE(page.operations->cut(), page.operations->story()->cut);
            QCOMPARE(page.outcome(row).contains(kLost) && page.operations->cut().acknowledged == 0, false);
        }
        QVERIFY(page.failures.isEmpty());
    }

    void checkpointIsForWalOnly()
    {
        PowerCutPage page;
        page.show();
        QVERIFY(!page.checkpoint->isEnabled());
        QTest::keyClick(page.journal, Qt::Key_End);
        QCOMPARE(page.journal->currentText(), "WAL");
        QVERIFY(page.checkpoint->isEnabled());
        page.waitForRecording();
        const QString without = page.operations->accessibleDescription();
        QTest::keyClick(page.checkpoint, Qt::Key_Space);
        QVERIFY(page.checkpoint->isChecked());
        QVERIFY(!page.cut->isEnabled());
        page.waitForRecording();
        QVERIFY(page.operations->accessibleDescription() != without); // More operations.
        QTest::keyClick(page.journal, Qt::Key_Home);
        QVERIFY(!page.checkpoint->isChecked());
        page.waitForRecording();
    }

    void cancelShowsWhatWasFoundSoFar()
    {
        PowerCutPage page(Journal::Delete, Synchronous::Off);
        page.view.show();
        page.transactions->setValue(4);
        page.waitForRecording();
        page.anywhere->click();
        QTest::mouseClick(page.cut, Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(page.coverage->text().contains(QRegularExpression("[1-9]")), 20'000);
        QTest::mouseClick(page.cancel, Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(page.cut->isEnabled(), 5'000);
        QVERIFY2(page.coverage->text().contains(u"cancelled"), qPrintable(page.coverage->text()));
        QVERIFY(page.outcomes->count() > 0);
    }

    void movingTheCutEmptiesTheOutcomes()
    {
        PowerCutPage page;
        page.show();
        page.anywhere->click();
        page.cutThePower();
        QVERIFY(page.outcomes->count() > 0);
        QTest::keyClick(page.operations, Qt::Key_Home);
        QCOMPARE(page.outcomes->count(), 0);
        QVERIFY(page.atMark->isChecked()); // Who moves the line means it.
        QVERIFY(!page.goOn->isEnabled());
        QVERIFY(!page.operations->story());
        QVERIFY(page.cut->isEnabled());
    }

    void changingSettingsWhileExploringStartsAnew()
    {
        PowerCutPage page(Journal::Delete, Synchronous::Off);
        page.show();
        page.anywhere->click();
        for (Synchronous level : {Synchronous::Normal, Synchronous::Off, Synchronous::Full}) {
            QTest::mouseClick(page.cut, Qt::LeftButton);
            QVERIFY(page.cancel->isEnabled());
            page.synchronous->setCurrentIndex(page.synchronous->findData(int(level)));
            QVERIFY(!page.cancel->isEnabled());
            page.waitForRecording();
            QCOMPARE(page.outcomes->count(), 0);
        }
        page.cutThePower();
        QVERIFY(!page.anyOutcome(u"corrupt")); // The answer is to the last question.
        // The lab's settings arrive while the page is hidden: recorded when it is seen again.
        page.view.hide();
        page.view.setWorkload(levelWorkload({Journal::Wal, Synchronous::Full}, false));
        QCOMPARE(page.journal->currentText(), "WAL");
        page.view.show();
        QCOMPARE(page.outcomes->count(), 0);
        page.waitForRecording();
        page.cutThePower();
        QVERIFY(!page.anyOutcome(kLost));
    }

    void speaksTheOtherLanguageAtOnce()
    {
        PowerCutPage page;
        page.show();
        page.cutThePower();
        page.outcomes->setCurrentRow(1);
        auto *disclaimer = page.view.findChild<QLabel *>("disclaimer");
        QCOMPARE(disclaimer->text(), powerCutDisclaimer());
        const QString english = disclaimer->text();
        const QString coverage = page.coverage->text();
        const QString outcome = page.outcome(1);
        Language::use("ko");
        QApplication::processEvents();
        QVERIFY(disclaimer->text() != english);
        QCOMPARE(disclaimer->text(), powerCutDisclaimer());
        QVERIFY(page.coverage->text() != coverage);
        QVERIFY(page.outcome(1) != outcome);
        QCOMPARE(page.outcomes->currentRow(), 1);
        QVERIFY(page.operations->story());
        Language::use("en");
        QApplication::processEvents();
        QCOMPARE(page.coverage->text(), coverage);
        QCOMPARE(page.outcome(1), outcome);
    }

    void theModelIsALink()
    {
        PowerCutPage page;
        QSignalSpy spy(&page.view, &PowerCutView::modelRequested);
        auto *link = page.view.findChild<QLabel *>("model");
        page.show();
        link->setFocus();
        QTest::keyClick(link, Qt::Key_Tab); // To the link within the label.
        Q_EMIT link->linkActivated(QString());
        QCOMPARE(spy.count(), 1);
    }

    void toolTipsSayWhatAnOperationIsAndWhatBecameOfIt()
    {
        PowerCutPage page;
        page.show();
        page.cutThePower();
        const auto tipAbove = [&](Cut cut) {
            const QPoint at = page.operations->pointOf(cut) - QPoint(0, 6);
            QWidget *viewport = page.operations->viewport();
            QHelpEvent event(QEvent::ToolTip, at, viewport->mapToGlobal(at));
            QApplication::sendEvent(viewport, &event);
            return QToolTip::text();
        };
        const Workload workload;
        const auto trace = record(workload);
        QVERIFY(trace);
        const Story &story = *page.operations->story();
        for (int op = 0; op < story.lines.size(); ++op) {
            const QString tip = tipAbove(cutAfter(*trace, op + 1).acknowledged > 0 ? Cut{op + 1, 0} : cutAfter(*trace, op + 1));
            QVERIFY2(tip.contains(fileOpLabel(trace->ops[op])), qPrintable(tip));
            QVERIFY(tip.contains(trace->ops[op].isSync() ? QStringLiteral("Makes earlier") : fateLabel(story.lines[op].fate)));
        }
        QVERIFY(tipAbove(page.operations->cut()).contains(u"the client considers its request complete"));
        QVERIFY(tipAbove(cutAfter(*trace, int(story.lines.size()) + 1)).contains(u"Never executed"));
    }

    void everyControlHasANameAndIsReachedByKeys()
    {
        PowerCutPage page(Journal::Wal);
        page.show();
        page.cutThePower();
        QSet<QWidget *> reached;
        page.cut->setFocus();
        for (int i = 0; i < 40; ++i) {
            QWidget *now = QApplication::focusWidget();
            QVERIFY(now);
            if (auto *button = qobject_cast<QAbstractButton *>(now))
                QVERIFY(!button->text().isEmpty());
            else if (!qobject_cast<QLabel *>(now))
                QVERIFY2(!now->accessibleName().isEmpty(), now->metaObject()->className());
            reached.insert(now);
            QTest::keyClick(now, Qt::Key_Tab);
        }
        for (QWidget *wanted : {static_cast<QWidget *>(page.journal), static_cast<QWidget *>(page.synchronous),
                                static_cast<QWidget *>(page.transactions), static_cast<QWidget *>(page.checkpoint),
                                static_cast<QWidget *>(page.cut), static_cast<QWidget *>(page.operations),
                                static_cast<QWidget *>(page.outcomes), static_cast<QWidget *>(page.goOn)})
            QVERIFY2(reached.contains(wanted), qPrintable(wanted->objectName()));
        QVERIFY(reached.contains(page.view.findChild<QWidget *>("model")));
        QVERIFY(reached.contains(page.view.findChild<QWidget *>("save")));
    }

    void nothingMovesWhenOutcomesCome()
    {
        PowerCutPage page(Journal::Delete, Synchronous::Off);
        page.show();
        const auto places = [&] {
            QList<QRect> all;
            for (QWidget *one : page.view.findChildren<QWidget *>()) {
                if (one->isVisible() && !one->objectName().isEmpty() && !one->objectName().startsWith(u"qt_")
                    && one != page.story)
                    all << QRect(one->mapTo(&page.view, QPoint()), one->size());
            }
            return all;
        };
        const auto before = places();
        page.anywhere->click();
        QTest::mouseClick(page.cut, Qt::LeftButton);
        QApplication::processEvents();
        QCOMPARE(places(), before);
        QTRY_VERIFY_WITH_TIMEOUT(page.cut->isEnabled(), 60'000);
        QApplication::processEvents();
        QCOMPARE(places(), before);
    }

    void fitsAtEveryTextSize_data()
    {
        QTest::addColumn<double>("scale");
        QTest::newRow("100 %") << 1.0;
        QTest::newRow("150 %") << 1.5;
    }
    void fitsAtEveryTextSize()
    {
        QFETCH(double, scale);
        const QFont before = QApplication::font();
        QFont font = before;
        font.setPointSizeF(font.pointSizeF() * scale);
        QApplication::setFont(font);
        for (const char *language : {"en", "ko"}) {
            Language::use(language);
            PowerCutPage page;
            page.show();
            QVERIFY2(page.view.minimumSizeHint().width() <= 1366, qPrintable(QString::number(page.view.minimumSizeHint().width())));
            QVERIFY(page.view.minimumSizeHint().height() <= 640);
        }
        QApplication::setFont(before);
    }
};

RETRYLAB_TEST(TestPowerCutView)
#include "tst_powercutview.moc"

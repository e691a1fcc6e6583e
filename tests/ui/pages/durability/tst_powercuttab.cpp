#include "pages/durability/commitview.h"
#include "pages/durability/levelsmodel.h"
#include "pages/durability/levelsview.h"
#include "pages/durability/powercuttab.h"
#include "session/failedwork.h"
#include "support/i18n/language.h"
#include "support/labtest.h"
#include "views/durability/layersview.h"
#include "widgets/theme.h"

#include <QAbstractButton>
#include <QApplication>
#include <QComboBox>
#include <QLabel>
#include <QListWidget>
#include <QSignalSpy>
#include <QTableView>
#include <QTreeWidget>

using namespace retrylab;

/// The tab "Inside COMMIT": the close-up, and the way from one setting to all of them, and back.
class TestPowerCutTab : public QObject
{
    Q_OBJECT
    std::unique_ptr<PowerCutTab> m_tab;

    template<typename T>
    T *find(const char *name = nullptr) const
    {
        return m_tab->findChild<T *>(QString::fromUtf8(name));
    }
    QAbstractButton *button(const char *name) const { return find<QAbstractButton>(name); }
    bool showsAll() const { return find<LevelsView>()->isVisible() && !find<CommitView>()->isVisible(); }
    bool showsOne() const { return find<CommitView>()->isVisible() && !find<LevelsView>()->isVisible(); }
    QListWidget *outcomes() const { return find<QListWidget>("cutOutcomes"); }
    QTreeWidget *phases() const { return find<QTreeWidget>("phases"); }
    void waitForRecording() const { QTRY_VERIFY(outcomes()->isVisible()); }
    QStringList phaseColumn(int column) const
    {
        QStringList texts;
        for (int row = 0; row < phases()->topLevelItemCount(); ++row)
            texts << phases()->topLevelItem(row)->text(column);
        return texts;
    }
    void waitForEveryCut() const { QTRY_VERIFY(outcomes()->isVisible() && !phaseColumn(2).contains("…")); }

private Q_SLOTS:
    void initTestCase() { applyScheme(Scheme::Light); }
    void init()
    {
        m_tab = std::make_unique<PowerCutTab>(WorkerPool::defaultProgram(), FileSettings{Journal::Truncate, Synchronous::Normal});
        m_tab->resize(1366, 640);
        m_tab->show();
        m_tab->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_tab.get()));
        waitForRecording();
    }
    void cleanup() { m_tab.reset(); }

    /// By keys alone: each way the focus lies where one goes on.
    void thereAndBack()
    {
        QVERIFY(showsOne());
        const int found = outcomes()->count();
        button("all")->setFocus();
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Space);
        QVERIFY(showsAll());
        auto *table = find<QTableView>("levels");
        QVERIFY(table->hasFocus());
        QCOMPARE(LevelsModel::settingsAt(table->currentIndex()), (FileSettings{Journal::Truncate, Synchronous::Normal}));
        QVERIFY(!find<LevelsView>()->isMeasuring());
        QTest::mouseClick(button("back"), Qt::LeftButton);
        QVERIFY(showsOne());
        QVERIFY(phases()->hasFocus());
        QCOMPARE(outcomes()->count(), found);
    }

    void aCellLeadsToWhatIsBehindIt()
    {
        QTest::mouseClick(button("all"), Qt::LeftButton);
        auto *table = find<QTableView>("levels");
        QTest::keyClick(table, Qt::Key_Right);
        QTest::keyClick(table, Qt::Key_Return);
        QVERIFY(showsOne());
        QCOMPARE(find<QComboBox>("journal")->currentText(), "TRUNCATE");
        QVERIFY(find<QComboBox>("synchronous")->currentText().startsWith("FULL"));
        waitForRecording();
        QCOMPARE(outcomes()->count(), 1); // TRUNCATE with FULL is durable.
    }

    void everyPhaseHasTheVerdictsOfACutAfterIt()
    {
        find<CommitView>()->setSettings({Journal::Delete, Synchronous::Off}); // Replaced while it is being recorded.
        find<CommitView>()->setSettings({Journal::Wal, Synchronous::Normal});
        waitForEveryCut();
        QCOMPARE(phaseColumn(0), (QStringList{"write the WAL header", "fsync the WAL header, then fsync the directory",
                                              "append 3 pages to the WAL (the commit point)", "the client receives the reply"}));
        QCOMPARE(phaseColumn(2).mid(2), (QStringList{"✓ once (sampled)", "∅ lost,  ✓ once (sampled)"}));
        QVERIFY(find<QLabel>("headlineText")->text().contains("the job is lost"));
        QVERIFY(find<LayersView>()->layers().isSyncMissing);
        QTRY_VERIFY(childProcesses().isEmpty());

        QTest::keyClick(outcomes(), Qt::Key_Down);
        QTest::keyClick(outcomes(), Qt::Key_Return);
        QTRY_VERIFY(find<QLabel>("headlineDetail")->text().contains("a worse one is possible"));
        m_tab->step(-1);
        QVERIFY(find<QLabel>("headlineDetail")->text().contains("the retry repaired it"));

        QTest::keyClick(phases(), Qt::Key_Right); // Expands the phase.
        const QTreeWidgetItem *write = phases()->currentItem()->child(1);
        QVERIFY(write->text(0).contains("offset 56"));
        QTRY_VERIFY(write->text(2).startsWith("✓ once"));

        Language::use("ko");
        QTRY_VERIFY(!phaseColumn(0).contains("write the WAL header"));
        QVERIFY(!find<QLabel>("headlineDetail")->text().contains("Simulated"));
        Language::use("en");
    }

    void aMissingWorkerIsReported()
    {
        PowerCutTab broken("/no/such/worker", {});
        const QSignalSpy failures(&FailedWorkList::instance(), &FailedWorkList::reported);
        QTRY_COMPARE(failures.size(), 1);
        QVERIFY(broken.findChild<QLabel *>("headlineDetail")->text().contains("/no/such/worker"));
    }

    /// A measurement goes on while one looks at a single setting, and its cells are there afterwards.
    void takesAlongWhatIsShown()
    {
        QVERIFY(m_tab->figureContent().parts().contains(FigurePart::Layers));
        QCOMPARE(m_tab->sheets().size(), 1);
        QTest::mouseClick(button("all"), Qt::LeftButton);
        QVERIFY(m_tab->figureContent().parts().isEmpty());
        QVERIFY(m_tab->sheets().isEmpty());
        QSignalSpy ended(find<LevelsView>(), &LevelsView::ended);
        m_tab->start();
        QTest::mouseClick(button("back"), Qt::LeftButton);
        QVERIFY(find<LevelsView>()->isMeasuring());
        QTRY_VERIFY(find<LevelsView>()->model().measuredCount() > 0);
        QTest::mouseClick(button("all"), Qt::LeftButton);
        find<LevelsView>()->cancel();
        QVERIFY(ended.wait(waitLimitMs()));
        QCOMPARE(m_tab->figureContent().parts(), QList{FigurePart::Levels});
        QCOMPARE(m_tab->sheets().size(), 1);
    }
};

RETRYLAB_TEST(TestPowerCutTab)
#include "tst_powercuttab.moc"

#include "lessonspage/lessonsview.h"
#include "ui/window/windowtest.h"
#include "window/tour.h"

#include <QPushButton>

using namespace retrylab;

/// "Show me, 3 minutes": the one idea, by real runs, from the very first start.
class TestTour : public QObject, WindowTest
{
    Q_OBJECT
    QString said() const { return find<Tour>()->findChild<QLabel *>()->text(); }
    /// Run, and what was shown by it.
    void runStop(int jobs)
    {
        const QString before = said();
        press("run");
        settle();
        QTRY_VERIFY(said() != before && !said().startsWith("The server was killed and the client got no reply"));
        QCOMPARE(now().counts().jobs, jobs);
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init() { prepare(); }
    void cleanup() { tidyUp(); }

    void fromTheFirstStartToTheLessons()
    {
        openWindow({1024, 768});
        click<QPushButton>("showMe");
        fullSpeed();
        QVERIFY(find<Tour>()->isVisible());
        QVERIFY(!find<QPushButton>("showMe")->isVisible());
        QVERIFY(!find<QAction>("step")->isVisible()); // One thing after the other.
        auto *rail = m_window->view().findChild<RailView *>();
        QVERIFY(!rail->isVisible());
        runStop(1);
        click<QPushButton>("tourNext");
        QVERIFY(rail->isVisible());
        QVERIFY(!find<QAbstractButton>("designs")->isVisible());
        runStop(1);
        QVERIFY(now().kill());
        click<QPushButton>("tourNext");
        runStop(1);
        QCOMPARE(now().clients().constFirst().reply->kind, ReplyKind::Replay);
        click<QPushButton>("tourNext");
        QVERIFY(find<QAbstractButton>("designs")->isVisible());
        QCOMPARE(rail->killGap(), killPointFromId(*findDesign(u"effect-first"), u"before-insert-record"));
        runStop(2);
        QCOMPARE(now().verdict(), Verdict::Duplicate);
        click<QPushButton>("tourNext");
        QVERIFY(find<QAction>("step")->isVisible());
        click<QPushButton>("tourLessons");
        QVERIFY(!find<Tour>()->isVisible());
        QVERIFY(find<LessonsView>()->isVisible());
    }

    /// It can be left at any time, and the lab is as it was.
    void leftInTheMiddle()
    {
        openWindow({1366, 768});
        const Experiment before = m_window->view().experiment();
        click<QPushButton>("showMe");
        runStop(1);
        click<QPushButton>("tourNext");
        click<QPushButton>("tourEnd");
        QCOMPARE(m_window->view().experiment(), before);
        QVERIFY(find<QAction>("step")->isVisible());
        QVERIFY(find<QAbstractButton>("designs")->isVisible());
        m_window->close();
        m_window.reset();
        openWindow({1366, 768}); // Known by now; it is in the menu Help.
        QVERIFY(!find<QPushButton>("showMe")->isVisible());
    }
};

RETRYLAB_TEST(TestTour)
#include "tst_tour.moc"

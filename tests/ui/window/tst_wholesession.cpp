#include "pages/lab/labview.h"
#include "ui/window/pagestest.h"
#include "views/timeline/timelineview.h"

#include <QAbstractButton>
#include <QSpinBox>

using namespace retrylab;

/// All of the window in one session, from its opening to its end. tests/valgrind.sh runs it, too: however slow the machine,
/// the clients here are patient.
class TestWholeSession : public QObject, private PagesTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init() { prepare(); }
    void cleanup() { tidyUp(); }

    void fromOpeningToEnd()
    {
        open();
        find<QSpinBox>("timeout")->setValue(60'000);
        fullSpeed();
        for (const char *design : {"one-commit", "effect-first", "payment-no-key", "outbox"}) {
            chooseDesign(QString::fromLatin1(design));
            press("run");
            settle();
            QVERIFY(now().kill() && !now().error());
            QVERIFY(now().verdict() != Verdict::Nothing);
        }
        auto *rewind = find<TimelineView>()->parentWidget()->findChild<QSlider *>();
        for (int i = 0; i < 5; ++i)
            QTest::keyClick(rewind, Qt::Key_PageDown);
        QTest::keyClick(rewind, Qt::Key_End);
        press("retry");
        settle();
        press("reset");
        settle();
        QTRY_COMPARE(countsByShell(file()), "0,0");
        QTRY_VERIFY(now().clients().isEmpty()); // The window knows it, too.
        // Step by step, and killed in the middle.
        stepByStep();
        press("step");
        QTRY_VERIFY(!now().clients().isEmpty()); // A run of its own.
        for (int i = 0; i < 3; ++i) {
            const auto events = m_window->session().timeline().events().size();
            press("step");
            QTRY_VERIFY(m_window->session().timeline().events().size() > events);
        }
        QTRY_VERIFY(find<QAction>("kill")->isEnabled());
        press("kill");
        QTRY_VERIFY(now().kill() && now().kill()->counts);
        // Every page is built and shown, in both languages.
        for (const char *language : {"ko", "en"}) {
            Language::use(language);
            for (int page = tabs()->count() - 1; page >= 0; --page) {
                turnTo(MainWindow::Page(page));
                QVERIFY(!m_window->grab().isNull());
            }
        }
        m_window->close();
        m_window.reset();
        QCOMPARE(childProcesses(), QList<qint64>());
    }
};

RETRYLAB_TEST(TestWholeSession)
#include "tst_wholesession.moc"

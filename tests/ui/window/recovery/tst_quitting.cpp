// Closing the main window ends the event loop, and with it the process.
#include "export/runfile/runfile.h"
#include "ui/window/windowtest.h"
#include "views/durability/commitpicture.h"

#include <QApplication>
#include <QTimer>

#include <algorithm>

using namespace retrylab;

class TestQuitting : public QObject, private WindowTest
{
    Q_OBJECT

    /// Returns 0 if the application quits.
    int closeInEventLoop()
    {
        QTimer limit;
        limit.callOnTimeout([] { QApplication::exit(1); });
        limit.start(waitLimitMs());
        QTimer::singleShot(0, m_window.get(), &QWidget::close);
        return QApplication::exec();
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init()
    {
        prepare();
        openWindow({1366, 768});
    }
    void cleanup() { tidyUp(); }

    void previewOfACommitDoesNotKeepTheProcess()
    {
        const QString path = m_folder->filePath("lecture.retrylab");
        QVERIFY(saveRuns({{.recording = {}, .words = "One commit", .commitCut = CommitCut()}}, path));
        m_window->openGiven(path);
        const auto isOpenPicture = [](QWidget *widget) { return qobject_cast<CommitPicture *>(widget) && widget->isVisible(); };
        QTRY_VERIFY(std::ranges::any_of(QApplication::topLevelWidgets(), isOpenPicture));
        QCOMPARE(closeInEventLoop(), 0);
    }

    void noOtherWindowKeepsTheProcess()
    {
        QWidget other;
        other.show();
        QCOMPARE(closeInEventLoop(), 0);
    }
};

RETRYLAB_TEST(TestQuitting)
#include "tst_quitting.moc"

#include "ui/pages/designs/breakpagetest.h"
#include "views/code/codepanel.h"
#include "views/code/markedcode.h"
#include "views/steps/raileditor.h"

#include <QTextBlock>
#include <QTextLayout>
#include <QToolButton>

using namespace retrylab;

/// The code of a design beside the rail on which it is built.
class TestDesignCode : public QObject, private BreakPageTest
{
    Q_OBJECT

    QWidget *page() const { return find<RailEditor>("railEditor")->parentWidget()->parentWidget(); }
    CodePanel *panel() const { return page()->findChild<CodePanel *>(); }
    MarkedCode *code() const { return page()->findChild<MarkedCode *>("code"); }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init()
    {
        prepare();
        open();
        turnToSearch();
        start(u"effect-first");
    }
    void cleanup() { tidyUp(); }

    /// Step by step, also while the design could not run as it is.
    void changesWithTheSteps()
    {
        QVERIFY(!panel()); // It costs nothing before it is wanted.
        click<QToolButton>("designCode");
        QVERIFY(code() && code()->isVisible());
        QVERIFY(!code()->toPlainText().contains("BEGIN IMMEDIATE"));
        clickTab("designTabs", DesignsView::Editor);
        find<RailEditor>("railEditor")->select(0);
        click<QToolButton>("add-begin-immediate");
        QVERIFY2(code()->toPlainText().contains("BEGIN IMMEDIATE"), qPrintable(code()->toPlainText()));
        click<QToolButton>("undo");
        QVERIFY(!code()->toPlainText().contains("BEGIN IMMEDIATE"));
        start(u"one-commit");
        QVERIFY(code()->toPlainText().contains("BEGIN IMMEDIATE"));
        click<QToolButton>("designCode");
        QVERIFY(!panel()->isVisible());
    }

    /// Beside the code or above it, each worker's steps have the room that they have without it. An audience's letters, too.
    void storyKeepsItsRoom()
    {
        for (const bool presents : {false, true}) {
            if (presents)
                QTest::keyClick(m_window.get(), Qt::Key_F11);
            for (const QSize size : {QSize(1024, 768), QSize(1366, 768), QSize(1920, 1080)}) {
                m_window->showNormal(); // The test's screen has another size.
                m_window->resize(size);
                QTRY_COMPARE(m_window->size(), size);
                click<QToolButton>("designCode");
                QTRY_VERIFY(code()->isVisible());
                const int em = story()->fontMetrics().height();
                QTRY_VERIFY2(story()->width() >= 25 * em, qPrintable(QString("%1 of %2").arg(story()->width()).arg(25 * em)));
                click<QToolButton>("designCode");
            }
        }
        QTest::keyClick(m_window.get(), Qt::Key_F11); // The size of the letters is the application's.
    }

    void staysOpenForTheNextTime()
    {
        for (const bool open : {true, false}) {
            click<QToolButton>("designCode");
            m_window.reset();
            openWindow({1024, 768});
            turnToSearch();
            QCOMPARE(panel() && panel()->isVisible(), open);
            QCOMPARE(find<QToolButton>("designCode")->isChecked(), open);
        }
    }

    /// What does not fit into a line goes on further in than the line began.
    void longLinesGoOnFurtherIn()
    {
        click<QToolButton>("designCode");
        int wrapped = 0;
        for (QTextBlock line = code()->document()->begin(); line.isValid(); line = line.next()) {
            const QTextLayout &parts = *line.layout();
            if (parts.lineCount() < 2)
                continue;
            ++wrapped;
            const QString text = line.text();
            const int first = int(std::find_if(text.begin(), text.end(), [](QChar c) { return c != u' '; }) - text.begin());
            const QTextLine begin = parts.lineAt(0), rest = parts.lineAt(1);
            QVERIFY2(rest.cursorToX(rest.textStart()) > begin.cursorToX(first), qPrintable(text));
        }
        QVERIFY(wrapped > 0);
    }
};

RETRYLAB_TEST(TestDesignCode)
#include "tst_designcode.moc"

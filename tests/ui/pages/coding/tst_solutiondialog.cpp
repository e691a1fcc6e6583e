#include "handlers/stages/modelsolution.h"
#include "pages/coding/codingpage.h"
#include "pages/coding/editor/codeeditor.h"
#include "pages/coding/editor/solutiondialog.h"
#include "support/i18n/language.h"
#include "support/labtest.h"
#include "support/programtest.h"
#include "support/stagesolution.h"

#include <QPointer>
#include <QPushButton>

using namespace retrylab;

/// How a student gets from a passed stage to its model solution.
class TestSolutionDialog : public QObject
{
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<CodingPage> m_page;

    QPushButton *button() const { return m_page->findChild<QPushButton *>("showSolution"); }
    CodeEditor &editor() const { return *m_page->findChild<QWidget *>("handlerSource")->findChild<CodeEditor *>("codeEditor"); }
    void openStage(ProgramStage stage) const
    {
        m_page->showStage(stage);
        QTRY_VERIFY(!editor().code().isEmpty());
    }
    void testCode(const QString &code) const
    {
        editor().replaceCode(code);
        m_page->test();
        QVERIFY(!button()->isVisible());
        QTRY_VERIFY(!m_page->isTesting());
    }

private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        qputenv("XDG_DATA_HOME", m_folder->path().toUtf8());
        Language::use("en");
        m_page = std::make_unique<CodingPage>();
        m_page->resize(960, 540);
        m_page->show();
        QVERIFY(QTest::qWaitForWindowActive(m_page.get()));
    }
    void cleanup() { m_page.reset(); }

    EXHAUSTIVE void aPassLeadsToTheComparison()
    {
        const HistorySample histories;
        openStage(ProgramStage::Replay);
        QVERIFY(!button()->isVisible());
        testCode(starterCode());
        QVERIFY(!button()->isVisible());
        const QString own = codeAfterHints(1).replace("old", "record");
        testCode(own);
        QVERIFY(button()->isVisible());

        Language::use("ko");
        QTest::mouseClick(button(), Qt::LeftButton);
        const QPointer dialog = m_page->findChild<SolutionDialog *>();
        QVERIFY(dialog && QTest::qWaitForWindowActive(dialog));
        const auto views = dialog->findChildren<CodeEditor *>();
        QCOMPARE(views.size(), 2);
        QTest::keyClicks(views[0], "typed");
        QTest::keyClicks(views[1], "typed");
        QCOMPARE(views[0]->code(), own);
        QCOMPARE(views[1]->code(), modelSolution(ProgramStage::Replay));
        QVERIFY(views[1]->code().contains("# 재시도") && !views[1]->code().contains("PAYLOAD_CONFLICT"));
        QVERIFY(views[0]->y() == views[1]->y() && views[0]->geometry().right() < views[1]->x());
        QTest::keyClick(views[1], Qt::Key_Escape);
        QTRY_VERIFY(!dialog);
        QCOMPARE(editor().code(), own);

        openStage(ProgramStage::Conflict);
        QVERIFY(!button()->isVisible());
    }

    void storedPassesCountOnlyWithTheEarlierStages()
    {
        m_page->offerCode("passed\n");
        m_page->setPassedStages({ProgramStage::Replay, ProgramStage::Crash}, "passed\n");
        openStage(ProgramStage::Replay);
        QVERIFY(button()->isVisible());
        openStage(ProgramStage::Crash);
        QVERIFY(!button()->isVisible());
        m_page->showOwnProgram();
        QVERIFY(!button()->isVisible());
    }
};

RETRYLAB_TEST(TestSolutionDialog)
#include "tst_solutiondialog.moc"

#include "guarantees/guaranteetext.h"
#include "support/files/atomicwrite.h"
#include "support/terminal.h"
#include "ui/window/windowtest.h"
#include "views/durability/levelgridview.h"
#include "views/guarantees/guaranteepanel.h"
#include "window/labstatus.h"
#include "window/messagebar.h"

#include <QPushButton>

using namespace retrylab;

/// While the workers cannot write, no page shows a verdict. Each names the problem, and gets its results once it is solved.
class TestFailedWork : public QObject, WindowTest
{
    Q_OBJECT

    QString flag() const { return m_folder->filePath("failing"); }
    /// A worker that starts meanwhile cannot write more than 512 bytes to a file.
    void setFailing(bool isFailing)
    {
        QVERIFY(isFailing ? bool(writeWhole(flag(), {})) : QFile::remove(flag()));
        if (isFailing)
            return;
        for (const qint64 pid : childProcesses()) // The limit would outlast the problem.
            runProgram("prlimit", {"--fsize=unlimited:", "--pid", QString::number(pid)});
    }
    void openWithFailingWorkers()
    {
        const QString script = m_folder->filePath("worker");
        const QString code = QString("#!/bin/sh\n[ ! -e '%1' ] || ulimit -S -f 1\ntrap '' XFSZ\nexec '%2' \"$@\"\n")
                                 .arg(flag(), WorkerPool::defaultProgram());
        QVERIFY(writeWhole(script, code.toUtf8()) && QFile::setPermissions(script, QFile::ReadOwner | QFile::ExeOwner));
        setFailing(true);
        openWindow({1366, 768}, script);
        fullSpeed();
    }
    QPushButton *retryButton() const { return find<QPushButton>("retryFailedWork"); }
    void waitForProblem() const
    {
        QTRY_VERIFY(retryButton()->isVisible());
        const QString message = find<MessageBar>()->findChild<QLabel *>()->text();
        QVERIFY2(message.contains(qt_error_string(EFBIG)), qPrintable(message));
    }
    void solveAndRetry()
    {
        setFailing(false);
        click<QPushButton>("retryFailedWork");
    }
    QString visibleHeadline() const
    {
        const QList<QLabel *> labels = m_window->findChildren<QLabel *>("headlineText");
        const auto visible = std::ranges::find_if(labels, &QLabel::isVisible);
        return visible == labels.end() ? QString() : (*visible)->text();
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init()
    {
        m_showsGuarantees = false;
        prepare();
    }
    void cleanup() { tidyUp(); }

    void theLabHasNoVerdict()
    {
        m_showsGuarantees = true;
        openWithFailingWorkers();
        waitForProblem();
        QTRY_VERIFY(!m_window->view().outcomes().isRunning());
        QVERIFY(m_window->view().outcomes().shown().outcomes.isEmpty());
        press("run");
        QTRY_VERIFY(now().error() && m_window->session().state() == LabSession::State::Idle);
        QTRY_COMPARE(visibleHeadline(), "No verdict: a problem with the computer stopped this run.");
        QVERIFY2(headlineDetail().contains(qt_error_string(EFBIG)), qPrintable(headlineDetail()));
        QCOMPARE(nextStep(), "");
        QVERIFY(now().workers().constLast().ghostJobs.isEmpty());
        QVERIFY(!subjectStatus(m_window->view()).join(u' ').contains("busy"));
        QVERIFY(std::ranges::all_of(m_window->session().timeline().events(), // The trace would show a reply for it.
                                    [](const Event &event) { return event.facts->error.isEmpty(); }));

        QTRY_VERIFY(!m_window->view().outcomes().isRunning());
        setFailing(false);
        press("run");
        QTRY_VERIFY(now().hasEnded() && now().verdict() == Verdict::Duplicate);
        QTRY_VERIFY(killPointOutcomes().filter("duplicate").size() == 1 && !retryButton()->isVisible());
    }

    void theLevelsCanBeRetried()
    {
        openWithFailingWorkers();
        chooseFailure(Fault::Kind::PowerCut);
        click<QToolButton>("compareLevels");
        waitForProblem();
        QVERIFY(!find<LevelGridView>()->grid().isComplete());
        solveAndRetry();
        QTRY_VERIFY(!find<LevelGridView>()->grid().rows.isEmpty() && find<LevelGridView>()->grid().isComplete());
        QVERIFY(!retryButton()->isVisible());
    }

    void theGuaranteesCanBeRetried()
    {
        openWithFailingWorkers();
        showDesigns();
        GuaranteeSource &source = find<DesignsView>()->findChild<GuaranteePanel *>()->source();
        const auto kill = [&source] {
            const QList<DesignGuarantees> &rows = source.table().rows;
            return std::ranges::find(rows, *findDesign(u"one-commit"), &DesignGuarantees::design)->under(FaultClass::Kill);
        };
        waitForProblem();
        QCOMPARE(guaranteeLabel(kill()), "– not tested");
        const auto expiry = [&source] { return source.table().rows.constFirst().under(FaultClass::Expiry); };
        QVERIFY(!expiry().failure);
        solveAndRetry();
        QTRY_VERIFY(expiry().failure);
        QCOMPARE(expiry().failure->harm.verdict, Verdict::Duplicate);
        QVERIFY(!kill().failure && kill().problem.isEmpty() && !retryButton()->isVisible());
    }

    void aProblemStaysWithItsPage()
    {
        m_showsGuarantees = true;
        openWithFailingWorkers();
        waitForProblem();
        m_window->showPage(MainWindow::Page::Lessons);
        QTRY_VERIFY(!retryButton()->isVisible());
        m_window->showPage(MainWindow::Page::Durability);
        waitForProblem();
        QTRY_COMPARE(visibleHeadline(), "No verdict: a problem with the computer stopped this run.");
        solveAndRetry();
        QTRY_VERIFY2(visibleHeadline().contains("the job can be lost"), qPrintable(visibleHeadline()));
        m_window->showPage(MainWindow::Page::Lab);
        QTRY_VERIFY(m_window->view().outcomes().shown().isWhole());
        QVERIFY(!retryButton()->isVisible());
    }
};

RETRYLAB_TEST(TestFailedWork)
#include "tst_failedwork.moc"

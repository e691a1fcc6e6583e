#include "handlers/assignments/assignments.h"
#include "pages/coding/editor/codeeditor.h"
#include "pages/coding/sourcepane.h"
#include "pages/course/lessonpage.h"
#include "pages/course/lessonsview.h"
#include "pages/designs/designstore.h"
#include "storage/labfile/scratchfolder.h"
#include "support/platform/datafolder.h"
#include "support/storedfiles.h"
#include "ui/window/windowtest.h"
#include "window/messagebar.h"
#include "window/recovery/recoverycopy.h"

#include <QDir>
#include <QFileDialog>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QProcess>
#include <QPushButton>
#include <QThreadPool>

#include <csignal>
#include <unistd.h>

using namespace retrylab;

/// Unsaved work survives a crash, a logout and a failed save.
class TestRecovery : public QObject, private WindowTest
{
    Q_OBJECT
    const QString m_essay = "29-changed-mind";
    const QByteArray m_newer = R"({"format": 999})";
    QList<SavedRun> m_runs;

    static QString root() { return QDir(dataFolder()).filePath("recovery"); }
    static QString progressPath() { return QDir(dataFolder()).filePath("progress.json"); }
    QString lecturePath() const { return m_folder->filePath("course/week.retrylab"); }
    static QStringList copies() { return QDir(root()).entryList(QDir::Dirs | QDir::NoDotAndDotDot); }
    static UnsavedWork onlyCopy()
    {
        return copies().size() == 1 ? readRecoveryFolder(root() + '/' + copies()[0]).work : UnsavedWork();
    }
    static QList<Design> storedDesigns() { return DesignStore(designsFolder()).load().designs; }
    static QString captionOf(const QList<SavedRun> &runs) { return runs.isEmpty() ? QString() : runs[0].words; }
    QString caption() const { return captionOf(lecture().slides()); }
    QString messages() const
    {
        return find<MessageBar>()->isVisible() ? find<MessageBar>()->findChild<QLabel *>()->text() : QString();
    }
    QString offer() const
    {
        const auto *box = qobject_cast<QMessageBox *>(QApplication::activeModalWidget());
        return box ? box->text() : QString();
    }

    void start()
    {
        m_window.reset();
        openWindow({1024, 768});
        m_window->startRecovery({root()});
    }
    void writeLecture() { QVERIFY(QDir(m_folder->path()).mkpath("course") && saveRuns(m_runs, lecturePath())); }
    void editLecture(const QString &path)
    {
        m_window->openGiven(path);
        QTRY_VERIFY(lecture().isOpen());
        QTest::keyClicks(find<QPlainTextEdit>("slideCaption"), " edited");
    }
    void writeEssay()
    {
        QSettings().setValue("lastLesson", m_essay);
        m_window->showPage(MainWindow::Page::Lessons);
        QTRY_VERIFY(find<LessonPage>()->lesson());
        QTest::keyClicks(find<LessonPage>()->findChild<QPlainTextEdit *>(), "my essay");
    }
    void nameDesign()
    {
        showDesigns();
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        find<QLineEdit>("designTitle")->setFocus();
        find<QLineEdit>("designTitle")->selectAll();
        QTest::keyClicks(find<QLineEdit>("designTitle"), "Mine"); // Still being typed.
    }
    /// Neither answers nor designs can be saved afterwards.
    void blockSaving()
    {
        QVERIFY(QDir().mkpath(dataFolder()));
        stored::write(progressPath(), m_newer);
        stored::write(designsFolder(), "a file in the folder's place");
    }
    void allowSaving()
    {
        m_window.reset();
        QVERIFY(QFile::remove(progressPath()) && QFile::remove(designsFolder()));
    }
    QString ownPath() const { return m_folder->filePath("mine.py"); }
    /// Edits the course's file and another. With `blocksSaving`, both have changed outside and no version can be kept.
    void editCode(bool blocksSaving)
    {
        m_window->showPage(MainWindow::Page::Lessons);
        find<LessonsView>()->showOwnProgram();
        const QList<SourcePane *> panes{find<SourcePane>("handlerSource"), find<SourcePane>("ownSource")};
        panes[0]->open(SourceFile::ofCourse(), "old");
        panes[1]->open(SourceFile::at(ownPath()), "old");
        QTRY_VERIFY(panes[0]->file().isSaved() && panes[1]->file().isSaved());
        for (SourcePane *pane : panes) {
            if (blocksSaving) {
                stored::write(dataFolder() + "/versions", "a file in the folder's place");
                stored::write(pane->file().path(), "outside");
            }
            pane->editor().replaceCode("# 한 " + pane->objectName());
        }
    }
    bool isCodeStored() const
    {
        return stored::read(SourceFile::ofCourse().path) == "# 한 handlerSource" && stored::read(ownPath()) == "# 한 ownSource";
    }
    void leaveCopy(const QString &name, const QString &words)
    {
        UnsavedWork work;
        work.lecture = {{m_runs[0].recording, words}};
        QVERIFY(writeRecoveryFolder(work, root() + '/' + name).isEmpty());
    }
    void later(const std::function<void()> &action) { QTimer::singleShot(0, this, action); }
    /// Runs `action` inside the dialog's event loop, once a dialog of this type is open.
    template<typename Dialog>
    void whenShown(const std::function<void(Dialog &)> &action)
    {
        auto *timer = new QTimer(m_window.get());
        connect(timer, &QTimer::timeout, this, [timer, action] {
            if (auto *dialog = qobject_cast<Dialog *>(QApplication::activeModalWidget())) {
                timer->stop();
                action(*dialog);
            }
        });
        timer->start(10);
    }
    void answerLater(
        const QString &button, const QString &expected, const std::function<void()> &then = [] {})
    {
        whenShown<QMessageBox>([=, this](QMessageBox &box) {
            const QString text = box.text();
            answer(button);
            then();
            QVERIFY2(text.contains(expected), qPrintable(text));
        });
    }
    void chooseLater(
        const QString &path, const std::function<void()> &then = [] {})
    {
        whenShown<QFileDialog>([=](QFileDialog &dialog) {
            auto *name = dialog.findChild<QLineEdit *>();
            QTRY_VERIFY(name->hasFocus());
            name->setText(path);
            QMetaObject::invokeMethod(&dialog, "accept");
            then();
        });
    }
    void restoreCopy(const QString &folder)
    {
        chooseLater(folder);
        trigger("recoverWork");
        answer("Restore a saved copy…");
    }

    /// In the child process: makes unsaved work of every kind, then waits to be killed.
    [[noreturn]] void workUntilKilled(const QString &folder, bool endsItself)
    {
        ScratchFolder::goWithSignals();
        prepare();
        qputenv("XDG_DATA_HOME", folder.toUtf8());
        blockSaving();
        start();
        editLecture(folder + "/course/week.retrylab");
        writeEssay();
        nameDesign();
        if (endsItself) { // Straight after the last keystroke.
            find<QPlainTextEdit>("slideCaption")->insertPlainText("!");
            kill(getpid(), qEnvironmentVariableIntValue("RETRYLAB_TEST_SIGNAL"));
        } else {
            QTest::keyClick(find<QLineEdit>("designTitle"), Qt::Key_Return);
        }
        QApplication::exec();
        _exit(1);
    }
    void startChild(QProcess &child, int signal)
    {
        writeLecture();
        auto environment = QProcessEnvironment::systemEnvironment();
        environment.insert("RETRYLAB_TEST_FOLDER", m_folder->path());
        environment.insert("RETRYLAB_TEST_SIGNAL", QString::number(signal));
        environment.insert("TMPDIR", m_folder->path());
        child.setProcessEnvironment(environment);
        child.setChildProcessModifier([signal] { // Only the thread of goWithSignals() may receive it, as in the app.
            sigset_t blocked;
            sigemptyset(&blocked);
            sigaddset(&blocked, signal);
            sigprocmask(SIG_BLOCK, &blocked, nullptr);
            std::signal(signal, SIG_DFL);
        });
        child.start(QCoreApplication::applicationFilePath(), {"tst_recovery"});
    }
    void restoreEverything(const QString &expectedCaption)
    {
        allowSaving();
        start();
        QTRY_VERIFY(offer().contains("week.retrylab") && offer().contains("Answers") && offer().contains("Mine"));
        answer("Restore");
        QTRY_COMPARE(caption(), expectedCaption);
        QVERIFY(lecture().isChanged());
        QTRY_COMPARE(Progress::load(progressPath())->lastText(m_essay, "why"), "my essay");
        QTRY_COMPARE(storedDesigns().value(0).ownTitle, "Mine");
    }

private Q_SLOTS:
    void initTestCase()
    {
        nameTheTest();
        if (const QString folder = qEnvironmentVariable("RETRYLAB_TEST_FOLDER"); !folder.isEmpty())
            workUntilKilled(folder, qEnvironmentVariableIntValue("RETRYLAB_TEST_SIGNAL") != SIGKILL);
        m_runs = {{stored::sampleRuns().constFirst(), "caption"}};
    }
    void init() { prepare(); }
    void cleanup()
    {
        tidyUp();
        QThreadPool::globalInstance()->waitForDone(); // Undelivered results hold locks in the test's folder.
        QCoreApplication::sendPostedEvents();
    }

    void everyCourseFileIsRestoredOverAChangedOne()
    {
        for (const Assignment *assignment : assignments()) {
            const SourceFile file = SourceFile::ofCourse(*assignment);
            const UnsavedCode code{file.path, "# unsaved " + assignment->id};
            QVERIFY(QDir().mkpath(dataFolder()) && writeCodePart(code, m_folder->path()));
            stored::write(file.path, "changed since");
            const auto read = readCodePart(m_folder->filePath(codePartName(code)));
            QVERIFY(read && restoreCode(*read));
            QCOMPARE(stored::read(file.path), code.text.toUtf8());
            QCOMPARE(file.versions.list().value(0).bytes, "changed since");
        }
    }

    void everythingSurvivesAKill()
    {
        QProcess child;
        startChild(child, SIGKILL);
        QTRY_VERIFY(!onlyCopy().designs.isEmpty());
        start();
        find<QAction>("recoverWork")->trigger();
        QTRY_VERIFY(offer().contains("no unsaved work")); // Its window is still running.
        answer("Close");
        QVERIFY(m_window->close());
        child.kill();
        QVERIFY(child.waitForFinished(waitLimitMs()));
        const QStringList left = copies();
        restoreEverything("caption edited");

        QTRY_VERIFY(copies().size() == 1 && copies() != left && onlyCopy().answers.lessons.isEmpty());
        start(); // The window ends again without quitting.
        answer("Restore");
        QTRY_COMPARE(caption(), "caption edited");
        find<QToolButton>("saveLecture")->click();
        QTRY_COMPARE(captionOf(*loadRuns(lecturePath())), "caption edited");
        QTRY_VERIFY(QDir(root()).isEmpty());
    }

    void lastKeystrokeSurvivesALogout_data()
    {
        QTest::addColumn<int>("signal");
        QTest::newRow("SIGTERM") << SIGTERM;
        QTest::newRow("SIGHUP") << SIGHUP;
    }
    SLOW void lastKeystrokeSurvivesALogout()
    {
        QFETCH(int, signal);
        QProcess child;
        startChild(child, signal);
        QVERIFY(child.waitForFinished(waitLimitMs()));
        QVERIFY2(child.exitStatus() == QProcess::CrashExit && child.exitCode() == signal, child.readAll());
        restoreEverything("caption edited!");
    }

    /// The real program: a scripted run leaves the copy alone, and an interactive one offers it and keeps it at logout.
    void onlyAnInteractiveStartOffers()
    {
        const QString copy = m_folder->filePath("retrylab/retrylab/recovery/left"),
                      settings = m_folder->filePath("retrylab/retrylab.conf");
        UnsavedWork work;
        work.lecture = m_runs;
        QVERIFY(writeRecoveryFolder(work, copy).isEmpty());
        stored::write(settings, "[General]\nspeed\n");
        QProcess app;
        auto environment = QProcessEnvironment::systemEnvironment();
        for (const char *name : {"XDG_CONFIG_HOME", "XDG_RUNTIME_DIR", "TMPDIR"})
            environment.insert(name, m_folder->path());
        app.setProcessEnvironment(environment);
        app.setProgram(QCoreApplication::applicationDirPath() + "/retrylab-window");
        app.setArguments({"--picture", m_folder->filePath("window.png")});
        app.start();
        QVERIFY(app.waitForFinished(waitLimitMs()) && app.exitCode() == 0);
        QCOMPARE(stored::read(m_folder->filePath("retrylab/retrylab-damaged-1.conf")), "[General]\nspeed\n");
        QVERIFY(app.readAllStandardError().contains("retrylab-damaged-1.conf"));
        app.setArguments({});
        app.start();
        QTRY_VERIFY(QFile::exists(copy + ".lock"));
        app.terminate();
        QVERIFY(app.waitForFinished(waitLimitMs()));
        QCOMPARE(captionOf(readRecoveryFolder(copy).work.lecture), "caption");
        QVERIFY(stored::read(settings).contains("geometry="));
    }

    void notNowKeepsAndDiscardRemoves()
    {
        leaveCopy("a", "one");
        leaveCopy("b", "two");
        start();
        answer("Not now");
        answer("Discard");
        QTRY_COMPARE(QDir(root()).entryList(QDir::AllEntries | QDir::NoDotAndDotDot).size(), 1);
        find<QAction>("recoverWork")->trigger();
        answer("Restore");
        QTRY_VERIFY(!caption().isEmpty());
        answerLater("Cancel", "unsaved changes");
        QVERIFY(!m_window->close());
        QTRY_COMPARE(captionOf(onlyCopy().lecture), caption());
        QTRY_VERIFY(!QFile::exists(root() + "/a") && !QFile::exists(root() + "/b"));
        later([] { // The label of Discard depends on the platform.
            qobject_cast<QMessageBox *>(QApplication::activeModalWidget())->button(QMessageBox::Discard)->click();
        });
        QVERIFY(m_window->close());
        m_window.reset();
        QVERIFY(QDir(root()).isEmpty());
    }

    void lockFromAnotherComputerIsStale()
    {
        leaveCopy("a", "one");
        QFile lock(stored::write(root() + "/a.lock", "1\nretrylab-window\nanother-computer\n"));
        QVERIFY(lock.open(QIODevice::Append));
        QVERIFY(lock.setFileTime(QDateTime::currentDateTime().addSecs(-60), QFile::FileModificationTime));
        const auto held = lockRecoveryFolder(root() + "/a");
        QVERIFY(held && !lockRecoveryFolder(root() + "/a"));
    }

    void readsAFolderOfVersion1()
    {
        const QString folder = root() + "/a/", data = RETRYLAB_SOURCE_DIR "/tests/data/";
        QVERIFY(QDir().mkpath(folder));
        QVERIFY(QFile::copy(data + "race-version-2.retrylab", folder + "lecture.retrylab"));
        QVERIFY(QFile::copy(data + "progress-format-3.json", folder + "progress.json"));
        stored::write(folder + "lecture.json", R"({"version": 1, "path": "/old.retrylab", "modified": ""})");
        const RecoveryFolder read = readRecoveryFolder(folder);
        QVERIFY(read.errors.isEmpty() && read.work.code.isEmpty());
        QVERIFY(!read.work.lecture.isEmpty() && !read.work.answers.isEmpty());
        QCOMPARE(read.work.lecturePath, "/old.retrylab");
    }

    void preferencesOfAnOldCopyAreRestored()
    {
        QVERIFY(QDir().mkpath(root() + "/a"));
        stored::write(root() + "/a/settings.conf", "[General]\nlearner=김한\nspeed=2\n");
        start();
        answer("Restore");
        QTRY_COMPARE(speed().speed(), 2);
        QCOMPARE(QSettings().value("learner").toString(), "김한");
    }

    void damagedPartCostsNoOther()
    {
        UnsavedWork work;
        work.lecture = m_runs;
        work.designs = {*findDesign(u"one-commit")};
        QVERIFY(writeRecoveryFolder(work, root() + "/a").isEmpty());
        const QString lecture = root() + "/a/lecture.retrylab";
        stored::write(lecture, stored::read(lecture).first(40));
        start();
        QTRY_VERIFY(offer().contains(lecture));
        answer("Restore");
        QTRY_COMPARE(QDir(root() + "/a").entryList(QDir::Files), QStringList{"lecture.retrylab"});
        QTRY_COMPARE(storedDesigns().size(), 1);
        QTRY_VERIFY(!QFile::exists(root() + "/a.lock"));
        start();
        QTRY_VERIFY(offer().contains("cannot be read"));
        answer("Discard");
        QTRY_VERIFY(QDir(root()).isEmpty());
    }

    void changedOriginalIsNotOverwritten()
    {
        writeLecture();
        start();
        editLecture(lecturePath());
        QTRY_COMPARE(captionOf(onlyCopy().lecture), "caption edited");
        QFile original(lecturePath());
        QVERIFY(original.open(QIODevice::Append));
        QVERIFY(original.setFileTime(QDateTime::currentDateTime().addSecs(60), QFile::FileModificationTime));
        start();
        answer("Restore");
        QTRY_VERIFY(messages().contains("changed or removed"));
        chooseLater(m_folder->filePath("mine.retrylab"));
        find<QToolButton>("saveLecture")->click();
        QTRY_VERIFY(!lecture().isChanged());
        QCOMPARE(captionOf(*loadRuns(lecturePath())), "caption");
    }

    void unwritableCopyIsReportedOnce()
    {
        writeLecture();
        QVERIFY(QDir().mkpath(dataFolder()));
        stored::write(root(), "a file in the folder's place");
        start();
        editLecture(lecturePath());
        QTRY_VERIFY(messages().contains("recovery copy cannot be written"));

        RecoveryCopy copy([this] { return UnsavedWork{m_runs, {}, {}, {}, {}, {}}; });
        int failures = 0, writes = 0;
        connect(&copy, &RecoveryCopy::failed, this, [&failures] { ++failures; });
        copy.start({root()});
        for (int i = 0; i < 3; ++i)
            copy.write([&writes](bool isComplete) { writes += isComplete ? 0 : 1; });
        QTRY_COMPARE(writes, 3);
        QCOMPARE(failures, 1);
    }

    void unwritableFolderFallsBackToTheNext()
    {
        QVERIFY(QDir().mkpath(dataFolder()));
        stored::write(root(), "a file in the folder's place");
        const QStringList roots{root(), m_folder->filePath("config")};
        {
            RecoveryCopy copy([this] { return UnsavedWork{m_runs, {}, {}, {}, {}, {}}; });
            copy.start(roots);
            bool isWritten = false;
            copy.write([&isWritten](bool isComplete) { isWritten = isComplete; });
            QTRY_VERIFY(isWritten);
        }
        openWindow({1024, 768});
        m_window->startRecovery(roots);
        answer("Restore");
        QTRY_COMPARE(caption(), "caption");
    }

    void quittingOffersAnotherLocation()
    {
        blockSaving();
        start();
        writeEssay();
        nameDesign();
        bool isCancelled = false;
        answerLater("Cancel", "newer Retry Lab", [&isCancelled] { isCancelled = true; });
        QVERIFY(!m_window->close());
        QTRY_VERIFY(isCancelled && !onlyCopy().designs.isEmpty());
        QVERIFY(m_window->isVisible());

        const QString impossible = file() + "/copy", copy = m_folder->filePath("copy");
        answerLater("Save a copy…", "designs have not been saved", [=, this] {
            chooseLater(impossible,
                        [=, this] { answerLater("Save a copy…", "copy was not saved", [=, this] { chooseLater(copy); }); });
        });
        m_window->close();
        QTRY_VERIFY(!m_window->isVisible());
        QCOMPARE(stored::read(progressPath()), m_newer);
        allowSaving();
        QVERIFY(copies().isEmpty());

        start();
        restoreCopy(copy);
        QTRY_COMPARE(Progress::load(progressPath())->lastText(m_essay, "why"), "my essay");
        QTRY_COMPARE(storedDesigns().value(0).ownTitle, "Mine");
        m_window->close();
        QTRY_VERIFY(!m_window->isVisible());
    }

    void quittingWaitsForAnswersWithoutAsking()
    {
        start();
        writeEssay();
        m_window->close();
        QTRY_VERIFY(!m_window->isVisible());
        QCOMPARE(Progress::load(progressPath())->lastText(m_essay, "why"), "my essay");
        m_window.reset();
        QVERIFY(copies().isEmpty());
    }

    void quittingWaitsForDesignsWithoutAsking()
    {
        start();
        nameDesign();
        m_window->close();
        QTRY_VERIFY(!m_window->isVisible());
        QCOMPARE(storedDesigns().value(0).ownTitle, "Mine");
    }

    void quittingWaitsForCodeWithoutAsking()
    {
        start();
        editCode(false);
        m_window->close();
        QTRY_VERIFY(!m_window->isVisible());
        QVERIFY(isCodeStored());
    }

    void quittingNamesUnsavedCodeAndCopiesIt()
    {
        start();
        editCode(true);
        const QString copy = m_folder->filePath("copy");
        answerLater("Retry", "Your code in submit.py",
                    [=, this] { answerLater("Save a copy…", "Your code in mine.py", [=, this] { chooseLater(copy); }); });
        QVERIFY(!m_window->close());
        QTRY_VERIFY(!m_window->isVisible());
        start();
        QVERIFY(QFile::remove(dataFolder() + "/versions") && !isCodeStored());
        restoreCopy(copy);
        QTRY_VERIFY(messages().contains("was restored"));
        QVERIFY(isCodeStored());
        QCOMPARE(SourceFile::ofCourse().versions.list().value(0).bytes, "outside");

        QVERIFY(QFile::remove(ownPath()));
        restoreCopy(copy);
        QTRY_VERIFY(messages().contains("changed or removed") && messages().contains(copy));
        QVERIFY(!QFile::exists(ownPath()));
    }

    void codeStaysInTheCopyUntilItIsSaved()
    {
        start();
        editCode(true);
        QTRY_COMPARE(onlyCopy().code.size(), 2);
        start();
        QTRY_VERIFY(offer().contains("Code: submit.py") && offer().contains("Code: mine.py"));
        answer("Restore");
        QTRY_VERIFY(messages().contains("code was not restored"));
        QTRY_VERIFY(QDir(root()).entryList({"*.lock"}).isEmpty());
        QVERIFY(QFile::remove(dataFolder() + "/versions"));
        find<QAction>("recoverWork")->trigger();
        answer("Restore");
        QTRY_VERIFY(isCodeStored() && copies().isEmpty());
    }

    /// Every failed save also retries the lab file, whose error arrives later.
    void labFileErrorHidesNoOther()
    {
        writeLecture();
        QSettings().setValue("file", stored::write(m_folder->filePath("notes.sqlite"), "not a database"));
        m_window = std::make_unique<MainWindow>(WorkerPool::defaultProgram());
        m_window->show();
        editLecture(lecturePath());
        QVERIFY(QFileInfo(lecturePath()).dir().removeRecursively());
        find<QToolButton>("saveLecture")->click();
        QTRY_VERIFY(messages().contains("week.retrylab") && messages().contains("notes.sqlite"));

        const QString elsewhere = m_folder->filePath("rescued.retrylab");
        answerLater("Save as…", "week.retrylab", [=, this] { chooseLater(elsewhere); });
        m_window->close();
        QTRY_VERIFY(!m_window->isVisible());
        QCOMPARE(captionOf(*loadRuns(elsewhere)), "caption edited");
    }

    void typingDoesNotHideWhyTheLabFileIsTemporary()
    {
        m_window = std::make_unique<MainWindow>(WorkerPool::defaultProgram());
        m_window->show();
        connect(&m_window->session(), &LabSession::failed, m_window.get(),
                [this] { QTest::keyClick(m_window.get(), Qt::Key_Shift); });
        m_window->openLastFile(stored::write(m_folder->filePath("notes.sqlite"), "not a database"));
        QTRY_VERIFY(messages().contains("temporary lab file"));
        QVERIFY2(messages().contains("notes.sqlite"), qPrintable(messages()));
    }

    void manyErrorsLeaveRoomForThePage()
    {
        start();
        auto *bar = find<MessageBar>();
        bar->showUntilClosed({ErrorCode::FileMissing, "lasting", {}});
        for (int i = 0; i < 100; ++i)
            bar->show({ErrorCode::FileMissing, QString::number(i % 50), {}});
        bar->hint("a hint");
        QCOMPARE(messages().count("does not exist"), 51);
        QCoreApplication::processEvents();
        QVERIFY(bar->height() < m_window->height() / 3);
        m_window->showPage(MainWindow::Page::Retention);
        QCOMPARE(messages().count("does not exist"), 1);
        QTest::mouseClick(bar->findChild<QToolButton *>(), Qt::LeftButton);
        QVERIFY(!bar->isVisible());
    }
};

RETRYLAB_TEST(TestRecovery)
#include "tst_recovery.moc"

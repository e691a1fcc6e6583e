#include "export/zip/zippacking.h"
#include "pages/lecture/lectureview.h"
#include "support/tools.h"
#include "ui/window/windowtest.h"
#include "window/files/lectureexporter.h"
#include "window/messagebar.h"
#include "window/files/runfiles.h"

#include <QFileDialog>
#include <QLineEdit>
#include <QListWidget>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSemaphore>
#include <QSignalSpy>
#include <QThreadPool>
#include <QToolButton>

using namespace retrylab;

/// Saving, editing or presenting a lecture never loses work.
class TestSaveLecture : public QObject, private WindowTest
{
    Q_OBJECT

    int m_answers = 0;

    QString path() const { return m_folder->filePath("course/lecture.retrylab"); }
    static QString captions(const QList<SavedRun> &runs)
    {
        QString text;
        for (const SavedRun &run : runs)
            text += run.words;
        return text;
    }
    static QString captionsIn(const QString &runFile)
    {
        const auto runs = loadRuns(runFile);
        return runs ? captions(*runs) : runs.error().text();
    }
    QString listed() const { return captions(lecture().slides()); }
    void key(Qt::Key which, Qt::KeyboardModifiers modifiers = {})
    {
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        QTest::keyClick(m_window.get(), which, modifiers);
    }
    void openLecture()
    {
        const Recording run = m_window->view().runs().value(0);
        QVERIFY(QDir(m_folder->path()).mkdir("course"));
        QVERIFY(saveRuns({{run, "a"}, {run, "b"}, {run, "c"}, {run, "d"}}, path()));
        m_window->openGiven(path());
        QTRY_VERIFY(lecture().isOpen());
    }
    void removeRows(const QList<int> &rows)
    {
        auto *list = find<QListWidget>("slides");
        list->clearSelection();
        for (const int row : rows)
            list->item(row)->setSelected(true);
        find<QAction>("removeSlide")->trigger();
    }
    void answerNext(const QString &button)
    {
        QTimer::singleShot(0, this, [this, button] {
            if (!qobject_cast<QMessageBox *>(QApplication::activeModalWidget()))
                return answerNext(button); // Waiting here would block the code that opens the question.
            answer(button);
            ++m_answers;
        });
    }
    /// Fills in the next file dialog, and confirms if it is expected to ask about replacing the file.
    void chooseNext(const QString &name, bool replaces)
    {
        QTimer::singleShot(0, this, [this, name, replaces] {
            auto *dialog = qobject_cast<QFileDialog *>(QApplication::activeModalWidget());
            QVERIFY(dialog);
            QTRY_VERIFY(dialog->findChild<QLineEdit *>()->hasFocus()); // Until then the suggested file stays selected.
            dialog->findChild<QLineEdit *>()->setText(name);
            if (replaces)
                answerNext("Yes");
            QTest::keyClick(dialog->findChild<QLineEdit *>(), Qt::Key_Return);
        });
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init()
    {
        prepare();
        m_answers = 0;
        openWindow({1024, 768});
        fullSpeed();
        press("run");
        settle();
    }
    void cleanup() { tidyUp(); }

    void aRunFromAScratchFileIsRepeatedOnEmptyTables()
    {
        Recording run = m_window->view().runs().value(0);
        run.experiment.emptyFirst = false; // As saved by the command line.
        openSavedRuns({{run}});
        QVERIFY(m_window->view().settings().isBorrowed());
        QVERIFY(m_window->view().experiment().emptyFirst);
    }

    void shortcutSavesEveryRun()
    {
        openLecture();
        QTest::keyClicks(find<QPlainTextEdit>("slideCaption"), "1");
        key(Qt::Key_S, Qt::ControlModifier);
        QTest::keyClicks(find<QPlainTextEdit>("slideCaption"), "2");
        key(Qt::Key_S, Qt::ControlModifier);
        m_window->close(); // Waits for the save without asking.
        QTRY_VERIFY(!m_window->isVisible());
        QCOMPARE(captionsIn(path()), "a12bcd");
    }

    void aSavedRunIsAmongTheRecentFiles()
    {
        chooseNext(m_folder->filePath("single"), false);
        find<QAction>("saveRun")->trigger();
        QTRY_VERIFY(std::ranges::any_of(find<QMenu>("recentFiles")->actions(),
                                        [](const QAction *entry) { return entry->text().endsWith("single.retrylab"); }));
    }

    void onlyAFileWithSlideTextsOpensOnTheLecturePage()
    {
        const Recording run = m_window->view().runs().value(0);
        openSavedRuns({{run}, {run}});
        QVERIFY(m_window->view().isVisible() && !lecture().isOpen());
        QVERIFY(find<SavedRunBar>()->height() < m_window->height() / 10);
        click<QToolButton>("editAsLecture");
        QVERIFY(find<QPlainTextEdit>("slideCaption")->isVisible() && !lecture().isChanged());
        QCOMPARE(lecture().count(), 2);

        m_window->showPage(MainWindow::Page::Lab);
        openLecture();
        QTRY_COMPARE(listed(), "abcd");
        QVERIFY(find<QPlainTextEdit>("slideCaption")->isVisible());
        openSavedRuns({{run}}); // It leaves the lecture alone.
        QVERIFY(m_window->view().isVisible());
        QCOMPARE(listed(), "abcd");
    }

    void aLectureWithoutTextsReopensOnItsPage()
    {
        click<QToolButton>("addRun");
        chooseNext(m_folder->filePath("plain"), false);
        key(Qt::Key_S, Qt::ControlModifier);
        QTRY_VERIFY(!lecture().isChanged());
        showLecturePage();
        trigger("closeLecture");
        m_window->openGiven(m_folder->filePath("plain.retrylab"));
        QTRY_COMPARE(lecture().count(), 1);
    }

    void oneRunNeverReplacesTheLecture()
    {
        openLecture();
        const QSignalSpy failed(find<RunFiles>(), &RunFiles::failed);
        chooseNext(m_folder->filePath("course/lecture"), true);
        find<QAction>("saveRun")->trigger();
        QTRY_COMPARE(failed.size(), 1);
        QCOMPARE(captionsIn(path()), "abcd");
    }

    void failedSaveKeepsTheLectureOpen()
    {
        openLecture();
        removeRows({0});
        QVERIFY(QFileInfo(path()).dir().removeRecursively());
        int cancelled = 0; // After the failure, the question is asked again.
        connect(find<RunFiles>(), &RunFiles::failed, this, [&] {
            answerNext("Cancel");
            ++cancelled;
        });
        answerNext("Save");
        m_window->close();
        QTRY_COMPARE(cancelled, 1);
        answerNext("Save");
        trigger("closeLecture");
        QTRY_COMPARE(cancelled, 2);
        QVERIFY(lecture().isOpen() && lecture().isChanged());

        QVERIFY(QDir(m_folder->path()).mkdir("course"));
        answerNext("Save");
        trigger("closeLecture");
        QTRY_VERIFY(!lecture().isOpen());
        QCOMPARE(captionsIn(path()), "bcd");
    }

    void changeByAnotherProgramIsKept()
    {
        openLecture();
        QVERIFY(saveRuns(lecture().slides().first(2), path()));
        QFile changed(path());
        QVERIFY(changed.open(QIODevice::Append));
        QVERIFY(changed.setFileTime(QDateTime::currentDateTime().addSecs(60), QFileDevice::FileModificationTime));
        const QSignalSpy failed(find<RunFiles>(), &RunFiles::failed);
        key(Qt::Key_S, Qt::ControlModifier);
        QTRY_COMPARE(failed.size(), 1);
        QCOMPARE(captionsIn(path()), "ab");
    }

    void openingAsksAboutEditsAndAnotherFileCanBeAdded()
    {
        openLecture();
        removeRows({1, 2});
        answerNext("Cancel");
        const QSignalSpy replaced(&lecture(), &LectureDocument::replaced);
        m_window->openGiven(path());
        QTRY_VERIFY(m_answers == 1 && !QApplication::activeModalWidget());
        QVERIFY(replaced.isEmpty());
        chooseNext(path(), false);
        find<QAction>("importSlides")->trigger();
        QTRY_COMPARE(listed(), "adabcd");
        chooseNext(m_folder->filePath("both"), false);
        trigger("saveLectureAs");
        QTRY_COMPARE(captionsIn(m_folder->filePath("both.retrylab")), "adabcd");
        QCOMPARE(captionsIn(path()), "abcd");
    }

    void exportsAreCompleteAfterAnInterruptedPresentation()
    {
        const qsizetype events = m_window->view().runs().value(0).events.size();
        openLecture();
        for (const Qt::Key one : {Qt::Key_F11, Qt::Key_PageDown, Qt::Key_PageDown, Qt::Key_F11})
            key(one);
        QCOMPARE(m_window->view().runs().value(0).events.size(), events);
        chooseNext(m_folder->filePath("lecture.html"), false);
        find<QAction>("savePage")->trigger();
        QTRY_COMPARE(captionsIn(m_folder->filePath("lecture.html")), "abcd");
    }

    void theMessageOfAnExportStaysUntilItEnds()
    {
        openLecture();
        auto *bar = find<MessageBar>();
        const auto message = [bar] { return bar->isVisible() ? bar->findChild<QLabel *>()->text() : QString(); };
        QString afterClick;
        connect(m_window->findChild<RunFiles *>(), &RunFiles::activityChanged, bar, [&](const QString &activity) {
            bar->clear(); // As any button does.
            afterClick += activity.isEmpty() ? QString() : message();
        });
        chooseNext(m_folder->filePath("lecture.html"), false);
        find<QAction>("savePage")->trigger();
        QTRY_VERIFY(message().startsWith("Web page saved"));
        QCOMPARE(afterClick, "Exporting…");
        QVERIFY(!message().contains("Exporting"));
    }

    void slowWorkCanBeCancelled_data()
    {
        QTest::addColumn<QString>("name");
        QTest::newRow("Exporting…") << "new.html";
        QTest::newRow("Saving…") << "new.retrylab";
        QTest::newRow("Opening…") << "";
    }
    SLOW void slowWorkCanBeCancelled()
    {
        QFETCH(const QString, name);
        openLecture();
        QThreadPool &threads = *QThreadPool::globalInstance();
        QSemaphore gate;
        for (int thread = 0; thread < threads.maxThreadCount(); ++thread)
            threads.start([&gate] { gate.acquire(); });
        auto opensGate = std::optional(qScopeGuard([&] {
            gate.release(threads.maxThreadCount());
            threads.waitForDone();
        }));
        QStringList results;
        if (name.isEmpty())
            find<RunFiles>()->load(path(), [&results](const RunFiles::Contents &) { results << "opened"; });
        else
            find<RunFiles>()->write(lecture().slides(), m_folder->filePath(name),
                                    [&results](const Result<QDateTime> &saved) { results << (saved ? "saved" : "not saved"); });
        QTRY_VERIFY(find<QPushButton>("cancelActivity")->isVisible());
        QCOMPARE(find<MessageBar>()->findChild<QLabel *>()->text(), QString::fromUtf8(QTest::currentDataTag()));
        QVERIFY(find<MessageBar>()->findChild<QToolButton *>()->isHidden()); // Closing the bar would hide Cancel too.
        click<QPushButton>("cancelActivity");
        opensGate.reset();
        QCoreApplication::sendPostedEvents();
        QVERIFY(!find<QPushButton>("cancelActivity")->isVisible() && !m_window->findChild<LectureExporter *>());
        QCOMPARE(results, name.isEmpty() ? QStringList() : QStringList{"not saved"});
        QVERIFY(QDir(m_folder->path()).entryList({"new.*"}).isEmpty());
    }

    SLOW void anExportShowsItsProgress()
    {
        openLecture();
        QStringList shown;
        connect(find<RunFiles>(), &RunFiles::progressed, find<MessageBar>(),
                [&] { shown << find<QLabel>("activityProgress")->text(); });
        bool isExported = false;
        QVERIFY(QDir(m_folder->path()).mkdir("figures"));
        const auto report = [&isExported](const Result<QDateTime> &result) { isExported = bool(result); };
        find<RunFiles>()->trackExport(*LectureExporter::start(
            *m_window, m_window.get(), {lecture().slides(), "figures", m_folder->filePath("figures")}, report));
        QTRY_VERIFY(isExported);
        QVERIFY2(!shown.filter("figures drawn: 4").isEmpty(), qPrintable(shown.join('|')));
    }

    void aRunningExportCanBeCancelled()
    {
        openLecture();
        chooseNext(m_folder->filePath("lecture.html"), false);
        find<QAction>("savePage")->trigger();
        QPointer<LectureExporter> exporter;
        while (!(exporter = m_window->findChild<LectureExporter *>()))
            QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
        QThreadPool::globalInstance()->waitForDone();
        QCoreApplication::sendPostedEvents(); // It starts the process, whose end is not noticed without an event loop.
        find<QPushButton>("cancelActivity")->click();
        QCOMPARE(find<MessageBar>()->findChild<QLabel *>()->text(), "Cancelled. No file was changed.");
        QTRY_VERIFY(!exporter);
        QVERIFY(!QFile::exists(m_folder->filePath("lecture.html")));
    }

    void quittingWaitsForAnExport()
    {
        openLecture();
        chooseNext(m_folder->filePath("lecture.html"), false);
        find<QAction>("savePage")->trigger();
        QVERIFY(QTest::qWaitFor([this] { return m_window->findChild<LectureExporter *>() != nullptr; }, waitLimitMs()));
        QVERIFY(!m_window->close());
        QTRY_VERIFY(!m_window->isVisible());
        QCOMPARE(captionsIn(m_folder->filePath("lecture.html")), "abcd");
    }

    void aTitledAnswerReachesPowerPointAndWord()
    {
        SKIP_WITHOUT("pandoc");
        openLecture();
        removeRows({1, 2, 3});
        QTest::keyClicks(find<QPlainTextEdit>("answerTitle"), "Commit both together");
        find<LectureView>()->hideAnswer();
        QEvent languageChange(QEvent::LanguageChange);
        QCoreApplication::sendEvent(find<LectureView>(), &languageChange);
        finishLayout();
        QVERIFY(!find<QPlainTextEdit>("answerTitle")->isVisible()); // The class may still see the window.
        for (const auto &[action, name, part] : {std::tuple("exportPowerPoint", "a.pptx", "ppt/slides/slide2.xml"),
                                                 std::tuple("exportWord", "a.docx", "word/document.xml")}) {
            QFile file(m_folder->filePath(name));
            chooseNext(file.fileName(), false);
            find<QAction>(action)->trigger();
            QTRY_VERIFY(file.exists() && !m_window->findChild<LectureExporter *>());
            QVERIFY(file.open(QIODevice::ReadOnly) && unpackZip(file.readAll())->value(part).contains("Commit both together"));
        }
    }

    void removeCanBeUndone()
    {
        openLecture();
        removeRows({3, 1});
        removeRows({0, 1});
        QCOMPARE(listed(), "");
        key(Qt::Key_F11);
        QVERIFY(!m_window->isFullScreen()); // There is nothing to present.
        find<QAction>("undoSlides")->trigger();
        QCOMPARE(listed(), "ac");
        find<QListWidget>("slides")->setFocus();
        key(Qt::Key_Z, Qt::ControlModifier);
        QCOMPARE(listed(), "abcd");
        QVERIFY(!find<QAction>("undoSlides")->isEnabled());
    }

    void pageDownStopsAtTheResult()
    {
        key(Qt::Key_F11);
        const QString result = label("headlineText");
        for (const Qt::Key one : {Qt::Key_PageDown, Qt::Key_PageUp, Qt::Key_PageDown, Qt::Key_PageDown})
            key(one);
        QCOMPARE(m_window->session().state(), LabSession::State::Idle);
        QCOMPARE(label("headlineText"), result);
        key(Qt::Key_F10);
        QCOMPARE(m_window->session().state(), LabSession::State::Paused);
        key(Qt::Key_F11);
    }
};

RETRYLAB_TEST(TestSaveLecture)
#include "tst_savelecture.moc"

#include "export/zip/zippacking.h"
#include "pages/lab/presentation/runlist.h"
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
#include <QSignalSpy>
#include <QToolButton>

using namespace retrylab;

/// Saving, editing or presenting a lecture never loses work.
class TestSaveLecture : public QObject, private WindowTest
{
    Q_OBJECT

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
    QString listed() const { return captions(find<RunList>()->runs()); }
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
        QTRY_VERIFY(find<RunList>());
    }
    void removeRows(const QList<int> &rows)
    {
        auto *list = find<QListWidget>("runs");
        list->clearSelection();
        for (const int row : rows)
            list->item(row)->setSelected(true);
        click<QPushButton>("removeRun");
    }
    void answerNext(const QString &button)
    {
        QTimer::singleShot(0, this, [this, button] {
            if (qobject_cast<QMessageBox *>(QApplication::activeModalWidget()))
                answer(button);
            else // Waiting here would block the code that opens the question.
                answerNext(button);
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
        m_window->view().lecture().open({{run, "a"}});
        QVERIFY(m_window->view().settings().isBorrowed());
        QVERIFY(m_window->view().experiment().emptyFirst);
    }

    void shortcutSavesEveryRun()
    {
        openLecture();
        QTest::keyClicks(find<QPlainTextEdit>("wordsForClass"), "1");
        key(Qt::Key_S, Qt::ControlModifier);
        QTest::keyClicks(find<QPlainTextEdit>("wordsForClass"), "2");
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

    void aSingleSavedRunLeavesTheRoomToItsTrace()
    {
        const Recording run = m_window->view().runs().value(0);
        const QString single = m_folder->filePath("single.retrylab");
        QVERIFY(saveRuns({{run}}, single));
        m_window->openGiven(single);
        QTRY_VERIFY(find<RunList>() && find<RunList>()->isVisible());
        QVERIFY(!find<QPlainTextEdit>("wordsForClass")->isVisible());
        QTRY_VERIFY(find<RunList>()->height() < m_window->height() / 10);
        const auto *list = find<QListWidget>("runs");
        QVERIFY(list->viewport()->rect().contains(list->visualItemRect(list->item(0))));

        click<QToolButton>("editAsLecture");
        QVERIFY(find<QPlainTextEdit>("wordsForClass")->isVisible() && find<QPushButton>("saveLecture")->isVisible());
        QVERIFY(!find<RunList>()->isChanged());

        click<QToolButton>("closeRuns");
        m_window->view().lecture().open({{run}});
        QVERIFY(!find<QPlainTextEdit>("wordsForClass")->isVisible());
        m_window->view().lecture().open({{run}}); // Two runs are a lecture.
        QVERIFY(find<QPlainTextEdit>("wordsForClass")->isVisible());

        find<RunList>()->clear();
        m_window->view().lecture().open({{run, "a"}}); // So is one with a caption.
        QVERIFY(find<QPlainTextEdit>("wordsForClass")->isVisible());
    }

    void theButtonsStayWhenATextSlideIsSelected()
    {
        m_window->view().lecture().open({{m_window->view().runs().value(0), "a"}, {.recording = {}, .words = "b"}});
        const auto places = [this] {
            for (int depth = 0; depth < 8; ++depth) // Each layout passes its request on to the next.
                QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
            QList<QRect> rects;
            for (const QPushButton *button : find<RunList>()->findChildren<QPushButton *>(Qt::FindDirectChildrenOnly))
                rects << QRect(button->mapTo(m_window.get(), QPoint()), button->size());
            return rects;
        };
        const QList<QRect> before = places();
        QVERIFY(!before.isEmpty() && find<RunList>()->go(1));
        QCOMPARE(places(), before);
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
        click<QToolButton>("closeRuns");
        QTRY_COMPARE(cancelled, 2);
        QVERIFY(find<RunList>()->isVisible() && find<RunList>()->isChanged());

        QVERIFY(QDir(m_folder->path()).mkdir("course"));
        answerNext("Save");
        click<QToolButton>("closeRuns");
        QTRY_VERIFY(!find<RunList>()->isVisible());
        QCOMPARE(captionsIn(path()), "bcd");
    }

    void changeByAnotherProgramIsKept()
    {
        openLecture();
        QVERIFY(saveRuns(find<RunList>()->runs().first(2), path()));
        QFile changed(path());
        QVERIFY(changed.open(QIODevice::Append));
        QVERIFY(changed.setFileTime(QDateTime::currentDateTime().addSecs(60), QFileDevice::FileModificationTime));
        const QSignalSpy failed(find<RunFiles>(), &RunFiles::failed);
        key(Qt::Key_S, Qt::ControlModifier);
        QTRY_COMPARE(failed.size(), 1);
        QCOMPARE(captionsIn(path()), "ab");
    }

    void openingKeepsEditsAndAsksForAName()
    {
        openLecture();
        removeRows({1, 2});
        m_window->openGiven(path());
        QTRY_COMPARE(listed(), "adabcd");
        chooseNext(m_folder->filePath("both"), false);
        find<QPushButton>("saveLecture")->click();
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
        connect(m_window->findChild<RunFiles *>(), &RunFiles::exportingChanged, bar, [&](bool isExporting) {
            bar->clear(); // As any button does.
            afterClick += isExporting ? message() : QString();
        });
        chooseNext(m_folder->filePath("lecture.html"), false);
        find<QAction>("savePage")->trigger();
        QTRY_VERIFY(message().startsWith("Web page saved"));
        QCOMPARE(afterClick, "Exporting…");
        QVERIFY(!message().contains("Exporting"));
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
        QTest::keyClicks(find<QLineEdit>("answerTitle"), "Commit both together");
        find<RunList>()->hideConclusion();
        QEvent languageChange(QEvent::LanguageChange);
        QCoreApplication::sendEvent(find<RunList>(), &languageChange);
        QVERIFY(!find<QLineEdit>("answerTitle")->isVisible()); // The class may still see the window.
        for (const auto &[action, name, part] : {std::tuple("exportPowerPoint", "a.pptx", "ppt/slides/slide3.xml"),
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
        key(Qt::Key_F11); // The run on screen is no longer in the list.
        key(Qt::Key_F11);
        click<QPushButton>("undoRemoveRun");
        QCOMPARE(listed(), "ac");
        find<QListWidget>("runs")->setFocus();
        key(Qt::Key_Z, Qt::ControlModifier);
        QCOMPARE(listed(), "abcd");
        QVERIFY(!find<QPushButton>("undoRemoveRun")->isEnabled());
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

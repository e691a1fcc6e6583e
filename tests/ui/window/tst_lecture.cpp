#include "export/runfile/runfile.h"
#include "ui/window/showntrace.h"
#include "ui/window/windowtest.h"
#include "views/explanation/headlinebar.h"
#include "views/timeline/diagramview.h"
#include "views/timeline/timelineview.h"
#include "window/files/runfiles.h"

#include <QCheckBox>
#include <QDropEvent>
#include <QFileDialog>
#include <QLineEdit>
#include <QListWidget>
#include <QMimeData>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSignalSpy>

using namespace retrylab;

/// Runs that are kept, opened again, and lined up for a class.
class TestLecture : public QObject, private WindowTest
{
    Q_OBJECT

    void key(Qt::Key which, Qt::KeyboardModifiers modifiers = {}) { QTest::keyClick(m_window.get(), which, modifiers); }
    void run(int gap)
    {
        clickGap(gap);
        fullSpeed();
        press("run");
        settle();
    }
    /// Does this, and types the path into the dialog that comes.
    void throughDialog(const QString &path, const std::function<void()> &act)
    {
        QTimer::singleShot(0, this, [path] {
            auto *dialog = qobject_cast<QFileDialog *>(QApplication::activeModalWidget());
            QVERIFY(dialog);
            QTRY_VERIFY(dialog->findChild<QLineEdit *>()->hasFocus()); // Until then the suggested file stays selected.
            dialog->findChild<QLineEdit *>()->setText(path);
            QTest::keyClick(dialog->findChild<QLineEdit *>(), Qt::Key_Return);
        });
        const QSignalSpy hints(m_window->findChild<RunFiles *>(), &RunFiles::hintWanted);
        act();
        // The file exists before the window learns that the save has finished.
        QTRY_VERIFY(!hints.isEmpty() && hints.constLast().constFirst().toString().endsWith(QDir::toNativeSeparators(path)));
        QVERIFY(loadRuns(path));
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
    }
    void drop(const QString &path)
    {
        QMimeData data;
        data.setUrls({QUrl::fromLocalFile(path)});
        QT_IGNORE_DEPRECATIONS(QDragEnterEvent enter(QPoint(50, 50), Qt::CopyAction, &data, Qt::LeftButton, {});)
        QApplication::sendEvent(m_window.get(), &enter);
        QVERIFY(enter.isAccepted());
        QDropEvent event({50, 50}, Qt::CopyAction, &data, Qt::LeftButton, {});
        QApplication::sendEvent(m_window.get(), &event);
    }
    /// Empty while a presented step has its sentence instead.
    QString headline() const { return find<QLabel>("headlineText")->isVisible() ? label("headlineText") : QString(); }
    QStringList traceRows() const { return showntrace::rows(m_window->view()); }
    QStringList shownTexts() const
    {
        const DiagramView &diagram = m_window->view().findChild<TimelineView *>()->diagramView();
        return traceRows() << headline() << diagram.scene().scene.texts();
    }
    QString rows() const { return column("jobs", 1).join(u'|') + u'/' + column("requests", 2).join(u'|'); }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init() { prepare(); }
    void cleanup() { tidyUp(); }

    void savedAndSeenAgain_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("action");
        QTest::newRow("as a file of runs, under any name") << "seen in class.x"
                                                           << "saveRun";
        QTest::newRow("as a web page") << "seen in class.html"
                                       << "savePage";
    }
    /// While other settings and another run are on the page.
    void savedAndSeenAgain()
    {
        QFETCH(QString, name);
        QFETCH(QString, action);
        open();
        chooseDesign(u"effect-first");
        run(2);
        const QString said = headline(), left = rows();
        const QString path = m_folder->filePath(name);
        throughDialog(path, [this, action] { find<QAction>(qPrintable(action))->trigger(); });
        chooseDesign(u"one-commit");
        run(0);
        QVERIFY(headline() != said && rows() != left);
        drop(path);
        QTRY_COMPARE(headline(), said);
        QCOMPARE(rows(), left);
        QCOMPARE(m_window->session().file(), file()); // Which is another file.
        QCOMPARE(m_window->view().experiment().design.id, "effect-first");
        clickGap(3); // Which the run does not show.
        QCOMPARE(headline(), "The settings have changed. Run again.");
        clickGap(2);
        QCOMPARE(headline(), said);
        QVERIFY(m_window->view().presenter().stepBack());
        QCOMPARE(headline(), said);
        QCOMPARE(feedback(), "Viewing an earlier point in the run.");
        click<QToolButton>("closeRuns");
        QCOMPARE(m_window->view().experiment().design.id, "one-commit");
        QCOMPARE(now().experiment().design.id, "one-commit");
        QVERIFY(!find<SavedRunBar>()->isVisible() && !lecture().isOpen());
    }

    SLOW void linedUpForAClass()
    {
        open();
        chooseDesign(u"effect-first");
        run(2);
        const QString twice = headline(), path = m_folder->filePath("lecture.retrylab");
        throughDialog(path, [this] { key(Qt::Key_S, Qt::ControlModifier); });
        drop(path);
        QTRY_VERIFY(find<SavedRunBar>());
        click<QToolButton>("editAsLecture");
        m_window->showPage(MainWindow::Page::Lab);
        run(0);
        const QString once = headline();
        click<QToolButton>("addRun");
        showLecturePage();
        auto *list = find<QListWidget>("slides");
        QCOMPARE(list->count(), 2);
        // The second comes first, with a word.
        QVERIFY(list->model()->moveRow({}, 1, {}, 0));
        QTRY_COMPARE(lecture().currentRow(), 0);
        QTest::keyClicks(find<QPlainTextEdit>("slideCaption"), "Dead before anything was done");
        throughDialog(m_folder->filePath("both.retrylab"), [this] { trigger("saveLectureAs"); });
        const auto both = loadRuns(m_folder->filePath("both.retrylab"));
        QCOMPARE(both->size(), 2);
        QCOMPARE(both->constFirst().words, "Dead before anything was done");
        QCOMPARE(both->constFirst().recording.experiment.fault.place.step(), 0);

        trigger("closeLecture"); // All is saved: nothing is asked.
        drop(m_folder->filePath("both.retrylab"));
        QTRY_COMPARE(list->count(), 2);
        key(Qt::Key_F11);
        QTRY_COMPARE(find<QWidget>("caption")->accessibleName(), "Dead before anything was done");
        const auto events = m_window->session().timeline().events().size();
        const auto tellUntil = [this](const QString &end) {
            QVERIFY(headline() != end); // It begins, and gives nothing away.
            for (int i = 0; i < 60 && headline() != end; ++i) {
                QVERIFY(find<QWidget>("caption")->isVisible() || label("caption").isEmpty());
                const QStringList before = shownTexts();
                key(Qt::Key_PageDown);
                QVERIFY2(shownTexts() != before, qPrintable(before.join(u'\n'))); // Each press shows something.
            }
            QCOMPARE(headline(), end);
        };
        tellUntil(once);
        key(Qt::Key_PageDown);
        QVERIFY(label("caption").isEmpty());
        QCOMPARE(find<QToolButton>("lecturePlace")->text(), "2 of 2");
        tellUntil(twice);
        key(Qt::Key_PageDown);
        QCOMPARE(headline(), twice);
        QCOMPARE(m_window->session().timeline().events().size(), events); // Nothing began by itself.
        const QStringList whole = traceRows();
        key(Qt::Key_PageUp);
        QVERIFY(headline() != twice && traceRows().size() < whole.size());
        key(Qt::Key_Space); // Another run in between; then the same one again, from its beginning.
        settle();
        key(Qt::Key_PageDown);
        QCOMPARE(find<QToolButton>("lecturePlace")->text(), "2 of 2");
        tellUntil(twice);
        key(Qt::Key_Escape);
    }

    /// As an attack can find them.
    void linesThatWouldBeTheSame()
    {
        open();
        run(2);
        const QString path = m_folder->filePath("run.retrylab");
        throughDialog(path, [this] { key(Qt::Key_S, Qt::ControlModifier); });
        const SavedRun run = loadRuns(path)->constFirst();
        openSavedRuns({run, run, run});
        const auto *list = find<QComboBox>("savedRuns");
        const QString name = list->itemText(0);
        for (const char *language : {"en", "ko", "en"}) {
            Language::use(QString::fromLatin1(language));
            QCoreApplication::processEvents();
            QCOMPARE(list->itemText(1), "2" + list->itemText(0).mid(1));
            QCOMPARE(list->itemText(0) == name, qstrcmp(language, "en") == 0);
            QCOMPARE(list->currentIndex(), 0);
        }
    }

    /// As a live run does, where questions are wanted.
    void aKeptRunAsksToo()
    {
        open();
        chooseDesign(u"effect-first");
        run(2);
        const QString twice = headline(), path = m_folder->filePath("run.retrylab");
        throughDialog(path, [this] { key(Qt::Key_S, Qt::ControlModifier); });
        m_window->view().setAsks(true);
        drop(path);
        QTRY_VERIFY(find<SavedRunBar>());
        key(Qt::Key_F11);
        const auto tellToQuestion = [this] {
            for (int i = 0; i < 30 && !find<HeadlineBar>()->isAsking(); ++i)
                key(Qt::Key_PageDown);
            QVERIFY(find<HeadlineBar>()->isAsking());
        };
        tellToQuestion();
        click<QPushButton>("predict1");
        for (int i = 0; i < 30 && headline() != twice; ++i)
            key(Qt::Key_PageDown);
        QVERIFY2(feedback().startsWith("You predicted 1; the result is 2."), qPrintable(feedback()));
        // Page Down goes on without an answer.
        key(Qt::Key_Escape);
        key(Qt::Key_F11);
        tellToQuestion();
        key(Qt::Key_PageDown);
        QVERIFY(!find<HeadlineBar>()->isAsking());
        // Left at its question, it hides nothing of another run.
        key(Qt::Key_Escape);
        key(Qt::Key_F11);
        tellToQuestion();
        m_window->view().setAsks(false);
        QVERIFY(!find<HeadlineBar>()->isAsking());
        key(Qt::Key_Escape);
    }

    /// The run of another page can be saved too.
    void savedFromAnotherPage()
    {
        open();
        m_window->showPage(MainWindow::Page::Retention);
        QTRY_VERIFY(!find<Pages>()->current()->runs().isEmpty());
        throughDialog(m_folder->filePath("weakness.retrylab"), [this] { key(Qt::Key_S, Qt::ControlModifier); });
        m_window->showPage(MainWindow::Page::Lessons);
        key(Qt::Key_S, Qt::ControlModifier);
        QVERIFY(find<QFrame>("messageBar")->findChild<QLabel *>()->text().contains("This page has no run"));
    }

    void aWrongFileTakesNothingAway()
    {
        open();
        run(2);
        const QString said = headline(), left = rows();
        QFile notes(m_folder->filePath("notes.txt"));
        QVERIFY(notes.open(QIODevice::WriteOnly) && notes.write("mine") == 4);
        notes.close();
        for (const QString &wrong : {notes.fileName(), m_folder->filePath("missing.sqlite")}) {
            drop(wrong);
            QTRY_VERIFY(find<QFrame>("messageBar")->findChild<QLabel *>()->text().contains(wrong));
            QCOMPARE(headline(), said);
            QCOMPARE(rows(), left);
            QCOMPARE(m_window->view().runs().size(), 1);
        }
    }

    /// A request was done twice, and is asked for again on top of that.
    void whatTheRunBeforeLeftStillCounts()
    {
        open();
        chooseDesign(u"effect-first");
        run(2);
        const QString twice = headline();
        QTest::keyClick(find<QCheckBox>("emptyFirst"), Qt::Key_Space);
        QVERIFY(!m_window->view().experiment().emptyFirst);
        run(2);
        QCOMPARE(now().counts().jobs, 2);
        QCOMPARE(headline(), twice);
    }

    void nothingOfItIsLost()
    {
        open();
        run(2);
        const QString path = m_folder->filePath("one.retrylab");
        throughDialog(path, [this] { key(Qt::Key_S, Qt::ControlModifier); });
        drop(path);
        QTRY_VERIFY(find<SavedRunBar>());
        click<QToolButton>("addRun");
        click<QToolButton>("addRun");
        showLecturePage();
        auto *list = find<QListWidget>("slides");
        QCOMPARE(list->count(), 2);
        list->setFocus();
        QTest::keyClick(list, Qt::Key_Up, Qt::AltModifier);
        QCOMPARE(list->currentRow(), 0);
        QTimer::singleShot(0, this, [this] { answer("Cancel"); });
        QVERIFY(!m_window->close());
        QCOMPARE(list->count(), 2);
        Language::use("ko");
        QCoreApplication::processEvents();
        QTimer::singleShot(0, this, [this] { answer("저장 안 함"); });
        trigger("closeLecture");
        Language::use("en");
        QCOMPARE(list->count(), 0);
        drop(m_folder->filePath("missing.retrylab"));
        QTRY_VERIFY(find<QFrame>("messageBar")->findChild<QLabel *>()->text().contains("missing.retrylab"));
        QVERIFY(!QFile::exists(m_folder->filePath("missing.retrylab")));
    }

    /// The same run up to there, by real workers; then killed at another place.
    void goOnFromAnEarlierMoment()
    {
        open();
        chooseDesign(u"effect-first");
        run(2);
        const QString twice = headline(), path = m_folder->filePath("run.retrylab");
        throughDialog(path, [this] { key(Qt::Key_S, Qt::ControlModifier); });
        const qint64 first = now().workers().constFirst().pid;
        for (const bool isKept : {false, true}) {
            if (isKept) {
                drop(path);
                QTRY_COMPARE(headline(), twice);
            }
            while (!m_window->view().playback().moment().jobs().isEmpty())
                QVERIFY(m_window->view().presenter().stepBack());
            clickGap(3);
            QCOMPARE(m_window->view().experiment().fault.place.step(), 3);
            click<QPushButton>("resume");
            QTRY_VERIFY(m_window->session().state() == LabSession::State::Paused && !m_window->session().choices().isEmpty() &&
                        !m_window->session().isCatchingUp());
            QVERIFY(!now().hasEnded() && now().workers().constFirst().pid != first);
            press("run");
            settle();
            QCOMPARE(headline(), "1 request, 1 job: done once.");
            QCOMPARE(countsByShell(file()), "1,1");
        }
    }

    void whatIsNeitherFileNorRun()
    {
        open();
        const QString path = m_folder->filePath("notes.txt");
        QFile notes(path);
        QVERIFY(notes.open(QIODevice::WriteOnly) && notes.write("retrylab-runs 1\nbut no more") > 0);
        notes.close();
        drop(path);
        QTRY_VERIFY(find<QFrame>("messageBar")->findChild<QLabel *>()->text().contains("notes.txt"));
        QCOMPARE(m_window->session().file(), file());
    }
};

RETRYLAB_TEST(TestLecture)
#include "tst_lecture.moc"

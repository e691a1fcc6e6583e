#include "breakpage/programwindow.h"
#include "ui/breakpage/breakpagetest.h"

#include <QCheckBox>
#include <QFileDialog>
#include <QLineEdit>
#include <QMenu>
#include <QPlainTextEdit>
#include <QTimer>
#include <QTreeWidget>

using namespace retrylab;

/// A program of the user's own, attacked from the page "Break a design".
class TestProgramWindow : public QObject, private BreakPageTest
{
    Q_OBJECT

    ProgramWindow *m_own = nullptr;

    QString summary() const { return m_own->findChild<QLabel *>("programSummary")->text(); }
    QPushButton *startButton() const { return m_own->findChild<QPushButton *>("attackProgram"); }
    QTreeWidget *checks() const { return m_own->findChild<QTreeWidget *>("programChecks"); }
    QString status(ProgramCheck check) const { return checks()->topLevelItem(int(check))->text(0); }
    QString story() const { return m_own->findChild<QPlainTextEdit *>("programStory")->toPlainText(); }
    bool isFinished() const { return startButton()->text() == "Test again"; }
    void attack(const QString &command)
    {
        auto *line = m_own->findChild<QLineEdit *>("programCommand");
        line->selectAll();
        QTest::keyClicks(line, command);
        QTest::mouseClick(startButton(), Qt::LeftButton);
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init()
    {
        prepare();
        open();
        turnTo(MainWindow::Page::Break);
        QTest::mouseClick(find<QPushButton>("ownProgram"), Qt::LeftButton);
        m_own = m_window->findChild<ProgramWindow *>();
        QVERIFY(m_own && m_own->isVisible());
    }
    void cleanup() { tidyUp(); }

    void firstFailureIsSelected()
    {
        QVERIFY(m_own->findChild<QLabel *>("programRights")->text().contains("your permissions"));
        QVERIFY(!startButton()->isEnabled());
        QCOMPARE(checks()->topLevelItemCount(), programChecks().size());
        attack("python3 -S " RETRYLAB_SOURCE_DIR "/tests/programs/wrong.py each-alone");
        QCOMPARE(summary(), "Testing…");
        QTRY_COMPARE_WITH_TIMEOUT(status(ProgramCheck::Kill), "✗ failed", 120'000);
        QVERIFY2(story().contains("duplicate") && story().contains("wrong.py:") && story().contains("See the lesson"),
                 qPrintable(story()));
        QTRY_VERIFY_WITH_TIMEOUT(isFinished(), 120'000);
        QVERIFY2(summary().contains("3 failed") && summary().contains("Start with “A retry after a crash"),
                 qPrintable(summary()));
        QCOMPARE(status(ProgramCheck::Replay), "✓ passed");
        QCOMPARE(status(ProgramCheck::Random), "– not run");
        QCoreApplication::processEvents();
        if (const QString pictures = qEnvironmentVariable("RETRYLAB_PICTURES"); !pictures.isEmpty())
            m_own->grab().save(pictures + "/program.png");
        QTest::mouseClick(checks()->viewport(), Qt::LeftButton, {},
                          checks()->visualItemRect(checks()->topLevelItem(int(ProgramCheck::KillSequences))).center());
        QVERIFY2(story().contains("must pass first"), qPrintable(story()));
        attack("no-such-program");
        QVERIFY2(summary().contains("no-such-program"), qPrintable(summary()));
    }

    FULL_ONLY void oneClickTestsTheEditedProgram()
    {
        const QString path = m_folder->filePath("submit.sh"), right = m_folder->filePath("right.sh");
        QVERIFY(makeProgram("shell", path, ProgramTemplate::Starter) && makeProgram("shell", right));
        attack("sh " + path);
        QTRY_VERIFY_WITH_TIMEOUT(isFinished(), 120'000);
        QCOMPARE(status(ProgramCheck::Replay), "✗ failed");
        QCOMPARE(status(ProgramCheck::PowerCut), "✗ failed");
        QVERIFY(QFile::remove(path) && QFile::copy(right, path));
        QTest::mouseClick(startButton(), Qt::LeftButton);
        QCOMPARE(status(ProgramCheck::Replay), "");
        QTRY_VERIFY_WITH_TIMEOUT(isFinished(), 120'000);
        const QStringList lines = summary().split(u'\n');
        QCOMPARE(lines.constFirst(), "✓ 18 passed, 0 failed, 0 not run.");
        QVERIFY2(lines.size() >= 4, qPrintable(summary()));
        for (const QString &line : lines.mid(1))
            QVERIFY2(line.startsWith("• ") && line.count(". ") == 0 && line.size() < 170, qPrintable(line));
    }

    FULL_ONLY void powerCutCanBeTurnedOff()
    {
        auto *choice = m_own->findChild<QCheckBox *>("cutPower");
        QTest::mouseClick(choice, Qt::LeftButton, {}, QPoint(8, choice->height() / 2));
        attack("python3 -S " RETRYLAB_SOURCE_DIR "/tests/programs/wrong.py never-synced");
        QTRY_VERIFY_WITH_TIMEOUT(summary().startsWith("✓ 17 passed, 0 failed, 1 not run"), 120'000);
        QCOMPARE(status(ProgramCheck::PowerCut), "– not run");
    }

    /// The new program's command is filled in.
    FULL_ONLY void newProgram()
    {
        const QString path = m_folder->filePath("mine.py");
        const auto make = [&](const char *action) {
            QTimer::singleShot(0, this, [&] {
                auto *dialog = qobject_cast<QFileDialog *>(QApplication::activeModalWidget());
                QVERIFY(dialog);
                dialog->findChild<QLineEdit *>()->setText(path);
                QTest::keyClick(dialog->findChild<QLineEdit *>(), Qt::Key_Return);
            });
            auto *entry = m_own->findChild<QAction *>(action);
            QVERIFY(m_own->findChild<QPushButton *>("newProgram")->menu()->actions().contains(entry));
            entry->trigger();
        };
        make("newStarter");
        QTRY_VERIFY(m_own->findChild<QLineEdit *>("programCommand")->text().endsWith(path));
        QTRY_VERIFY2(summary().contains("mine.py is not safe to retry yet"), qPrintable(summary()));
        QFile file(path);
        QVERIFY(file.open(QIODevice::ReadWrite | QIODevice::Append) && file.write("# mine\n") > 0);
        file.close();
        make("newCorrectProgram"); // Nothing is replaced.
        QTRY_VERIFY2(!summary().contains("not safe") && !summary().contains("correct"), qPrintable(summary()));
        QVERIFY(file.open(QIODevice::ReadOnly) && file.readAll().endsWith("# mine\n"));
        QTest::mouseClick(startButton(), Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(summary().contains("Start with “A retry replays the result”"), 120'000);
    }

    /// Who closes the window ends the program.
    void closedWhileItRuns()
    {
        attack("python3 " RETRYLAB_SOURCE_DIR "/tests/programs/mad.py hangs");
        QTRY_COMPARE(startButton()->text(), "Cancel");
        const QPointer<ProgramWindow> window = m_own;
        m_own->close();
        QTRY_VERIFY(!window);
        m_window.reset();
        QTRY_VERIFY(childProcesses().isEmpty());
    }
};

RETRYLAB_TEST(TestProgramWindow)
#include "tst_programwindow.moc"

#include "breakpage/programwindow.h"
#include "ui/breakpage/breakpagetest.h"

#include <QCheckBox>
#include <QFileDialog>
#include <QLineEdit>
#include <QListWidget>
#include <QPlainTextEdit>
#include <QTimer>

using namespace retrylab;

/// A program of the user's own, attacked from the page "Break a design".
class TestProgramWindow : public QObject, private BreakPageTest
{
    Q_OBJECT

    ProgramWindow *m_own = nullptr;

    QString summary() const { return m_own->findChild<QLabel *>("programSummary")->text(); }
    QPushButton *startButton() const { return m_own->findChild<QPushButton *>("attackProgram"); }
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

    /// Before anything is started it says with whose rights; then the weaknesses come, each with its story.
    void weaknessesAppear()
    {
        QVERIFY(m_own->findChild<QLabel *>("programRights")->text().contains("your permissions"));
        QVERIFY(!startButton()->isEnabled());
        attack("python3 " RETRYLAB_SOURCE_DIR "/tests/programs/wrong.py each-alone");
        auto *list = m_own->findChild<QListWidget *>("programWeaknesses");
        QTRY_VERIFY_WITH_TIMEOUT(list->count() > 0, 120'000);
        QVERIFY2(list->item(0)->text().contains("duplicate") && list->item(0)->text().contains("wrong.py:"),
                 qPrintable(list->item(0)->text()));
        QVERIFY(m_own->findChild<QPlainTextEdit *>("programStory")->toPlainText().contains("The client retries"));
        QTRY_VERIFY_WITH_TIMEOUT(summary().contains("Failures: 2"), 120'000);
        attack("no-such-program");
        QVERIFY2(summary().contains("no-such-program"), qPrintable(summary()));
    }

    /// It tells how far it is, and a right one has a sign to be seen from afar.
    void rightOne()
    {
        attack("python3 " RETRYLAB_SOURCE_DIR "/resources/program-template/submit.py");
        QVERIFY2(summary().contains("Runs so far: "), qPrintable(summary()));
        QTRY_VERIFY_WITH_TIMEOUT(summary().startsWith("✓ No failures found"), 120'000);
        // The verdict stands alone, and then one thing a line.
        const QStringList lines = summary().split(u'\n');
        QCOMPARE(lines.constFirst(), "✓ No failures found.");
        QVERIFY2(lines.size() >= 4, qPrintable(summary()));
        for (const QString &line : lines.mid(1))
            QVERIFY2(line.startsWith("• ") && line.count(". ") == 0 && line.size() < 170, qPrintable(line));
    }

    /// What a kill never shows, since what was written stays there for everybody else.
    void powerCut()
    {
        const QString program = "python3 " RETRYLAB_SOURCE_DIR "/tests/programs/wrong.py never-synced";
        attack(program);
        QTRY_VERIFY_WITH_TIMEOUT(startButton()->text() == "Test it", 120'000);
        auto *list = m_own->findChild<QListWidget *>("programWeaknesses");
        QVERIFY2(list->count() > 0 && list->item(0)->text().contains("power cut after the reply"), qPrintable(summary()));
        QVERIFY(m_own->findChild<QPlainTextEdit *>("programStory")->toPlainText().contains("The power fails"));
        auto *choice = m_own->findChild<QCheckBox *>("cutPower");
        QTest::mouseClick(choice, Qt::LeftButton, {}, QPoint(8, choice->height() / 2));
        attack(program);
        QTRY_VERIFY_WITH_TIMEOUT(summary().startsWith("✓ No failures found"), 120'000);
        QCOMPARE(list->count(), 0);
    }

    /// A right one to begin with: it is written, and its command stands there.
    void newProgram()
    {
        const QString path = m_folder->filePath("mine.py");
        const auto make = [&] {
            QTimer::singleShot(0, this, [&] {
                auto *dialog = qobject_cast<QFileDialog *>(QApplication::activeModalWidget());
                QVERIFY(dialog);
                dialog->findChild<QLineEdit *>()->setText(path);
                QTest::keyClick(dialog->findChild<QLineEdit *>(), Qt::Key_Return);
            });
            QTest::mouseClick(m_own->findChild<QPushButton *>("newProgram"), Qt::LeftButton);
        };
        make();
        QTRY_VERIFY(m_own->findChild<QLineEdit *>("programCommand")->text().endsWith(path));
        QTRY_VERIFY2(summary().contains("mine.py is a correct implementation"), qPrintable(summary()));
        QFile file(path);
        QVERIFY(file.open(QIODevice::ReadWrite | QIODevice::Append) && file.write("# mine\n") > 0);
        file.close();
        make(); // Nothing is replaced.
        QTRY_VERIFY2(!summary().contains("a correct implementation"), qPrintable(summary()));
        QVERIFY(file.open(QIODevice::ReadOnly) && file.readAll().endsWith("# mine\n"));
        QTest::mouseClick(startButton(), Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(summary().startsWith("✓ No failures found"), 120'000);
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

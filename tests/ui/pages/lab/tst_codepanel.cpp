#include "ui/window/windowtest.h"
#include "views/code/codepanel.h"
#include "views/code/markedcode.h"

#include <QSignalSpy>
#include <QTextBlock>
#include <QTextLayout>

using namespace retrylab;

/// The design as code in its tab, through a run whose worker is killed.
class TestCodePanel : public QObject, private WindowTest
{
    Q_OBJECT

    QString heard() const { return find<MarkedCode>("code")->accessibleName(); }
    /// The code of the marked lines: each line's text, and the colour behind it.
    QMap<QString, QColor> marked() const
    {
        QMap<QString, QColor> lines;
        for (const auto &line : find<MarkedCode>("code")->extraSelections())
            lines[line.cursor.block().text().trimmed()] = line.format.background().color();
        return lines;
    }
    void beginKilled()
    {
        open();
        stepByStep();
        Experiment killed = LabTest::experiment(u"effect-first", QStringLiteral("before-insert-record"));
        m_window->view().setExperiment(killed);
        QVERIFY(!find<CodePanel>()->isVisible());
        showLabTab(TraceColumn::Code);
        QVERIFY(find<CodePanel>()->isVisible());
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init() { prepare(); }
    void cleanup() { tidyUp(); }

    /// Line by line with the run, and back again when it is rewound.
    void followsTheRun()
    {
        beginKilled();
        QVERIFY2(marked().isEmpty(), qPrintable(heard()));
        press("step");
        QTRY_VERIFY2(heard().contains("Executing line"), qPrintable(heard()));
        QVERIFY2(heard().contains("SELECT"), qPrintable(heard()));
        fullSpeed();
        press("run");
        settle();
        QVERIFY2(heard().contains("The server was killed at line") && heard().contains("INSERT INTO requests"),
                 qPrintable(heard()));
        const QStringList died = marked().keys();
        QVERIFY(!died.isEmpty());
        QVERIFY2(died.filter("INSERT INTO jobs").isEmpty(), qPrintable(died.join('\n')));
        while (m_window->view().presenter().stepBack())
            ;
        QVERIFY2(marked().isEmpty(), qPrintable(heard()));
    }

    void showsThePragmasOnlyIfTheyMatter()
    {
        beginKilled();
        QVERIFY(!find<MarkedCode>("code")->toPlainText().contains("PRAGMA"));
        Experiment extra = LabTest::experiment(u"effect-first");
        extra.file.synchronous = Synchronous::Extra;
        m_window->view().setExperiment(extra);
        QVERIFY(find<MarkedCode>("code")->toPlainText().contains("PRAGMA synchronous=EXTRA"));
        QVERIFY(!find<MarkedCode>("code")->toPlainText().contains("WAL"));
        extra.file.journal = Journal::Wal;
        m_window->view().setExperiment(extra);
        QVERIFY(find<MarkedCode>("code")->toPlainText().startsWith("# Switch to WAL once"));
    }

    void theKilledLineStaysInViewWhenThePanelShrinks()
    {
        MarkedCode code;
        code.resize(500, 700);
        code.setCode(QString("line\n").repeated(40));
        code.mark({}, {24, 25});
        code.resize(500, 200);
        code.setFocusPolicy(Qt::NoFocus);
        code.show();
        QVERIFY(code.viewport()->rect().contains(code.cursorRect(QTextCursor(code.document()->findBlockByNumber(25)))));
    }

    /// Another design, another language of either kind: the same place in other code.
    void isWrittenAnew()
    {
        beginKilled();
        const auto text = [this] { return find<MarkedCode>("code")->toPlainText(); };
        const QString python = text();
        QVERIFY(python.contains("def "));
        chooseIn("codeLanguage", "JavaScript");
        QVERIFY2(text().contains("const ") && text() != python, qPrintable(text()));
        const QString english = text();
        Language::use("ko");
        QTRY_VERIFY(text() != english);
        m_window->view().setExperiment(LabTest::experiment(u"one-commit"));
        QVERIFY(text().contains("BEGIN IMMEDIATE") && !english.contains("BEGIN IMMEDIATE"));
    }

    /// What cannot be written is told; the next try writes it.
    void isSaved()
    {
        beginKilled();
        auto *panel = find<CodePanel>();
        QSignalSpy failed(panel, &CodePanel::failed);
        panel->saveFile(m_folder->filePath("no-such-folder/lab.py"));
        QTRY_COMPARE(failed.size(), 1);
        panel->saveFile(m_folder->filePath("lab.py"));
        QFile file(m_folder->filePath("lab.py"));
        QTRY_VERIFY(file.exists());
        QVERIFY(file.open(QIODevice::ReadOnly));
        QCOMPARE(failed.size(), 1);
        QVERIFY(file.readAll().contains("INSERT INTO requests"));
    }

    /// As the window was left.
    void isKept()
    {
        beginKilled();
        chooseIn("codeLanguage", "JavaScript");
        const QByteArray state = m_window->view().saveLayout();
        showLabTab(TraceColumn::Trace);
        chooseIn("codeLanguage", "Python");
        m_window->view().restoreLayout(state);
        QVERIFY(find<CodePanel>()->isVisible());
        QCOMPARE(find<CodePanel>()->language(), CodeLanguage::JavaScript);
    }

    /// What does not fit into a line goes on further in than the line began.
    void longLinesGoOnFurtherIn()
    {
        beginKilled();
        finishLayout();
        int wrapped = 0;
        for (QTextBlock line = find<MarkedCode>("code")->document()->begin(); line.isValid(); line = line.next()) {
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

RETRYLAB_TEST(TestCodePanel)
#include "tst_codepanel.moc"

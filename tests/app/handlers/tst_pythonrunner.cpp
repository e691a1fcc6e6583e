#include "handlers/checks/programworkspace.h"
#include "support/classfolder.h"
#include "support/labtest.h"
#include "support/programtest.h"
#include "support/sample.h"
#include "support/testprogram.h"
#include "support/tools.h"

#include <QRandomGenerator>
#include <QRegularExpression>

using namespace retrylab;

/// Without a fault, a program behaves under the runner as in plain Python. RETRYLAB_PYTHON selects another interpreter.
class TestPythonRunner : public QObject
{
    Q_OBJECT

    QTemporaryDir m_folder;
    std::unique_ptr<ProgramWorkspace> m_runner, m_plain;
    FolderState m_empty;
    QHash<QString, QStringList> m_fragments;

    StepResult run(ProgramWorkspace &workspace, const QString &code) const
    {
        const QString imports = "import datetime, os, sqlite3, sys, time\npath, scope, rid, payload = sys.argv[1:]\n";
        writeClassFolder(m_folder.path(), {{"source/mine.py", QString(imports + code).toUtf8()}});
        const auto result = workspace.execute({m_empty}, {.request = {"scope", "id", "report"}},
                                              ProgramWorkspace::Patience::Unlimited);
        if (!result)
            qFatal("%s\n%s", qPrintable(result.error().text()), qPrintable(code));
        return *result;
    }

    /// The exit, the rows, the output and the tracebacks, without addresses.
    QString behaviourOf(ProgramWorkspace &workspace, const QString &code) const
    {
        static const QRegularExpression varying("0x[0-9a-f]+|/(?:runner|plain)/");
        const StepResult result = run(workspace, code);
        const ProgramEnd &end = result.runs.constFirst().end;
        return QStringList{QString::number(int(end.reason)), QString::number(end.code), result.contents.jobs.values().join(','),
                           QString::fromUtf8(end.output), QString::fromUtf8(end.errorOutput)}
            .join('\n')
            .remove(varying);
    }

    static QString inContext(QString context, QString body)
    {
        const qsizetype at = context.indexOf("BODY"), indent = at - context.lastIndexOf('\n', at) - 1;
        return context.replace("BODY", body.replace('\n', '\n' + QString(indent, ' ')));
    }

private Q_SLOTS:
    void initTestCase()
    {
        for (const QString &part : QString::fromUtf8(bytesOfFile(kTestPrograms + "fragments.txt")).split("\n== ").mid(1))
            m_fragments[part.section('\n', 0, 0)] << part.section('\n', 1).trimmed();
        QVERIFY(m_fragments["slip"].size() > 50);
        writeClassFolder(m_folder.path(), {{"source/mine.py", ""}});
        auto launch = ProgramLaunch::prepare({{testPython(), "mine.py"}, m_folder.filePath("source")});
        QVERIFY(launch);
        const auto installed = launch->installRunner(m_folder.filePath("hooks"), {});
        QVERIFY2(installed, installed ? "" : qPrintable(installed.error().text()));
        m_runner = std::make_unique<ProgramWorkspace>(*launch, TracerKind::Python, handlerAssignment());
        m_plain = std::make_unique<ProgramWorkspace>(*launch, TracerKind::None, handlerAssignment());
        QVERIFY(m_runner->prepare(m_folder.filePath("runner")) && m_plain->prepare(m_folder.filePath("plain")));
        for (ProgramWorkspace *workspace : {m_runner.get(), m_plain.get()})
            workspace->setLimits({.replyMs = TracedCommand().timeoutMs});
        m_empty = *m_plain->createDatabase(Journal::Delete);
    }

    void agreesWithPlainPython_data()
    {
        QTest::addColumn<int>("seed");
        Sample sample = Sample::of({"1"});
        for (int seed = 0; seed < 6; ++seed)
            sample.newRow(QString::number(seed)) << seed;
    }

    /// Each slip, with a random connection and ending, in up to two random contexts.
    SLOW EXHAUSTIVE void agreesWithPlainPython()
    {
        QFETCH(int, seed);
        QRandomGenerator random(seed);
        const auto any = [&](const char *kind) { return m_fragments[kind].at(random.bounded(m_fragments[kind].size())); };
        QStringList differences;
        for (QString body : m_fragments.value("slip")) {
            for (int depth = 0; depth < (seed + 2) / 3; ++depth)
                body = inContext(any("context"), body);
            const QString code = QStringList{any("connection"), "db.execute('INSERT INTO jobs VALUES(1, ?)', [payload])", body,
                                             any("ending"), ""}
                                     .join('\n');
            if (const QString expected = behaviourOf(*m_plain, code), actual = behaviourOf(*m_runner, code); actual != expected) {
                qInfo("%s\n-- plain:\n%s\n-- runner:\n%s", qPrintable(code), qPrintable(expected), qPrintable(actual));
                differences << body;
            }
        }
        QCOMPARE(differences.size(), 0);
    }

    void clocksAreSimulated()
    {
        const QString code = R"py(
import asyncio, threading
db, other = sqlite3.connect(path, timeout=7), sqlite3.connect(path)
def seconds(action):
    start = time.monotonic()
    try:
        action()
    except sqlite3.OperationalError:
        pass
    return round(time.monotonic() - start)
other.execute("BEGIN IMMEDIATE")
print(seconds(lambda: time.sleep(30)), seconds(lambda: db.execute("BEGIN IMMEDIATE")),
      seconds(lambda: asyncio.run(asyncio.sleep(20))), seconds(lambda: threading.Event().wait(25)), time.time() < time.time())
print(time.time_ns(), time.perf_counter_ns(), datetime.datetime.now(), db.execute("SELECT julianday()").fetchone())
)py";
        const QByteArray output = run(*m_runner, code).runs.constFirst().end.output;
        QVERIFY2(output.startsWith("30 7 20 25 True\n"), output);
        QCOMPARE(run(*m_runner, "sum(range(10**6))" + code).runs.constFirst().end.output, output);
    }
};

RETRYLAB_TEST(TestPythonRunner)
#include "tst_pythonrunner.moc"

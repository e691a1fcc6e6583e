#include "export/codegen/savedprogram.h"
#include "export/codegen/servercode.h"
#include "export/lecture/scenario.h"
#include "model/design/designfile.h"
#include "support/answerfirst.h"
#include "support/files/atomicwrite.h"
#include "support/labtest.h"
#include "support/nodesetup.h"
#include "support/recordfirst.h"
#include "support/terminal.h"
#include "support/testprogram.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QRegularExpression>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QThread>

#include <memory>
#include <vector>

using namespace retrylab;

namespace {

/// Runs programs in one process, one after the other, as if each had been started by itself.
const QString kRunAll = QStringLiteral("import runpy, sys\n"
                                       "files = sys.argv[1:]\n"
                                       "sys.argv[1:] = []\n"
                                       "for file in files:\n"
                                       "    runpy.run_path(file, run_name='__main__')\n");

/// Warnings about Node's own installation or environment, some of which NODE_NO_WARNINGS does not suppress.
const QRegularExpression kNodeWarning(R"(^(\(node:\d+\) |\(Use `node |Warning: ).*\n)",
                                      QRegularExpression::MultilineOption | QRegularExpression::CaseInsensitiveOption);

Design madeOf(const QStringList &steps, bool recordKey = true)
{
    QList<Step> made;
    for (const QString &step : steps)
        made << *stepFromId(step);
    Design design;
    design.id = design.ownTitle = QStringLiteral("mine");
    design.recordKey = recordKey;
    design.setSteps(made);
    return design;
}

/// The built-in designs, and some of which no line is like theirs.
QList<Design> designs()
{
    Design json = madeOf(words("begin-immediate look-up insert-job insert-job insert-record commit reply"));
    json.payloadAsJson = true;
    Design lease = madeOf(words("look-up check-age reserve-record look-up insert-job finish-record charge-with-key reply"));
    lease.leaseSeconds = 7;
    QList<Design> answerFirst = designsThatAnswerFirst();
    for (Design &design : answerFirst)
        design.ownTitle = design.id;
    const QList<Design> recordFirst = designsThatRecordFirst().mid(1); // The first is built in.
    return builtInDesigns() + answerFirst +
           QList<Design>{json, lease,
                         madeOf(words("insert-job insert-record reply")),                    // The retry is refused by the key.
                         madeOf(words("insert-record insert-job look-up insert-job reply")), // The record names the first job.
                         madeOf(words("look-up begin-deferred look-up insert-job commit look-up insert-record reply"), false)} +
           recordFirst;
}

struct Told
{
    QString reply;
    QString counts; ///< "(1, 0) then (2, 1)"
    QString outside;
    bool operator==(const Told &) const = default;
};

/// What `retrylab check --format json` finds, by kill point.
QMap<QString, Told> toldByLab(const QString &printed)
{
    QMap<QString, Told> told;
    for (const auto &row : rowsOf({0, printed, {}})) {
        if (row[u"jobs_after_kill"].isNull())
            continue; // No first try comes there.
        const auto pair = [&row](const char *when) {
            if (row[QStringLiteral("jobs_") + when].isNull()) // Nobody has tried again.
                when = "after_kill";
            return QStringLiteral("(%1, %2)")
                .arg(row[QStringLiteral("jobs_") + when].toInt())
                .arg(row[QStringLiteral("records_") + when].toInt());
        };
        QString outside;
        for (const QString &what : {QStringLiteral("mails"), QStringLiteral("charges")}) {
            if (!row[what].isNull())
                outside += QStringLiteral("%1 %2 ").arg(what).arg(row[what].toInt());
        }
        told[row[u"case"].toString()] = {row[u"reply"].toString(), pair("after_kill") + " then " + pair("after_retry"),
                                         outside.simplified()};
    }
    return told;
}

/// What saved programs have printed: the lines that begin with a kill point.
QMap<QString, Told> toldIn(const QString &output)
{
    static const QRegularExpression line(
        "^((?:relay-)?(?:before|after)-\\S+|\\d+) +(.+?) +((?:mails \\d+ *)?(?:charges \\d+ *)?)(\\(\\d.*)$",
        QRegularExpression::MultilineOption);
    QMap<QString, Told> told;
    for (auto found = line.globalMatch(output); found.hasNext();) {
        const auto one = found.next();
        told[one.captured(1)] = {one.captured(2), one.captured(4), one.captured(3).simplified()};
    }
    return told;
}

} // namespace

/// Designs as programs that need no lab.
class TestCode : public QObject
{
    Q_OBJECT

    QString m_python, m_node;
    QProcessEnvironment m_environment;
    QTemporaryDir m_designs;

    struct Job
    {
        QString program;
        QStringList arguments;
        QString printed = {};
    };

    /// As many at a time as there are processors. None may have anything to complain of, or leave anything behind.
    void runAll(QList<Job> &jobs)
    {
        QTemporaryDir temporary;
        m_environment.insert("TMPDIR", temporary.path());
        std::vector<std::unique_ptr<QProcess>> processes(std::size_t(jobs.size()));
        const int atATime = QThread::idealThreadCount();
        for (int i = 0; i < jobs.size() + atATime; ++i) {
            if (i < jobs.size()) {
                auto &process = processes[std::size_t(i)] = std::make_unique<QProcess>();
                process->setProcessEnvironment(m_environment);
                process->start(jobs[i].program, jobs[i].arguments);
            }
            const int oldest = i - atATime + 1;
            if (oldest < 0 || oldest >= jobs.size())
                continue;
            QProcess &process = *processes[std::size_t(oldest)];
            QVERIFY2(process.waitForFinished(waitLimitMs()), qPrintable(jobs[oldest].arguments.join(u' ')));
            QString errors = QString::fromUtf8(process.readAllStandardError());
            if (jobs[oldest].program == m_node)
                errors.remove(kNodeWarning);
            QVERIFY2(errors.isEmpty(), qPrintable(errors));
            jobs[oldest].printed = QString::fromUtf8(process.readAllStandardOutput());
        }
        const QStringList left = QDir(temporary.path()).entryList(QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot);
        QVERIFY2(left.isEmpty(), qPrintable(left.join(u' ')));
    }
    QString output(const QString &program, const QStringList &arguments)
    {
        QList<Job> one{{program, arguments}};
        runAll(one);
        return one[0].printed;
    }

    static QList<Design> comparedDesigns() { return Sample::everyNth(5, 1).filter(designs()); }

    /// What the lab says of comparedDesigns().
    const QList<QMap<QString, Told>> &lab()
    {
        static QList<QMap<QString, Told>> told;
        if (!told.isEmpty())
            return told;
        QList<Job> jobs;
        for (const Design &design : comparedDesigns()) {
            const QString file = m_designs.filePath(QString::number(jobs.size()) + ".json");
            if (!design.ownTitle.isEmpty() && !saveDesign(design, file))
                qFatal("cannot save a design");
            jobs.append({QCoreApplication::applicationDirPath() + "/retrylab",
                         {"check", design.ownTitle.isEmpty() ? design.id : file, "--format", "json"}});
        }
        runAll(jobs);
        for (const Job &job : jobs)
            told << toldByLab(job.printed);
        return told;
    }
    void compareWithLab(QList<Job> &jobs)
    {
        runAll(jobs);
        for (int i = 0; i < jobs.size(); ++i)
            QVERIFY2(!lab()[i].isEmpty() && toldIn(jobs[i].printed) == lab()[i],
                     qPrintable(QString::number(i) + u'\n' + jobs[i].printed));
    }

    static QString save(const QTemporaryDir &folder, const QString &name, const Experiment &experiment, CodeLanguage language)
    {
        QString path = folder.filePath(name + u'.' + codeFileSuffix(language));
        const auto program = savedProgram(experiment, language);
        QFile file(path);
        if (!program || !file.open(QIODevice::WriteOnly))
            return {};
        file.write(program->toUtf8());
        return path;
    }

private Q_SLOTS:
    void initTestCase()
    {
        // Of several, the system's own starts in half the time.
        m_python = QStandardPaths::findExecutable("python3", {"/usr/bin"});
        if (m_python.isEmpty())
            m_python = QStandardPaths::findExecutable("python3");
        QVERIFY(!m_python.isEmpty());
        setUpNodeWithSqlite(RETRYLAB_SOURCE_DIR);
        m_node = QStandardPaths::findExecutable("node");
        m_environment = QProcessEnvironment::systemEnvironment();
    }

    SLOW EXHAUSTIVE void pythonEndsAsTheLab()
    {
        QTemporaryDir folder;
        QList<Job> jobs;
        for (const Design &design : comparedDesigns()) {
            Job job{m_python, {"-c", kRunAll}};
            Experiment experiment;
            experiment.design = design;
            for (const QString &point : lab()[jobs.size()].keys())
                job.arguments << save(folder, QString::number(jobs.size()) + point, *killedAt(experiment, point),
                                      CodeLanguage::Python);
            jobs << job;
        }
        compareWithLab(jobs);
    }

    SLOW EXHAUSTIVE void javaScriptEndsAsTheLab()
    {
        QTemporaryDir folder;
        QList<Job> jobs;
        for (const Design &design : comparedDesigns()) {
            Experiment everywhere;
            everywhere.design = design;
            jobs.append({m_node, {save(folder, QString::number(jobs.size()), everywhere, CodeLanguage::JavaScript)}});
        }
        compareWithLab(jobs);
    }

    void theEmailServiceDeduplicatesAsInTheLab()
    {
        const QTemporaryDir folder;
        Experiment experiment = findScenario(u"exercise-3-outbox")->experiment();
        for (const bool deduplicates : {false, true}) {
            experiment.receiverRecognises = deduplicates;
            const qsizetype emails = LabTest().run(experiment).latest().mails().size();
            QCOMPARE(emails, deduplicates ? 1 : 2);
            QList<Job> jobs{{m_python, {save(folder, "relay", experiment, CodeLanguage::Python)}},
                            {m_node, {save(folder, "relay", experiment, CodeLanguage::JavaScript)}}};
            runAll(jobs);
            for (const Job &job : std::as_const(jobs))
                QVERIFY2(job.printed.contains(QString("mails %1 ").arg(emails)), qPrintable(job.printed));
        }
    }

    /// The first attempt is killed after its charge, and the retry has another payload.
    void thePaymentServiceRejectsAKeyWithAnotherPayload()
    {
        const QTemporaryDir folder;
        Experiment experiment = *killedAt(LabTest::experiment(u"payment-with-key"), u"before-commit");
        for (const CodeLanguage language : codeLanguages) {
            QString code = *savedProgram(experiment, language);
            code.replace("reply = serve(db, *REQUEST)", "reply = serve(db, *REQUEST[:2], 'another')");
            code.replace("reply = serve(db, ...REQUEST)", "reply = serve(db, REQUEST[0], REQUEST[1], 'another')");
            const QString file = folder.filePath("lab." + codeFileSuffix(language));
            QVERIFY(bool(writeWhole(file, code.toUtf8())));
            const QString printed = output(language == CodeLanguage::Python ? m_python : m_node, {file});
            QVERIFY2(toldIn(printed).value("before-commit") == (Told{"PAYLOAD_CONFLICT", "(0, 0) then (0, 0)", "charges 1"}),
                     qPrintable(printed));
        }
    }

    /// Request "a" is killed after its record. Request "c" runs between the record and the job of request "b".
    void requestsNeverShareAJob()
    {
        const QString tables = "CREATE TABLE jobs(id INTEGER PRIMARY KEY, payload, scope, rid, UNIQUE(scope, rid));"
                               "CREATE TABLE requests(scope, rid, payload, result, PRIMARY KEY(scope, rid))";
        const QString
            owners = "SELECT GROUP_CONCAT(scope || SUBSTR(IFNULL((SELECT payload FROM jobs WHERE id=result), '-'), 1, 1)) "
                     "AS pairs FROM (SELECT * FROM requests ORDER BY scope)";
        const QString python = R"(import sqlite3, sys
%1
db = sqlite3.connect(":memory:", isolation_level=None)
db.row_factory = sqlite3.Row
db.executescript("%2")
def request(name, between):
    global kill_point
    def kill_point(_):
        between()
    try:
        submit(db, name, "1", name)
    except SystemExit:
        pass
request("a", sys.exit)
request("b", lambda: request("c", lambda: None))
print(db.execute("%3").fetchone()[0])
)";
        const QString javaScript = R"(%1
let Database, killPoint;
try { Database = require("node:sqlite").DatabaseSync; } catch { Database = require("better-sqlite3"); }
const db = new Database(":memory:");
db.exec("%2");
function request(name, between) {
  killPoint = between;
  try { submit(db, name, "1", name); } catch (error) { if (error !== "killed") throw error; }
}
request("a", () => { throw "killed"; });
request("b", () => request("c", () => {}));
console.log(db.prepare("%3").get().pairs);
)";
        QList<Job> jobs;
        for (const Design &design : designsThatRecordFirst()) {
            const int afterRecord = design.commitGroups().constFirst().last + 1;
            if (afterRecord > design.firstJob())
                continue; // Nothing can come between the record and the job.
            const auto program = [&](const QString &text, CodeLanguage language) {
                QStringList lines;
                for (const CodeLine &line : serverCode(design, language, {killPointId(design, afterRecord)}))
                    lines << line.text;
                return text.arg(lines.join(u'\n'), tables, owners);
            };
            jobs.append({m_python, {"-c", program(python, CodeLanguage::Python)}});
            jobs.append({m_node, {"-e", program(javaScript, CodeLanguage::JavaScript)}});
        }
        runAll(jobs);
        QCOMPARE(jobs.size(), 10);
        for (const Job &job : std::as_const(jobs))
            QVERIFY2(job.printed.trimmed() == "a-,bb,cc", qPrintable(job.printed + job.arguments.constLast()));
    }

    /// Each step is a few lines of its own, in their order, and what belongs to none is the same for many designs.
    void everyStepHasItsLines()
    {
        for (const Design &design : designs()) {
            for (int i = 0; i < 4; ++i) {
                const QList<CodeLine> lines = serverCode(design, codeLanguages[i / 2]);
                const bool relay = i % 2;
                const auto &steps = relay ? design.relay : design.steps;
                int last = 0;
                QList<int> count(steps.size());
                for (const CodeLine &line : lines) {
                    if (line.relay != relay || line.step < 0)
                        continue;
                    QVERIFY(line.step >= last);
                    last = line.step;
                    ++count[line.step];
                }
                for (int step = 0; step < steps.size(); ++step) {
                    const bool readsToo = steps[step] == Step::InsertKeyedJob || // What is there already, if it is.
                                          (steps[step] == Step::ReserveRecord && design.claimsFirst());
                    QVERIFY2(count[step] >= 1 && count[step] <= (readsToo ? 6 : 4), qPrintable(design.id));
                }
            }
        }
    }

    /// Whatever a design file calls itself, it is no code.
    SLOW void titlesStayText()
    {
        QTemporaryDir folder;
        QList<Job> jobs;
        for (const char *title : {"\"\"\" + open('x', 'w').name + \"\"\"", "coding: utf-7", "-*- coding: nothing -*-",
                                  "@server@ @needs@", "*/ process.exit(3) /*", "\\", "\\u000aprint(1)", "[mail]",
                                  "${process.exit(3)}", "%1 %2", "한국어 👩‍🚀"}) {
            Experiment experiment;
            experiment.design = *findDesign(u"effect-first");
            experiment.design.ownTitle = QString::fromUtf8(title);
            experiment = *killedAt(experiment, u"before-insert-record");
            for (const CodeLanguage language : codeLanguages) {
                const QString program = language == CodeLanguage::Python ? m_python : m_node;
                const QString file = save(folder, QString::number(jobs.size()), experiment, language);
                QFile code(file);
                QVERIFY(code.open(QIODevice::ReadOnly));
                QVERIFY(code.readAll().contains(title));
                jobs.append({program, {file}});
            }
        }
        runAll(jobs);
        for (const Job &job : jobs)
            QVERIFY2(job.printed.endsWith("(1, 0) then (2, 1)\n"), qPrintable(job.printed));
    }

    /// A request may be any text.
    void requestsStayText()
    {
        const QString texts[]{QStringLiteral("\"'`\\ ${1} {0} %s"),
                              QStringLiteral("a\nb\r\t") + QChar(0) + QChar(0x2028) + QChar(0x85),
                              QString::fromUtf8("한국어 👩‍🚀 \U000E0041 \u202e"), QString()};
        for (const QString &text : texts) {
            const QString python = codeLiteral(text, CodeLanguage::Python),
                          javaScript = codeLiteral(text, CodeLanguage::JavaScript);
            const auto readBack = [](const QString &printed) { return QJsonDocument::fromJson(printed.toUtf8())[0].toString(); };
            QCOMPARE(readBack(output(m_python, {"-c", "import json; print(json.dumps([" + python + "]))"})), text);
            QCOMPARE(readBack(output(m_node, {"-e", "console.log(JSON.stringify([" + javaScript + "]))"})), text);
        }
    }

    void mistakesInEditedCodeAreReported_data()
    {
        QTest::addColumn<QString>("design");
        QTest::addColumn<bool>("isSqlError");
        for (const Design &design : {*findDesign(u"one-commit"), designsThatAnswerFirst().constFirst()}) {
            QTest::addRow("%s, table", qPrintable(design.id)) << design.id << true;
            QTest::addRow("%s, variable", qPrintable(design.id)) << design.id << false;
        }
    }
    SLOW void mistakesInEditedCodeAreReported()
    {
        QFETCH(QString, design);
        QFETCH(bool, isSqlError);
        Experiment experiment = LabTest::experiment(design);
        experiment.fault.place = FaultPlace::beforeStep(0);
        const QTemporaryDir folder;
        for (const CodeLanguage language : codeLanguages) {
            QString code = *savedProgram(experiment, language);
            code.replace("INSERT INTO jobs", isSqlError ? "INSERT INTO misspelt" : "\" + misspelt + \"");
            const QString file = folder.filePath("lab." + codeFileSuffix(language));
            QVERIFY(bool(writeWhole(file, code.toUtf8())));
            QProcess process;
            process.start(language == CodeLanguage::Python ? m_python : m_node, {file});
            QVERIFY(process.waitForFinished(waitLimitMs()));
            QVERIFY(process.readAllStandardError().contains("misspelt"));
            QCOMPARE(process.exitCode(), isSqlError ? 0 : 1); // A database error is a reply; a bug ends the program.
        }
    }

    void javaScriptRunsAsEitherModuleType()
    {
        const QTemporaryDir folder;
        QVERIFY(bool(writeWhole(folder.filePath("package.json"), "{\"type\": \"module\"}")));
        for (const char *name : {"lab.js", "lab.cjs", "lab.mjs"}) {
            const QString file = folder.filePath(name);
            QCOMPARE(retrylabRun({"code", "effect-first", "--kill", "before-insert-record", "-o", file}).code, 0);
            QVERIFY2(output(m_node, {file}).endsWith("(1, 0) then (2, 1)\n"), name);
        }
    }

    void verb()
    {
        QTemporaryDir folder;
        const QString file = folder.filePath("mine.py");
        const Ended saved = retrylabRun({"code", "effect-first", "--kill", "before-insert-record", "-o", file});
        QVERIFY2(saved.code == 0 && saved.out.isEmpty() && saved.err.isEmpty(), qPrintable(saved.err));
        const QString printed = output(m_python, {file});
        QVERIFY2(printed.endsWith("(1, 0) then (2, 1)\n"), qPrintable(printed));
        // In Korean too, on a terminal that has no such letters.
        QCOMPARE(retrylabRun({"code", "effect-first", "--kill", "2", "-o", file, "--lang", "ko", "--force"}).code, 0);
        m_environment.insert("PYTHONIOENCODING", "ascii");
        QVERIFY(output(m_python, {file}).endsWith("(1, 0) then (2, 1)\n"));
        m_environment.remove("PYTHONIOENCODING");
        for (const char *wrong : {"code", "code effect-first", "code nothing -o x", "code one-commit outbox -o x",
                                  "code one-commit --kill before-tea -o x", "code one-commit --language cobol -o x"}) {
            const Ended refused = retrylabRun(words(wrong));
            QVERIFY2(refused.code == 2 && !refused.err.isEmpty(), wrong);
        }
        QCOMPARE(retrylabRun({"code", "one-commit", "-o", folder.filePath("none/x.py")}).code, 3);
        QFile script(folder.filePath("mine.js")); // Its name tells the language.
        QCOMPARE(retrylabRun({"code", "one-commit", "-o", script.fileName()}).code, 0);
        QVERIFY(script.open(QIODevice::ReadOnly) && script.readLine().contains("node"));
        // A first try that finds its own record never comes to the second job.
        const QString own = folder.filePath("own.json");
        QVERIFY(bool(saveDesign(madeOf(words("insert-job insert-record look-up insert-job reply")), own)));
        const Ended never = retrylabRun({"code", own, "--kill", "3", "-o", file});
        QVERIFY2(never.code == 2 && never.err.contains("The first attempt never reaches"), qPrintable(never.err));
    }
};

RETRYLAB_TEST(TestCode)
#include "tst_code.moc"

#include "handlers/files/disktrace.h"
#include "support/labtest.h"
#include "support/programtest.h"
#include "support/terminal.h"

#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>

using namespace retrylab;

namespace {

const Request kAsked{"reader-1", "request-7", "report"};

} // namespace

/// The power is cut on programs of the user's own: whoever leaves SQLite as it is loses nothing that was answered, and
/// whoever saves the syncs is found out.
class TestProgramPower : public QObject
{
    Q_OBJECT

    QTemporaryDir m_folder;

    /// One of the templates, which are right, with something said to SQLite before it begins.
    QString programWith(const QString &language, const QString &pragma, const QString &beforeAnswer = {}) const
    {
        static const QHash<QString, std::array<QString, 2>> begins{
            {"py", {R"(        db.execute("BEGIN IMMEDIATE"))", "        db.execute(\"%1\")\n"}},
            {"c", {R"(    run("BEGIN IMMEDIATE"))", "    run(\"%1\");\n"}},
            {"sh", {"BEGIN IMMEDIATE", "%1; "}}};
        const auto &[begin, before] = begins[language];
        QFile original(kProgramTemplates + "submit." + language);
        if (!original.open(QIODevice::ReadOnly))
            qFatal("%s", qPrintable(original.fileName()));
        QString text = QString::fromUtf8(original.readAll());
        for (const char *setting :
             {R"(db.execute("PRAGMA synchronous=EXTRA"))", R"(run("PRAGMA synchronous=EXTRA");)", "PRAGMA synchronous=EXTRA;"})
            text.remove(setting); // Every language starts from SQLite's defaults.
        if (!pragma.isEmpty())
            text.replace(begin, before.arg(pragma) + begin);
        if (!beforeAnswer.isEmpty())
            text.replace("\nprint(submit(*sys.argv[1:]))",
                         "\nanswer = submit(*sys.argv[1:])\n" + beforeAnswer + "\nprint(answer)");
        const QString path = m_folder.filePath("mine." + language);
        QFile mine(path);
        if (!mine.open(QIODevice::WriteOnly) || mine.write(text.toUtf8()) < 0)
            qFatal("%s", qPrintable(path));
        mine.close();
        if (language != "c")
            return (language == "py" ? testPython() + " -S " : QString("sh ")) + path;
        compileWithSqlite(path, m_folder.filePath("mine"));
        return m_folder.filePath("mine");
    }
    static ProgramReport attack(const QString &program, Journal journal = Journal::Delete, bool isStrict = false)
    {
        ProgramAttackOptions options;
        options.journal = journal;
        options.cutsPower = true;
        options.requiresStrictDurability = isStrict;
        options.checks = {ProgramCheck::NewRequest, ProgramCheck::Replay, ProgramCheck::Kill, ProgramCheck::PowerCut};
        return testProgram(program, options);
    }
    static QString faultsOf(const ProgramReport &report)
    {
        QStringList all;
        for (const ProgramFailure &one : report.failures()) {
            const bool isAcknowledged = one.cause().result.runs.constFirst().exchange.reply.has_value();
            all << programCheckId(one.check) + u' ' + programFaultId(one.violation.fault) + (isAcknowledged ? " told" : "");
        }
        return all.join(QStringLiteral(", "));
    }

private Q_SLOTS:
    void rightOnes_data()
    {
        QTest::addColumn<QString>("language");
        QTest::addColumn<QString>("pragma");
        QTest::addColumn<Journal>("journal");
        QTest::addColumn<bool>("mayUndo"); // As the page "Cut the power" says of DELETE with FULL.
        Sample sample = Sample::of({"C", "C, WAL", "Python, turns to WAL"});
        sample.newRow("Python") << "py"
                                << "" << Journal::Delete << true;
        sample.newRow("Python, EXTRA") << "py"
                                       << "PRAGMA synchronous=EXTRA" << Journal::Delete << false;
        sample.newRow("Python, TRUNCATE") << "py"
                                          << "PRAGMA journal_mode=TRUNCATE" << Journal::Delete << false;
        sample.newRow("Python, turns to WAL") << "py"
                                              << "PRAGMA journal_mode=WAL" << Journal::Delete << false;
        sample.newRow("Python, WAL") << "py"
                                     << "" << Journal::Wal << false;
        sample.newRow("C") << "c"
                           << "" << Journal::Delete << true;
        sample.newRow("C, WAL") << "c"
                                << "" << Journal::Wal << false;
        sample.newRow("shell") << "sh"
                               << "" << Journal::Delete << true;
    }
    SLOW EXHAUSTIVE void rightOnes()
    {
        QFETCH(QString, language);
        QFETCH(QString, pragma);
        QFETCH(Journal, journal);
        const ProgramReport report = attack(programWith(language, pragma), journal);
        QVERIFY2(!report.trouble, report.trouble ? qPrintable(programErrorText(*report.trouble)) : "");
        QCOMPARE(faultsOf(report), "");
        QVERIFY(report.complete && report.power && report.power->isSupported);
        QVERIFY(report.power->states > 100 && report.power->cutPoints > 3);
        QTEST(report.power->mayUndo, "mayUndo");
        const QString details = checkDetails(report.resultOf(ProgramCheck::PowerCut)).join(u'\n');
        QVERIFY(details.contains("the same rows as a kill"));
        QTEST(details.contains("In DELETE mode, however, only synchronous=EXTRA protects the last commit"), "mayUndo");
        QVERIFY(!checkResultTitle(report.resultOf(ProgramCheck::PowerCut)).contains("loses no"));
        QCOMPARE(faultsOf(attack(programWith(language, pragma), journal, true)),
                 report.power->mayUndo ? "power-cut lost told" : "");
    }

    void wrongOnes_data()
    {
        QTest::addColumn<QString>("language");
        QTest::addColumn<QString>("pragma");
        QTest::addColumn<Journal>("journal");
        QTest::addColumn<QString>("faults");
        const QString all = "power-cut lost told, power-cut duplicate told, power-cut corrupt told";
        QTest::newRow("Python") << "py"
                                << "PRAGMA synchronous=OFF" << Journal::Delete << all;
        QTest::newRow("C") << "c"
                           << "PRAGMA synchronous=OFF" << Journal::Delete << all;
        QTest::newRow("shell") << "sh"
                               << "PRAGMA synchronous=OFF" << Journal::Delete << all;
        // It ends without closing the file, so that its WAL is all that there is.
        QTest::newRow("C, WAL") << "c"
                                << "PRAGMA synchronous=NORMAL" << Journal::Wal << "power-cut lost told";
    }
    EXHAUSTIVE void wrongOnes()
    {
        QFETCH(QString, language);
        QFETCH(QString, pragma);
        QFETCH(Journal, journal);
        const HistorySample histories;
        const ProgramReport report = attack(programWith(language, pragma), journal);
        QVERIFY2(!report.trouble, report.trouble ? qPrintable(programErrorText(*report.trouble)) : "");
        QTEST(faultsOf(report), "faults");
        const QString story = storyOf(report.failures().constFirst()).join(u'\n');
        QVERIFY2(story.contains("Reply: NEW 1") && story.contains("Actual: no job 1"), qPrintable(story));
        QVERIFY2(story.contains("With " + pragma.section(u' ', 1)), qPrintable(story));
        QVERIFY2(story.contains(journal == Journal::Wal ? "PRAGMA synchronous=FULL" : "PRAGMA synchronous=EXTRA"),
                 qPrintable(story));
        QVERIFY(story.contains("(simulated)"));
    }

    /// Whoever has everything synced before the answer keeps it, however SQLite is set. Before that, SQLite's order is gone.
    EXHAUSTIVE void syncedByHand()
    {
        const HistorySample histories;
        const ProgramReport report = attack(programWith("py", "PRAGMA synchronous=OFF", "import os; os.sync()"));
        QVERIFY(report.complete);
        QCOMPARE(faultsOf(report), "power-cut lost, power-cut duplicate, power-cut corrupt");
    }

    /// A power cut can leave every state that a kill can, so the check cannot pass if a kill breaks the program.
    SLOW void doesNotPassIfKillFails()
    {
        const ProgramReport report = attack("python3 -S " + kTestPrograms + "samples/wrong-marker-forever.py");
        QCOMPARE(report.resultOf(ProgramCheck::Kill).status, CheckResult::Status::Failed);
        QCOMPARE(report.resultOf(ProgramCheck::PowerCut).status, CheckResult::Status::NotRun);
        QCOMPARE(report.resultOf(ProgramCheck::PowerCut).reason, CheckResult::Reason::Prerequisite);
    }

    /// The simulated idle connection has the same effect as a real one.
    SLOW EXHAUSTIVE void closingDoesNotExcuseNormal()
    {
        const HistorySample histories;
        const QString normal = "PRAGMA synchronous=NORMAL";
        const QString withRealOne = normal + "\"); sys.idle = sqlite3.connect(path); sys.idle.execute(\"SELECT * FROM jobs";
        for (const QString &pragma : {normal, withRealOne}) {
            const ProgramReport report = attack(programWith("py", pragma), Journal::Wal);
            QCOMPARE(faultsOf(report), "power-cut lost told");
            QCOMPARE(problemsOf(report).contains("Another connection is open"), pragma == normal);
        }
    }

    void showsTheSettingsInEffect_data()
    {
        QTest::addColumn<QString>("language");
        QTest::addColumn<QString>("pragmas");
        QTest::addColumn<QString>("shown");
        QTest::addColumn<bool>("passes");
        Sample sample = Sample::of({"py syncronous=EXTRA", "py synchronous=EXTR", "py journal_mode=WAL",
                                    "py journal_mode=TRUNCATE", "py locking_mode=EXCLUSIVE", "sh synchronous=3",
                                    "sh journal_mode=PERSIST", "sh journal_mode=WAL,synchronous=OFF"});
        for (const QString language : {"py", "sh"}) { // One for each tracer.
            const auto row = [&](const QString &pragmas, const QString &shown, bool passes) {
                sample.newRow(language + u' ' + pragmas) << language << pragmas << shown << passes;
            };
            row("synchronous=OFF", "OFF, journal_mode=DELETE", false);
            row("synchronous=EXTR", "NORMAL, journal_mode=DELETE", false);
            row("syncronous=EXTRA", "FULL, journal_mode=DELETE", false);
            row("synchronous=3", "EXTRA, journal_mode=DELETE", true);
            row("journal_mode=TRUNCATE", "FULL or EXTRA, journal_mode=TRUNCATE", true);
            row("journal_mode=PERSIST", "FULL or EXTRA, journal_mode=PERSIST", true);
            row("journal_mode=WAL", "FULL or EXTRA, journal_mode=WAL", true);
            row("journal_mode=WAL,synchronous=NORMAL", "NORMAL, journal_mode=WAL", false);
            row("journal_mode=WAL,synchronous=OFF", "OFF, journal_mode=WAL", false);
            row("journal_mode=WAL,locking_mode=EXCLUSIVE", "", true);
            row("locking_mode=EXCLUSIVE", "", true);
        }
    }
    SLOW EXHAUSTIVE void showsTheSettingsInEffect()
    {
        QFETCH(QString, language);
        QFETCH(QString, pragmas);
        QFETCH(QString, shown);
        const AbridgedChecks abridged; // The settings come from the power cut alone.
        pragmas.replace(",", language == "py" ? R"("); db.execute("PRAGMA )" : "; PRAGMA ");
        const CheckResult result = attack(programWith(language, "PRAGMA " + pragmas), Journal::Delete, true)
                                       .resultOf(ProgramCheck::PowerCut);
        const QString details = checkDetails(result).join(u'\n');
        QCOMPARE(details.section("In effect: synchronous=", 1).section(u'.', 0, 0), shown);
        QTEST(result.status == CheckResult::Status::Passed, "passes");
        QCOMPARE(details.contains("Line 12 misspells"), language == "py" && pragmas.contains("syncronous"));
    }

    /// Leaving WAL mode fails while another connection is open.
    SLOW EXHAUSTIVE void noReplyBesideAnIdleConnectionIsNotAPass()
    {
        const HistorySample histories;
        const QString program = programWith("py", "PRAGMA journal_mode=WAL",
                                            "sqlite3.connect(sys.argv[1], timeout=0).execute('PRAGMA journal_mode=DELETE')");
        const ProgramReport report = attack(program, Journal::Delete, true);
        QCOMPARE(report.resultOf(ProgramCheck::PowerCut).status, CheckResult::Status::NotRun);
        QCOMPARE(report.resultOf(ProgramCheck::PowerCut).reason, CheckResult::Reason::NeedsSoleConnection);
        QVERIFY(!report.complete);
    }

    void hintNamesTheMissingJournal()
    {
        const ProgramReport report = attack(programWith("py", "PRAGMA journal_mode=MEMORY"));
        const QString details = checkDetails(report.resultOf(ProgramCheck::PowerCut)).join(u'\n');
        QVERIFY2(details.contains("PRAGMA journal_mode") && !details.contains("PRAGMA synchronous=EXTRA before"),
                 qPrintable(details));
    }

    /// A synced file may be a journal that repairs the database, which the model cannot judge.
    EXHAUSTIVE void syncedFileBesideTheDatabaseIsNamed()
    {
        const HistorySample histories;
        const ProgramReport report = attack(programWith(
            "py", "PRAGMA synchronous=OFF", "import os; f = open(sys.argv[1] + '.own', 'ab', 0); f.write(b'done'); os.fsync(f)"));
        QVERIFY(report.complete && report.power && !report.power->isSupported);
        QCOMPARE(faultsOf(report), "");
        QCOMPARE(report.resultOf(ProgramCheck::PowerCut).reason, CheckResult::Reason::NoDiskModel);
        QVERIFY(checkDetails(report.resultOf(ProgramCheck::PowerCut)).constFirst().endsWith("lab.sqlite.own"));
    }

    SLOW EXHAUSTIVE void logBesideTheDatabaseChangesNothing()
    {
        const HistorySample histories;
        const QString log = "open(sys.argv[1] + '.log', 'a').write('done')";
        QCOMPARE(attack(programWith("py", {}, log)).resultOf(ProgramCheck::PowerCut).status, CheckResult::Status::Passed);
        QVERIFY(faultsOf(attack(programWith("py", "PRAGMA synchronous=OFF", log))).startsWith("power-cut lost told"));
    }

    /// What is explored is what the program did: all of it on the disk gives its files.
    void traceIsWhatHappened()
    {
        const QTemporaryDir folder;
        const QString file = folder.filePath(requestfile::name);
        QVERIFY(requestfile::create(file, Journal::Delete, handlerAssignment().schema));
        ObservedRun observed(folder.path());
        const auto command = ProgramCommand::fromText(programWith("py", {}));
        const auto end = runTraced({.argv = command->argv + QStringList{file, kAsked.scope, kAsked.rid, kAsked.payload},
                                    .folder = folder.path(),
                                    .onSyscall = [&](const InterceptedSyscall &call) {
                                        observed.record(call);
                                        return SyscallAction::Allow;
                                    }});
        QVERIFY(end);
        observed.finish(*end);
        const Trace trace = diskTraceOf(observed, ReplyReader().read(end->output)->end, {1, 1});
        QCOMPARE(replay(trace), *readState(file));
        QCOMPARE(trace.commits.size(), 1);
        QCOMPARE(trace.commits[0].end, trace.ops.size()); // Nothing comes after its answer.
        const auto isSync = [](const FileOp &op) { return op.kind == FileOpKind::Sync; };
        QCOMPARE(std::count_if(trace.ops.begin(), trace.ops.end(), isSync), 3); // As SQLite does at FULL.
    }

    SLOW void commandLine()
    {
        const QString program = programWith("c", "PRAGMA synchronous=OFF");
        const Ended with = retrylabRun({"attack", "--program", program, "--format", "json"});
        QCOMPARE(with.code, 1);
        const QJsonObject lost = rowsOf(with)[0].toObject();
        QCOMPARE(lost[u"attack"], "power-cut");
        QCOMPARE(lost[u"verdict"], "lost");
        QCOMPARE(lost[u"answer"], "NEW");
        QCOMPARE(lost[u"jobs_left"], 0);
        QVERIFY(with.out.contains("\"power_cut\""));
        const Ended table = retrylabRun({"attack", "--program", program, "--power-cut"});
        QVERIFY2(table.out.contains("The power fails after the reply"), qPrintable(table.out));
        const Ended strict = retrylabRun({"attack", "--program", programWith("c", {})});
        QVERIFY2(strict.code == 1 && strict.out.contains("synchronous=EXTRA"), qPrintable(strict.out));
        const Ended lenient = retrylabRun({"attack", "--program", programWith("c", {}), "--lenient-durability"});
        QVERIFY2(lenient.code == 0 && lenient.out.contains("fails the strict durability rule"), qPrintable(lenient.out));
        QCOMPARE(retrylabRun({"attack", "--program", program, "--strict-durability", "--lenient-durability"}).code, 2);
    }
};

RETRYLAB_TEST(TestProgramPower)
#include "tst_programpower.moc"

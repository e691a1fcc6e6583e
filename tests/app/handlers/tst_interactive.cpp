#include "handlers/interactive/interactivesession.h"
#include "handlers/report/runtext.h"
#include "handlers/stages/handlertest.h"
#include "support/labtest.h"
#include "support/programtest.h"
#include "support/stagesolution.h"

#include <QDeadlineTimer>
#include <QFile>
#include <QRandomGenerator>

using namespace retrylab;

/// Running, killing and stepping a Python handler by hand.
class TestInteractive : public QObject
{
    Q_OBJECT

    using State = SteppedProcess::State;
    std::unique_ptr<InteractiveSession> m_session;
    InteractiveRun m_run;
    QString m_code;

    void settle()
    {
        for (const QDeadlineTimer deadline(waitLimitMs()); !m_session->settle();)
            QVERIFY(!deadline.hasExpired());
        m_run = m_session->run();
        QVERIFY(!m_run.error);
    }
    void send(bool steps = false, int killLine = 0, const QString &payload = "report")
    {
        m_session->send({m_code}, {"reader-1", "request-7", payload}, steps, killLine);
        settle();
    }
    void control(int process, StepAction action)
    {
        m_session->control(process, action);
        settle();
    }
    const InteractiveRun::Attempt &attempt(int process = 0) const { return *m_run.attemptOf(process); }
    QString reply(int process = 0) const { return replyText(attempt(process).exchange.reply); }
    int lineOf(const QString &text) const { return int(m_code.left(m_code.indexOf(text)).count(u'\n')) + 1; }
    void stepTo(int process, const QString &text)
    {
        while (attempt(process).status.state == State::Paused && attempt(process).line() != lineOf(text))
            control(process, StepAction::Step);
        QCOMPARE(attempt(process).line(), lineOf(text));
    }
    QList<int> steppedLines()
    {
        QList<int> lines;
        for (send(true); !attempt().hasEnded(); control(0, StepAction::Step))
            lines << attempt().line();
        return lines;
    }
    qint64 rows(const char *table) const { return m_run.tables.constLast().table(table).rowCount; }
    bool hasFault(ProgramFault fault) const { return m_run.failure && m_run.failure->violation.fault == fault; }
    /// The lines before which a kill and a retry violate the specification.
    QList<int> fatalLines()
    {
        m_session->emptyTables();
        QList<int> fatal;
        for (const int line : steppedLines()) {
            m_session->emptyTables();
            send(false, line);
            const bool wasKilledThere = attempt().wasKilled() && attempt().line() == line;
            send();
            if (m_run.failure || !wasKilledThere || !attempt().exchange.reply)
                fatal << line;
        }
        return fatal;
    }
    static QString racyCode()
    {
        QFile file(":/program-template/racy.py");
        return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
    }

private Q_SLOTS:
    void init() { m_session = std::make_unique<InteractiveSession>(); }
    void cleanup()
    {
        m_session.reset();
        QVERIFY(childProcesses().isEmpty());
    }

    void uncommittedRowsAppearAndAreRolledBack()
    {
        const auto uncommitted = [this] {
            QStringList rows;
            for (const Playback::UncommittedRow &row :
                 m_run.playback().events.value(m_run.playback().events.size() - 1).uncommitted)
                rows << (row.isRolledBack ? "-" : "") + row.table;
            return rows.join(u' ');
        };
        m_code = codeAfterHints(4);
        send(true);
        stepTo(0, "db.execute(\"COMMIT");
        QCOMPARE(uncommitted(), "jobs requests");
        control(0, StepAction::Kill);
        QCOMPARE(uncommitted(), "-jobs -requests");
        for (const char *end : {"db.rollback()", "db.close()", "db.execute('ROLLBACK')"}) {
            m_code = codeAfterHints(4).replace("db.execute(\"COMMIT\")", QString(end) + "; return");
            send();
            QCOMPARE(uncommitted(), "-jobs -requests");
        }
        m_code = codeAfterHints(4);
        send();
        QVERIFY(uncommitted().isEmpty() && rows("jobs") == 1 && !m_run.failure);
        for (const TraceEntry &entry : attempt().status.progress.trace)
            QVERIFY(!entry.text.contains("sqlite_master"));
    }

    void theRelaySurvivesAnOutageALostReplyAndAKill()
    {
        m_session = std::make_unique<InteractiveSession>(outboxAssignment());
        m_code = solutionOf(ProgramStage::Outbox);
        const auto relay = [this](ServiceMode mode, int killLine = 0) {
            m_session->setServiceMode(mode);
            m_session->runRelay({m_code}, false, killLine);
            settle();
            return attempt().exchange.calls;
        };
        send();
        QCOMPARE(relay(ServiceMode::Down).value(0).outcome, ServiceCall::Outcome::Dropped);
        QVERIFY(m_run.tables.constLast().effects.isEmpty());
        QVERIFY(relay(ServiceMode::LosesNextReply).value(0).isReplyLost);
        QCOMPARE(m_session->serviceMode(), ServiceMode::Works);
        QCOMPARE(relay(ServiceMode::Works, lineOf("UPDATE") - 1).value(0).outcome, ServiceCall::Outcome::Replayed);
        QVERIFY(attempt().wasKilled());
        QCOMPARE(relay(ServiceMode::Works).size(), 1);
        QCOMPARE(relay(ServiceMode::Works).size(), 0);
        QVERIFY(m_run.tables.constLast().effects.size() == 1 && !m_run.failure);
    }

    void theClientWaitsOutAnOutageInSimulatedTime()
    {
        m_session = std::make_unique<InteractiveSession>(clientAssignment());
        m_code = solutionOf(ProgramStage::Client);
        m_session->setServiceMode(ServiceMode::Down);
        send();
        QCOMPARE(attempt().exchange.returned, std::optional<QString>("UNKNOWN"));
        QVERIFY(attempt().exchange.returnedUs >= 300'000'000 && !m_run.failure);
        m_code = starterCode(clientAssignment());
        m_session->setServiceMode(ServiceMode::LosesNextReply);
        send();
        QVERIFY(hasFault(ProgramFault::DuplicateEffect));
    }

    void aKillPointWorksInAnyThread()
    {
        m_code = codeAfterHints(4).replace("print(submit(*sys.argv[1:]))",
                                           "import threading\nthreading.Thread(target=submit, args=sys.argv[1:]).start()");
        send(false, lineOf("db.execute(\"COMMIT"));
        QVERIFY(attempt().wasKilled() && attempt().line() == lineOf("db.execute(\"COMMIT") && rows("jobs") == 0);
    }

    void aLineForgetsWhatItsEarlierExecutionDid()
    {
        m_code = "def find(n):\n    row = n\nfind(1)\nfind(2)\n";
        send(true);
        stepTo(0, "find(2)");
        QCOMPARE(attempt().status.progress.variables.value(2), "row = 1");
        control(0, StepAction::Continue);
        QCOMPARE(attempt().status.progress.variables.value(2), "");
    }

    void aDroppedTableIsNotCorruption()
    {
        m_code = codeAfterHints(1).replace("return f\"NEW", "db.execute('DROP TABLE jobs'); return f\"NEW");
        send();
        QVERIFY(m_run.tables.constLast().isIntact && m_run.tables.constLast().table("jobs").columns.isEmpty());
        QCOMPARE(rows("requests"), 1);
    }

    void tablesPersistUntilTheyAreEmptied()
    {
        m_code = codeAfterHints(1);
        send();
        QCOMPARE(reply(), "NEW 1");
        m_code = codeAfterHints(2);
        send();
        QCOMPARE(reply(), "REPLAY 1");
        send(false, 0, "other");
        QCOMPARE(reply(), "PAYLOAD_CONFLICT");
        QVERIFY(!m_run.failure);
        m_session->emptyTables();
        m_code = starterCode();
        send();
        QCOMPARE(rows("jobs"), 1);
        send();
        QVERIFY(hasFault(ProgramFault::Duplicate));
        QCOMPARE(m_run.playback().duplicateJobs, (QList<qint64>{1, 2}));
        send();
        QVERIFY(!m_run.hasCurrentFailure() && !m_run.playback().events.constLast().isChecked);
    }

    SLOW EXHAUSTIVE void killsAgreeWithTheChecks()
    {
        const HistorySample histories({ProgramCheck::Kill});
        m_code = codeAfterHints(2);
        const ProgramFailure failure = testStage(m_code, ProgramStage::Crash).report.failures().value(0);
        QVERIFY(!failure.steps.isEmpty());
        QCOMPARE(fatalLines(), QList{failure.cause().source.value_or(SourceLine()).line});
        m_code = codeAfterHints(3);
        QCOMPARE(fatalLines(), QList<int>());
    }

    void aKillRunsNoCleanup()
    {
        m_code = "try:\n    print('a')\n    if False:\n        print('b')\n    else:\n        print('c')\nfinally:\n    "
                 "print('d')\n";
        send(false, 5);
        QCOMPARE(attempt().line(), 6);
        QCOMPARE(attempt().status.progress.output, "a\n");
        send(false, 4);
        QVERIFY(!attempt().wasKilled());
        QCOMPARE(attempt().status.progress.output, "a\nc\nd\n");
    }

    void stopsOnceBeforeEachStatementOfTheMainThread()
    {
        m_code = "'doc'\n"
                 "import threading\n"
                 "class Own(Exception):\n"
                 "    def __repr__(self): print('called')\n"
                 "def work():\n"
                 "    return Own()\n"
                 "squares = [\n"
                 "    n * n\n"
                 "    for n in range(3)]\n"
                 "for i in range(2):\n"
                 "    squares.append(i)\n"
                 "t = threading.Thread(target=work); t.start(); t.join()\n"
                 "try:\n"
                 "    error = work()\n"
                 "    raise error\n"
                 "except Own:\n"
                 "    print(__doc__)\n";
        QCOMPARE(steppedLines(), (QList{7, 10, 11, 11, 12, 12, 12, 14, 6, 15, 17}));
        const RunProgress &progress = attempt().status.progress;
        QCOMPARE(progress.variables[7], "squares = [0, 1, 4]");
        QCOMPARE(progress.variables[10], "i = 1");
        QCOMPARE(progress.variables[11], "squares = [0, 1, 4, 0, 1]");
        QCOMPARE(progress.variables[14], "error = <Own>");
        QCOMPARE(progress.handled[16], "Own");
        QCOMPARE(progress.output, "doc\n");
    }

    void steppingKeepsNoObjectAlive()
    {
        m_code = "class Lock:\n    def __del__(self): print('freed')\ndef f():\n    a = Lock()\n    a = None\n    "
                 "print('end')\nf()\n";
        send(true);
        stepTo(0, "a = None");
        control(0, StepAction::Continue);
        QCOMPARE(attempt().status.progress.output, "freed\nend\n");
    }

    void stepsAFileThatOnlyDefinesSubmit()
    {
        m_code = racyCode().section("print(", 0, 0);
        QCOMPARE(steppedLines().constFirst(), lineOf("db = "));
        QCOMPARE(reply(), "NEW 1");
    }

    SLOW EXHAUSTIVE void theSuppliedHandlerFailsOnlyInARace()
    {
        const HistorySample histories({ProgramCheck::Race});
        m_code = racyCode();
        QCOMPARE(testStage(m_code, ProgramStage::Race).firstOpenStage(ProgramStage::Race), ProgramStage::Race);
        send(true);
        stepTo(0, "COMMIT");
        QCOMPARE(rows("jobs"), 0);
        send();
        QCOMPARE(attempt(1).status.awaitedLock, LockKind::Write);
        QCOMPARE(attempt(1).line(), lineOf("BEGIN"));
        control(0, StepAction::Step);
        QCOMPARE(reply(1), "NEW 2");
        QVERIFY(hasFault(ProgramFault::Duplicate));
        QCOMPARE(rows("requests"), 1);
    }

    void aPauseIsNoTimeout_data()
    {
        QTest::addColumn<QString>("begin");
        QTest::addColumn<QString>("pragma");
        QTest::newRow("immediate") << "BEGIN IMMEDIATE"
                                   << "synchronous=OFF";
        QTest::newRow("exclusive") << "BEGIN EXCLUSIVE"
                                   << "synchronous=OFF";
        QTest::newRow("WAL") << "BEGIN IMMEDIATE"
                             << "journal_mode=WAL";
    }
    void aPauseIsNoTimeout()
    {
        QFETCH(QString, begin);
        QFETCH(QString, pragma);
        m_code = codeAfterHints(4)
                     .replace("timeout=10", "timeout=0.01")
                     .replace("synchronous=OFF", pragma)
                     .replace("BEGIN IMMEDIATE\")", begin + "\")\n        for _ in range(30): pass");
        send(true);
        stepTo(0, "for _");
        send();
        stepTo(0, "\"COMMIT");
        QCOMPARE(attempt(1).status.state, State::Sleeping);
        control(0, StepAction::Kill);
        QCOMPARE(reply(1), "NEW 1");
        QVERIFY(!m_run.failure);
    }

    SLOW void noInterleavingBreaksASafeHandler()
    {
        QRandomGenerator random(73);
        for (int round = 0; round < 8; ++round) {
            m_code = codeAfterHints(3 + round % 2);
            m_session->emptyTables();
            send(true);
            while (m_run.liveProcesses() > 0) {
                if (m_run.liveProcesses() == 1 && m_run.attempts.size() < 4)
                    send(true, 0, random.bounded(4) ? "report" : "other");
                control(random.bounded(2), random.bounded(20) ? StepAction::Step : StepAction::Kill);
                QVERIFY(!m_run.failure);
                const Playback playback = m_run.playback();
                QCOMPARE(playback.events.constLast().tables, m_run.tables.size() - 1);
            }
            send();
            QVERIFY(!m_run.failure);
            QCOMPARE(rows("jobs"), 1);
        }
    }

    void aCommitThatWaitsStaysInItsTransaction()
    {
        m_code = codeAfterHints(4).replace("BEGIN IMMEDIATE", "BEGIN");
        send(true);
        stepTo(0, "job = ");
        send();
        QCOMPARE(attempt(1).status.awaitedLock, LockKind::Exclusive);
        control(0, StepAction::Continue);
        QVERIFY(!attempt(0).exchange.reply && reply(1) == "NEW 1" && !m_run.failure);
        const Playback playback = m_run.playback();
        const auto commit = std::ranges::find(playback.events, Playback::Event::Kind::Commit, &Playback::Event::kind);
        QVERIFY(commit != playback.events.end() && commit->isInTransaction);
    }

    void aReplyIsUndecidedWhileItsRivalExists()
    {
        m_code = codeAfterHints(4);
        send(true);
        send();
        const qsizetype index = m_run.playback().events.size() - 1;
        QCOMPARE(m_run.playback().events[index].label, "NEW 1");
        QVERIFY(!m_run.playback().events[index].isChecked);
        control(0, StepAction::Continue);
        QVERIFY(m_run.playback().events[index].isChecked);
    }

    void aReplyBeforeTheCommitLosesTheJob()
    {
        m_code = codeAfterHints(4).replace("db.execute(\"COMMIT", "print('NEW', job)\n        db.execute(\"COMMIT");
        send(false, lineOf("\"COMMIT"));
        QVERIFY(hasFault(ProgramFault::Lost));
    }
};

RETRYLAB_TEST(TestInteractive)
#include "tst_interactive.moc"

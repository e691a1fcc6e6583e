#include "simulation/worker/interpreter.h"
#include "simulation/worker/protocol.h"
#include "simulation/worker/workerprocess.h"
#include "support/labtest.h"

#include <QProcess>
#include <QSignalSpy>

using namespace retrylab;
using namespace retrylab::protocol;

/// The lines between app and worker: what is written is read back, and nothing else is understood.
class TestProtocol : public QObject
{
    Q_OBJECT

    static QString awkward()
    {
        return QStringLiteral("a\"b\\c\n\r\t\0 한글 \U0001F600 ‏עברית ; DROP TABLE jobs; --");
    }

private Q_SLOTS:
    void commandsRoundTrip()
    {
        const Design relayed{.id = "outbox", .steps = {Step::CheckAge, Step::InsertJob, Step::InsertOutbox, Step::Reply},
                             .relay = {Step::PickMessage, Step::MarkSent, Step::SendMessage}, .maxAgeSeconds = 7};
        const QList<Command> commands{
            Open{awkward(), {Journal::Wal, Synchronous::Extra, 1234}},
            Handle{*findDesign(u"record-first"), {awkward(), awkward(), awkward()}, std::numeric_limits<qint64>::max()},
            Handle{*findDesign(u"in-progress-lease"), {}, -1},
            Handle{relayed, {}, 5, -7, true},
            Handle{.design = relayed, .request = {}, .skipsPromisedIds = true},
            Go{3}, Go{4, 0}, Go{4, 12}, GiveUp{}, Close{},
            CallAnswer{std::numeric_limits<qint64>::max(), true, {}, false}, CallAnswer{0, false, awkward(), true},
            OpenOutside{awkward(), true}, OpenOutside{{}, false},
            Serve{{3, Call::Kind::Mail, awkward(), awkward(), awkward()}, Serve::Stop::BeforeAnswering},
            Serve{{0, Call::Kind::Charge, {}, {}, {}}}, Refund{-1}};
        for (const Command &command : commands) {
            const QByteArray line = encode(command);
            QCOMPARE(line.count('\n'), 1);
            QVERIFY(line.endsWith('\n'));
            const auto back = decodeCommand(line.chopped(1));
            QVERIFY(back);
            QVERIFY(*back == command);
        }
    }

    void messagesRoundTrip()
    {
        StepDone done;
        done.step = 3;
        done.inTransaction = done.rolledBack = true;
        done.txn = TxnState::Write;
        done.job = std::numeric_limits<qint64>::max();
        done.record = 7;
        done.found = true;
        done.foundResult = -1;
        done.recordResult = 8;
        done.tookOver = true;
        done.error = awkward();
        done.message = 11;
        done.called = CallAnswer{12, true, awkward(), true};
        for (FileOpKind kind : {FileOpKind::Create, FileOpKind::Write, FileOpKind::Truncate, FileOpKind::Sync,
                                FileOpKind::SyncDirectory, FileOpKind::Delete}) {
            FileOp op;
            op.kind = kind;
            op.role = FileRole(done.ops.size() % kFileRoles);
            op.offset = qint64(1) << 53;
            op.bytes = done.ops.size();
            done.ops << op;
        }
        const QList<Message> messages{Hello{42, QStringLiteral("3.40.1"), QStringLiteral("9")},
                                      Opened{}, Closed{}, At{5}, At{4, 11, done.ops.constLast()}, Blocked{0}, StepDone{}, done,
                                      Answer{{ReplyKind::Replay, 9, {}}},
                                      Answer{{ReplyKind::Busy, std::nullopt, awkward()}},
                                      Answer{{ReplyKind::KeyTaken, std::nullopt, awkward()}},
                                      Answer{{ReplyKind::InProgress, std::nullopt, {}}},
                                      Answer{{ReplyKind::InProgress, std::nullopt, {}, 15}},
                                      Answer{{ReplyKind::Expired, std::nullopt, {}}},
                                      Answer{{ReplyKind::New, 3, {}}, true},
                                      Finished{},
                                      Call{4, Call::Kind::Charge, awkward(), {}, awkward()}, Served{3, true},
                                      Trouble{{ErrorCode::DiskFull, awkward(), awkward()}}};
        for (const Message &message : messages) {
            const QByteArray line = encode(message);
            QCOMPARE(line.count('\n'), 1);
            const auto back = decodeMessage(line.chopped(1));
            QVERIFY(back);
            QVERIFY(*back == message);
        }
    }

    void malformedLines_data()
    {
        QTest::addColumn<QByteArray>("line");
        QTest::newRow("empty") << QByteArray();
        QTest::newRow("text") << QByteArray("hello");
        QTest::newRow("number") << QByteArray("7");
        QTest::newRow("array") << QByteArray("[]");
        QTest::newRow("cut off") << QByteArray(R"({"do":"open")");
        QTest::newRow("no verb") << QByteArray("{}");
        QTest::newRow("unknown verb") << QByteArray(R"({"do":"format","say":"format"})");
        QTest::newRow("verb of a wrong type") << QByteArray(R"({"do":7,"say":[]})");
        QTest::newRow("open nothing") << QByteArray(R"({"do":"open"})");
        QTest::newRow("open, bad journal")
            << QByteArray(R"({"do":"open","file":"x","journal":"MAYBE","synchronous":"FULL","lockWaitMs":1})");
        QTest::newRow("open, negative wait")
            << QByteArray(R"({"do":"open","file":"x","journal":"WAL","synchronous":"FULL","lockWaitMs":-1})");
        QTest::newRow("open, half a millisecond")
            << QByteArray(R"({"do":"open","file":"x","journal":"WAL","synchronous":"FULL","lockWaitMs":0.5})");
        QTest::newRow("handle nothing") << QByteArray(R"({"do":"handle"})");
        QTest::newRow("handle, broken design")
            << QByteArray(R"({"do":"handle","design":{"id":"x","steps":["commit"],"recordKey":true},)"
                          R"("request":{"scope":"a","rid":"b","payload":"c"},"labSeconds":"0"})");
        const QByteArray plain(R"("request":{"scope":"a","rid":"b","payload":"c"},"labSeconds":"0")");
        const QByteArray design(R"({"do":"handle","design":{"id":"x","steps":["reply"],"recordKey":true},)");
        QTest::newRow("handle, nothing of the first try") << design + plain + R"(,"relay":false})";
        QTest::newRow("handle, first tried at a word") << design + plain + R"(,"firstSentSeconds":"once","relay":false})";
        QTest::newRow("handle, relay of a design without one") << design + plain + R"(,"firstSentSeconds":"0","relay":true})";
        QTest::newRow("answer nothing") << QByteArray(R"({"do":"answer"})");
        QTest::newRow("answer without an id") << QByteArray(R"({"do":"answer","answer":{"known":true,"error":"","mayBeDone":true}})");
        QTest::newRow("answer, perhaps known")
            << QByteArray(R"({"do":"answer","answer":{"id":"1","known":"perhaps","error":"","mayBeDone":true}})");
        QTest::newRow("open nothing outside") << QByteArray(R"({"do":"openOutside","recognises":true})");
        QTest::newRow("open outside, half recognising") << QByteArray(R"({"do":"openOutside","file":"x","recognises":0.5})");
        QTest::newRow("refund nothing") << QByteArray(R"({"do":"refund"})");
        QTest::newRow("refund a number") << QByteArray(R"({"do":"refund","charge":1})");
        QTest::newRow("served nothing") << QByteArray(R"({"say":"served","known":true})");
        QTest::newRow("served, known to a number") << QByteArray(R"({"say":"served","id":"1","known":1})");
        for (const char *call : {R"(7)", R"({})", R"({"step":0,"kind":"fax","number":"","recipient":"","text":""})",
                                 R"({"step":-1,"kind":"mail","number":"","recipient":"","text":""})",
                                 R"({"step":0,"kind":"mail","number":1,"recipient":"","text":""})",
                                 R"({"step":0,"kind":"mail","number":"","recipient":""})"}) {
            QTest::addRow("serve a broken call: %s", call) << QByteArray(R"({"do":"serve","stop":-1,"call":)") + call + '}';
            QTest::addRow("a broken call: %s", call) << QByteArray(R"({"say":"call","call":)") + call + '}';
        }
        for (const char *stop : {"-2", "2", "0.5", "\"never\"", "null"}) {
            QTest::addRow("serve until %s", stop)
                << QByteArray(R"({"do":"serve","call":{"step":0,"kind":"mail","number":"","recipient":"","text":""},"stop":)") + stop + '}';
        }
        QTest::newRow("done, called by a word")
            << QByteArray(R"({"say":"done","step":4,"inTransaction":false,"txn":0,"rolledBack":false,"called":"yes"})");
        QTest::newRow("done, message by a number")
            << QByteArray(R"({"say":"done","step":4,"inTransaction":false,"txn":0,"rolledBack":false,"message":1})");
        QTest::newRow("done without facts") << QByteArray(R"({"say":"done","step":1})");
        QTest::newRow("step out of range") << QByteArray(R"({"say":"at","step":-1})");
        QTest::newRow("step of text") << QByteArray(R"({"say":"at","step":"1"})");
        QTest::newRow("go, operation without a step") << QByteArray(R"({"do":"go","untilOp":3})");
        QTest::newRow("go, operation before the first") << QByteArray(R"({"do":"go","until":4,"untilOp":-1})");
        QTest::newRow("go, half an operation") << QByteArray(R"({"do":"go","until":4,"untilOp":0.5})");
        QTest::newRow("go, operation of text") << QByteArray(R"({"do":"go","until":4,"untilOp":"3"})");
        QTest::newRow("go, operation beyond any") << QByteArray(R"({"do":"go","until":4,"untilOp":1e18})");
        QTest::newRow("at an operation of no file") << QByteArray(R"({"say":"at","step":4,"op":3})");
        QTest::newRow("at an operation before the first")
            << QByteArray(R"({"say":"at","step":4,"op":-1,"file":["write","journal",0,12]})");
        for (const char *op : {R"([])", R"({})", R"("write")", R"(7)", R"(null)", R"(["write"])", R"(["write","journal",0])",
                               R"(["write","journal",0,12,0])", R"(["format","journal",0,12])", R"(["write","mail",0,12])",
                               R"(["write","journal",-1,12])", R"(["write","journal",0,-12])", R"(["write","journal","0",12])",
                               R"(["write","journal",0.5,12])", R"(["write","journal",0,1e300])", R"([7,"journal",0,12])",
                               R"(["write",7,0,12])", R"(["write","journal",0,null])"}) {
            QTest::addRow("at a broken operation: %s", op) << QByteArray(R"({"say":"at","step":4,"op":3,"file":)") + op + '}';
            QTest::addRow("done with a broken operation: %s", op)
                << QByteArray(R"({"say":"done","step":4,"inTransaction":false,"txn":0,"rolledBack":false,"ops":[["sync","journal",0,0],)") + op + "]}";
        }
        for (const char *txn : {"3", "-1", "0.5", "\"write\"", "null"}) {
            QTest::addRow("done, holding %s", txn)
                << QByteArray(R"({"say":"done","step":4,"inTransaction":false,"rolledBack":false,"txn":)") + txn + '}';
        }
        QTest::newRow("done with operations that are no list")
            << QByteArray(R"({"say":"done","step":4,"inTransaction":false,"txn":0,"rolledBack":false,"ops":7})");
        QTest::newRow("reply of no kind") << QByteArray(R"({"say":"reply","kind":"MAYBE","detail":""})");
        for (const char *hint : {"-1", "0", "1e9", "0.5", "\"15\"", "null"}) {
            QTest::addRow("reply, come back in %s", hint)
                << QByteArray(R"({"say":"reply","kind":"IN_PROGRESS","detail":"","retryAfterSeconds":)") + hint + '}';
        }
        QTest::newRow("hello without pid") << QByteArray(R"({"say":"hello"})");
        QTest::newRow("trouble of an unknown code")
            << QByteArray(R"({"say":"trouble","code":999,"subject":"","detail":""})");
        QTest::newRow("not UTF-8") << QByteArray("{\"do\":\"\xff\xfe\"}");
        QTest::newRow("NUL") << QByteArray("\0\0\0", 3);
        QTest::newRow("very deep") << QByteArray(2000, '[');
    }
    void malformedLines()
    {
        QFETCH(QByteArray, line);
        QVERIFY(!decodeCommand(line));
        QVERIFY(!decodeMessage(line));
    }

    void errorNamesTheInvalidField()
    {
        QCOMPARE(decodeCommand(R"({"do":"open"})").error().detail, "file");
        QCOMPARE(decodeCommand(R"({"do":"go","until":4,"untilOp":-1})").error().detail, "untilOp");
        QCOMPARE(decodeCommand(R"({"do":"refund","charge":"9223372036854775808"})").error().detail, "charge");
        QCOMPARE(decodeCommand(R"({"do":"format"})").error().detail, "format");
        QCOMPARE(decodeMessage(R"({"say":"done","step":1})").error().detail, "inTransaction");
        QCOMPARE(decodeMessage(R"({"say":"call","call":{"step":0}})").error().detail, "call");
        QCOMPARE(decodeMessage(R"({"say":"at","step":4,"op":3})").error().detail, "file");
    }

    void ignoredInsertIsNotAcknowledged()
    {
        for (const auto *id : {u"one-commit", u"claim-first", u"job-with-key", u"set-value"}) {
            const Experiment experiment = LabTest::experiment(id);
            LabTest lab;
            lab.run(experiment); // Gives the tables this design's keys.
            Message last;
            Interpreter worker([&last](const Message &message) { last = message; }, [] { return Command(Go{}); });
            worker.obey(Open{lab.file(), {}});
            execute(lab, "CREATE TRIGGER skip BEFORE INSERT ON jobs BEGIN SELECT RAISE(IGNORE); END");
            worker.obey(Handle{experiment.design, {"another", "request", "report"}});
            QVERIFY((last == Message(Answer{{ReplyKind::Failed, std::nullopt, "no job inserted"}})));
        }
    }

    /// Fed with nonsense, a real worker complains and goes on; it never acts and never crashes.
    void workerSurvivesNonsense()
    {
        QProcess worker;
        worker.start(WorkerPool::defaultProgram(), QStringList());
        QVERIFY(worker.waitForStarted(waitLimitMs()));
        const auto nextLine = [&] {
            while (!worker.canReadLine()) {
                if (!worker.waitForReadyRead(waitLimitMs()))
                    return Result<Message>(Error{});
            }
            return decodeMessage(worker.readLine().chopped(1));
        };
        const auto hello = nextLine();
        QVERIFY(hello && std::holds_alternative<Hello>(*hello));
        for (const QByteArray &line : {QByteArray("nonsense\n"), QByteArray("{}\n"), QByteArray("{\"do\":\"go\",\"until\":1}\n"),
                                       encode(Handle{*findDesign(u"one-commit"), {}, 0}),
                                       encode(Open{QStringLiteral("/nowhere/at/all"), {}})}) {
            worker.write(line);
            const auto answer = nextLine();
            QVERIFY(answer);
            QVERIFY2(std::holds_alternative<Trouble>(*answer), line.constData());
        }
        worker.closeWriteChannel();
        QVERIFY(worker.waitForFinished(waitLimitMs()));
        QCOMPARE(worker.exitStatus(), QProcess::NormalExit);
        QCOMPARE(worker.exitCode(), 0);
    }

    void workerRefusesEndlessLine()
    {
        QProcess worker;
        worker.start(WorkerPool::defaultProgram(), QStringList());
        QVERIFY(worker.waitForStarted(waitLimitMs()));
        const QByteArray piece(1 << 20, 'x');
        for (qsizetype i = 0; i < maxLineBytes / piece.size() + 2 && worker.state() == QProcess::Running; ++i) {
            worker.write(piece);
            worker.waitForBytesWritten(1000);
        }
        QVERIFY(worker.waitForFinished(waitLimitMs()));
        QCOMPARE(worker.exitStatus(), QProcess::NormalExit);
    }

    /// A program that is no worker: it is refused and ended, and says so once.
    void strangerIsRefused_data()
    {
        QTest::addColumn<QString>("script");
        QTest::addColumn<ErrorCode>("code");
        QTest::newRow("garbage") << "while :; do echo garbage; done" << ErrorCode::Protocol;
        QTest::newRow("a flood without lines") << "head -c 40000000 /dev/zero; exec sleep 60" << ErrorCode::Protocol;
        QTest::newRow("another version")
            << R"(echo '{"say":"hello","pid":"1","sqlite":"3","version":"0.0.0-other"}'; exec sleep 60)" << ErrorCode::WorkerVersion;
    }
    void strangerIsRefused()
    {
        QFETCH(QString, script);
        QFETCH(ErrorCode, code);
        QTemporaryDir folder;
        const QString program = folder.filePath(QStringLiteral("stranger"));
        QFile file(program);
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write("#!/bin/sh\n" + script.toUtf8() + '\n');
        file.close();
        file.setPermissions(QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
        WorkerProcess worker(program);
        QSignalSpy failed(&worker, &WorkerProcess::failed);
        QSignalSpy ended(&worker, &WorkerProcess::ended);
        worker.start();
        QVERIFY(ended.wait(waitLimitMs()));
        QCOMPARE(failed.size(), 1);
        QCOMPARE(failed[0][0].value<Error>().code, code);
        QVERIFY(!worker.isReady());
    }
};

RETRYLAB_TEST(TestProtocol)
#include "tst_protocol.moc"

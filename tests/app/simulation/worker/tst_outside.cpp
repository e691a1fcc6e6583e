#include "simulation/worker/workerprocess.h"
#include "storage/services/outsidefile.h"
#include "support/labtest.h"
#include "support/terminal.h"

#include <QDir>
#include <QFile>
#include <QSignalSpy>
#include <QSqlQuery>

#include <deque>

using namespace retrylab;
using namespace retrylab::protocol;

namespace {

/// A real worker process, as a server, a relay or a service, that is talked to one message at a time.
class Talk
{
public:
    Talk() : m_process(WorkerPool::defaultProgram())
    {
        QObject::connect(&m_process, &WorkerProcess::message, &m_process, [this](const Message &m) { m_heard.push_back(m); });
        m_process.start();
    }
    void say(const Command &command) { m_process.send(command); }
    Message hear()
    {
        if (!QTest::qWaitFor([this] { return !m_heard.empty(); }, waitLimitMs()))
            return Trouble{{ErrorCode::WorkerSilent, {}, QStringLiteral("nothing was heard")}};
        const Message message = m_heard.front();
        m_heard.pop_front();
        return message;
    }
    /// The next message, which must be a T; a test that expected another one fails.
    template<typename T>
    T hear()
    {
        const Message message = hear();
        if (const T *expected = std::get_if<T>(&message))
            return *expected;
        QTest::qFail(encode(message).constData(), __FILE__, __LINE__);
        return {};
    }
    template<typename T>
    T ask(const Command &command)
    {
        say(command);
        return hear<T>();
    }
    void kill()
    {
        QSignalSpy ended(&m_process, &WorkerProcess::ended);
        m_process.kill();
        QVERIFY(ended.wait(waitLimitMs()));
    }

private:
    WorkerProcess m_process;
    std::deque<Message> m_heard;
};

Call mail(const QString &number)
{
    return {0, Call::Kind::Mail, number, QStringLiteral("reader"), QStringLiteral("your report")};
}

Call charge(const QString &key)
{
    return {0, Call::Kind::Charge, key, {}, QStringLiteral("reader:7")};
}

} // namespace

/// The services outside, and the steps that reach them, with real processes.
class TestOutside : public QObject
{
    Q_OBJECT
    std::unique_ptr<QTemporaryDir> m_folder;
    QString services() const { return m_folder->filePath(QStringLiteral("services.sqlite")); }
    QString lab() const { return m_folder->filePath(QStringLiteral("lab.sqlite")); }

    OutsideTables tables() const
    {
        auto file = OutsideFile::open(services());
        const auto all = file ? (*file)->look() : Result<OutsideChanges>(file.error());
        if (!all)
            QTest::qFail(qPrintable(all.error().text()), __FILE__, __LINE__);
        return all ? all->added : OutsideTables();
    }

    /// A server's or relay's whole round: every step is let go, and what it asks for outside goes to the service, if any.
    /// What each step did is appended to steps.
    static Reply handle(Talk &worker, Talk *service, const Handle &command, QList<StepDone> *steps = nullptr)
    {
        worker.say(command);
        for (;;) {
            const Message message = worker.hear();
            if (std::holds_alternative<At>(message)) {
                worker.say(Go{});
            } else if (const auto *call = std::get_if<Call>(&message)) {
                CallAnswer answer{0, false, QStringLiteral("connection refused"), false};
                if (service) {
                    const auto served = service->ask<Served>(Serve{*call});
                    answer = {served.id, served.known, {}, false};
                }
                worker.say(answer);
            } else if (const auto *done = std::get_if<StepDone>(&message)) {
                if (steps)
                    steps->append(*done);
            } else if (const auto *answer = std::get_if<Answer>(&message)) {
                return answer->reply;
            } else {
                QTest::qFail(encode(message).constData(), __FILE__, __LINE__);
                return {};
            }
        }
    }
    Tables rows() const { return *(*LabFile::open(lab(), {}))->read(100); }

private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        QVERIFY(m_folder->isValid());
        QVERIFY(LabFile::create(lab()));
    }

    void callsAreStored_data()
    {
        QTest::addColumn<bool>("recognises");
        QTest::newRow("receiver keeps no numbers") << false;
        QTest::newRow("receiver knows a number again") << true;
    }
    void callsAreStored()
    {
        QFETCH(bool, recognises);
        Talk service;
        service.ask<Opened>(OpenOutside{services(), recognises});
        QCOMPARE(service.ask<Served>(Serve{mail("1")}), (Served{1, false}));
        QCOMPARE(service.ask<Served>(Serve{mail("1")}), (recognises ? Served{1, true} : Served{2, false}));
        QCOMPARE(service.ask<Served>(Serve{mail({})}).known, false);
        QCOMPARE(service.ask<Served>(Serve{mail({})}).known, false);
        QCOMPARE(service.ask<Served>(Serve{charge({})}), (Served{1, false}));
        QCOMPARE(service.ask<Served>(Serve{charge({})}), (Served{2, false}));
        QCOMPARE(service.ask<Served>(Serve{charge("k")}), (Served{3, false}));
        QCOMPARE(service.ask<Served>(Serve{charge("k")}), (Served{3, true}));
        QCOMPARE(service.ask<Served>(Refund{1}), (Served{1, false}));
        QCOMPARE(service.ask<Served>(Refund{1}), (Served{1, true}));
        service.ask<Trouble>(Refund{99});
        service.kill();
        const OutsideTables left = tables();
        QCOMPARE(left.mails.size(), recognises ? 3 : 4);
        QCOMPARE(left.mails[0], (MailRow{1, recognises ? "1" : "", "reader", "your report"}));
        QCOMPARE(left.charges, (QList<ChargeRow>{{1, "", "reader:7", true}, {2, "", "reader:7", false}, {3, "k", "reader:7", false}}));
    }

    /// Killed before it stores, a service leaves nothing; killed before it answers, all but the answer. Who asks again
    /// cannot know which, and the thing is done once only if the service knows it again.
    void serviceDies_data()
    {
        QTest::addColumn<Serve::Stop>("stop");
        QTest::addColumn<bool>("recognises");
        for (bool recognises : {false, true}) {
            QTest::addRow("before storing, %s", recognises ? "recognises" : "forgets") << Serve::Stop::BeforeStoring << recognises;
            QTest::addRow("before answering, %s", recognises ? "recognises" : "forgets") << Serve::Stop::BeforeAnswering << recognises;
        }
    }
    void serviceDies()
    {
        QFETCH(Serve::Stop, stop);
        QFETCH(bool, recognises);
        const Call payment = charge(recognises ? "k" : "");
        for (const Call &call : {mail("1"), payment}) {
            Talk service;
            service.ask<Opened>(OpenOutside{services(), recognises});
            QCOMPARE(service.ask<At>(Serve{call, stop}).step, int(stop));
            service.kill();
        }
        const int left = stop == Serve::Stop::BeforeStoring ? 0 : 1;
        QCOMPARE(tables().mails.size(), left);
        QCOMPARE(tables().charges.size(), left);
        Talk service;
        service.ask<Opened>(OpenOutside{services(), recognises});
        for (const Call &call : {mail("1"), payment})
            QCOMPARE(service.ask<Served>(Serve{call}).known, recognises && left == 1);
        QCOMPARE(tables().mails.size(), recognises ? 1 : left + 1);
        QCOMPARE(tables().charges.size(), recognises ? 1 : left + 1);
    }

    void disorderIsAnError()
    {
        Talk service;
        service.ask<Trouble>(Serve{mail("1")});
        service.ask<Trouble>(Refund{1});
        service.ask<Trouble>(CallAnswer{});
        service.ask<Trouble>(Go{});
        service.ask<Trouble>(Handle{*findDesign(u"one-commit"), {}});
        service.ask<Opened>(OpenOutside{services(), true});
        // In the middle of a call: the call is given up.
        service.ask<At>(Serve{mail("1"), Serve::Stop::BeforeStoring});
        service.ask<Trouble>(Refund{1});
        service.ask<At>(Serve{mail("2"), Serve::Stop::BeforeAnswering});
        QCOMPARE(service.ask<Served>(Go{}), (Served{1, false}));
        service.ask<Closed>(Close{});
        service.ask<Trouble>(Serve{mail("3")});
        QCOMPARE(tables().mails, (QList<MailRow>{{1, "2", "reader", "your report"}}));
    }

    void othersAreRefusedUnchanged_data()
    {
        QTest::addColumn<int>("code");
        QTest::newRow("empty") << int(ErrorCode::NotADatabase);
        QTest::newRow("text") << int(ErrorCode::NotADatabase);
        QTest::newRow("lab file") << int(ErrorCode::NotALabFile);
        QTest::newRow("another program's") << int(ErrorCode::NotALabFile);
        QTest::newRow("a newer one") << int(ErrorCode::NewerLabFile);
        QTest::newRow("folder") << int(ErrorCode::FileIsFolder);
#ifndef Q_OS_WIN // It has links only as files of their own.
        QTest::newRow("link to nowhere") << int(ErrorCode::DanglingLink);
#endif
    }
    void othersAreRefusedUnchanged()
    {
        QFETCH(int, code);
        const QByteArray kind = QTest::currentDataTag();
        if (kind == "folder") {
            QVERIFY(QDir().mkdir(services()));
        } else if (kind == "link to nowhere") {
            QVERIFY(QFile::link(m_folder->filePath("nowhere"), services()));
        } else if (kind == "lab file") {
            QVERIFY(LabFile::create(services()));
        } else if (kind == "a newer one") {
            QVERIFY(createFile(services(), {OutsideFile::mark.applicationId, OutsideFile::mark.formatVersion + 1}, {}));
        } else if (kind == "another program's") {
            QVERIFY(createFile(services(), {}, {"CREATE TABLE mails(id INTEGER PRIMARY KEY, number, recipient, text)"}));
        } else {
            QFile file(services());
            QVERIFY(file.open(QIODevice::WriteOnly));
            file.write(kind == "text" ? QByteArray(5000, 'x') : QByteArray());
        }
        const auto contents = [this] {
            QFile file(services());
            return QFileInfo(services()).isFile() && file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
        };
        const QByteArray before = contents();
        const QStringList names = QDir(m_folder->path()).entryList(QDir::AllEntries | QDir::System);
        Talk service;
        QCOMPARE(int(service.ask<Trouble>(OpenOutside{services(), true}).error.code), code);
        service.ask<Trouble>(Serve{mail("1")});
        QCOMPARE(contents(), before);
        QCOMPARE(QDir(m_folder->path()).entryList(QDir::AllEntries | QDir::System), names);
    }

    /// The app looks after each answer, and is told what is new.
    void looksTellWhatIsNew()
    {
        const auto reader = std::move(*OutsideFile::open(services()));
        QVERIFY(reader->look()->all);
        QVERIFY(reader->look()->isEmpty());
        Talk service;
        service.ask<Opened>(OpenOutside{services(), true});
        service.ask<Served>(Serve{mail("1")});
        service.ask<Served>(Serve{charge("k")});
        OutsideChanges changes = *reader->look();
        QVERIFY(!changes.all);
        QCOMPARE(changes.added, (OutsideTables{{{1, "1", "reader", "your report"}}, {{1, "k", "reader:7", false}}}));
        QVERIFY(reader->look()->isEmpty());
        service.ask<Served>(Serve{mail("1")}); // Known: nothing more is done.
        QVERIFY(reader->look()->isEmpty());
        service.ask<Served>(Refund{1});
        changes = *reader->look();
        QCOMPARE(changes.refunded, QList<qint64>{1});
        QVERIFY(changes.added == OutsideTables());
        service.ask<Served>(Serve{charge({})});
        service.ask<Served>(Refund{2});
        changes = *reader->look();
        QCOMPARE(changes.added.charges, (QList<ChargeRow>{{2, "", "reader:7", true}}));
        QVERIFY(changes.refunded.isEmpty());

        QVERIFY(reader->clear());
        service.ask<Served>(Serve{mail("1")}); // Its numbers are forgotten too.
        changes = *reader->look();
        QVERIFY(changes.all);
        QCOMPARE(changes.added, (OutsideTables{{{1, "1", "reader", "your report"}}, {}}));
        // Deleted by somebody else.
        QCOMPARE(sqliteShell(services(), "INSERT INTO mails VALUES(7, NULL, 'a', 'b'); DELETE FROM mails WHERE id=1").code, 0);
        changes = *reader->look();
        QVERIFY(changes.all);
        QCOMPARE(changes.added, (OutsideTables{{{7, "", "a", "b"}}, {}}));
    }

    void oldRequestsAreRefused_data()
    {
        constexpr qint64 least = std::numeric_limits<qint64>::min();
        constexpr qint64 most = std::numeric_limits<qint64>::max();
        QTest::addColumn<qint64>("now");
        QTest::addColumn<qint64>("firstSent");
        QTest::addColumn<bool>("refused");
        QTest::newRow("at once") << qint64(0) << qint64(0) << false;
        QTest::newRow("in the last second") << qint64(4599) << qint64(1000) << false;
        QTest::newRow("a second later") << qint64(4600) << qint64(1000) << true;
        QTest::newRow("clock set back") << qint64(0) << qint64(1'000'000) << false;
        QTest::newRow("clock set back as far as can be") << least << most << false;
        QTest::newRow("as old as can be") << most << least << true;
    }
    void oldRequestsAreRefused()
    {
        QFETCH(qint64, now);
        QFETCH(qint64, firstSent);
        QFETCH(bool, refused);
        const Design design{.id = "by-age", .steps = {Step::BeginImmediate, Step::CheckAge, Step::InsertJob, Step::Commit, Step::Reply},
                            .maxAgeSeconds = 3600};
        Talk worker;
        worker.ask<Opened>(Open{lab(), {}});
        QCOMPARE(handle(worker, nullptr, {design, {"s", "r", "p"}, now, firstSent}),
                 (refused ? Reply{ReplyKind::Expired, std::nullopt, {}} : Reply{ReplyKind::New, 1, {}}));
        QCOMPARE(rows().jobs.size(), refused ? 0 : 1);
    }

    /// No answer from outside: what was not committed is rolled back, and what was stays.
    void failedCall_data()
    {
        QTest::addColumn<bool>("committed");
        QTest::newRow("before COMMIT") << false;
        QTest::newRow("after COMMIT") << true;
    }
    void failedCall()
    {
        QFETCH(bool, committed);
        Design design{.id = "mail", .steps = {Step::BeginImmediate, Step::LookUp, Step::InsertJob, Step::InsertRecord}};
        design.steps << (committed ? QList{Step::Commit, Step::SendMail, Step::Reply} : QList{Step::SendMail, Step::Commit, Step::Reply});
        Talk worker, service;
        worker.ask<Opened>(Open{lab(), {}});
        service.ask<Opened>(OpenOutside{services(), true});
        QList<StepDone> steps;
        const Handle request{design, {"reader", "1", "report"}};
        QCOMPARE(handle(worker, nullptr, request, &steps), (Reply{ReplyKind::Failed, std::nullopt, "connection refused"}));
        QCOMPARE(steps.constLast().rolledBack, !committed);
        QCOMPARE(steps.constLast().error, "connection refused");
        QCOMPARE(countsByShell(lab()), committed ? "1,1" : "0,0");
        // Asked again, the first way does it all now; the second finds the record, and the mail is never sent.
        QCOMPARE(handle(worker, &service, request).kind, committed ? ReplyKind::Replay : ReplyKind::New);
        QCOMPARE(countsByShell(lab()), "1,1");
        const QList<MailRow> oneMail{{1, "", "reader", "report"}};
        QCOMPARE(tables().mails, committed ? QList<MailRow>() : oneMail);
    }

    /// Nobody can even read the file: the first step that needs it waits, as for any lock, and the worker answers meanwhile.
    void lockedWhenOpened()
    {
        const Design design{.id = "mail", .steps = {Step::LookUpMemory, Step::InsertJob, Step::Reply}};
        const auto other = LabFile::open(lab(), {});
        for (bool isPatient : {true, false}) {
            QVERIFY(QSqlQuery((*other)->database()).exec("BEGIN EXCLUSIVE"));
            Talk worker;
            QVERIFY(worker.ask<Opened>(Open{lab(), {}}).isLocked);
            worker.ask<At>(Handle{design, {"reader", "1", "report"}});
            worker.ask<StepDone>(Go{});
            worker.hear<At>();
            worker.ask<Blocked>(Go{1});
            if (isPatient)
                QVERIFY(QSqlQuery((*other)->database()).exec("COMMIT"));
            const auto done = worker.ask<StepDone>(isPatient ? Command(Go{1}) : Command(GiveUp{}));
            QCOMPARE(done.error.isEmpty(), isPatient);
            if (!isPatient)
                QCOMPARE(worker.hear<Answer>().reply.kind, ReplyKind::Busy);
        }
    }

    /// BUSY would promise that nothing was done.
    void lockedAfterTheCharge()
    {
        const Design design{.id = "charge", .steps = {Step::ChargeWithKey, Step::InsertJob, Step::Reply}};
        Talk worker, service;
        worker.ask<Opened>(Open{lab(), {}});
        service.ask<Opened>(OpenOutside{services(), true});
        worker.ask<At>(Handle{design, {R"(a:b\)", "1", "p"}});
        const Call call = worker.ask<Call>(Go{});
        QCOMPARE(call.number, R"(a\:b\\:1)");
        const Served served = service.ask<Served>(Serve{call});
        worker.ask<StepDone>(CallAnswer{served.id, served.known, {}, false});
        worker.hear<At>();
        const auto other = LabFile::open(lab(), {});
        QVERIFY(QSqlQuery((*other)->database()).exec("BEGIN IMMEDIATE"));
        worker.ask<Blocked>(Go{1});
        worker.ask<StepDone>(GiveUp{});
        QCOMPARE(worker.hear<Answer>().reply.kind, ReplyKind::Failed);
    }

    /// The worker dies while its mail is on its way: the mail cannot be rolled back.
    void workerDiesInACall()
    {
        const Design design{.id = "mail", .steps = {Step::BeginImmediate, Step::InsertJob, Step::SendMail, Step::Commit, Step::Reply}};
        Talk worker, service;
        worker.ask<Opened>(Open{lab(), {}});
        service.ask<Opened>(OpenOutside{services(), false});
        worker.ask<At>(Handle{design, {"reader", "1", "report"}});
        worker.say(Go{3});
        for (int step : {0, 1}) {
            QCOMPARE(worker.hear<StepDone>().step, step);
            QCOMPARE(worker.hear<At>().step, step + 1);
        }
        service.ask<Served>(Serve{worker.hear<Call>()});
        worker.kill();
        QCOMPARE(countsByShell(lab()), "0,0");
        QCOMPARE(tables().mails.size(), 1);
    }

    /// The message lies in the outbox with its job, in one COMMIT; each round of the relay sends one and marks it.
    void outboxAndRelay()
    {
        const Design design{.id = "outbox",
                            .steps = {Step::BeginImmediate, Step::LookUp, Step::InsertJob, Step::InsertOutbox,
                                      Step::InsertRecord, Step::Commit, Step::Reply},
                            .relay = {Step::PickMessage, Step::SendMessage, Step::MarkSent}};
        Talk worker, relay, service;
        worker.ask<Opened>(Open{lab(), {}});
        relay.ask<Opened>(Open{lab(), {}});
        service.ask<Opened>(OpenOutside{services(), false});
        const Request first{"reader", "1", "one"}, second{"reader", "2", ""};
        QCOMPARE(handle(worker, nullptr, {design, first, 10}), (Reply{ReplyKind::New, 1, {}}));
        QCOMPARE(handle(worker, nullptr, {design, second, 11}), (Reply{ReplyKind::New, 2, {}}));
        QCOMPARE(handle(worker, nullptr, {design, first, 12}), (Reply{ReplyKind::Replay, 1, {}}));
        QCOMPARE(rows().outbox, (QList<OutboxRow>{{1, "reader", "one", {}}, {2, "reader", "", {}}}));

        const Handle round{design, {}, 20, 0, true};
        // The service is down: it stays in the outbox.
        QCOMPARE(handle(relay, nullptr, round), (Reply{ReplyKind::Failed, std::nullopt, "connection refused"}));
        QVERIFY(!rows().outbox[0].sentAt);
        QList<StepDone> steps;
        QCOMPARE(handle(relay, &service, round, &steps), (Reply{ReplyKind::New, 1, {}}));
        QCOMPARE(steps.size(), 3);
        for (const StepDone &step : steps)
            QVERIFY(step.message == 1 || step.called == (CallAnswer{1, false, {}, false}));
        QCOMPARE(handle(relay, &service, round), (Reply{ReplyKind::New, 2, {}}));
        steps.clear();
        QCOMPARE(handle(relay, &service, round, &steps), (Reply{ReplyKind::New, std::nullopt, {}}));
        QCOMPARE(steps.size(), 1); // There was nothing to send.
        QCOMPARE(steps[0].found, false);
        QCOMPARE(rows().outbox, (QList<OutboxRow>{{1, "reader", "one", 20}, {2, "reader", "", 20}}));
        QCOMPARE(tables().mails, (QList<MailRow>{{1, "", "reader", "one"}, {2, "", "reader", ""}}));
    }

    /// The relay dies between its second step and its third. Who sends first sends again, unless the receiver knows the
    /// number; who marks first never sends.
    void relayDies_data()
    {
        QTest::addColumn<bool>("marksFirst");
        QTest::addColumn<bool>("recognises");
        QTest::addColumn<int>("mails");
        QTest::newRow("sends first") << false << false << 2;
        QTest::newRow("sends first, receiver knows the number") << false << true << 1;
        QTest::newRow("marks first") << true << false << 0;
    }
    void relayDies()
    {
        QFETCH(bool, marksFirst);
        QFETCH(bool, recognises);
        QFETCH(int, mails);
        Design design{.id = "outbox",
                      .steps = {Step::BeginImmediate, Step::InsertJob, Step::InsertOutbox, Step::Commit, Step::Reply},
                      .relay = {Step::PickMessage, Step::SendMessage, Step::MarkSent}};
        if (marksFirst)
            design.relay.swapItemsAt(1, 2);
        Talk worker, dying, relay, service;
        worker.ask<Opened>(Open{lab(), {}});
        handle(worker, nullptr, {design, {"reader", "1", "report"}});
        service.ask<Opened>(OpenOutside{services(), recognises});
        const Handle round{design, {}, 20, 0, true};
        dying.ask<Opened>(Open{lab(), {}});
        dying.ask<At>(round);
        dying.ask<StepDone>(Go{});
        dying.hear<At>();
        if (marksFirst) {
            dying.ask<StepDone>(Go{});
        } else {
            const auto served = service.ask<Served>(Serve{dying.ask<Call>(Go{})});
            dying.ask<StepDone>(CallAnswer{served.id, served.known, {}, false});
        }
        QCOMPARE(dying.hear<At>().step, 2);
        dying.kill();

        relay.ask<Opened>(Open{lab(), {}});
        QCOMPARE(handle(relay, &service, round).result, marksFirst ? std::nullopt : std::optional<qint64>(1));
        QCOMPARE(rows().outbox[0].sentAt, 20);
        QCOMPARE(tables().mails.size(), mails);
    }
};

RETRYLAB_TEST(TestOutside)
#include "tst_outside.moc"

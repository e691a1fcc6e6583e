// Generated runs come back from run files and web pages with every field unchanged.
#include "export/runfile/runfile.h"
#include "export/webpage/webpage.h"
#include "support/generator.h"
#include "support/labtest.h"

#include <tuple>

using namespace retrylab;

namespace {

class RunGenerator : public Generator
{
public:
    using Generator::Generator;

    SavedRun run()
    {
        SavedRun made{{experiment(), "lab 한글.sqlite", {}}, text()};
        if (flag()) {
            made.name = text();
            made.question = text();
            made.options = {upTo(SlideOptions::Question::Outcome),
                            upTo(SlideOptions::AskedAt::AfterCrash),
                            flag(),
                            flag(),
                            flag(),
                            flag(),
                            flag()};
        }
        const Experiment &e = made.recording.experiment;
        Event who;
        who.worker = count();
        who.client = between(0, e.clients - 1);
        who.tryNo = count();
        who.relay = !e.design.relay.isEmpty() && flag();
        for (const EventKind kind : {EventKind::RunStarted, EventKind::WorkerStarted, EventKind::RequestReceived})
            made.recording.events << event(kind, who);
        for (int i = 0; i < 6; ++i)
            made.recording.events << event(EventKind(between(1, int(EventKind::Failed))), who);
        return made;
    }

private:
    Request request() { return {word(), word(), text()}; }
    protocol::CallAnswer answer() { return {number(), flag(), text(), flag()}; }
    QList<qint64> ids() { return flag() ? QList<qint64>{number(), number()} : QList<qint64>(); }
    QList<Origin> origins() { return {{count() - 1, number(), count() - 1, count(), text(), text(), maybe(flag()), count()}}; }
    QList<FileOp> ops()
    {
        const FileOp op{upTo(FileOpKind::Delete), upTo(FileRole::Wal), count(), number(), number(), count(), flag(), {}};
        return QList<FileOp>(count(), op);
    }

    Experiment experiment()
    {
        Experiment e{
            design(),
            maybe(design()),
            {upTo(Fault::Kind::PowerCut), FaultPlace::insideStep(maybe(count()), maybe(count())).withRelayStep(maybe(count()))},
            count(),
            upTo(ServiceFate::DiesBeforeAnswering),
            count(),
            flag(),
            maybe<qint64>(count()),
            maybe<qint64>(count()),
            request(),
            between(1, 3),
            flag(),
            upTo(ClientWorkload::Orders),
            between(1, 3),
            count(),
            flag(),
            between(1, 3),
            count(),
            between(1, 3),
            between(1, 3),
            {between(1, 4), between(299, 300), between(99, 100), count(), count(), upTo(RetryAs::OtherOrder)},
            {upTo(Journal::Wal), upTo(Synchronous::Extra), count()},
            flag(),
            {{number(), request()}},
            count(),
            {},
            {{upTo(FollowUp::DeleteRecords)}}};
        e.fault.target = {upTo(FaultTarget::Kind::FirstOfEachClient), between(1, 3), count()};
        e.fault.losesReply = flag();
        e.fault.killLosesReply = flag();
        if (e.policy.retryAs == RetryAs::OtherOrder)
            e.request.payload = R"({"a":1,"b":2})";
        for (int i = count(); i > 0; --i) {
            Choice choice{upTo(Choice::Kind::Copy), count()};
            choice.untilOp = choice.kind == Choice::Kind::Step ? count() - 1 : -1;
            choice.ofReply = choice.isOfMessage() && flag();
            choice.which = choice.isOfMessage() ? count() : 0;
            e.schedule << choice;
        }
        return e;
    }

    SeenChanges changes()
    {
        return {{{{number(), text(), text(), text()}},
                 ids(),
                 {{number(), text(), text(), text(), maybe(number()), number()}},
                 ids(),
                 {{number(), text(), text(), maybe(number())}},
                 ids(),
                 ids(),
                 ids(),
                 ids(),
                 {count(), count()},
                 {flag(), flag(), flag()},
                 flag()},
                origins(),
                origins(),
                origins()};
    }

    SeenOutside outside()
    {
        const OutsideTables added{
            {{number(), text(), text(), text()}}, {{number(), text(), text(), flag()}}, {{number(), text(), number()}}};
        return {{flag(), added, ids(), flag()}, origins(), origins(), origins()};
    }

    CutOutcome cutOutcome()
    {
        const auto counts = [this] { return maybe(Counts{count(), count()}); };
        const auto outside = [this] { return Outcome::Outside{maybe(number()), maybe(number())}; };
        const auto detail = [this] { return Outcome::Detail{upTo(Qualifier::Lucky), count(), QList{kHarms[between(0, 3)]}}; };
        return {upTo(CutEffect::Corrupt),
                {counts(), maybe(upTo(Verdict::Corrupt)), counts(), maybe(upTo(Verdict::Corrupt)),
                 maybe(Reply{upTo(ReplyKind::Failed), maybe(number()), text(), count()}), outside(), outside(), detail(),
                 detail()}};
    }

    Event event(EventKind kind, Event e)
    {
        e.kind = kind;
        for (qint64 *field : {&e.ns, &e.labMs, &e.pid, &e.ms})
            *field = count() * 5'000'000'001;
        for (bool *field : {&e.late, &e.lost, &e.intact, &e.byHand})
            *field = flag();
        e.step = between(0, 1);
        e.op = count() - 1;
        e.ops = ops();
        e.signal = count();
        e.times = between(1, 3);
        e.files = maybe(DiskFiles{{number(), number(), number(), number()}});
        e.request = request();
        e.wish = maybe(request());
        e.reply = Reply{upTo(ReplyKind::Failed), maybe(number()), text(), count()};
        e.facts = protocol::StepDone{count(),
                                     flag(),
                                     upTo(protocol::TxnState::Write),
                                     e.relay ? std::nullopt : maybe(number()),
                                     maybe(number()),
                                     maybe(number()),
                                     flag(),
                                     maybe(flag()),
                                     maybe(number()),
                                     maybe(number()),
                                     maybe(answer()),
                                     flag(),
                                     text(),
                                     ops()};
        e.error = Error{upTo(ErrorCode::WorkerDied), text(), text()};
        e.call = protocol::Call{count(), upTo(protocol::Call::Kind::Keep), text(), text(), text()};
        e.callAnswer = answer();
        e.powerCut = kind == EventKind::Killed && flag();
        if (kind == EventKind::FileRead && flag())
            e.cut = PowerCutReport{{cutOutcome(), cutOutcome()}, between(0, 1), count(), flag()};
        e.changes = flag() ? std::make_shared<SeenChanges>(changes()) : nullptr;
        e.outside = flag() ? std::make_shared<SeenOutside>(outside()) : nullptr;
        return e;
    }
};

// These types have no operator==. A new field stops the structured binding from compiling until it is compared too.

auto storedFieldsOf(const SeenChanges &changes)
{
    const auto &[rows, jobs, records, outbox] = changes;
    const auto &[a, b, c, d, e, f, g, h, i, j, k, l] = rows;
    // QString's operator== does not tell a null request ID (no key) from an empty one.
    return std::tuple(a, b, c, d, e, f, g, h, i, j, k, l, jobs, records, outbox, a.value(0).hasKey(), jobs.value(0).hasKey());
}

auto storedFieldsOf(const SeenOutside &outside)
{
    const auto &[rows, mails, charges, numbers] = outside;
    const auto &[all, added, refunded, forgotten] = rows;
    return std::tuple(all, added, refunded, forgotten, mails, charges, numbers);
}

auto storedFieldsOf(const Event &event)
{
    // "instead" and "whole" matter only while a run is live, and are not stored.
    const auto &[kind, ns, labMs, client, worker, tryNo, step, op, ops, pid, signal, ms, late, lost, relay, intact, byHand,
                 powerCut, instead, files, request, wish, reply, facts, error, call, callAnswer, cut, changes, outside, times,
                 whole] = event;
    return std::tuple(kind, ns, labMs, client, worker, tryNo, step, op, ops, pid, signal, ms, late, lost, relay, intact, byHand,
                      files, *request, bool(wish), *wish, *reply, *facts, *error, *call, *callAnswer, times, powerCut, *cut,
                      storedFieldsOf(changes ? *changes : SeenChanges()), storedFieldsOf(outside ? *outside : SeenOutside()));
}

} // namespace

class TestRunRoundTrip : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void everyField_data()
    {
        QTest::addColumn<int>("seed");
        for (int seed = 0; seed < 40; ++seed)
            QTest::addRow("seed %d", seed) << seed;
    }

    void everyField()
    {
        QFETCH(int, seed);
        RunGenerator generate{quint32(seed)};
        const QList<SavedRun> runs{generate.run(), generate.run()};
        const auto page = webPage(runs);
        QVERIFY(page);
        for (const QByteArray &bytes : {writeRuns(runs), *page}) {
            const auto read = readRuns(bytes, "runs");
            QVERIFY2(read, read ? "" : qPrintable(read.error().text()));
            QCOMPARE(read->size(), runs.size());
            for (qsizetype r = 0; r < runs.size(); ++r) {
                const Recording &before = runs[r].recording, &after = read->at(r).recording;
                QCOMPARE(read->at(r).words, runs[r].words);
                QCOMPARE(read->at(r).name, runs[r].name);
                QCOMPARE(read->at(r).question, runs[r].question);
                QCOMPARE(read->at(r).options, runs[r].options);
                QCOMPARE(after.file, before.file);
                QCOMPARE(after.experiment, before.experiment);
                QCOMPARE(after.events.size(), before.events.size());
                for (qsizetype i = 0; i < before.events.size(); ++i)
                    QVERIFY(storedFieldsOf(after.events[i]) == storedFieldsOf(before.events[i]));
            }
        }
    }
};

RETRYLAB_TEST(TestRunRoundTrip)
#include "tst_runroundtrip.moc"

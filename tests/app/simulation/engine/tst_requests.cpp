#include "narration/headline.h"
#include "narration/reason.h"
#include "support/labtest.h"
#include "support/terminal.h"

#include <QSet>
#include <QTemporaryDir>

using namespace retrylab;

namespace {

constexpr char16_t kOrder[] = u"{\"item\":\"A4 paper\",\"qty\":1}";

QString endOfStory(const Timeline &run)
{
    return headlineOf(run.latest()).text;
}

bool explains(const Timeline &run, CauseKind cause)
{
    return reasonOf(run.latest()).causes.value(0).kind == cause;
}

Design ofItems(const QList<Step> &steps)
{
    return {QStringLiteral("items"), steps};
}

} // namespace

/// Requests as real clients make them: written anew for each try, of several items, sent on by two relays.
class TestRequests : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void retriesAreWrittenAnew_data()
    {
        QTest::addColumn<RetryAs>("how");
        QTest::addColumn<bool>("asJson");
        QTest::addColumn<ReplyKind>("reply");
        QTest::addColumn<int>("jobs");
        QTest::addColumn<RunReason::Kind>("why");
        QTest::newRow("unchanged") << RetryAs::Same << false << ReplyKind::Replay << 1 << RunReason::Kind::Prevented;
        QTest::newRow("a new number") << RetryAs::NewNumber << false << ReplyKind::New << 2 << RunReason::Kind::Causes;
        QTest::newRow("in capitals") << RetryAs::UpperCase << false << ReplyKind::New << 2 << RunReason::Kind::Causes;
        QTest::newRow("fields moved, text") << RetryAs::OtherOrder << false << ReplyKind::PayloadConflict << 1
                                            << RunReason::Kind::RetryRejected;
        QTest::newRow("fields moved, JSON") << RetryAs::OtherOrder << true << ReplyKind::Replay << 1
                                            << RunReason::Kind::Prevented;
    }
    /// The job was done and the reply lost: what comes of asking again depends on how the client writes it.
    void retriesAreWrittenAnew()
    {
        QFETCH(RetryAs, how);
        QFETCH(bool, asJson);
        QFETCH(ReplyKind, reply);
        QFETCH(int, jobs);
        QFETCH(RunReason::Kind, why);
        LabTest lab;
        Experiment experiment = LabTest::experiment(u"one-commit", QStringLiteral("after-commit"));
        experiment.design.payloadAsJson = asJson;
        experiment.request = {QStringLiteral("reader-1"), QStringLiteral("f81d4fae"), QString::fromUtf16(kOrder)};
        experiment.policy.retryAs = how;
        const Timeline run = lab.run(experiment);
        QCOMPARE(run.latest().clients()[0].reply->kind, reply);
        QCOMPARE(run.latest().verdict(), jobs == 1 ? Verdict::Once : Verdict::Duplicate);
        QCOMPARE(run.latest().counts(), (Counts{jobs, jobs}));
        QCOMPARE(reasonOf(run.latest()).kind, why);
        QCOMPARE(explains(run, CauseKind::NewRequestId), jobs > 1);
    }

    void numbersAreNew()
    {
        ClientPolicy policy;
        policy.retryAs = RetryAs::NewNumber;
        const Request request{QStringLiteral("reader-1"), QStringLiteral("request-7"), QStringLiteral("report")};
        QSet<QString> numbers;
        for (int client = 0; client < 12; ++client) {
            QCOMPARE(policy.asTry(request, client, 1), request);
            for (int tryNo = 2; tryNo < 14; ++tryNo)
                numbers << policy.asTry(request, client, tryNo).rid;
        }
        QCOMPARE(numbers.size(), 12 * 12);
        QVERIFY(!numbers.contains(request.rid));
    }

    void fieldsComeInAnotherOrder_data()
    {
        QTest::addColumn<QString>("payload");
        QTest::addColumn<QString>("again"); ///< Empty: there is no other order.
        QTest::newRow("usual") << R"({"item":"A4 paper","qty":1})"
                               << R"({"qty":1,"item":"A4 paper"})";
        QTest::newRow("the other way") << R"({"qty":1,"item":"A4 paper"})"
                                       << R"({"item":"A4 paper","qty":1})";
        QTest::newRow("with spaces") << "{ \"b\": [1, 2],\n \"a\": {\"x\": null} }"
                                     << R"({"a":{"x":null},"b":[1,2]})";
        QTest::newRow("one field") << R"({"qty":1})" << QString();
        QTest::newRow("a list") << "[1,2]" << QString();
        QTest::newRow("a text") << "report" << QString();
    }
    void fieldsComeInAnotherOrder()
    {
        QFETCH(QString, payload);
        QFETCH(QString, again);
        Experiment experiment;
        experiment.request.payload = payload;
        QVERIFY(experiment.problem().isEmpty());
        experiment.policy.retryAs = RetryAs::OtherOrder;
        QCOMPARE(experiment.problem().isEmpty(), !again.isEmpty());
        QCOMPARE(experiment.policy.asTry(experiment.request, 0, 2).payload, again.isEmpty() ? payload : again);
    }

    void samePayload_data()
    {
        QTest::addColumn<QString>("one");
        QTest::addColumn<QString>("other");
        QTest::addColumn<bool>("isSame");
        const auto row = [](const char *name, const char *one, const char *other, bool isSame) {
            QTest::newRow(name) << QString::fromUtf8(one) << QString::fromUtf8(other) << isSame;
        };
        row("another order", R"({"a":1,"b":{"c":2,"d":3}})", R"({"b":{"d":3,"c":2},"a":1})", true);
        row("spaces", R"({"a":1})", R"( { "a" : 1 } )", true);
        row("another value", R"({"a":1,"b":2})", R"({"b":1,"a":2})", false);
        row("a field more", R"({"a":1})", R"({"a":1,"b":null})", false);
        row("a number, a text", R"({"a":1})", R"({"a":"1"})", false);
        row("large numbers", R"({"a":9007199254740993})", R"({"a":9007199254740992})", false);
        row("a list's order counts", "[1,2]", "[2,1]", false);
        row("capitals", R"({"a":"x"})", R"({"a":"X"})", false);
        row("no JSON", "report", "report ", false);
        row("both no JSON", "{", "}", false);
        row("nothing", "", " ", false);
    }
    void samePayload()
    {
        QFETCH(QString, one);
        QFETCH(QString, other);
        QFETCH(bool, isSame);
        Design design = *findDesign(u"one-commit");
        QVERIFY(!design.isSamePayload(one, other));
        design.payloadAsJson = true;
        QCOMPARE(design.isSamePayload(one, other), isSame);
        QVERIFY(design.isSamePayload(one, one) && design.isSamePayload(other, other));
        QCOMPARE(*Design::fromJson(design.toJson()), design);
    }

    void items_data()
    {
        using enum Step;
        QTest::addColumn<QList<Step>>("steps");
        QTest::addColumn<QList<Counts>>("ends");  ///< For each gap of the design.
        QTest::addColumn<QList<int>>("repeated"); ///< So many of the items then.
        const Counts once{3, 1};
        QTest::newRow("each by itself") << QList<Step>{LookUp, InsertJob, InsertJob, InsertJob, InsertRecord, Reply}
                                        << QList<Counts>{once, once, {4, 1}, {5, 1}, {6, 1}, once, once}
                                        << QList<int>{0, 0, 1, 2, 3, 0, 0};
        QTest::newRow("in one COMMIT") << QList<Step>{BeginImmediate, LookUp,       InsertJob, InsertJob,
                                                      InsertJob,      InsertRecord, Commit,    Reply}
                                       << QList<Counts>(9, once) << QList<int>(9, 0);
    }
    /// One number for three items, killed in every gap and sent again: each item is judged for itself.
    void items()
    {
        QFETCH(QList<Step>, steps);
        QFETCH(QList<Counts>, ends);
        QFETCH(QList<int>, repeated);
        LabTest lab;
        Experiment experiment = LabTest::experiment();
        experiment.design = ofItems(steps);
        const QList<Case> cases = killPointCases(experiment);
        QCOMPARE(cases.size(), ends.size());
        for (int gap = 0; gap < cases.size(); ++gap) {
            const Timeline run = lab.run(cases[gap].experiment);
            const Moment &end = run.latest();
            QCOMPARE(end.counts(), ends[gap]);
            QCOMPARE(end.verdict(), repeated[gap] == 0 ? Verdict::Once : Verdict::Duplicate);
            QCOMPARE(end.assessment().worst().evidence.itemsRepeated, repeated[gap]);
            QCOMPARE(endOfStory(run), repeated[gap] == 0
                                          ? QStringLiteral("1 request, 3 items: each done once.")
                                          : QStringLiteral("1 request: %1 of 3 items duplicated.").arg(repeated[gap]));
            for (const Moment::Job &job : end.jobs()) {
                const bool isRepeated = job.origin.item < repeated[gap];
                QCOMPARE(end.assessment().copiesOf(Counted::Jobs, job.origin), isRepeated ? 2 : 1);
                QCOMPARE(job.row.payload, QStringLiteral("report %1/3").arg(job.origin.item + 1));
            }
        }
    }

    /// The record answers for all, and one item was never done.
    void itemIsLost()
    {
        using enum Step;
        LabTest lab;
        Experiment experiment = LabTest::experiment();
        experiment.design = ofItems({LookUp, InsertRecord, InsertJob, InsertJob, Reply});
        experiment.fault.place = FaultPlace::beforeStep(3);
        const Timeline run = lab.run(experiment);
        QCOMPARE(run.latest().verdict(), Verdict::Lost);
        QCOMPARE(endOfStory(run), QStringLiteral("1 request: 1 of 2 items lost."));
        QVERIFY(explains(run, CauseKind::CrashAfterRecord));
        experiment.policy.tries = 1;
        const Timeline half = lab.run(experiment);
        QCOMPARE(half.latest().verdict(), Verdict::Half);
        QCOMPARE(endOfStory(half), QStringLiteral("Half done: 1 of 2 items."));
    }

    /// Also where the rows are those of an earlier run, and where a worker dies before it can say what it has committed.
    void itemsAreKnownAgain()
    {
        using enum Step;
        LabTest lab;
        Experiment experiment = LabTest::experiment();
        experiment.design = ofItems({BeginImmediate, LookUp, InsertJob, InsertJob, InsertRecord, Commit, Reply});
        const int commit = int(experiment.design.steps.indexOf(Commit));
        const Timeline first = lab.run(experiment);
        experiment.emptyFirst = false;
        const Timeline again = lab.run(experiment);
        QCOMPARE(again.latest().clients()[0].reply->kind, ReplyKind::Replay);
        QCOMPARE(again.latest().verdict(), Verdict::Once);
        experiment.emptyFirst = true;
        for (const Case &one : fileOpCases(experiment, commit, first.latest().stepOps().value(commit))) {
            const Timeline run = lab.run(one.experiment);
            QCOMPARE(run.latest().verdict(), Verdict::Once);
            QCOMPARE(run.latest().counts(), (Counts{2, 1}));
        }
    }

    /// Both read the same unsent row.
    void twoRelays()
    {
        for (const bool recognises : {false, true}) {
            LabTest lab;
            Experiment experiment = LabTest::experiment(u"outbox");
            QCOMPARE(lab.run(experiment).latest().mails().size(), 1);
            experiment.relays = 2;
            experiment.receiverRecognises = recognises;
            const Timeline run = lab.run(experiment);
            QCOMPARE(run.latest().mails().size(), recognises ? 1 : 2);
            QCOMPARE(run.latest().verdict(), recognises ? Verdict::Once : Verdict::Duplicate);
            QCOMPARE(explains(run, CauseKind::Race), !recognises);
        }
    }

    /// The record says done, the service was down, and every retry is answered from the record.
    void failureIsRemembered()
    {
        LabTest lab;
        Experiment experiment = LabTest::experiment(u"payment-after-commit");
        experiment.service = ServiceFate::Down;
        const Timeline run = lab.run(experiment);
        QCOMPARE(run.latest().clients()[0].reply->kind, ReplyKind::Replay);
        QCOMPARE(run.latest().verdict(), Verdict::Lost);
        QCOMPARE(run.latest().chargeCount(), 0);
        QCOMPARE(endOfStory(run), QStringLiteral("1 request, 0 charges: lost."));
        QVERIFY(explains(run, CauseKind::FailureAfterRecord));
    }

    void inTheTerminal_data()
    {
        QTest::addColumn<QString>("arguments");
        QTest::addColumn<QString>("verdict");
        const auto row = [](const char *arguments, const char *verdict) {
            QTest::newRow(arguments) << QString::fromUtf8(arguments) << QString::fromUtf8(verdict);
        };
        row("check one-commit --kill after-commit --retry-as new-number", "duplicate");
        row("check one-commit --kill after-commit --retry-as upper-case", "duplicate");
        row("check one-commit --kill after-commit --retry-as same", "once");
        row("check one-commit --kill after-commit --retry-as other-order --payload {\"a\":1,\"b\":2}", "once");
        row("check payment-after-commit --kill after-commit --service down", "lost");
        row("run race --design outbox --workers 2 --relays 2", "duplicate");
        row("run race --design outbox --workers 2", "once");
        row("check one-commit --retry-as other-order", "");
        row("check one-commit --retry-as louder", "");
        row("check one-commit --service away", "");
        row("check outbox --relays 0", "");
    }
    void inTheTerminal()
    {
        QFETCH(QString, arguments);
        QFETCH(QString, verdict);
        const Ended ran = retrylabRun(arguments.split(u' ') + QStringList{QStringLiteral("--format"), QStringLiteral("json")});
        QCOMPARE(ran.code, verdict.isEmpty() ? 2 : 0);
        QCOMPARE(ran.err.count(u'\n'), verdict.isEmpty() ? 1 : 0);
        QVERIFY2(ran.out.contains(QStringLiteral("\"verdict\": \"%1\"").arg(verdict)) || verdict.isEmpty(), qPrintable(ran.out));
    }

    /// What a client does is tried by every search too.
    void isAttacked()
    {
        const Ended ran = retrylabRun(words("attack one-commit --retry-as new-number"));
        QCOMPARE(ran.code, 0);
        QVERIFY2(ran.out.contains(QStringLiteral("Found a way to break it")), qPrintable(ran.out));
    }
};

RETRYLAB_TEST(TestRequests)
#include "tst_requests.moc"

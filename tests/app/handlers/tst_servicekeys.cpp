#include "support/labtest.h"
#include "support/solutiontest.h"

using namespace retrylab;

/// Two requests must not share a key, and one request must keep its key however often it fails.
class TestServiceKeys : public QObject
{
    Q_OBJECT

    static QString withImports(const QString &code) { return "import hashlib, json, re, unicodedata, uuid, zlib\n" + code; }

    static QString paymentWithKey(const QString &key)
    {
        return withImports(editedSolution(ProgramStage::Payment, {"repr((scope, rid))", key}));
    }

    /// `key` can use `log`, which has a letter for each earlier attempt: T for a timeout, and C for a crash.
    static QString paymentWithLog(const QString &key)
    {
        return editedSolution(ProgramStage::Payment, {kChargeCall.chopped(1), R"py(
        db.execute("CREATE TABLE IF NOT EXISTS attempts(request, outcome)")
        name = repr((scope, rid))
        log = "".join(row[0] for row in db.execute("SELECT outcome FROM attempts WHERE request=?", (name,)))
        attempt = db.execute("INSERT INTO attempts VALUES(?, 'C')", (name,)).lastrowid
        try:
            if not db.execute("SELECT 1 FROM requests WHERE scope=? AND rid=?", (scope, rid)).fetchall():
                services.charge(scope, payload, key=(name, )py" + key + R"py())
        except services.Timeout:
            db.execute("UPDATE attempts SET outcome='T' WHERE rowid=?", (attempt,))
            raise
        except services.KeyConflict:
            return "PAYLOAD_CONFLICT")py"});
    }

    static void addColumns()
    {
        QTest::addColumn<int>("stage");
        QTest::addColumn<QString>("code");
        QTest::addColumn<QString>("check");
        QTest::addColumn<QString>("failure");
    }

    static void verifyRow()
    {
        QFETCH(const int, stage);
        QFETCH(const QString, code);
        QFETCH(const QString, check);
        QFETCH(const QString, failure);
        const ProgramReport report = testOneCheck(code, ProgramStage(stage), check);
        QVERIFY2(failureIds(report) == (failure.isEmpty() ? QString() : check + u' ' + failure),
                 qPrintable(failureIds(report) + u'\n' + problemsOf(report)));
        if (failure.isEmpty())
            verifyPassed(report, check);
    }

    static void verifyPassed(const ProgramReport &report, const QString &check)
    {
        QCOMPARE(report.resultOf(checksNamed(check, *report.assignment).constFirst()).status, CheckResult::Status::Passed);
        QCOMPARE(warningLines(report.warnings()), QStringList());
    }

private Q_SLOTS:
    void aKeyMustNotLoseInformation_data()
    {
        addColumns();
        Sample sample = Sample::everyNth(4);
        const auto payment = [&sample](const QString &key, const QString &failure) {
            sample.newRow("payment: " + key)
                << int(ProgramStage::Payment) << paymentWithKey(key) << QString("other-keys") << failure;
        };
        const QString bytes = "json.dumps([scope, rid]).encode()";
        for (const char *part :
             {"rid[:100]", "rid[:255]", "rid[-32:]", "rid[:90] + rid[-90:]", "rid.strip()", "rid.replace('-', '')",
              "rid.split('-')[-1]", "re.sub(r'\\W', '_', rid)", "rid.encode('ascii', 'ignore')",
              "unicodedata.normalize('NFC', rid)", "rid.lstrip('0')", "sum(rid.encode())"})
            payment(QString("(scope, %1)").arg(part), "missing-effect");
        payment("(scope.lower(), rid)", "nothing");
        payment("(scope[:64], rid)", "nothing");
        payment("hashlib.sha256(repr((scope, rid[:128])).encode()).hexdigest()", "missing-effect");
        payment("zlib.crc32(" + bytes + ")", "missing-effect");
        payment("zlib.adler32(" + bytes + ")", "missing-effect");
        payment("'pay-%d' % (int(hashlib.sha256(" + bytes + ").hexdigest(), 16) % 10**6)", "missing-effect");
        payment("hashlib.sha256(" + bytes + ").hexdigest()", {});
        payment("int(hashlib.md5(" + bytes + ").hexdigest(), 16)", {});
        payment("uuid.uuid5(uuid.NAMESPACE_URL, json.dumps([scope, rid]))", {});
        payment("(scope, rid if len(rid) <= 255 else int(''))", {});

        const auto outbox = [&sample](const QString &key, const QString &failure) {
            const QString code = editedSolution(ProgramStage::Outbox,
                                                {"key=row_id", "key=" + key, "        try:\n            services.mail",
                                                 "        (rid,), = db.execute('SELECT rid FROM requests WHERE result=?', "
                                                 "(row_id,))\n        try:\n            services.mail"});
            sample.newRow("outbox: " + key) << int(ProgramStage::Outbox) << withImports(code) << QString("other-keys") << failure;
        };
        outbox("(scope, rid[:128])", "missing-effect");
        outbox("zlib.crc32(" + bytes + ")", "missing-effect");
        outbox("hashlib.sha256(" + bytes + ").hexdigest()", {});

        const auto handler = [&sample](const QString &rid, const QString &failure) {
            const QString code = codeAfterHints(5).replace("    try:\n", "    rid = " + rid + "\n    try:\n");
            sample.newRow("handler: " + rid)
                << int(ProgramStage::Replay) << withImports(code) << QString("similar-keys") << failure;
        };
        handler("rid[-32:]", "lost");
        handler("str(zlib.crc32(rid.encode()))", "lost");
        handler("rid.encode('ascii', 'replace').decode()", "lost");
        handler("hashlib.sha256(rid.encode()).hexdigest()", {});
    }
    SLOW EXHAUSTIVE void aKeyMustNotLoseInformation() { verifyRow(); }

    void aKeyMustSurviveEveryFailure_data()
    {
        addColumns();
        Sample sample = Sample::everyNth(3);
        const QString duplicate = "duplicate-effect";
        const auto payment = [&sample](const QString &key, const QString &check, const QString &failure) {
            sample.newRow("payment: " + key) << int(ProgramStage::Payment) << paymentWithLog(key) << check << failure;
        };
        payment("log.count('T') // 3", "timeout", duplicate);
        payment("log.count('T') >= 10", "timeout", duplicate);
        payment("log.count('C') // 3", "kill", duplicate);
        payment("'TC' in log", "timeout", duplicate);
        payment("'CT' in log", "timeout", duplicate);
        payment("log.count('T') > 2 and log.count('C') > 2", "timeout", duplicate);
        payment("'the same'", "timeout", {});

        const QString call = "            services.charge(\n                scope, payload, key=repr((scope, rid)))\n";
        const QString loop = "            for attempt in range(8):\n"
                             "                try:\n"
                             "                    services.charge(scope, payload, key=(scope, rid, %1))\n"
                             "                    break\n"
                             "                except services.Timeout:\n"
                             "                    if attempt == 7:\n"
                             "                        raise\n";
        for (const auto &[key, failure] : {std::pair(QString("attempt // 5"), duplicate), std::pair(QString("0"), QString())}) {
            sample.newRow("payment, in a loop: " + key)
                << int(ProgramStage::Payment) << editedSolution(ProgramStage::Payment, {call, loop.arg(key)})
                << QString("timeout") << failure;
        }
        for (const auto &[key, failure] : {std::pair(QString("sent // -3"), duplicate), std::pair(QString("0"), QString())}) {
            const QString code = editedSolution(
                ProgramStage::Outbox,
                {"SELECT id,", "SELECT sent, id,", "for row_id,", "for sent, row_id,", "sent=0", "sent<=0", "key=row_id",
                 "key=(row_id, " + key + ")", "continue",
                 "db.execute('UPDATE outbox SET sent=sent-1 WHERE id=? AND sent<=0', (row_id,)); continue"});
            sample.newRow("outbox: " + key) << int(ProgramStage::Outbox) << code << QString("relay-timeout") << failure;
        }
        sample.newRow("client: a new key after two minutes")
            << int(ProgramStage::Client)
            << editedSolution(ProgramStage::Client, {"payload, key)", "payload, (key, deadline - time.monotonic() < 170))"})
            << QString("deadline") << duplicate;
    }
    SLOW EXHAUSTIVE void aKeyMustSurviveEveryFailure() { verifyRow(); }
};

RETRYLAB_TEST(TestServiceKeys)
#include "tst_servicekeys.moc"

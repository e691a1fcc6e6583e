// Generated designs, lab files, services files and lessons are read back with every field unchanged.
#include "course/lessons/lessonreader.h"
#include "model/design/designfile.h"
#include "support/generator.h"
#include "support/labtest.h"
#include "support/storedfiles.h"

#include <QJsonArray>
#include <QJsonDocument>

using namespace retrylab;

class TestFileRoundTrip : public QObject
{
    Q_OBJECT

    /// The app never writes lesson.json, so this follows the lesson guide. Sets each field in `run` and in the result.
    static QJsonObject generateLessonRun(Generator &any, LessonRun &run)
    {
        Experiment &e = run.experiment;
        e.design = any.design();
        e.retryDesign = any.design();
        e.file = {any.upTo(Journal::Wal), any.upTo(Synchronous::Extra)};
        e.service = any.upTo(ServiceFate::DiesBeforeAnswering);
        const LessonRun::FollowUp next{"next", any.upTo(LessonRun::FollowUp::Kind::Reconcile), any.word(), any.count()};
        run.then = {next};
        const QStringList fates{"up", "down", "dies-before-storing", "dies-before-answering"};
        const QStringList actions{"ask", "delete-records", "wait", "reconcile"};
        QJsonObject json{
            {"id", run.id},
            {"kind", "processes"},
            {"design", e.design.toJson()},
            {"retryDesign", e.retryDesign->toJson()},
            {"clients", e.clients = any.between(1, 10)},
            {"workers", e.workers = any.between(1, 10)},
            {"sameRequest", e.sharedRequest = any.flag()},
            {"tries", e.policy.tries = any.between(1, 20)},
            {"timeoutMs", e.policy.timeoutMs = any.between(10, 60'000)},
            {"backoffMs", e.policy.backoffMs = any.count()},
            {"firstTryDelayMs", e.firstTryDelayMs = any.count()},
            {"journal", journalWord(e.file.journal)},
            {"synchronous", synchronousWord(e.file.synchronous)},
            {"service", fates[int(e.service)]},
            {"receiverRecognises", e.receiverRecognises = any.flag()},
            {"keepSeconds", e.keepSeconds.emplace(any.count())},
            {"retryAfterSeconds", e.retryAfterSeconds.emplace(any.count())},
            {"then",
             QJsonArray{QJsonObject{
                 {"id", next.id}, {"do", actions[int(next.kind)]}, {"payload", next.payload}, {"seconds", next.seconds}}}}};
        FaultPlace &place = e.fault.place;
        if (any.flag()) {
            const int step = any.between(0, int(e.design.steps.size()));
            place = FaultPlace::beforeStep(step);
            json["kill"] = killPointId(e.design, step);
        } else {
            const int fileOp = any.count();
            place = FaultPlace::insideStep(0, fileOp);
            json["killInside"] = stepId(e.design.steps[0]);
            json["beforeOperation"] = fileOp + 1;
        }
        if (!e.design.relay.isEmpty()) {
            const int step = any.count();
            place = place.withRelayStep(step);
            json["killRelay"] = relayKillPointId(e.design, step);
        }
        if (any.flag()) {
            e.schedule = {{Choice::Kind::Loss, any.count()}};
            e.messages = true;
            json["schedule"] = scheduleText(e.schedule);
        }
        return json;
    }

private Q_SLOTS:
    void designs()
    {
        Generator any(1);
        for (int i = 0; i < 500; ++i) {
            Design design = any.design();
            if (any.flag()) // Drafts that cannot run are saved too.
                design.steps.removeAt(any.between(0, int(design.steps.size()) - 1));
            const auto read = readDesign(writeDesign(design));
            QVERIFY2(read && *read == design, writeDesign(design).constData());
        }
    }

    void unreadableDesignIsNotSaved()
    {
        const QTemporaryDir folder;
        Design design = *findDesign(u"one-commit");
        design.steps.insert(1, 64, Step::InsertJob);
        QVERIFY(!saveDesign(design, folder.filePath("long.json")));
        QVERIFY(!QFile::exists(folder.filePath("long.json")));
    }

    void labFiles()
    {
        Generator any(2);
        for (int i = 0; i < 20; ++i) {
            const QTemporaryDir folder;
            const QString path = folder.filePath("lab.sqlite");
            const TableKeys keys{any.flag(), any.flag()};
            const FileSettings settings{any.upTo(Journal::Wal), Synchronous::Off};
            Tables rows;
            for (const qint64 id : {-5LL, qint64(any.between(0, 99)), 1LL << 60}) {
                const QString rid = any.text() + QString::number(id);
                rows.jobs << (keys.job && any.flag() ? JobRow{id, any.text(), any.word(), rid} : JobRow{id, any.text()});
                rows.records << RecordRow{id, any.text(), rid, any.text(), any.maybe(any.number()), any.number()};
                rows.outbox << OutboxRow{id, any.text(), any.text(), any.maybe(any.number())};
            }
            rows.counts = {3, 3};
            rows.messages = 3;
            QVERIFY(LabFile::create(path, keys, LabFile::Care::Scratch));
            QVERIFY((*LabFile::open(path, settings))->fill(rows));
            const auto read = (*LabFile::open(path, settings))->read(10);
            QVERIFY(read);
            QCOMPARE(*read, rows);
        }
    }

    void servicesFile()
    {
        Generator any(3);
        const QTemporaryDir folder;
        const QString path = folder.filePath("services.sqlite");
        auto file = OutsideFile::open(path);
        QVERIFY(file);
        OutsideTables rows;
        for (qint64 id = 1; id <= 60; ++id) {
            const QString key = any.text() + u'#' + QString::number(id);
            const MailRow mail{id, any.flag() ? key : QString(), any.text(), any.text()};
            const ChargeRow charge{id, any.flag() ? key : QString(), any.text(), any.flag()};
            const NumberRow cached{id, key, any.number()};
            QVERIFY((*file)->send(mail) && (*file)->charge(charge.key, charge.reference) && (*file)->keep(key, cached.result));
            QVERIFY(!charge.refunded || (*file)->refund(id));
            rows.mails << mail;
            rows.charges << charge;
            rows.numbers << cached;
        }
        file->reset();
        const auto read = (*OutsideFile::open(path))->look();
        QVERIFY(read);
        QCOMPARE(read->added, rows);
    }

    void lessons()
    {
        Generator any(4);
        const QTemporaryDir folder;
        for (int i = 0; i < 50; ++i) {
            LessonRun run;
            run.id = "a";
            const int level = any.count(), n = any.between(1, 3);
            const FaultKind means = any.upTo(FaultKind::Deletion);
            const Step offered = any.oneOf(stepsToBuildFrom());
            const QString json = QString(
                                     R"({"format": 3, "skill": "race", "level": %1, "claims": ["a.end.jobs = %2"], "questions": [
                {"id": "p", "predict": "a.end.verdict", "offer": ["once", "lost"],
                 "mistakes": [{"answer": "lost", "see": "b.end", "because": ["a.end.jobs = %2"]}]},
                {"id": "k", "killPointOf": "a", "wanted": "end.jobs = %2"},
                {"id": "c", "choose": ["b", "a"], "wanted": "end.jobs = %2"},
                {"id": "b", "break": "b", "wanted": "end.jobs = %2", "use": ["%3"], "acts": %2, "play": "1", "solution": {"kill": "%2"}},
                {"id": "m", "mend": "b", "moves": %2, "offer": ["%4"], "solution": ["look-up", "insert-record", "insert-job", "reply"]},
                {"id": "e", "explain": true}], "runs": [%5, {"id": "b", "design": "effect-first"}]})")
                                     .arg(level)
                                     .arg(n)
                                     .arg(faultKindId(means), stepId(offered),
                                          QJsonDocument(generateLessonRun(any, run)).toJson());
            QString markdown;
            QStringList texts;
            for (const char *before :
                 {"# ", "", "## question p\n", "### hint\n", "### mistake lost\n", "#### ", "",
                  "## question k\n## question c\n## question b\n## question m\n## question e\n### answer\n", "## after\n"}) {
                texts << any.word();
                markdown += before + texts.last() + u'\n';
            }
            stored::write(folder.filePath("lesson.json"), json.toUtf8());
            stored::write(folder.filePath("en.md"), markdown.toUtf8());

            const auto lesson = readLesson(folder.path());
            QVERIFY2(lesson, lesson ? "" : qPrintable(lesson.error().text()));
            const Condition jobs{{"a", "end", "jobs"}, QString::number(n)};
            const QList<Question> &q = lesson->questions;
            QCOMPARE(lesson->runs[0], run);
            QVERIFY(lesson->level == level && lesson->claims == QList{jobs});
            QVERIFY(q[0].fact.text() == "a.end.verdict" && q[0].offer == QStringList({"once", "lost"}));
            const Mistake &mistake = q[0].mistakes[0];
            QVERIFY(mistake.answer == "lost" && mistake.run == "b" && mistake.moment == "end" && mistake.because == QList{jobs});
            QVERIFY(q[1].wanted == jobs && q[2].wanted == jobs && q[2].runs == QStringList({"b", "a"}));
            QVERIFY(q[3].task.means.constFirst() == means && q[3].task.fewest == n &&
                    q[3].task.solution.experiment.fault.place.step() == n);
            QVERIFY(q[4].task.mostMoves == n && q[4].task.offered == QList{offered});
            QCOMPARE(q[4].task.solution.experiment.design.steps.value(1), Step::InsertRecord);
            QCOMPARE(q[5].kind, Question::Kind::Explain);
            const Prose prose = lesson->proseIn("en");
            const Prose::ForQuestion first = prose.questions["p"];
            const Prose::ForMistake lost = first.mistakes["lost"];
            QStringList read{prose.title, prose.before, first.text, first.hints.value(0),
                             lost.text,   lost.ask,     lost.reply, prose.questions["e"].answer,
                             prose.after};
            QCOMPARE(read.replaceInStrings("\n", ""), texts);
        }
    }
};

RETRYLAB_TEST(TestFileRoundTrip)
#include "tst_fileroundtrip.moc"

#include "course/lessons/course.h"
#include "course/lessons/lessoncheck.h"
#include "course/lessons/lessonreader.h"
#include "course/lessons/lessonrunner.h"
#include "course/lessons/markdown.h"
#include "course/progress/report.h"
#include "course/progress/score.h"
#include "support/i18n/language.h"
#include "support/labtest.h"

#include <QSignalSpy>

using namespace retrylab;

namespace {

const QByteArray kJson = R"({"format": 1,
    "runs": [{"id": "main", "kill": "before-commit", "then": [{"id": "again"}]}],
    "questions": [{"id": "a", "predict": "main.killed.counts"}]})";
const QString kProse = QStringLiteral("# Title\nText.\n## question a\nWhat?\n### hint\nThink.\n## after\nIt is {main.end.counts}.\n");

Result<Lesson> read(const QByteArray &json, const QString &prose = kProse)
{
    return lessonFromTexts(QStringLiteral("x/01-test"), json, {{QStringLiteral("en"), prose}});
}

/// The events that the English feedback on a mistake names, but that the run shown with it lacks.
QStringList missingEvidence(const Lesson &lesson, const Question &question, const Mistake &mistake, const Findings &findings)
{
    const bool isPicked = mistake.run == question.id && question.kind == Question::Kind::KillPoint;
    const Recording run = findings.value(isPicked ? question.id + u'@' + mistake.answer : mistake.run).recording;
    const QString text = lesson.proseIn("en").questions[question.id].mistakes[mistake.answer].text;
    const auto has = [&run](auto matches) { return std::ranges::any_of(run.events, matches); };
    const auto hasKind = [&has](EventKind kind) { return has([kind](const Event &event) { return event.kind == kind; }); };
    const bool hasKill = hasKind(EventKind::Killed) || has([](const Event &event) { return event.signal != 0; });
    QList<std::pair<QString, bool>> evidence{
        {".", !run.events.isEmpty()},
        {"(was|is) killed|[Tt]he (kill|crash)\\b|crashed", hasKill},
        {"`ROLLBACK` removes|(was|were|is) rolled back", hasKill || has([](const Event &event) { return event.facts && event.facts->rolledBack; })},
        {"primary key rejec", has([](const Event &event) { return event.facts && !event.facts->error.isEmpty(); })},
        {"worker (waited|has to wait)", hasKind(EventKind::StepBlocked)},
{"timed out", hasKind(EventKind::ClientTimedOut)},
        {"[Tt]he retry (found|inserted|got|wrote|did)", has([](const Event &event) { return event.tryNo > 1; })},
        {"was (deleted|purged)", hasKind(EventKind::RecordsDeleted) || hasKind(EventKind::RecordsPurged)}};
    for (int kind = 0; kind <= int(ReplyKind::Failed); ++kind) {
        evidence.append({"(got|gets|received|receives|replied|replies) `" + replyWord(ReplyKind(kind)) + u'`',
                         has([kind](const Event &event) { return event.reply && event.reply->kind == ReplyKind(kind); })});
    }
    QStringList missing;
    for (const auto &[phrase, isThere] : std::as_const(evidence)) {
        if (!isThere && text.contains(QRegularExpression(phrase)))
            missing << question.id + u' ' + mistake.answer + ": " + phrase;
    }
    return missing;
}

Findings run(const QList<LessonRun> &runs)
{
    LessonRunner runner(WorkerPool::defaultProgram());
    Findings findings;
    std::optional<Error> error;
    QSignalSpy ended(&runner, &LessonRunner::finished); // Unlike QTRY_VERIFY, it does not sleep between events.
    QObject::connect(&runner, &LessonRunner::finished, &runner, [&](const Findings &found, const std::optional<Error> &why) {
        findings = found;
        error = why;
    });
    runner.start(runs);
    [&] { QVERIFY(!ended.isEmpty() || ended.wait(waitLimitMs())); }();
    if (error)
        QTest::qFail(qPrintable(error->text()), __FILE__, __LINE__);
    return findings;
}

} // namespace

/// Lessons are read, run for real, and graded by what the runs showed.
class TestLessons : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void cleanup() { Language::use(QStringLiteral("en")); }

    void builtInLessons_data()
    {
        QTest::addColumn<Lesson>("lesson");
        Sample sample = Sample::everyNth(19, 5);
        const LessonShelf shelf = readLessons(retrylab::builtInLessons());
        for (const Error &error : shelf.errors)
            QFAIL(qPrintable(error.text()));
        QVERIFY(shelf.lessons.size() >= 11);
        for (const Lesson &lesson : shelf.lessons)
            sample.newRow(lesson.id) << lesson;
    }
    /// Every claim of the prose holds, every result in it is known, and every question can be answered rightly and wrongly.
    SAMPLED void builtInLessons()
    {
        QFETCH(Lesson, lesson);
        QCOMPARE(lesson.prose.size(), Language::all().size());
        const Question *task = lesson.task(); // tst_puzzles plays the solutions of break tasks.
        QVERIFY(task ? !task->task.solution.id.isEmpty() || !task->task.play.isEmpty() : !lesson.claims.isEmpty());
        const Findings findings = run(runsToCheck(lesson));
        QCOMPARE(problemsFound(lesson, findings).join(u'\n'), QString());
        QStringList missing;
        for (const Question &question : lesson.questions) {
            for (const Mistake &mistake : question.mistakes)
                missing += missingEvidence(lesson, question, mistake, findings);
        }
        QCOMPARE(missing.join("; "), QString());
        // Only a run may say a number: what is written down could come to be wrong.
        static const QRegularExpression code(QStringLiteral("`[^`]*`|\\{[^}]*\\}|^\\d\\. ")), digit(QStringLiteral("\\d"));
        for (const Prose &prose : lesson.prose) {
            for (QString part : prose.parts())
                QVERIFY2(!part.remove(code).contains(digit), qPrintable(part));
        }
        // What can be chosen from can be told apart.
        for (const Question &question : lesson.questions) {
            QSet<QString> titles;
            for (const QString &one : question.runs)
                titles.insert(lesson.choiceTitle(question, one));
            QCOMPARE(titles.size(), question.runs.size());
        }
        // Both languages tell the same results.
        const Prose &en = lesson.proseIn(QStringLiteral("en")), &ko = lesson.proseIn(QStringLiteral("ko"));
        const auto placesOf = [](const Prose &prose) {
            QSet<QString> places;
            for (const QString &part : prose.parts()) {
                for (const QString &name : placeholdersOf(part))
                    places.insert(name);
            }
            return places;
        };
        QCOMPARE(placesOf(ko), placesOf(en));
        for (auto it = en.questions.cbegin(); it != en.questions.cend(); ++it)
            QCOMPARE(ko.questions.value(it.key()).hints.size(), it->hints.size());
        for (const Prose &prose : lesson.prose) { // No markup is left over.
            for (const QString &part : prose.parts())
                QVERIFY2(!toHtml(part).contains(QStringLiteral("**")) && !toHtml(part).contains(u'`'), qPrintable(part));
        }
    }

    /// Nobody can choose a reply that nobody has explained yet.
    void repliesAreToldBeforeTheyAreOffered()
    {
        for (const QString &language : Language::all()) {
            QString told;
            for (const Lesson &lesson : inCourseOrder(readLessons(retrylab::builtInLessons()).lessons)) {
                const Prose &prose = lesson.proseIn(language);
                told += prose.before;
                for (const Question &question : lesson.questions) {
                    told += prose.questions.value(question.id).text;
                    const auto kind = factKind(question.fact.fact);
                    QVERIFY2(!question.offer.isEmpty() || (kind != FactKind::Reply && kind != FactKind::Verdict), qPrintable(lesson.id + u' ' + question.id));
                    for (const QString &word : question.offer)
                        QVERIFY2(kind != FactKind::Reply || told.contains(u'`' + word + u'`'), qPrintable(lesson.id + u' ' + language + u' ' + word));
                }
                told += prose.parts().join(u' ');
            }
        }
    }

    /// What all choices have in common is no help in choosing.
    void choicesNameOnlyTheirDifferences()
    {
        int seen = 0;
        for (const Lesson &lesson : readLessons(retrylab::builtInLessons()).lessons) {
            for (const Question &question : lesson.questions) {
                if (question.kind != Question::Kind::Choose)
                    continue;
                QHash<QString, int> parts;
                for (const QString &id : question.runs) {
                    for (const QString &part : lesson.choiceTitle(question, id).split(QStringLiteral(" · ")))
                        ++parts[part];
                }
                for (auto it = parts.cbegin(); it != parts.cend(); ++it)
                    QVERIFY2(it.value() < question.runs.size(), qPrintable(lesson.id + u' ' + it.key()));
                ++seen;
            }
        }
        QVERIFY(seen > 5);
    }

    void errorsNameFilePlaceAndReason_data()
    {
        QTest::addColumn<QByteArray>("json");
        QTest::addColumn<QString>("prose");
        QTest::addColumn<QString>("place");
        const auto json = [](const char *name, const QByteArray &text, const char *place) { QTest::newRow(name) << text << kProse << QString(place); };
        const auto changed = [](QByteArray from, const char *before, const char *after) { return from.replace(before, after); };
        json("no JSON", "{\"format\": 1,\n \"runs\": [}", "lesson.json, line 2, column ");
        json("no object", "[]", "lesson.json: expected an object");
        json("newer", "{\"format\": 10, \"unheard\": 1}", "lesson.json requires a newer");
        json("no format", "{}", "lesson.json, format: ");
        json("nothing to run", "{\"format\": 1}", "lesson.json, runs: ");
        json("mistyped field", changed(kJson, "\"kill\"", "\"kil\""), "lesson.json, runs[1]: unexpected field “kil”");
        json("no such kill point", changed(kJson, "before-commit", "before-lunch"), "lesson.json, runs[1].kill: “before-lunch”");
        json("no such design", changed(kJson, "\"kill\"", "\"design\": \"x\", \"kill\""), "lesson.json, runs[1].design: unknown design “x”");
        json("no such summary run", changed(kJson, "\"runs\"", "\"summaryRun\": \"x\", \"runs\""), "lesson.json, summaryRun: this lesson has no run named “x”");
        json("actions after traffic", changed(kJson, "\"kill\"", "\"kind\": \"traffic\", \"kill\""), "lesson.json, runs[1].then: ");
        json("a number as a name", changed(kJson, "\"main\"", "7"), "lesson.json, runs[1].id: ");
        json("a path as a name", changed(kJson, "\"id\": \"a\"", "\"id\": \"../a\""), "lesson.json, questions[1].id: expected a name");
        json("no such run", changed(kJson, "main.killed", "other.killed"), "lesson.json, questions[1].predict: this lesson has no run named “other”");
        json("no such moment", changed(kJson, "main.killed", "main.noon"), "lesson.json, questions[1].predict: run main has no moment named “noon”");
        json("no such fact", changed(kJson, "killed.counts", "killed.weather"), "lesson.json, questions[1].predict: “weather”");
        json("too much", changed(kJson, "\"kill\"", "\"tries\": 1e9, \"kill\""), "lesson.json, runs[1].tries: expected an integer from 1 to 20");
        json("no schedule", changed(kJson, "\"kill\"", "\"schedule\": \"1 x\", \"kill\""), "lesson.json, runs[1].schedule: expected a schedule");
        json("a schedule of all orders", changed(kJson, "\"kill\"", "\"schedule\": \"1\", \"kind\": \"schedules\", \"killRelay\""), "lesson.json, runs[1].");
        json("an offer of numbers", changed(kJson, "killed.counts\"", "killed.counts\", \"offer\": [\"0,0\", \"1,1\"]"), "lesson.json, questions[1].offer: “0,0”");
        json("an offer of no reply", changed(kJson, "killed.counts\"", "end.reply\", \"offer\": [\"NEW\", \"OLD\"]"), "lesson.json, questions[1].offer: “OLD”");
        json("no choice", changed(kJson, "killed.counts\"", "end.reply\", \"offer\": [\"NEW\", \"NEW\"]"), "lesson.json, questions[1].offer: expected at least two");
        json("commands to a terminal", changed(kJson, "main.killed", "\\u001b[2J\\nmain.killed"), "lesson.json, questions[1].predict: this lesson has no run named “␣[2J␣main”");
        json("very long", changed(kJson, "\"id\": \"again\"", "\"id\": \"again\", \"payload\": \"" + QByteArray(5000, 'x') + '"'),
             "lesson.json, runs[1].then[1].payload: the string is longer");
        json("a claim without a value", changed(kJson, "{\"format\": 1,", "{\"format\": 1, \"claims\": [\"main.end.verdict = fine\"],"), "lesson.json, claims: “fine”");
        const auto mistake = [&](const char *name, const char *said, const char *place) {
            json(name, changed(kJson, "killed.counts\"", QByteArray("killed.counts\", \"mistakes\": [{").append(said).append("}]")), place);
        };
        mistake("a mistake that is no answer", "\"answer\": \"once\"", "lesson.json, questions[1].mistakes[1].answer: “once”");
        mistake("a mistake against nothing", "\"answer\": \"1,1\", \"see\": \"main.noon\"", "lesson.json, questions[1].mistakes[1].see: ");
        mistake("a mistake without its answer", "\"answer\": \"1,1\"", "en.md: question “a” has no feedback for mistake 1,1");
        const auto task = [&](const char *name, const char *said, const char *place) {
            json(name, changed(changed(kJson, "\"predict\": \"main.killed.counts\"", said), "\"format\": 1", "\"format\": 3"), place);
        };
        task("to break by nothing", R"("break": "main", "wanted": "end.jobs = 2")", "lesson.json, questions[1].use: a task must list at least one allowed action");
        task("to break by magic", R"("break": "main", "wanted": "end.jobs = 2", "use": ["magic"])", "lesson.json, questions[1].use: unknown value “magic”");
        task("to break no run", R"("break": "other", "wanted": "end.jobs = 2", "use": ["kill"])", "lesson.json, questions[1].");
        task("to mend by too much", R"("mend": "main", "moves": 4)", "lesson.json, questions[1].moves: expected an integer from 1 to 3");
        task("to mend by no step", R"("mend": "main", "offer": ["pray"])", "lesson.json, questions[1].offer: unknown step “pray”");
        task("a repair of too many moves", R"("mend": "main", "moves": 1, "solution": ["insert-job", "reply"])", "lesson.json, questions[1].solution: ");
        const auto prose = [](const char *name, const QString &text, const char *place) { QTest::newRow(name) << kJson << text << QString(place); };
        prose("empty", QString(), "en.md: the file is empty");
        prose("no title", QStringLiteral("\nText"), "en.md, line 2: a lesson must begin");
        prose("unknown heading", kProse + QStringLiteral("## afterwards\n"), "en.md, line 9: unexpected heading “## afterwards”");
        prose("question without text", QStringLiteral("# Title"), "en.md: question “a” has no text");
        prose("surplus question", kProse + QStringLiteral("## question b\nWhat?\n"), "en.md: this lesson has no question named “b”");
        prose("an answer to no mistake", QStringLiteral("# Title\n## question a\nWhat?\n### mistake 1,1\nNo.\n"), "en.md: mistake “1,1” is not listed");
        prose("a small question to none", QStringLiteral("# Title\n## question a\nWhat?\n#### And?\n"), "en.md, line 4: unexpected heading “#### And?”");
        prose("unknown placeholder", kProse + QStringLiteral("{main.end.weather}\n"), "en.md, {main.end.weather}: “weather”");
    }
    void errorsNameFilePlaceAndReason()
    {
        QFETCH(QByteArray, json);
        QFETCH(QString, prose);
        QFETCH(QString, place);
        QVERIFY(read(kJson)); // What all these are made from.
        const auto lesson = read(json, prose);
        QVERIFY(!lesson);
        QVERIFY2(lesson.error().text().contains(place), qPrintable(lesson.error().text()));
        QVERIFY(lesson.error().text().size() < 600);
    }

    /// A wrong answer that the lesson knows is told from all others, and only where the runs contradict it as the text says.
    void mistakesAreKnownAgain()
    {
        const QByteArray json = R"({"format": 3,
            "runs": [{"id": "a", "kill": "before-commit"}, {"id": "b", "kill": "after-commit"}],
            "questions": [
                {"id": "killed", "predict": "a.killed.counts", "mistakes": [
                    {"answer": "1, 1", "because": ["a.killed.counts = 0,0"]},
                    {"answer": "1,0", "see": "a.end", "because": ["a.killed.counts = 9,9"]}]},
                {"id": "where", "killPointOf": "a", "wanted": "end.reply = REPLAY", "mistakes": [
                    {"answer": "before-commit", "because": ["end.reply = NEW"]}]},
                {"id": "which", "choose": ["a", "b"], "wanted": "killed.counts = 1,1", "mistakes": [{"answer": "a"}, {"answer": "-b"}]}]})";
        const auto lesson = read(json, QStringLiteral("# T\n## question killed\n?\n### mistake 1, 1\nNo: {a.killed.counts}.\n#### And then?\nNothing.\n"
                                                      "### mistake 1,0\nNo.\n## question where\n?\n### mistake before-commit\nNo.\n"
                                                      "## question which\n?\n### mistake a\nNo.\n### mistake -b\nYes.\n"));
        QVERIFY2(lesson, qPrintable(lesson ? QString() : lesson.error().text()));
        const Question &killed = lesson->questions[0], &where = lesson->questions[1], &which = lesson->questions[2];
        const auto text = lesson->proseIn("en").questions["killed"].mistakes["1,1"];
        QCOMPARE(text.ask, "And then?");
        QCOMPARE(text.reply.trimmed(), "Nothing.");
        QCOMPARE(killed.mistakes[0].moment, "killed");
        QCOMPARE(killed.mistakes[1].moment, "end");

        const Findings findings = run(runsToCheck(*lesson));
        QCOMPARE(problemsFound(*lesson, findings), QStringList{"the feedback for mistake 1,0 says that a.killed.counts is 9,9, but the run showed 0,0"});
        QCOMPARE(mistakeIn(killed, "1,1", findings), &killed.mistakes[0]);
        for (const char *other : {"0,0", "1,0", "2,2", ""}) // Right, not borne out, not known, nothing said.
            QVERIFY2(!mistakeIn(killed, other, findings), other);
        Findings picked = findings;
        picked["where"] = findings["where@before-commit"];
        QCOMPARE(mistakeIn(where, "before-commit", picked), &where.mistakes[0]);
        QCOMPARE(mistakeIn(which, "a,b", findings), &which.mistakes[0]);
        QCOMPARE(mistakeIn(which, "a", findings), &which.mistakes[0]);
        QVERIFY(!mistakeIn(which, "b", findings));
        // To answer one more mistake is no other version of a lesson: what was handed in before still belongs to it.
        QVERIFY(read(kJson)->sum != lesson->sum);
        const auto mistaken = read(QByteArray(kJson).replace("\"format\": 1", "\"format\": 3").replace("killed.counts\"", "killed.counts\", \"mistakes\": [{\"answer\": \"1,1\"}]"),
                                   QString(kProse).replace("### hint", "### mistake 1,1\nNo.\n### hint"));
        QVERIFY2(mistaken, qPrintable(mistaken ? QString() : mistaken.error().text()));
        QCOMPARE(mistaken->sum, read(kJson)->sum);
    }

    void anObsoleteSkillIsDropped()
    {
        const auto lesson = read(QByteArray(kJson).replace("\"format\": 1", R"("format": 3, "skill": "race")"));
        QVERIFY(lesson);
        QCOMPARE(lesson->sum, read(kJson)->sum);
    }

    /// Each question that is graded knows the likeliest mistakes, and asks a little more; in both languages.
    void builtInLessonsKnowMistakes()
    {
        for (const Lesson &lesson : readLessons(retrylab::builtInLessons()).lessons) {
            for (const Question &question : lesson.questions) {
                const int fewest = question.offer.size() == 2 ? 1 : 2; // Of two answers, only one is wrong.
                QVERIFY2(!question.isGraded() || question.mistakes.size() >= fewest, qPrintable(lesson.id + u' ' + question.id));
                for (const Prose &prose : lesson.prose) {
                    for (const auto &text : prose.questions[question.id].mistakes)
                        QVERIFY2(!text.ask.isEmpty() && !text.reply.trimmed().isEmpty(), qPrintable(lesson.id + u' ' + question.id));
                }
            }
        }
    }

    /// With the spaces that some keyboards and programs put in.
    void headingsAsPeopleTypeThem()
    {
        const auto lesson = read(kJson, QString(kProse).replace(" ", QString(QChar::Nbsp)));
        QVERIFY2(lesson, qPrintable(lesson ? QString() : lesson.error().text()));
        QCOMPARE(lesson->proseIn("en").questions["a"].hints.size(), 1);
    }

    void ownLessonsFromAFolder()
    {
        QTemporaryDir folder;
        const auto write = [&folder](const QString &name, const QByteArray &text) {
            QDir(folder.path()).mkpath(QFileInfo(name).path());
            QFile file(folder.filePath(name));
            QVERIFY(file.open(QIODevice::WriteOnly));
            file.write(text);
        };
        QCOMPARE(readLessons(folder.path()).errors.size(), 1);
        QCOMPARE(readLessons(folder.filePath("none")).errors.constFirst().code, ErrorCode::FileMissing);
        write("b/lesson.json", kJson);
        write("b/en.md", kProse.toUtf8());
        write("a/lesson.json", "{");
        write("c/lesson.json", QByteArray(300'000, ' '));
        const LessonShelf shelf = readLessons(folder.path());
        QCOMPARE(shelf.lessons.size(), 1);
        QCOMPARE(shelf.lessons.constFirst().id, QFileInfo(folder.path()).fileName() + "/b");
        QCOMPARE(shelf.errors.size(), 2);
        QVERIFY(shelf.errors[0].text().contains(QDir::toNativeSeparators(folder.filePath("a/lesson.json"))));
        QVERIFY(shelf.errors[1].text().contains("too large"));
        QCOMPARE(readLessons(folder.filePath("b")).lessons.size(), 1); // One alone, too.
    }

    /// The sum tells another lesson from the same one saved by another program.
    void sumsOfVersions()
    {
        const QString sum = read(kJson)->sum;
        QCOMPARE(sum.size(), 16);
        QCOMPARE(read(QByteArray("\xef\xbb\xbf") + QByteArray(kJson).replace("\n", "\r\n").replace(", ", " ,\t"))->sum, sum);
        QVERIFY(read(QByteArray(kJson).replace("before-commit", "after-commit"))->sum != sum);
    }

    /// The template is in order, and its guide names all there is.
    void template_()
    {
        QTemporaryDir folder;
        const QString path = folder.filePath("deep/mine");
        QVERIFY(makeLesson(path));
        QVERIFY(!makeLesson(path)); // Nothing of the user's is written over.
        const auto lesson = readLesson(path);
        QVERIFY2(lesson, qPrintable(lesson ? QString() : lesson.error().text()));
        QCOMPARE(lesson->prose.size(), 2);
        QCOMPARE(problemsFound(*lesson, run(runsToCheck(*lesson))), QStringList());
        QVERIFY(QFileInfo(path + "/en.md").isWritable());
        for (const char *guide : {"/README.md", "/README.ko.md"}) {
            QFile file(path + guide);
            QVERIFY(file.open(QIODevice::ReadOnly));
            const QByteArray text = file.readAll();
            LessonRun race, cut;
            race.kind = LessonRun::Kind::Schedules;
            cut.kind = LessonRun::Kind::PowerCut;
            for (const QString &fact : factsOf(race, "all") + factsOf(race, "shortest") + factsOf(cut, "cut"))
                QVERIFY2(text.contains('`' + fact.toUtf8() + '`'), qPrintable(fact));
        }
    }

    /// The same answer is right or wrong by what the run shows, and nothing else.
    void gradedByTheRun()
    {
        const auto lesson = read(R"({"format": 1, "runs": [{"id": "good", "kill": "before-commit"},
            {"id": "bad", "design": "effect-first"}, {"id": "worse", "design": "effect-first", "kill": "before-insert-record"}],
            "questions": [{"id": "a", "predict": "good.killed.counts"},
                          {"id": "b", "choose": ["good", "worse"], "wanted": "end.verdict = duplicate"},
                          {"id": "c", "killPointOf": "bad", "wanted": "end.verdict = duplicate"},
                          {"id": "d", "explain": true}]})",
                                 kProse.left(kProse.indexOf("## after")) + "## question b\n?\n## question c\n?\n## question d\n?\n### answer\nSo.\n");
        QVERIFY2(lesson, qPrintable(lesson ? QString() : lesson.error().text()));
        const auto &q = lesson->questions;
        QVERIFY(!runForAnswer(*lesson, q[0], "0,0"));
        QVERIFY(!runForAnswer(*lesson, q[2], "before-lunch"));
        QVERIFY(!foundFor(q[0], {}));
        auto runs = lesson->runs;
        runs << *runForAnswer(*lesson, q[2], "before-insert-record");
        Findings findings = run(runs);
        QCOMPARE(foundFor(q[0], findings), "0,0");
        QVERIFY(isRight(q[0], "0,0", "0,0"));
        QVERIFY(!isRight(q[0], "1,1", "0,0"));
        QCOMPARE(foundFor(q[1], findings), "worse");
        QCOMPARE(foundFor(q[2], findings), "duplicate");
        QVERIFY(isRight(q[2], "before-insert-record", "duplicate"));
        QVERIFY(!foundFor(q[3], findings));
        QVERIFY(!explainFor(*lesson, q[0], findings).paragraphs.isEmpty());
        QCOMPARE(explainFor(*lesson, q[1], findings).paragraphs.size(), 2);
        runs = {*runForAnswer(*lesson, q[2], "before-look-up")};
        findings = run(runs);
        QCOMPARE(foundFor(q[2], findings), "once");
        QVERIFY(!isRight(q[2], "before-look-up", "once"));
    }

    /// What the check is for: it must find a wrong claim, and questions that are none.
    void theCheckFindsFaults()
    {
        const auto lesson = read(R"({"format": 1, "runs": [{"id": "one"}, {"id": "two"}],
            "questions": [{"id": "a", "choose": ["one", "two"], "wanted": "end.verdict = once"},
                          {"id": "b", "choose": ["one", "two"], "wanted": "end.verdict = lost"},
                          {"id": "c", "killPointOf": "one", "wanted": "end.verdict = duplicate"},
                          {"id": "d", "predict": "one.end.reply", "offer": ["REPLAY", "BUSY"]}],
            "claims": ["one.end.counts = 2,1"]})", QStringLiteral("# T\n## question a\n?\n## question b\n?\n## question c\n?\n## question d\n?\n"));
        QVERIFY2(lesson, qPrintable(lesson ? QString() : lesson.error().text()));
        const Findings findings = run(runsToCheck(*lesson));
        const QStringList problems = problemsFound(*lesson, findings);
        QCOMPARE(problems.size(), 5);
        QVERIFY(problems[0].contains("one.end.counts is 2,1, but the run showed 1,1"));
        QVERIFY(problems[1].contains("every answer"));
        QVERIFY(problems[2].contains("no correct answer"));
        QVERIFY(problems[3].contains("no correct answer"));
        QVERIFY(problems[4].contains("do not include the actual result: NEW"));
        QCOMPARE(brokenClaim(*lesson, findings)->value, "2,1");
        QCOMPARE(problemsFound(*lesson, {}).size(), 5); // Nothing was run: nothing can be known.
    }

    void cancelledRunsGiveNoAnswer()
    {
        LessonRunner runner(WorkerPool::defaultProgram());
        QSignalSpy finished(&runner, &LessonRunner::finished);
        const auto lesson = read(kJson);
        runner.start(lesson->runs);
        runner.cancel();
        LessonRunner witness(WorkerPool::defaultProgram()); // It takes as long as the cancelled runs would have.
        QSignalSpy witnessed(&witness, &LessonRunner::finished);
        witness.start(lesson->runs + lesson->runs);
        QTRY_COMPARE(witnessed.size(), 1);
        QCOMPARE(finished.size(), 0);

        QList<LessonRun> other = lesson->runs;
        other[0].id = "other";
        runner.start(lesson->runs);
        runner.start(other);
        QTRY_COMPARE(finished.size(), 1);
        QCOMPARE(finished[0][0].value<Findings>().keys(), QStringList{"other"});
    }

    void markdownIsHarmless()
    {
        QCOMPARE(toHtml("a\nb\n\n- one\n- two\n\n1. three"),
                 "<p style=\"line-height:120%\">a b</p><ul><li>one</li><li>two</li></ul><ol><li>three</li></ol>");
        QCOMPARE(toHtml("**왜 그럴까요?**").remove("<p style=\"line-height:120%\">"), "<b>왜 그럴까요?</b></p>");
        QCOMPARE(toHtml("**(0, 0)**이고 `a<b` *so*").remove("<p style=\"line-height:120%\">"), "<b>(0, 0)</b>이고 <code>a&lt;b</code> <i>so</i></p>");
        const QString hostile = toHtml("<img src=\"file:///etc/passwd\"> ![x](file:///etc/passwd) <script>\n```\n<b>\n```\n| <td> |\n{a}", [](const QString &) { return QString("<img>"); });
        QVERIFY(!hostile.contains("<img") && !hostile.contains("<script") && !hostile.contains("<td> "));
        QCOMPARE(placeholdersOf("{a.b.c} `{not.this.one}` {d.e.f}"), QStringList({"a.b.c", "d.e.f"}));
    }

    void progressIsKeptAndRefused()
    {
        Progress progress;
        const QDateTime now = QDateTime::fromString("2026-01-31T12:00:00Z", Qt::ISODate);
        progress.note("01-x", "a", {"0,0", "1,1", false, 2, now});
        progress.note("01-x", "a", {"1,1", "1,1", true, 0, now}); // Too late: the result was seen.
        progress.note("folder/<b>", "b", {QString::fromUtf8("글\n\"둘\""), {}, false, 0, now});
        QCOMPARE(progress.lessons["01-x"]["a"].answer, "0,0");
        QTemporaryDir folder;
        const QString path = folder.filePath("deep/progress.json");
        QCOMPARE(*Progress::load(path), Progress());
        QVERIFY(progress.save(path));
        const auto loaded = Progress::load(path);
        QVERIFY2(loaded, qPrintable(loaded ? QString() : loaded.error().text()));
        QCOMPARE(*loaded, progress);
        QCOMPARE(*Progress::fromJson(progress.toJson().replace("12:00:00Z", "17:30:00+05:30"), "p.json"), progress); // The same moment.
        // What is read can be kept: no part of a second, and no year that cannot be written.
        for (const char *finer : {"12:00:00.5Z", "12:00:00,1Z"})
            QCOMPARE(*Progress::fromJson(progress.toJson().replace("12:00:00Z", finer), "p.json"), progress);
        QVERIFY(!Progress::fromJson(progress.toJson().replace("2026-01-31T12:00:00Z", "9999-12-31T23:00:00-05:00"), "p.json"));
        const auto errorOf = [](const char *json) {
            const auto read = Progress::fromJson(json, "p.json");
            return read ? QString() : read.error().text();
        };
        QVERIFY(errorOf("{\"format\": 10}").contains("newer"));
        QVERIFY(errorOf("{\"format\": 1, \"lessons\": 3}").contains("p.json has a missing or invalid field"));
        QVERIFY(errorOf("{\"format\": 1, \"lessons\": [{\"lesson\": \"x\", \"answers\": [{\"question\": \"a\"}]}]}").contains("missing or invalid field"));
        QVERIFY(errorOf("").contains("empty"));
    }

    /// As it was kept before a lesson could be answered again.
    void progressOfFormat1()
    {
        const auto read = Progress::fromJson(R"({"format": 1, "lessons": [{"answers": [{"answer": "1,1", "at": "2026-01-31T12:00:00Z",
            "found": "1,1", "hints": 2, "question": "a", "right": true}], "lesson": "01-x"}]})", "p.json");
        QVERIFY2(read, qPrintable(read ? QString() : read.error().text()));
        const QDateTime at = QDateTime::fromString("2026-01-31T12:00:00Z", Qt::ISODate);
        QCOMPARE(*read, (Progress{{{"01-x", {{"a", {"1,1", "1,1", true, 2, at}}}}}, {}, {}, {}}));
    }

    /// Whoever begins a lesson again has seen its solution: that is practice, and takes nothing away.
    void firstAnswersStayWhatCounts()
    {
        const auto lesson = read(kJson);
        const QDateTime now = QDateTime::fromString("2026-01-31T12:00:00Z", Qt::ISODate);
        for (const bool wasRight : {false, true}) {
            Progress progress;
            progress.startOver(lesson->id); // Nothing was answered: the first answers are still to come.
            const AnswerRecord first{wasRight ? "0,0" : "1,1", "0,0", wasRight, 0, now};
            progress.note(lesson->id, "a", first);
            for (int again = 0; again < 2; ++again) {
                progress.startOver(lesson->id);
                QCOMPARE(progress.answered(*lesson), 0);
                progress = *Progress::fromJson(progress.toJson(), "p.json"); // The next day.
                progress.note(lesson->id, "a", {"0,0", "0,0", true, 0, now});
            }
            QCOMPARE(progress.right(*lesson), 1);
            QCOMPARE(totalScore({*lesson}, progress).right(), int(wasRight));
            const HandIn handIn = handInOf({*lesson}, progress, {}, now);
            QCOMPARE(handIn.progress.lessons[lesson->id]["a"], first);
            QVERIFY(reportHtml({*lesson}, handIn).contains(Score{1, int(wasRight), 0}.text()));
        }
    }

    void report()
    {
        const auto lesson = read(kJson);
        Progress progress;
        const QDateTime now = QDateTime::currentDateTimeUtc();
        QVERIFY(reportHtml({*lesson}, handInOf({*lesson}, progress, {}, now)).contains("No lesson"));
        progress.note(lesson->id, "a", {"1,1", "0,0", false, 1, now});
        const QString html = reportHtml({*lesson}, handInOf({*lesson}, progress, "<Ada> & co", now));
        for (const char *part : {"&lt;Ada&gt; &amp; co", "(1, 1)", "(0, 0)", "0 of 1", "What?", "SQLite 3.", RETRYLAB_VERSION, "Title"})
            QVERIFY2(html.contains(part), part);
        const QString markdown = reportMarkdown({*lesson}, handInOf({*lesson}, progress, "<Ada> & co", now));
        for (const char *part : {"- Name: \\<Ada> & co\n", "## Title\n", "| What? | (1, 1) (hints used: 1) | (0, 0) | ✗ |\n"})
            QVERIFY2(markdown.contains(part), qPrintable(markdown));
        QCOMPARE(toPlainText("a `b<c` **d**\n\n- \\<e\n- &f"), "a b<c d <e &f");
        Language::use(QStringLiteral("ko"));
        QVERIFY(reportHtml({*lesson}, handInOf({*lesson}, progress, {}, now)).contains(QStringLiteral("예측")));
    }
};

RETRYLAB_TEST(TestLessons)
#include "tst_lessons.moc"

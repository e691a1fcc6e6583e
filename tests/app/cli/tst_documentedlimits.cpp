#include "classroom/gradebook/gradebookreader.h"
// Goes through the table of limits in formats.md. Each refusal must name its limit.
#include "course/lessons/lessonreader.h"
#include "course/progress/handin.h"
#include "export/runfile/runfile.h"
#include "export/webpage/webpage.h"
#include "model/design/designfile.h"
#include "simulation/worker/protocol.h"
#include "support/labtest.h"
#include "support/storedfiles.h"
#include "support/terminal.h"

#include <QDir>
#include <QJsonDocument>

#include <algorithm>
#include <functional>

using namespace retrylab;

class TestDocumentedLimits : public QObject
{
    Q_OBJECT

    struct Limit
    {
        QString input, phrase;            ///< As in the manual.
        QString expected;                 ///< A part of the message, without thousands separators.
        std::function<QString()> refusal; ///< Exceeds the limit and returns the message.
    };
    QList<Limit> m_limits;
    Recording m_run;
    std::unique_ptr<QTemporaryDir> m_folder;

    template<typename T>
    static QString messageOf(const Result<T> &result)
    {
        return result ? QString("accepted") : result.error().text();
    }
    static QByteArray listOf(const QByteArray &entry, qsizetype count)
    {
        return '[' + (entry + ',').repeated(count - 1) + entry + ']';
    }
    QString save(const QString &name, const QByteArray &bytes) const { return stored::write(m_folder->filePath(name), bytes); }

#ifndef Q_MOC_RUN // moc cannot parse raw strings with unbalanced quotes and braces.
    void addDesignLimits()
    {
        const auto add = [this](const char *phrase, const char *expected, const QByteArray &fields) {
            const QByteArray json = R"({"format": "retrylab-design", "version": 1, "recordKey": true, )" + fields + '}';
            m_limits.append(
                {"Design", phrase, expected, [this, json] { return messageOf(designOfArgument(save("a.json", json))); }});
        };
        add("64 KiB", "64 KiB", QByteArray(65'536, ' '));
        add("64 steps", "64 steps", R"("title": "T", "steps": )" + listOf(R"("insert-job")", 65));
        add("a title of 60 characters", "60 characters", R"("steps": [], "title": ")" + QByteArray(61, 'x') + '"');
        add("a lease of 86,400 seconds", "86400",
            R"("title": "T", "leaseSeconds": 86401, "steps": ["reserve-record", "insert-job", "finish-record", "reply"])");
        add("a maximum age of 3,153,600,000 seconds", "3153600000",
            R"("title": "T", "maxAgeSeconds": 3153600001, "steps": ["check-age", "insert-job", "reply"])");
    }

    void addRunLimits()
    {
        const auto addJson = [this](const char *phrase, const char *expected, const std::function<QByteArray()> &json) {
            m_limits.append(
                {"Run file", phrase, expected, [json] { return messageOf(readRuns(stored::packRuns(json()), "a")); }});
        };
        addJson("10,000 runs", "10000 runs", [] { return R"({"runs":)" + listOf("{}", 10'001) + '}'; });
        addJson("500,000 events", "500000 events", [] { return R"({"runs":[{"events":)" + listOf("{}", 500'001) + "}]}"; });
        addJson("10 million JSON values", "10000000 JSON values", [] { return R"({"other":)" + listOf("0", 10'000'001) + '}'; });
        m_limits.append({"Run file", "256 MiB uncompressed", "256 MiB", [] {
                             const QByteArray header = stored::packRuns({});
                             const QByteArray part = stored::packRuns(QByteArray(256 << 10, ' ')).mid(header.size());
                             return messageOf(readRuns(header + part.repeated(1025), "a"));
                         }});

        // Reading and both ways of saving must agree.
        const auto add = [this](const char *input, const char *phrase, const char *expected, void (*edit)(Recording &)) {
            Recording run = m_run;
            edit(run);
            m_limits.append({input, phrase, expected, [run] { return messageOf(readRuns(writeRuns({{run}}), "a")); }});
            m_limits.append({input, phrase, expected, [this, run] { return messageOf(saveRuns({{run}}, save("a", {}))); }});
            m_limits.append({input, phrase, expected, [run] { return messageOf(webPage({{run}})); }});
        };
        add("Run", "200 clients", "200 clients", [](Recording &run) { run.experiment.clients = 201; });
        add("Run", "200 clients", "200 clients", [](Recording &run) { run.events[2].client = 200; });
        add("Run", "200 workers or relays at a time", "200 workers", [](Recording &run) { run.experiment.workers = 201; });
        add("Run", "10,000 worker processes in all", "10000 worker", [](Recording &run) { run.events[2].worker = 10'001; });
        add("Design", "64 steps", "64 steps", [](Recording &run) { run.experiment.design.steps.fill(Step::InsertJob, 65); });
        const char *request = "Scope, request ID, payload", *length = "1,048,576 UTF-16 code units each";
        add(request, length, "1048576", [](Recording &run) { run.experiment.request.scope.fill('x', 1'048'577); });
        add(request, length, "1048576", [](Recording &run) { run.experiment.request.rid.fill('x', 1'048'577); });
        add(request, length, "1048576", [](Recording &run) { run.experiment.request.payload.fill('x', 1'048'577); });

        m_limits.append(
            {"Live traffic", "10,000 requests", "10000", [] { return retrylabRun(words("run traffic --requests 10001")).err; }});
        const auto addPage = [this](const char *phrase, const char *expected, int steps, int bytesEach) {
            m_limits.append({"Web page", phrase, expected, [steps, bytesEach] {
                                 const SavedRun slide{.recording = {}, .words = QString(bytesEach, 'x'), .name = "a"};
                                 return messageOf(webPage(QList<SavedRun>(steps, slide)));
                             }});
        };
        addPage("8 MB when writing", "8 MB", 3, 1'500'000); // The text version has each slide in both languages.
        addPage("20 MB of runs before compression (about 5,000 requests of the default traffic, or half as many with an outbox)",
                "20 MB", 14, 1'500'000);
        addPage("2 MB for one run that is not traffic", "2 MB", 1, 2'000'001);
        m_limits.append({"Web page", "16 MiB when reading", "16 MiB",
                         [this] { return messageOf(loadRuns(save("a.html", "<html>" + QByteArray(16 << 20, ' ')))); }});
    }

    void addLessonLimits()
    {
        const auto addFiles = [this](const char *input, const char *phrase, const char *expected, const QByteArray &json,
                                     const QByteArray &text) {
            m_limits.append({input, phrase, expected, [this, json, text] {
                                 save("lesson.json", json);
                                 save("en.md", "# T\n" + text);
                                 return messageOf(readLesson(m_folder->path()));
                             }});
        };
        const auto add = [&](const char *phrase, const char *expected, const QByteArray &fields) {
            addFiles("`lesson.json`", phrase, expected, R"({"format": 4, )" + fields + '}', {});
        };
        const auto run = [](const QByteArray &fields) -> QByteArray { return R"("runs": [{"id": "r", )" + fields + "}]"; };
        const auto question = [&run](const QByteArray &fields) -> QByteArray {
            return run(R"("design": "effect-first")") + R"(, "questions": [{"id": "q", )" + fields + "}]";
        };
        const QByteArray oneRun = run(R"("clients": 1)"), predict = R"("predict": "r.end.reply", )";
        const QByteArray attack = R"("break": "r", "wanted": "end.verdict = duplicate", "use": ["kill"], )";
        add("200 kB", "200 kB", QByteArray(200'000, ' '));
        add("16 runs", "16 entries", R"("runs": )" + listOf("{}", 17));
        add("30 questions", "30 entries", oneRun + R"(, "questions": )" + listOf("{}", 31));
        add("60 claims", "60 entries", oneRun + R"(, "claims": )" + listOf("0", 61));
        const char *perQuestion = "20 choices and 20 mistakes per question";
        add(perQuestion, "20 entries", question(predict + R"("offer": )" + listOf("0", 21)));
        add(perQuestion, "20 entries", question(predict + R"("mistakes": )" + listOf("0", 21)));
        const char *perRun = "10 follow-up actions, clients and workers per run";
        add(perRun, "10 entries", run(R"("then": )" + listOf("{}", 11)));
        add(perRun, "to 10", run(R"("clients": 11)"));
        add(perRun, "to 10", run(R"("workers": 11)"));
        add("10 requests per client", "to 10", run(R"("requestsEach": 11)"));
        add("20 `acts` or 3 `moves` per task", "to 20", question(attack + R"("acts": 21)"));
        add("20 `acts` or 3 `moves` per task", "to 3", question(R"("mend": "r", "moves": 4)"));
        add("20 `acts` or 3 `moves` per task", "limit of 3",
            question(R"("mend": "r", "moves": 3, "solution": )" + listOf(R"("insert-job")", 9)));
        for (const int length : {61, 201})
            add("IDs of 60 characters", "60 characters", R"("runs": [{"id": ")" + QByteArray(length, 'x') + R"("}])");
        add("1,000 characters in `play`", "1000 characters", question(attack + R"("play": ")" + QByteArray(1001, '1') + '"'));
        add("200 in other strings", "200 characters", run(R"("kill": ")" + QByteArray(201, 'x') + '"'));

        const QByteArray valid = R"({"format": 4, )" + oneRun + '}';
        addFiles("Lesson text", "200 kB", "200 kB", valid, QByteArray(200'000, 'x'));
        addFiles("Lesson text", "20 levels of nesting", "20 levels", valid, QByteArray(21, '>') + " x");
        addFiles("Lesson text", "1 million characters of generated HTML", "1000000", valid,
                 QByteArray("|a").repeated(100) + '\n' + QByteArray("|---").repeated(100) + QByteArray("\n|x").repeated(20'000));
        m_limits.append({"Lessons folder", "500 lessons (the rest are left out, with a message)", "first 500", [this] {
                             for (int i = 0; i < 501; ++i) {
                                 QDir(m_folder->path()).mkdir(QString::number(i));
                                 save(QString("%1/lesson.json").arg(i), {});
                             }
                             return readLessons(m_folder->path()).errors.value(0).text();
                         }});
    }

    void addHandInLimits()
    {
        const char *size = "20 MB, also for a PDF's decompressed attachment";
        m_limits.append({"Hand-in", size, "20 MB", [this] {
                             save("a.md", QByteArray(20'000'001, ' '));
                             return retrylabRun({"lessons", "collect", m_folder->path()}).err;
                         }});
        m_limits.append({"Hand-in", size, "20 MB", [] {
                             const QByteArray stream = qCompress("{\"" + QByteArray(20'000'000, ' '), 1).mid(4);
                             return messageOf(readHandIn("%PDF-1.4\nstream\n" + stream + "\nendstream\n", "a.pdf"));
                         }});
        const auto add = [this](const char *expected, const QByteArray &lessons) {
            const QByteArray json = R"({"at":"2026-01-31T12:00:00Z","format":"retrylab-hand-in","version":3,"lessons":)" +
                                    lessons + '}';
            m_limits.append(
                {"Hand-in", "otherwise as for progress", expected, [json] { return messageOf(readHandIn(json, "a.md")); }});
        };
        add("2000 lessons", listOf(R"({"lesson":"a","answers":[]})", 2001));
        const QByteArray answer = R"({"question":"q","right":true,"hints":0,"at":"2026-01-31T12:00:00Z")";
        add("100 answers", R"([{"lesson":"a","answers":)" + listOf(answer + '}', 101) + "}]");
        add("10000 characters",
            R"([{"lesson":"a","answers":[)" + answer + R"(,"answer":")" + QByteArray(10'001, 'x') + R"("}]}])");
        add("2000000 JSON values", listOf("0", 2'000'001));
    }
#endif

private Q_SLOTS:
    void initTestCase()
    {
        const Timeline ran = LabTest().run(LabTest::experiment());
        m_run = {ran.experiment(), {}, ran.events()};
        addDesignLimits();
        addRunLimits();
        addLessonLimits();
        addHandInLimits();
        m_limits.append({"Gradebook", "20 MB", "20 MB",
                         [this] { return messageOf(readGradebook(save("a.csv", QByteArray(20'000'001, ',')))); }});
        m_limits.append({"Worker protocol", "32 MiB per line", "32 MiB",
                         [] { return messageOf(protocol::decodeMessage(QByteArray((32 << 20) + 1, ' '))); }});
    }

    void manualAndCasesAgree()
    {
        const QStringList testedElsewhere{"Progress", "Class download", "Nested zip"};
        const QString manual = QString::fromUtf8(stored::read(RETRYLAB_SOURCE_DIR "/resources/docs/formats.md"));
        QSet<QString> documented, tested;
        for (const QString &line : manual.section("| Input | Limit |\n|---|---|\n", 1).section("\n\n", 0, 0).split('\n')) {
            const QString input = line.section('|', 1, 1).trimmed();
            for (const QString &phrase : testedElsewhere.contains(input) ? QStringList() : line.section('|', 2, 2).split(';'))
                documented << input + ": " + phrase.trimmed();
        }
        for (const Limit &limit : std::as_const(m_limits))
            tested << limit.input + ": " + limit.phrase;
        QCOMPARE((documented - tested).values().join('\n'), QString());
        QCOMPARE((tested - documented).values().join('\n'), QString());
    }

    void refusalNamesTheLimit_data()
    {
        QTest::addColumn<int>("index");
        for (int i = 0; i < m_limits.size(); ++i)
            QTest::addRow("%d %s: %s", i, qPrintable(m_limits[i].input), qPrintable(m_limits[i].phrase)) << i;
    }
    void refusalNamesTheLimit()
    {
        QFETCH(int, index);
        m_folder = std::make_unique<QTemporaryDir>();
        const QString message = m_limits[index].refusal().remove(m_folder->path()).remove(',');
        QVERIFY2(message.contains(m_limits[index].expected), qPrintable(message));
    }
};

RETRYLAB_TEST(TestDocumentedLimits)
#include "tst_documentedlimits.moc"

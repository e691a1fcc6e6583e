#include "classroom/grading/gradestore.h"
#include "classroom/grading/submissionreader.h"
#include "course/lessons/lessonreader.h"
#include "course/progress/handin.h"
#include "export/runfile/runjson.h"
#include "handlers/assignments/assignments.h"
#include "handlers/stages/sourcefile.h"
#include "model/design/designfile.h"
#include "storage/labfile/labfile.h"
#include "storage/services/outsidefile.h"
#include "support/platform/datafolder.h"
#include "support/released/comparison.h"
#include "support/released/releasedfiles.h"
#include "support/storedfiles.h"
#include "support/terminal.h"
#include "support/testprogram.h"
#include "support/tools.h"

#include <QDir>
#include <QDirIterator>
#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QtEndian>

#include <zlib.h>

#include <algorithm>
#include <array>
#include <memory>

using namespace retrylab;

/// What users stored opens whole. Expected values come from the raw file or are written here. tst_storedwork opens the formats
/// that only the window reads. See tests/data/released/README.md.
class TestStoredFormats : public QObject
{
    Q_OBJECT

    const QString m_files = RETRYLAB_SOURCE_DIR "/tests/data/released/files";
    std::unique_ptr<QTemporaryDir> m_scratch;

    void addRows(const QString &format) const { released::addStoredFileRows(m_files, format); }
    QString copyOf(const QString &path) const { return released::writableCopy(path, m_scratch->filePath("copy")); }

    /// The table in formats.md. The version is 0 for "none".
    static QMap<QString, int> documentedVersions()
    {
        const QString text = QString::fromUtf8(stored::read(RETRYLAB_SOURCE_DIR "/resources/docs/formats.md"));
        const QRegularExpression row(R"(^\| ([^|(]+?)(?: \([^|]*\))? \| (\d+|none) \|)", QRegularExpression::MultilineOption);
        QMap<QString, int> versions;
        for (const auto &match : row.globalMatch(text.section("\n## ", 0, 0)))
            versions[match.captured(1)] = match.captured(2).toInt();
        return versions;
    }

    template<typename T>
    static QString errorOf(const Result<T> &result)
    {
        return result ? QString() : result.error().text();
    }

    static int sqliteUserVersion(const QString &path) { return qFromBigEndian<int>(stored::read(path).mid(60, 4).constData()); }

    static QByteArray gunzipped(const QString &path)
    {
        QByteArray bytes;
        std::array<char, 4096> buffer{};
        gzFile file = gzopen(QFile::encodeName(path).constData(), "rb");
        for (int count = 0; (count = gzread(file, buffer.data(), buffer.size())) > 0;)
            bytes.append(buffer.data(), count);
        gzclose(file);
        return bytes;
    }

    static QStringList stepIdsOf(const QList<Step> &steps)
    {
        QStringList ids;
        for (const Step step : steps)
            ids << stepId(step);
        return ids;
    }

    /// Version 13 removed "countedClock" and "askAgain", and replaced "dropsFirstReply". See tst_runupgrade.
    static QJsonObject withFieldsOfVersion13(QJsonObject raw)
    {
        QJsonArray entries;
        for (const QJsonValue stored : raw.value("runs").toArray()) {
            QJsonObject entry = stored.toObject(), experiment = stored["experiment"].toObject();
            experiment.remove("countedClock");
            experiment.remove("askAgain");
            QJsonObject script = experiment.take("script").toObject();
            if (script.take("dropsFirstReply").toBool())
                experiment["losesReply"] = true;
            if (!script.isEmpty())
                experiment["script"] = script;
            if (entry.contains("experiment"))
                entry["experiment"] = experiment;
            entries << entry;
        }
        raw["runs"] = entries;
        return raw;
    }

    /// Saving the runs again must keep every stored value.
    static void compareRuns(const QList<SavedRun> &runs, const QJsonObject &raw)
    {
        const QJsonArray entries = raw["runs"].toArray();
        QVERIFY(!entries.isEmpty());
        qsizetype index = 0;
        for (const QJsonValue entry : entries) {
            QVERIFY(index < runs.size());
            const SavedRun &run = runs[index];
            const bool isCompared = entry["comparedWithNext"].toBool();
            QVERIFY(!isCompared || run.comparedRun);
            const Recording recording = isCompared ? run.comparedRun.value_or(Recording()) : run.recording;
            QCOMPARE(recording.events.size(), entry["events"].toArray().size());
            const Fault &fault = recording.experiment.fault;
            const bool canLoseReplies = fault.losesReply || fault.killLosesReply || recording.experiment.messages;
            QVERIFY(canLoseReplies || std::ranges::none_of(recording.events, &Event::lost));
            if (isCompared)
                continue;
            ++index;
            const QJsonValue texts = run.isText() ? entry["text"] : entry;
            QCOMPARE(run.name, texts["name"].toString());
            QCOMPARE(run.question, texts["question"].toString());
            QCOMPARE(run.answerTitle, texts["answerTitle"].toString());
            QCOMPARE(run.conclusion, texts["conclusion"].toString());
            QCOMPARE(run.words, texts["words"].toString());
            QCOMPARE(run.commitCut ? enumNames<CommitAction>.of(run.commitCut->after) : QString(),
                     texts["commit"]["after"].toString());
            if (!run.isText())
                QCOMPARE(stepIdsOf(recording.experiment.design.steps),
                         entry["experiment"]["design"]["steps"].toVariant().toStringList());
        }
        QCOMPARE(runs.size(), index);
        const QByteArray saved = runsToJson(runs, maxRunFileBytes).value_or(QByteArray());
        VERIFY_NONE(released::differences(withFieldsOfVersion13(raw), QJsonDocument::fromJson(saved).object()));
    }

    static QDateTime timeOf(const QJsonValue &text) { return QDateTime::fromString(text.toString(), Qt::ISODate); }

    /// Reads a progress file or a hand-in without the app's reader.
    static Progress rawProgress(const QJsonObject &raw)
    {
        Progress progress;
        for (const QJsonValue lesson : raw["lessons"].toArray()) {
            const QString id = lesson["lesson"].toString();
            progress.lessons[id] = {};
            for (const auto &[key, records] : {std::pair("answers", &progress.lessons), std::pair("first", &progress.first)}) {
                for (const QJsonValue one : lesson[key].toArray()) {
                    (*records)[id][one["question"].toString()] = {one["answer"].toString(), one["found"].toString(),
                                                                  one["right"].toBool(), one["hints"].toInt(), timeOf(one["at"])};
                }
            }
            for (const auto &[key, texts] : {std::pair("drafts", &progress.drafts), std::pair("written", &progress.written)}) {
                for (const QJsonValue one : lesson[key].toArray())
                    (*texts)[id][one["question"].toString()] = {one["text"].toString(), one["hints"].toInt(), timeOf(one["at"])};
            }
            for (const QJsonValue one : lesson["activity"].toArray()) {
                progress.activity[id][one["question"].toString()] = {one["attempts"].toInt(), one["hints"].toInt(),
                                                                     one["viewedSolution"].toBool()};
            }
        }
        for (const QString &key : raw.keys().filter("handler")) {
            progress.handlers[key.section('-', -1)] = {raw[key]["code"].toString(), raw[key]["stages"].toVariant().toStringList(),
                                                       timeOf(raw[key]["tested"])};
            for (const QJsonValue one : raw[key]["warnings"].toArray()) {
                progress.handlers[key.section('-', -1)].warnings[one["stage"].toString()]
                    << warningWithId(one["warning"].toString()).value_or(ProgramWarning());
            }
        }
        return progress;
    }

    static Submission gradedSubmission()
    {
        return {.student = "Ann Lee",
                .files = {{"submit.py", "print(\"NEW 1\")\n"}},
                .id = "1001",
                .platform = LearningPlatform::Canvas};
    }

    /// A Moodle download with partial credit, a warning and conflicting reviews.
    static void compareClientGrades(const QString &path)
    {
        using Status = CheckResult::Status;
        const auto download = readSubmissions(path + "/download", {}, clientAssignment());
        QVERIFY(download && download->submissions.size() == 1);
        const Submission &ann = download->submissions[0];
        const GradeStore store(clientAssignment(), path);
        QVERIFY(store.readReview(ann) == (Review{{0.9, "둘째 창"}, {{0.5, "First window"}}}));
        Submission group = ann; // It has the same number and files, so its folder's name also depends on its own name.
        group.student = group.platformName = "Team A";
        QVERIFY(store.readReview(group) == (Review{{0.25, "Group"}, {{0.9, "둘째 창"}}}));

        QVERIFY(store.readResult(ann));
        const GradeStore::TestResult result = store.readResult(ann).value_or(GradeStore::TestResult());
        QVERIFY(result.settings == (GradingSettings{.isStrict = true, .givesPartialCredit = true}));
        QCOMPARE(result.time, timeOf("2027-01-04T06:30:57.665Z"));
        const GradeRecord &record = result.record;
        QVERIFY(record.testStatus == Grade::Status::Graded && record.stages == QList{Status::Failed});
        QVERIFY(record.rules == (QList{Status::Passed, Status::Failed, Status::Passed, Status::Passed}));
        QCOMPARE(record.warningCounts, (QList{0, 0, 0, 1}));
        QCOMPARE(record.testScore(), 0.75);
        QCOMPARE(record.checkerRevision, 0);
        QCOMPARE(record.note, "Check “rejection” failed: needless call. Warning: no jitter.");
        QCOMPARE(record.sections.size(), 3);
        QCOMPARE(record.sections[1].heading, "△ Warnings");
        QCOMPARE(record.code, ann.files.value(0).data);
    }

    /// The data folder has one file and one earlier version for each assignment except the handler.
    static void compareAssignmentCode()
    {
        for (const QString id : {"repair", "outbox", "payment", "client"}) {
            const Assignment &assignment = assignmentWithId(id);
            const SourceFile file = SourceFile::ofCourse(assignment);
            const auto synced = file.sync({}, {});
            QVERIFY(synced);
            QCOMPARE(synced->text, "# " + id + '\n');
            const QList<SourceVersion> versions = file.versions.list();
            QCOMPARE(versions.size(), 1);
            QVERIFY(versions[0].kind == SourceVersion::Kind::Passed && versions[0].stage == assignment.stages().constLast());
            QCOMPARE(QString::fromUtf8(versions[0].bytes), "# earlier " + id + '\n');
        }
    }

private Q_SLOTS:
    void init() { m_scratch = std::make_unique<QTemporaryDir>(); }

    void everyVersionHasAFile()
    {
        const QMap<QString, int> versions = documentedVersions();
        QSet<std::pair<QString, int>> present;
        for (const released::StoredFile &file : released::storedFiles(m_files)) {
            QVERIFY2(QFileInfo::exists(file.path) && !file.source.isEmpty(), qPrintable(file.path));
            QVERIFY2(file.version <= versions.value(file.format, -1), qPrintable(file.path));
            present.insert({file.format, file.version});
        }
        QVERIFY(!versions.isEmpty());
        for (const auto &[format, current] : versions.asKeyValueRange()) {
            for (int version = std::min(1, current); version <= current; ++version)
                QVERIFY2(present.contains({format, version}), qPrintable(format + ' ' + QString::number(version)));
        }
    }

    void documentedVersionsAreCurrent()
    {
        const QMap<QString, int> versions = documentedVersions();
        QCOMPARE(versions["Lab file"], int(LabFile::formatVersion));
        QCOMPARE(versions["Services file"], int(OutsideFile::mark.formatVersion));
        QCOMPARE(versions["Design"], designFileVersion);
        QCOMPARE(versions["Run file"], runFileVersion);
        QCOMPARE(versions["Web page"], runFileVersion);
        QCOMPARE(versions["Lesson"], kLessonFormat);
        QCOMPARE(versions["Progress"], kProgressFormat);

        QJsonObject handIn = released::readObject(RETRYLAB_SOURCE_DIR "/tests/data/hand-in-version-1.json");
        for (const int ahead : {0, 1}) {
            handIn["version"] = versions["Hand-in"] + ahead;
            QCOMPARE(bool(HandIn::fromJson(QJsonDocument(handIn).toJson(), "hand-in")), ahead == 0);
        }
        const GradeStore store(handlerAssignment(), m_scratch->path());
        QVERIFY(store.changeReview(gradedSubmission(), {{}, {1, "Comment"}}) && store.writeResult(gradedSubmission(), {}, {}));
        for (const char *name : {"*-result.json", "*-edit.json"}) {
            QDirIterator files(m_scratch->path(), {name}, QDir::Files, QDirIterator::Subdirectories);
            QVERIFY(files.hasNext());
            QCOMPARE(released::readObject(files.next()).value("version").toInt(), versions["Grades"]);
        }
    }

    void labFiles_data() { addRows("Lab file"); }
    void labFiles()
    {
        QFETCH(QString, path);
        QFETCH(int, version);
        QCOMPARE(sqliteUserVersion(path), version);
        Tables expected{
            .jobs = {{1, "report"}, {2, "보고서"}},
            .records = {{1, "reader-1", "request-7", "report", 1, 10},
                        {2, "reader-2", "request-8", "보고서", version == 1 ? std::optional<qint64>(2) : std::nullopt, 20}},
            .outbox = {},
            .counts = {2, 2},
            .damage = {}};
        if (version >= 3)
            expected.outbox = {{1, "reader-1", "done", 30}, {2, "reader-2", "완료", std::nullopt}};
        if (version >= 4)
            expected.jobs = {{1, "report", "reader-1", "request-7"}, {2, "보고서", "reader-2", "request-8"}};
        const bool isOfARun = path.endsWith("-1.3.sqlite");
        if (isOfARun)
            expected = {{{1, "report"}}, {{1, "reader-1", "request-7", "report", 1, 0}}, {}, {1, 1}, 0, {}};
        expected.messages = expected.outbox.size();

        const QString copy = copyOf(path);
        const auto file = LabFile::open(copy, {});
        QVERIFY(file);
        const auto opened = (*file)->read(10);
        QVERIFY(opened && *opened == expected);
        QVERIFY((*file)->setKeys({true, version >= 4 && !isOfARun})); // This migrates the file.
        const auto migrated = (*file)->read(10);
        QVERIFY(migrated && *migrated == expected);
        QCOMPARE(sqliteUserVersion(copy), int(LabFile::formatVersion));
    }

    void servicesFiles_data() { addRows("Services file"); }
    void servicesFiles()
    {
        QFETCH(QString, path);
        QFETCH(int, version);
        QCOMPARE(sqliteUserVersion(path), version);
        OutsideTables expected{{{1, "1", "reader-1", "보고서"}}, {{1, "key-1", "request-7", false}, {2, "", "request-8", true}}};
        if (version >= 2)
            expected.numbers = {{1, "request-7", 1}};
        if (path.endsWith("-1.3.sqlite"))
            expected = {{}, {{1, "reader-1:request-7", "reader-1:request-7", false}}};
        const auto file = OutsideFile::open(copyOf(path));
        QVERIFY(file);
        const auto rows = (*file)->look();
        QVERIFY(rows && rows->added == expected);
        const auto payload = (*file)->payloadOfCharge(1);
        QVERIFY(payload);
        QCOMPARE(payload->value_or("none"), version >= 3 ? "report" : "none");
        const auto retry = (*file)->charge(expected.charges[0].key, expected.charges[0].reference, "report");
        QVERIFY(retry && retry->known);
    }

    void designs_data() { addRows("Design"); }
    void designs()
    {
        QFETCH(QString, path);
        QFETCH(int, version);
        const QJsonObject raw = released::readObject(path);
        QCOMPARE(raw["version"].toInt(), version);
        const auto design = loadDesign(path);
        QCOMPARE(errorOf(design), "");
        QCOMPARE(design->title(), raw["title"].toString());
        QCOMPARE(stepIdsOf(design->steps), raw["steps"].toVariant().toStringList());
        QCOMPARE(stepIdsOf(design->relay), raw["relay"].toVariant().toStringList());
        VERIFY_NONE(released::differences(raw, QJsonDocument::fromJson(writeDesign(*design)).object(), {{"version"}}));
    }

    void runFiles_data() { addRows("Run file"); }
    void runFiles()
    {
        QFETCH(QString, path);
        QFETCH(int, version);
        const QByteArray bytes = stored::read(path);
        QVERIFY(bytes.startsWith("retrylab-runs " + QByteArray::number(version) + '\n'));
        const auto runs = loadRuns(path);
        QCOMPARE(errorOf(runs), "");
        compareRuns(*runs, stored::unpackRuns(bytes));
    }

    void webPages_data() { addRows("Web page"); }
    void webPages()
    {
        QFETCH(QString, path);
        QFETCH(int, version);
        const QByteArray page = gunzipped(path);
        const QString start = QString("id=\"retrylab-runs-%1\">").arg(version);
        const QByteArray data = QString::fromUtf8(page).section(start, 1).section("</script>", 0, 0).toUtf8();
        const auto runs = loadRuns(stored::write(m_scratch->filePath("page.html"), page));
        QCOMPARE(errorOf(runs), "");
        compareRuns(*runs, data.startsWith('"') ? stored::unpackRuns('\n' + QByteArray::fromBase64(data))
                                                : QJsonDocument::fromJson(data).object());
    }

    void lessons_data() { addRows("Lesson"); }
    void lessons()
    {
        QFETCH(QString, path);
        QFETCH(int, version);
        const QJsonObject raw = released::readObject(path + "/lesson.json");
        QCOMPARE(raw["format"].toInt(), version);
        const auto lesson = readLesson(path);
        QCOMPARE(errorOf(lesson), "");
        QCOMPARE(lesson->level, raw["level"].toInt());
        QCOMPARE(lesson->picture.has_value(), raw.contains("picture"));
        QCOMPARE(lesson->summaryRun, raw["summaryRun"].toString());
        QCOMPARE(lesson->claims.size(), raw["claims"].toArray().size());
        for (const QJsonValue run : raw["runs"].toArray())
            QVERIFY(lesson->run(run["id"].toString()));
        QCOMPARE(lesson->questions.size(), raw["questions"].toArray().size());
        for (qsizetype i = 0; i < lesson->questions.size(); ++i) {
            const Question &question = lesson->questions[i];
            const QJsonValue written = raw["questions"][i];
            QCOMPARE(question.id, written["id"].toString());
            QCOMPARE(question.mistakes.size(), written["mistakes"].toArray().size());
            QCOMPARE(question.offer.size() + question.task.offered.size(), written["offer"].toArray().size());
            QCOMPARE(question.task.play.size(), written["play"].toString().split(' ', Qt::SkipEmptyParts).size());
            QCOMPARE(question.task.duplicates, written["duplicate"].toBool(true));
            QCOMPARE(question.task.solution.experiment.design.leaseSeconds, written["leaseSeconds"].toInt());
        }
        for (const QFileInfo &file : QDir(path).entryInfoList({"*.md"})) {
            const Prose prose = lesson->prose.value(file.baseName());
            const QString read = prose.title + '\n' + prose.parts().join('\n');
            for (const QString &line : QString::fromUtf8(stored::read(file.filePath())).split('\n')) {
                if (!line.startsWith("##"))
                    QVERIFY2(read.contains(line.mid(line.startsWith("# ") ? 2 : 0).trimmed()), qPrintable(line));
            }
        }
    }

    /// The runs must still bear out the lesson's text. Searching all repairs of the lesson with a lease takes long.
    void lessonsPassTheirChecks_data()
    {
        QTest::addColumn<QString>("path");
        Sample sample = Sample::allBut({"v5"});
        for (const released::StoredFile &file : released::storedFiles(m_files)) {
            if (file.format == "Lesson")
                sample.newRow(QFileInfo(file.path).fileName()) << file.path;
        }
    }
    EXHAUSTIVE void lessonsPassTheirChecks()
    {
        QFETCH(QString, path);
        const Ended checked = retrylabRun({"lessons", "check", path});
        QVERIFY2(checked.code == 0, qPrintable(checked.err));
    }

    void progressFiles_data() { addRows("Progress"); }
    void progressFiles()
    {
        QFETCH(QString, path);
        QFETCH(int, version);
        const QJsonObject raw = released::readObject(path);
        QCOMPARE(raw["format"].toInt(), version);
        const QString copy = copyOf(path);
        const auto progress = Progress::load(copy);
        QCOMPARE(errorOf(progress), "");
        QVERIFY(!progress->isEmpty());
        QVERIFY(*progress == rawProgress(raw));
        QVERIFY(progress->save(copy));
        VERIFY_NONE(released::differences(raw, released::readObject(copy), {{"format"}}));
    }

    void handIns_data() { addRows("Hand-in"); }
    void handIns()
    {
        QFETCH(QString, path);
        QFETCH(int, version);
        const QByteArray bytes = stored::read(path);
        const QString data = QRegularExpression(R"((?s)\{"at":.*"version":\d+\})").match(QString::fromUtf8(bytes)).captured();
        const QJsonObject raw = QJsonDocument::fromJson(data.toUtf8()).object();
        QCOMPARE(raw["version"].toInt(), version);
        const auto handIn = readHandIn(bytes, path);
        QCOMPARE(errorOf(handIn), "");
        QVERIFY(handIn->isAsWritten);
        QCOMPARE(handIn->name, raw["name"].toString());
        QCOMPARE(handIn->at, timeOf(raw["at"]));
        QVERIFY(handIn->progress == rawProgress(raw));
        for (const QJsonValue lesson : raw["lessons"].toArray())
            QCOMPARE(handIn->promotedLessons.contains(lesson["lesson"].toString()), lesson["core"].toBool());
        VERIFY_NONE(released::differences(raw, QJsonDocument::fromJson(handIn->toJson()).object(), {{"version", "sum"}}));
        QCOMPARE(*HandIn::fromJson(handIn->toJson(), path), *handIn);
    }

    /// The folder names are hashes, so this also checks that the grades are still found.
    void grades_data() { addRows("Grades"); }
    void grades()
    {
        QFETCH(QString, path);
        if (path.endsWith("-1.2"))
            return compareClientGrades(path);
        QFETCH(int, version);
        using Status = CheckResult::Status;
        const GradeStore store(handlerAssignment(), path);
        QVERIFY(store.readReview(gradedSubmission()) == (Review{{2.5, "잘했어요. Use one COMMIT."}}));
        QVERIFY(store.readResult(gradedSubmission()));
        const GradeStore::TestResult result = store.readResult(gradedSubmission()).value_or(GradeStore::TestResult());
        QVERIFY(result.settings == (GradingSettings{"python3 {}", "true", "submit.py", true, false}));
        QVERIFY(result.time.isValid());
        const GradeRecord &record = result.record;
        QVERIFY(record.testStatus == Grade::Status::Graded && record.isAtRisk);
        QVERIFY(record.stages == (QList{Status::Passed, Status::Passed, Status::Failed, Status::NotRun, Status::NotRun}));
        QCOMPARE(record.note, "A crash duplicates the job.");
        QCOMPARE(record.sections.size(), 1);
        QCOMPARE(record.sections[0].heading, "Crash");
        QCOMPARE(record.sections[0].text, "Two jobs remain.");
        QCOMPARE(record.code, "print(\"NEW 1\")\n");
        QCOMPARE(record.failureLines, QList{1});
        QCOMPARE(record.checkerRevision, version < 3 ? 0 : 1);
    }

    void studentsCode_data() { addRows("Student's code"); }
    void studentsCode()
    {
        QFETCH(QString, path);
        const auto restore = withVariables({{"XDG_DATA_HOME", m_scratch->path()}});
        released::writableCopy(path, dataFolder());
        if (path.endsWith("-1.2"))
            return compareAssignmentCode();
        const SourceFile file = SourceFile::ofCourse();
        const auto synced = file.sync({}, {});
        QVERIFY(synced);
        QCOMPARE(synced->text, "# 처리기\nfourth = 4\n");
        QCOMPARE(stored::read(file.path), stored::read(path + "/submit.py"));

        using Kind = SourceVersion::Kind;
        const QList<SourceVersion> versions = file.versions.list();
        QCOMPARE(versions.size(), 3);
        QVERIFY(versions[0].kind == Kind::Replaced && versions[0].bytes == "\xef\xbb\xbfthird = 3\r\n");
        QVERIFY(versions[1].kind == Kind::Failed && versions[1].stage == ProgramStage::Crash &&
                versions[1].bytes == "second = 2\n");
        QVERIFY(versions[2].kind == Kind::Passed && versions[2].stage == ProgramStage::Replay &&
                versions[2].bytes == "first = 1\n");
    }
};

RETRYLAB_TEST(TestStoredFormats)
#include "tst_storedformats.moc"

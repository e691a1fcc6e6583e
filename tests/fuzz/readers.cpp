#include "fuzz/readers.h"

#include "classroom/results/classsheets.h"
#include "course/lessons/lessonreader.h"
#include "course/lessons/markdown.h"
#include "course/progress/progress.h"
#include "course/progress/report.h"
#include "export/codegen/savedprogram.h"
#include "export/runfile/runfile.h"
#include "export/webpage/webpage.h"
#include "fuzz/corpus.h"
#include "fuzz/mutation.h"
#include "model/design/designfile.h"
#include "trace/runalignment.h"
#include "narration/headline.h"
#include "narration/why.h"
#include "simulation/engine/replayer.h"
#include "simulation/lab/lab.h"
#include "storage/labfile/observer.h"
#include "storage/services/outsidefile.h"
#include "support/generator.h"
#include "support/labtest.h"
#include "support/limitedeventloop.h"
#include "support/storedfiles.h"
#include "support/theory.h"
#include "support/zipwriter.h"
#include "trace/runtracebuilder.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QJsonDocument>
#include <QSqlQuery>
#include <QTemporaryDir>

#include <cstdio>
#include <cstdlib>

namespace retrylab {

void demand(bool holds, const char *what, const QByteArray &input)
{
    if (holds)
        return;
    std::fprintf(stderr, "%s\n%s\n", what, input.left(4000).constData());
    std::abort();
}

namespace {

/// A complaint is a sentence that can be shown.
void demandSentence(const Error &error, const QByteArray &input)
{
    const QString text = error.text();
    demand(!text.isEmpty() && text.size() < 2000, "a refusal without a word, or with too many", input);
}

/// Half of them wrong in their values, half in their syntax.
QByteArray mutatedJson(const QByteArray &json, Chance &chance)
{
    return chance.below(2) ? QJsonDocument(mutated(QJsonDocument::fromJson(json).object(), chance)).toJson(QJsonDocument::Compact)
                           : mutated(json, chance);
}

// ---- the worker's protocol ----

QList<QByteArray> protocolLines()
{
    using namespace protocol;
    StepDone done;
    done.step = 3;
    done.job = done.record = done.recordResult = done.message = 1;
    done.called = CallAnswer{1, true, "late", true};
    done.ops = {FileOp{}};
    const Request request{"reader-1", "request-7", "report"};
    QList<QByteArray> lines;
    for (const Design &design : builtInDesigns())
        lines << encode(Handle{design, request, 7, 0, !design.relay.isEmpty()});
    for (const Command &command : QList<Command>{Open{"lab.sqlite", {}}, Go{3, 4}, GiveUp{}, Close{}, CallAnswer{1, true, "x", true},
                                                 OpenOutside{"x", true}, Serve{{1, Call::Kind::Mail, "1", "a", "b"}}, Refund{3}})
        lines << encode(command);
    for (const Message &message : QList<Message>{Hello{42, "3", "9"}, Opened{}, Closed{}, At{5}, At{4, 11, FileOp{}}, Blocked{0}, done,
                                                 Answer{{ReplyKind::InProgress, 1, "x", 15}}, Trouble{{ErrorCode::DiskFull, "a", "b"}},
                                                 Call{4, Call::Kind::Charge, "1", "a", "b"}, Served{3, true}})
        lines << encode(message);
    return lines;
}

void readProtocol(Chance &chance)
{
    using namespace protocol;
    static const QList<QByteArray> lines = protocolLines();
    const QByteArray line = mutatedJson(chance.oneOf(lines).chopped(1), chance);
    if (const auto command = decodeCommand(line)) {
        const auto again = decodeCommand(encode(*command).chopped(1));
        demand(again && *again == *command, "a command that is not what it was", line);
    } else {
        demandSentence(command.error(), line);
    }
    if (const auto message = decodeMessage(line)) {
        const auto again = decodeMessage(encode(*message).chopped(1));
        demand(again && *again == *message, "a message that is not what it was", line);
    } else {
        demandSentence(message.error(), line);
    }
}

// ---- designs and lessons ----

void readDesignFile(Chance &chance)
{
    static const Corpus designs = [] {
        QList<QByteArray> written;
        for (const Design &design : builtInDesigns())
            written << writeDesign(design);
        for (quint32 seed = 0; seed < 20; ++seed)
            written << writeDesign(Generator(seed).design());
        return Corpus(written);
    }();
    const QByteArray bytes = designs.variant(chance);
    const auto design = readDesign(bytes);
    if (!design) {
        demandSentence(design.error(), bytes);
        for (QChar c : design.error().text())
            demand(c.isPrint(), "a complaint that cannot be shown", bytes);
        return;
    }
    demand(!problemOfTitle(design->ownTitle), "a title that cannot be shown", bytes);
    if (!problemOf(*design) && chance.below(8) == 0) {
        Experiment experiment;
        experiment.design = *design;
        const Case one = chance.oneOf(killPointCases(experiment));
        demand(!one.label().isEmpty(), "a kill point without a label", bytes);
        for (const CodeLanguage language : codeLanguages)
            (void)savedProgram(one.experiment, language);
    }
    design->commitGroups();
    const auto back = readDesign(writeDesign(*design));
    demand(back && *back == *design, "a design that is not what it was", bytes);
}

/// Has every kind of record for every question.
Progress sampleProgress(const QList<Lesson> &lessons)
{
    const QDateTime at = QDateTime::fromSecsSinceEpoch(1'000'000'000).toUTC();
    Progress progress;
    for (const Lesson &lesson : lessons) {
        for (const Question &question : lesson.questions) {
            const bool isWritten = question.kind == Question::Kind::Explain;
            const QString answer = question.mistakes.isEmpty() ? "1" : question.mistakes[0].answer;
            progress.note(lesson.id, question.id, {answer, isWritten ? "" : "2", question.isTask(), 1, at});
            (isWritten ? progress.written : progress.drafts)[lesson.id][question.id] = {"revised", 2, at};
        }
    }
    progress.first = progress.lessons;
    return progress;
}

HandIn sampleHandIn(const QList<Lesson> &lessons)
{
    return handInOf(lessons, sampleProgress(lessons), "Ada", QDateTime::fromSecsSinceEpoch(1'000'000'100));
}

/// Makes the learner's reports and the teacher's tables.
void useHandIn(const QList<Lesson> &lessons, const HandIn &handIn, const QByteArray &input)
{
    demand(!reportHtml(lessons, handIn).isEmpty() && !reportMarkdown(lessons, handIn).isEmpty(), "an empty report", input);
    Classroom classroom;
    classroom.learners.append({handIn.name, "file", handIn});
    QString text;
    QTextStream out(&text);
    for (const auto sheetOf : {questionsSheet, learnersSheet, answersSheet})
        print(sheetOf(classroom, lessons), Format::Table, out);
}

const QList<Lesson> &shippedLessons()
{
    static const QList<Lesson> lessons = readLessons(builtInLessons()).lessons;
    return lessons;
}

Corpus corpusByLesson(const std::function<QByteArray(const Lesson &)> &documentOf)
{
    QList<QByteArray> documents;
    for (const Lesson &lesson : shippedLessons())
        documents << documentOf(lesson);
    return Corpus(documents);
}

void readLessonFiles(Chance &chance)
{
    struct Files { QString folder; QByteArray json, prose; };
    static const QList<Files> lessons = [] {
        QList<Files> all;
        for (const QString &name : QDir(builtInLessons()).entryList(QDir::Dirs)) {
            const QString folder = builtInLessons() + u'/' + name;
            all.append({folder, stored::read(folder + "/lesson.json"), stored::read(folder + "/en.md")});
        }
        return all;
    }();
    static const Corpus corpus = [] {
        QList<QByteArray> all;
        for (const Files &lesson : lessons)
            all << lesson.json;
        return Corpus(all);
    }();
    const qsizetype chosen = chance.below(lessons.size());
    Files files = lessons[chosen];
    QByteArray &bytes = chance.below(2) ? files.json : files.prose;
    bytes = &bytes == &files.json ? corpus.variantOf(chosen, chance) : mutated(bytes, chance);
    const auto lesson = lessonFromTexts(files.folder, files.json, {{"en", QString::fromUtf8(files.prose)}});
    if (!lesson)
        return demandSentence(lesson.error(), bytes);
    for (const QString &part : lesson->proseIn("en").parts()) // Then it must be fit to be shown.
        demand(!toHtml(part).contains("<img"), "markup from a lesson", bytes);
    for (const LessonRun &run : lesson->runs)
        demand(!run.title().isEmpty(), "a run without a title", bytes);
    useHandIn({*lesson}, sampleHandIn({*lesson}), bytes);
}

void readProgress(Chance &chance)
{
    static const Corpus corpus = corpusByLesson([](const Lesson &lesson) { return sampleProgress({lesson}).toJson(); });
    const QByteArray bytes = corpus.variant(chance);
    const auto read = Progress::fromJson(bytes, "p.json");
    if (!read)
        return demandSentence(read.error(), bytes);
    const auto again = Progress::fromJson(read->toJson(), "p.json");
    demand(again && *again == *read, "answers that are not what they were", bytes);
    useHandIn(shippedLessons(), handInOf(shippedLessons(), *read, {}, QDateTime::currentDateTime()), bytes);
}

/// Whoever collects a class opens what anybody has sent.
void readHandIns(Chance &chance)
{
    static const QList<Lesson> lessons = readLessons(builtInLessons()).lessons.mid(0, 1);
    static const QList<QByteArray> files = [] {
        Progress progress;
        progress.note(lessons[0].id, "first", {"1,1", "1,1", true, 0, QDateTime::fromSecsSinceEpoch(1'000'000'000).toUTC()});
        const HandIn handIn = handInOf(lessons, progress, "Ada", QDateTime::fromSecsSinceEpoch(1'000'000'100));
        const QByteArray attached = qCompress(handIn.toJson()).mid(4);
        return QList<QByteArray>{reportHtml(lessons, handIn).toUtf8(), reportMarkdown(lessons, handIn).toUtf8(),
                                 "%PDF-1.4\n7 0 obj\n<<\n/Filter /FlateDecode\n>>\nstream\n" + attached + "\nendstream\nendobj\n8 0 obj\n<<\n/F ("
                                     + kHandInAttachment + ")\n/EF <</F 7 0 R>>\n>>\nendobj\n"};
    }();
    const QByteArray &whole = chance.oneOf(files);
    demand(bool(readHandIn(whole, "h")), "a hand-in that cannot be read", whole);
    static const Corpus corpus = corpusByLesson([](const Lesson &lesson) { return sampleHandIn({lesson}).toJson(); });
    const QByteArray bytes = chance.below(2) ? mutated(whole, chance) : corpus.variant(chance);
    const auto read = readHandIn(bytes, "h");
    if (!read)
        return demandSentence(read.error(), bytes);
    useHandIn(shippedLessons(), *read, bytes);
    const auto again = readHandIn(read->toJson(), "h");
    demand(again && again->progress == read->progress, "answers that are not what they were", bytes);
}

void readClassDownload(Chance &chance)
{
    static const QByteArray handIn = sampleHandIn(shippedLessons().mid(0, 1)).toJson();
    const ZipStyle style{chance.below(2) == 0, int(chance.below(ZipStyle::AllZip64Fields + 1)),
                         ZipStyle::Descriptor(chance.below(3)), chance.below(2) == 0};
    const QByteArray bytes = mutated(zipOf({{"ada_1_2_\xb1\xe8", handIn},
                                            {"Ben_3_assignsubmission_file/a.zip", zipOf({{"a", handIn}}, style)},
                                            {"Lab_cho_attempt_2026-10-01-10-00-00.txt", "Name: Cho (cho)"}},
                                           style),
                                     chance);
    const QTemporaryDir folder;
    const QString path = folder.filePath("class.zip");
    stored::write(path, bytes);
    if (const auto classroom = readClassroom(path, {}); !classroom)
        demandSentence(classroom.error(), bytes);
    else
        demand(classroom->learners.size() + classroom->notes.size() >= classroom->files, "a file that is not accounted for", bytes);
}

// ---- kept runs ----

/// Whatever is taken for a run can be shown at every moment.
void readRunFile(Chance &chance)
{
    static const QList<Recording> samples = stored::sampleRuns();
    static const Corpus corpus = [] {
        QList<QByteArray> all;
        for (const Recording &run : samples)
            all << QJsonDocument(stored::unpackRuns(writeRuns({{run, "words"}}))).toJson();
        return Corpus(all);
    }();
    const QByteArray json = corpus.variant(chance);
    const QByteArray file = chance.below(4) ? stored::packRuns(json) : R"(<script type="application/json" id="retrylab-runs-1">)" + json + "</script>";
    const auto runs = readRuns(chance.below(10) ? file : mutated(file, chance), "r");
    if (!runs)
        return demandSentence(runs.error(), json);
    demand(bool(webPage(*runs)), "no web page", json); // Describes and explains every moment.
    for (const SavedRun &run : *runs) {
        Moment moment(run.recording.experiment);
        for (const Event &event : run.recording.events) {
            moment.apply(event);
            demand(!headlineOf(moment).text.isEmpty() && !explain(moment).paragraphs.contains(QString()), "nothing to say", json);
        }
        const RunAlignment clock(run.recording, chance.oneOf(samples));
        clock.sentenceIn(clock.columnCount());
        Replayer::problemOf(run.recording, run.recording.events.size());
        demand(!labelOf(run.recording).isEmpty(), "a run without a name", json);
    }
    const auto again = readRuns(writeRuns(*runs), "r");
    demand(again && writeRuns(*again) == writeRuns(*runs), "runs that are not what they were", json);
}

// ---- lab files ----

/// In each journal mode and each format there has been, with a few rows.
QList<QByteArray> labFiles()
{
    const QTemporaryDir folder;
    QList<QByteArray> files;
    for (bool recordKey : {true, false}) {
        for (Journal journal : {Journal::Delete, Journal::Wal}) {
            const QString path = folder.filePath(QString::number(files.size()));
            (void)LabFile::create(path, recordKey, LabFile::Care::Scratch);
            {
                const auto file = LabFile::open(path, {journal, Synchronous::Off});
                demand(bool(file), "no lab file to begin with");
                QSqlQuery query((*file)->database());
                for (const char *sql : {"INSERT INTO jobs(payload) VALUES('a'), ('b'), (hex(zeroblob(3000)))",
                                        "INSERT INTO requests VALUES('s', 'r', 'a', 1, 0), ('s', 'r2', 'b', NULL, 5)",
                                        "INSERT INTO outbox VALUES(1, 's', 'a', NULL), (2, 's', 'b', 5)"})
                    demand(query.exec(QString::fromLatin1(sql)), sql);
            }
            files << stored::read(path);
        }
    }
    return files;
}

void readLabFile(Chance &chance)
{
    static const QList<QByteArray> files = labFiles();
    static const QTemporaryDir folder;
    const QString path = folder.filePath("lab.sqlite");
    const QByteArray bytes = mutatedDatabase(chance.oneOf(files), chance);
    for (int i = 0; i < DiskFiles::count; ++i)
        QFile::remove(path + DiskFiles::suffix(i));
    {
        QFile file(path);
        demand(file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size(), "no place to write");
    }
    LabFile::journalOf(path);
    auto file = LabFile::open(path, {chance.below(2) ? Journal::Delete : Journal::Wal, Synchronous::Off, 0});
    if (!file)
        return demandSentence(file.error(), path.toUtf8());
    Observer observer(std::move(*file));
    LabFile &lab = observer.file();
    const auto check = [&path](const auto &result) {
        if (!result)
            demandSentence(result.error(), path.toUtf8());
    };
    check(observer.look());
    check(lab.isIntact());
    check(lab.setKeys(chance.below(2) == 0));
    check(lab.deleteRecords(3));
    check(observer.look());
    check(lab.reset(true));
    observer.mistrustAfterKill();
    check(observer.look());
}

/// Valid SQLite files whose schema or values another program has changed.
void readEditedDatabases(Chance &chance)
{
    static const QList<QByteArray> files = labFiles();
    const QTemporaryDir folder;
    const QString path = folder.filePath("edited.sqlite");
    const bool isLab = chance.below(2) == 0;
    if (isLab) {
        stored::write(path, chance.oneOf(files));
    } else {
        const auto made = OutsideFile::open(path);
        demand(made && (*made)->send({0, "1", "a", "b"}) && (*made)->charge("k", "r") && (*made)->keep("k", 1), "no services file");
    }
    const QByteArray edits = editDatabase(path, chance);
    const auto check = [&edits](const auto &result) {
        if (!result)
            demandSentence(result.error(), edits);
        return bool(result);
    };
    if (isLab) {
        // A run without clients is how the window opens a lab file.
        Experiment experiment = LabTest::experiment();
        experiment.clients = 0;
        experiment.emptyFirst = false;
        WorkerPool pool(WorkerPool::defaultProgram(), 0, false);
        Run run(experiment, path, pool);
        run.start();
        demand(!headlineOf(run.timeline().latest()).text.isEmpty() && !explain(run.timeline().latest()).paragraphs.contains(QString()), "nothing to say", edits);
    } else if (const auto services = OutsideFile::open(path); check(services)) {
        check((*services)->look());
        check((*services)->charge("k", "r"));
        check((*services)->refund(1));
        check((*services)->look());
    }
}

// ---- a worker out of its mind, before a real run ----

void runWithUnrulyWorkers(Chance &chance)
{
    const QTemporaryDir folder;
    const QString path = folder.filePath("lab.sqlite");
    Experiment experiment;
    experiment.design = chance.oneOf(builtInDesigns());
    experiment.clients = 1 + int(chance.below(3));
    experiment.policy.timeoutMs = 50;
    if (chance.below(2))
        experiment.fault.place = FaultPlace::beforeStep(int(chance.below(experiment.design.killPointCount())));
    demand(bool(LabFile::create(path, experiment.design.recordKey, LabFile::Care::Scratch)), "no place to write");
    qputenv(kUnrulyVariable, QByteArray::number(chance.below(1'000'000)));
    WorkerPool pool(QCoreApplication::applicationFilePath(), 0, false);
    Run run(experiment, path, pool);
    run.setLongestSilence(100);
    LimitedEventLoop loop;
    QObject::connect(&run, &Run::settled, &loop, &QEventLoop::quit, Qt::QueuedConnection);
    run.start();
    if (!run.isSettled())
        loop.exec();
    // Whatever it was told, the lab can show it, at every moment.
    for (qsizetype i = 0; i <= run.timeline().events().size(); ++i)
        demand(!headlineOf(run.timeline().at(i)).text.isEmpty() && !explain(run.timeline().at(i)).paragraphs.contains(QString()), "nothing to say");
    rowsSince({experiment, {}, run.timeline().events()});
}

} // namespace

QList<Reader> readers()
{
    return {{"protocol", 20'000, readProtocol}, {"design", 10'000, readDesignFile}, {"lesson", 2'000, readLessonFiles},
            {"progress", 1'000, readProgress},  {"handin", 2'000, readHandIns},     {"labfile", 300, readLabFile},
            {"runfile", 3000, readRunFile},     {"schema", 150, readEditedDatabases},
            {"worker", 20, runWithUnrulyWorkers}, {"download", 1'000, readClassDownload}};
}

} // namespace retrylab

#include "course/lessons/lessonreader.h"

#include "course/lessons/grading.h"
#include "course/lessons/jsonfields.h"
#include "course/lessons/markdown.h"
#include "course/lessons/runreader.h"
#include "course/lessons/taskreader.h"
#include "support/files/atomicwrite.h"
#include "support/files/textfile.h"
#include "support/i18n/contexts.h"
#include "support/i18n/language.h"
#include "support/upgrades/lessonupgrade.h"

#include <QCryptographicHash>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QJsonDocument>

#include <algorithm>

namespace retrylab {

namespace {

constexpr qint64 kMostBytes = 200'000;
constexpr qsizetype kMostRuns = 16, kMostQuestions = 30, kMostClaims = 60, kMostOffered = 20, kMostLessons = 500, kMostMistakes = 20;

/// Why this fact cannot be asked of the lesson's runs; empty if it can.
QString problemOf(const Lesson &lesson, const FactName &name)
{
    const LessonRun *run = lesson.run(name.run);
    if (!run)
        return LessonText::tr("this lesson has no run named “%1”").arg(name.run.left(80));
    if (!run->moments().contains(name.moment)) {
        return LessonText::tr("run %2 has no moment named “%1”; expected one of: %3")
            .arg(name.moment.left(80), run->id, run->moments().join(QStringLiteral(", ")));
    }
    const QStringList facts = factsOf(*run, name.moment);
    if (!facts.contains(name.fact))
        return LessonText::tr("“%1” is not available at that moment; expected one of: %2").arg(name.fact.left(80), facts.join(QStringLiteral(", ")));
    return {};
}

FactName readFact(const Lesson &lesson, const QString &text, JsonFields &fields, const char16_t *key)
{
    const auto name = FactName::fromText(text);
    const QString problem = name ? problemOf(lesson, *name) : LessonText::tr("expected the form “run.moment.fact”");
    if (!problem.isEmpty())
        fields.refuse(key, problem);
    return name.value_or(FactName());
}

/// "main.end.verdict = once"
Condition conditionFrom(const Lesson &lesson, const QString &text, JsonFields &fields, const char16_t *key)
{
    const Condition condition{readFact(lesson, text.section(u'=', 0, 0).trimmed(), fields, key), text.section(u'=', 1).trimmed()};
    const auto kind = factKind(condition.fact.fact);
    if (kind && !isValue(*kind, condition.value))
        fields.refuse(key, LessonText::tr("“%1” is not a valid value for %2").arg(condition.value.left(80), condition.fact.fact));
    return condition;
}

/// "offer": ["NEW", "REPLAY"]
QStringList readOffer(const FactName &fact, JsonFields &fields)
{
    const auto kind = factKind(fact.fact);
    QStringList offer;
    for (const auto &[element, at] : fields.list(u"offer", kMostOffered)) {
        offer << element.toString();
        if ((kind != FactKind::Reply && kind != FactKind::Verdict) || !isValue(*kind, offer.constLast()))
            fields.refuse(u"offer", LessonText::tr("“%1” is not a valid value for %2").arg(offer.constLast().left(80), fact.fact));
    }
    if (fields.has(u"offer") && QSet<QString>(offer.cbegin(), offer.cend()).size() < 2)
        fields.refuse(u"offer", LessonText::tr("expected at least two different values"));
    return offer;
}

/// Whether it can be answered so; what it needs of the run is known by then.
bool isAnswer(const Lesson &lesson, const Question &question, const QString &answer)
{
    switch (question.kind) {
    case Question::Kind::Predict: {
        const auto kind = factKind(question.fact.fact);
        return kind && isValue(*kind, answer) && (question.offer.isEmpty() || question.offer.contains(answer));
    }
    case Question::Kind::KillPoint: return runForAnswer(lesson, question, answer).has_value();
    case Question::Kind::Choose: return question.runs.contains(answer.startsWith(u'-') ? answer.mid(1) : answer);
    case Question::Kind::Break:
    case Question::Kind::Mend:
    case Question::Kind::Review:
    case Question::Kind::Explain: break;
    }
    return false;
}

/// "mistakes": [{"answer": "1,1", "see": "main.killed", "because": ["main.killed.counts = 0,0"]}]
Mistake readMistake(const Lesson &lesson, const Question &question, const QJsonValue &value, const QString &place, JsonProblems &problems)
{
    JsonFields fields(value, place, problems);
    Mistake mistake;
    mistake.answer = fields.text(u"answer").remove(u' ');
    if (!isAnswer(lesson, question, mistake.answer))
        fields.refuse(u"answer", LessonText::tr("“%1” is not a valid answer to this question").arg(mistake.answer.left(80)));
    const bool isKillPoint = question.kind == Question::Kind::KillPoint;
    const FactName asked = question.kind == Question::Kind::Predict ? question.fact : question.wanted.fact;
    mistake.run = isKillPoint                              ? question.id
                : question.kind == Question::Kind::Choose ? mistake.answer.mid(mistake.answer.startsWith(u'-') ? 1 : 0)
                                                           : asked.run;
    mistake.moment = asked.moment;
    if (fields.has(u"see")) {
        const QStringList see = fields.text(u"see").split(u'.');
        const LessonRun *run = lesson.run(see[0]);
        if (see.size() != 2 || !run || !run->moments().contains(see[1]))
            fields.refuse(u"see", LessonText::tr("expected an existing “run.moment”"));
        mistake.run = see.value(0);
        mistake.moment = see.value(1);
    }
    for (const auto &[element, at] : fields.list(u"because", kMostClaims)) {
        // Of a picked kill point, it is said of the run in which the worker died there.
        const QString text = isKillPoint ? asked.run + u'.' + element.toString() : element.toString();
        mistake.because << conditionFrom(lesson, text, fields, u"because");
        if (isKillPoint)
            mistake.because.last().fact.run = question.id;
    }
    fields.refuseOthers();
    return mistake;
}

Question readQuestion(const Lesson &lesson, const QJsonValue &value, const QString &place, JsonProblems &problems)
{
    JsonFields fields(value, place, problems);
    Question question;
    question.id = fields.name(u"id");
    const QString wanted = fields.text(u"wanted");
    if (fields.has(u"predict")) {
        question.fact = readFact(lesson, fields.text(u"predict"), fields, u"predict");
        question.offer = readOffer(question.fact, fields);
    } else if (fields.has(u"killPointOf")) {
        question.kind = Question::Kind::KillPoint;
        const QString run = fields.name(u"killPointOf");
        const LessonRun *found = lesson.run(run);
        if (!found || found->kind != LessonRun::Kind::Processes)
            fields.refuse(u"killPointOf", LessonText::tr("this lesson has no run named “%1” in which a process can be killed").arg(run));
        question.wanted = conditionFrom(lesson, run + u'.' + wanted, fields, u"wanted");
    } else if (fields.has(u"choose")) {
        question.kind = Question::Kind::Choose;
        for (const auto &[element, at] : fields.list(u"choose", kMostRuns)) {
            question.runs << element.toString();
            question.wanted = conditionFrom(lesson, element.toString() + u'.' + wanted, fields, u"wanted");
        }
        if (question.runs.size() < 2 || QSet<QString>(question.runs.cbegin(), question.runs.cend()).size() != question.runs.size())
            fields.refuse(u"choose", LessonText::tr("expected at least two different runs"));
    } else if (fields.has(u"break") || fields.has(u"mend")) {
        const bool breaks = fields.has(u"break");
        question.kind = breaks ? Question::Kind::Break : Question::Kind::Mend;
        const char16_t *key = breaks ? u"break" : u"mend";
        const QString run = fields.name(key);
        const LessonRun *found = lesson.run(run);
        if (!found || found->kind != LessonRun::Kind::Processes)
            fields.refuse(key, LessonText::tr("this lesson has no run named “%1” in which a process can be killed").arg(run));
        question.wanted.fact = {run, QStringLiteral("end"), QStringLiteral("verdict")};
        if (breaks) {
            question.wanted = conditionFrom(lesson, run + u'.' + wanted, fields, u"wanted");
            readBreak(fields, question);
        } else {
            readRepair(lesson, fields, question);
        }
    } else if (fields.flag(u"explain")) {
        question.kind = Question::Kind::Explain;
    } else {
        problems.refuse(place, LessonText::tr("a question needs one of the fields “predict”, “killPointOf”, “choose”, "
                                              "“explain”, “break” or “mend”"));
    }
    for (const auto &[element, at] : problems.first() ? QList<std::pair<QJsonValue, QString>>() : fields.list(u"mistakes", kMostMistakes))
        question.mistakes << readMistake(lesson, question, element, at, problems);
    fields.refuseOthers();
    return question;
}

std::optional<Error> problemOf(const Lesson &lesson, const Prose &prose, const QString &file)
{
    JsonProblems problems(file);
    for (const Question &question : lesson.questions) {
        const auto text = prose.questions.constFind(question.id);
        if (text == prose.questions.cend())
            problems.refuse({}, LessonText::tr("question “%1” has no text").arg(question.id));
        else if (question.kind == Question::Kind::Explain && text->answer.trimmed().isEmpty())
            problems.refuse({}, LessonText::tr("question “%1” needs a model answer: add “### answer”").arg(question.id));
        const auto texts = text == prose.questions.cend() ? QMap<QString, Prose::ForMistake>() : text->mistakes;
        for (const Mistake &one : question.mistakes) {
            if (texts.value(one.answer).text.trimmed().isEmpty())
                problems.refuse({}, LessonText::tr("question “%1” has no feedback for mistake %2: add “### mistake %2”").arg(question.id, one.answer));
        }
        for (auto it = texts.cbegin(); it != texts.cend(); ++it) {
            if (std::none_of(question.mistakes.cbegin(), question.mistakes.cend(), [&](const Mistake &one) { return one.answer == it.key(); }))
                problems.refuse({}, LessonText::tr("mistake “%1” is not listed in lesson.json").arg(it.key().left(80)));
        }
    }
    for (auto it = prose.questions.cbegin(); it != prose.questions.cend(); ++it) {
        if (std::none_of(lesson.questions.cbegin(), lesson.questions.cend(), [&](const Question &one) { return one.id == it.key(); }))
            problems.refuse({}, LessonText::tr("this lesson has no question named “%1”").arg(it.key().left(80)));
    }
    for (const QString &part : prose.parts()) {
        for (const QString &place : placeholdersOf(part)) {
            const auto name = FactName::fromText(place);
            const QString problem = name ? problemOf(lesson, *name) : LessonText::tr("expected the form “run.moment.fact”");
            if (!problem.isEmpty())
                problems.refuse(u'{' + place.left(80) + u'}', problem);
        }
    }
    return problems.first();
}

} // namespace

Result<Lesson> lessonFromTexts(const QString &folder, const QByteArray &json, const QMap<QString, QString> &prose)
{
    const QString file = QDir(folder).filePath(QStringLiteral("lesson.json"));
    const auto object = parseJson(json, file);
    if (!object)
        return object.error();
    JsonProblems problems(file);
    JsonFields fields(upgradeLesson(*object), {}, problems);
    Lesson lesson;
    lesson.folder = folder;
    lesson.id = QFileInfo(folder).fileName();
    lesson.sum = QString::fromLatin1(
        QCryptographicHash::hash(QJsonDocument(lessonForChecksum(*object)).toJson(QJsonDocument::Compact), QCryptographicHash::Sha256).toHex().left(16));
    const qint64 format = fields.number(u"format", 1, 1'000'000, 0);
    if (format > kLessonFormat)
        return Error{ErrorCode::BadArgument, LessonText::tr("%1 requires a newer Retry Lab.").arg(file), {}};
    if (format == 0)
        fields.refuse(u"format", LessonText::tr("expected format version %1").arg(kLessonFormat));
    lesson.level = fields.number(u"level", {0, 3}, 0);
    if (fields.has(u"picture"))
        lesson.picture = readPicture(fields.value(u"picture"), QStringLiteral("picture"), problems);
    for (const auto &[value, place] : fields.list(u"runs", kMostRuns)) {
        const LessonRun run = readRun(value, place, problems);
        if (lesson.run(run.id))
            problems.refuse(place, LessonText::tr("“%1” is already in use").arg(run.id));
        lesson.runs.append(run);
    }
    if (lesson.runs.isEmpty())
        fields.refuse(u"runs", LessonText::tr("a lesson needs at least one run"));
    lesson.summaryRun = fields.text(u"summaryRun");
    if (!lesson.summaryRun.isEmpty() && !lesson.run(lesson.summaryRun))
        fields.refuse(u"summaryRun", LessonText::tr("this lesson has no run named “%1”").arg(lesson.summaryRun.left(80)));
    for (const auto &[value, place] : fields.list(u"questions", kMostQuestions)) {
        const Question question = readQuestion(lesson, value, place, problems);
        if (std::any_of(lesson.questions.cbegin(), lesson.questions.cend(), [&](const Question &one) { return one.id == question.id; }))
            problems.refuse(place, LessonText::tr("“%1” is already in use").arg(question.id));
        lesson.questions.append(question);
    }
    for (const auto &[value, place] : fields.list(u"claims", kMostClaims))
        lesson.claims.append(conditionFrom(lesson, value.toString(), fields, u"claims"));
    fields.refuseOthers();
    if (problems.first())
        return *problems.first();
    for (auto it = prose.cbegin(); it != prose.cend(); ++it) {
        const QString name = QDir(folder).filePath(it.key() + QStringLiteral(".md"));
        const auto read = Prose::fromText(*it, name);
        if (!read)
            return read.error();
        if (const auto problem = problemOf(lesson, *read, name))
            return *problem;
        lesson.prose.insert(it.key(), *read);
    }
    if (lesson.prose.isEmpty())
        return Error{ErrorCode::FileMissing, QDir(folder).filePath(QStringLiteral("en.md")), {}};
    return lesson;
}

Result<Lesson> readLesson(const QString &folder)
{
    const auto json = readWhole(QDir(folder).filePath(QStringLiteral("lesson.json")), kMostBytes);
    if (!json)
        return json.error();
    QMap<QString, QString> prose;
    for (const QString &language : Language::all()) {
        const QString path = QDir(folder).filePath(language + QStringLiteral(".md"));
        if (!QFileInfo::exists(path))
            continue;
        const auto bytes = readWhole(path, kMostBytes);
        if (!bytes)
            return bytes.error();
        const auto text = textOf(*bytes);
        if (!text)
            return Error{ErrorCode::BadArgument, QStringLiteral("%1: %2").arg(path, text.error().text()), {}};
        prose.insert(language, *text);
    }
    return lessonFromTexts(folder, *json, prose);
}

QString builtInLessons()
{
    return QStringLiteral(":/lessons");
}

Result<> makeLesson(const QString &folder)
{
    const QDir from(QStringLiteral(":/lesson-template")), into(folder);
    if (into.exists() && !into.isEmpty())
        return Error{ErrorCode::FileExists, folder, {}};
    FileSet set{.createsFolders = true};
    for (const QString &name : from.entryList(QDir::Files)) {
        const auto original = readWhole(from.filePath(name), kMostBytes);
        if (!original)
            return original.error();
        set.files.append({into.filePath(name), *original});
    }
    const QList<Error> errors = writeFiles(set); // Nothing is replaced, so there is at most one.
    return errors.isEmpty() ? Result<>(Done{}) : errors.constFirst();
}

LessonShelf readLessons(const QString &directory)
{
    LessonShelf shelf;
    const QDir dir(directory);
    const QFileInfo info(directory);
    if (!info.isDir()) {
        shelf.errors.append(info.exists() ? Error{ErrorCode::BadArgument, LessonText::tr("%1 is not a folder.").arg(directory), {}}
                                          : Error{ErrorCode::FileMissing, directory, {}});
        return shelf;
    }
    const bool isBuiltIn = directory == builtInLessons();
    QStringList folders;
    if (dir.exists(QStringLiteral("lesson.json"))) {
        folders << dir.absolutePath();
    } else {
        for (const QString &name : dir.entryList(QDir::Dirs | QDir::NoDotAndDotDot, QDir::Name)) {
            if (isBuiltIn || QFileInfo::exists(dir.filePath(name + QStringLiteral("/lesson.json"))))
                folders << dir.absoluteFilePath(name);
        }
    }
    if (folders.isEmpty()) {
        shelf.errors.append({ErrorCode::BadArgument,
                             LessonText::tr("%1 contains no lessons. A lesson is a folder with lesson.json and en.md or ko.md.").arg(directory), {}});
    }
    if (folders.size() > kMostLessons) {
        shelf.errors.append({ErrorCode::BadArgument,
                             LessonText::tr("%1 contains %2 lessons; only the first %3 are shown.").arg(directory).arg(folders.size()).arg(kMostLessons), {}});
    }
    for (const QString &folder : folders.mid(0, kMostLessons)) {
        auto lesson = readLesson(folder);
        if (!lesson) {
            shelf.errors.append(lesson.error());
            continue;
        }
        if (!isBuiltIn) // So that their progress is not taken for that of others of the same name.
            lesson->id.prepend(QFileInfo(folder).dir().dirName() + u'/');
        shelf.lessons.append(*lesson);
    }
    return shelf;
}

} // namespace retrylab

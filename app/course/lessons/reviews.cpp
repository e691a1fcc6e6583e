#include "course/lessons/reviews.h"

#include "course/lessons/handlerdraw.h"
#include "export/codegen/codetemplate.h"
#include "guarantees/guarantee.h"
#include "support/i18n/contexts.h"
#include "support/i18n/language.h"

#include <QFile>
#include <QRegularExpression>

#include <algorithm>

namespace retrylab {

namespace {

constexpr int kReviewCount = 60;
/// Among the three on the core path, each fault has both answers, and a relay does harm.
constexpr std::array kCoreReviewSeeds{761U, 20U, 1089U};

constexpr const char *kReviewSetup = R"code(

def connect(path):
    db = sqlite3.connect(path, isolation_level=None)
    db.row_factory = sqlite3.Row
    db.execute("PRAGMA synchronous=@synchronous@")
    return db

[memory]memory = {}
SCHEMA = """
PRAGMA journal_mode=@journal@;
@tables@
"""
)code";

/// Its title has %1 for the review's number.
Prose reviewProse(const QString &language)
{
    QFile file(QStringLiteral(":/course/review-%1.md").arg(language));
    const QByteArray text = file.open(QIODevice::ReadOnly | QIODevice::Text) ? file.readAll() : QByteArray();
    return *Prose::fromText(QString::fromUtf8(text), file.fileName());
}

/// No two have the same design, so none can be answered from an earlier one.
QList<Experiment> reviewedHandlers()
{
    QList<Experiment> handlers;
    for (const quint32 seed : kCoreReviewSeeds)
        handlers << drawHandler(seed);
    for (quint32 seed = 1; handlers.size() < kReviewCount; ++seed) {
        const Experiment handler = drawHandler(seed);
        if (!problemOf(handler.design) && std::ranges::count(handlers, handler.design, &Experiment::design) == 0)
            handlers << handler;
    }
    return handlers;
}

QList<Lesson> makeReviewLessons()
{
    Lesson common;
    for (const FaultClass fault : kFaultClasses) {
        Question &question = common.questions.emplaceBack();
        question.id = faultClassId(fault);
        question.kind = Question::Kind::Review;
    }
    for (const QString &language : Language::all())
        common.prose.insert(language, reviewProse(language));
    QList<Lesson> reviews;
    for (const Experiment &handler : reviewedHandlers()) {
        Lesson &review = reviews.emplaceBack(common);
        review.id = QStringLiteral("review-%1").arg(reviews.size());
        review.runs.emplaceBack().experiment = handler;
        for (Prose &prose : review.prose)
            prose.title = prose.title.arg(reviews.size());
    }
    return reviews;
}

/// A step can have several statements. It takes effect with the one that writes, or else with the first.
qsizetype lastLineBeforeEffect(const QList<CodeLine> &code, const CodeLine &ofStep)
{
    static const QRegularExpression write(QStringLiteral("INSERT|UPDATE|RESERVE"));
    const auto isOfStep = [&ofStep](const CodeLine &line) { return line.step == ofStep.step && line.relay == ofStep.relay; };
    auto effect = std::ranges::find_if(code, [&](const CodeLine &line) { return isOfStep(line) && line.text.contains(write); });
    if (effect == code.end())
        effect = std::ranges::find_if(code, isOfStep);
    const qsizetype line = effect - code.begin();
    const bool isContinued = code.value(line + 1).text.trimmed().startsWith(u'(');
    return isContinued ? line + 1 : line;
}

QString reviewedPlaceText(const Design &design, const QString &killPoint)
{
    if (const auto gap = relayKillPointFromId(design, killPoint))
        return relayKillPointLabel(design, *gap);
    const auto gap = killPointFromId(design, killPoint);
    return gap ? killPointLabel(design, *gap) : killPoint;
}

} // namespace

const QList<Lesson> &reviewLessons()
{
    static const QList<Lesson> reviews = makeReviewLessons();
    return reviews;
}

const Experiment &reviewedExperiment(const Lesson &review)
{
    return review.runs.constFirst().experiment;
}

QList<CodeLine> reviewedCode(const Lesson &review)
{
    const Experiment &handler = reviewedExperiment(review);
    CodeTemplate code(handler.design, CodeLanguage::Python);
    QStringList tables = code.tables();
    if (!handler.design.uses(StepTarget::Records))
        tables.removeIf([](const QString &table) { return table.startsWith(u"CREATE TABLE requests"); });
    code.set("tables", tables.join(u'\n'));
    code.set("journal", journalWord(handler.file.journal));
    code.set("synchronous", synchronousWord(handler.file.synchronous));
    QList<CodeLine> lines;
    for (const CodeLine &line : serverCode(handler.design, CodeLanguage::Python)) {
        const bool isSecondBlank = line.text.isEmpty() && lines.constLast().text.isEmpty();
        if (!isSecondBlank && !line.text.startsWith(u'#'))
            lines << line;
    }
    for (const QString &line : code.filled(kReviewSetup).join(u'\n').split(u'\n'))
        lines.append({line});
    return lines;
}

QString killPointBeforeLine(const Design &design, const QList<CodeLine> &code, qsizetype line)
{
    if (code.value(line).text.isEmpty())
        return {};
    for (; line < code.size(); ++line) {
        if (code[line].step >= 0 && line <= lastLineBeforeEffect(code, code[line]))
            return code[line].relay ? relayKillPointId(design, code[line].step) : killPointId(design, code[line].step);
    }
    return {};
}

QString reviewAssumptions(const Lesson &review)
{
    const Experiment &handler = reviewedExperiment(review);
    QStringList sentences{review.proseIn(Language::current()).before.trimmed()};
    if (handler.design.hasOutbox())
        sentences << LessonText::tr("Separate processes keep calling `relay`.");
    if (handler.design.sendsMail()) {
        sentences << (handler.receiverRecognises ? LessonText::tr("The email service deduplicates by `message_id`.")
                                                 : LessonText::tr("The email service does not deduplicate."));
    }
    if (handler.design.charges())
        sentences << LessonText::tr(
            "`charge` deduplicates by its second argument, if there is one, and never forgets such a key.");
    if (handler.design.usesCache())
        sentences << LessonText::tr("The workers share the cache, which runs on another machine.");
    return sentences.join(u' ');
}

QString reviewAnswerText(const Lesson &review, const QString &answer)
{
    if (answer == kReviewSurvives)
        return LessonText::tr("survives");
    if (answer == kReviewFails)
        return LessonText::tr("fails");
    QStringList places;
    for (const QString &killPoint : answer.split(u','))
        places << reviewedPlaceText(reviewedExperiment(review).design, killPoint);
    return LessonText::tr("fails if killed %1").arg(places.join(QStringLiteral(" / ")));
}

} // namespace retrylab

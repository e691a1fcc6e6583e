#include "course/lessons/lesson.h"

#include "support/i18n/contexts.h"
#include "support/i18n/duration.h"

#include <algorithm>

namespace retrylab {

Experiment LessonRun::illustration() const
{
    if (kind != Kind::PowerCut)
        return experiment;
    Experiment cut = commitExperiment(experiment.file);
    cut.fault.place = FaultPlace::beforeStep(cut.design.killPointCount() - 1);
    return cut;
}

QString LessonRun::title() const
{
    return titleParts().join(QStringLiteral(" · "));
}

QStringList LessonRun::titleParts() const
{
    const FileSettings &file = experiment.file;
    const QString settings = LessonText::tr("journal %1, synchronous %2").arg(journalWord(file.journal), synchronousWord(file.synchronous));
    if (kind == Kind::PowerCut)
        return {LessonText::tr("power cut"), LessonText::tr("journal %1").arg(journalWord(file.journal)), QStringLiteral("synchronous ") + synchronousWord(file.synchronous)};
    const Design &design = experiment.design;
    const bool isNameless = design.id == u"server" && design.ownTitle.isEmpty();
    QStringList parts{isNameless ? LessonText::tr("this server") : design.title()};
    if (mends)
        return {mends == design ? LessonText::tr("how the original server fails") : LessonText::tr("your version of the server")};
    if (const Design *builtIn = findDesign(design.id); !design.recordKey && (!builtIn || builtIn->recordKey))
        parts << LessonText::tr("no primary key"); // Otherwise the design's title says so.
    if (kind == Kind::Schedules)
        parts << LessonText::tr("all interleavings of %1 workers").arg(experiment.workers);
    if (experiment.fault.place.step())
        parts << (experiment.fault.cutsPower() ? LessonText::tr("power cut %1") : LessonText::tr("killed %1")).arg(killLabel(experiment));
    if (const auto step = experiment.fault.place.relayStep())
        parts << LessonText::tr("killed: %1").arg(relayKillPointLabel(experiment.design, *step));
    if (experiment.retryDesign && *experiment.retryDesign != experiment.design)
        parts << LessonText::tr("retry: %1").arg(experiment.retryDesign->title());
    if (experiment.keepSeconds)
        parts << LessonText::tr("records kept for %1").arg(durationText(*experiment.keepSeconds * 1000));
    if (kind == Kind::Traffic) {
        parts << (experiment.policy.backoffMs > 0 ? LessonText::tr("backoff from %1").arg(durationText(experiment.policy.backoffMs))
                                                  : LessonText::tr("no backoff"))
              << LessonText::tr("attempt limit: %1").arg(experiment.policy.tries);
    }
    if (experiment.policy.jitter > 0)
        parts << LessonText::tr("with jitter");
    if (experiment.receiverRecognises)
        parts << LessonText::tr("the receiver deduplicates");
    switch (experiment.service) {
    case ServiceFate::Up: break;
    case ServiceFate::Down: parts << LessonText::tr("the service is down"); break;
    case ServiceFate::DiesBeforeStoring: parts << LessonText::tr("the service crashes before processing the call"); break;
    case ServiceFate::DiesBeforeAnswering: parts << LessonText::tr("the service crashes before replying"); break;
    }
    if (experiment.fault.cutsPower() || file.journal != FileSettings().journal || file.synchronous != FileSettings().synchronous)
        parts << settings;
    return parts;
}

QStringList LessonRun::moments() const
{
    switch (kind) {
    case Kind::Schedules: return {QStringLiteral("all"), QStringLiteral("shortest")};
    case Kind::PowerCut: return {QStringLiteral("cut")};
    case Kind::Attack:
    case Kind::Traffic: return {QStringLiteral("end")};
    case Kind::Processes: break;
    }
    QStringList names;
    if (experiment.fault.place)
        names << QStringLiteral("killed");
    names << QStringLiteral("end");
    for (const FollowUp &one : then)
        names << one.id;
    return names;
}

std::optional<FactName> FactName::fromText(QStringView text)
{
    const auto parts = text.split(u'.');
    if (parts.size() != 3)
        return std::nullopt;
    return FactName{parts[0].toString(), parts[1].toString(), parts[2].toString()};
}

const Prose &Lesson::proseIn(const QString &language) const
{
    const auto found = prose.constFind(language);
    return found != prose.cend() ? *found : prose.first();
}

const LessonRun *Lesson::run(QStringView runId) const
{
    const auto found = std::find_if(runs.cbegin(), runs.cend(), [runId](const LessonRun &one) { return one.id == runId; });
    return found == runs.cend() ? nullptr : &*found;
}

QString Lesson::choiceTitle(const Question &question, const QString &runId) const
{
    QStringList own = run(runId)->titleParts();
    const QStringList all = own;
    own.removeIf([&](const QString &part) {
        return std::all_of(question.runs.cbegin(), question.runs.cend(), [&](const QString &one) { return run(one)->titleParts().contains(part); });
    });
    return (own.isEmpty() ? all : own).join(QStringLiteral(" · "));
}

const Question *Lesson::task() const
{
    const auto found = std::find_if(questions.cbegin(), questions.cend(), [](const Question &one) { return one.isTask(); });
    return found == questions.cend() ? nullptr : &*found;
}

int Lesson::gradedQuestions() const
{
    return int(std::count_if(questions.cbegin(), questions.cend(), [](const Question &one) { return one.isGraded(); }));
}

} // namespace retrylab

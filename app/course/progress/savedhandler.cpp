#include "course/progress/savedhandler.h"

#include "course/lessons/course.h"
#include "course/lessons/jsonfields.h"
#include "support/i18n/contexts.h"

#include <QJsonArray>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

StageWarnings readWarnings(JsonFields &handler, const QStringList &passedStages)
{
    constexpr qsizetype kMostWarnings = 100;
    StageWarnings all;
    for (const auto &[entry, place] : handler.list(u"warnings", kMostWarnings)) {
        const QString stage = entry[u"stage"].toString();
        const auto warning = warningWithId(entry[u"warning"].toString());
        if (warning && passedStages.contains(stage) && !all.value(stage).contains(*warning))
            all[stage] << *warning;
        else
            handler.refuse(u"warnings", LessonText::tr("expected distinct warnings about stages that passed"));
    }
    return all;
}

} // namespace

QJsonObject SavedHandler::toJson() const
{
    QJsonObject object{{QStringLiteral("code"), code},
                       {QStringLiteral("stages"), QJsonArray::fromStringList(stages)},
                       {QStringLiteral("tested"), tested.toString(Qt::ISODate)}};
    QJsonArray entries;
    for (const auto &[stage, list] : warnings.asKeyValueRange()) {
        for (const ProgramWarning warning : list)
            entries << QJsonObject{{QStringLiteral("stage"), stage}, {QStringLiteral("warning"), warningId(warning)}};
    }
    if (!entries.isEmpty())
        object[u"warnings"] = entries;
    return object;
}

std::optional<SavedHandler> SavedHandler::fromFieldOf(JsonFields &parent, const QString &assignment)
{
    const QString name = handlerFieldName(assignment);
    const std::u16string key = name.toStdU16String();
    if (!parent.has(key.c_str()))
        return std::nullopt;
    JsonFields fields(parent.value(key.c_str()), name, parent.problems());
    SavedHandler handler{fields.text(u"code", kMaxHandlerLength), {}, fields.time(u"tested")};
    if (handler.code.isEmpty())
        fields.refuse(u"code", LessonText::tr("expected a non-empty string"));
    const QJsonValue listed = fields.value(u"stages");
    for (const CourseStage &stage : builtInCourse().stagesOf(assignment)) {
        if (listed.toArray().contains(stage.id))
            handler.stages << stage.id;
    }
    if (!listed.isArray() || handler.stages.size() != listed.toArray().size())
        fields.refuse(u"stages", LessonText::tr("expected a list of distinct stage IDs"));
    handler.warnings = readWarnings(fields, handler.stages);
    return handler;
}

QString handlerFieldName(const QString &assignment)
{
    return assignment == kHandlerAssignmentId ? assignment : QStringLiteral("handler-") + assignment;
}

SavedHandlers readHandlers(JsonFields &parent)
{
    SavedHandlers handlers;
    for (const QString &assignment : builtInCourse().assignments()) {
        if (const auto handler = SavedHandler::fromFieldOf(parent, assignment))
            handlers.insert(assignment, *handler);
    }
    return handlers;
}

void writeHandlers(const SavedHandlers &handlers, QJsonObject &parent)
{
    for (const auto &[assignment, handler] : handlers.asKeyValueRange())
        parent[handlerFieldName(assignment)] = handler.toJson();
}

bool hasLaterAssignment(const SavedHandlers &handlers)
{
    return handlers.size() > handlers.count(kHandlerAssignmentId);
}

bool hasWarnings(const SavedHandlers &handlers)
{
    return std::any_of(handlers.begin(), handlers.end(), [](const SavedHandler &one) { return !one.warnings.isEmpty(); });
}

bool hasWarning(const SavedHandlers &handlers, ProgramWarning warning)
{
    return std::any_of(handlers.begin(), handlers.end(), [warning](const SavedHandler &one) {
        return std::any_of(one.warnings.begin(), one.warnings.end(),
                           [warning](const auto &list) { return list.contains(warning); });
    });
}

void keepBestHandlers(SavedHandlers &kept, const SavedHandlers &added)
{
    const auto rank = [](const SavedHandler &handler) {
        return std::pair(handler.stages.size(), handler.tested.toSecsSinceEpoch());
    };
    for (const auto &[assignment, handler] : added.asKeyValueRange()) {
        if (!kept.contains(assignment) || rank(handler) >= rank(kept[assignment]))
            kept.insert(assignment, handler);
        // A test of fewer stages can still find warnings in code that an earlier release passed.
        SavedHandler &best = kept[assignment];
        for (const QString &stage : best.code == handler.code ? handler.warnings.keys() : QStringList()) {
            if (best.stages.contains(stage))
                best.warnings.insert(stage, handler.warnings[stage]);
        }
    }
}

} // namespace retrylab

#include "course/progress/savedhandler.h"

#include "course/lessons/course.h"
#include "course/lessons/jsonfields.h"
#include "support/i18n/contexts.h"

#include <QJsonArray>

#include <utility>

namespace retrylab {

QJsonObject SavedHandler::toJson() const
{
    return {{QStringLiteral("code"), code},
            {QStringLiteral("stages"), QJsonArray::fromStringList(stages)},
            {QStringLiteral("tested"), tested.toString(Qt::ISODate)}};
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

void keepBestHandlers(SavedHandlers &kept, const SavedHandlers &added)
{
    const auto rank = [](const SavedHandler &handler) {
        return std::pair(handler.stages.size(), handler.tested.toSecsSinceEpoch());
    };
    for (const auto &[assignment, handler] : added.asKeyValueRange()) {
        if (!kept.contains(assignment) || rank(handler) >= rank(kept[assignment]))
            kept.insert(assignment, handler);
    }
}

} // namespace retrylab

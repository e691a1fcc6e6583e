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

std::optional<SavedHandler> SavedHandler::fromFieldOf(JsonFields &parent)
{
    if (!parent.has(u"handler"))
        return std::nullopt;
    JsonFields fields(parent.value(u"handler"), QStringLiteral("handler"), parent.problems());
    SavedHandler handler{fields.text(u"code", kMaxHandlerLength), {}, fields.time(u"tested")};
    if (handler.code.isEmpty())
        fields.refuse(u"code", LessonText::tr("expected a non-empty string"));
    const QJsonValue listed = fields.value(u"stages");
    for (const CourseStage &stage : builtInCourse().stages) {
        if (listed.toArray().contains(stage.id))
            handler.stages << stage.id;
    }
    if (!listed.isArray() || handler.stages.size() != listed.toArray().size())
        fields.refuse(u"stages", LessonText::tr("expected a list of distinct stage IDs"));
    return handler;
}

void keepBestHandler(std::optional<SavedHandler> &kept, const std::optional<SavedHandler> &added)
{
    const auto rank = [](const SavedHandler &handler) {
        return std::pair(handler.stages.size(), handler.tested.toSecsSinceEpoch());
    };
    if (added && (!kept || rank(*added) >= rank(*kept)))
        kept = added;
}

} // namespace retrylab

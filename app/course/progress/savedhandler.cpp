#include "course/progress/savedhandler.h"

#include <utility>

namespace retrylab {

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

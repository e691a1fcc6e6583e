#include "model/design/jobids.h"

#include <algorithm>

namespace retrylab {

bool promisesJobId(const Design &design)
{
    const qsizetype record = design.steps.indexOf(Step::InsertRecord);
    const int job = design.firstJob();
    if (record < 0 || (job >= 0 && job < record))
        return false;
    const auto holdsBoth = [&](const CommitGroup &group) { return group.first <= record && job <= group.last; };
    return job < 0 || std::ranges::none_of(design.commitGroups(), holdsBoth);
}

} // namespace retrylab

#include "program/crashstateclass.h"

#include <algorithm>

namespace retrylab {

ProgramPhase CrashStateClass::phaseAt(std::size_t moment) const
{
    return moment == 0                 ? ProgramPhase::Untouched
           : moment == moments.front() ? ProgramPhase::Between // What it left is new, so a COMMIT has just come to its end.
           : moment == moments.back()  ? ProgramPhase::Committing
                                       : ProgramPhase::Midway;
}

Result<std::vector<CrashStateClass>> classifyCrashStates(const ObservedRun &run, const QString &folder)
{
    std::vector<CrashStateClass> all;
    const auto &moments = run.moments();
    for (std::size_t i = 0; i < moments.size(); ++i) {
        if (i > 0 && moments[i].files == moments[i - 1].files) {
            std::find_if(all.begin(), all.end(), [i](const CrashStateClass &one) {
                return one.moments.back() == i - 1;
            })->moments.push_back(i);
            continue;
        }
        if (const auto written = moments[i].files.write(folder); !written)
            return written.error();
        const auto contents = requestfile::look(folder + u'/' + requestfile::name);
        const FolderState recovered = FolderState::read(folder).without({requestfile::journalName, requestfile::walName});
        const auto known = std::find_if(all.begin(), all.end(),
                                        [&](const CrashStateClass &one) { return one.recovered == recovered; });
        if (known == all.end())
            all.push_back({recovered, contents, {i}});
        else
            known->moments.push_back(i);
    }
    return all;
}

} // namespace retrylab

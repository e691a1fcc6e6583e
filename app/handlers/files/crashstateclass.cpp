#include "handlers/files/crashstateclass.h"

#include <QRegularExpression>

#include <algorithm>

namespace retrylab {

namespace {

/// Recovers the attached databases too, and leaves out all journals, whose checksums and names are random.
Result<FolderState> recoveredFiles(const QString &folder, const FolderState &crashed)
{
    static const QRegularExpression journal(QStringLiteral("-(journal|wal|mj[0-9A-F]+)\\z"));
    for (const QString &name : crashed.files().keys()) {
        const bool hasJournal = crashed.files().contains(name + QStringLiteral("-journal")) ||
                                crashed.files().contains(name + QStringLiteral("-wal"));
        if (name == requestfile::name || !hasJournal)
            continue;
        if (const auto recovered = requestfile::inspect(folder + u'/' + name); !recovered)
            return recovered.error();
    }
    const FolderState files = FolderState::read(folder);
    if (const auto &error = files.readError())
        return *error;
    return files.without(files.files().keys().filter(journal));
}

} // namespace

Result<std::vector<CrashStateClass>> classifyCrashStates(const ObservedRun &run, const QString &folder)
{
    std::vector<CrashStateClass> all;
    const auto &snapshots = run.snapshots();
    for (std::size_t i = 0; i < snapshots.size(); ++i) {
        if (i > 0 && snapshots[i].files == snapshots[i - 1].files) {
            std::find_if(all.begin(), all.end(), [i](const CrashStateClass &one) {
                return one.snapshots.back() == i - 1;
            })->snapshots.push_back(i);
            continue;
        }
        if (const auto written = snapshots[i].files.write(folder); !written)
            return written.error();
        const auto contents = requestfile::inspect(folder + u'/' + requestfile::name);
        const auto recovered = contents ? recoveredFiles(folder, snapshots[i].files) : contents.error();
        if (!recovered)
            return recovered.error();
        const auto known = std::find_if(all.begin(), all.end(),
                                        [&](const CrashStateClass &one) { return one.recovered == *recovered; });
        if (known == all.end())
            all.push_back({*recovered, *contents, {i}});
        else
            known->snapshots.push_back(i);
    }
    return all;
}

} // namespace retrylab

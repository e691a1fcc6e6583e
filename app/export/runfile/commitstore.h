#pragma once

#include "export/runfile/resultcache.h"
#include "model/history/commitanalysis.h"

namespace retrylab {

std::optional<CommitAnalysis> loadCommitAnalysis(const ResultCache &cache, const FileSettings &settings);
void saveCommitAnalysis(const ResultCache &cache, const CommitAnalysis &analysis);
/// analyseCommit(), with the result loaded from the user's cache folder or else saved there.
Result<CommitAnalysis> findCommitAnalysis(const FileSettings &settings);

} // namespace retrylab

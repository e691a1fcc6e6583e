#pragma once

#include "export/runfile/resultcache.h"
#include "guarantees/guaranteecache.h"
#include "support/base/error.h"

#include <functional>

namespace retrylab {

/// The results of checks in a ResultCache.
class GuaranteeStore
{
public:
    static GuaranteeStore ofUser(const QString &workerProgram) { return GuaranteeStore(ResultCache::ofUser(workerProgram)); }
    explicit GuaranteeStore(ResultCache cache) : m_cache(std::move(cache)) {}

    std::optional<GuaranteeCheckResult> load(const GuaranteeCheck &check) const;
    /// Adds every stored result that the table needs.
    void loadInto(GuaranteeCache &cache, GuaranteeTable table) const;
    void save(const GuaranteeCheck &check, const GuaranteeCheckResult &result) const;

private:
    ResultCache m_cache;
};

enum class StoredResults { Use, Replace };
/// searchGuarantees(), with each result loaded from the user's cache folder or else saved there.
Result<GuaranteeTable> findGuarantees(const GuaranteeTable &table, StoredResults stored = StoredResults::Use,
                                      const std::function<void(const GuaranteeTable &)> &progress = {});

} // namespace retrylab

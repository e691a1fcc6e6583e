#include "export/runfile/guaranteestore.h"

#include "export/runfile/experimentjson.h"
#include "guarantees/checkrunner.h"

namespace retrylab {

template<typename Archive>
void fields(Archive &archive, Counterexample &failure)
{
    archive(u"experiment", failure.experiment);
    archive(u"verdict", failure.harm.verdict);
    archive(u"qualifier", failure.harm.qualifier);
    archive(u"copies", failure.harm.copies);
    archive(u"otherHarms", failure.harm.otherHarms);
}

template<typename Archive>
void fields(Archive &archive, GuaranteeCheckResult &result)
{
    archive(u"runs", result.runs);
    archive(u"complete", result.isComplete);
    archive(u"sampled", result.isSampled);
    archive(u"failure", result.failure);
}

namespace {

QJsonArray cacheKeyOf(const GuaranteeCheck &check)
{
    Experiment searched;
    searched.design = check.design;
    check.settings.applyTo(searched);
    return {int(check.kind), jsonOf(searched)};
}

} // namespace

std::optional<GuaranteeCheckResult> GuaranteeStore::load(const GuaranteeCheck &check) const
{
    const std::optional<QJsonObject> json = m_cache.load(cacheKeyOf(check));
    GuaranteeCheckResult result;
    return json && readJson(*json, result) ? std::optional(result) : std::nullopt;
}

void GuaranteeStore::loadInto(GuaranteeCache &cache, GuaranteeTable table) const
{
    for (bool hasLoaded = true; std::exchange(hasLoaded, false);) {
        for (const GuaranteeCheck &check : cache.fill(table)) {
            if (const auto result = load(check)) {
                cache.insert(check, *result);
                hasLoaded = true;
            }
        }
    }
}

void GuaranteeStore::save(const GuaranteeCheck &check, const GuaranteeCheckResult &result) const
{
    m_cache.save(cacheKeyOf(check), jsonOf(result).toObject());
}

Result<GuaranteeTable> findGuarantees(const GuaranteeTable &table, StoredResults stored,
                                      const std::function<void(const GuaranteeTable &)> &progress)
{
    const GuaranteeStore store = GuaranteeStore::ofUser(WorkerPool::defaultProgram());
    GuaranteeCache cache;
    if (stored == StoredResults::Use)
        store.loadInto(cache, table);
    return searchGuarantees(table, cache, {progress, std::bind_front(&GuaranteeStore::save, &store)});
}

} // namespace retrylab

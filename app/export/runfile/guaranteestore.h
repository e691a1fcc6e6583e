#pragma once

#include "guarantees/guaranteecache.h"
#include "support/base/error.h"

#include <functional>

namespace retrylab {

/// Keeps the results of checks on disk, one file each. They are valid only for the build and the SQLite version that found
/// them. A missing, damaged or unwritable file is not an error: the check simply runs again.
///
/// Every call may wait for the disk. Several threads and processes can use the same folder.
class GuaranteeStore
{
public:
    /// In the user's cache folder, for this program with this worker.
    static GuaranteeStore ofUser(const QString &workerProgram);
    /// Results that were saved with another `build` are never returned.
    GuaranteeStore(QString folder, const QByteArray &build);

    std::optional<GuaranteeCheckResult> load(const GuaranteeCheck &check) const;
    /// Adds every stored result that the table needs.
    void loadInto(GuaranteeCache &cache, GuaranteeTable table) const;
    void save(const GuaranteeCheck &check, const GuaranteeCheckResult &result) const;

private:
    QString pathOf(const GuaranteeCheck &check) const;
    void removeOldBuilds() const;

    QString m_folder;
    QString m_build; ///< The name of a subfolder.
};

enum class StoredResults { Use, Replace };
/// searchGuarantees(), with each result loaded from the user's cache folder or else saved there.
Result<GuaranteeTable> findGuarantees(const GuaranteeTable &table, StoredResults stored = StoredResults::Use,
                                      const std::function<void(const GuaranteeTable &)> &progress = {});

} // namespace retrylab

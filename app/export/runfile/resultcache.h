#pragma once

#include <QJsonArray>
#include <QJsonObject>

#include <optional>

namespace retrylab {

/// Keeps the results of searches on disk, one file each. They are valid only for the build and the SQLite version that found
/// them. A missing, damaged or unwritable file is not an error: the search simply runs again.
///
/// Every call may wait for the disk. Several threads and processes can use the same folder.
class ResultCache
{
public:
    /// In the user's cache folder, for this program with this worker.
    static ResultCache ofUser(const QString &workerProgram);
    /// Results that were saved with another `build` are never returned.
    ResultCache(QString folder, const QByteArray &build);

    std::optional<QJsonObject> load(const QJsonArray &key) const;
    void save(const QJsonArray &key, const QJsonObject &result) const;

private:
    QString pathOf(QJsonArray key) const;
    void removeOldBuilds() const;

    QString m_folder;
    QString m_build; ///< The name of a subfolder.
};

} // namespace retrylab

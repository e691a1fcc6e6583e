#pragma once

#include "model/design/design.h"

#include <QCoreApplication>
#include <QHash>
#include <QSettings>
#include <QStringList>

namespace retrylab {

/// Stores the user's designs in the settings, which other windows may change at the same time.
class DesignStore
{
    Q_DECLARE_TR_FUNCTIONS(DesignStore)
public:
    /// Whether this is a design, or may be one from a newer version. Anything else in the settings is damage.
    static bool isIntact(const QByteArray &json);

    /// In order of creation. Unreadable designs stay in the settings, and loadProblem() reports them.
    QList<Design> load();
    /// Empty if every design was loaded.
    QString loadProblem() const;
    /// Writes only what differs. If another window has changed the same design, its version is kept as a copy.
    Result<> update(const QList<Design> &before, const QList<Design> &after);
    /// Unique across windows.
    QString newId();

private:
    void replace(const QString &id, const QString &json);

    QSettings m_settings;
    QHash<QString, QString> m_lastSeen; ///< JSON by design ID, as this window last read or wrote it.
    QStringList m_unreadable;           ///< The ID of each, with the reason.
    qint64 m_lastNumber = 0;
};

} // namespace retrylab

#pragma once

#include <QJsonObject>
#include <QList>

// The files in tests/data/released/files/manifest.json.
namespace retrylab::released {

struct StoredFile
{
    QString format; ///< As in the table of formats.md.
    int version;    ///< 0 if the format has no versions.
    QString path;   ///< Of a file or a folder.
    QString source;
};

/// `folder` contains the manifest.
QList<StoredFile> storedFiles(const QString &folder);
/// Adds a data row with the columns "path" and "version" for each stored file of the format.
void addStoredFileRows(const QString &folder, const QString &format);

QJsonObject readObject(const QString &path);
/// Copies a file or a folder, and makes the copy writable. Returns `to`.
QString writableCopy(const QString &from, const QString &to);

} // namespace retrylab::released

/// Fails with the lines of a list of problems, unless it is empty.
#define VERIFY_NONE(problems)                                                  \
    do {                                                                       \
        const QStringList &problemLines = (problems);                          \
        QVERIFY2(problemLines.isEmpty(), qPrintable(problemLines.join('\n'))); \
    } while (false)

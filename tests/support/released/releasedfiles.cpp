#include "support/released/releasedfiles.h"

#include "support/storedfiles.h"

#include <QDir>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

namespace retrylab::released {

QList<StoredFile> storedFiles(const QString &folder)
{
    QList<StoredFile> files;
    for (const QJsonValue entry : QJsonDocument::fromJson(stored::read(folder + "/manifest.json")).array()) {
        files.append({entry["format"].toString(), entry["version"].toInt(),
                      QDir::cleanPath(folder + '/' + entry["path"].toString()), entry["source"].toString()});
    }
    return files;
}

void addStoredFileRows(const QString &folder, const QString &format)
{
    QTest::addColumn<QString>("path");
    QTest::addColumn<int>("version");
    for (const StoredFile &file : storedFiles(folder)) {
        if (file.format == format)
            QTest::newRow(qPrintable(file.path.section(u'/', -2))) << file.path << file.version;
    }
}

QJsonObject readObject(const QString &path)
{
    const QJsonDocument json = QJsonDocument::fromJson(stored::read(path));
    if (!json.isObject())
        qFatal("%s is not a JSON object", qPrintable(path));
    return json.object();
}

QString writableCopy(const QString &from, const QString &to)
{
    if (!QFileInfo(from).isDir())
        return stored::write(to, stored::read(from));
    QDir().mkpath(to);
    for (const QFileInfo &entry : QDir(from).entryInfoList(QDir::AllEntries | QDir::NoDotAndDotDot))
        writableCopy(entry.filePath(), to + '/' + entry.fileName());
    return to;
}

} // namespace retrylab::released

#include "export/runfile/resultcache.h"

#include "storage/labfile/sqlitefile.h"
#include "support/files/ownfolder.h"
#include "support/platform/datafolder.h"

#include <QCoreApplication>
#include <QCryptographicHash>
#include <QDateTime>
#include <QDir>
#include <QJsonDocument>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

constexpr qsizetype kStoreDigestLength = 32;

QByteArray storeDigest(const QByteArray &bytes)
{
    return QCryptographicHash::hash(bytes, QCryptographicHash::Sha256).toHex().left(kStoreDigestLength);
}

/// It covers the file's name too, so that a file cannot stand in for another.
QByteArray storedChecksum(const QString &path, const QByteArray &json)
{
    return storeDigest(QFileInfo(path).fileName().toUtf8() + json);
}

/// The command line and the window share their results, so both describe all the programs of the installation.
QByteArray describeBuild(const QString &workerProgram)
{
    const QFileInfo own(QCoreApplication::applicationFilePath());
    QFileInfoList programs = own.dir().entryInfoList(
        {u"retrylab"_s, u"retrylab.exe"_s, u"retrylab-window"_s, u"retrylab-window.exe"_s}, QDir::Files);
    programs << own << QFileInfo(workerProgram);
    QStringList parts{QStringLiteral(RETRYLAB_VERSION), sqliteVersion(), QString::fromLatin1(qVersion())};
    for (const QFileInfo &program : std::as_const(programs))
        parts << u"%1 %2"_s.arg(program.size()).arg(program.lastModified().toMSecsSinceEpoch());
    parts.sort();
    parts.removeDuplicates();
    return parts.join(u'\n').toUtf8();
}

} // namespace

ResultCache ResultCache::ofUser(const QString &workerProgram)
{
    const QString folder = cacheFolder();
    return {folder.isEmpty() ? folder : folder + u"/guarantees"_s, describeBuild(workerProgram)};
}

ResultCache::ResultCache(QString folder, const QByteArray &build)
    : m_folder(std::move(folder)), m_build(QString::fromLatin1(storeDigest(build)))
{
}

QString ResultCache::pathOf(QJsonArray key) const
{
    key.prepend(m_build);
    return m_folder + u'/' + m_build + u'/' + QString::fromLatin1(storeDigest(QJsonDocument(key).toJson(QJsonDocument::Compact)));
}

std::optional<QJsonObject> ResultCache::load(const QJsonArray &key) const
{
    constexpr qint64 maxBytes = 1 << 20;
    const QString path = pathOf(key);
    QFile file(path);
    if (m_folder.isEmpty() || !QFileInfo(path).isFile() || !file.open(QIODevice::ReadOnly))
        return std::nullopt;
    const QByteArray checksum = file.read(kStoreDigestLength), json = file.read(maxBytes);
    return checksum == storedChecksum(path, json) ? std::optional(QJsonDocument::fromJson(json).object()) : std::nullopt;
}

/// The checksum exposes a partly written file, so it needs neither a rename nor an fsync.
void ResultCache::save(const QJsonArray &key, const QJsonObject &result) const
{
    if (m_folder.isEmpty())
        return;
    if (const QDir root(m_folder); !root.exists(m_build) && QDir().mkpath(root.filePath(m_build)))
        removeOldBuilds();
    const QString path = pathOf(key);
    const QByteArray json = '\n' + QJsonDocument(result).toJson(QJsonDocument::Compact) + '\n';
    QFile::remove(path);
    if (QFile file(path); file.open(QIODevice::WriteOnly | QIODevice::NewOnly))
        file.write(storedChecksum(path, json) + json);
}

/// A few stay, because a user may have several installations.
void ResultCache::removeOldBuilds() const
{
    constexpr int othersKept = 3;
    static const QRegularExpression buildName(u"^[0-9a-f]{%1}$"_s.arg(kStoreDigestLength));
    const QDir root(m_folder);
    QStringList builds = root.entryList(QDir::Dirs | QDir::NoSymLinks, QDir::Time).filter(buildName);
    builds.removeOne(m_build);
    for (const QString &build : builds.mid(othersKept))
        removeOwnFolder(root.filePath(build));
}

} // namespace retrylab

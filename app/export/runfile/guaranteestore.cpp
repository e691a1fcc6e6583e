#include "export/runfile/guaranteestore.h"

#include "export/runfile/experimentjson.h"
#include "guarantees/checkrunner.h"
#include "storage/labfile/sqlitefile.h"
#include "support/platform/datafolder.h"

#include <QCoreApplication>
#include <QCryptographicHash>
#include <QDateTime>
#include <QDir>
#include <QJsonDocument>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace retrylab {

template<typename Archive>
void fields(Archive &archive, Counterexample &failure)
{
    archive(u"experiment", failure.experiment);
    archive(u"verdict", failure.harm.verdict);
    archive(u"qualifier", failure.harm.qualifier);
    archive(u"copies", failure.harm.copies);
    QList<Verdict> otherHarms = failure.harm.otherHarms.values();
    archive(u"otherHarms", otherHarms);
    failure.harm.otherHarms = otherHarms;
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

GuaranteeStore GuaranteeStore::ofUser(const QString &workerProgram)
{
    const QString folder = cacheFolder();
    return {folder.isEmpty() ? folder : folder + u"/guarantees"_s, describeBuild(workerProgram)};
}

GuaranteeStore::GuaranteeStore(QString folder, const QByteArray &build)
    : m_folder(std::move(folder)), m_build(QString::fromLatin1(storeDigest(build)))
{
}

QString GuaranteeStore::pathOf(const GuaranteeCheck &check) const
{
    Experiment searched;
    searched.design = check.design;
    check.settings.applyTo(searched);
    const QByteArray key = QJsonDocument(QJsonArray{m_build, int(check.kind), jsonOf(searched)}).toJson(QJsonDocument::Compact);
    return m_folder + u'/' + m_build + u'/' + QString::fromLatin1(storeDigest(key));
}

std::optional<GuaranteeCheckResult> GuaranteeStore::load(const GuaranteeCheck &check) const
{
    constexpr qint64 maxBytes = 1 << 20;
    const QString path = pathOf(check);
    QFile file(path);
    if (m_folder.isEmpty() || !QFileInfo(path).isFile() || !file.open(QIODevice::ReadOnly))
        return std::nullopt;
    const QByteArray checksum = file.read(kStoreDigestLength), json = file.read(maxBytes);
    GuaranteeCheckResult result;
    if (checksum != storedChecksum(path, json) || !readJson(QJsonDocument::fromJson(json).object(), result))
        return std::nullopt;
    return result;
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

/// The checksum exposes a partly written file, so it needs neither a rename nor an fsync.
void GuaranteeStore::save(const GuaranteeCheck &check, const GuaranteeCheckResult &result) const
{
    if (m_folder.isEmpty())
        return;
    if (const QDir root(m_folder); !root.exists(m_build) && QDir().mkpath(root.filePath(m_build)))
        removeOldBuilds();
    const QString path = pathOf(check);
    const QByteArray json = '\n' + QJsonDocument(jsonOf(result).toObject()).toJson(QJsonDocument::Compact) + '\n';
    QFile::remove(path);
    if (QFile file(path); file.open(QIODevice::WriteOnly | QIODevice::NewOnly))
        file.write(storedChecksum(path, json) + json);
}

/// A few stay, because a user may have several installations.
void GuaranteeStore::removeOldBuilds() const
{
    constexpr int othersKept = 3;
    static const QRegularExpression buildName(u"^[0-9a-f]{%1}$"_s.arg(kStoreDigestLength));
    const QDir root(m_folder);
    QStringList builds = root.entryList(QDir::Dirs | QDir::NoSymLinks, QDir::Time).filter(buildName);
    builds.removeOne(m_build);
    for (const QString &build : builds.mid(othersKept))
        QDir(root.filePath(build)).removeRecursively();
}

Result<GuaranteeTable> findGuarantees(const GuaranteeTable &table, StoredResults stored,
                                      const std::function<void(const GuaranteeTable &)> &progress)
{
    const GuaranteeStore store = GuaranteeStore::ofUser(WorkerPool::defaultProgram());
    GuaranteeCache cache;
    if (stored == StoredResults::Use)
        store.loadInto(cache, table);
    return searchGuarantees(table, cache, progress, std::bind_front(&GuaranteeStore::save, &store));
}

} // namespace retrylab

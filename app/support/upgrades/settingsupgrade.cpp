#include "support/upgrades/settingsupgrade.h"

#include "support/files/atomicwrite.h"
#include "support/files/damagedfile.h"
#include "support/platform/datafolder.h"

#include <QCoreApplication>
#include <QCryptographicHash>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QJsonDocument>
#include <QRegularExpression>
#include <QSettings>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

struct SettingsUpgradeText
{
    Q_DECLARE_TR_FUNCTIONS(SettingsUpgrade)
};

constexpr qint64 kMaxOldSettingsBytes = 1 << 20;
constexpr qsizetype kOldDesignDigestLength = 16;
constexpr QLatin1StringView kUnnamedDesignId("own-0");

struct OldDesign
{
    QString id; ///< Safe as a file name.
    QByteArray json;

    bool isJson() const { return QJsonDocument::fromJson(json).isObject(); }
    QByteArray digest() const
    {
        return QCryptographicHash::hash(id.toUtf8() + json, QCryptographicHash::Sha256).toHex().first(kOldDesignDigestLength);
    }
};

QByteArray bytesOfOldFile(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.read(kMaxOldSettingsBytes) : QByteArray();
}

QList<OldDesign> designsInSettings(QSettings &settings)
{
    static const QRegularExpression safeId(QRegularExpression::anchoredPattern(u"own-[0-9a-f-]{1,30}"_s));
    QList<OldDesign> designs;
    settings.beginGroup(u"designs"_s);
    for (const QString &key : settings.childKeys())
        designs.append({key.contains(safeId) ? key : QString(kUnnamedDesignId), settings.value(key).toString().toUtf8()});
    return designs;
}

QList<OldDesign> designsInSettingsAndBackup()
{
    QSettings settings;
    QList<OldDesign> designs = designsInSettings(settings);
    const QString registryBackup = QDir(dataFolder()).filePath(u"retrylab-backup.conf"_s);
    for (const QString &path : {backupPathOf(settings.fileName()), registryBackup}) {
        if (!QFileInfo(path).isFile())
            continue;
        QSettings backup(path, QSettings::IniFormat);
        designs += designsInSettings(backup);
    }
    return designs;
}

QList<OldDesign> designsInRecoveryFolders()
{
    QList<OldDesign> designs;
    for (const QString &root : recoveryRoots()) {
        for (const QFileInfo &folder : QDir(root).entryInfoList(QDir::Dirs | QDir::NoDotAndDotDot)) {
            for (const QFileInfo &file : QDir(folder.filePath()).entryInfoList({u"design-*.json"_s}, QDir::Files))
                designs.append({kUnnamedDesignId, bytesOfOldFile(file.filePath())});
        }
    }
    return designs;
}

/// A damaged design is copied too, so that the user is told about it, unless the backup has it intact.
QList<OldDesign> oldDesignsToCopy(bool isFirstCall)
{
    const QList<OldDesign> stored = designsInSettingsAndBackup();
    QList<OldDesign> designs = stored;
    designs.removeIf([&](const OldDesign &design) {
        const auto replacesIt = [&design](const OldDesign &other) { return other.id == design.id && other.isJson(); };
        return !design.isJson() && (!isFirstCall || std::ranges::any_of(stored, replacesIt));
    });
    return isFirstCall ? designs + designsInRecoveryFolders() : designs;
}

} // namespace

Result<> copyOldDesigns()
{
    const QString listPath = QDir(dataFolder()).filePath(u"copied-designs.txt"_s);
    const bool isFirstCall = !QFileInfo::exists(listPath);
    QByteArray copied = bytesOfOldFile(listPath);
    const QDir folder(designsFolder());
    FileSet copies{.createsFolders = true};
    for (const OldDesign &design : oldDesignsToCopy(isFirstCall)) {
        if (copied.contains(design.digest()))
            continue;
        copied += design.digest() + '\n';
        // The saved experiment refers to a design by its ID, so keep that unless another version has it.
        const QString path = folder.filePath(design.id + u".json"_s);
        const bool isTaken = std::ranges::count(copies.files, path, &OutputFile::path) > 0 ||
                             (QFileInfo::exists(path) && bytesOfOldFile(path) != design.json);
        const QString otherPath = folder.filePath(u"%1-%2.json"_s.arg(design.id, QString::fromLatin1(design.digest())));
        copies.files.append({isTaken ? otherPath : path, design.json});
    }
    const bool hasDesigns = !copies.files.isEmpty();
    if (!hasDesigns && !isFirstCall)
        return Done{};
    copies.files.append({listPath, copied}); // Last, so that the next start repeats a copy that was killed.
    const QList<Error> errors = writeFiles(copies);
    if (errors.isEmpty() || !hasDesigns)
        return Done{};
    const QString text = SettingsUpgradeText::tr("Your designs from an earlier version could not be copied. %1");
    return Error{ErrorCode::BadArgument, text.arg(errors.constFirst().text()), {}};
}

Result<QVariantMap> readOldPreferences(const QString &path)
{
    const QSettings settings(path, QSettings::IniFormat);
    QVariantMap values;
    for (const QString &key : settings.allKeys())
        values.insert(key, settings.value(key));
    if (settings.status() == QSettings::NoError)
        return values;
    const QString text = SettingsUpgradeText::tr("The settings in %1 cannot be read.");
    return Error{ErrorCode::BadArgument, text.arg(QDir::toNativeSeparators(path)), {}};
}

} // namespace retrylab

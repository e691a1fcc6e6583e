#include "handlers/stages/versionstore.h"

#include "handlers/stages/sourcetext.h"
#include "support/files/atomicwrite.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QRegularExpression>

#include <algorithm>

namespace retrylab {

namespace {

struct VersionText
{
    Q_DECLARE_TR_FUNCTIONS(SourceVersion)
};

/// In the order of SourceVersion::Kind.
QStringList versionKindIds()
{
    return QStringLiteral("passed failed replaced conflict unsaved imported reloaded").split(u' ');
}

/// Empty for a file that is not a version or cannot be read.
std::optional<SourceVersion> readVersion(const QFileInfo &file)
{
    static const QRegularExpression name(QStringLiteral(R"(\A\d{6}-([a-z]+)(?:-(\w+))?\.txt\z)"));
    const auto parts = name.match(file.fileName());
    const qsizetype kind = versionKindIds().indexOf(parts.captured(1));
    if (kind < 0)
        return std::nullopt;
    const auto bytes = readSourceBytes(file.filePath());
    if (!bytes)
        return std::nullopt;
    SourceVersion version{SourceVersion::Kind(kind), *bytes, {}, file.lastModified(), file.filePath()};
    for (const ProgramStage stage : programStages()) {
        if (programStageId(stage) == parts.captured(2))
            version.stage = stage;
    }
    return version;
}

bool sharesCapacity(SourceVersion::Kind a, SourceVersion::Kind b)
{
    return a == b || std::max(a, b) <= SourceVersion::Kind::Failed;
}

/// The version that followed its predecessor soonest, which is never the text from before a series of autosaves.
/// `versions` has at least two entries, newest first.
const SourceVersion &shortestLivedVersion(const QList<SourceVersion> &versions)
{
    const auto lifetime = [&versions](qsizetype i) { return versions[i + 1].time.secsTo(versions[i].time); };
    qsizetype shortest = 0;
    for (qsizetype i = 1; i + 1 < versions.size(); ++i)
        shortest = lifetime(i) <= lifetime(shortest) ? i : shortest;
    return versions[shortest];
}

void removeEvictedVersions(const SourceVersion &added, const QList<SourceVersion> &earlier)
{
    QList<SourceVersion> rivals;
    for (const SourceVersion &one : earlier) {
        if (one.kind == added.kind && one.stage == added.stage && one.bytes == added.bytes)
            QFile::remove(one.path);
        else if (sharesCapacity(one.kind, added.kind))
            rivals << one;
    }
    if (added.kind == SourceVersion::Kind::Reloaded) {
        if (rivals.size() >= VersionStore::capacity)
            QFile::remove(shortestLivedVersion(rivals).path);
        return;
    }
    rivals.prepend(added);
    QList<std::optional<ProgramStage>> passed;
    for (qsizetype i = 0; i < rivals.size(); ++i) {
        if (rivals[i].kind == SourceVersion::Kind::Passed && !passed.contains(rivals[i].stage))
            passed << rivals[i].stage;
        else if (i >= VersionStore::capacity)
            QFile::remove(rivals[i].path);
    }
}

} // namespace

QString SourceVersion::description() const
{
    const QString title = stage ? programStageTitle(*stage) : QString();
    switch (kind) {
    case Kind::Passed:
        return QStringLiteral("✓ ") + (stage ? VersionText::tr("Passed: %1").arg(title) : VersionText::tr("Passed"));
    case Kind::Failed:
        return QStringLiteral("✕ ") + (stage ? VersionText::tr("Failed: %1").arg(title) : VersionText::tr("Failed"));
    case Kind::Replaced: return VersionText::tr("Before it was replaced");
    case Kind::Reloaded: return VersionText::tr("Before an outside edit");
    case Kind::Conflict: return VersionText::tr("From the other editor");
    case Kind::Unsaved: return VersionText::tr("Could not be saved");
    case Kind::Imported: return VersionText::tr("From your saved progress");
    }
    return {};
}

QList<SourceVersion> VersionStore::list() const
{
    QList<SourceVersion> versions;
    for (const QFileInfo &file : QDir(m_folder).entryInfoList(QDir::Files, QDir::Name | QDir::Reversed)) {
        if (const auto version = readVersion(file))
            versions << *version;
    }
    return versions;
}

Result<> VersionStore::add(const SourceVersion &version) const
{
    const QList<SourceVersion> earlier = list();
    const bool isBackup = version.kind == SourceVersion::Kind::Replaced || version.kind == SourceVersion::Kind::Reloaded;
    if (isBackup && !earlier.isEmpty() && earlier.constFirst().bytes == version.bytes &&
        earlier.constFirst().kind != SourceVersion::Kind::Reloaded)
        return Done{};
    const int number = earlier.isEmpty() ? 1 : QFileInfo(earlier.constFirst().path).fileName().section(u'-', 0, 0).toInt() + 1;
    QStringList parts{QString::number(number).rightJustified(6, u'0'), versionKindIds().at(int(version.kind))};
    if (version.stage)
        parts << programStageId(*version.stage);
    static_cast<void>(createDurableFolder(m_folder)); // The write reports a failure.
    if (auto written = writeWhole(m_folder + u'/' + parts.join(u'-') + QStringLiteral(".txt"), version.bytes); !written)
        return written;
    removeEvictedVersions(version, earlier);
    return Done{};
}

} // namespace retrylab

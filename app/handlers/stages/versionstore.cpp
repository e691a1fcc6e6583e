#include "handlers/stages/versionstore.h"

#include "handlers/stages/sourcetext.h"
#include "support/files/atomicwrite.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QRegularExpression>

namespace retrylab {

namespace {

struct VersionText
{
    Q_DECLARE_TR_FUNCTIONS(SourceVersion)
};

/// In the order of SourceVersion::Kind.
QStringList versionKindIds()
{
    return QStringLiteral("passed failed replaced conflict unsaved imported").split(u' ');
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
    if (version.kind == SourceVersion::Kind::Replaced && !earlier.isEmpty() && earlier.constFirst().bytes == version.bytes)
        return Done{};
    const int number = earlier.isEmpty() ? 1 : QFileInfo(earlier.constFirst().path).fileName().section(u'-', 0, 0).toInt() + 1;
    QStringList parts{QString::number(number).rightJustified(6, u'0'), versionKindIds().at(int(version.kind))};
    if (version.stage)
        parts << programStageId(*version.stage);
    QDir().mkpath(m_folder); // The write reports a failure.
    if (auto written = writeWhole(m_folder + u'/' + parts.join(u'-') + QStringLiteral(".txt"), version.bytes); !written)
        return written;

    int kept = 1;
    QList<std::optional<ProgramStage>> passed;
    if (version.kind == SourceVersion::Kind::Passed)
        passed << version.stage;
    for (const SourceVersion &one : earlier) {
        const bool isRepeat = one.kind == version.kind && one.stage == version.stage && one.bytes == version.bytes;
        const bool isLastPass = one.kind == SourceVersion::Kind::Passed && !passed.contains(one.stage);
        if (isLastPass)
            passed << one.stage;
        if (isRepeat || (++kept > capacity && !isLastPass))
            QFile::remove(one.path);
    }
    return Done{};
}

} // namespace retrylab

#include "pages/coding/stagehistory.h"

namespace retrylab {

void StageHistory::record(const QString &code, const QList<ProgramStage> &passed, const QList<ProgramStage> &failed,
                          const StageWarnings &warnings)
{
    for (const ProgramStage stage : passed + failed)
        m_hasPassed[code][stage] = !failed.contains(stage);
    m_warnings[code].insert(warnings);
}

void StageHistory::addStoredPasses(const QString &code, const QList<ProgramStage> &passed, const StageWarnings &warnings)
{
    record(code, passed, failedBy(code), warnings);
}

void StageHistory::addStoredFailures(const QList<SourceVersion> &versions)
{
    QHash<QByteArray, std::optional<ProgramStage>> passedSince;
    for (const SourceVersion &version : versions) {
        if (!version.stage || version.stage <= passedSince.value(version.bytes))
            continue;
        if (version.kind == SourceVersion::Kind::Passed)
            passedSince[version.bytes] = version.stage;
        else
            record(QString::fromUtf8(version.bytes), {}, {*version.stage});
    }
}

} // namespace retrylab

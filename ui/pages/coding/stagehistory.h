#pragma once

#include "handlers/stages/versionstore.h"

#include <QHash>
#include <QMap>

namespace retrylab {

/// The latest result of each stage, for each version of the student's code.
class StageHistory
{
public:
    void record(const QString &code, const QList<ProgramStage> &passed, const QList<ProgramStage> &failed,
                const StageWarnings &warnings = {});
    /// From the stored progress. A known failure stays.
    void addStoredPasses(const QString &code, const QList<ProgramStage> &passed, const StageWarnings &warnings);
    /// `versions` is newest first. Its passes only cancel older failures, because the progress decides what counts as passed.
    void addStoredFailures(const QList<SourceVersion> &versions);

    QList<ProgramStage> passedBy(const QString &code) const { return m_hasPassed.value(code).keys(true); }
    QList<ProgramStage> failedBy(const QString &code) const { return m_hasPassed.value(code).keys(false); }

    StageWarnings warningsOf(const QString &code) const { return m_warnings.value(code); }

private:
    QHash<QString, QMap<ProgramStage, bool>> m_hasPassed;
    QHash<QString, StageWarnings> m_warnings;
};

} // namespace retrylab

#include "simulation/lab/workingcopy.h"

#include "simulation/engine/filewatcher.h"
#include "simulation/engine/servicedispatcher.h"

#include <QFileInfo>

namespace retrylab {

Result<QString> WorkingCopy::make(const QString &labFile, const Experiment &experiment)
{
    m_folder = std::make_unique<ScratchFolder>();
    if (!m_folder->isValid())
        return m_folder->error();
    const QString name = QFileInfo(labFile).fileName();
    const QString copy = m_folder->filePath(name);
    if (experiment.emptyFirst) {
        const auto made = LabFile::create(copy, tableKeysOf(experiment), LabFile::Care::Scratch);
        return made ? Result<QString>(copy) : made.error();
    }
    if (const auto usable = LabFile::inspect(labFile); !usable)
        return usable.error();
    for (const QString &path : {labFile, outsidePathOf(labFile)}) {
        const auto fits = checkSizeForPowerCut(path);
        const auto state = fits ? readState(path) : fits.error();
        const auto written = state ? writeState(*state, m_folder->path(), QFileInfo(path).fileName()) : state.error();
        if (!written)
            return written.error();
    }
    return copy;
}

} // namespace retrylab

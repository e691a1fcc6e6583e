#pragma once

#include "model/experiment/experiment.h"
#include "storage/labfile/scratchfolder.h"

namespace retrylab {

/// A temporary copy of the lab file and its services file. Runs with a power cut use it, so that they cannot damage the user's
/// file, and so that each outcome starts from the same rows.
class WorkingCopy
{
public:
    static bool isNeededFor(const Experiment &experiment) { return experiment.fault.cutsPower() && experiment.clients > 0; }

    /// Returns the path of the copy. No process may be writing to the lab file.
    Result<QString> make(const QString &labFile, const Experiment &experiment);
    bool isInUse() const { return m_folder != nullptr; }
    void discard() { m_folder.reset(); }

private:
    std::unique_ptr<ScratchFolder> m_folder;
};

} // namespace retrylab

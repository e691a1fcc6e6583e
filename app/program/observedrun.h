#pragma once

#include "labfile/fileop.h"
#include "program/folderstate.h"
#include "program/tracedcommand.h"

#include <vector>

namespace retrylab {

/// A state of the lab's files that a kill can leave.
struct ProgramMoment
{
    FolderState files;
    std::optional<InterceptedSyscall> next =
        {};             ///< The last call that was held in it: it is what ends it. None: the program had ended.
    int calls = 0;      ///< So many were held.
    qsizetype said = 0; ///< The output by then.
};

/// A call that was held, and the moment that it found.
struct ProgramCall
{
    InterceptedSyscall call;
    std::size_t moment = 0;
};

/// Follows a run from one state of its files to the next.
class ObservedRun
{
public:
    explicit ObservedRun(QString folder);
    /// False if there is too much to keep.
    bool see(const InterceptedSyscall &call);
    void ended(const ProgramEnd &end);

    const std::vector<ProgramMoment> &moments() const { return m_moments; }
    const std::vector<ProgramCall> &calls() const { return m_calls; }
    /// What the program was about to do at the end of a moment, told by what came of it.
    std::optional<FileOp> change(std::size_t moment) const;

private:
    ProgramMoment &now();

    QString m_folder;
    std::vector<ProgramMoment> m_moments;
    std::vector<ProgramCall> m_calls;
    qint64 m_read = 0;
};

} // namespace retrylab

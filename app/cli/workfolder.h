#pragma once

#include "storage/labfile/scratchfolder.h"
#include "support/base/error.h"

#include <QStringList>

#include <memory>

namespace retrylab {

/// The folder for a command's lab files: the one to keep, or a temporary one that is removed with this object.
class WorkFolder
{
public:
    static Result<std::shared_ptr<WorkFolder>> make(const QString &keep);
    /// Also makes sure that the folder has no lab file NAME.sqlite for any of these names. Only `force` removes one.
    static Result<std::shared_ptr<WorkFolder>> make(const QString &keep, const QStringList &labNames, bool force);
    QString path() const { return m_path; }

private:
    QString m_path;
    std::unique_ptr<ScratchFolder> m_temporary;
};

} // namespace retrylab

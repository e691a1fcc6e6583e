#pragma once

#include "handlers/checks/programstage.h"
#include "support/base/error.h"

#include <QDateTime>

#include <optional>
#include <utility>

namespace retrylab {

/// An earlier version of a source file.
struct SourceVersion
{
    /// Why it was kept.
    enum class Kind {
        Passed,
        Failed,
        Replaced, ///< By a restored version, or the file was deleted.
        Conflict, ///< An outside edit that was made while the app had unsaved edits.
        Unsaved,  ///< The source file could not be written.
        Imported, ///< From stored or imported progress.
        Reloaded, ///< Replaced by an outside edit. An editor that autosaves makes many of these.
    };
    Kind kind = Kind::Replaced;
    QByteArray bytes = {};
    std::optional<ProgramStage> stage = {}; ///< The stage that passed or failed. Not set outside the course.
    QDateTime time = {};
    QString path = {};

    QString description() const; ///< Translated.
};

/// A folder with one plain file for each version, such as 000012-failed-crash.txt. Its functions block.
class VersionStore
{
public:
    /// Applies separately to the tested versions and to each other kind, so that one kind never evicts another. The last version
    /// that passed each stage is always kept.
    static constexpr int capacity = 100;

    explicit VersionStore(QString folder = {}) : m_folder(std::move(folder)) {}

    /// Newest first.
    QList<SourceVersion> list() const;
    /// An identical earlier entry is removed. `time` and `path` are ignored.
    Result<> add(const SourceVersion &version) const;

private:
    QString m_folder;
};

} // namespace retrylab

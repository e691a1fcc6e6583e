#pragma once

#include "support/base/error.h"

#include <QList>

#include <optional>

namespace retrylab {

/// What the teacher has entered for one submission.
struct TeacherEdit
{
    std::optional<double> score = {}; ///< Setting it marks the submission as reviewed.
    QString comment = {};

    bool isEmpty() const { return !score && comment.isEmpty(); }
    bool operator==(const TeacherEdit &) const = default;
};

/// All the edits that are stored for one submission.
struct Review
{
    TeacherEdit edit = {};
    QList<TeacherEdit> conflicts = {}; ///< They differ from `edit`, and are kept until the teacher has chosen.
    TeacherEdit outdatedEdit = {};     ///< The latest edit of another version of the submission.
    std::optional<Error> damage = {};  ///< There is an edit, but it cannot be read.
    bool isSaved = false;              ///< The edit has a file. The app never deletes one, even if it is empty.

    /// Ignores `isSaved`.
    bool operator==(const Review &other) const
    {
        return edit == other.edit && conflicts == other.conflicts && outdatedEdit == other.outdatedEdit && damage == other.damage;
    }
};

/// What the teacher has done to a review in one window. Another window may have changed the stored review in the meantime,
/// so this is a three-way merge of each field.
class ReviewChange
{
public:
    ReviewChange() = default;
    ReviewChange(const TeacherEdit &shown, const TeacherEdit &edit) { add(shown, edit); }

    /// The teacher saw `shown`, and changed it to `edit`.
    void add(const TeacherEdit &shown, const TeacherEdit &edit);
    /// The teacher saw this conflicting edit, and it is no longer needed.
    void dismiss(const TeacherEdit &conflict) { m_dismissed << conflict; }

    /// If the change replaces a score or comment that the teacher has not seen, the stored edit becomes a conflict.
    /// Idempotent, so a failed write can be retried.
    Review appliedTo(const Review &stored) const;

private:
    TeacherEdit m_edit;
    bool m_setsScore = false, m_setsComment = false;
    QList<TeacherEdit> m_seen, m_dismissed;
};

} // namespace retrylab

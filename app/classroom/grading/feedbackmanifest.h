#pragma once

#include "classroom/grading/submission.h"
#include "support/base/error.h"

#include <QByteArray>
#include <QList>
#include <QSet>
#include <QString>
#include <QStringView>

namespace retrylab {

struct Assignment;

/// The work that a feedback folder is for.
struct GradedClass
{
    QString download;
    const Assignment *assignment;
    QList<Submission> submissions;
};

/// A hidden file in a feedback folder, with digests of the class's submissions and of the files that Retry Lab wrote there.
/// If it is missing or cannot be understood, no file counts as Retry Lab's. Every method blocks.
class FeedbackManifest
{
public:
    static constexpr QStringView fileName = u".retrylab-feedback";

    FeedbackManifest(const QString &folder, const GradedClass &graded);

    /// Whether the folder had feedback for this class. A download does not name its homework, and the next one often has the
    /// same path. So at least half of the submissions, counted in the smaller download, must be unchanged.
    bool isOfSameClass() const { return m_isOfSameClass; }
    /// Whether this file was written for this class, and has not been edited.
    bool lists(const QString &path) const;

    /// Gives the folder to this class.
    Result<> save() const;
    /// Call it after save(), and before writing the file, so that a crash cannot leave an unlisted one.
    Result<> add(const QByteArray &content);

private:
    QString m_path;
    QSet<QByteArray> m_lines;
    bool m_isOfSameClass = false;
};

} // namespace retrylab

#pragma once

#include "classroom/results/submitter.h"

#include <QByteArray>
#include <QList>
#include <QStringList>

#include <optional>
#include <vector>

namespace retrylab {

struct SubmittedFile
{
    QString path; ///< Relative, with "/" as the separator. It is made safe when the file is written.
    QByteArray data;
    int attempt = 0;                ///< Higher for a file of a later resubmission.
    QStringList claimedStages = {}; ///< For the code from a course hand-in: the IDs of the stages that it is said to pass.
};

/// One student's files, in memory.
struct Submission
{
    struct UnreadableFile
    {
        QString name;
        QString reason;
        QByteArray checksum = {}; ///< See ClassFile.
    };

    /// One of several hand-ins with the same typed name: a resubmission, or a namesake's.
    struct AmbiguousHandIn
    {
        QString file;
        bool isLatest;
    };

    QString student;
    QList<SubmittedFile> files = {}; ///< Oldest upload first.
    QString mainFile = {};           ///< The path of one of the files. If empty, gradeSubmission() chooses it.
    QList<UnreadableFile> unreadable = {};
    QString id = {};           ///< The student's ID on the learning platform, if there is one. In Moodle, it can be a group's.
    QString moodleFolder = {}; ///< See Submitter.
    std::optional<AmbiguousHandIn> ambiguous = {};
    LearningPlatform platform = LearningPlatform::None; ///< It issued `id`.
    /// As in the platform's file names: neither shortened nor unique. Without a platform, it is that of Moodle's default group.
    QString platformName = {};
    /// Canvas's "team_2_48_90_a.py" is from user 2 of the group "team", or from user 48 of "team_2". This is the second reading.
    QString otherCanvasId = {};
    qsizetype position = 0; ///< The lowest ClassFile::position of its files.
    /// The same submission under other names, such as in another encoding. Its grade may be stored under one of them.
    std::vector<Submission> aliases = {};
};

} // namespace retrylab

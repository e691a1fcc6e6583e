#pragma once

#include <QHash>
#include <QList>
#include <QString>
#include <QStringList>

namespace retrylab {

/// Stored grades are found by these numbers, so append new ones.
enum class LearningPlatform { None, Canvas, AnonymousCanvas, Moodle, Blackboard };

/// The student who uploaded a file, according to the name that a learning platform gave it or its folder.
///
///     Canvas      name_[LATE_]userid_fileid_file
///                 name_[LATE_]userid_text.html or _link.html, and [LATE_]anon_id_… with anonymous grading
///     Moodle      Full Name_id_assignsubmission_file_file, or a folder with that name
///     Blackboard  title_user_attempt_date_file, with the receipt title_user_attempt_date.txt
struct Submitter
{
    QString key;  ///< The same for all files of one student. Empty if no platform named the file.
    QString name; ///< For display; not unique.
    QString id;
    QString fileName;      ///< The part of the platform's name that the student chose.
    QString upload;        ///< Sorts a student's uploads by time, if the platform shows it.
    QString folder;        ///< The folder or zip file that contains the platform's name.
    qsizetype depth = 0;   ///< The index of that name in the path.
    bool isCertain = true; ///< False if the name may resemble Canvas's by coincidence, as "lab_3_20261234_kim.pdf" does.

    QString moodleFolder = {}; ///< From Moodle: the folder in which its importer expects feedback for this student.
    LearningPlatform platform = LearningPlatform::None;

    bool isKnown() const { return !key.isEmpty(); }
    /// The user ID if Canvas's name is read as that of a group that ends with a number, such as "team_2". Empty if it cannot be.
    QString otherCanvasId() const;
};

/// Whether the name starts with a dot, unless it is Moodle's for a student or a group, such as ".NET".
bool isHiddenName(const QString &name);

/// Whether the file is the platform's record of an upload.
bool isReceipt(const QString &path);

/// The submitter of each path of one download. `receipts` has the first line of each readable receipt, by path.
QList<Submitter> submittersOf(const QStringList &paths, const QHash<QString, QString> &receipts);

} // namespace retrylab

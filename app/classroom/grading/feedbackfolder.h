#pragma once

#include "classroom/grading/feedbackmanifest.h"
#include "support/base/error.h"

#include <QByteArray>
#include <QHash>
#include <QMap>
#include <QSet>
#include <QString>
#include <QStringView>

#include <optional>

namespace retrylab {

struct GradeRecord;

/// The feedback for one assignment of one class: a page for each student, the zip file for Moodle and the gradebook's copy.
/// It replaces only the unedited files that it wrote for that class. Only this user can read them. Every method blocks.
class FeedbackFolder
{
public:
    enum class OtherWork { Keep, Replace };
    static constexpr QStringView gradebookName = u"gradebook.csv";

    /// Writes nothing.
    FeedbackFolder(const QString &path, const GradedClass &graded, OtherWork otherWork = OtherWork::Keep);

    QString gradebookPath() const { return pathOf(gradebookName.toString()); }

    /// Fails if the folder has another class's feedback, or if this one's would replace anything else.
    Result<> check(bool includesGradebook) const;
    /// Creates the folder if necessary, and gives it to the class. Call it after check(), and before writing.
    Result<> claim() const;

    /// After an error in grading, it leaves an earlier page as it is. Changing a page removes the gradebook's copy, which
    /// may have the earlier score.
    Result<> write(const GradeRecord &record);
    Result<> writeGradebook(const QByteArray &copy);
    /// Packs the pages written so far for Moodle's "Upload multiple feedback files in a zip". Like the folder, the zip file
    /// keeps the earlier pages of the class's other students. Returns its name, or nothing without Moodle.
    Result<QString> writeMoodleZip();
    /// What was saved and removed. `moodleZip` may be empty.
    QString savedText(const QString &moodleZip) const;

private:
    QString pathOf(const QString &name) const;
    std::optional<QString> ownerOf(const QString &name) const;
    QString pageNameFor(const QString &student, const QString &id) const;
    QString reservePage(const QString &student, const QString &id);
    Result<> checkIsOwn(const QString &path) const;
    Result<> writeFile(const QString &path, const QByteArray &content);

    QString m_path;
    FeedbackManifest m_manifest;
    OtherWork m_otherWork;
    bool m_needsMoodleZip = false;
    bool m_hasRemovedGradebook = false;
    QHash<QString, QString> m_pageNames; ///< By student.
    QSet<QString> m_usedNames;           ///< Case-folded, because some file systems ignore case.

    QMap<QString, QByteArray> m_moodlePages; ///< By their path in the zip file.
};

} // namespace retrylab

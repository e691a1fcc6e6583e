#include "classroom/grading/feedbackfolder.h"

#include "classroom/grading/feedbackpage.h"
#include "classroom/grading/graderecord.h"
#include "classroom/grading/safenames.h"
#include "classroom/results/classfiles.h"
#include "export/zip/zippacking.h"
#include "support/files/atomicwrite.h"
#include "support/files/damagedfile.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

/// The student's ID in the feedback page at this path, which may be empty. Nothing if there is no such page.
std::optional<QString> ownerOfPage(const QString &path)
{
    const QFileInfo info(path);
    QFile file(path);
    const QByteArray header = !info.isSymLink() && info.isFile() && file.open(QIODevice::ReadOnly)
                                  ? file.read(feedbackPageHeaderSize)
                                  : QByteArray();
    return isFeedbackPage(header) ? std::optional(studentIdIn(header)) : std::nullopt;
}

/// Without an ID, a resubmission cannot be told from the work of a namesake in another section.
bool mayReplaceNamesake(const QString &path, const QByteArray &newPage)
{
    const auto owner = ownerOfPage(path);
    QFile file(path);
    return owner && owner->isEmpty() && file.open(QIODevice::ReadOnly) && !showSameProgram(file.readAll(), newPage);
}

QString pageStem(const QString &student)
{
    return safeFileName(student.startsWith(u'.') ? u'_' + student : student);
}

} // namespace

QString FeedbackFolder::pageNameFor(const GradeRecord &record) const
{
    const QDir folder(m_path);
    const QString idSuffix = u" (%1)"_s.arg(record.id), &student = record.student;
    const QString plain = student.endsWith(idSuffix) ? student.chopped(idSuffix.size()) : student;
    const QString html = u".html"_s;
    QString withId = pageStem(plain + idSuffix) + html, withoutId = pageStem(plain) + html;
    const auto isAvailable = [&](const QString &name) {
        const QFileInfo info(folder, name);
        const auto owner = ownerOfPage(info.filePath());
        return !m_usedNames.contains(name.toCaseFolded()) &&
               (owner ? owner->isEmpty() || *owner == record.id : !info.isSymLink() && !info.exists());
    };
    if (!record.id.isEmpty()) { // An earlier page has either name, depending on who else was graded then.
        if (folder.exists(withId) && isAvailable(withId))
            return withId;
        if (ownerOfPage(folder.filePath(withoutId)) == record.id && isAvailable(withoutId))
            return withoutId;
    }
    QString name = pageStem(student) + html;
    if (!record.id.isEmpty() && ownerOfPage(folder.filePath(name)) && !isAvailable(name))
        name = withId;
    for (int number = 2; !isAvailable(name); ++number)
        name = u"%1-%2.html"_s.arg(pageStem(student), QString::number(number));
    return name;
}

Result<> FeedbackFolder::write(const GradeRecord &record)
{
    if (const auto created = createDurableFolder(m_path); !created)
        return created.error();
    const QString name = pageNameFor(record);
    m_usedNames << name.toCaseFolded();
    if (record.status() == Grade::Status::Error)
        return Done{};
    const QByteArray page = feedbackPage(record);
    if (!record.moodleFolder.isEmpty())
        m_moodlePages.insert(record.moodleFolder + u"/retry-lab-feedback.html"_s, page);
    const QString path = QDir(m_path).filePath(name);
    if (mayReplaceNamesake(path, page)) {
        if (const auto kept = keepOriginal(path, u"earlier"); !kept)
            return kept.error();
    }
    return writeWhole(path, page);
}

Result<QString> FeedbackFolder::writeMoodleZip() const
{
    if (m_moodlePages.isEmpty())
        return QString();
    QString name = u"moodle-feedback.zip"_s;
    const QString path = QDir(m_path).filePath(name);
    QMap<QString, QByteArray> pages;
    if (const auto earlier = readClassFiles(path, [](const QByteArray &content) { return content; }, {})) {
        for (const ClassFile &file : earlier->files) {
            if (isFeedbackPage(file.data))
                pages.insert(file.path, file.data);
        }
    }
    pages.insert(m_moodlePages);
    const auto packed = packZip(pages);
    if (const auto written = packed ? writeWhole(path, *packed) : packed.error(); !written)
        return written.error();
    return name;
}

} // namespace retrylab

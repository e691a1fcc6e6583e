#include "classroom/grading/feedbackfolder.h"

#include "classroom/grading/feedbackpage.h"
#include "classroom/grading/grader.h"
#include "classroom/grading/safenames.h"
#include "classroom/results/classfiles.h"
#include "classroom/results/zippacking.h"
#include "support/files/atomicwrite.h"
#include "support/files/writeerror.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

bool isFreeForFeedback(const QString &path)
{
    const QFileInfo info(path);
    if (info.isSymLink() || !info.isFile())
        return !info.isSymLink() && !info.exists();
    QFile file(path);
    return file.open(QIODevice::ReadOnly) && isFeedbackPage(file.read(feedbackPageHeaderSize));
}

} // namespace

Result<> FeedbackFolder::write(const Grade &grade)
{
    const QString &student = grade.student;
    if (const auto created = createFolder(m_path); !created)
        return created.error();
    const QDir folder(m_path);
    const QString stem = safeFileName(student.startsWith(u'.') ? u'_' + student : student);
    QString name = stem + u".html"_s;
    for (int number = 2; m_usedNames.contains(name.toCaseFolded()) || !isFreeForFeedback(folder.filePath(name)); ++number)
        name = u"%1-%2.html"_s.arg(stem, QString::number(number));
    m_usedNames << name.toCaseFolded();
    if (grade.status == Grade::Status::Error)
        return Done{};
    const QByteArray page = feedbackPage(grade);

    if (!grade.moodleFolder.isEmpty())
        m_moodlePages.insert(grade.moodleFolder + u"/retry-lab-feedback.html"_s, page);
    return writeWhole(folder.filePath(name), page);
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

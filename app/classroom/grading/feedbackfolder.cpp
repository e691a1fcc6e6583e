#include "classroom/grading/feedbackfolder.h"

#include "classroom/grading/feedbackpage.h"
#include "classroom/grading/safenames.h"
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

Result<> FeedbackFolder::write(const QString &student, const QByteArray &page)
{
    if (const auto created = createFolder(m_path); !created)
        return created.error();
    const QDir folder(m_path);
    const QString stem = safeFileName(student.startsWith(u'.') ? u'_' + student : student);
    QString name = stem + u".html"_s;
    for (int number = 2; m_usedNames.contains(name.toCaseFolded()) || !isFreeForFeedback(folder.filePath(name)); ++number)
        name = u"%1-%2.html"_s.arg(stem, QString::number(number));
    m_usedNames << name.toCaseFolded();
    return writeWhole(folder.filePath(name), page);
}

} // namespace retrylab

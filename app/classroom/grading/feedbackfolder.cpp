#include "classroom/grading/feedbackfolder.h"

#include "classroom/grading/feedbackpage.h"
#include "classroom/grading/graderecord.h"
#include "classroom/grading/safenames.h"
#include "export/zip/zippacking.h"
#include "support/files/atomicwrite.h"
#include "support/i18n/contexts.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>

#include <algorithm>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

constexpr QStringView kMoodleZipName = u"moodle-feedback.zip";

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

bool hasFeedbackPages(const QString &folder)
{
    return std::ranges::any_of(QDir(folder).entryInfoList({u"*.html"_s}, QDir::Files),
                               [](const QFileInfo &file) { return ownerOfPage(file.filePath()).has_value(); });
}

bool isNameTaken(const QString &path)
{
    const QFileInfo info(path);
    return info.exists() || info.isSymLink();
}

QString pageStem(const QString &student)
{
    return safeFileName(student.startsWith(u'.') ? u'_' + student : student);
}

} // namespace

FeedbackFolder::FeedbackFolder(const QString &path, const GradedClass &graded, OtherWork otherWork)
    : m_path(path), m_manifest(path, graded), m_otherWork(otherWork)
{
    for (const Submission &submission : graded.submissions) {
        reservePage(submission.student, submission.id);
        m_needsMoodleZip |= !submission.moodleFolder.isEmpty();
    }
}

QString FeedbackFolder::pathOf(const QString &name) const
{
    return QDir(m_path).filePath(name);
}

/// Like ownerOfPage(). Another class's IDs mean nothing here.
std::optional<QString> FeedbackFolder::ownerOf(const QString &name) const
{
    const auto owner = ownerOfPage(pathOf(name));
    return owner && !m_manifest.isOfSameClass() ? std::optional(QString()) : owner;
}

/// Avoids the page of a namesake with another ID, and any file that is not a feedback page.
QString FeedbackFolder::pageNameFor(const QString &student, const QString &id) const
{
    const QString idSuffix = u" (%1)"_s.arg(id);
    const QString plain = student.endsWith(idSuffix) ? student.chopped(idSuffix.size()) : student;
    const QString html = u".html"_s;
    QString withId = pageStem(plain + idSuffix) + html, withoutId = pageStem(plain) + html;
    const auto isAvailable = [&](const QString &name) {
        const auto owner = ownerOf(name);
        return !m_usedNames.contains(name.toCaseFolded()) &&
               (owner ? owner->isEmpty() || *owner == id : !isNameTaken(pathOf(name)));
    };
    if (!id.isEmpty()) { // An earlier page has either name, depending on who else was graded then.
        if (ownerOf(withId) && isAvailable(withId))
            return withId;
        if (ownerOf(withoutId) == id && isAvailable(withoutId))
            return withoutId;
    }
    QString name = pageStem(student) + html;
    if (!id.isEmpty() && ownerOf(name) && !isAvailable(name))
        name = withId;
    for (int number = 2; !isAvailable(name); ++number)
        name = u"%1-%2.html"_s.arg(pageStem(student), QString::number(number));
    return name;
}

QString FeedbackFolder::reservePage(const QString &student, const QString &id)
{
    if (!m_pageNames.contains(student)) {
        const QString name = pageNameFor(student, id);
        m_pageNames.insert(student, name);
        m_usedNames << name.toCaseFolded();
    }
    return m_pageNames.value(student);
}

Result<> FeedbackFolder::checkIsOwn(const QString &path) const
{
    if (m_otherWork == OtherWork::Replace || !isNameTaken(path) || m_manifest.lists(path))
        return Done{};
    return Error{ErrorCode::BadArgument,
                 ProgramText::tr("%1 was not replaced, because it has been edited or was not written for this class.")
                     .arg(QDir::toNativeSeparators(path)),
                 {}};
}

Result<> FeedbackFolder::check(bool includesGradebook) const
{
    if (m_otherWork == OtherWork::Keep && !m_manifest.isOfSameClass() && hasFeedbackPages(m_path))
        return Error{ErrorCode::BadArgument,
                     ProgramText::tr("The folder %1 has feedback for another assignment or class, or from an earlier Retry Lab.")
                         .arg(QDir::toNativeSeparators(m_path)),
                     {}};
    QStringList names = m_pageNames.values();
    if (m_needsMoodleZip)
        names << kMoodleZipName.toString();
    if (includesGradebook)
        names << gradebookName.toString();
    for (const QString &name : std::as_const(names)) {
        if (auto checked = checkIsOwn(pathOf(name)); !checked)
            return checked;
    }
    return Done{};
}

Result<> FeedbackFolder::claim() const
{
    const bool isNew = !QFileInfo::exists(m_path);
    if (auto created = createDurableFolder(m_path); !created)
        return created;
    if (isNew)
        QFile::setPermissions(m_path, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
    return m_manifest.save();
}

Result<> FeedbackFolder::writeFile(const QString &path, const QByteArray &content)
{
    if (auto checked = checkIsOwn(path); !checked) // Grading takes minutes, during which the file may have been edited.
        return checked;
    if (auto listed = m_manifest.add(content); !listed)
        return listed;
    return writeWhole(path, content, FileAccess::Private);
}

Result<> FeedbackFolder::write(const GradeRecord &record)
{
    if (record.status() == Grade::Status::Error)
        return Done{};
    const QByteArray page = feedbackPage(record);
    if (!record.moodleFolder.isEmpty())
        m_moodlePages.insert(record.moodleFolder + u"/retry-lab-feedback.html"_s, page);
    const QString path = pathOf(reservePage(record.student, record.id));
    QFile earlier(path);
    const bool isChanged = earlier.open(QIODevice::ReadOnly) && earlier.read(page.size() + 1) != page;
    earlier.close();
    if (isChanged && m_manifest.lists(gradebookPath()))
        m_hasRemovedGradebook = QFile::remove(gradebookPath());
    return writeFile(path, page);
}

Result<> FeedbackFolder::writeGradebook(const QByteArray &copy)
{
    m_hasRemovedGradebook = false;
    return writeFile(gradebookPath(), copy);
}

Result<QString> FeedbackFolder::writeMoodleZip()
{
    if (m_moodlePages.isEmpty())
        return QString();
    const QString path = pathOf(kMoodleZipName.toString());
    QMap<QString, QByteArray> pages;
    if (QFile file(path); m_manifest.lists(path) && file.open(QIODevice::ReadOnly)) {
        if (const auto earlier = unpackZip(file.readAll()))
            pages = *earlier;
    }
    pages.insert(m_moodlePages);
    const auto packed = packZip(pages);
    if (const auto written = packed ? writeFile(path, *packed) : packed.error(); !written)
        return written.error();
    return kMoodleZipName.toString();
}

QString FeedbackFolder::savedText(const QString &moodleZip) const
{
    QStringList sentences{ProgramText::tr("Feedback pages were saved in %1.").arg(QDir::toNativeSeparators(m_path))};
    if (m_hasRemovedGradebook)
        sentences << ProgramText::tr("The earlier %1 was removed, because its scores may be out of date.").arg(gradebookName);
    if (!moodleZip.isEmpty())
        sentences << ProgramText::tr("For Moodle, upload %1 after the grading worksheet.").arg(moodleZip);
    return sentences.join(u' ');
}

} // namespace retrylab

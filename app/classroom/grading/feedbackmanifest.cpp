#include "classroom/grading/feedbackmanifest.h"

#include "classroom/grading/gradestore.h"
#include "handlers/checks/assignment.h"
#include "support/files/atomicwrite.h"
#include "support/files/writeerror.h"

#include <QCryptographicHash>
#include <QDir>
#include <QFile>
#include <QFileInfo>

#include <algorithm>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

constexpr char kSubmissionLine[] = "submission ", kSoleStudentLine[] = "student ", kFileLine[] = "file ";

QByteArray manifestLine(const char *kind, const QByteArray &content)
{
    return kind + QCryptographicHash::hash(content, QCryptographicHash::Sha256).toHex();
}

/// Empty unless it is a regular file that can be read.
QByteArray contentOfRegularFile(const QString &path)
{
    constexpr qint64 kMaxBytes = 200'000'000;
    QFile file(path);
    const QFileInfo info(path);
    return info.isFile() && info.size() <= kMaxBytes && file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

QSet<QByteArray> linesOfClass(const GradedClass &graded)
{
    const GradeStore store(*graded.assignment, u"."_s); // The keys must not depend on the data folder.
    QSet<QByteArray> lines;
    for (const Submission &submission : graded.submissions)
        lines << manifestLine(kSubmissionLine, store.keyOf(submission).toUtf8());
    if (graded.submissions.size() == 1) { // If it is edited in place, no other submission identifies the class.
        const Submission &only = graded.submissions.constFirst();
        const QStringList identity{graded.assignment->id, QFileInfo(graded.download).canonicalFilePath(), only.student, only.id};
        lines << manifestLine(kSoleStudentLine, identity.join(u'\n').toUtf8());
    }
    return lines;
}

} // namespace

FeedbackManifest::FeedbackManifest(const QString &folder, const GradedClass &graded)
    : m_path(QDir(folder).filePath(fileName.toString())), m_lines(linesOfClass(graded))
{
    QList<QByteArray> stored = contentOfRegularFile(m_path).split('\n');
    stored.removeAll(QByteArray());
    const qsizetype known = std::ranges::count_if(stored,
                                                  [](const QByteArray &line) { return line.startsWith(kSubmissionLine); });
    const qsizetype unchanged = std::ranges::count_if(stored, [this](const QByteArray &line) { return m_lines.contains(line); });
    m_isOfSameClass = unchanged > 0 && 2 * unchanged >= std::min(known, graded.submissions.size());
    if (m_isOfSameClass)
        m_lines.unite({stored.cbegin(), stored.cend()});
}

bool FeedbackManifest::lists(const QString &path) const
{
    return m_lines.contains(manifestLine(kFileLine, contentOfRegularFile(path)));
}

Result<> FeedbackManifest::save() const
{
    return writeWhole(m_path, m_lines.values().join('\n') + '\n', FileAccess::Private);
}

Result<> FeedbackManifest::add(const QByteArray &content)
{
    const QByteArray line = manifestLine(kFileLine, content);
    if (m_lines.contains(line))
        return Done{};
    QFile file(m_path);
    if (!file.open(QIODevice::Append | QIODevice::Unbuffered) || !writeAll(file, line + '\n'))
        return writeError(m_path, file.errorString());
    m_lines << line;
    return Done{};
}

} // namespace retrylab

#include "classroom/gradebook/moodlematcher.h"

#include "classroom/gradebook/moodleworksheet.h"
#include "classroom/results/platformnames.h"

#include <QHash>
#include <QRegularExpression>
#include <QSet>

#include <algorithm>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

struct MoodleFolder
{
    qsizetype submission;
    QString name;
    QString key; ///< See moodleNameKey().
    QString id;
};

QList<MoodleFolder> moodleFoldersOf(const QList<Submission> &submissions)
{

    QList<MoodleFolder> folders;
    for (qsizetype index = 0; index < submissions.size(); ++index) {
        const Submission &submission = submissions[index];
        const QString &name = submission.platformName;
        if (submission.platform == LearningPlatform::Moodle)
            folders.append({index, name, moodleNameKey(name), submission.id});
        else if (submission.platform == LearningPlatform::None && !name.isEmpty())
            folders.append({index, name, moodleNameKey(name), {}});
    }
    return folders;
}

class MoodleMatcher
{
public:
    MoodleMatcher(const Gradebook &book, const QList<Submission> &submissions)
        : m_book(book), m_folders(moodleFoldersOf(submissions)), m_nameColumn(moodleNameColumn(book))
    {
        for (qsizetype student = 0; student < book.students.size(); ++student)
            m_studentsById[book.students[student].id] << student;
        findGroups();
    }

    QList<StudentMatch> matches() const
    {
        QList<StudentMatch> matches(m_book.students.size());
        for (const MoodleFolder &folder : m_folders) {
            const QString group = groupOf(folder);
            const QList<qsizetype> members = m_members.value(group);
            const bool isAmbiguous = maySpanGroups(members) || (group != folder.key && folder.key.contains(u'.'));
            for (const qsizetype member : members) {
                matches[member].submissions << folder.submission;
                matches[member].isByGroup = true;
                matches[member].isAmbiguous |= isAmbiguous;
            }
            for (const qsizetype student : members.isEmpty() ? m_studentsById.value(folder.id) : QList<qsizetype>()) {
                if (m_members.isEmpty() ? namesStudent(folder, student)
                                        : folder.key == moodleNameKey(cell(student, m_nameColumn)))
                    matches[student].submissions << folder.submission;
                else if (m_members.isEmpty())
                    matches[student].otherName = folder.name;
            }
        }
        return matches;
    }

private:
    QString cell(qsizetype student, qsizetype column) const { return m_book.table.cell(m_book.students[student].row, column); }

    /// A spreadsheet turns the group "01" into 1, and "1.10" into 1.1, which may also be another group.
    static QString asSavedNumber(const QString &key)
    {
        static const QRegularExpression number(uR"(\A\d{1,9}(?:\.\d{1,6})?\z)"_s);
        return key.contains(number) ? QString::number(key.toDouble(), 'g', 15) : key;
    }

    QString groupOf(const MoodleFolder &folder) const
    {
        return m_members.contains(folder.key) ? folder.key : asSavedNumber(folder.key);
    }

    /// With blind marking, every folder has the same name, which may be in another language than the worksheet.
    bool isBlindFolder(const MoodleFolder &folder, qsizetype student) const
    {
        const Gradebook::Student &row = m_book.students[student];
        return isBlindMarkingName(folder.key) ||
               (row.name.contains(row.id) && m_folders.size() > 1 &&
                std::ranges::all_of(m_folders, [&folder](const MoodleFolder &other) { return other.key == folder.key; }));
    }

    /// Before Moodle 4.1, each member of a group had a folder, named "Group-Full name".
    bool namesStudent(const MoodleFolder &folder, qsizetype student) const
    {
        const QString name = cell(student, m_nameColumn);
        const QString participant = cell(student, m_book.idColumn).chopped(folder.id.size());
        for (const QString &key : {moodleNameKey(name), moodleNameKey(participant)}) {
            if (!key.isEmpty() && (folder.key == key || folder.key.endsWith(u'-' + key)))
                return true;
        }
        return isSamePersonName(folder.name, name) || isBlindFolder(folder, student);
    }

    /// With `byNameAlone`, it also counts the folders of a download from another assignment.
    qsizetype participantMatchCount(bool byNameAlone) const
    {
        QSet<QString> names;
        for (qsizetype student = 0; byNameAlone && student < m_book.students.size(); ++student)
            names << moodleNameKey(cell(student, m_nameColumn));
        return std::ranges::count_if(m_folders, [&](const MoodleFolder &folder) {
            return names.contains(folder.key) || std::ranges::any_of(m_studentsById.value(folder.id), [&](qsizetype student) {
                       return namesStudent(folder, student);
                   });
        });
    }

    /// In any language, the group precedes the grade, or the marker and the grade. An assignment is either for groups or for
    /// individuals, so a column counts only if it explains more folders than the participants do.
    void findGroups()
    {
        const qsizetype titled = m_book.columnTitled(u"Group|Team|그룹|모둠|팀|Gruppe|Groupe|Grupo|Gruppo|Groep|グループ|小组"_s);
        if (titled < 0 && m_book.columnTitled(u"Grade|성적"_s) >= 0)
            return;
        const qsizetype grade = m_book.columns.constLast().index, participants = participantMatchCount(titled < 0);
        for (const qsizetype column : titled >= 0 ? QList{titled} : QList{grade - 2, grade - 1}) {
            if (column <= m_book.idColumn || column == m_nameColumn)
                continue;
            QHash<QString, QList<qsizetype>> members;
            for (qsizetype student = 0; student < m_book.students.size(); ++student) {
                if (const QString group = cell(student, column); !group.isEmpty())
                    members[moodleNameKey(group)] << student;
            }
            const auto groups = std::ranges::count_if(m_folders, [&](const MoodleFolder &folder) {
                return members.contains(folder.key) || members.contains(asSavedNumber(folder.key));
            });
            if (groups > participants || (groups > 0 && groups == participants && column == titled && column < grade)) {
                m_members = members;
                m_groupColumn = column;
                m_submissionTimeColumn = submissionTimeColumn(grade);
                return;
            }
        }
    }

    /// After the grade come the times of the submission and of the last grading. -1 unless both are there.
    qsizetype submissionTimeColumn(qsizetype grade) const
    {
        static const QRegularExpression time(uR"(\A-\z|\d{4}.*\d[:.]\d\d)"_s);
        QList<qsizetype> columns;
        for (qsizetype column = grade + 2; column < m_book.columnCount(); ++column) {
            if (std::ranges::all_of(m_book.students, [&](const Gradebook::Student &student) {
                    return m_book.table.cell(student.row, column).contains(time);
                }))
                columns << column;
        }
        return columns.size() > 1 ? columns.constFirst() : -1;
    }

    /// Two groups can have the same name, or names that differ only in the characters that Moodle removes. The members of one
    /// group share their submission.
    bool maySpanGroups(const QList<qsizetype> &members) const
    {
        QSet<QString> names;
        QSet<bool> hasSubmitted;
        for (const qsizetype member : members) {
            names << cell(member, m_groupColumn);
            hasSubmitted << (cell(member, m_submissionTimeColumn) != u"-");
        }
        return names.size() > 1 || hasSubmitted.size() > 1;
    }

    const Gradebook &m_book;
    const QList<MoodleFolder> m_folders;
    const qsizetype m_nameColumn;
    QHash<QString, QList<qsizetype>> m_studentsById;
    QHash<QString, QList<qsizetype>> m_members; ///< By the key of the group's name. Empty unless the assignment is for groups.
    qsizetype m_groupColumn = -1, m_submissionTimeColumn = -1;
};

} // namespace

QList<StudentMatch> matchMoodleStudents(const Gradebook &book, const QList<Submission> &submissions)
{
    return MoodleMatcher(book, submissions).matches();
}

} // namespace retrylab

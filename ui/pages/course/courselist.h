#pragma once

#include "course/lessons/lessonreader.h"
#include "course/progress/coursestatus.h"
#include "widgets/quietview.h"
#include "widgets/theme.h"

#include <QCoreApplication>
#include <QHash>
#include <QTreeWidget>

#include <memory>
#include <optional>

namespace retrylab {

/// The course in order: a teacher's lessons, the core path, its summary and the optional practice, with the learner's results.
class CourseList : public QuietView<QTreeWidget>
{
    Q_OBJECT

public:
    CourseList();

    /// Nothing is current afterwards. `ownName` is the title of the teacher's lessons.
    void fill(const QString &ownName, const LessonShelf &own, const LessonShelf &builtIn);
    /// Also updates the titles to the current language.
    void showProgress(const Progress &progress, const CourseStatus &status);
    /// Makes the item current, or the first one if the ID is unknown.
    void open(const QString &wanted);
    /// After the last practice item, returns to the summary.
    void openNext();
    /// Opens the first optional lesson that is not finished, or else the first one.
    void openPractice(const Progress &progress);
    /// Includes the units' recaps. Null for a coding stage, the end of a sitting or an unknown ID.
    std::shared_ptr<const Lesson> lesson(const QString &id) const { return m_lessons.value(id); }
    /// Empty for a group or an error.
    static QString idOf(const QTreeWidgetItem *item);

private:
    enum class Section { Own, Core, Summary, PracticeHeading, Practice, Sitting, SittingRecap, Reviews };

    QTreeWidgetItem *addGroup(Section section, int index = 0, QTreeWidgetItem *parent = nullptr);
    static QTreeWidgetItem *addItem(QTreeWidgetItem *group, const QString &id);
    void addMilestone(Section section, QStringView id);
    void addLesson(QTreeWidgetItem *group, const Lesson &lesson);
    void addCourse(const QList<Lesson> &lessons);
    void moveTo(QTreeWidgetItem *item);
    static QString titleOf(const Lesson &lesson);
    QString groupTitle(const QTreeWidgetItem &group) const;
    std::optional<bool> showItem(QTreeWidgetItem &item, const Progress &progress, const CourseStatus &status);
    void showResult(QTreeWidgetItem &item, const Lesson &lesson, const Progress &progress);
    void fitRows(int width);
    const Colors &colors() const;

    QString m_ownName;
    QHash<QString, std::shared_ptr<const Lesson>> m_lessons; ///< By ID.
    QTreeWidgetItem *m_justOpened = nullptr; ///< A group that expanded on becoming current. The same click must not collapse it.
};

} // namespace retrylab

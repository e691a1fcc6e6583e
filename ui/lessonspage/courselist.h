#pragma once

#include "lessons/lessonreader.h"
#include "progress/progress.h"
#include "widgets/quietview.h"

#include <QCoreApplication>
#include <QHash>
#include <QTreeWidget>

#include <memory>

namespace retrylab {

/// The path through the course: a teacher's lessons, then the built-in units, with the learner's results.
class CourseList : public QuietView<QTreeWidget>
{
public:
    CourseList();

    /// Nothing is current afterwards. `ownName` is the title of the teacher's lessons.
    void fill(const QString &ownName, const LessonShelf &own, const LessonShelf &builtIn);
    /// Also updates the titles to the current language.
    void showProgress(const Progress &progress);
    /// Makes the lesson current, or the first one if the ID is unknown.
    void open(const QString &wanted);
    void openNext();
    /// Includes the units' recaps. Null if the ID is unknown.
    std::shared_ptr<const Lesson> lesson(const QString &id) const { return m_lessons.value(id); }
    /// Empty for a group or an error.
    static QString idOf(const QTreeWidgetItem *item);

    Q_DECLARE_TR_FUNCTIONS(retrylab::CourseList)

private:
    QTreeWidgetItem *addGroup(int unit);
    void addLesson(QTreeWidgetItem *group, const Lesson &lesson);
    static QString titleOf(const Lesson &lesson);
    void showResult(QTreeWidgetItem &item, const Lesson &lesson, const Progress &progress);
    void fitRows(int width);

    QString m_ownName;
    QHash<QString, std::shared_ptr<const Lesson>> m_lessons; ///< By ID.
    QTreeWidgetItem *m_justOpened = nullptr; ///< A group that expanded on becoming current. The same click must not collapse it.
};

} // namespace retrylab

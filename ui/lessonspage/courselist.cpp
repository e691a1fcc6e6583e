#include "lessonspage/courselist.h"

#include "i18n/language.h"
#include "lessons/course.h"
#include "lessons/tasks.h"
#include "widgets/theme.h"

#include <QHeaderView>
#include <QScrollBar>
#include <QSignalBlocker>
#include <QStyle>
#include <QTextLayout>

#include <algorithm>
#include <cmath>
#include <utility>

namespace retrylab {

namespace {

constexpr int kIdRole = Qt::UserRole;
constexpr int kUnitRole = Qt::UserRole + 1; ///< The index of a built-in unit, or kOwnLessons.
constexpr int kOwnLessons = -1;
constexpr int kIndent = 10; ///< Room for a group's arrow. Lessons are indented twice as far.

/// Matches the style's layout, in which a line with a fallback font is taller.
int wrappedHeight(const QString &text, const QFont &font, int width)
{
    QTextLayout layout(text, font);
    QTextOption wraps;
    wraps.setWrapMode(QTextOption::WordWrap);
    layout.setTextOption(wraps);
    qreal height = 0;
    layout.beginLayout();
    for (QTextLine line = layout.createLine(); line.isValid(); line = layout.createLine()) {
        line.setLineWidth(width);
        height += line.height();
    }
    layout.endLayout();
    return int(std::ceil(height));
}

bool isFinished(const Lesson &lesson, const Progress &progress)
{
    const auto answers = progress.firstAnswers(lesson.id);
    return std::ranges::all_of(lesson.questions, [&answers](const Question &question) {
        return question.isTask() ? answers.value(question.id).right : !question.isGraded() || answers.contains(question.id);
    });
}

} // namespace

CourseList::CourseList()
{
    setObjectName(QStringLiteral("lessons"));
    setColumnCount(2);
    setHeaderHidden(true);
    setIndentation(kIndent);
    setExpandsOnDoubleClick(false); // A single click expands a group.
    setWordWrap(true);
    setVerticalScrollMode(ScrollPerPixel); // Scrolling by rows can leave a tall row cut off.
    header()->setStretchLastSection(false);
    header()->setSectionResizeMode(0, QHeaderView::Stretch);
    header()->setSectionResizeMode(1, QHeaderView::ResizeToContents);
    connect(header(), &QHeaderView::sectionResized, this, [this](int section, int, int width) {
        if (section == 0)
            fitRows(width); // The header still reports the old width.
    });
    connect(this, &QTreeWidget::currentItemChanged, this, [this](QTreeWidgetItem *item) {
        m_justOpened = item && item->childCount() > 0 && !item->isExpanded() ? item : nullptr;
        if (m_justOpened)
            item->setExpanded(true); // Lets the arrow keys continue into the group.
    });
    connect(this, &QTreeWidget::itemClicked, this, [this](QTreeWidgetItem *item) {
        if (item->childCount() > 0 && std::exchange(m_justOpened, nullptr) != item)
            item->setExpanded(!item->isExpanded());
    });
    connect(this, &QTreeWidget::expanded, this, [this](const QModelIndex &index) {
        // Queued, because the list updates its scroll range later. It may have been refilled by then.
        const auto reveal = [this, group = QPersistentModelIndex(index)] {
            if (!group.isValid())
                return;
            scrollTo(model()->index(model()->rowCount(group) - 1, 0, group));
            scrollTo(group);
            if (currentIndex().parent() == group)
                scrollTo(currentIndex());
        };
        QMetaObject::invokeMethod(this, reveal, Qt::QueuedConnection);
    });
}

QString CourseList::idOf(const QTreeWidgetItem *item)
{
    return item ? item->data(0, kIdRole).toString() : QString();
}

QTreeWidgetItem *CourseList::addGroup(int unit)
{
    auto *group = new QTreeWidgetItem(this);
    group->setData(0, kUnitRole, unit);
    group->setFlags(Qt::ItemIsEnabled);
    group->setTextAlignment(1, Qt::AlignRight | Qt::AlignTop);
    QFont bold;
    bold.setBold(true);
    group->setFont(0, bold);
    return group;
}

void CourseList::addLesson(QTreeWidgetItem *group, const Lesson &lesson)
{
    auto *item = new QTreeWidgetItem(group);
    item->setData(0, kIdRole, lesson.id);
    item->setTextAlignment(1, Qt::AlignRight | Qt::AlignTop);
    m_lessons.insert(lesson.id, std::make_shared<const Lesson>(lesson));
}

void CourseList::fill(const QString &ownName, const LessonShelf &own, const LessonShelf &builtIn)
{
    const QSignalBlocker quiet(this);
    clear();
    m_lessons.clear();
    m_justOpened = nullptr;
    m_ownName = ownName;
    if (!own.lessons.isEmpty() || !own.errors.isEmpty()) {
        QTreeWidgetItem *group = addGroup(kOwnLessons);
        for (const Lesson &lesson : own.lessons)
            addLesson(group, lesson);
        for (const Error &error : own.errors) {
            auto *item = new QTreeWidgetItem(group, {QStringLiteral("⚠ ") + error.text()});
            item->setFlags(Qt::ItemIsEnabled);
            item->setFirstColumnSpanned(true);
            item->setToolTip(0, error.text());
        }
        group->setExpanded(true);
    }
    const QList<CourseUnit> &units = builtInCourse().units;
    for (int unit = 0; unit < units.size() && !builtIn.lessons.isEmpty(); ++unit) {
        QTreeWidgetItem *group = addGroup(unit);
        for (const QString &id : units[unit].lessons) {
            if (const auto found = std::ranges::find(builtIn.lessons, id, &Lesson::id); found != builtIn.lessons.end())
                addLesson(group, *found);
        }
        addLesson(group, units[unit].recap);
    }
}

void CourseList::open(const QString &wanted)
{
    QTreeWidgetItem *chosen = nullptr;
    for (QTreeWidgetItemIterator it(this); *it; ++it) {
        const QString id = idOf(*it);
        if (!id.isEmpty() && (!chosen || id == wanted))
            chosen = *it;
    }
    setCurrentItem(chosen);
}

void CourseList::openNext()
{
    QTreeWidgetItem *group = currentItem() ? currentItem()->parent() : nullptr;
    for (QTreeWidgetItemIterator it(currentItem() ? currentItem() : topLevelItem(0)); *++it;) { // Includes collapsed groups.
        if (idOf(*it).isEmpty())
            continue;
        if (group && group != (*it)->parent())
            group->setExpanded(false);
        return setCurrentItem(*it);
    }
}

QString CourseList::titleOf(const Lesson &lesson)
{
    const QString &title = lesson.proseIn(Language::current()).title;
    if (lesson.runs.isEmpty())
        return tr("Recap of terms");
    if (const Question *task = lesson.task()) {
        const bool breaks = task->kind == Question::Kind::Break;
        if (const QString difficulty = difficultyText(*task); !difficulty.isEmpty())
            return (breaks ? tr("Break it (%1): %2") : tr("Repair it (%1): %2")).arg(difficulty, title);
        return (breaks ? tr("Break it: %1") : tr("Repair it: %1")).arg(title);
    }
    if (const qsizetype exercise = builtInCourse().chapterExercises.indexOf(lesson.id); exercise >= 0)
        return tr("Chapter exercise %1: %2").arg(QString::number(exercise + 1), title);
    return lesson.level > 0 ? tr("Exercise: %1").arg(title) : title;
}

void CourseList::showProgress(const Progress &progress)
{
    const Colors &c = colorsOf(palette());
    for (int i = 0; i < topLevelItemCount(); ++i) {
        QTreeWidgetItem &group = *topLevelItem(i);
        int finished = 0, total = 0;
        for (int row = 0; row < group.childCount(); ++row) {
            QTreeWidgetItem &item = *group.child(row);
            const auto one = lesson(idOf(&item));
            if (!one)
                continue;
            item.setText(0, titleOf(*one));
            item.setToolTip(0, one->level > 0 ? item.text(0) + u' ' + QString(one->level, u'●') : item.text(0));
            showResult(item, *one, progress);
            total += one->questions.isEmpty() ? 0 : 1;
            finished += !one->questions.isEmpty() && isFinished(*one, progress) ? 1 : 0;
        }
        const int unit = group.data(0, kUnitRole).toInt();
        group.setText(0, unit == kOwnLessons ? m_ownName
                                             : QString::number(unit + 1) + QStringLiteral(". ") +
                                                   builtInCourse().units[unit].recap.proseIn(Language::current()).title);
        group.setToolTip(0, group.text(0));
        group.setText(1, QStringLiteral("%1/%2").arg(finished).arg(total));
        group.setToolTip(1, tr("Finished: %1 of %2").arg(finished).arg(total));
        group.setForeground(1, finished == total ? c.good : c.dim);
    }
    fitRows(header()->sectionSize(0));
}

/// For a task, shows the best solution so far.
void CourseList::showResult(QTreeWidgetItem &item, const Lesson &lesson, const Progress &progress)
{
    const Colors &c = colorsOf(palette());
    if (const Question *task = lesson.task()) {
        const auto effort = effortOf(lesson, *task, progress.lessons.value(lesson.id).value(task->id));
        item.setText(1, !effort ? QString() : earnsStar(*task, *effort) ? QStringLiteral("✓★") : QStringLiteral("✓"));
        item.setForeground(1, c.good);
        item.setToolTip(1, effort ? effortText(*task, *effort) : QString());
        return;
    }
    const int right = progress.right(lesson), graded = lesson.gradedQuestions();
    const bool isAgain = progress.first.contains(lesson.id);
    item.setText(1, progress.answered(lesson) > 0
                        ? QStringLiteral("%1/%2").arg(right).arg(graded) + (isAgain ? QStringLiteral(" ↻") : QString())
                        : QString());
    item.setForeground(1, right == graded ? c.good : c.warn);
    item.setToolTip(1, isAgain ? tr("correct after viewing the solution") : tr("correct first time"));
}

/// QTreeWidget wraps text but does not adjust the row heights.
void CourseList::fitRows(int width)
{
    const int margins = 2 * (style()->pixelMetric(QStyle::PM_FocusFrameHMargin, nullptr, this) + 1);
    const int room = width - 2 * kIndent - margins;
    int longest = 0; // The width of the longest word.
    for (QTreeWidgetItemIterator it(this); *it; ++it) {
        const bool isLesson = (*it)->data(0, kIdRole).isValid();
        QFont shown = font();
        shown.setBold(!(*it)->parent());
        (*it)->setSizeHint(0, {0, wrappedHeight((*it)->text(0), shown, (*it)->parent() ? room : room + kIndent) + 6});
        for (const QString &word : isLesson ? (*it)->text(0).split(u' ') : QStringList())
            longest = std::max(longest, fontMetrics().horizontalAdvance(word));
    }
    const int score = fontMetrics().horizontalAdvance(QStringLiteral("00/00")) + margins;
    setMinimumWidth(longest + 2 * kIndent + margins + score + verticalScrollBar()->sizeHint().width() + 2 * frameWidth());
}

} // namespace retrylab

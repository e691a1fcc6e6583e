#include "pages/course/courselist.h"

#include "course/lessons/course.h"
#include "course/lessons/tasks.h"
#include "support/i18n/language.h"
#include "widgets/style.h"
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
constexpr int kSectionRole = Qt::UserRole + 1;
constexpr int kGroupIndexRole = Qt::UserRole + 2; ///< Of a core part or a unit.
constexpr int kMinutesRole = Qt::UserRole + 3;    ///< Only core items have an estimate.
constexpr int kIndent = 10;                       ///< For each level; it has room for a group's arrow.
constexpr int kRowPadding = 6;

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

QList<QTreeWidgetItem *> groupsOf(const QTreeWidgetItem *item)
{
    QList<QTreeWidgetItem *> groups;
    for (QTreeWidgetItem *group = item ? item->parent() : nullptr; group; group = group->parent())
        groups << group;
    return groups;
}

} // namespace

CourseList::CourseList()
{
    setObjectName(QStringLiteral("lessons"));
    setProperty(kFramelessProperty, true);
    viewport()->setBackgroundRole(QPalette::Window);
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
            if (!group.isValid() || !isExpanded(group))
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

QTreeWidgetItem *CourseList::addGroup(Section section, int index, QTreeWidgetItem *parent)
{
    auto *group = new QTreeWidgetItem(parent ? parent : invisibleRootItem());
    group->setData(0, kSectionRole, int(section));
    group->setData(0, kGroupIndexRole, index);
    group->setFlags(Qt::ItemIsEnabled);
    group->setTextAlignment(1, Qt::AlignRight | Qt::AlignVCenter);
    QFont font;
    font.setBold(section != Section::Practice && section != Section::Sitting);
    group->setFont(0, font);
    return group;
}

QTreeWidgetItem *CourseList::addItem(QTreeWidgetItem *group, const QString &id)
{
    auto *item = new QTreeWidgetItem(group);
    item->setData(0, kIdRole, id);
    item->setTextAlignment(1, Qt::AlignRight | Qt::AlignVCenter);
    return item;
}

void CourseList::addMilestone(Section section, QStringView id)
{
    QTreeWidgetItem *item = addGroup(section);
    item->setData(0, kIdRole, id.toString());
    item->setFlags(Qt::ItemIsEnabled | Qt::ItemIsSelectable);
}

void CourseList::addLesson(QTreeWidgetItem *group, const Lesson &lesson)
{
    addItem(group, lesson.id);
    m_lessons.insert(lesson.id, std::make_shared<const Lesson>(lesson));
}

void CourseList::addCourse(const QList<Lesson> &lessons)
{
    const Course &course = builtInCourse();
    for (const Lesson &lesson : lessons)
        m_lessons.insert(lesson.id, std::make_shared<const Lesson>(lesson));
    for (int part = 0; part < course.core.size(); ++part) {
        if (part == 0 || course.core[part].sitting != course.core[part - 1].sitting) {
            if (part > 0)
                addMilestone(Section::SittingRecap, kSittingRecapId);
            addGroup(Section::Sitting, course.core[part].sitting);
        }
        QTreeWidgetItem *group = addGroup(Section::Core, part);
        for (const CourseItem &item : course.core[part].items)
            addItem(group, item.id)->setData(0, kMinutesRole, item.minutes);
    }
    addMilestone(Section::Summary, kCourseSummaryId);
    QTreeWidgetItem *practice = addGroup(Section::PracticeHeading);
    QTreeWidgetItem *reviews = addGroup(Section::Reviews, 0, practice);
    for (const QString &id : course.furtherReviews())
        addItem(reviews, id);
    for (int unit = 0; unit < course.units.size(); ++unit) {
        QTreeWidgetItem *group = addGroup(Section::Practice, unit, practice);
        for (const QString &id : course.practiceOf(course.units[unit]))
            addItem(group, id);
        addLesson(group, course.units[unit].recap);
    }
}

void CourseList::fill(const QString &ownName, const LessonShelf &own, const LessonShelf &builtIn)
{
    const QSignalBlocker quiet(this);
    clear();
    m_lessons.clear();
    m_justOpened = nullptr;
    m_ownName = ownName;
    if (!own.lessons.isEmpty() || !own.errors.isEmpty()) {
        QTreeWidgetItem *group = addGroup(Section::Own);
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
    if (!builtIn.lessons.isEmpty())
        addCourse(builtIn.lessons);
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
    if (topLevelItemCount() == 0)
        return;
    for (QTreeWidgetItemIterator it(currentItem() ? currentItem() : topLevelItem(0)); *++it;) { // Includes collapsed groups.
        if (!idOf(*it).isEmpty())
            return moveTo(*it);
    }
    open(kCourseSummaryId.toString());
}

void CourseList::openPractice(const Progress &progress)
{
    QTreeWidgetItem *first = nullptr;
    for (QTreeWidgetItemIterator it(this); *it; ++it) {
        const auto one = lesson(idOf(*it));
        if (!one || Section((*it)->parent()->data(0, kSectionRole).toInt()) != Section::Practice)
            continue;
        if (!isLessonFinished(*one, progress))
            return moveTo(*it);
        first = first ? first : *it;
    }
    moveTo(first);
}

/// Collapses the groups that are left behind.
void CourseList::moveTo(QTreeWidgetItem *item)
{
    const QList<QTreeWidgetItem *> entered = groupsOf(item);
    for (QTreeWidgetItem *group : groupsOf(currentItem()))
        group->setExpanded(entered.contains(group));
    setCurrentItem(item);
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
    return lesson.level > 0 ? tr("Exercise: %1").arg(title) : title;
}

QString CourseList::groupTitle(const QTreeWidgetItem &group) const
{
    const int index = group.data(0, kGroupIndexRole).toInt();
    switch (Section(group.data(0, kSectionRole).toInt())) {
    case Section::Own: return m_ownName;
    case Section::Core: return QStringLiteral("%1. %2").arg(QString::number(index + 1), builtInCourse().core[index].text.title());
    case Section::Sitting:
        return (index == 1 ? tr("First sitting · %1 min") : tr("Second sitting · %1 min")).arg(builtInCourse().minutesOf(index));
    case Section::SittingRecap: return tr("Recap and break");
    case Section::Summary: return tr("Summary and hand-in");
    case Section::PracticeHeading: return tr("Optional practice");
    case Section::Reviews: return tr("More code reviews");
    case Section::Practice: return builtInCourse().units[index].recap.proseIn(Language::current()).title;
    }
    return {};
}

void CourseList::showProgress(const Progress &progress, const CourseStatus &status)
{
    const Colors &c = colors();
    for (QTreeWidgetItemIterator it(this); *it; ++it) {
        QTreeWidgetItem &group = **it;
        if (!group.data(0, kSectionRole).isValid())
            continue;
        const auto section = Section(group.data(0, kSectionRole).toInt());
        group.setText(0, groupTitle(group));
        group.setToolTip(0, group.text(0));
        if (section == Section::Sitting) {
            group.setForeground(0, c.dim);
            group.setTextAlignment(0, Qt::AlignLeft | Qt::AlignBottom);
        }
        if (group.childCount() == 0 || section == Section::PracticeHeading)
            continue;
        int finished = 0, total = 0;
        for (int row = 0; row < group.childCount(); ++row) {
            const std::optional<bool> isFinished = showItem(*group.child(row), progress, status);
            total += isFinished.has_value() ? 1 : 0;
            finished += isFinished.value_or(false) ? 1 : 0;
        }
        group.setText(1, QStringLiteral("%1/%2").arg(finished).arg(total));
        group.setToolTip(1, tr("Finished: %1 of %2").arg(finished).arg(total));
        group.setForeground(1, finished == total ? c.good : c.dim);
    }
    fitRows(header()->sectionSize(0));
}

/// Returns whether the item is finished; nothing if there is nothing to do in it.
std::optional<bool> CourseList::showItem(QTreeWidgetItem &item, const Progress &progress, const CourseStatus &status)
{
    const Colors &c = colors();
    std::optional<bool> isFinished;
    if (const auto one = lesson(idOf(&item))) {
        item.setText(0, titleOf(*one));
        item.setToolTip(0, one->level > 0 ? item.text(0) + u' ' + QString(one->level, u'●') : item.text(0));
        showResult(item, *one, progress);
        if (!one->questions.isEmpty())
            isFinished = isLessonFinished(*one, progress);
        if (isFinished == false && item.data(0, kMinutesRole).isValid() && !status.isLeft(one->id)) {
            item.setText(1, QStringLiteral("✓"));
            item.setToolTip(1, tr("You have finished the lessons that this one replaces"));
            item.setForeground(1, c.good);
            isFinished = true;
        }
    } else if (const CourseStage *stage = builtInCourse().stage(idOf(&item))) {
        const bool isPassed = progress.passedStages().contains(stage->id);
        const qsizetype warnings = status.warnings.value(stage->id).size();
        item.setText(0, builtInCourse().stageTitle(*stage));
        item.setToolTip(0, item.text(0));
        item.setText(1, !isPassed ? QString() : warnings > 0 ? QStringLiteral("△") : QStringLiteral("✓"));
        item.setToolTip(1, passedText(warnings));
        item.setForeground(1, warnings > 0 ? c.warn : c.good);
        isFinished = isPassed;
    }
    if (const int minutes = item.data(0, kMinutesRole).toInt(); minutes > 0 && item.text(1).isEmpty()) {
        item.setText(1, tr("%1 min").arg(minutes));
        item.setToolTip(1, tr("estimated time"));
        item.setForeground(1, c.dim);
    }
    return isFinished;
}

/// For a task, shows the best solution so far.
void CourseList::showResult(QTreeWidgetItem &item, const Lesson &lesson, const Progress &progress)
{
    const Colors &c = colors();
    if (const Question *task = lesson.task()) {
        const AnswerRecord record = progress.lessons.value(lesson.id).value(task->id);
        const auto effort = effortOf(lesson, *task, record);
        item.setText(1, !effort ? QString() : earnsStar(lesson, *task, record) ? QStringLiteral("✓★") : QStringLiteral("✓"));
        item.setForeground(1, c.good);
        item.setToolTip(1, effort ? effortText(*task, *effort) : QString());
        return;
    }
    const bool isAgain = progress.first.contains(lesson.id) && progress.answered(lesson) > 0;
    Progress shown = progress;
    if (!isAgain) // A lesson that has only been reopened keeps its first score.
        shown.lessons.insert(lesson.id, progress.firstAnswers(lesson.id));
    const int right = shown.right(lesson), graded = lesson.gradedQuestions();
    item.setText(1, shown.answered(lesson) > 0
                        ? QStringLiteral("%1/%2").arg(right).arg(graded) + (isAgain ? QStringLiteral(" ↻") : QString())
                        : QString());
    item.setForeground(1, right == graded ? c.good : c.warn);
    item.setToolTip(1, isAgain ? tr("correct after viewing the solution") : tr("correct first time"));
}

/// QTreeWidget wraps text but does not adjust the row heights.
void CourseList::fitRows(int width)
{
    const int margins = 2 * (style()->pixelMetric(QStyle::PM_FocusFrameHMargin, nullptr, this) + 1);
    int longest = 0; // The width of the longest word, with its indentation.
    for (QTreeWidgetItemIterator it(this); *it; ++it) {
        const bool isLesson = (*it)->data(0, kIdRole).isValid();
        const int indent = kIndent * int(groupsOf(*it).size() + 1);
        QFont shown = font();
        shown.setBold((*it)->font(0).bold());
        (*it)->setSizeHint(0, {0, wrappedHeight((*it)->text(0), shown, width - indent - margins) + kRowPadding});
        for (const QString &word : isLesson ? (*it)->text(0).split(u' ') : QStringList())
            longest = std::max(longest, indent + fontMetrics().horizontalAdvance(word));
    }
    const int score = std::max(fontMetrics().horizontalAdvance(QStringLiteral("00/00")),
                               fontMetrics().horizontalAdvance(tr("%1 min").arg(10))) +
                      margins;
    setMinimumWidth(longest + margins + score + verticalScrollBar()->sizeHint().width() + 2 * frameWidth());
}

/// The page redraws the list when its own palette changes, which is before the list's does.
const Colors &CourseList::colors() const
{
    return colorsOf(window()->palette());
}

} // namespace retrylab

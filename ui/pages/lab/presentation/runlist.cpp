#include "pages/lab/presentation/runlist.h"

#include "export/lecture/settingstext.h"
#include "export/lecture/slide.h"
#include "pages/lab/presentation/slideeditor.h"
#include "pages/lab/presentation/slideoptionsdialog.h"

#include <QEvent>
#include <QGridLayout>
#include <QHBoxLayout>
#include <QLabel>
#include <QListWidget>
#include <QMenu>
#include <QPushButton>
#include <QShortcut>
#include <QSignalBlocker>
#include <QStyledItemDelegate>
#include <QToolButton>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

/// Puts the number of each step before its name, as the presentation counts them.
class StepNumberDelegate : public QStyledItemDelegate
{
public:
    using QStyledItemDelegate::QStyledItemDelegate;

protected:
    void initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const override
    {
        QStyledItemDelegate::initStyleOption(option, index);
        option->text.prepend(QStringLiteral("%1. ").arg(index.row() + 1));
    }
};

/// A list without a current row normally takes its first one when it gets the focus, which would show that run.
class PassiveList : public QListWidget
{
protected:
    void focusInEvent(QFocusEvent *event) override
    {
        if (currentItem())
            QListWidget::focusInEvent(event);
        else
            QFrame::focusInEvent(event); // NOLINT(bugprone-parent-virtual-call): skipping the item view is the point.
    }
};

bool isPlainRun(const SavedRun &run)
{
    return !run.isText() && !run.options && !run.comparedRun &&
           (run.name + run.words + run.question + run.answerTitle + run.conclusion).isEmpty();
}

} // namespace

RunList::RunList(QWidget *parent)
    : QWidget(parent), m_title(new QLabel), m_expand(new QToolButton), m_close(new QToolButton), m_list(new PassiveList),
      m_editor(new SlideEditor), m_addTitle(new QAction(this)), m_addText(new QAction(this)), m_add(new QPushButton),
      m_options(new QPushButton), m_present(new QPushButton), m_export(new QPushButton), m_compare(new QPushButton),
      m_remove(new QPushButton), m_undo(new QPushButton), m_save(new QPushButton), m_saveAs(new QPushButton)
{
    QFont bold = m_title->font();
    bold.setBold(true);
    m_title->setFont(bold);
    m_expand->setObjectName(QStringLiteral("editAsLecture"));
    m_expand->hide();
    m_close->setAutoRaise(true);
    m_close->setText(QStringLiteral("✕"));
    m_close->setObjectName(QStringLiteral("closeRuns"));
    m_list->setObjectName(QStringLiteral("runs"));
    m_list->setWordWrap(true);
    m_list->setItemDelegate(new StepNumberDelegate(m_list));
    m_list->setAlternatingRowColors(true); // Instead of spacing: a run dropped into a gap between rows would move to the end.
    m_list->setDragDropMode(QAbstractItemView::InternalMove);
    m_list->setSelectionMode(QAbstractItemView::ExtendedSelection);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_addTitle->setObjectName(QStringLiteral("addTitleSlide"));
    m_addText->setObjectName(QStringLiteral("addTextSlide"));
    m_add->setMenu(new QMenu(m_add));
    m_add->menu()->addActions({m_addTitle, m_addText});
    m_options->setObjectName(QStringLiteral("slideOptions"));
    m_present->setObjectName(QStringLiteral("presentLecture"));
    m_export->setObjectName(QStringLiteral("exportLecture"));
    m_compare->setObjectName(QStringLiteral("sideBySideWanted"));
    m_remove->setObjectName(QStringLiteral("removeRun"));
    m_undo->setObjectName(QStringLiteral("undoRemoveRun"));
    m_save->setObjectName(QStringLiteral("saveLecture"));
    m_saveAs->setObjectName(QStringLiteral("saveRuns"));

    auto *title = new QHBoxLayout;
    title->addWidget(m_title, 1);
    title->addWidget(m_expand);
    title->addWidget(m_close);
    auto *buttons = new QGridLayout;
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(3);
    layout->addLayout(title);
    auto *body = new QBoxLayout(QBoxLayout::TopToBottom);
    body->addWidget(m_list, 1);
    body->addWidget(m_editor);
    layout->addLayout(body, 1);
    layout->addLayout(buttons);
    arrange(false);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred); // The wide form must not keep the list from becoming narrow.

    connect(m_list, &QListWidget::currentRowChanged, this, [this] { pick(false); });
    connect(m_list, &QListWidget::itemClicked, this, [this] { pick(false); }); // The page may have switched to another run.
    connect(m_list, &QListWidget::itemSelectionChanged, this, &RunList::updateButtons);
    connect(m_list->model(), &QAbstractItemModel::rowsMoved, this, &RunList::noteEdit);
    for (const int by : {-1, 1}) {
        auto *key = new QShortcut(Qt::ALT | (by < 0 ? Qt::Key_Up : Qt::Key_Down), m_list);
        key->setContext(Qt::WidgetShortcut);
        connect(key, &QShortcut::activated, this, [this, by] { move(by); });
    }
    connect(m_editor, &SlideEditor::textEdited, this,
            [this](QString SavedRun::*field, const QString &text) { editCurrent([&](SavedRun &step) { step.*field = text; }); });
    connect(m_options, &QPushButton::clicked, this, &RunList::editOptions);
    connect(m_addTitle, &QAction::triggered, this, [this] { addTextSlide(0); });
    connect(m_addText, &QAction::triggered, this, [this] { addTextSlide(current() ? currentRow() + 1 : count()); });
    connect(m_present, &QPushButton::clicked, this, [this] {
        if (!current())
            select(canReturn() ? m_list->row(itemFor(m_lastShownId)) : 0, false);
        Q_EMIT presentWanted();
    });
    connect(m_compare, &QPushButton::clicked, this, [this] { Q_EMIT comparisonWanted(chosen()); });
    connect(m_remove, &QPushButton::clicked, this, &RunList::remove);
    connect(m_save, &QPushButton::clicked, this, &RunList::saveWanted);
    connect(m_saveAs, &QPushButton::clicked, this, &RunList::saveAsWanted);
    connect(m_undo, &QPushButton::clicked, this, &RunList::undoRemove);
    connect(new QShortcut(QKeySequence::Undo, this), &QShortcut::activated, m_undo, &QPushButton::click);
    connect(m_expand, &QToolButton::clicked, this, [this] {
        focusList();
        setCollapsed(false);
    });
    connect(m_close, &QToolButton::clicked, this, &RunList::closeWanted);
    retranslate();
}

void RunList::add(const QList<SavedRun> &runs, bool areSaved)
{
    const int first = m_list->count();
    for (const SavedRun &run : runs)
        insert(m_list->count(), run);
    if (areSaved)
        setCollapsed(runs.size() == 1 && isPlainRun(runs.constFirst()));
    else
        noteEdit();
    select(first, false);
}

void RunList::setCollapsed(bool collapsed)
{
    if (std::exchange(m_isCollapsed, collapsed) == collapsed)
        return;
    m_expand->setVisible(collapsed);
    m_editor->setHidden(collapsed);
    for (QPushButton *button : {m_options, m_add, m_compare, m_remove, m_undo, m_save, m_saveAs, m_present, m_export})
        button->setHidden(collapsed);
    m_list->setWordWrap(!collapsed);
    fitListHeight();
    updateButtons();
    Q_EMIT collapsedChanged(collapsed);
}

void RunList::fitListHeight()
{
    const int oneRow = m_isCollapsed ? m_list->sizeHintForRow(0) + 2 * m_list->frameWidth() : 0;
    m_list->setMinimumHeight(oneRow);
    m_list->setMaximumHeight(m_isCollapsed ? oneRow : QWIDGETSIZE_MAX);
}

void RunList::insert(int row, const SavedRun &run)
{
    auto *line = new QListWidgetItem(uniqueName(run));
    line->setData(Qt::UserRole, ++m_lastId);
    m_runs.insert(m_lastId, run);
    m_list->insertItem(row, line);
}

/// Adds a number if needed, because a search can find several runs with the same label.
QString RunList::uniqueName(const SavedRun &run) const
{
    const bool hasTitle = run.isText() || !run.scenario.isEmpty() || !run.name.isEmpty();
    const SlideOptions options = slideOptions(run);
    QString label = markedTitle(hasTitle ? slideTitle(run).left(200) : labelOf(run.recording) + durabilitySuffix(run.recording),
                                options);
    if (run.comparedRun)
        label = tr("%1 (comparison)").arg(label);
    else if (options.request >= 0)
        label = tr("%1 (selected request)").arg(label);
    QString name = label;
    for (int number = 2; !m_list->findItems(name, Qt::MatchExactly).isEmpty(); ++number)
        name = QStringLiteral("%1 (%2)").arg(label).arg(number);
    return name;
}

void RunList::clear()
{
    const QSignalBlocker quiet(m_list);
    m_list->clear();
    m_runs.clear();
    m_removed.clear();
    markSaved(m_revision);
    setCollapsed(false);
    Q_EMIT cleared();
}

void RunList::noteEdit()
{
    ++m_revision;
    setCollapsed(false);
    QMetaObject::invokeMethod(this, &RunList::edited, Qt::QueuedConnection);
    updateButtons();
}

void RunList::markSaved(int saved)
{
    m_savedRevision = saved;
    updateButtons();
}

QListWidgetItem *RunList::itemFor(int number) const
{
    for (int row = 0; row < m_list->count(); ++row) {
        if (m_list->item(row)->data(Qt::UserRole).toInt() == number)
            return m_list->item(row);
    }
    return nullptr;
}

const SavedRun *RunList::lastShown() const
{
    const auto run = m_runs.constFind(m_lastShownId);
    return run == m_runs.constEnd() ? nullptr : &*run;
}

void RunList::returnToLastRun()
{
    start(m_list->row(itemFor(m_lastShownId)));
}

void RunList::start(int row)
{
    select(row, true);
}

int RunList::currentRow() const
{
    return m_list->currentRow();
}

QStringList RunList::titles() const
{
    QStringList titles;
    for (const SavedRun &run : runs())
        titles << markedTitle(slideTitle(run), slideOptions(run));
    return titles;
}

void RunList::setExportMenu(QMenu *menu)
{
    m_export->setMenu(menu);
}

void RunList::hideConclusion()
{
    m_editor->hideConclusion();
}

void RunList::focusList()
{
    m_list->setFocus();
}

void RunList::deselect()
{
    const QSignalBlocker quiet(m_list);
    if (const QListWidgetItem *line = m_list->currentItem())
        m_lastShownId = line->data(Qt::UserRole).toInt();
    m_list->setCurrentRow(-1);
    m_list->clearSelection();
    pick(false);
}

QList<SavedRun> RunList::runs() const
{
    QList<SavedRun> runs;
    for (int row = 0; row < m_list->count(); ++row)
        runs.append(m_runs[m_list->item(row)->data(Qt::UserRole).toInt()]);
    return runs;
}

QList<SavedRun> RunList::chosen() const
{
    QList<SavedRun> runs;
    for (int row = 0; row < m_list->count(); ++row) {
        if (const QListWidgetItem *line = m_list->item(row); line->isSelected())
            runs.append(m_runs[line->data(Qt::UserRole).toInt()]);
    }
    return runs;
}

const SavedRun *RunList::current() const
{
    const QListWidgetItem *line = m_list->currentItem();
    const auto run = line ? m_runs.constFind(line->data(Qt::UserRole).toInt()) : m_runs.constEnd();
    return run == m_runs.constEnd() ? nullptr : &*run;
}

bool RunList::go(int by, bool skipsOptional)
{
    const QList<SavedRun> steps = runs();
    int row = m_list->currentRow() + by;
    while (skipsOptional && row >= 0 && row < steps.size() && slideOptions(steps[row]).isOptional)
        row += by;
    if (row < 0 || row >= m_list->count())
        return false;
    select(row, by > 0);
    return true;
}

void RunList::select(int row, bool isNext)
{
    {
        const QSignalBlocker quiet(m_list);
        m_list->setCurrentRow(row, QItemSelectionModel::ClearAndSelect);
    }
    pick(isNext);
}

void RunList::pick(bool isNext)
{
    const SavedRun *run = current();
    showTexts();
    updateButtons();
    if (run)
        Q_EMIT picked(*run, isNext);
}

void RunList::editCurrent(const std::function<void(SavedRun &)> &change)
{
    QListWidgetItem *line = m_list->currentItem();
    if (!line)
        return;
    SavedRun &step = m_runs[line->data(Qt::UserRole).toInt()];
    change(step);
    line->setText({});
    line->setText(uniqueName(step));
    noteEdit();
    Q_EMIT textsChanged();
}

void RunList::editOptions()
{
    auto *dialog = new SlideOptionsDialog(*current(), this);
    connect(dialog, &QDialog::accepted, this, [this, dialog, line = m_list->currentItem()] {
        if (line == m_list->currentItem())
            editCurrent([dialog](SavedRun &step) { step = dialog->step(); });
    });
    dialog->open();
}

void RunList::addTextSlide(int row)
{
    insert(row, {});
    noteEdit();
    select(row, false);
    m_editor->focusName();
}

void RunList::showTexts()
{
    m_editor->setStep(current(), currentRow() == 0);
}

void RunList::updateButtons()
{
    const qsizetype chosen = m_list->selectedItems().size();
    m_compare->setEnabled((chosen == 1 || chosen == 2) && std::ranges::none_of(this->chosen(), &SavedRun::isText));
    m_options->setEnabled(current());
    m_remove->setEnabled(chosen > 0);
    m_undo->setEnabled(!m_removed.isEmpty());
    for (QPushButton *button : {m_save, m_saveAs, m_present, m_export})
        button->setEnabled(!isEmpty());
    m_title->setText(m_isCollapsed ? tr("Saved run") : tr("Lecture") + (isChanged() ? QStringLiteral(" *") : QString()));
}

/// Reorders the lecture from the keyboard.
void RunList::move(int by)
{
    const int row = m_list->currentRow(), to = row + by;
    if (row < 0 || to < 0 || to >= m_list->count())
        return;
    const QSignalBlocker quiet(m_list);
    noteEdit();
    m_list->insertItem(to, m_list->takeItem(row));
    m_list->setCurrentRow(to, QItemSelectionModel::ClearAndSelect);
}

void RunList::remove()
{
    const QList<QListWidgetItem *> lines = m_list->selectedItems();
    if (lines.isEmpty())
        return;
    QMap<int, SavedRun> removed;
    for (const QListWidgetItem *line : lines)
        removed.insert(m_list->row(line), m_runs.take(line->data(Qt::UserRole).toInt()));
    m_removed.append(removed);
    {
        const QSignalBlocker quiet(m_list);
        qDeleteAll(lines);
        m_list->setCurrentRow(std::min(removed.firstKey(), m_list->count() - 1), QItemSelectionModel::ClearAndSelect);
    }
    noteEdit();
    pick(false);
}

void RunList::undoRemove()
{
    const QMap<int, SavedRun> removed = m_removed.takeLast();
    {
        const QSignalBlocker quiet(m_list);
        for (auto run = removed.cbegin(); run != removed.cend(); ++run)
            insert(run.key(), *run);
        m_list->setCurrentRow(removed.firstKey(), QItemSelectionModel::ClearAndSelect);
    }
    noteEdit();
    pick(false);
}

/// Below the trace, the list is wide and low, so the editor goes beside the steps and the buttons take fewer rows.
void RunList::arrange(bool isWide)
{
    auto *body = static_cast<QBoxLayout *>(layout()->itemAt(1)->layout());
    body->setDirection(isWide ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    body->setStretch(0, 2);
    body->setStretch(1, isWide ? 4 : 0);
    auto *buttons = static_cast<QGridLayout *>(layout()->itemAt(2)->layout());
    const int columns = isWide ? 5 : 2;
    buttons->removeWidget(m_options);
    buttons->addWidget(m_options, 0, 0, 1, 2);
    int cell = 2;
    for (QPushButton *button : {m_add, m_compare, m_remove, m_undo, m_save, m_saveAs, m_present, m_export}) {
        buttons->removeWidget(button);
        buttons->addWidget(button, cell / columns, cell % columns);
        ++cell;
    }
}

void RunList::resizeEvent(QResizeEvent *event)
{
    constexpr int widthForBoth = 28; // In line heights.
    arrange(width() >= widthForBoth * fontMetrics().height());
    QWidget::resizeEvent(event);
}

void RunList::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::FontChange)
        fitListHeight();
    QWidget::changeEvent(event);
}

void RunList::retranslate()
{
    updateButtons();
    m_expand->setText(tr("Edit as a lecture"));
    m_expand->setToolTip(tr("Add a caption or other slides, compare, present or export"));
    m_close->setToolTip(tr("Close the list and restore your settings"));
    m_close->setAccessibleName(tr("Close the list of runs"));
    m_list->setAccessibleName(tr("Saved runs"));
    m_list->setToolTip(tr("Click a run to view it. To reorder the lecture, drag a run or press Alt+Up or Alt+Down. In a "
                          "presentation, Page Down advances to the next run."));
    m_add->setText(tr("Add slide"));
    m_add->setToolTip(tr("Add a slide that has only text"));
    m_addTitle->setText(tr("Title slide"));
    m_addText->setText(tr("Text slide"));
    m_options->setText(tr("Question and panels…"));
    m_options->setToolTip(tr("Choose what the class is asked, when, and what it sees"));
    m_compare->setText(tr("Side by side"));
    m_compare->setToolTip(
        tr("Compare two runs side by side to find the first difference. Ctrl+click to select two. If you select only one, "
           "it is compared with the most recent run."));
    m_present->setText(tr("Present"));
    m_present->setToolTip(tr("Present the lecture, starting at the selected run (F11)"));
    m_export->setText(tr("Export"));
    m_export->setToolTip(tr("Export the lecture as slides, a handout, a worksheet, figures or a web page"));
    const bool hidesConclusion = m_editor->hidesConclusion();
    showTexts();
    if (hidesConclusion)
        hideConclusion();
    m_remove->setText(tr("Remove"));
    m_remove->setToolTip(tr("Remove the selected runs from the list. No files are changed."));
    m_undo->setText(tr("Undo"));
    m_undo->setToolTip(tr("Restore the runs you removed last"));
    m_saveAs->setText(tr("Save as…"));
    m_saveAs->setToolTip(tr("Save the lecture under another name"));
    m_save->setText(tr("Save"));
    m_save->setToolTip(tr("Save all runs in the list to one file, in order and with their captions"));
    for (int row = 0; row < m_list->count(); ++row)
        m_list->item(row)->setText({});
    for (int row = 0; row < m_list->count(); ++row)
        m_list->item(row)->setText(uniqueName(m_runs[m_list->item(row)->data(Qt::UserRole).toInt()]));
}

} // namespace retrylab

#include "pages/lecture/editor/listcolumn.h"

#include "pages/lecture/document/lecturedocument.h"
#include "pages/lecture/editor/slidelist.h"
#include "widgets/card.h"
#include "widgets/elidedlabel.h"

#include <QEvent>
#include <QGridLayout>
#include <QMenu>
#include <QToolButton>

namespace retrylab {

ListColumn::ListColumn(LectureDocument &document)
    : m_document(document), m_name(new ElidedLabel), m_list(new SlideList(document)), m_add(new QToolButton)
{
    const auto makeAction = [this](const char *name, const auto &act) {
        auto *action = new QAction(this);
        action->setObjectName(QString::fromLatin1(name));
        connect(action, &QAction::triggered, this, act);
        return action;
    };
    m_addRun = makeAction("addRunSlide", &ListColumn::labWanted);
    m_addText = makeAction("addTextSlide", [this] { addTextSlide(m_document.currentRow() + 1); });
    m_addTitle = makeAction("addTitleSlide", [this] { addTextSlide(0); });
    m_import = makeAction("importSlides", &ListColumn::importWanted);
    QUndoStack &history = document.history();
    m_undo = makeAction("undoSlides", [&history] { history.undo(); });
    m_redo = makeAction("redoSlides", [&history] { history.redo(); });
    m_undo->setShortcuts(QKeySequence::Undo);
    m_redo->setShortcuts(QKeySequence::Redo);
    m_undo->setEnabled(history.canUndo());
    m_redo->setEnabled(history.canRedo());
    connect(&history, &QUndoStack::canUndoChanged, m_undo, &QAction::setEnabled);
    connect(&history, &QUndoStack::canRedoChanged, m_redo, &QAction::setEnabled);
    connect(&document, &LectureDocument::changed, this, &ListColumn::showName);

    QFont bold;
    bold.setBold(true);
    m_name->setFont(bold);
    m_name->setObjectName(QStringLiteral("lectureName"));
    m_name->setContentsMargins(kPageSpacing, 0, 0, 0);
    m_add->setObjectName(QStringLiteral("addSlide"));
    m_add->setMenu(new QMenu(this));
    m_add->menu()->addActions({m_addRun, m_addText, m_addTitle, m_import});
    m_add->menu()->setToolTipsVisible(true);
    m_add->setPopupMode(QToolButton::InstantPopup);
    QList<QToolButton *> buttons{m_add};
    for (QAction *action : {m_list->removeAction(), m_undo, m_redo})
        buttons.emplace_back(new QToolButton)->setDefaultAction(action);
    auto *grid = new QGridLayout;
    grid->setSpacing(4);
    for (int index = 0; index < buttons.size(); ++index) {
        buttons[index]->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
        grid->addWidget(buttons[index], index / 2, index % 2);
    }
    QVBoxLayout *column = makeColumnLayout(*this);
    column->setContentsMargins(kPageSpacing, kPageMargin, kPageSpacing, kPageSpacing);
    column->addWidget(m_name);
    column->addWidget(m_list, 1);
    column->addLayout(grid);
    retranslate();
}

void ListColumn::addTextSlide(int row)
{
    m_document.insert(row, {SavedRun()});
    Q_EMIT textSlideAdded();
}

void ListColumn::showName()
{
    const QString name = m_document.name().isEmpty() ? tr("Untitled lecture") : m_document.name();
    m_name->setText(m_document.isChanged() ? QStringLiteral("* ") + name : name);
    m_name->setToolTip(m_document.isChanged() ? tr("The lecture has unsaved changes.") : QString());
}

void ListColumn::retranslate()
{
    const auto name = [](QAction *action, const QString &text, const QString &tip) {
        action->setText(text);
        const QString key = action->shortcut().toString(QKeySequence::NativeText);
        action->setToolTip(key.isEmpty() ? tip : QStringLiteral("%1 (%2)").arg(tip, key));
    };
    m_add->setText(tr("Add slide"));
    m_add->setToolTip(tr("Add a run, a text slide, or the slides of another file"));
    name(m_addRun, tr("A run from the Lab"), tr("Go to the Lab, where “Add to lecture” adds a finished run"));
    name(m_addText, tr("Text slide"), tr("Add a slide with only text after the selected one"));
    name(m_addTitle, tr("Title slide"), tr("Add a slide with only text at the start"));
    name(m_import, tr("From a file…"), tr("Add the slides or runs of a file after the selected slide"));
    name(m_undo, tr("Undo"), tr("Undo the last change to the lecture"));
    name(m_redo, tr("Redo"), tr("Make the undone change again"));
    showName();
}

void ListColumn::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QWidget::changeEvent(event);
}

} // namespace retrylab

#include "pages/designs/designbench.h"

#include "pages/designs/designshelf.h"
#include "views/steps/raileditor.h"
#include "views/steps/steppalette.h"
#include "widgets/elidedlabel.h"

#include <QAction>
#include <QEvent>
#include <QHBoxLayout>
#include <QToolButton>
#include <QVBoxLayout>

namespace retrylab {

DesignBench::DesignBench(DesignShelf &shelf, QWidget *parent)
    : QWidget(parent), m_shelf(shelf), m_title(new ElidedLabel), m_undo(addButton("undo", QKeySequence::Undo)),
      m_redo(addButton("redo", QKeySequence::Redo)), m_code(new QToolButton), m_palette(new StepPalette), m_rail(new RailEditor),
      m_relayTitle(new QLabel), m_relay(new RailView)
{
    m_code->setObjectName(QStringLiteral("designCode"));
    m_code->setCheckable(true);
    m_code->setFocusPolicy(Qt::StrongFocus);
    m_relay->setObjectName(QStringLiteral("relayRail"));
    m_relay->setFocusPolicy(Qt::NoFocus); // The relay comes with the outbox and cannot be edited.
    m_relay->setAttribute(Qt::WA_TransparentForMouseEvents);
    auto *head = new QHBoxLayout;
    head->addWidget(m_title, 1);
    for (QToolButton *button : {m_undo, m_redo, m_code})
        head->addWidget(button);
    auto *relay = new QHBoxLayout; // Its few steps do not need the full width.
    relay->addWidget(m_relayTitle);
    relay->addWidget(m_relay, 1);
    relay->addStretch(1);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(4, 0, 0, 4);
    layout->setSpacing(6);
    layout->addLayout(head);
    layout->addWidget(m_palette);
    layout->addWidget(m_rail);
    layout->addLayout(relay);

    QUndoStack &stack = m_shelf.undoStack();
    m_undo->defaultAction()->setEnabled(stack.canUndo());
    m_redo->defaultAction()->setEnabled(stack.canRedo());
    connect(m_undo->defaultAction(), &QAction::triggered, &stack, &QUndoStack::undo);
    connect(m_redo->defaultAction(), &QAction::triggered, &stack, &QUndoStack::redo);
    connect(&stack, &QUndoStack::canUndoChanged, m_undo->defaultAction(), &QAction::setEnabled);
    connect(&stack, &QUndoStack::canRedoChanged, m_redo->defaultAction(), &QAction::setEnabled);
    connect(m_code, &QToolButton::toggled, this, &DesignBench::codeWanted);
    connect(m_palette, &StepPalette::added, m_rail, &RailEditor::add);
    connect(m_palette, &StepPalette::dragged, m_rail,
            [this](Step step, const QPoint &at) { m_rail->dragOver(step, m_rail->mapFromGlobal(at)); });
    connect(m_palette, &StepPalette::dropped, m_rail, [this](const QPoint &at) { m_rail->drop(m_rail->mapFromGlobal(at)); });
    connect(m_rail, &RailEditor::edited, this, [this](const QList<Step> &steps) {
        Design design = m_shelf.current();
        design.setSteps(steps);
        m_shelf.change(design, DesignShelf::Change::Steps);
    });
    connect(&m_shelf, &DesignShelf::changed, this, &DesignBench::showCurrent);
    unfold(false);
    showCurrent();
}

/// The shortcut works on the whole page.
QToolButton *DesignBench::addButton(const char *name, const QKeySequence &key)
{
    auto *button = new QToolButton;
    auto *action = new QAction(this);
    action->setShortcut(key);
    action->setShortcutContext(Qt::WidgetWithChildrenShortcut);
    addAction(action);
    button->setDefaultAction(action);
    button->setObjectName(QString::fromLatin1(name));
    return button;
}

void DesignBench::wantCode(bool wanted)
{
    m_code->setChecked(wanted);
}

void DesignBench::showCurrent()
{
    const Design &current = m_shelf.current();
    m_rail->setDraft(current);
    m_relay->setRelayOf(current);
    m_relay->setVisible(!current.relay.isEmpty());
    m_relayTitle->setVisible(!current.relay.isEmpty());
    retranslate();
}

void DesignBench::unfold(bool open)
{
    for (QToolButton *button : {m_undo, m_redo}) {
        button->defaultAction()->setVisible(open); // Otherwise its shortcut would still work.
        button->setVisible(open);
    }
    m_palette->setVisible(open);
    m_rail->select(-1);
    m_rail->setFocusPolicy(open ? Qt::StrongFocus : Qt::NoFocus);
    m_rail->setAttribute(Qt::WA_TransparentForMouseEvents, !open);
    retranslate();
    Q_EMIT unfolded(open);
}

void DesignBench::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QWidget::changeEvent(event);
}

void DesignBench::retranslate()
{
    m_title->setText(!m_palette->isHidden() ? tr("Available steps: drag them onto the diagram") : m_shelf.current().summary());
    m_title->setToolTip(m_title->text());
    m_undo->defaultAction()->setText(tr("Undo"));
    m_redo->defaultAction()->setText(tr("Redo"));
    m_code->setText(tr("Code"));
    m_code->setToolTip(tr("Show the design as server code, updated as you edit the steps"));
    m_relayTitle->setText(tr("Relay (drains the outbox):"));
}

} // namespace retrylab

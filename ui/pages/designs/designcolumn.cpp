#include "pages/designs/designcolumn.h"

#include "pages/designs/designfilebar.h"
#include "pages/designs/designoptions.h"
#include "pages/designs/designshelf.h"
#include "views/steps/addstepbutton.h"
#include "views/steps/stepeditor.h"
#include "widgets/card.h"
#include "widgets/fieldcolumn.h"
#include "widgets/screenreader.h"
#include "widgets/style.h"
#include "widgets/taborder.h"
#include "widgets/textwidgets.h"

#include <QAction>
#include <QEvent>
#include <QLineEdit>
#include <QPushButton>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {
constexpr int kDesignColumnWidth = 270; ///< In pixels, with a font of 12 pixels.
}

DesignColumn::DesignColumn(DesignShelf &shelf)
    : m_shelf(shelf), m_scroll(new FieldColumn(new QWidget)), m_nameTitle(new SectionTitle), m_stepsTitle(new SectionTitle),
      m_stepsNote(new NoteLabel), m_problem(new NoteLabel), m_name(new QLineEdit), m_editor(new StepEditor),
      m_options(new DesignOptions(shelf, *m_scroll)),
      m_undo(addLink("undo", shelf.undoStack().createUndoAction(this), QKeySequence::Undo)),
      m_redo(addLink("redo", shelf.undoStack().createRedoAction(this), QKeySequence::Redo)), m_use(new QPushButton)
{
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Preferred);
    m_name->setObjectName(u"designTitle"_s);
    m_name->setMaxLength(Design::maxTitleLength);
    m_nameTitle->setBuddy(m_name);
    m_problem->setObjectName(u"designProblem"_s);
    m_problem->setWordWrap(true);
    m_use->setObjectName(u"useDesign"_s);
    m_use->setProperty(kPrimaryProperty, true);
    m_use->setAutoDefault(true); // Enter presses it while it has the focus.

    auto *files = new DesignFileBar(shelf);
    auto *stepsHead = new QHBoxLayout;
    stepsHead->addWidget(m_stepsTitle, 1);
    stepsHead->addWidget(m_stepsNote);
    auto *tools = new QHBoxLayout;
    tools->setSpacing(kPageSpacing);
    tools->addWidget(new AddStepButton(*m_editor, stepsToBuildFrom()), 1);
    tools->addWidget(m_undo);
    tools->addWidget(m_redo);
    auto *fields = new QVBoxLayout(m_scroll->widget());
    fields->setContentsMargins(kPageMargin, kPageMargin - 2, kPageMargin, 0);
    fields->setSpacing(3);
    fields->addWidget(m_nameTitle);
    fields->addWidget(m_name);
    fields->addSpacing(kPageMargin - 3);
    fields->addLayout(stepsHead);
    fields->addWidget(m_editor);
    fields->addLayout(tools);
    fields->addWidget(m_problem);
    fields->addSpacing(kPageMargin - 3);
    fields->addWidget(m_options);
    fields->addStretch();
    auto *footer = new QVBoxLayout;
    footer->setContentsMargins(kPageMargin, 0, kPageMargin, kPageMargin);
    footer->addWidget(files);
    footer->addWidget(m_use);
    QVBoxLayout *column = makeColumnLayout(*this);
    column->addWidget(m_scroll, 1);
    column->addLayout(footer);
    tabThrough(*footer, tabThrough(*fields));

    connect(m_name, &QLineEdit::editingFinished, this, &DesignColumn::rename);
    connect(m_editor, &StepEditor::edited, this, [this](const QList<Step> &steps) {
        Design design = m_shelf.current();
        design.setSteps(steps);
        m_shelf.change(design, DesignShelf::Change::Steps);
    });
    connect(m_use, &QPushButton::clicked, this, &DesignColumn::useRequested);
    connect(files, &DesignFileBar::failed, this, &DesignColumn::failed);
    connect(&shelf, &DesignShelf::changed, this, &DesignColumn::showDesign);
    retranslate();
}

LinkButton *DesignColumn::addLink(const char *name, QAction *action, QKeySequence::StandardKey key)
{
    auto *link = new LinkButton(name);
    action->setShortcuts(key);
    action->setShortcutContext(Qt::WidgetWithChildrenShortcut);
    addAction(action);
    link->setEnabled(action->isEnabled());
    connect(action, &QAction::enabledChanged, link, &QWidget::setEnabled);
    connect(link, &QToolButton::clicked, action, &QAction::trigger);
    return link;
}

void DesignColumn::rename()
{
    if (m_name->text() == m_shelf.current().title())
        return;
    Design design = m_shelf.current();
    design.ownTitle = m_name->text().simplified();
    if (const auto problem = problemOfTitle(design.ownTitle))
        Q_EMIT failed(*problem);
    else
        m_shelf.change(design, DesignShelf::Change::Title);
    showDesign();
}

void DesignColumn::showDesign()
{
    const Design &design = m_shelf.current();
    if (m_name->text() != design.title()) {
        m_name->setText(design.title());
        m_name->setCursorPosition(0);
    }
    if (design.id != m_editor->design().id && !m_editor->hasFocus()) // An edit that makes a copy keeps its step.
        m_editor->select(-1);
    m_editor->setDesign(design);
    const auto problem = problemOf(design);
    m_problem->setText(problem ? u"⚠ "_s + problem->text() : QString());
    m_problem->setVisible(problem.has_value());
    speak(*m_problem, problem ? problem->text() : QString());
    m_use->setEnabled(!problem);
}

void DesignColumn::retranslate()
{
    m_nameTitle->setText(tr("Name"));
    m_name->setAccessibleName(m_nameTitle->text());
    m_name->setToolTip(
        tr("The name of your design. Editing a built-in design creates a copy and leaves the original unchanged."));
    m_stepsTitle->setText(tr("Steps"));
    m_stepsNote->setText(tr("a box is one commit"));
    m_undo->setText(tr("Undo"));
    m_undo->setToolTip(tr("Undo the last change to a design"));
    m_redo->setText(tr("Redo"));
    m_redo->setToolTip(tr("Redo the change that was undone"));
    m_use->setText(tr("Use in the Lab"));
    m_use->setToolTip(tr("Set up the selected design with the settings of this table"));
    m_use->setFixedHeight(fontMetrics().height() * 9 / 4);
    QFont bold;
    bold.setBold(true);
    m_use->setFont(bold);
    QPalette ink;
    ink.setColor(QPalette::PlaceholderText, colorsOf(palette()).bad);
    m_problem->setPalette(ink);
    showDesign();
}

QSize DesignColumn::sizeHint() const
{
    return {std::max(minimumSizeHint().width(), kDesignColumnWidth * fontInfo().pixelSize() / 12), minimumSizeHint().height()};
}

void DesignColumn::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::FontChange || event->type() == QEvent::PaletteChange)
        retranslate();
    QWidget::changeEvent(event);
}

} // namespace retrylab

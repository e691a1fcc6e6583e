#include "pages/designs/designsview.h"

#include "pages/designs/breakview.h"
#include "pages/designs/designshelf.h"
#include "pages/designs/designtable.h"
#include "widgets/card.h"

#include <QTabBar>

namespace retrylab {

DesignsView::DesignsView(DesignShelf &shelf, const QString &workerProgram)
    : m_shelf(shelf), m_tabs(new QTabBar), m_table(new DesignTable(shelf, workerProgram)),
      m_search(new BreakView(shelf, workerProgram))
{
    m_tabs->setObjectName(QStringLiteral("designTabs"));
    m_tabs->setDocumentMode(true);
    m_tabs->setDrawBase(false);
    m_tabs->setExpanding(false);
    for (int tab = Guarantees; tab <= Search; ++tab)
        m_tabs->addTab({});
    QVBoxLayout *column = makeColumnLayout(*this);
    column->setContentsMargins(0, 2, 0, 0);
    column->setSpacing(0);
    column->addWidget(m_tabs);
    column->addWidget(m_table, 1);
    column->addWidget(m_search, 1);
    m_search->hide();

    connect(m_tabs, &QTabBar::currentChanged, this, &DesignsView::switchTo);
    connect(m_table, &DesignTable::designChosen, this, &DesignsView::designChosen);
    connect(m_table, &DesignTable::counterexampleChosen, this, &PageView::counterexampleRequested);
    connect(m_search, &PageView::counterexampleRequested, this, &PageView::counterexampleRequested);
    connect(m_search, &PageView::startActionChanged, this, &PageView::startActionChanged);
    connect(m_search, &PageView::failed, this, &PageView::failed);
    connect(m_search, &BreakView::ownProgramRequested, this, &DesignsView::ownProgramRequested);
    retranslate();
}

bool DesignsView::showsTable() const
{
    return !m_table->isHidden();
}

void DesignsView::showTab(Tab tab)
{
    m_tabs->setCurrentIndex(tab);
}

void DesignsView::switchTo(int tab)
{
    // Only now, because another design discards the results of a search.
    if (const auto selected = m_table->selectedDesign(); showsTable() && selected && !problemOf(m_shelf.current()))
        m_shelf.choose(*selected);
    if (tab == Guarantees)
        m_table->selectCurrentDesign();
    m_table->setVisible(tab == Guarantees);
    m_search->setVisible(tab != Guarantees);
    m_search->setEditing(tab == Editor);
    if (tab != Guarantees && !std::exchange(m_hasShownExample, true))
        m_search->showExample();
    Q_EMIT startActionChanged();
}

void DesignsView::showAdvice()
{
    showTab(Guarantees);
    m_table->showAdvice();
}

/// After one of its counterexamples, the table is as the user left it.
void DesignsView::follow(const Experiment &shown, const Experiment &own)
{
    const Design before = m_shelf.current();
    m_search->follow(shown, own);
    const bool isFirst = !m_followed;
    if (const GuaranteeSettings settings = GuaranteeSettings::of(own); std::exchange(m_followed, settings) != settings)
        m_table->setSettings(settings);
    if (isFirst || m_shelf.current() != before)
        m_table->selectCurrentDesign();
}

void DesignsView::start()
{
    showsTable() ? m_table->useSelectedDesign() : m_search->start();
}

PageView::StartAction DesignsView::startAction() const
{
    return showsTable() ? StartAction::OnPage : m_search->startAction();
}

QWidget *DesignsView::choices() const
{
    return m_search->choices();
}

void DesignsView::step(int by)
{
    if (!showsTable())
        m_search->step(by);
}

FigureContent DesignsView::figureContent() const
{
    return showsTable() ? m_table->figureContent() : m_search->figureContent();
}

QList<std::pair<QString, Sheet>> DesignsView::sheets() const
{
    return showsTable() ? m_table->sheets() : m_search->sheets();
}

void DesignsView::retranslate()
{
    const auto name = [this](Tab tab, const QString &text, const QString &tip) {
        m_tabs->setTabText(tab, text);
        m_tabs->setTabToolTip(tab, tip);
    };
    m_tabs->setAccessibleName(tr("Views of the designs"));
    name(Guarantees, tr("Guarantees"), tr("Compare what the designs survive, and get a recommendation"));
    name(Editor, tr("Edit steps"), tr("Create your own design: edit the steps and title, and save it to a file"));
    name(Search, tr("Search deeper"),
         tr("Test the selected design with all kills and races, every interleaving or random kills"));
}

void DesignsView::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    PageView::changeEvent(event);
}

} // namespace retrylab

#include "pages/lab/tracecolumn.h"

#include "pages/lab/paneltoggles.h"
#include "pages/lab/bars/playbackbar.h"
#include "pages/lab/state/playbackmodel.h"
#include "views/code/codepanel.h"
#include "views/durability/cutoutcomelist.h"
#include "views/durability/layersview.h"
#include "views/durability/levelgridview.h"
#include "views/explanation/headlinebar.h"
#include "views/run/runviewer.h"
#include "views/timeline/requestscene.h"
#include "views/timeline/timelineview.h"
#include "widgets/card.h"
#include "widgets/style.h"
#include "widgets/taborder.h"
#include "widgets/textwidgets.h"

#include <QScrollArea>
#include <QTabBar>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

constexpr std::array kTabPanels{std::pair(TraceColumn::Code, PanelToggles::Code),
                                std::pair(TraceColumn::Storage, PanelToggles::Storage)};

} // namespace

TraceColumn::TraceColumn(PlaybackModel &playback, PanelToggles &toggles, const RunViewer &viewer)
    : m_playback(playback), m_toggles(toggles), m_headline(new HeadlineBar), m_header(new QVBoxLayout), m_tabRow(new QWidget),
      m_storage(new QWidget), m_outcomeArea(new QWidget), m_tabs(new QTabBar), m_histogram(new LinkButton("histogram")),
      m_earlier(new LinkButton("earlierRuns")), m_compare(new LinkButton("comparePrevious")), m_timeline(viewer.timelineView()),
      m_code(new CodePanel), m_layers(new LayersView), m_outcomes(new CutOutcomeList), m_grid(new LevelGridView),
      m_gridArea(new QScrollArea), m_bar(new PlaybackBar(playback, viewer.slider()))
{
    m_tabs->setObjectName(u"labTabs"_s);
    m_tabs->setDocumentMode(true);
    m_tabs->setDrawBase(false);
    m_tabs->setExpanding(false);
    m_tabs->setUsesScrollButtons(false);
    m_tabs->setProperty("narrowTabs", true); // See Style. The links beside them need the room in a small window.
    for (int tab = Trace; tab <= Levels; ++tab)
        m_tabs->addTab({});
    m_tabRow->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed); // Its links must not move the columns.
    m_histogram->setCheckable(true);
    m_timeline->setProperty(kFramelessProperty, true);
    m_gridArea->setWidget(m_grid);
    m_gridArea->setWidgetResizable(true);
    m_gridArea->setFrameShape(QFrame::NoFrame);
    m_gridArea->setFocusPolicy(Qt::NoFocus);
    m_gridArea->viewport()->setBackgroundRole(QPalette::Base);
    m_grid->setAutoFillBackground(false);
    m_headline->setInColumn(true);

    m_header->addWidget(m_headline);
    auto *tabRow = new QHBoxLayout(m_tabRow);
    tabRow->setContentsMargins({});
    tabRow->addWidget(m_tabs, 1);
    for (QWidget *button : {m_histogram, m_earlier, m_compare})
        tabRow->addWidget(button);
    makeColumnLayout(*m_storage)->addWidget(m_layers);
    makeColumnLayout(*m_outcomeArea)->addWidget(m_outcomes);
    QVBoxLayout *column = makeColumnLayout(*this);
    column->setSpacing(3);
    column->addLayout(m_header);
    column->addWidget(m_tabRow);
    for (QWidget *page : std::initializer_list<QWidget *>{m_timeline, m_code, m_storage, m_gridArea})
        column->addWidget(page, 1);
    column->addWidget(m_outcomeArea);
    column->addWidget(m_bar);

    connect(m_tabs, &QTabBar::currentChanged, this, &TraceColumn::chooseTab);
    connect(m_compare, &QToolButton::clicked, this, &TraceColumn::comparisonWanted);
    connect(&toggles, &PanelToggles::opened, &playback, [&playback] { playback.setGridShown(false); });
    connect(&toggles, &PanelToggles::changed, this, &TraceColumn::showTab);
    connect(&playback, &PlaybackModel::subjectChanged, this, &TraceColumn::showTab);
    connect(&playback, &PlaybackModel::timelineReplaced, this, &TraceColumn::showRunButtons);
    m_compare->hide();
    retranslate();
    showTab();
}

TraceColumn::Tab TraceColumn::currentTab() const
{
    if (m_playback.subject() == PageSubject::Grid)
        return Levels;
    for (const auto &[tab, panel] : kTabPanels) {
        if (m_toggles.isOpen(panel) && !(tab == Storage && m_isOnSlide))
            return tab;
    }
    return Trace;
}

void TraceColumn::chooseTab(int tab)
{
    for (const auto &[other, panel] : kTabPanels)
        m_toggles.setOpen(panel, other == tab);
    m_playback.setGridShown(tab == Levels);
}

void TraceColumn::showTab()
{
    const Tab tab = currentTab();
    if (tab == Levels)
        m_toggles.setOpen(PanelToggles::Cover, false);
    const QSignalBlocker blocker(m_tabs);
    m_tabs->setCurrentIndex(tab);
    if (m_grid->hasFocus() && tab != Levels) // Otherwise the focus would move on to a table.
        window()->setFocus();
    m_tabRow->setVisible(!m_isOnSlide);
    m_timeline->setVisible(tab == Trace);
    m_code->setVisible(tab == Code);
    if (tab == Code && m_code->layout()) // Its controls are created when it is first shown.
        tabThrough(*m_code->layout(), m_tabs);
    m_storage->setVisible(tab == Storage);
    m_gridArea->setVisible(tab == Levels);
    const bool isCovered = m_toggles.isOpen(PanelToggles::Cover);
    m_timeline->setCovered(isCovered);
    m_outcomeArea->setVisible(m_showsCutOutcomes && !isCovered && (tab == Trace || tab == Storage));
    showRunButtons();
    Q_EMIT tabChanged();
}

void TraceColumn::showRunButtons()
{
    const Experiment &run = m_playback.timeline().experiment();
    m_earlier->setVisible(currentTab() == Trace && run.isTraffic());
    m_histogram->setVisible(currentTab() == Trace && offersHistogram(run));
}

void TraceColumn::restoreLayers()
{
    m_storage->layout()->addWidget(m_layers);
}

void TraceColumn::setOnSlide(bool isOnSlide, bool showsCutOutcomes)
{
    if (isOnSlide == m_isOnSlide && showsCutOutcomes == m_showsCutOutcomes)
        return;
    m_isOnSlide = isOnSlide;
    m_showsCutOutcomes = showsCutOutcomes;
    showTab();
}

void TraceColumn::setControlsShown(bool shown)
{
    m_headline->setControlsShown(shown);
    m_timeline->setControlsShown(shown);
}

void TraceColumn::setLevelsOffered(bool offered)
{
    if (offered == m_tabs->isTabEnabled(Levels))
        return;
    if (!offered)
        m_playback.setGridShown(false);
    m_tabs->setTabEnabled(Levels, offered);
    retranslate();
}

void TraceColumn::setComparisonOffered(bool offered)
{
    m_compare->setVisible(offered);
}

void TraceColumn::retranslate()
{
    m_toggles.retranslate();
    m_tabs->setAccessibleName(tr("Views of the run"));
    m_tabs->setTabText(Trace, tr("Trace"));
    m_tabs->setTabToolTip(Trace, tr("The messages and steps of the run, in order from top to bottom"));
    for (const auto &[tab, panel] : kTabPanels) {
        m_tabs->setTabText(tab, m_toggles.action(panel)->text());
        m_tabs->setTabToolTip(tab, m_toggles.action(panel)->toolTip());
    }
    m_tabs->setTabText(Levels, tr("Levels"));
    m_tabs->setTabToolTip(
        Levels, m_tabs->isTabEnabled(Levels)
                    ? tr("Show the verdict at every kill point, for a kill and for a power cut at each synchronous level")
                    : tr("The levels can be compared once the outcomes have been predicted"));
    m_earlier->setText(tr("Earlier runs"));
    m_earlier->setToolTip(tr("Choose the run that is shown beside this one"));
    m_histogram->setText(tr("Histogram"));
    m_histogram->setToolTip(tr("Show when the first attempts and the retries were sent"));
    m_compare->setText(tr("Side by side"));
    m_compare->setToolTip(tr("Show this run and the one before it side by side, with their first difference"));
}

void TraceColumn::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QWidget::changeEvent(event);
}

} // namespace retrylab

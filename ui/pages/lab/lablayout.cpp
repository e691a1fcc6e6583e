#include "pages/lab/lablayout.h"

#include "pages/lab/paneltoggles.h"
#include "pages/lab/bars/playbackbar.h"
#include "pages/lab/presentation/captionbar.h"
#include "pages/lab/presentation/questionsteps.h"
#include "pages/lab/settings/settingsdrawer.h"
#include "pages/lab/setupcolumn.h"
#include "pages/lab/state/experimentmodel.h"
#include "pages/lab/tablecolumn.h"
#include "pages/lab/tracecolumn.h"
#include "support/upgrades/lablayoutupgrade.h"
#include "views/code/codepanel.h"
#include "views/durability/cutoutcomelist.h"
#include "views/explanation/headlinebar.h"
#include "views/guarantees/guaranteerow.h"
#include "views/timeline/timelineview.h"
#include "widgets/card.h"
#include "widgets/pagesplitter.h"
#include "widgets/reservedplace.h"

#include <QEvent>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSplitter>

#include <algorithm>

namespace retrylab {

namespace {

// In font sizes, which do not depend on the language as line heights do.
constexpr int kSidebarWidth = 20, kLeastTablesWidth = 25;
constexpr int kWidthForSidebar = 104; ///< On a narrower page, the sidebar goes below the trace.
constexpr int kWidthForLargeTrace = 104;

constexpr int kLinesForLevelNote = 38, kLinesForGuarantees = 43; ///< The height of the window that each needs.

constexpr int kTablesPercent = 28;
constexpr int kHeaderPercent = 30; ///< Of a presentation's height.
constexpr qreal kPresentedSetupScale = 2.0 / 3, kPresentedPanelScale = 0.85, kLargeTraceScale = 7.0 / 6;

QBoxLayout &boxOf(const QWidget *widget)
{
    return *static_cast<QBoxLayout *>(widget->layout());
}

/// Keeps the widget's visibility, which Qt resets when it gets another parent.
void moveInto(QBoxLayout &layout, int index, QWidget *widget)
{
    if (layout.indexOf(widget) == index)
        return;
    const bool isHidden = widget->isHidden();
    if (widget->parentWidget() != layout.parentWidget()) // This hides it, and a handler of that may already insert it.
        widget->setParent(layout.parentWidget());
    layout.removeWidget(widget);
    layout.insertWidget(std::min(index, layout.count()), widget);
    widget->setHidden(isHidden);
}

} // namespace

LabLayout::LabLayout(QWidget &page, const Columns &columns, const ExperimentModel &settings, PanelToggles &toggles)
    : m_page(page), m_columns(columns), m_settings(settings), m_toggles(toggles), m_presentedHeader(new QWidget),
      m_bars(new QWidget), m_middle(new QWidget), m_sidebar(new QWidget), m_content(new QWidget), m_stage(new QWidget),
      m_splitter(new PageSplitter(Qt::Horizontal))
{
    makePageLayout(*m_presentedHeader);
    makeColumnLayout(*m_sidebar)->addWidget(columns.drawer);
    makeColumnLayout(*m_bars);
    m_bars->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Maximum); // A bar must not widen its column.
    makeColumnLayout(*m_content)->addWidget(m_bars);
    (new QHBoxLayout(m_stage))->setContentsMargins({});
    boxOf(m_stage).addWidget(columns.trace, 3);
    boxOf(m_content).addWidget(m_stage, 1);
    auto *middle = new QBoxLayout(QBoxLayout::LeftToRight, m_middle);
    middle->setContentsMargins({});
    middle->setSpacing(0);
    m_sidebar->setAutoFillBackground(true);
    m_sidebar->layout()->setContentsMargins(kPageSpacing, kPageSpacing, kPageSpacing, kPageSpacing);
    m_content->layout()->setContentsMargins(kPageMargin, kPageSpacing, kPageMargin - 3, kPageSpacing);
    middle->addWidget(m_sidebar, 4);
    middle->addWidget(m_content, 6);
    m_splitter->addWidget(m_middle);
    m_splitter->addWidget(columns.tables);
    m_splitter->setChildrenCollapsible(false);

    QVBoxLayout *rows = makeColumnLayout(page);
    rows->setSpacing(0);
    rows->addWidget(m_presentedHeader);
    auto *body = new QHBoxLayout;
    rows->addLayout(body, 1);
    body->addWidget(columns.setup);
    body->addWidget(m_splitter, 1);

    page.installEventFilter(this);
    m_splitter->installEventFilter(this);
    connect(m_splitter, &QSplitter::splitterMoved, this, [this] {
        if (!m_isPresenting)
            m_chosenShare = double(m_columns.tables->width()) / m_page.width();
    });
    connect(columns.tables, &TableColumn::needsChanged, this, &LabLayout::fitColumns);
    connect(columns.setup, &SetupColumn::moreToggled, this, &LabLayout::updateVisibility);
    connect(columns.trace, &TraceColumn::tabChanged, this, &LabLayout::updateVisibility);
    LabLayout::updateVisibility();
}

bool LabLayout::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == &m_page && event->type() == QEvent::Show) // The page is not resized while it scrolls.
        m_page.window()->installEventFilter(this);
    if (event->type() == QEvent::Show || event->type() == QEvent::Resize || event->type() == QEvent::FontChange)
        placeGuarantees();
    if (watched == m_caption) {
        if (event->type() == QEvent::ShowToParent || event->type() == QEvent::HideToParent)
            updateVisibility();
    } else if (event->type() == QEvent::Resize || event->type() == QEvent::FontChange) {
        if (watched == &m_page)
            updateVisibility();
        else if (watched == m_splitter)
            fitColumns();
    }
    return QObject::eventFilter(watched, event);
}

/// Gives the caption the height that the other parts above the picture leave.
void LabLayout::fitHeader()
{
    HeadlineBar &headline = m_columns.trace->headline();
    const bool onlyAsks = presentsLecture() && m_view == View::Question && m_columns.setup->isHidden();
    headline.setSpacious(onlyAsks);
    headline.fitToWindow();
    if (m_caption)
        m_caption->setSpacious(onlyAsks && m_header == Header::Full);
    if (m_caption) // The sentence and the headline take the same room, so that the picture stays in its place.
        m_caption->setSentenceHeight(m_header == Header::Full       ? std::nullopt
                                     : m_header == Header::Sentence ? std::optional(headline.height() + kPageSpacing)
                                     : m_header == Header::WhatIf   ? std::optional(m_caption->fontMetrics().height() * 5 / 4)
                                                                    : 0);
    if (!m_caption || !m_isPresenting || m_header != Header::Full)
        return;
    const QWidget *window = m_page.window();
    int room = window->height() * kHeaderPercent / 100 - headline.height() - 3 * kPageSpacing - 2;
    if (!presentsLecture()) // The toolbar is above the picture too.
        room -= m_page.parentWidget()->mapTo(window, QPoint()).y();
    m_caption->setPresentedHeight(headline.isHidden() ? 0 : std::max(1, room));
}

/// Outside a presentation, the widths depend only on the window.
void LabLayout::fitColumns()
{
    const int pixels = m_page.fontInfo().pixelSize();
    const auto scaled = [pixels](bool applies, qreal scale) {
        QFont font;
        if (applies)
            font.setPixelSize(qRound(pixels * scale));
        return font;
    };
    for (QWidget *part : std::initializer_list<QWidget *>{m_columns.setup, m_sidebar})
        part->setFont(scaled(m_isPresenting, kPresentedSetupScale));
    m_columns.setup->guarantees().setFont(scaled(m_isPresenting, kPresentedPanelScale));
    m_columns.trace->code().setFont(scaled(m_isPresenting, kPresentedPanelScale));
    m_columns.trace->cutOutcomes().setFont(scaled(m_isPresenting && !m_columns.setup->isHidden(), kPresentedSetupScale));
    const bool hasLargeTrace = !m_isPresenting && m_sidebar->isHidden() && m_page.width() >= kWidthForLargeTrace * pixels;
    m_columns.trace->timeline().setFont(scaled(hasLargeTrace, kLargeTraceScale));

    const int sidebarPixels = m_sidebar->fontInfo().pixelSize();
    const bool isBeside = m_page.width() >= kWidthForSidebar * sidebarPixels;
    boxOf(m_middle).setDirection(isBeside ? QBoxLayout::LeftToRight : QBoxLayout::BottomToTop);
    m_sidebar->setMinimumWidth(isBeside ? kSidebarWidth * sidebarPixels : 0);
    m_sidebar->setMaximumWidth(isBeside ? kSidebarWidth * sidebarPixels : QWIDGETSIZE_MAX);

    const int total = m_splitter->width() - m_splitter->handleWidth();
    const int tables = m_isPresenting  ? m_columns.tables->presentedWidth(total)
                       : m_chosenShare ? qRound(*m_chosenShare * m_page.width())
                                       : std::max(m_page.width() * kTablesPercent / 100, kLeastTablesWidth * pixels);
    m_splitter->setSizes({std::max(1, total - tables), tables});
}

bool LabLayout::presentsLecture() const
{
    return m_isPresenting && m_hasSlides && m_caption && !m_caption->isHidden();
}

void LabLayout::setPresenting(bool presenting)
{
    m_isPresenting = presenting;
    m_bars->setHidden(presenting);
    if (m_caption)
        m_caption->setPresenting(presenting);
    m_columns.setup->setPresenting(presenting);
    m_columns.setup->setMoreShown(m_columns.setup->isMoreShown() && !presenting);
    m_columns.trace->timeline().setPresented(presenting);
    m_columns.trace->cutOutcomes().setSteady(presenting);
    m_columns.trace->headline().setInColumn(!presenting);
    m_columns.setup->guarantees().setStacked(!presenting);
    placeGuarantees();
    updateVisibility();
}

void LabLayout::setView(View view, const SlideOptions &options)
{
    if (view == m_view && options == m_slideOptions)
        return;
    const bool togglesStorage = options.showsStorage != m_slideOptions.showsStorage;
    m_view = view;
    m_slideOptions = options;
    if (m_isOnSlide && togglesStorage)
        m_toggles.setOpen(PanelToggles::Storage, options.showsStorage);
    updateVisibility();
}

void LabLayout::setHeader(Header header)
{
    if (std::exchange(m_header, header) != header)
        updateVisibility();
}

void LabLayout::addBar(QWidget *bar)
{
    boxOf(m_bars).addWidget(bar);
}

CaptionBar &LabLayout::caption()
{
    if (m_caption)
        return *m_caption;
    auto *caption = m_caption = new CaptionBar;
    connect(caption, &CaptionBar::gridToggled, this, &LabLayout::gridToggled);
    connect(caption, &CaptionBar::exitWanted, this, &LabLayout::exitWanted);
    connect(caption, &CaptionBar::controlsShownChanged, m_columns.trace, &TraceColumn::setControlsShown);
    connect(caption, &CaptionBar::controlsShownChanged, m_columns.tables, &TableColumn::setControlsShown);
    connect(caption, &CaptionBar::stepEntered, this, [this] {
        m_toggles.closeLecturePanels();
        if (m_isOnSlide)
            m_toggles.setOpen(PanelToggles::Storage, m_slideOptions.showsStorage);
    });
    for (QAction *toggle : m_toggles.lectureActions())
        caption->addToggle(toggle);
    caption->installEventFilter(this);
    m_columns.trace->header().addWidget(caption);
    updateVisibility();
    caption->setPresenting(m_isPresenting);
    return *caption;
}

void LabLayout::setHasSlides(bool hasSlides)
{
    m_hasSlides = hasSlides;
    updateVisibility();
}

void LabLayout::addTextSlide(QWidget *slide)
{
    m_textSlide = slide;
    boxOf(m_content).addWidget(slide, 1);
    updateVisibility();
}

void LabLayout::addFullPageView(QWidget *view)
{
    m_fullPageView = view;
    boxOf(m_content).addWidget(view, 1);
}

/// A lecture's caption has its title, so it comes before the headline.
void LabLayout::placeHeader()
{
    QBoxLayout &header = m_isPresenting ? boxOf(m_presentedHeader) : m_columns.trace->header();
    HeadlineBar &headline = m_columns.trace->headline();
    if (presentsLecture())
        moveInto(header, 0, m_caption);
    moveInto(header, presentsLecture() ? 1 : 0, &headline);
    if (m_caption && !presentsLecture())
        moveInto(header, 1, m_caption);
    headline.setCompact(m_isPresenting && m_caption && !m_caption->isHidden());
    m_presentedHeader->setVisible(m_isPresenting);
}

/// In a low window, the guarantees go below the tables, so that the kill points keep their room.
void LabLayout::placeGuarantees()
{
    const int lines = m_page.window()->height() / m_page.fontMetrics().height();
    m_columns.setup->setCompact(lines < kLinesForLevelNote);
    const QWidget *place = lines < kLinesForGuarantees ? m_columns.tables->widget() : m_columns.setup;
    QBoxLayout &box = boxOf(m_isPresenting ? m_presentedHeader : place);
    if (QWidget *guarantees = &m_columns.setup->guarantees(); box.indexOf(guarantees) < 0)
        moveInto(box, box.count(), guarantees);
}

/// A slide shows the storage layers beside the trace, if its options ask for them.
void LabLayout::placeStorage(bool isOnSlide)
{
    if (std::exchange(m_isOnSlide, isOnSlide) == isOnSlide)
        return;
    m_toggles.setOnSlide(isOnSlide);
    m_columns.tables->setLayers(isOnSlide ? &m_columns.trace->layers() : nullptr);
    if (!isOnSlide)
        m_columns.trace->restoreLayers();
    if (m_isPresenting)
        m_toggles.setOpen(PanelToggles::Storage, isOnSlide && m_slideOptions.showsStorage);
}

/// With a relay, or beside the set-up, they leave no room for the diagram.
void LabLayout::showSteps(bool shown)
{
    const bool isAlone = shown && (m_settings.current().design.hasOutbox() || m_toggles.isOpen(PanelToggles::WhatIf));
    m_columns.trace->setVisible(!isAlone);
    if (shown && !m_steps) {
        m_steps = new QuestionSteps;
        m_steps->setExperiment(m_settings.current());
        connect(&m_settings, &ExperimentModel::changed, m_steps, &QuestionSteps::setExperiment);
        connect(&m_settings, &ExperimentModel::changed, this, [this] { showSteps(!m_steps->isHidden()); });
        boxOf(m_stage).insertWidget(0, m_steps, 2);
    }
    if (!m_steps)
        return;
    m_steps->setNamesService(!presentsLecture() || m_header != Header::Full); // A step's conditions already do.
    m_steps->setVisible(shown);
}

void LabLayout::updateVisibility()
{
    const auto &[setup, trace, tables, drawer] = m_columns;
    const bool isOnSlide = presentsLecture(), isWhatIf = m_toggles.isOpen(PanelToggles::WhatIf);
    placeStorage(isOnSlide);
    trace->setOnSlide(isOnSlide, m_header == Header::Full || isWhatIf);
    placeHeader();

    const bool showsPair = m_fullPageView && !m_fullPageView->isHidden();
    const bool showsRun = !showsPair && m_view != View::Text;
    const bool showsTrace = trace->currentTab() == TraceColumn::Trace, showsGrid = trace->currentTab() == TraceColumn::Levels;
    const bool showsQuestion = showsRun && m_view == View::Question && showsTrace;
    trace->headline().setVisible(showsRun && m_header != Header::Sentence);
    trace->playbackBar().setControlsShown(m_view == View::None || !m_isPresenting);
    m_stage->setVisible(showsRun);
    const bool isCovered = m_toggles.isOpen(PanelToggles::Cover);
    showSteps(showsQuestion && !isCovered);
    setup->setCovered(isCovered);
    tables->widget()->setVisible(!isCovered);
    if (m_textSlide)
        m_textSlide->setVisible(!showsPair && m_view == View::Text);

    setup->setVisible(!m_isPresenting || (showsRun && isWhatIf));
    const bool showsMore = setup->isMoreShown() && !setup->isHidden();
    drawer->setOpen(showsMore);
    m_sidebar->setVisible(!showsPair && showsMore);

    const SlideOptions slide = isOnSlide && m_view == View::Run ? m_slideOptions : SlideOptions();
    const bool showsLayers = isOnSlide && m_toggles.isOpen(PanelToggles::Storage);
    const bool layersReplaceTables = showsLayers && slide.showsTimeline && m_slideOptions.showsStorage;
    const Counted counted = slide.question == SlideOptions::Question::Emails    ? Counted::Mails
                            : slide.question == SlideOptions::Question::Charges ? Counted::Charges
                                                                                : Counted::Jobs;
    const bool isBesideTrace = isOnSlide && m_view == View::Run && slide.showsTimeline && !showsLayers;
    tables->setSlideQuestion(isBesideTrace ? std::optional(counted) : std::nullopt);
    tables->setParts(slide.showsTables && !layersReplaceTables, showsLayers);
    const bool presentsTables = showsRun && m_view != View::Question && !showsGrid && (slide.showsTables || showsLayers);
    tables->setVisible(m_isPresenting ? presentsTables : showsRun);
    m_middle->setVisible(slide.showsTimeline || isCovered || !showsTrace || m_toggles.isOpen(PanelToggles::Explanation) ||
                         showsMore || tables->isHidden());

    if (m_caption) {
        m_caption->setTogglesShown(showsRun);
        m_caption->setControlsPinned(isWhatIf || showsGrid);
        m_caption->setGridButton({.isVisible = m_view != View::None && showsRun && (showsGrid || showsLayers),
                                  .isEnabled = showsGrid || m_view == View::Run,
                                  .isChecked = showsGrid});
    }
    fitHeader();
    fitColumns();
    Q_EMIT controlsMoved();
}

QByteArray LabLayout::save() const
{
    const QJsonObject json{{QStringLiteral("more"), m_columns.setup->isMoreShown()},
                           {QStringLiteral("code"), m_toggles.isOpen(PanelToggles::Code)},
                           {QStringLiteral("codeLanguage"), codeLanguageId(m_columns.trace->code().language())},
                           {QStringLiteral("guarantees"), m_toggles.isOpen(PanelToggles::Guarantees)},
                           {QStringLiteral("storage"), m_toggles.isOpen(PanelToggles::Storage)},
                           {QStringLiteral("share"), m_chosenShare.value_or(0)}};
    return QJsonDocument(json).toJson(QJsonDocument::Compact);
}

void LabLayout::restore(const QByteArray &state)
{
    const QJsonObject json = upgradedLabLayout(state);
    if (json.isEmpty())
        return;
    m_columns.setup->setMoreShown(json[u"more"].toBool());
    m_columns.trace->code().setLanguage(codeLanguageFromId(json[u"codeLanguage"].toString()).value_or(CodeLanguage::Python));
    m_toggles.setOpen(PanelToggles::Code, json[u"code"].toBool());
    m_toggles.setOpen(PanelToggles::Storage, json[u"storage"].toBool());
    m_toggles.setOpen(PanelToggles::Guarantees, json[u"guarantees"].toBool(true));
    const double share = json[u"share"].toDouble();
    m_chosenShare = share > 0 && share < 1 ? std::optional(share) : std::nullopt;
    updateVisibility();
}

} // namespace retrylab

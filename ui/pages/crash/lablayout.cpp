#include "pages/crash/lablayout.h"

#include "pages/crash/paneltoggles.h"
#include "pages/crash/presentation/captionbar.h"
#include "pages/crash/raildeck.h"
#include "pages/crash/settings/choicebar.h"
#include "pages/crash/settings/settingsdrawer.h"
#include "pages/crash/tablecolumn.h"
#include "pages/crash/timelinepanel.h"
#include "views/code/codepanel.h"
#include "views/durability/cutoutcomelist.h"
#include "views/durability/layersview.h"
#include "views/durability/levelgridview.h"
#include "views/explanation/headlinebar.h"
#include "views/explanation/whypanel.h"
#include "views/guarantees/guaranteerow.h"
#include "views/steps/fileopstrip.h"
#include "views/tables/matrixpanel.h"
#include "widgets/card.h"

#include <QAction>
#include <QBoxLayout>
#include <QDataStream>
#include <QEvent>
#include <QIODevice>
#include <QScrollArea>
#include <QSplitter>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

// In line heights.
constexpr int kSidebarWidth = 15, kMinCentreWidth = 28;
constexpr int kWhatIfHeight = 6;
constexpr int kMinHeightForOutcomes = 60; ///< In a lower window, their table does not fit below the diagram.

constexpr qreal kMinStepDiagramScale = 0.7, kMaxStepDiagramScale = 1.5, kRequestedPanelScale = 0.85;
constexpr int kHeaderPercent = 30; ///< Of a presentation's height.

QVBoxLayout *makeColumnLayout(QWidget &column)
{
    auto *layout = new QVBoxLayout(&column);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(kPageSpacing);
    return layout;
}

/// What the widget takes in the layout when it is shown.
int rowHeight(const QWidget &widget, const QVBoxLayout &layout)
{
    const int wanted = widget.hasHeightForWidth() ? widget.heightForWidth(layout.contentsRect().width())
                                                  : widget.sizeHint().height();
    return std::clamp(wanted, widget.minimumHeight(), widget.maximumHeight()) + layout.spacing();
}

/// The lecture and the other settings share it, so that opening both takes no more width than opening one.
class Sidebar : public QWidget
{
public:
    Sidebar()
    {
        setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Preferred);
        makeColumnLayout(*this);
    }
    QSize sizeHint() const override { return {kSidebarWidth * fontMetrics().height(), 0}; }
    bool hasHeightForWidth() const override { return false; }
};

} // namespace

LabLayout::LabLayout(QWidget &page, const LabPanels &panels, PanelToggles &toggles)
    : m_panels(panels), m_toggles(toggles), m_outer(makePageLayout(page)), m_body(new QHBoxLayout), m_content(new QVBoxLayout),
      m_sidebar(new Sidebar), m_columns(new QSplitter(Qt::Horizontal)), m_guaranteeArea(new QWidget), m_aside(new QWidget),
      m_outcomeArea(new QWidget)
{
    m_outer->addWidget(panels.headline);
    m_outer->addWidget(panels.choices);
    m_outer->addLayout(m_body, 1);
    m_body->addWidget(m_sidebar);
    m_body->addLayout(m_content, 1);
    makeColumnLayout(*m_guaranteeArea)->addWidget(panels.guarantees);
    m_content->addWidget(m_guaranteeArea);
    m_content->addWidget(m_columns, 1);
    m_body->addWidget(m_aside, 1);
    makeColumnLayout(*m_aside);
    panels.headline->installEventFilter(this);
    m_sidebar->layout()->addWidget(panels.drawer);
    m_columns->addWidget(makeCentre());
    m_columns->addWidget(panels.tables);
    m_columns->setChildrenCollapsible(false);
    m_columns->installEventFilter(this);
    panels.tables->addLayers(panels.layers);

    connect(m_columns, &QSplitter::splitterMoved, this,
            [this] { m_chosenShare = double(m_panels.tables->width()) / m_columns->width(); });
    connect(panels.tables, &TableColumn::needsChanged, this, [this] {
        placeTables();
        placePanels();
        fitColumns();
    });
    connect(panels.rails, &RailDeck::designChanged, this, &LabLayout::fitStepDiagram);
    connect(panels.choices, &ChoiceBar::moreToggled, this, &LabLayout::updateVisibility);
    connect(&toggles, &PanelToggles::changed, this, &LabLayout::updateVisibility);

    LabLayout::updateVisibility();
}

QWidget *LabLayout::makeCentre()
{
    m_railCard = new Card({m_panels.rails, m_panels.fileOps});
    auto *grid = new QScrollArea;
    grid->setWidget(m_panels.grid);
    grid->setWidgetResizable(true);
    grid->setFrameShape(QFrame::NoFrame);
    grid->setFocusPolicy(Qt::NoFocus);
    m_gridArea = grid;

    m_happened = new QWidget;
    QVBoxLayout *happened = makeColumnLayout(*m_happened);
    happened->addWidget(m_panels.timeline, 5);
    makeColumnLayout(*m_outcomeArea)->addWidget(m_panels.outcomes);
    happened->addWidget(m_outcomeArea);
    happened->addWidget(m_panels.why, 3);
    happened->addWidget(m_panels.code, 5);
    happened->addWidget(m_panels.matrix, 8);

    auto *centre = new QWidget;
    QVBoxLayout *layout = makeColumnLayout(*centre);
    layout->addWidget(m_railCard);
    layout->addWidget(m_happened, 1);
    layout->addWidget(grid, 1);
    layout->addStretch(); // Takes the room only if both are hidden.
    return centre;
}

bool LabLayout::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == m_caption) {
        if (event->type() == QEvent::ShowToParent || event->type() == QEvent::HideToParent)
            updateVisibility();
    } else if (event->type() == QEvent::Resize || event->type() == QEvent::FontChange) {
        placePanels();
        fitHeader();
        fitColumns();
        fitStepDiagram();
        fitRequestedPanels();
    }
    return QObject::eventFilter(watched, event);
}

void LabLayout::fitHeader()
{
    if (m_caption) // The sentence and the headline take the same room, so that the picture stays in its place.
        m_caption->setSentenceHeight(m_header == Header::Full ? std::nullopt
                                     : m_header == Header::Sentence
                                         ? std::optional(m_panels.headline->height() + m_outer->spacing())
                                         : 0);
    if (!m_caption || !m_isPresenting || m_header != Header::Full)
        return;
    const QWidget *window = m_caption->window();
    const QMargins margins = m_outer->contentsMargins();
    int room = window->height() * kHeaderPercent / 100 - margins.top() - margins.bottom() - m_panels.headline->height() -
               2 * kPageSpacing;
    if (!presentsLecture()) // The toolbar and the set-up are above the picture too.
        room -= m_outer->parentWidget()->parentWidget()->mapTo(window, QPoint()).y() + m_panels.choices->sizeHint().height() +
                kPageSpacing;
    m_caption->setPresentedHeight(m_panels.headline->isHidden() ? 0 : std::max(1, room));
}

bool LabLayout::layersReplaceTables() const
{
    return presentsLecture() && m_slideOptions.showsTimeline && m_slideOptions.showsStorage &&
           m_toggles.isOpen(PanelToggles::Storage);
}

void LabLayout::placeTables()
{
    const bool isSlide = presentsLecture() && m_lectureView == View::Run && m_slideOptions.showsTimeline &&
                         !m_toggles.isOpen(PanelToggles::Storage);
    const Counted counted = m_slideOptions.question == SlideOptions::Question::Emails    ? Counted::Mails
                            : m_slideOptions.question == SlideOptions::Question::Charges ? Counted::Charges
                                                                                         : Counted::Jobs;
    m_panels.tables->setSlideQuestion(isSlide ? std::optional(counted) : std::nullopt);
}

void LabLayout::fitColumns()
{
    const int total = m_columns->width() - m_columns->handleWidth();
    const int most = std::max(total / 2, total - kMinCentreWidth * m_columns->fontMetrics().height());
    const int wanted = m_panels.tables->wantedWidth(total);
    const int tables = presentsLecture() && m_slideOptions.showsTimeline ? wanted
                       : m_chosenShare                                   ? qRound(*m_chosenShare * m_columns->width())
                                                                         : std::min(most, wanted);
    m_columns->setSizes({total - tables, tables});
}

/// The explanation takes the room that the tables leave empty, and that of the diagram only if there is none.
void LabLayout::placePanels()
{
    TableColumn &tables = *m_panels.tables;
    const auto place = [&](QWidget *panel, QWidget *column, int stretch, int lines) {
        panel->setMinimumHeight(column == &tables ? lines * panel->fontMetrics().height() : 0);
        if (column->isAncestorOf(panel))
            return;
        const bool isHidden = panel->isHidden();
        if (column == &tables)
            tables.addPanel(panel);
        else
            static_cast<QVBoxLayout *>(column->layout())->addWidget(panel, stretch);
        panel->setHidden(isHidden);
    };
    const bool isLow = tables.window()->height() < kMinHeightForOutcomes * tables.fontMetrics().height();
    const bool isBesideDiagram = tables.hasSpareRoom() || (isLow && tables.hasManyRows());
    place(m_panels.why, m_isPresenting ? m_aside : isBesideDiagram ? &tables : m_happened, 3, 10);
    place(m_panels.code, m_isPresenting ? m_aside : m_happened, 5, 0);
    place(m_panels.matrix, isLow ? &tables : m_happened, 8, 19);
}

/// A lecture opens the set-up below the picture, where it moves neither the title nor its buttons.
void LabLayout::placeControls(bool showsRun)
{
    const bool isLecture = presentsLecture();
    m_panels.choices->setVisible(showsRun && (!isLecture || m_toggles.isWhatIfOpen()));
    m_panels.timeline->setInLecture(isLecture);
    if (!m_caption)
        return;
    if (isLecture != (m_outer->indexOf(m_caption) == 0)) {
        (isLecture ? m_content : m_outer)->removeWidget(m_caption);
        m_outer->removeWidget(m_panels.choices);
        m_outer->insertWidget(isLecture ? -1 : 1, m_panels.choices);
        (isLecture ? m_outer : m_content)->insertWidget(0, m_caption);
    }
    m_caption->setTogglesShown(showsRun);
    m_caption->setControlsPinned(m_toggles.isWhatIfOpen() || m_showsGrid);
    m_panels.headline->setCompact(m_isPresenting && !m_caption->isHidden());
    fitHeader();
    Q_EMIT controlsMoved();
}

/// With a lecture's question, the diagram is all that the page shows, so it grows to fill it.
void LabLayout::fitStepDiagram()
{
    QFont font;
    const bool isAlone = m_lectureView == View::Question && !m_showsGrid;
    if (isAlone) {
        const qreal line = m_columns->fontMetrics().height();
        const QSizeF needed = m_panels.rails->linesNeededAlone() * line;
        // Not the height of the columns, which a diagram that is too large would stretch.
        const qreal height = m_columns->window()->height() * (100.0 - kHeaderPercent) / 100 -
                             (m_toggles.isWhatIfOpen() ? kWhatIfHeight * line : 0);
        const qreal scale = std::min(m_columns->width() / needed.width(), height / needed.height());
        font.setPixelSize(
            qRound(m_columns->fontInfo().pixelSize() * std::clamp(scale, kMinStepDiagramScale, kMaxStepDiagramScale)));
    }
    m_panels.rails->setAlone(isAlone);
    m_panels.rails->setFont(font);
}

/// In a presentation's font, a small screen has no room for a line of code or the row of settings.
void LabLayout::fitRequestedPanels()
{
    QFont smaller;
    smaller.setPixelSize(qRound(m_columns->fontInfo().pixelSize() * kRequestedPanelScale));
    m_panels.choices->setFont(presentsLecture() ? smaller : QFont());
    m_panels.guarantees->setFont(m_isPresenting ? smaller : QFont());
    m_panels.code->setFont(m_isPresenting ? smaller : QFont());
}

bool LabLayout::presentsLecture() const
{
    return m_isPresenting && m_isRunListOpen && m_caption && !m_caption->isHidden();
}

void LabLayout::setPresenting(bool presenting)
{
    m_isPresenting = presenting;
    updateVisibility();
}

void LabLayout::setLectureView(View view, const SlideOptions &options)
{
    if (view == m_lectureView && options == m_slideOptions)
        return;
    m_lectureView = view;
    m_slideOptions = options;
    m_panels.rails->setButtonShown(view == View::None);
    m_panels.timeline->setControlsShown(view == View::None);
    updateVisibility();
}

void LabLayout::setHeader(Header header)
{
    if (std::exchange(m_header, header) != header)
        updateVisibility();
}

void LabLayout::setGridShown(bool shown)
{
    if (std::exchange(m_showsGrid, shown) != shown)
        updateVisibility();
}

void LabLayout::addRunList(QWidget *list)
{
    m_runList = list;
    static_cast<QVBoxLayout *>(m_sidebar->layout())->insertWidget(0, list);
}

void LabLayout::addCaption(CaptionBar *caption)
{
    m_caption = caption;
    connect(caption, &CaptionBar::gridToggled, this, &LabLayout::gridToggled);
    connect(caption, &CaptionBar::exitWanted, this, &LabLayout::exitWanted);
    connect(caption, &CaptionBar::stepEntered, &m_toggles, &PanelToggles::closeLecturePanels);
    for (QAction *toggle : m_toggles.lectureActions())
        caption->addToggle(toggle);
    caption->installEventFilter(this);
    m_content->insertWidget(0, caption);
    updateVisibility();
}

void LabLayout::setRunListOpen(bool open)
{
    m_isRunListOpen = open;
    updateVisibility();
}

void LabLayout::addTextSlide(QWidget *slide)
{
    m_textSlide = slide;
    m_content->addWidget(slide, 1);
    updateVisibility();
}

void LabLayout::addFullPageView(QWidget *view)
{
    m_fullPageView = view;
    m_content->addWidget(view, 1);
}

void LabLayout::updateVisibility()
{
    const bool showsPanels = !m_fullPageView || m_fullPageView->isHidden();
    const bool showsRun = showsPanels && m_lectureView != View::Text;
    m_panels.headline->setVisible(showsRun && m_header != Header::Sentence);
    m_columns->setVisible(showsRun);
    m_guaranteeArea->setVisible(showsRun && m_toggles.isOpen(PanelToggles::Guarantees));
    placeControls(showsRun);
    fitStepDiagram();
    fitRequestedPanels();
    if (m_textSlide)
        m_textSlide->setVisible(showsPanels && m_lectureView == View::Text);

    const bool showsMore = m_panels.choices->isMoreShown() && !m_isPresenting;
    m_panels.drawer->setOpen(showsMore);
    if (m_runList)
        m_runList->setVisible(m_isRunListOpen);
    m_sidebar->setVisible((showsPanels || m_lectureView == View::Comparison) && !m_isPresenting &&
                          (showsMore || m_isRunListOpen));

    // The list of steps must not move when another step is selected.
    m_panels.choices->reserveNoticeRow(m_isRunListOpen && !m_isPresenting);
    const int header = rowHeight(*m_panels.headline, *m_outer) + rowHeight(*m_panels.choices, *m_outer);
    m_sidebar->layout()->setContentsMargins(0, showsRun ? 0 : header, 0, 0);

    const auto isOpen = [this](PanelToggles::Panel panel) { return !m_isPresenting && m_toggles.isOpen(panel); };
    m_panels.why->setOpen(m_toggles.isOpen(PanelToggles::Explanation));
    m_panels.code->setVisible(m_toggles.isOpen(PanelToggles::Code));
    const bool showsAside = m_isPresenting && !(m_panels.why->isHidden() && m_panels.code->isHidden());
    m_toggles.action(PanelToggles::Storage)->setEnabled(!showsAside); // They share one place.
    m_aside->setVisible(showsAside && showsRun && !m_showsGrid);
    m_panels.matrix->setVisible(isOpen(PanelToggles::Outcomes));
    m_panels.fileOps->setVisible(isOpen(PanelToggles::Details) && !m_showsGrid);
    const bool showsStorage = m_toggles.isOpen(PanelToggles::Storage);
    const SlideOptions shown = m_lectureView == View::Run ? m_slideOptions : SlideOptions();
    placeTables();
    m_panels.tables->setTablesShown(shown.showsTables && !layersReplaceTables());
    m_panels.outcomes->setSteady(m_isPresenting);
    m_outcomeArea->setVisible(m_header == Header::Full || m_toggles.isWhatIfOpen());
    m_panels.tables->setExtras(showsStorage, isOpen(PanelToggles::Details));
    m_panels.choices->setJournalShown(showsStorage || m_showsGrid || m_lectureView != View::None);

    m_railCard->setVisible(m_lectureView != View::Run);
    m_happened->setVisible(!m_showsGrid && m_lectureView != View::Question);
    m_gridArea->setVisible(m_showsGrid);
    const bool showsColumn = !showsAside && m_lectureView != View::Question && (shown.showsTables || showsStorage);
    m_panels.tables->setVisible(!m_showsGrid && showsColumn);
    m_columns->widget(0)->setVisible(shown.showsTimeline || m_showsGrid || !showsColumn);
    if (m_caption) // A lecture hides the button beside the step diagram.
        m_caption->setGridButton({.isVisible = m_lectureView != View::None && (m_showsGrid || showsStorage),
                                  .isEnabled = m_showsGrid || m_lectureView == View::Run,
                                  .isChecked = m_showsGrid});
}

/// The three empty arrays and the 0 stand for values that earlier versions used.
QByteArray LabLayout::save() const
{
    QByteArray bytes;
    QDataStream out(&bytes, QIODevice::WriteOnly);
    out << QByteArray() << QByteArray() << QByteArray();
    out << m_panels.choices->isMoreShown() << m_toggles.isOpen(PanelToggles::Outcomes) << m_toggles.isOpen(PanelToggles::Details);
    out << 0 << m_toggles.isOpen(PanelToggles::Code) << codeLanguageId(m_panels.code->language());
    out << m_toggles.isOpen(PanelToggles::Explanation) << m_toggles.isStorageOpenByChoice() << m_chosenShare.value_or(0);
    out << !m_toggles.isOpen(PanelToggles::Guarantees);
    return bytes;
}

/// Earlier versions saved fewer values, and reading past the end gives false or 0. So add new ones at the end.
void LabLayout::restore(const QByteArray &state)
{
    QDataStream in(state);
    QByteArray unusedSizes;
    bool more = false, outcomes = false, details = false, code = false, explanation = false, storage = false;
    bool hidesGuarantees = false;
    int unusedTextHeight = 0;
    QString language;
    double share = 0;
    in >> unusedSizes >> unusedSizes >> unusedSizes >> more >> outcomes >> details;
    if (in.status() != QDataStream::Ok)
        return;
    in >> unusedTextHeight >> code >> language >> explanation >> storage >> share >> hidesGuarantees;
    m_panels.choices->setMoreShown(more);
    m_panels.code->setLanguage(codeLanguageFromId(language).value_or(CodeLanguage::Python));
    m_toggles.setOpen(PanelToggles::Outcomes, outcomes);
    m_toggles.setOpen(PanelToggles::Code, code);
    m_toggles.setOpen(PanelToggles::Explanation, explanation);
    m_toggles.setOpen(PanelToggles::Details, details);
    m_toggles.setOpen(PanelToggles::Guarantees, !hidesGuarantees);
    if (storage)
        m_toggles.openStorage();
    m_chosenShare = share > 0 && share < 1 ? std::optional(share) : std::nullopt;
    updateVisibility();
    fitColumns();
}

} // namespace retrylab

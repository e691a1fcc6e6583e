#include "pages/puzzles/puzzlestage.h"

#include "pages/puzzles/scrollpane.h"
#include "views/explanation/headlinebar.h"
#include "views/questions/questionbox.h"
#include "views/questions/stepguide.h"
#include "widgets/card.h"
#include "widgets/fieldcolumn.h"
#include "widgets/style.h"
#include "widgets/taborder.h"
#include "widgets/textwidgets.h"

#include <QScrollBar>
#include <QTabBar>
#include <QTableView>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {
constexpr int kOpeningHeaderPercent = 55, kPlayingHeaderPercent = 30;
}

PuzzleStage::PuzzleStage()
    : m_title(new SectionTitle), m_intro(proseLabel()), m_limits(proseLabel()), m_hints(proseLabel()), m_keys(new NoteLabel),
      m_header(new ScrollPane(this, kOpeningHeaderPercent, {m_title, m_intro, m_limits, m_hints})), m_headline(new HeadlineBar),
      m_tabs(new QTabBar), m_guide(new StepGuide), m_tables(new FieldColumn(m_viewer.tables())), m_body(new QHBoxLayout)
{
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    m_viewer.tables()->setBackgroundRole(QPalette::Base);
    m_viewer.tables()->setProperty(kFramelessProperty, true);
    m_title->setWordWrap(true);
    m_hints->setObjectName(u"puzzleHints"_s);
    m_limits->setObjectName(u"puzzleLimits"_s);
    for (QLabel *label : {m_intro, m_limits, m_hints})
        label->setTextInteractionFlags(Qt::NoTextInteraction);
    m_keys->setObjectName(u"puzzleKeys"_s);
    m_keys->setWordWrap(true);
    m_headline->setInColumn(true);
    m_headline->setReservesRoom(false);
    m_tabs->setObjectName(u"puzzleTabs"_s);
    m_tabs->setDocumentMode(true);
    m_tabs->setDrawBase(false);
    m_tabs->setExpanding(false);
    for (int tab = Trace; tab <= Tables; ++tab)
        m_tabs->addTab({});
    TimelineView *trace = m_viewer.timelineView();
    trace->setObjectName(u"puzzleHistory"_s);
    trace->setProperty(kFramelessProperty, true);
    for (QWidget *part : std::initializer_list<QWidget *>{m_intro, m_limits, m_hints, m_guide})
        part->setFocusPolicy(Qt::TabFocus); // After a click, the puzzle's own keys keep working.
    for (QWidget *part : std::initializer_list<QWidget *>{trace, m_guide, m_tables})
        part->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);

    auto *middle = new QVBoxLayout;
    middle->setSpacing(3);
    middle->addWidget(m_headline);
    middle->addWidget(m_tabs);
    middle->addWidget(trace, 1);
    middle->addWidget(m_viewer.slider());
    middle->addWidget(m_guide, 1);
    m_body->setSpacing(kPageMargin);
    m_body->addLayout(middle);
    m_body->addWidget(m_tables, 3);
    QVBoxLayout *page = makePageLayout(*this);
    page->addWidget(m_header);
    page->addLayout(m_body, 1);
    page->addWidget(m_keys);
    connect(trace, &TimelineView::actionChosen, this, [this](const DiagramAction &action) { Q_EMIT chosen(action.choice); });
    connect(&m_viewer, &RunViewer::positionPicked, this,
            [this, trace](qsizetype count) { trace->setOffers(count == m_viewer.eventCount() ? m_offers : DiagramOffers()); });
    connect(m_tabs, &QTabBar::currentChanged, this, &PuzzleStage::arrange);
    connect(m_header->verticalScrollBar(), &QScrollBar::rangeChanged, this, [this](int, int end) {
        m_header->verticalScrollBar()->setValue(m_hints->isHidden() && !m_hasMoved ? 0 : end); // The end is what changes.
    });
}

void PuzzleStage::setTexts(const QString &title, const QString &intro, const QString &hints, const QString &keys)
{
    m_title->setText(title);
    m_intro->setText(intro);
    m_intro->setAccessibleName(plainProse(intro));
    m_hints->setText(hints);
    m_hints->setAccessibleName(plainProse(hints));
    m_hints->setVisible(!hints.isEmpty());
    m_keys->setText(keys);
    m_tabs->setAccessibleName(tr("View"));
    m_tabs->setTabText(Trace, tr("Trace"));
    m_tabs->setTabText(Sql, u"SQL"_s);
    m_tabs->setTabText(Tables, tr("Tables"));
}

void PuzzleStage::setLimits(const QStringList &limits, bool hasMoved)
{
    m_limits->setText(u"<b>%1</b> %2"_s.arg(tr("Limits:"), limits.join(u' ').toHtmlEscaped()));
    m_limits->setAccessibleName(plainProse(m_limits->text()));
    m_hasMoved = hasMoved;
    m_header->setMaxPercent(hasMoved ? kPlayingHeaderPercent : kOpeningHeaderPercent);
}

void PuzzleStage::setRecording(const Recording &recording, const QList<Choice> &choices)
{
    TimelineView &view = *m_viewer.timelineView();
    const std::optional<bool> foldChoice = m_offers.choices.isEmpty() ? std::nullopt : view.foldChoice();
    m_viewer.showRecording(recording);
    view.setFoldChoice(choices.isEmpty() ? true : foldChoice);
    const bool cutsPower = recording.experiment.fault.cutsPower() && !m_viewer.timeline().latest().cut();
    m_offers = {.choices = choices, .cutsPower = cutsPower, .isStepping = true};
    view.setOffers(m_offers);
    m_guide->setExperiment(recording.experiment);
    for (QTableView *table : findChildren<QTableView *>())
        table->setFocusPolicy(Qt::TabFocus);
}

void PuzzleStage::showTrace()
{
    m_tabs->setCurrentIndex(Trace);
}

void PuzzleStage::setTabOrderAfter(QWidget *previous)
{
    QWidget *last = tabThrough(*layout(), tabThrough(*m_header->widget()->layout(), previous));
    if (const QLayout *tables = m_viewer.tables()->layout())
        tabThrough(*tables, last);
}

void PuzzleStage::arrange()
{
    constexpr int minLinesForTwoColumns = 46, minLinesForTwoRows = 54;
    const bool isWide = width() >= minLinesForTwoColumns * fontMetrics().height();
    const bool fitsTables = isWide || height() >= minLinesForTwoRows * fontMetrics().height();
    if (fitsTables && m_tabs->currentIndex() == Tables)
        showTrace();
    if (m_tabs->isTabVisible(Tables) == fitsTables)
        m_tabs->setTabVisible(Tables, !fitsTables);
    const int tab = m_tabs->currentIndex();
    m_body->setDirection(isWide ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    m_body->setStretch(0, tab == Tables ? 0 : 5);
    m_body->setStretch(1, isWide ? 3 : 2);
    m_viewer.timelineView()->setVisible(tab == Trace);
    m_viewer.slider()->setVisible(tab == Trace);
    m_guide->setVisible(tab == Sql);
    m_tables->setVisible(fitsTables || tab == Tables);
    m_keys->setVisible(fitsTables);
}

void PuzzleStage::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    arrange();
}

} // namespace retrylab

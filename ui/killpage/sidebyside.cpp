#include "killpage/sidebyside.h"

#include "killpage/headlinebar.h"
#include "killpage/rewindbar.h"
#include "narration/eventtext.h"
#include "sheet/labsheets.h"
#include "tables/tablepanel.h"
#include "timeline/timelinepainter.h"
#include "timeline/timelineview.h"
#include "widgets/fittedlabel.h"
#include "widgets/scaledfont.h"
#include "widgets/screenreader.h"
#include "widgets/taborder.h"
#include "widgets/theme.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QMouseEvent>
#include <QPainter>
#include <QPushButton>
#include <QScrollBar>
#include <QShortcut>
#include <QSlider>
#include <QTableView>

#include <algorithm>
#include <cmath>

namespace retrylab {

namespace {
// Heights in lines of text.
constexpr qreal kTables = 7;                       ///< Title, header and three rows, so that a third job is visible.
constexpr qreal kLanes = 10.6, kMoreLanes = 15;    ///< Without and with external services and a relay.
constexpr qreal kRest = 13, kRestPresenting = 5.5; ///< The rest of the window: menus, tabs and slider.
constexpr qreal kSmallest = 0.75;                  ///< The smallest font scale.
}

/// The strip between the two timelines. It describes their divergence next to the line that marks it.
class SideBySide::Strip : public QWidget
{
public:
    explicit Strip(const TimelineView &beside) : m_beside(beside) { setObjectName(QStringLiteral("parting")); }

    /// `divergence` is a column, or -1 if the runs have not diverged.
    void setDivergence(const QString &sentence, int divergence)
    {
        m_sentence = sentence;
        m_divergence = divergence;
        setToolTip(sentence);
        speak(*this, sentence);
        update();
    }
    QSize sizeHint() const override { return {0, int(std::ceil(fontMetrics().height() * 1.5))}; }
    QSize minimumSizeHint() const override { return sizeHint(); }

protected:
    void paintEvent(QPaintEvent *) override
    {
        QPainter painter(this);
        const Colors &colors = colorsOf(palette());
        const qreal x = m_divergence < 0 ? -1 : std::max(0.0, m_beside.viewport()->x() + m_beside.xOfColumn(m_divergence));
        if (x >= 0)
            paintDivergence(painter, x, 0, height(), colors);
        paintDivergenceLabel(painter, rect(), x, m_sentence, colors, font());
    }

private:
    const TimelineView &m_beside;
    QString m_sentence;
    int m_divergence = -1;
};

SideBySide::SideBySide(QWidget *parent)
    : QWidget(parent), m_rewind(new RewindBar([this](int moment) { return describeColumn(moment); })), m_back(new QPushButton),
      m_tables(new QWidget), m_escape(new QShortcut(Qt::Key_Escape, this))
{
    setObjectName(QStringLiteral("sideBySide"));
    auto &[upper, lower] = m_sides;
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(3);
    makeTimeline(upper);
    makeTimeline(lower);
    m_strip = new Strip(*upper.timeline);
    layout->addWidget(makeHead(upper));
    layout->addWidget(upper.timeline, 3);
    layout->addWidget(m_strip);
    layout->addWidget(lower.timeline, 3);
    layout->addWidget(makeHead(lower));
    auto *rewind = new QHBoxLayout;
    rewind->addWidget(m_rewind, 1);
    rewind->addWidget(m_back);
    layout->addLayout(rewind);
    auto *tables = new QHBoxLayout(m_tables);
    tables->setContentsMargins(0, 0, 0, 0);
    tables->setSpacing(14);
    for (int run : {0, 1}) {
        auto *letter = new QLabel(TraceAlignment::nameOf(run));
        QFont bold = letter->font();
        bold.setBold(true);
        letter->setFont(bold);
        letter->setContentsMargins(0, 4, 0, 0); // Aligns it with the table titles.
        QHBoxLayout *&row = m_sides[std::size_t(run)].tableRow;
        row = new QHBoxLayout;
        row->setSpacing(6);
        row->addWidget(letter, 0, Qt::AlignTop);
        tables->addLayout(row, 1);
    }
    layout->addWidget(m_tables, 1);

    // Both timelines have the same width and column count, so they scroll together.
    for (int run : {0, 1}) {
        QScrollBar *bar = m_sides[std::size_t(run)].timeline->horizontalScrollBar();
        connect(bar, &QScrollBar::valueChanged, m_sides[std::size_t(1 - run)].timeline->horizontalScrollBar(),
                &QScrollBar::setValue);
        connect(bar, &QScrollBar::valueChanged, m_strip, qOverload<>(&QWidget::update));
        m_sides[std::size_t(run)].headline->setPrefix(TraceAlignment::nameOf(run) + QStringLiteral(": "));
    }
    m_rewind->slider().setObjectName(QStringLiteral("rewindBoth"));
    m_back->setObjectName(QStringLiteral("endSideBySide"));
    connect(m_rewind, &RewindBar::picked, this, [this](int moment) { showMoment(moment + 1); });
    connect(m_back, &QPushButton::clicked, this, &SideBySide::closed);
    connect(m_escape, &QShortcut::activated, this, &SideBySide::closed);
    retranslate();
}

QWidget *SideBySide::makeHead(Side &side)
{
    side.name = new FittedLabel;
    side.headline = new HeadlineBar;
    auto *head = new QWidget;
    auto *layout = new QHBoxLayout(head);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(side.name, 2);
    layout->addWidget(side.headline, 5);
    return head;
}

/// The timeline takes no keyboard focus, because the slider moves both.
void SideBySide::makeTimeline(Side &side)
{
    side.timeline = new TimelineView;
    side.timeline->setFocusPolicy(Qt::NoFocus);
    side.timeline->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff); // A scroll bar would make one timeline narrower.
    side.timeline->viewport()->installEventFilter(this);
}

void SideBySide::setRuns(const SavedRun &a, const SavedRun &b)
{
    m_alignment = TraceAlignment(a.recording, b.recording);
    for (int run : {0, 1}) {
        const SavedRun &kept = run == 0 ? a : b;
        Side &side = m_sides[std::size_t(run)];
        side.words = kept.words;
        side.shown = m_alignment.runIn(run, 1);
        side.timeline->setTimeline(&side.shown);
        makeTables(side);
    }
    tabThrough(*layout());
    m_rewind->setCount(m_alignment.columnCount() - 1);
    m_columns = m_presenting ? 1 : m_alignment.columnCount();
    fit();
    m_rewind->slider().setFocus();
}

void SideBySide::makeTables(Side &side)
{
    qDeleteAll(side.tables);
    side.tables.clear();
    using Table = RowsModel::Table;
    for (Table which : QList{Table::Jobs, Table::Requests} + ShownTable::outsideOf(side.shown.latest())) {
        auto *table = new TablePanel(which);
        table->showOnly();
        side.tableRow->addWidget(table, which == Table::Requests ? 3 : 2);
        side.tables << table;
    }
}

void SideBySide::setPresenting(bool presenting)
{
    m_presenting = presenting;
    m_escape->setEnabled(!presenting); // In a presentation, Escape exits the presentation.
    for (Side &side : m_sides)
        side.timeline->setPointing(presenting);
    fit();
    if (presenting && m_alignment.columnCount() > 0)
        showMoment(1);
}

void SideBySide::step(int by)
{
    showMoment(m_columns + by);
}

void SideBySide::showMoment(int columns)
{
    m_columns = std::clamp(columns, 1, m_alignment.columnCount());
    for (int run : {0, 1}) {
        Side &side = m_sides[std::size_t(run)];
        if (m_alignment.eventsIn(run, m_columns) == side.shown.events().size())
            continue;
        side.shown = m_alignment.runIn(run, m_columns);
        side.timeline->eventsAppended();
    }
    const int divergence = m_alignment.divergence().value_or(m_columns) < m_columns ? *m_alignment.divergence() : -1;
    const auto &[upper, lower] = m_sides;
    const qreal titles = std::max(upper.timeline->wantedTitles(), lower.timeline->wantedTitles());
    for (int run : {0, 1}) {
        Side &side = m_sides[std::size_t(run)];
        side.timeline->share({m_alignment.columns(run), m_alignment.columnCount(), m_columns, divergence}, titles);
        showSide(side);
    }
    m_strip->setDivergence(m_alignment.sentenceIn(m_columns), divergence);
    m_rewind->setPosition(m_columns - 1);
}

void SideBySide::showSide(Side &side)
{
    const Moment &now = side.shown.latest();
    Headline headline = headlineAt(side.shown, side.shown.events().size(), now);
    if (headline.kind == Headline::Kind::Ask || m_presenting)
        headline.detail.clear(); // Nothing can be run here, and a small second line is unreadable on a projector.
    side.headline->showHeadline(headline);
    const QString name = labelOf(now);
    side.name->setText(side.words.isEmpty() ? name : side.words + QStringLiteral(" – ") + name);
    for (TablePanel *table : std::as_const(side.tables)) {
        table->show(now);
        table->view()->setAccessibleDescription(name);
    }
}

/// Describes the events in this column for screen readers.
QString SideBySide::describeColumn(int column) const
{
    QStringList words;
    for (int run : {0, 1}) {
        if (const Event *event = m_alignment.eventAt(run, column))
            words << TraceAlignment::nameOf(run) + QStringLiteral(": ") + describe(*event, m_alignment.run(run).experiment());
    }
    return words.join(u' ');
}

// ---- by mouse ----

/// Applies the event to both timelines.
bool SideBySide::eventFilter(QObject *watched, QEvent *event)
{
    const auto own = std::find_if(m_sides.cbegin(), m_sides.cend(),
                                  [watched](const Side &side) { return side.timeline && side.timeline->viewport() == watched; });
    if (own == m_sides.cend())
        return QWidget::eventFilter(watched, event);
    if (event->type() == QEvent::MouseButtonPress || event->type() == QEvent::MouseMove) {
        const auto *mouse = static_cast<QMouseEvent *>(event);
        if (mouse->buttons() & Qt::LeftButton)
            showMoment(own->timeline->columnAt(mouse->position().x()) + 1);
        return true;
    }
    if (const auto *wheel = event->type() == QEvent::Wheel ? static_cast<QWheelEvent *>(event) : nullptr;
        wheel && wheel->modifiers() & Qt::ControlModifier) {
        for (Side &side : m_sides)
            side.timeline->zoom(std::pow(TimelineView::zoomStep, wheel->angleDelta().y() / 120.0), wheel->position().x());
        m_strip->update();
        return true;
    }
    return QWidget::eventFilter(watched, event);
}

// ---- out of the window ----

FigureContent SideBySide::figureContent() const
{
    FigureContent content;
    const auto titleOf = [this](int run) { return figureTitle(m_alignment.run(run).experiment().design); };
    content.title = titleOf(0) == titleOf(1) ? titleOf(0) : titleOf(0) + QStringLiteral(" / ") + titleOf(1);
    content.clock = m_alignment;
    content.columns = m_columns;
    return content;
}

QList<std::pair<QString, Sheet>> SideBySide::sheets() const
{
    QList<std::pair<QString, Sheet>> sheets;
    for (int run : {0, 1}) {
        for (const Sheet &table : tableSheets(m_sides[std::size_t(run)].shown.latest()))
            sheets.append({TraceAlignment::nameOf(run) + QStringLiteral(": ") + table.name, table});
    }
    return sheets;
}

// ---- looks ----

/// In a short window, hides the tables, since the timelines also show row counts, and shrinks the font to fit more lanes.
void SideBySide::fit()
{
    const int em = fontMetrics().height(), head = std::clamp(window()->height() / 15, 44, 110);
    const qreal room = window()->height() - 2 * head - em * (m_presenting ? kRestPresenting : kRest);
    const bool hasTables = room >= em * (kTables + 2 * kLanes);
    const bool hasMoreLanes = m_alignment.run(0).experiment().design.goesOutside() ||
                              m_alignment.run(1).experiment().design.goesOutside();
    const qreal scale = (room - (hasTables ? em * kTables : 0)) / (em * 2 * (hasMoreLanes ? kMoreLanes : kLanes));
    m_tables->setVisible(hasTables);
    m_tables->setMinimumHeight(int(em * kTables));
    for (Side &side : m_sides) {
        side.timeline->setFont(scaledFont(font(), std::clamp(scale, kSmallest, 1.0)));
        side.headline->parentWidget()->setFixedHeight(head);
        side.name->setMaxPixelSize(head * 3 / 10);
    }
    if (m_alignment.columnCount() > 0) // The width of the lane titles depends on the font.
        showMoment(m_columns);
}

void SideBySide::resizeEvent(QResizeEvent *event)
{
    fit();
    QWidget::resizeEvent(event);
}

void SideBySide::retranslate()
{
    m_back->setText(tr("Back to the list"));
    m_back->setToolTip(tr("Return to viewing one run at a time"));
    if (m_alignment.columnCount() > 0)
        showMoment(m_columns);
}

void SideBySide::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    if (event->type() == QEvent::FontChange)
        fit();
    QWidget::changeEvent(event);
}

} // namespace retrylab

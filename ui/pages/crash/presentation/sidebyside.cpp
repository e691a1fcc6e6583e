#include "pages/crash/presentation/sidebyside.h"

#include "export/lecture/settingstext.h"
#include "export/sheet/labsheets.h"
#include "narration/eventtext.h"
#include "views/explanation/headlinebar.h"
#include "views/timeline/comparisonview.h"
#include "widgets/fittedlabel.h"
#include "widgets/taborder.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QShortcut>
#include <QTableView>

#include <algorithm>

namespace retrylab {

namespace {
// Heights in lines of text.
constexpr qreal kTables = 7;                              ///< Title, header and three rows, so that a third job is visible.
constexpr qreal kLanes = 10.6;                            ///< One timeline.
constexpr qreal kRest = 13, kRestPresenting = 5.5;        ///< The rest of the window: menus, tabs and slider.
constexpr qreal kStepTexts = 3, kStepTextsPresenting = 8; ///< The title and caption of a lecture's step.
} // namespace

SideBySide::SideBySide(QWidget *parent)
    : QWidget(parent), m_timelines(new ComparisonView),
      m_rewind(new RunSlider("rewindBoth", [this](int moment) { return describeColumn(moment); })), m_add(new QPushButton),
      m_back(new QPushButton), m_tables(new QWidget), m_escape(new QShortcut(Qt::Key_Escape, this))
{
    setObjectName(QStringLiteral("sideBySide"));
    auto &[upper, lower] = m_sides;
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(3);
    m_timelines->setObjectName(QStringLiteral("parting"));
    layout->addWidget(makeHead(upper));
    layout->addWidget(m_timelines, 6);
    layout->addWidget(makeHead(lower));
    auto *rewind = new QHBoxLayout;
    rewind->addWidget(m_rewind, 1);
    rewind->addWidget(m_add);
    rewind->addWidget(m_back);
    layout->addLayout(rewind);
    auto *tables = new QHBoxLayout(m_tables);
    tables->setContentsMargins(0, 0, 0, 0);
    tables->setSpacing(8);
    for (int run : {0, 1}) {
        auto *letter = new QLabel(TraceAlignment::nameOf(run));
        QFont bold = letter->font();
        bold.setBold(true);
        letter->setFont(bold);
        letter->setContentsMargins(0, 4, 0, 0); // Aligns it with the table titles.
        const RunViewer &viewer = m_sides[std::size_t(run)].viewer;
        tables->addWidget(letter, 0, Qt::AlignTop);
        tables->addWidget(viewer.tables(), 1);
        connect(&viewer, &RunViewer::attemptSelected, this,
                [this, run](int client, int tryNo) { m_timelines->setHighlightedAttempt(run, client, tryNo); });
    }
    layout->addWidget(m_tables, 1);

    for (int run : {0, 1})
        m_sides[std::size_t(run)].headline->setPrefix(TraceAlignment::nameOf(run) + QStringLiteral(": "));
    m_add->setObjectName(QStringLiteral("addComparison"));
    m_back->setObjectName(QStringLiteral("endSideBySide"));
    connect(m_timelines, &ComparisonView::attemptPicked, this,
            [this](int run, int client, int tryNo) { m_sides[std::size_t(run)].viewer.selectAttempt(client, tryNo); });
    connect(m_rewind, &QSlider::valueChanged, this, [this](int moment) { showMoment(moment + 1); });
    connect(m_timelines, &ComparisonView::columnPicked, this, [this](int column) { showMoment(column + 1); });
    connect(m_add, &QPushButton::clicked, this, &SideBySide::addWanted);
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

void SideBySide::setRuns(const SavedRun &a, const SavedRun &b, bool isStep)
{
    m_isStep = isStep;
    m_alignment = TraceAlignment(a.recording, b.recording);
    for (int run : {0, 1}) {
        const SavedRun &kept = run == 0 ? a : b;
        Side &side = m_sides[std::size_t(run)];
        side.words = kept.words;
        side.viewer.showRecording(kept.recording);
        m_timelines->setHighlightedAttempt(run, -1, 0);
    }
    tabThrough(*layout());
    m_columns = m_presenting && !isStep ? 1 : m_alignment.columnCount();
    fit();
    showMoment(m_columns);
    if (!isStep)
        m_rewind->setFocus();
}

void SideBySide::setPresenting(bool presenting)
{
    m_presenting = presenting;
    m_escape->setEnabled(!presenting); // In a presentation, Escape exits the presentation.
    m_timelines->setPointing(presenting);
    fit();
    if (presenting && !m_isStep && m_alignment.columnCount() > 0)
        showMoment(1);
}

void SideBySide::step(int by)
{
    if (m_isStep && m_presenting)
        Q_EMIT moveWanted(by);
    else
        showMoment(m_columns + by);
}

void SideBySide::showMoment(int columns)
{
    m_columns = std::clamp(columns, 1, m_alignment.columnCount());
    m_timelines->showRuns(m_alignment, m_columns);
    for (int run : {0, 1})
        showSide(m_sides[std::size_t(run)], m_timelines->comparison()->run(run));
    m_rewind->showPosition(m_columns - 1, m_alignment.columnCount() - 1);
}

void SideBySide::showSide(Side &side, const Timeline &shown)
{
    const Moment &now = shown.latest();
    Headline headline = headlineAt(shown, shown.events().size(), now);
    if (headline.kind == Headline::Kind::Ask || m_presenting)
        headline.addNote({}); // Nothing can be run here, and a small second line is unreadable on a projector.
    side.headline->showHeadline(headline);
    Experiment other = m_alignment.run(&side == &m_sides.front() ? 1 : 0).experiment();
    other.design = now.experiment().design; // The label names these.
    other.fault = {now.experiment().fault.kind, now.experiment().fault.place, other.fault.target};
    other.emptyFirst = now.experiment().emptyFirst; // A run on a temporary file has nothing to empty.
    const QString name = (QStringList{labelOf(now)} + differingSettings(now.experiment(), other)).join(u" · ");
    side.name->setText(side.words.isEmpty() ? name : side.words + QStringLiteral(" – ") + name);
    side.viewer.setPosition(shown.events().size());
    for (QTableView *table : side.viewer.tables()->findChildren<QTableView *>())
        table->setAccessibleDescription(name);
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
        for (const Sheet &table : tableSheets(m_alignment.runIn(run, m_columns).latest()))
            sheets.append({TraceAlignment::nameOf(run) + QStringLiteral(": ") + table.name, table});
    }
    return sheets;
}

/// In a short window, hides the tables, since the timelines also show row counts.
void SideBySide::fit()
{
    const int em = fontMetrics().height(), head = std::clamp(window()->height() / 15, 44, 110);
    const qreal room = window()->height() - 2 * head -
                       em * ((m_presenting ? kRestPresenting : kRest) + (!m_isStep      ? 0
                                                                         : m_presenting ? kStepTextsPresenting
                                                                                        : kStepTexts));
    m_add->setVisible(!m_isStep && !m_presenting);
    m_back->setVisible(!m_isStep || !m_presenting);
    m_rewind->setVisible(!m_isStep || !m_presenting);
    m_tables->setVisible(room >= em * (kTables + 2 * kLanes));
    m_tables->setMinimumHeight(int(em * kTables));
    for (Side &side : m_sides) {
        side.headline->parentWidget()->setFixedHeight(head);
        side.name->setPixelRange(std::min(fontInfo().pixelSize(), head / 5), head * 3 / 10);
    }
}

void SideBySide::resizeEvent(QResizeEvent *event)
{
    fit();
    QWidget::resizeEvent(event);
}

void SideBySide::retranslate()
{
    m_add->setText(tr("Add to lecture"));
    m_add->setToolTip(tr("Add this comparison to the lecture as one step"));
    m_back->setText(tr("Back"));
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

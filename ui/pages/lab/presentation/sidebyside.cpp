#include "pages/lab/presentation/sidebyside.h"

#include "export/lecture/settingstext.h"
#include "export/sheet/labsheets.h"
#include "views/explanation/headlinebar.h"
#include "views/trace/traceview.h"
#include "widgets/fittedlabel.h"
#include "widgets/taborder.h"
#include "widgets/theme.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QShortcut>
#include <QTableView>

#include <algorithm>

namespace retrylab {

namespace {
// In lines of text.
constexpr int kMinSideBySideWidth = 40;
constexpr int kMinHeightForTables = 34; ///< A lower view leaves them out, since the traces also count the rows.
constexpr int kPairTablesHeight = 7;    ///< Title, header and three rows, so that a third job is visible.

} // namespace

SideBySide::SideBySide(QWidget *parent)
    : QWidget(parent), m_runs(new QHBoxLayout), m_runControlsPlace(new QHBoxLayout), m_difference(new FittedLabel),
      m_rewind(new RunSlider("rewindBoth", [this](int moment) { return describeColumn(moment); })), m_back(new QPushButton),
      m_escape(new QShortcut(Qt::Key_Escape, this))
{
    setObjectName(QStringLiteral("sideBySide"));
    m_runs->setSpacing(8);
    for (int run : {0, 1})
        m_runs->addLayout(makeColumn(run), 1);
    auto *rewind = new QHBoxLayout;
    rewind->addWidget(m_rewind, 1);
    rewind->addLayout(m_runControlsPlace);
    rewind->addWidget(m_back);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(3);
    layout->addLayout(m_runs, 1);
    layout->addWidget(m_difference);
    layout->addLayout(rewind);

    QFont bold;
    bold.setBold(true);
    m_difference->setFont(bold);
    m_difference->setObjectName(QStringLiteral("firstDifference"));
    m_back->setObjectName(QStringLiteral("endSideBySide"));
    connect(m_rewind, &QSlider::valueChanged, this, [this](int moment) { showMoment(moment + 1); });
    connect(m_back, &QPushButton::clicked, this, &SideBySide::closed);
    connect(m_escape, &QShortcut::activated, this, &SideBySide::closed);
    retranslate();
}

QBoxLayout *SideBySide::makeColumn(int run)
{
    Side &side = m_sides[std::size_t(run)];
    side.name = new FittedLabel;
    side.headline = new HeadlineBar;
    QFont bold;
    bold.setBold(true);
    side.name->setFont(bold);
    auto *column = new QVBoxLayout;
    column->setSpacing(3);
    column->addWidget(side.name);
    column->addWidget(side.headline);
    column->addWidget(side.viewer.timelineView(), 1);
    column->addWidget(side.viewer.tables());
    side.viewer.timelineView()->omitDiagram();
    side.viewer.timelineView()->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    connect(&side.viewer, &RunViewer::positionPicked, this, [this, run](qsizetype position) { pickPosition(run, position); });
    connect(&side.viewer, &RunViewer::requestSelected, this, [this] { showMoment(m_columns); });
    return column;
}

void SideBySide::setRuns(const SavedRun &a, const SavedRun &b, bool isStep)
{
    m_isStep = isStep;
    m_alignment = RunAlignment(a.recording, b.recording);
    for (int run : {0, 1}) {
        const SavedRun &kept = run == 0 ? a : b;
        Side &side = m_sides[std::size_t(run)];
        side.words = kept.words;
        side.viewer.showRecording(kept.recording);
        side.viewer.timelineView()->setExpectedRun(kept.recording, 0);
    }
    tabThrough(*layout());
    m_columns = m_presenting && !isStep ? 1 : m_alignment.columnCount();
    fit();
    showMoment(m_columns);
    if (!isStep || !m_presenting)
        m_rewind->setFocus();
}

void SideBySide::setPresenting(bool presenting)
{
    m_presenting = presenting;
    m_escape->setEnabled(!presenting); // In a presentation, Escape exits the presentation.
    for (Side &side : m_sides)
        side.viewer.timelineView()->setPresented(presenting);
    fit();
    if (m_alignment.columnCount() > 0)
        showMoment(presenting && !m_isStep ? 1 : m_columns);
}

void SideBySide::step(int by)
{
    showMoment(m_columns + by);
}

void SideBySide::showMoment(int columns)
{
    m_columns = std::clamp(columns, 1, m_alignment.columnCount());
    const int known = m_presenting ? m_columns : m_alignment.columnCount(); // An audience has not seen the rest.
    const std::array<QString, 2> titles = pairTitles(m_alignment.run(0).at(m_alignment.eventsIn(0, known)),
                                                     m_alignment.run(1).at(m_alignment.eventsIn(1, known)));
    for (int run : {0, 1}) {
        Side &side = m_sides[std::size_t(run)];
        const QString &title = titles[std::size_t(run)];
        Headline headline = headlineOf(m_alignment.run(run).at(m_alignment.eventsIn(run, known)),
                                       side.viewer.timelineView()->openedRequest());
        if (headline.kind == Headline::Kind::Ask)
            headline.detail.clear(); // Nothing can be run here.
        side.headline->showHeadline(headline);
        side.name->setText(RunAlignment::nameOf(run) + QStringLiteral(": ") +
                           (side.words.isEmpty() ? title : side.words + QStringLiteral(" – ") + title));
        side.viewer.setPosition(m_alignment.eventsIn(run, m_columns));
        side.viewer.timelineView()->traceView().setFirstDifference(m_alignment.firstDifferingEvent(run, known));
        side.viewer.timelineView()->traceView().setAccessibleDescription(side.name->text());
        for (QTableView *table : side.viewer.tables()->findChildren<QTableView *>())
            table->setAccessibleDescription(title);
    }
    const bool isSlide = m_isStep && m_presenting; // Its title has the difference.
    QPalette marked;                               // Like the line in the traces.
    if (!isSlide && m_alignment.firstDifferingEvent(0, known) >= 0)
        marked.setColor(QPalette::WindowText, colorsOf(palette()).warn);
    m_difference->setPalette(marked);
    m_difference->setText(isSlide ? settingsLine(sharedSettings(m_alignment.run(0).latest(), m_alignment.run(1).latest()))
                                  : m_alignment.sentenceIn(known));
    m_rewind->showPosition(m_columns - 1, m_alignment.columnCount() - 1);
}

void SideBySide::pickPosition(int run, qsizetype position)
{
    int columns = 1;
    while (columns < m_alignment.columnCount() && m_alignment.eventsIn(run, columns) < position)
        ++columns;
    showMoment(position < m_alignment.run(run).events().size() ? columns : m_alignment.columnCount());
}

/// Describes the events in this column for screen readers.
QString SideBySide::describeColumn(int column) const
{
    QStringList words;
    for (int run : {0, 1}) {
        if (m_alignment.eventAt(run, column))
            words << RunAlignment::nameOf(run) + QStringLiteral(": ") +
                         m_sides[std::size_t(run)].viewer.timelineView()->describePosition(m_alignment.eventsIn(run, column + 1));
    }
    return words.join(QStringLiteral(". "));
}

FigureContent SideBySide::figureContent() const
{
    FigureContent content;
    content.clock = m_alignment;
    content.columns = m_columns;
    return content;
}

QList<std::pair<QString, Sheet>> SideBySide::sheets() const
{
    QList<std::pair<QString, Sheet>> sheets;
    for (int run : {0, 1}) {
        for (const Sheet &table : tableSheets(m_alignment.runIn(run, m_columns).latest()))
            sheets.append({RunAlignment::nameOf(run) + QStringLiteral(": ") + table.name, table});
    }
    return sheets;
}

void SideBySide::fit()
{
    const int line = fontMetrics().height(), whole = window()->height();
    const int head = m_presenting ? std::clamp(whole / 8, 44, 220) : std::max(std::min(whole / 14, 110), line * 4);
    const bool isStacked = width() < kMinSideBySideWidth * line && !m_presenting;
    m_runs->setDirection(isStacked ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    m_back->setVisible(!m_isStep || !m_presenting);
    m_rewind->setVisible(!m_isStep || !m_presenting);
    for (FittedLabel *label : {m_sides[0].name, m_sides[1].name, m_difference}) {
        label->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);            // Otherwise the layout gives it no height.
        const int nameHeight = line * (window()->width() < 84 * line ? 7 : 5) / 2; // Korean lines are taller.
        const int height = m_presenting ? line * 11 / 5 : nameHeight;
        label->setFixedHeight(label == m_difference ? height - line : height);
        label->setPixelRange(fontInfo().pixelSize() * (m_presenting ? 6 : 10) / 10, fontInfo().pixelSize());
    }
    for (Side &side : m_sides) {
        side.headline->setFixedHeight(head);
        side.viewer.tables()->setFixedHeight(kPairTablesHeight * line);
        side.viewer.tables()->setVisible(!m_presenting && height() >= kMinHeightForTables * line * (isStacked ? 2 : 1));
    }
}

void SideBySide::resizeEvent(QResizeEvent *event)
{
    fit();
    QWidget::resizeEvent(event);
}

void SideBySide::retranslate()
{
    m_back->setText(tr("Back"));
    m_back->setToolTip(tr("Return to viewing one run at a time"));
    if (m_alignment.columnCount() > 0)
        showMoment(m_columns);
}

void SideBySide::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::PaletteChange)
        retranslate();
    if (event->type() == QEvent::FontChange)
        fit();
    QWidget::changeEvent(event);
}

} // namespace retrylab

#include "pages/designs/breakview.h"

#include "export/sheet/searchsheets.h"
#include "pages/designs/breakform.h"
#include "pages/designs/chaosplot.h"
#include "pages/designs/coveragepanel.h"
#include "pages/designs/designbench.h"
#include "pages/designs/designform.h"
#include "pages/designs/searchexplanation.h"
#include "pages/designs/searchheadline.h"
#include "pages/designs/searchoutcomelist.h"
#include "views/code/codepanel.h"
#include "views/explanation/headlinebar.h"
#include "pages/designs/storypanel.h"
#include "views/explanation/whypanel.h"
#include "widgets/card.h"
#include "widgets/fieldcolumn.h"
#include "widgets/pagesplitter.h"
#include "widgets/theme.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QLocale>
#include <QSettings>
#include <QSignalBlocker>
#include <QSplitter>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

constexpr int kWidthForExplanation = 50; ///< In lines of text.
const QString kCodeSetting = QStringLiteral("designCode");

Sheet sheetOf(const SearchReport &report, const Experiment &base)
{
    if (const auto *attack = std::get_if<AttackReport>(&report))
        return attackSheet(*attack, base);
    if (const auto *orders = std::get_if<ScheduleReport>(&report))
        return schedulesSheet(*orders, base);
    return chaosSheet(std::get<ChaosReport>(report), base);
}

const AttackReport *attackReportOf(const SearchSession &search)
{
    return search.report() ? std::get_if<AttackReport>(&*search.report()) : nullptr;
}

QString titleOf(Way way)
{
    return way == Way::Attack   ? BreakView::tr("Failures")
           : way == Way::Orders ? BreakView::tr("Possible outcomes")
                                : BreakView::tr("Request outcomes");
}

} // namespace

BreakView::BreakView(DesignShelf &shelf, const QString &workerProgram, QWidget *parent)
    : PageView(parent), m_form(new BreakForm(shelf)), m_bench(new DesignBench(shelf)), m_story(new StoryPanel),
      m_answer(new QSplitter(Qt::Horizontal)), m_beside(new QSplitter(Qt::Horizontal))
{
    for (int way = 0; way <= int(Way::Chance); ++way) {
        auto *search = new SearchSession(workerProgram, this);
        m_searches << search;
        connect(search, &SearchSession::changed, this, &BreakView::refresh);
        connect(search, &SearchSession::failed, this, &BreakView::failed);
    }
    connect(m_searches.constLast(), &SearchSession::changed, this, &BreakView::count);
    addActions(m_bench->actions()); // Their shortcuts work on the whole page.
    m_answer->addWidget(makeFindings());
    m_answer->addWidget(m_story);
    m_answer->addWidget(m_why);
    m_answer->addWidget(m_plot);
    m_answer->setChildrenCollapsible(false);
    m_answer->setSizes({2900, 4900, 2200, 2800});
    m_beside->addWidget(m_answer);
    m_beside->setChildrenCollapsible(false);
    auto *right = new QWidget;
    auto *rightLayout = new QVBoxLayout(right);
    rightLayout->setContentsMargins(0, 0, 0, 0);
    rightLayout->addWidget(m_bench);
    rightLayout->addWidget(m_beside, 1);
    auto *columns = new PageSplitter(Qt::Horizontal);
    auto *options = new DesignForm(shelf);
    columns->addWidget(options);
    columns->addWidget(right);
    columns->setChildrenCollapsible(false);
    columns->setMainPanel(1);
    columns->setSizes({270, 1090});
    m_headline = new HeadlineBar;
    auto *layout = makePageLayout(*this);
    layout->addWidget(m_headline);
    layout->addWidget(m_form);
    layout->addWidget(columns, 1);

    m_beside->installEventFilter(this);
    connect(m_bench, &DesignBench::codeWanted, this, &BreakView::showCode);
    auto *coverage = new FieldColumn(m_coverage);
    coverage->setMinimumHeight(2 * fontMetrics().height());
    const auto showOptions = [this, options, coverage](bool isEditing) { // The editor leaves little room below the findings.
        static_cast<QBoxLayout *>((isEditing ? options : m_answer->widget(0))->layout())->addWidget(coverage, 1);
        options->setVisible(isEditing);
    };
    showOptions(false);
    connect(m_bench, &DesignBench::unfolded, this, showOptions);
    connect(m_bench, &DesignBench::unfolded, m_headline, &QWidget::setHidden); // The editor needs the room.
    connect(m_bench, &DesignBench::unfolded, this, [this](bool unfolded) {
        m_isEditing = unfolded;
        updatePanels();
    });
    connect(m_form, &BreakForm::changed, this, &BreakView::dropStaleResults);
    connect(m_form, &BreakForm::ownProgramRequested, this, &BreakView::ownProgramRequested);
    connect(options, &DesignForm::failed, this, &BreakView::failed);
    const auto play = [this] {
        if (const SearchOutcome *one = m_list->chosen(); one && one->isTold())
            Q_EMIT counterexampleRequested(Experiment(one->experiment()));
    };
    connect(m_story, &StoryPanel::replayRequested, this, play);
    connect(m_list, &QListWidget::itemActivated, this, play);
    retranslate();
    m_bench->wantCode(QSettings().value(kCodeSetting).toBool());
}

BreakView::~BreakView() = default;

QWidget *BreakView::makeFindings()
{
    m_counters = new QLabel;
    m_listTitle = new QLabel;
    m_listColumns = new QLabel;
    m_list = new SearchOutcomeList;
    m_plot = new ChaosPlot;
    m_why = new WhyPanel;
    m_coverage = new CoveragePanel;
    m_counters->setObjectName(QStringLiteral("chaosCounters"));
    m_counters->setWordWrap(true);
    m_list->setObjectName(QStringLiteral("endings"));
    m_list->setSizeAdjustPolicy(QAbstractScrollArea::AdjustToContents); // The coverage gets the remaining space.
    m_plot->setObjectName(QStringLiteral("chaosPlot"));
    m_listColumns->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    QFont bold = font();
    bold.setBold(true);
    m_listTitle->setFont(bold);
    auto *head = new QHBoxLayout;
    head->addWidget(m_listTitle);
    head->addWidget(m_listColumns, 1);
    auto *findings = new QWidget;
    auto *layout = new QVBoxLayout(findings);
    layout->setContentsMargins(4, 0, 4, 0);
    layout->setSpacing(4);
    layout->addLayout(head);
    layout->addWidget(m_counters);
    layout->addWidget(m_list);
    connect(m_list, &QListWidget::currentRowChanged, this, &BreakView::showChosen);
    return findings;
}

SearchSession &BreakView::search() const
{
    return *m_searches[int(m_form->way())];
}

void BreakView::follow(const Experiment &shown, const Experiment &own)
{
    const auto hasQuestion = [](const SearchSession *search) { return search->question().has_value(); };
    if (m_hasUserSearched && std::ranges::any_of(m_searches, hasQuestion) && (shown != own || own == m_followedOwn))
        return;
    m_followedOwn = own;
    m_form->follow(shown);
}

PageView::StartAction BreakView::startAction() const
{
    if (search().isRunning() && search().last() != AttackKind::Kill) // The initial kill point scan is brief, and Run replaces it.
        return StartAction::Stop;
    return problemOf(m_form->question(Way::Attack).experiment.design) ? StartAction::Disabled : StartAction::Run;
}

QWidget *BreakView::choices() const
{
    return m_form;
}

void BreakView::start()
{
    if (startAction() == StartAction::Stop)
        return search().cancel();
    m_hasUserSearched = true;
    if (m_form->way() == Way::Chance)
        m_sinceStart.start();
    search().start(m_form->question(m_form->way()));
}

void BreakView::step(int by)
{
    press(m_list, by > 0 ? Qt::Key_Down : Qt::Key_Up);
}

void BreakView::showExample()
{
    const SearchQuestion question = m_form->question(Way::Attack);
    if (!problemOf(question.experiment.design))
        m_searches[int(Way::Attack)]->start(question, AttackKind::Kill);
}

/// Discards the results whose search parameters have changed.
void BreakView::dropStaleResults()
{
    writeCode();
    for (int way = 0; way < m_searches.size(); ++way) {
        const auto &asked = m_searches[way]->question();
        if (asked && asked != m_form->question(Way(way)))
            m_searches[way]->drop();
    }
    retranslate();
}

/// Updates everything that depends on the selected search mode.
void BreakView::refresh()
{
    const SearchSession &now = search();
    const bool isChance = m_form->way() == Way::Chance;
    m_coverage->showState(now, m_form->way(), problemOf(m_form->question(Way::Attack).experiment.design));
    Q_EMIT startActionChanged();
    m_headline->showHeadline(searchHeadline(now));
    {
        const QSignalBlocker quiet(m_list);
        m_list->setSearchOutcomes(isChance && !now.report() ? outcomesOf(ChaosReport()) : now.endings());
    }
    const bool isAttack = m_form->way() == Way::Attack;
    const AttackReport *attack = attackReportOf(now);
    const bool isUnanswered = attack && !attack->unanswered.isEmpty();
    const bool hasAllBeenTried = attack && attack->isComplete() && !isUnanswered;
    m_list->setPlaceholder(now.isRunning() && isAttack      ? tr("Failures appear here as they are found…")
                           : now.isRunning()                ? tr("Running each interleaving…")
                           : !now.report()                  ? tr("Press Run to see the possible outcomes.")
                           : isUnanswered                   ? tr("After a kill, the client may never receive its result.")
                           : now.last() == AttackKind::Kill ? tr("No single kill caused a failure.")
                           : isIncomplete(now)              ? incompleteSearchText()
                                                            : tr("No failures found."),
                           hasAllBeenTried);
    const bool showsTick = hasAllBeenTried && m_list->endings().isEmpty(); // Shown as a large tick.
    m_list->setMinimumHeight((showsTick ? 9 : m_list->endings().isEmpty() ? 6 : 0) * m_list->fontMetrics().height());
    showChosen();
}

/// Updates the plot and the counters of the random search, even while another mode is shown.
void BreakView::count()
{
    const auto &report = m_searches[int(Way::Chance)]->report();
    const ChaosTotals totals = report ? std::get<ChaosReport>(*report).totals : ChaosTotals();
    const auto &samples = m_plot->samples();
    if (totals.rounds == 0)
        m_plot->clear();
    else if (samples.isEmpty() || samples.constLast().totals != totals)
        m_plot->add(double(m_sinceStart.elapsed()) / 1000, totals);
    const auto counter = [](qint64 count, const QString &what) {
        return tr("<big><b>%1</b></big> %2").arg(QLocale().toString(count), what.toHtmlEscaped());
    };
    m_counters->setText(QStringList{counter(totals.kills, tr("kills")), counter(totals.retries, tr("retries")),
                                    counter(totals.requests, tr("requests"))}
                            .join(QStringLiteral(" &nbsp; ")));
}

void BreakView::showChosen()
{
    const SearchSession &now = search();
    const SearchOutcome *one = m_list->chosen();
    m_story->show(one && one->isTold() ? &one->story : nullptr);
    const auto &endings = m_list->endings();
    m_story->setPlaceholder(!now.report()            ? tr("A short counterexample for each failure will appear here.")
                            : now.isRunning()        ? tr("After the last kill, the first example of each failure is minimised.")
                            : one && one->count == 0 ? tr("No request had this outcome.")
                            : std::any_of(endings.begin(), endings.end(), [](const SearchOutcome &e) { return e.isTold(); })
                                ? tr("Select a failure to see how it happens.")
                                : tr("Counterexamples appear here."));
    m_why->show(searchExplanation(m_form->way(), one, attackReportOf(now)));
    updatePanels();
}

/// The explanation needs room that the code and the editor also use. Without a run to show, it replaces the trace.
void BreakView::updatePanels()
{
    // An empty list would only repeat the headline, unless the editor has taken the headline's place.
    const bool hasList = m_isEditing || !search().report() || !m_list->endings().isEmpty();
    for (QWidget *part : std::initializer_list<QWidget *>{m_listTitle, m_listColumns, m_list})
        part->setVisible(hasList);
    const bool hasTrace = std::ranges::any_of(m_list->endings(), &SearchOutcome::isTold);
    const bool isCrowded = m_isEditing || (hasList && m_code && !m_code->isHidden()) ||
                           (hasTrace && width() < kWidthForExplanation * fontMetrics().height());
    const bool explains = m_form->way() != Way::Chance && !isCrowded;
    m_why->setVisible(explains);
    m_story->setVisible(!explains || hasTrace);
    m_answer->refresh(); // Otherwise the trace would have no size until the next pass of the event loop.
}

void BreakView::showCode(bool wanted)
{
    if (wanted && !m_code) {
        m_code = new CodePanel;
        m_code->hide();
        writeCode();
        m_beside->addWidget(m_code);
        connect(m_code, &CodePanel::failed, this, &BreakView::failed);
    }
    if (m_code)
        m_code->setVisible(wanted);
    QSettings().setValue(kCodeSetting, wanted);
    updatePanels();
    arrange();
}

/// If there is room, puts the code beside the findings and the trace, which are then stacked. Otherwise it goes below them.
void BreakView::arrange()
{
    const bool hasCode = m_code && !m_code->isHidden();
    const int story = 30 * fontMetrics().height(); // The width at which the trace rarely wraps.
    const bool isWide = hasCode && m_beside->width() >= m_code->minimumSizeHint().width() + story;
    m_answer->setOrientation(isWide ? Qt::Vertical : Qt::Horizontal);
    const Qt::Orientation way = isWide || !hasCode ? Qt::Horizontal : Qt::Vertical;
    if (way == m_beside->orientation() && m_arranged == hasCode)
        return; // Keep the sizes that the user chose.
    m_arranged = hasCode;
    m_beside->setOrientation(way);
    m_beside->setSizes(isWide ? QList<int>{1000, 1000} : QList<int>{1500, 1000});
}

bool BreakView::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::Resize || event->type() == QEvent::FontChange) {
        m_headline->fitToWindow();
        updatePanels();
        arrange();
    }
    return PageView::eventFilter(watched, event);
}

void BreakView::writeCode()
{
    if (m_code)
        m_code->setExperiment(m_form->question(Way::Attack).experiment);
}

void BreakView::setEditing(bool editing)
{
    m_bench->unfold(editing);
}

FigureContent BreakView::figureContent() const
{
    FigureContent content;
    content.title = figureTitle(m_form->question(m_form->way()).experiment.design);
    if (const SearchOutcome *one = m_list->chosen(); one && one->isTold())
        content.schedule = one->story;
    if (m_form->way() == Way::Orders)
        content.endings = m_list->endings();
    if (!content.endings.isEmpty() && isIncomplete(search()))
        content.title.prepend(incompleteSearchText() + u' ');
    if (m_form->way() == Way::Chance)
        content.chaos = m_plot->samples();
    return content;
}

QList<std::pair<QString, Sheet>> BreakView::sheets() const
{
    QList<std::pair<QString, Sheet>> sheets;
    for (const SearchSession *one : m_searches) {
        if (!one->report())
            continue;
        const SearchQuestion &asked = *one->question();
        sheets.insert(asked.way == m_form->way() ? 0 : sheets.size(),
                      {titleOf(asked.way), sheetOf(*one->report(), asked.experiment)});
    }
    return sheets;
}

void BreakView::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::PaletteChange)
        retranslate();
    QWidget::changeEvent(event);
}

void BreakView::retranslate()
{
    const Way way = m_form->way();
    m_listTitle->setText(titleOf(way));
    m_list->setTitle(titleOf(way));
    m_list->setWhatsThis(
        way == Way::Attack ? tr("Counterexamples found for this design, simplest first. Select one to see its steps.")
        : way == Way::Orders
            ? tr("Each outcome and the number of interleavings that produce it. Select an outcome to see its shortest "
                 "interleaving.")
            : tr("After each round, every request is checked in the file, regardless of the reply its client received."));
    m_listColumns->setText(way == Way::Orders ? tr("jobs · records, interleavings") : QString());
    m_counters->setVisible(way == Way::Chance);
    m_plot->setVisible(way == Way::Chance);
    QPalette dim = palette();
    dim.setColor(QPalette::WindowText, colorsOf(palette()).dim);
    m_listColumns->setPalette(dim);
    count();
    refresh();
}

} // namespace retrylab

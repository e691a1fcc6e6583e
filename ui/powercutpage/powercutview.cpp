#include "powercutpage/powercutview.h"

#include "powercutpage/fatelegend.h"
#include "powercutpage/operationsview.h"
#include "powercutpage/outcomepanel.h"
#include "powercutpage/powercutform.h"
#include "sheet/powercutsheets.h"
#include "widgets/elidedlabel.h"
#include "widgets/theme.h"

#include <QEvent>
#include <QFileDialog>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QSplitter>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace retrylab {

PowerCutView::PowerCutView(QWidget *parent)
    : QWidget(parent), m_form(new PowerCutForm), m_heading(new QLabel), m_hint(new ElidedLabel),
      m_operations(new OperationsView), m_outcomes(new OutcomePanel), m_columns(new QSplitter(Qt::Horizontal))
{
    QFont bold = font();
    bold.setBold(true);
    m_heading->setFont(bold);
    m_hint->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    m_operations->setObjectName(QStringLiteral("operations"));
    auto *head = new QHBoxLayout;
    head->addWidget(m_heading);
    head->addWidget(m_hint, 1);
    auto *centre = new QWidget;
    auto *middle = new QVBoxLayout(centre);
    middle->setContentsMargins(0, 0, 4, 0);
    middle->setSpacing(4);
    middle->addLayout(head);
    middle->addWidget(m_operations, 1);
    middle->addWidget(new FateLegend);

    m_columns->addWidget(m_form);
    m_columns->addWidget(centre);
    m_columns->addWidget(m_outcomes);
    m_columns->setChildrenCollapsible(false);
    m_columns->setStretchFactor(1, 3);
    m_columns->setStretchFactor(2, 2);
    m_columns->setSizes({240, 690, 420});
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(6, 4, 6, 2);
    layout->addWidget(m_columns);
    setFocusProxy(m_form);
    connectParts();
    retranslate();
}

PowerCutView::~PowerCutView() = default;

void PowerCutView::connectParts()
{
    connect(m_form, &PowerCutForm::workloadChanged, this, &PowerCutView::record);
    connect(m_form, &PowerCutForm::whereChanged, this, [this] {
        m_operations->setCutAnywhere(m_form->cutsAnywhere());
        forgetOutcomes();
    });
    connect(m_form, &PowerCutForm::startRequested, this, &PowerCutView::cutPower);
    connect(m_form, &PowerCutForm::cancelRequested, &m_session, &PowerCutSession::cancel);
    connect(m_form, &PowerCutForm::allRequested, this, [this] { Q_EMIT allRequested(m_form->workload().settings); });
    connect(m_form, &PowerCutForm::modelRequested, this, &PowerCutView::modelRequested);
    connect(m_operations, &OperationsView::cutPicked, this, [this] {
        // Who moves the line means it.
        m_form->setCutsAnywhere(false);
        m_operations->setCutAnywhere(false);
        forgetOutcomes();
    });
    connect(m_outcomes, &OutcomePanel::choiceChanged, this, [this] {
        if (const OutcomeClass *one = m_outcomes->chosen())
            m_operations->setStory(one->story);
    });
    connect(m_outcomes, &OutcomePanel::goOnRequested, this, &PowerCutView::goOn);
    connect(m_outcomes, &OutcomePanel::saveRequested, this, &PowerCutView::chooseFolder);

    connect(&m_session, &PowerCutSession::recorded, this, [this](const Trace &trace) {
        m_trace = trace;
        m_operations->setTrace(trace);
        forgetOutcomes();
        if (std::exchange(m_cutsSoon, false))
            cutPower();
    });
    connect(&m_session, &PowerCutSession::recordingFailed, this, [this](const Error &error) {
        m_isStale = m_failed = true; // The next look at the page tries again.
        m_operations->clear();
        retranslate();
        Q_EMIT failed(error);
    });
    connect(&m_session, &PowerCutSession::progressed, m_form, &PowerCutForm::setProgress);
    connect(&m_session, &PowerCutSession::explored, this, &PowerCutView::showFound);
    connect(&m_session, &PowerCutSession::saved, m_outcomes, &OutcomePanel::setSaved);
    connect(&m_session, &PowerCutSession::savingFailed, this, &PowerCutView::failed);
}

void PowerCutView::setWorkload(const Workload &workload)
{
    const auto key = [](const Workload &w) { return std::tuple(w.settings, w.transactions, w.checkpointAfter); };
    if (key(workload) == key(m_form->workload()))
        return;
    m_form->setWorkload(workload);
    m_isStale = true;
    if (isVisible())
        record();
}

void PowerCutView::cutAnywhere()
{
    m_form->setCutsAnywhere(true);
    m_operations->setCutAnywhere(true);
    m_cutsSoon = !m_trace;
    cutPower();
}

void PowerCutView::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    if (!m_isStale)
        return;
    const bool cutsSoon = m_cutsSoon;
    record();
    m_cutsSoon = cutsSoon;
}

QAbstractButton *PowerCutView::startButton() const
{
    return m_form->startButton();
}

QWidget *PowerCutView::choices() const
{
    return m_form;
}

QWidget *PowerCutView::operations() const
{
    return m_operations;
}

void PowerCutView::record()
{
    m_isStale = m_failed = m_cutsSoon = false;
    m_trace.reset();
    forgetOutcomes();
    m_session.record(m_form->workload());
}

/// The answers belong to a question: when that changes, they go.
void PowerCutView::forgetOutcomes()
{
    if (m_trace)
        m_session.drop();
    m_form->setExploring(false);
    m_form->setReady(m_trace.has_value());
    m_form->setCoverage({});
    m_operations->setStory({});
    m_outcomes->setEmpty(OutcomePanel::Empty::NotCut);
    retranslate();
}

void PowerCutView::cutPower()
{
    if (!m_trace)
        return;
    forgetOutcomes();
    m_form->setExploring(true);
    m_outcomes->setEmpty(OutcomePanel::Empty::Exploring);
    m_session.explore(*m_trace, m_form->cutsAnywhere() ? everyCut(*m_trace) : QList<Cut>{m_operations->cut()});
}

void PowerCutView::showFound(const Exploration &found)
{
    m_form->setExploring(false);
    m_form->setCoverage(found);
    m_outcomes->setFound(*m_trace, found);
}

FigureContent PowerCutView::figureContent() const
{
    FigureContent content;
    const FileSettings &settings = m_form->workload().settings;
    content.title = QStringLiteral("journal %1, synchronous %2").arg(journalWord(settings.journal), synchronousWord(settings.synchronous));
    content.trace = m_trace;
    if (!m_form->cutsAnywhere())
        content.cut = m_operations->cut();
    content.story = m_operations->story();
    content.leftovers = m_outcomes->found().classes;
    return content;
}

QList<std::pair<QString, Sheet>> PowerCutView::sheets() const
{
    QList<std::pair<QString, Sheet>> sheets;
    if (m_trace && !m_outcomes->found().classes.isEmpty())
        sheets.append({figurePartLabel(FigurePart::Outcomes), outcomesSheet(*m_trace, m_outcomes->found(), m_form->workload())});
    if (m_trace)
        sheets.append({figurePartLabel(FigurePart::Operations), operationsSheet(*m_trace, m_form->workload())});
    return sheets;
}

void PowerCutView::goOn()
{
    const OutcomeClass *one = m_outcomes->chosen();
    if (!one)
        return;
    // The client to retry is the first that does not find everything of its request; the last where all do.
    const auto begun = std::count_if(m_trace->commits.begin(), m_trace->commits.end(), [&](const Trace::Commit &commit) {
        return commit.begin < one->story.cut.afterOps;
    });
    const Counts &found = one->outcome.counts;
    const qint64 request = std::min<qint64>(std::min(found.jobs, found.records) + 1, begun);
    PowerCut cut{one->story.cut.afterOps, int(m_trace->ops.size()), one->story.cut.acknowledged, int(request), {}};
    cut.story = [trace = *m_trace, one = *one] {
        return tr("One possible disk state was selected (%1): %2").arg(outcomeLabel(one.outcome.kind), storyOf(trace, one));
    };
    Q_EMIT goOnRequested(one->example, m_trace->settings, cut);
}

void PowerCutView::chooseFolder()
{
    const QString folder = QFileDialog::getExistingDirectory(this, tr("Save this state to a folder"));
    if (!folder.isEmpty())
        saveState(folder);
}

void PowerCutView::saveState(const QString &folder)
{
    if (const OutcomeClass *one = m_outcomes->chosen())
        m_session.save(one->example, folder);
}

void PowerCutView::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::PaletteChange)
        retranslate();
    QWidget::changeEvent(event);
}

void PowerCutView::retranslate()
{
    m_heading->setText(tr("SQLite’s file operations"));
    m_hint->setText(tr("Click to move the cut"));
    m_hint->setToolTip(tr("Click between two operations, or press Up, Down, Home or End"));
    QPalette dim = palette();
    dim.setColor(QPalette::WindowText, colorsOf(palette()).dim);
    m_hint->setPalette(dim);
    m_columns->setAccessibleName(tr("Cut the power"));
    // An older recording stays in sight until the new one is there: a moment later.
    m_operations->setPlaceholder(m_failed ? tr("The transactions could not be recorded.")
                                          : tr("Recording SQLite’s file operations…"));
}

} // namespace retrylab

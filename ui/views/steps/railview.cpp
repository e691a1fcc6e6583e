#include "views/steps/railview.h"

#include "support/i18n/ordinal.h"
#include "views/steps/railpainting.h"
#include "widgets/theme.h"

#include <QEvent>
#include <QHelpEvent>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QToolTip>

#include <algorithm>
#include <cmath>
#include <utility>

namespace retrylab {

namespace {

constexpr int kNarrow = 480; ///< Every design must do with this.
constexpr int kUsualWidth = 640;

/// Before COMMIT, where there is one.
int usualKillPoint(const Design &design)
{
    const auto commit = design.steps.indexOf(Step::Commit);
    return int(commit >= 0 ? commit : std::max<qsizetype>(0, design.steps.size() - 1));
}

/// Whose progress to show: who works, else who has just died, else who was last.
int mostActive(const Moment &moment, int before, bool relay)
{
    using Phase = WorkerStatus::Phase;
    const auto &workers = moment.workers();
    const auto works = [&](int i) {
        return workers[i].relay == relay && workers[i].tryNo > 0 && (workers[i].phase == Phase::AtStep || workers[i].phase == Phase::Blocked);
    };
    if (before >= 0 && before < workers.size() && works(before) && workers[before].phase == Phase::AtStep)
        return before;
    int best = -1;
    const auto rank = [&](int i) {
        const WorkerStatus &w = workers[i];
        if (works(i))
            return w.phase == Phase::AtStep ? 4 : 3;
        if (w.phase == Phase::Dead)
            return moment.kill() && moment.kill()->worker == i ? 2 : 0;
        return 1;
    };
    const auto better = [&](int a, int b) {
        // A later try tells more than the death before it.
        if (rank(a) < 3 && rank(b) < 3 && workers[a].tryNo != workers[b].tryNo)
            return workers[a].tryNo > workers[b].tryNo;
        return rank(a) >= rank(b);
    };
    for (int i = 0; i < workers.size(); ++i) {
        if (workers[i].relay == relay && workers[i].tryNo > 0 && (best < 0 || better(i, best)))
            best = i;
    }
    return best;
}

} // namespace

RailView::RailView(QWidget *parent) : QWidget(parent)
{
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    relayout();
    describe();
}

void RailView::setDesign(const Design &design)
{
    if (design == m_design)
        return;
    m_design = design;
    m_other.reset();
    m_worker.reset(); // Progress was that of the other steps.
    m_active = -1;
    m_flag.hovered.reset();
    m_lastGap.reset();
    if (m_flag.gap && *m_flag.gap > m_design.steps.size())
        m_flag.gap.reset();
    m_flag.isInside = m_flag.isInside && m_flag.gap && *m_flag.gap < m_design.steps.size(); // The step may be gone.
    relayout();
    describe();
}

void RailView::setRelayOf(const Design &design)
{
    m_isRelay = m_flag.isOfRelay = true;
    Design steps; // Its steps are all that a rail asks of a design.
    steps.id = design.id;
    steps.steps = design.relay;
    setDesign(steps);
}

void RailView::setKillGap(std::optional<int> gap, bool inside)
{
    if (gap && (*gap < 0 || *gap > m_design.steps.size()))
        gap.reset();
    inside = inside && gap && *gap < m_design.steps.size();
    if (gap == m_flag.gap && inside == m_flag.isInside)
        return;
    m_flag.gap = gap;
    m_flag.isInside = inside;
    describe();
    update();
}

QString RailView::caption() const
{
    QStringList parts{m_other ? tr("This attempt uses: %1").arg(m_other->title()) : m_title};
    if (m_worker && m_isRelay) {
        parts << tr("Pass %1").arg(ordinal(m_worker->tryNo));
    } else if (m_worker) {
        const bool isQueue = shownDesign().isQueue();
        if (m_namesClient)
            parts << (isQueue ? tr("Queue %1") : tr("Client %1")).arg(m_worker->client + 1);
        if (m_namesRequest)
            parts << inOneLine(m_worker->request.rid, 20);
        parts << (isQueue ? tr("Delivery %1") : tr("Attempt %1")).arg(ordinal(m_worker->tryNo));
    }
    parts.removeAll(QString());
    return parts.join(QStringLiteral(" · "));
}

void RailView::setMoment(const Moment &moment, int activeWorker)
{
    const auto before = m_worker;
    const auto &workers = moment.workers();
    const bool given = activeWorker >= 0 && activeWorker < workers.size() && workers[activeWorker].tryNo > 0
        && workers[activeWorker].relay == m_isRelay;
    m_active = given ? activeWorker : mostActive(moment, m_active, m_isRelay);
    m_worker = m_active < 0 ? std::nullopt : std::optional(workers[m_active]);
    m_namesClient = moment.experiment().namesClients();
    m_namesRequest = moment.experiment().requestsEach > 1 || moment.experiment().isTraffic();
    std::optional<Design> other;
    if (m_worker && !m_isRelay && moment.experiment().designOfTry(m_worker->tryNo) != m_design)
        other = moment.experiment().designOfTry(m_worker->tryNo);
    if (other != m_other) {
        m_other = other;
        m_flag.hovered.reset();
        relayout();
        update();
    }
    if (m_worker != before)
        update();
}

void RailView::setKillPointResults(const QHash<int, Judgement> &fates)
{
    m_killPointResults = fates;
    relayout();
}

void RailView::setTitle(const QString &title)
{
    m_title = title;
    describe();
    update();
}

RailView::State RailView::stateOf(int step) const
{
    if (!m_worker || step < 0 || step >= m_worker->done.size())
        return State::Ahead;
    const WorkerStatus &w = *m_worker;
    const bool works = w.phase == WorkerStatus::Phase::AtStep || w.phase == WorkerStatus::Phase::Blocked;
    if (step == w.failed)
        return State::Failed;
    if (w.done[step]) {
        if (!usesFile(shownDesign().steps.value(step))) // A mail, a charge, a reply: no transaction holds it.
            return State::Done;
        for (const CommitGroup &group : shownDesign().commitGroups()) {
            if (step < group.first || step > group.last || group.first == group.last || w.done.value(group.last))
                continue;
            return w.inTransaction ? State::Pending : State::Undone;
        }
        return State::Done;
    }
    if (works && step == w.step)
        return State::Current;
    return step < w.step ? State::Skipped : State::Ahead;
}

// ---- geometry ----

void RailView::relayout()
{
    const qreal before = m_layout.height;
    m_layout = RailLayout(shownDesign(), font(), width(), m_killPointResults.has_value());
    if (!qFuzzyCompare(before + 1, m_layout.height + 1))
        updateGeometry();
    update();
}

QSize RailView::sizeHint() const
{
    return {kUsualWidth, int(m_layout.height)};
}

QSize RailView::minimumSizeHint() const
{
    const qreal wanted = shownDesign().steps.size() * m_layout.em * 2.5;
    return {std::clamp(int(wanted), kNarrow / 3, kNarrow), int(m_layout.height)};
}

void RailView::resizeEvent(QResizeEvent *)
{
    relayout();
}

QPoint RailView::gapCentre(int gap) const
{
    return {int(std::clamp<qreal>(m_layout.gapX(gap), 0, width() - 1)), int(m_layout.line)};
}

void RailView::changeEvent(QEvent *event)
{
    QWidget::changeEvent(event);
    switch (event->type()) {
    case QEvent::LanguageChange:
        describe();
        [[fallthrough]];
    case QEvent::FontChange:
        relayout();
        break;
    case QEvent::PaletteChange:
        update();
        break;
    default:
        break;
    }
}

// ---- the kill point ----

void RailView::pick(std::optional<int> gap)
{
    if (!std::exchange(m_flag.isAnywhere, false) && gap == m_flag.gap && !m_flag.isInside)
        return;
    if (m_flag.gap && !gap)
        m_lastGap = m_flag.gap;
    setKillGap(gap);
    describe();
    update();
    Q_EMIT killGapPicked(m_flag.gap);
}

/// Kill points are places of the first try's design; the other one makes room for it when one is to be chosen.
void RailView::showOwnDesign()
{
    if (!m_other)
        return;
    m_other.reset();
    m_worker.reset();
    m_active = -1;
    relayout();
}

void RailView::mousePressEvent(QMouseEvent *event)
{
    if (event->button() != Qt::LeftButton)
        return QWidget::mousePressEvent(event);
    if (m_other)
        return showOwnDesign();
    const int gap = m_layout.gapAt(event->position().x());
    pick(gap == m_flag.gap && !m_flag.isInside ? std::nullopt : std::optional(gap));
}

void RailView::mouseMoveEvent(QMouseEvent *event)
{
    const auto gap = m_other ? std::nullopt : std::optional(m_layout.gapAt(event->position().x()));
    setCursor(Qt::PointingHandCursor);
    if (gap != m_flag.hovered) {
        m_flag.hovered = gap;
        update();
    }
}

void RailView::leaveEvent(QEvent *)
{
    m_flag.hovered.reset();
    update();
}

void RailView::focusInEvent(QFocusEvent *event)
{
    // Who works with the mouse sees what was clicked; who works with keys needs to see where they go.
    m_focusRing = event->reason() == Qt::TabFocusReason || event->reason() == Qt::BacktabFocusReason
        || event->reason() == Qt::ShortcutFocusReason;
    update();
}

void RailView::focusOutEvent(QFocusEvent *)
{
    m_focusRing = false;
    update();
}

void RailView::keyPressEvent(QKeyEvent *event)
{
    m_focusRing = true;
    update();
    const int last = int(m_design.steps.size());
    std::optional<int> gap;
    switch (event->key()) {
    case Qt::Key_Left: gap = m_flag.gap ? std::max(0, *m_flag.gap - 1) : last; break;
    case Qt::Key_Right: gap = m_flag.gap ? std::min(last, *m_flag.gap + 1) : 0; break;
    case Qt::Key_Home: gap = 0; break;
    case Qt::Key_End: gap = last; break;
    case Qt::Key_Delete:
    case Qt::Key_Backspace: break;
    case Qt::Key_Space:
        if (!m_flag.gap)
            gap = m_lastGap.value_or(usualKillPoint(m_design));
        break;
    default: return QWidget::keyPressEvent(event);
    }
    showOwnDesign();
    pick(gap);
    announceCurrentItem();
}

// ---- words ----

void RailView::describe()
{
    QStringList name{m_title, m_asked, m_isRelay ? tr("Relay steps and kill point") : tr("Steps and kill point")};
    name.removeAll(QString());
    setAccessibleName(name.join(u' '));
    QStringList help{tr("The kill point is where the server’s process is killed: click between two steps, or use the arrow keys."),
                     tr("The steps in one box commit atomically: all of their changes are stored, or none.")};
    for (const Step step : std::as_const(m_design.steps))
        help << stepLine(step) + QStringLiteral(": ") + stepDescription(step);
    help.removeDuplicates();
    setWhatsThis(help.join(u'\n'));
    setAccessibleDescription(RailView::itemText(RailView::currentItem())); // The editor, which is one, has other places.
}

QString RailView::itemText(int place) const
{
    if (place == 0)
        return m_flag.isAnywhere ? tr("The process can be killed at any kill point.") : tr("No kill point is selected.");
    const int gap = place - 1;
    return m_flag.isInside && gap == m_flag.gap ? tr("The worker is killed inside %1.").arg(stepLine(m_design.steps[gap]))
        : tr("The worker is killed %1.").arg(killPointLabel(m_design, gap));
}

void RailView::setAsked(const QString &question)
{
    m_asked = question;
    describe();
}

QString RailView::toolTipAt(const QPoint &at) const
{
    const Design &design = shownDesign();
    for (int i = 0; i < design.steps.size(); ++i) {
        const qreal reach = at.y() < m_layout.labels ? m_layout.em * 0.6 : m_layout.pitch * 0.3;
        if (std::abs(at.x() - m_layout.stepX(i)) <= reach && at.y() > m_layout.line - m_layout.em * 0.6)
            return stepDescription(design.steps[i]) + (m_worker ? u'\n' + stateSentence(stateOf(i)) : QString());
    }
    for (const CommitGroup &group : design.commitGroups()) {
        const QRectF caption(QPointF(m_layout.gapX(group.first), m_layout.boxTop),
                             QPointF(m_layout.gapX(group.last + 1), m_layout.line - m_layout.em * 0.75));
        if (caption.contains(at))
            return group.first == group.last ? tr("Autocommit: this statement is committed on its own, as soon as it ends.")
                                             : tr("The steps in one box commit atomically: all of their changes are stored, or none.");
    }
    if (m_other)
        return tr("A different design handles the retry. Click to return to the selected design and set its kill point.");
    const int gap = m_layout.gapAt(at.x());
    return gap == m_flag.gap && !m_flag.isInside ? tr("The worker is killed here. Click to clear the kill point.")
                        : tr("Kill the worker %1").arg(killPointLabel(m_design, gap));
}

bool RailView::event(QEvent *event)
{
    if (event->type() == QEvent::ToolTip) {
        const auto *help = static_cast<QHelpEvent *>(event);
        QToolTip::showText(help->globalPos(), toolTipAt(help->pos()), this);
        return true;
    }
    return QWidget::event(event);
}

} // namespace retrylab

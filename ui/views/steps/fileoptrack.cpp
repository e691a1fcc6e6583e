#include "views/steps/fileoptrack.h"

#include "views/steps/fileopstrip.h"
#include "views/steps/railview.h"

#include <QHelpEvent>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QToolTip>

#include <algorithm>
#include <cmath>

namespace retrylab {

namespace {
constexpr qreal kSmallestPitch = 7; ///< In pixels. Marks that would be closer are merged.
}

FileOpTrack::FileOpTrack(QWidget *parent) : QWidget(parent)
{
    setObjectName(QStringLiteral("fileOps"));
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
}

void FileOpTrack::show(const Design &design, const QList<QList<FileOp>> &ops)
{
    m_design = design;
    m_ops = ops;
    m_hovered.reset();
    updateGeometry();
    update();
}

void FileOpTrack::setKill(std::optional<Place> kill)
{
    m_kill = kill;
    announceCurrentItem();
    update();
}

QString FileOpTrack::sentenceOf(const Place &place) const
{
    const FileOp *op = opAt(place);
    return op ? QStringLiteral("%1 %2: %3")
                    .arg(stepLine(m_design.steps.value(place.step)))
                    .arg(place.op + 1)
                    .arg(fileOpLabel(*op))
              : QString();
}

/// The operations at which a worker can be killed, in drawing order.
QList<FileOpTrack::Place> FileOpTrack::killPlaces() const
{
    const_cast<FileOpTrack *>(this)->gather();
    QList<Place> places;
    for (const Mark &mark : m_marks) {
        if (mark.op.isOwnCall())
            places << mark.place;
    }
    return places;
}

int FileOpTrack::currentItem() const
{
    if (!m_kill)
        return 0;
    const QList<Place> places = killPlaces(); // Merged writes offer only their first operation.
    return int(std::count_if(places.begin(), places.end(), [this](const Place &one) {
        return one.step < m_kill->step || (one.step == m_kill->step && one.op <= m_kill->op);
    }));
}

QString FileOpTrack::itemText(int place) const
{
    return place == 0 ? RailView::tr("No kill point is selected.")
                      : FileOpStrip::tr("✕ kill before %1").arg(sentenceOf(killPlaces()[place - 1]));
}

void FileOpTrack::setWorker(std::optional<Place> at, std::optional<FileOp> next, bool dead)
{
    m_worker = at;
    m_next = std::move(next);
    m_dead = dead;
    update();
}

const FileOp *FileOpTrack::opAt(const Place &place) const
{
    if (place.step >= 0 && place.step < m_ops.size() && place.op >= 0 && place.op < m_ops[place.step].size())
        return &m_ops[place.step][place.op];
    return m_next && place == m_worker ? &*m_next : nullptr;
}

void FileOpTrack::gather()
{
    const auto collect = [this](bool together) {
        m_marks.clear();
        const bool ahead = m_worker && m_next && m_worker->op >= m_ops.value(m_worker->step).size();
        const int steps = std::max(int(m_ops.size()), ahead ? m_worker->step + 1 : 0);
        for (int step = 0; step < steps; ++step) {
            for (int op = 0; op < m_ops.value(step).size(); ++op) {
                const FileOp &what = m_ops[step][op];
                Mark *last = m_marks.isEmpty() ? nullptr : &m_marks.last();
                if (together && last && last->place.step == step && what.kind == FileOpKind::Write &&
                    last->op.kind == FileOpKind::Write && last->op.role == what.role)
                    ++last->count;
                else
                    m_marks.append({{step, op}, what});
            }
            if (ahead && step == m_worker->step)
                m_marks.append({*m_worker, *m_next, 1, false});
        }
    };
    collect(false);
    if (qreal(m_marks.size()) * kSmallestPitch > width() * 0.85)
        collect(true);
}

FileOpTrack::Geometry FileOpTrack::geometry() const
{
    Geometry g;
    const QFontMetricsF metrics(font());
    g.em = metrics.height();
    for (FileRole role : {FileRole::Journal, FileRole::Wal, FileRole::Database}) {
        const bool used = std::any_of(m_marks.begin(), m_marks.end(), [role](const Mark &m) { return m.op.role == role; });
        if (used)
            g.lanes << role;
        g.left = std::max(g.left, metrics.horizontalAdvance(laneName(role)));
    }
    g.left += g.em;
    g.pitch = std::min(g.em * 2.2, (width() - g.left - g.em * 0.5) / std::max<qreal>(1, qreal(m_marks.size())));
    g.laneTop = g.em * 1.25;
    g.laneHeight = g.em * 1.2;
    return g;
}

QString FileOpTrack::laneName(FileRole role) const
{
    switch (role) {
    case FileRole::Database: return tr("database");
    case FileRole::Journal: return tr("journal");
    case FileRole::Wal: return QStringLiteral("WAL");
    }
    return {};
}

QSize FileOpTrack::sizeHint() const
{
    // Always leave room for two files, so the layout does not shift after the first run.
    return {480, int(std::ceil(QFontMetricsF(font()).height() * 3.9))};
}

QSize FileOpTrack::minimumSizeHint() const
{
    return {200, sizeHint().height()};
}

qsizetype FileOpTrack::markOf(const Place &place) const
{
    qsizetype found = -1;
    for (qsizetype i = 0; i < m_marks.size(); ++i) {
        const Place &p = m_marks[i].place;
        if (p.step == place.step && p.op <= place.op)
            found = i;
    }
    return found;
}

std::optional<qsizetype> FileOpTrack::markAt(const QPointF &at) const
{
    const Geometry g = geometry();
    if (m_marks.isEmpty() || at.x() < g.left)
        return std::nullopt;
    qsizetype mark = qsizetype((at.x() - g.left) / g.pitch);
    if (mark >= m_marks.size())
        return std::nullopt;
    if (mark > 0 && !m_marks[mark].op.isOwnCall())
        --mark; // The directory fsync belongs to the preceding call.
    return mark;
}

QPoint FileOpTrack::centreOf(const Place &place) const
{
    const_cast<FileOpTrack *>(this)->gather();
    const Geometry g = geometry();
    const qsizetype mark = markOf(place);
    return mark < 0 ? QPoint() : QPointF(g.x(mark), g.y(m_marks[mark].op.role)).toPoint();
}

void FileOpTrack::pickMark(std::optional<qsizetype> mark)
{
    const std::optional<Place> place = mark ? std::optional(m_marks[*mark].place) : std::nullopt;
    Q_EMIT picked(place == m_kill ? std::nullopt : place);
}

void FileOpTrack::mousePressEvent(QMouseEvent *event)
{
    if (event->button() != Qt::LeftButton)
        return QWidget::mousePressEvent(event);
    gather();
    if (const auto mark = markAt(event->position()))
        pickMark(mark);
}

void FileOpTrack::mouseMoveEvent(QMouseEvent *event)
{
    gather();
    const auto mark = markAt(event->position());
    const std::optional<Place> place = mark ? std::optional(m_marks[*mark].place) : std::nullopt;
    setCursor(place ? Qt::PointingHandCursor : Qt::ArrowCursor);
    if (place == m_hovered)
        return;
    m_hovered = place;
    update();
    Q_EMIT hoveredChanged();
}

void FileOpTrack::leaveEvent(QEvent *)
{
    m_hovered.reset();
    update();
    Q_EMIT hoveredChanged();
}

void FileOpTrack::keyPressEvent(QKeyEvent *event)
{
    gather();
    QList<qsizetype> own;
    for (qsizetype i = 0; i < m_marks.size(); ++i) {
        if (m_marks[i].op.isOwnCall())
            own << i;
    }
    const qsizetype present = m_kill ? own.indexOf(markOf(*m_kill)) : -1;
    const auto pick = [&](qsizetype wanted) {
        if (own.isEmpty())
            return;
        const qsizetype mark = own[qBound<qsizetype>(0, wanted, own.size() - 1)];
        if (m_marks[mark].place != m_kill)
            pickMark(mark);
    };
    switch (event->key()) {
    case Qt::Key_Left: return pick(present < 0 ? own.size() - 1 : present - 1);
    case Qt::Key_Right: return pick(present + 1);
    case Qt::Key_Home: return pick(0);
    case Qt::Key_End: return pick(own.size() - 1);
    case Qt::Key_Delete:
    case Qt::Key_Backspace:
        if (m_kill)
            Q_EMIT picked(std::nullopt);
        return;
    default: return QWidget::keyPressEvent(event);
    }
}

bool FileOpTrack::event(QEvent *event)
{
    if (event->type() == QEvent::ToolTip) {
        const auto *help = static_cast<QHelpEvent *>(event);
        gather();
        const auto mark = markAt(help->pos());
        QString text;
        if (mark) {
            const Mark &m = m_marks[*mark];
            text = m.count > 1 ? tr("%1 (further writes: %2)").arg(fileOpLabel(m.op)).arg(m.count - 1) : fileOpLabel(m.op);
            text += u'\n' + (m.place == m_kill ? tr("The worker is killed before this operation. Click to clear the kill point.")
                                               : tr("Click to kill the worker before this operation"));
        }
        QToolTip::showText(help->globalPos(), text, this);
        return true;
    }
    return QWidget::event(event);
}

} // namespace retrylab

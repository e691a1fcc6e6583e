#include "views/steps/fileoptrack.h"

#include <algorithm>
#include <cmath>

#include "widgets/theme.h"

#include <QPainter>

namespace retrylab {

namespace {
constexpr qreal kSmallestPitch = 7; ///< In pixels. Marks that would be closer are merged.
constexpr qreal kStepLabelMargin = 3;
}

FileOpTrack::FileOpTrack(Design design, const QList<QList<FileOp>> &ops, const FaultPlace &kill)
    : m_design(std::move(design)), m_ops(ops)
{
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    if (const auto step = kill.step(), op = kill.fileOp(); step && op)
        m_kill = Place{*step, *op};
}

QString FileOpTrack::legend() const
{
    const std::pair<FileOpKind, QString> meanings[] = {
        {FileOpKind::Create, tr("⊕ create")},       {FileOpKind::Write, tr("■ write")},
        {FileOpKind::Sync, tr("◆ fsync the file")}, {FileOpKind::SyncDirectory, tr("◇ fsync the directory")},
        {FileOpKind::Truncate, tr("⊖ truncate")},   {FileOpKind::Delete, tr("⊖ delete")}};
    QStringList entries;
    for (const auto &[kind, meaning] : meanings) {
        const auto hasKind = [kind = kind](const QList<FileOp> &ops) { return std::ranges::count(ops, kind, &FileOp::kind) > 0; };
        if (std::ranges::any_of(m_ops, hasKind))
            entries << meaning;
    }
    if (m_kill && !m_ops.value(m_kill->step).isEmpty())
        entries << tr("✕ kill point");
    for (QString &entry : entries)
        entry.replace(u' ', QChar::Nbsp);
    return entries.join(u"    ");
}

void FileOpTrack::gather()
{
    const auto collect = [this](bool together) {
        m_marks.clear();
        for (int step = 0; step < m_ops.size(); ++step) {
            for (int op = 0; op < m_ops.value(step).size(); ++op) {
                const FileOp &what = m_ops[step][op];
                Mark *last = m_marks.isEmpty() ? nullptr : &m_marks.last();
                if (together && last && last->place.step == step && what.kind == FileOpKind::Write &&
                    last->op.kind == FileOpKind::Write && last->op.role == what.role)
                    ++last->count;
                else
                    m_marks.append({{step, op}, what});
            }
        }
    };
    collect(false);
    if (qreal(m_marks.size()) * kSmallestPitch > width() * 0.85)
        collect(true);
}

/// A step with few operations still has room for its name.
QList<qreal> FileOpTrack::edgesFor(qreal left, qreal pitch) const
{
    QList<qreal> edges{left};
    for (qsizetype i = 0; i < m_marks.size(); ++i) {
        edges << edges.constLast() + pitch;
        const int step = m_marks[i].place.step;
        if (i + 1 < m_marks.size() && m_marks[i + 1].place.step == step)
            continue;
        const qreal label = QFontMetricsF(font()).horizontalAdvance(stepLine(m_design.steps.value(step)));
        left = edges.last() = std::max(edges.constLast(), left + label + 2 * kStepLabelMargin);
    }
    return edges;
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
    while (g.pitch > 1 && edgesFor(g.left, g.pitch).constLast() > width())
        g.pitch *= 0.97;
    g.edges = edgesFor(g.left, g.pitch);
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

void FileOpTrack::paintEvent(QPaintEvent *)
{
    gather();
    QPainter p(this);
    p.setRenderHint(QPainter::Antialiasing);
    const Colors &c = colorsOf(palette());
    const Geometry g = geometry();
    if (m_marks.isEmpty()) {
        p.setPen(c.dim);
        p.drawText(rect().adjusted(int(g.em), 0, -int(g.em), 0), int(Qt::AlignCenter | Qt::TextWordWrap),
                   tr("No file operation has been recorded."));
        return;
    }
    const qreal right = g.edges.constLast();
    const qreal bottom = g.laneTop + qreal(g.lanes.size()) * g.laneHeight;
    for (FileRole role : g.lanes) {
        p.setPen(c.dim);
        p.drawText(QRectF(0, g.y(role) - g.laneHeight / 2, g.left - g.em * 0.5, g.laneHeight), Qt::AlignRight | Qt::AlignVCenter,
                   laneName(role));
        p.setPen(QPen(c.line, 1));
        p.drawLine(QPointF(g.left, g.y(role)), QPointF(right, g.y(role)));
    }
    // Label each group of operations with its step.
    for (qsizetype first = 0; first < m_marks.size();) {
        qsizetype end = first + 1;
        while (end < m_marks.size() && m_marks[end].place.step == m_marks[first].place.step)
            ++end;
        const qreal from = g.edges[first];
        if (first > 0) {
            p.setPen(QPen(c.line, 1, Qt::DotLine));
            p.drawLine(QPointF(from, 2), QPointF(from, bottom));
        }
        p.setPen(c.text);
        p.drawText(QRectF(from + kStepLabelMargin, 0, width(), g.em * 1.2), Qt::AlignLeft | Qt::AlignVCenter,
                   stepLine(m_design.steps.value(m_marks[first].place.step)));
        first = end;
    }
    const qreal r = std::min(g.pitch * 0.38, g.em * 0.34);
    for (qsizetype i = 0; i < m_marks.size(); ++i) {
        const Mark &m = m_marks[i];
        const QPointF at(g.x(i), g.y(m.op.role));
        const QColor ink = m.op.role == FileRole::Database ? c.good : c.transaction;
        const QColor paper = palette().color(QPalette::Window);
        p.setPen(QPen(ink, 1.6));
        p.setBrush(ink);
        switch (m.op.kind) {
        case FileOpKind::Write: p.drawRect(QRectF(at - QPointF(r * 0.75, r * 0.75), QSizeF(r * 1.5, r * 1.5))); break;
        case FileOpKind::Sync:
        case FileOpKind::SyncDirectory:
            if (m.op.kind == FileOpKind::SyncDirectory)
                p.setBrush(paper);
            p.drawPolygon(QPolygonF{at + QPointF(0, -r * 1.3), at + QPointF(r * 1.05, 0), at + QPointF(0, r * 1.3),
                                    at + QPointF(-r * 1.05, 0)});
            break;
        case FileOpKind::Create:
            p.setBrush(paper);
            p.drawEllipse(at, r * 1.1, r * 1.1);
            p.drawLine(at - QPointF(r * 0.6, 0), at + QPointF(r * 0.6, 0));
            p.drawLine(at - QPointF(0, r * 0.6), at + QPointF(0, r * 0.6));
            break;
        case FileOpKind::Delete:
        case FileOpKind::Truncate:
            p.setBrush(paper);
            p.drawEllipse(at, r * 1.1, r * 1.1);
            p.drawLine(at - QPointF(r * 0.6, 0), at + QPointF(r * 0.6, 0));
            break;
        }
    }
    const auto line = [&](const Place &place, const QColor &ink, qreal width, Qt::PenStyle style) {
        const qsizetype mark = markOf(place);
        if (mark < 0)
            return;
        const qreal x = g.edges[mark];
        p.setPen(QPen(ink, width, style));
        p.drawLine(QPointF(x, g.em * 0.9), QPointF(x, bottom + g.em * 0.1));
    };
    const auto cross = [&](const Place &place, const QColor &ink) {
        const qsizetype mark = markOf(place);
        if (mark < 0)
            return;
        const QPointF at(g.edges[mark], bottom + g.em * 0.12);
        const qreal s = g.em * 0.2;
        p.setPen(QPen(ink, 2.4, Qt::SolidLine, Qt::RoundCap));
        p.drawLine(at - QPointF(s, s), at + QPointF(s, s));
        p.drawLine(at - QPointF(s, -s), at + QPointF(s, -s));
    };
    if (m_kill) {
        line(*m_kill, c.bad, 2, Qt::DashLine);
        cross(*m_kill, c.bad);
    }
}

} // namespace retrylab

#include "views/timeline/trafficdiagram.h"

#include "support/i18n/contexts.h"
#include "trace/tracecaptions.h"
#include "views/timeline/clientstatus.h"
#include "views/timeline/model/timelinemodel.h"
#include "views/timeline/serverstatus.h"

#include <QMap>

#include <algorithm>

namespace retrylab {

namespace {

// In lines of text.
constexpr qreal kHeadingHeight = 1.1, kRowPitch = 1.4, kMaxClientPitch = 2.2, kCardPitch = 2.4, kMaxCardPitch = 3.4;
constexpr qreal kChipPitch = 1.2, kBoxGap = 0.15;
constexpr int kRecentEvents = 8; ///< A commit or call is drawn until its worker has made another step, or this many events later.
constexpr int kRecentKillEvents = 120;

QPointF leftEdge(const QRectF &rect)
{
    return {rect.left(), rect.center().y()};
}

QPointF rightEdge(const QRectF &rect)
{
    return {rect.right(), rect.center().y()};
}

class TrafficDiagram
{
public:
    TrafficDiagram(Scene &scene, const TimelineModel &model, const Moment &now, const QList<RequestCell> &cells,
                   const SceneFont &font, const SceneOptions &options)
        : m_scene(scene), m_model(model), m_now(now), m_cells(cells), m_font(font), m_options(options), m_em(font.em()),
          m_position(int(std::min<qsizetype>(options.position, model.eventCount()))), m_server(model, now, m_position)
    {
    }

    void add(const QRectF &area)
    {
        const auto column = [&](qreal from, qreal to, const QString &heading) {
            const QRectF rect(area.left() + area.width() * from, area.top(), area.width() * (to - from), area.height());
            addText(heading, Tone::Dim, rect.left(), rect.right(), rect.top() + m_em / 2);
            return rect.adjusted(0, m_em * kHeadingHeight, 0, 0);
        };
        const bool isQueue = m_model.isQueue();
        addStorage(column(0.73, 1, m_options.fileName.isEmpty() ? TimelineText::tr("Database") : m_options.fileName));

        QString heading = isQueue ? TimelineText::tr("Consumers") : TimelineText::tr("Workers");
        const int workers = workerPlaces(m_model);
        if (m_options.traffic.canKill && area.height() < m_em * (kHeadingHeight + kRowPitch + kCardPitch * workers))
            heading = TimelineText::tr("%1 (click to kill)").arg(heading);
        QRectF middle = column(0.325, 0.685, heading);
        addLastKill(takeBottom(middle, kRowPitch));
        addProcesses(middle, workers, false);
        addClients(column(0, 0.27, isQueue ? TimelineText::tr("Queue") : TimelineText::tr("Clients")));
    }

private:
    QRectF takeBottom(QRectF &area, qreal lines) const
    {
        area.setBottom(area.bottom() - m_em * lines);
        return {area.left(), area.bottom(), area.width(), m_em * lines};
    }

    void addText(const QString &text, Tone tone, qreal left, qreal right, qreal y)
    {
        m_scene.shapes << m_font.label(m_font.fitted(text, tone, right - left), tone, left, y);
    }

    /// Shows the first of the texts that fits.
    SceneShape &addBox(const QRectF &rect, Tone tone, const QStringList &texts, const ShapeSource &source = {})
    {
        const qreal room = rect.width() - m_em * 0.3;
        return m_scene.shapes.emplaceBack(
            SceneShape{.tone = tone, .rect = rect, .text = m_font.firstFitting(texts, tone, room), .source = source});
    }

    void addLine(SceneShape::Kind kind, Tone tone, const QLineF &line, bool isDashed = false)
    {
        m_scene.shapes << SceneShape{.kind = kind, .tone = tone, .line = line, .isDashed = isDashed};
    }

    void addStorage(QRectF area)
    {
        const Experiment &run = m_model.experiment();
        if (m_now.reachesOutside()) {
            QStringList counts;
            if (m_now.wantsMail())
                counts << TimelineText::tr("emails: %L1").arg(m_now.mails().size());
            if (m_now.wantsCharge())
                counts << TimelineText::tr("charges: %L1").arg(m_now.chargeCount());
            if (m_now.usesCache())
                counts << TimelineText::tr("cached keys: %L1").arg(m_now.numbers().size());
            const QString text = run.service == ServiceFate::Down ? TimelineText::tr("down") : counts.join(u", ");
            m_service = takeBottom(area, kRowPitch);
            takeBottom(area, 0.4);
            addBox(m_service, Tone::Plain, {TimelineText::tr("service · %1").arg(text), text}).isDashed = true;
        }
        const bool hasRelay = !run.design.relay.isEmpty() && run.relays > 0;
        const QRectF relays = takeBottom(area, hasRelay ? kCardPitch + 0.05 : 0);
        m_database = QRectF(area.topLeft(), QSizeF(area.width(), std::min(area.height() - m_em * 0.3, m_em * 5.5)));
        addDatabase();
        if (!hasRelay)
            return;
        const qreal x = area.center().x();
        addLine(SceneShape::Kind::Line, Tone::Dim, QLineF(x, m_database.bottom(), x, relays.top()));
        if (!m_service.isNull())
            addLine(SceneShape::Kind::Arrow, Tone::Dim, QLineF(x, relays.bottom() - m_em * kBoxGap, x, m_service.top()));
        addProcesses(relays, run.relays, true);
    }

    void addDatabase()
    {
        const bool isLocked = m_server.isLocked();
        const QStringList lines{TimelineText::tr("write lock:"), m_server.lockHolder(),
                                TimelineText::tr("jobs: %L1").arg(m_now.counts().jobs),
                                TimelineText::tr("records: %L1").arg(m_now.counts().records)};
        m_scene.shapes << SceneShape{.rect = m_database};
        const qreal spare = (m_database.height() - m_em * 4) / 3;
        for (int i = 0; i < lines.size(); ++i) {
            const bool isAboutLock = i < 2;
            addText(lines[i],
                    !isAboutLock ? Tone::Plain
                    : isLocked   ? Tone::Transaction
                                 : Tone::Dim,
                    m_database.left() + m_em * 0.5, m_database.right(),
                    m_database.top() + m_em * (i + 0.5) + spare * (isAboutLock ? 1 : 2));
        }
    }

    /// Its replacement may already have taken its place.
    void addLastKill(const QRectF &rect)
    {
        const int kill = m_server.lastKill();
        if (kill < std::max(0, m_position - kRecentKillEvents) || m_now.hasEnded() || m_model.event(kill).powerCut)
            return;
        const QStringList texts = m_server.lastKillTexts();
        addBox(rect, Tone::Bad, texts).toolTip = texts.constFirst();
        m_places.insert(m_model.event(kill).worker, rect);
    }

    /// As cards if there is room, otherwise as small boxes in several columns.
    void addProcesses(const QRectF &area, int count, bool isRelay)
    {
        const int perColumn = std::max(1, int(area.height() / (m_em * kChipPitch)));
        const int columns = (count + perColumn - 1) / perColumn, rows = (count + columns - 1) / columns;
        const QSizeF pitch((area.width() + m_em * kBoxGap) / columns, std::min(area.height() / rows, m_em * kMaxCardPitch));
        for (int slot = 0; slot < count; ++slot) {
            const int column = slot / rows, row = slot % rows;
            const QRectF rect(area.topLeft() + QPointF(pitch.width() * column, pitch.height() * row),
                              pitch - QSizeF(m_em, m_em) * kBoxGap);
            const ProcessStatus process = m_server.process(isRelay, slot);
            addProcess(rect, process, isRelay, pitch.height() >= m_em * kCardPitch);
            if (process.worker < 0 || process.isDead || isRelay)
                continue;
            m_places.insert(process.worker, QRectF(area.left(), rect.top(), area.width(), rect.height()));
            addAccess(process.worker);
        }
    }

    void addProcess(const QRectF &rect, const ProcessStatus &process, bool isRelay, bool isCard)
    {
        const Tone tone = process.tone;
        const QString &name = process.name, &status = process.activity;
        if (process.worker < 0) {
            addBox(rect, tone, {isRelay ? name : status, QString()});
            return;
        }
        const QString number = QString::number(process.worker + 1);
        const qint64 pid = m_now.workers().value(process.worker).pid;
        const QString title = pid == process.worker + 1 ? name
                                                        : QStringLiteral("%1 · PID %2").arg(name).arg(pid); // See masked().
        const ShapeSource target{.worker = m_options.traffic.canKill && !process.isDead ? process.worker : -1};
        const QString tip = target.worker < 0 ? title : title + u'\n' + TimelineText::tr("Click to send SIGKILL to this process");
        if (!isCard) {
            addBox(rect, tone, {TimelineText::tr("%1: %2").arg(name, status), name, number}, target).toolTip = tip;
            return;
        }
        m_scene.shapes << SceneShape{.tone = tone, .rect = rect};
        const QString kill = TimelineText::tr("Kill");
        const qreal left = rect.left() + m_em * 0.4, y = rect.center().y();
        QRectF button(rect.right() - m_font.boxWidth(kill) - m_em * 0.15, y - m_em * 0.05, m_font.boxWidth(kill), m_em * 1.05);
        qreal titleEnd = rect.right(), statusEnd = rect.right();
        if (target.worker >= 0) {
            // Judged by a long status and not by the current one, so that the button does not move.
            const bool isNarrow = !isRelay && left + m_font.width(QStringLiteral("BEGIN IMMEDIATE")) > button.left();
            if (isNarrow)
                button.moveBottom(y);
            (isNarrow ? titleEnd : statusEnd) = button.left();
            addBox(button, Tone::Plain, {kill}, target).toolTip = tip;
        }
        addText(left + m_font.width(title) < titleEnd ? title : name, Tone::Dim, left, titleEnd, y - m_em * 0.55);
        addText(status, tone, left, statusEnd, y + m_em * 0.48);
    }

    /// The worker's lock on the database, its commit or its call to the service.
    void addAccess(int worker)
    {
        const WorkerStatus status = m_now.workers().value(worker);
        const QLineF line(rightEdge(m_places.value(worker)), leftEdge(m_database));
        if (status.txn == protocol::TxnState::Write) {
            addLine(SceneShape::Kind::Line, Tone::Transaction, line);
            m_scene.shapes.last().lineWidth = 3;
        } else if (status.phase == WorkerStatus::Phase::Blocked) {
            addLine(SceneShape::Kind::Line, Tone::Dim, QLineF(line.p1(), line.pointAt(0.7)), true);
        }
        for (int index = m_position - 1; index >= std::max(0, m_position - kRecentEvents); --index) {
            const Event &event = m_model.event(index);
            const bool isCall = event.kind == EventKind::CallSent;
            if (event.worker != worker || !(isCall || event.kind == EventKind::StepDone))
                continue;
            if ((isCall || event.facts->called) && !m_service.isNull())
                addLine(SceneShape::Kind::Arrow, Tone::Plain, QLineF(line.p1(), leftEdge(m_service)));
            else if (event.changes && !event.changes->rows.isEmpty())
                addLine(SceneShape::Kind::Arrow, Tone::Transaction, line);
            return;
        }
    }

    void addClients(QRectF area)
    {
        if (m_model.isQueue()) {
            m_scene.shapes << SceneShape{SceneShape::Kind::Frame, Tone::Faint, area};
            area -= QMarginsF(1, 1, 1, 0) * m_em * 0.25;
        }
        const int clients = m_model.experiment().clients, lanes = std::min(clients, int(area.height() / (m_em * kRowPitch)));
        const int shown = lanes < clients ? lanes - 1 : lanes;
        const qreal pitch = std::min(area.height() / lanes, m_em * kMaxClientPitch);
        const auto boxOf = [&](int lane) { return QRectF(area.left(), area.top() + pitch * lane, area.width(), pitch * 0.84); };
        for (int client = 0; client < shown; ++client)
            addClient(client, boxOf(client));
        if (shown == clients)
            return;
        addBox(boxOf(shown), Tone::Dim, {TimelineText::tr("and %1 more").arg(clients - shown)});
        for (auto place = m_places.cbegin(); place != m_places.cend(); ++place) {
            if (const WorkerStatus worker = m_now.workers().value(place.key()); worker.isWorking() && worker.client >= shown)
                addLine(SceneShape::Kind::Arrow, Tone::Dim, QLineF(rightEdge(boxOf(shown)), leftEdge(*place)));
        }
    }

    void addClient(int client, const QRectF &box)
    {
        const ClientStatus status = clientStatusAt(m_model, m_position, m_now, m_cells, client);
        QStringList texts{status.text};
        const bool namesOrder = status.row >= 0 && m_model.experiment().sendsOrders();
        if (namesOrder || !m_model.experiment().isTraffic()) {
            const QString name = namesOrder ? inOneLine(m_now.clients().value(client).request.rid, 20)
                                            : clientName(m_model.experiment(), client);
            texts.prepend(TimelineText::tr("%1: %2").arg(name, status.text));
        }
        addBox(box, status.tone, texts, {.row = status.row});

        const RequestLog::Attempt &attempt = status.attempt;
        const int worker = attempt.received < 0 ? -1 : m_model.event(attempt.received).worker;
        // A reply from a worker that was killed later would seem to come from the attempt in which it died.
        const bool isOldReply = !status.hasCrashed && m_now.workers().value(worker).phase == WorkerStatus::Phase::Dead;
        if (attempt.backoff >= 0 || !m_places.contains(worker) || isOldReply || m_now.hasEnded())
            return;
        const QLineF line(rightEdge(box), leftEdge(m_places.value(worker)));
        if (status.hasCrashed)
            addLine(SceneShape::Kind::Line, Tone::Warn, line, true);
        else if (attempt.outcome >= 0)
            addLine(SceneShape::Kind::Arrow, Tone::Plain, QLineF(line.p2(), line.p1()));
        else
            addLine(SceneShape::Kind::Arrow, attempt.tryNo > 1 ? Tone::Warn : Tone::Plain, line);
    }

    Scene &m_scene;
    const TimelineModel &m_model;
    const Moment &m_now;
    const QList<RequestCell> &m_cells;
    const SceneFont &m_font;
    const SceneOptions &m_options;
    qreal m_em;
    int m_position;
    ServerStatus m_server;
    QRectF m_database, m_service;
    QMap<int, QRectF> m_places; ///< Of the live workers and of the last one that was killed.
};

} // namespace

int workerAtPlace(const TimelineModel &model, int place, qsizetype count)
{
    const int workers = workerPlaces(model);
    const WorkerSlots::Occupant occupant = model.workerSlots().at(place >= workers, place < workers ? place : place - workers,
                                                                  count);
    return occupant.died < 0 ? occupant.worker : -1;
}

void addTrafficDiagram(Scene &scene, const QRectF &area, const TimelineModel &model, const Moment &now,
                       const QList<RequestCell> &cells, const SceneFont &font, const SceneOptions &options)
{
    TrafficDiagram(scene, model, now, cells, font, options).add(area);
}

} // namespace retrylab

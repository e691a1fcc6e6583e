#include "views/timeline/trafficdiagram.h"

#include "support/i18n/contexts.h"
#include "support/i18n/duration.h"
#include "support/i18n/ordinal.h"
#include "views/timeline/marklabels.h"
#include "views/timeline/model/timelinemodel.h"

#include <algorithm>

namespace retrylab {

namespace {

// In lines of text.
constexpr qreal kClientPitch = 1.55, kMaxClientPitch = 2.3, kWorkerPitch = 2.85, kMaxWorkerPitch = 3.9;
constexpr qreal kClientWidth = 12, kWorkerWidth = 12;
constexpr int kMaxWorkerPlaces = 4, kMaxRelaysShown = 1;
constexpr qint64 kRecentKillMs = 60; ///< On the lab clock: for this long, a replacement names the worker that was killed.
constexpr int kRecentEvents = 8;     ///< A commit is drawn until its worker has made another step, or this many events later.

int workerPlaces(const Experiment &experiment)
{
    return std::min({experiment.workers, experiment.clients, kMaxWorkerPlaces});
}

/// If there are more workers than places, the last place stands for all the others.
int workersShown(const Experiment &experiment)
{
    return workerPlaces(experiment) - int(std::min(experiment.workers, experiment.clients) > kMaxWorkerPlaces);
}

int relaysShown(const Experiment &experiment)
{
    return experiment.design.relay.isEmpty() ? 0 : std::min(experiment.relays, kMaxRelaysShown);
}

bool isWorking(const WorkerStatus &worker)
{
    return worker.phase == WorkerStatus::Phase::AtStep || worker.phase == WorkerStatus::Phase::Blocked;
}

class TrafficDiagram
{
public:
    TrafficDiagram(Scene &scene, const QRectF &area, const TimelineModel &model, const Moment &now, const SceneFont &font,
                   const SceneOptions &options)
        : m_scene(scene), m_area(area), m_model(model), m_now(now), m_font(font), m_options(options), m_em(font.em()),
          m_position(int(std::min<qsizetype>(options.position, model.eventCount()))),
          m_nowMs(m_position > 0 ? model.event(m_position - 1).labMs : 0)
    {
    }

    void add()
    {
        const Experiment &experiment = m_model.experiment();
        const int fitting = std::max(2, int(m_area.height() / (m_em * kClientPitch)));
        const int lanes = std::min(experiment.clients, fitting);
        const int clients = lanes < experiment.clients ? lanes - 1 : lanes;
        const qreal titleWidth = m_font.width(clientTitle(m_model, std::max(0, clients - 1))) + m_em * 0.4;
        const qreal commitWidth = m_font.width(TimelineText::tr("commit")) + m_em * 0.7;
        const qreal spare = m_area.width() - titleWidth - commitWidth - m_em * (kClientWidth + kWorkerWidth + 2.5);
        const qreal growth = std::min(spare / 2, std::max(0.0, std::min(spare / 5, m_em * 2.5)));
        m_clientLeft = m_area.left() + titleWidth;
        m_clientRight = m_clientLeft + m_em * kClientWidth + growth;
        m_workerRight = m_area.right() - commitWidth;
        m_workerLeft = m_workerRight - m_em * kWorkerWidth - growth;

        const int workers = workersShown(experiment), firstRelay = workerPlaces(experiment);
        const int places = firstRelay + relaysShown(experiment);
        for (int slot = 0; slot < workers; ++slot)
            addWorker(false, slot, centreOf(slot, places, kMaxWorkerPitch));
        for (int place = firstRelay; place < places; ++place)
            addWorker(true, place - firstRelay, centreOf(place, places, kMaxWorkerPitch));
        if (workers < firstRelay)
            addOtherWorkers(workers, centreOf(workers, places, kMaxWorkerPitch));
        for (int client = 0; client < clients; ++client)
            addClient(client, centreOf(client, lanes, kMaxClientPitch));
        if (clients < lanes)
            addOtherClients(clients, centreOf(clients, lanes, kMaxClientPitch));
    }

private:
    qreal centreOf(int lane, int lanes, qreal maxPitch) const
    {
        const qreal pitch = std::min(m_area.height() / lanes, m_em * maxPitch);
        return m_area.center().y() + pitch * (lane - (lanes - 1) / 2.0);
    }

    void addBox(const QRectF &rect, Tone tone, const QString &text, const ShapeSource &source = {}, const QString &toolTip = {})
    {
        const qreal room = rect.width() - m_em * 0.3;
        const qreal regularRoom = room * m_font.width(text) / std::max(1.0, m_font.width(text, tone)); // Bold text is wider.
        const QString shown = m_font.width(text, tone) <= room ? text : m_font.elided(text, regularRoom);
        m_scene.shapes << SceneShape{.tone = tone, .rect = rect, .text = shown, .source = source, .toolTip = toolTip};
    }

    void addLine(SceneShape::Kind kind, Tone tone, const QLineF &line, int event, bool isDashed = false)
    {
        m_scene.shapes << SceneShape{.kind = kind, .tone = tone, .source = {.event = event}, .line = line, .isDashed = isDashed};
    }

    void addSign(SceneShape::Kind kind, Tone tone, const QPointF &centre, qreal size)
    {
        m_scene.shapes << SceneShape{kind, tone, QRectF(centre - QPointF(size, size) / 2, QSizeF(size, size))};
    }

    /// The event if it has happened, otherwise -1.
    int past(int event) const { return event < m_position ? event : -1; }

    QString workerTitle(bool isRelay, int worker) const
    {
        if (worker < 0)
            return isRelay             ? TimelineText::tr("relay")
                   : m_model.isQueue() ? TimelineText::tr("consumer")
                                       : TimelineText::tr("worker");
        const QString name = isRelay ? TimelineText::tr("relay")
                                     : (m_model.isQueue() ? TimelineText::tr("consumer %1") : TimelineText::tr("worker %1"))
                                           .arg(worker + 1);
        const qint64 pid = m_now.workers().value(worker).pid;
        return pid == worker + 1 ? name : QStringLiteral("%1 · PID %2").arg(name).arg(pid); // See masked().
    }

    std::pair<Tone, QString> workerStatus(const WorkerSlots::Occupant &occupant) const
    {
        if (occupant.worker < 0)
            return {Tone::Dim, TimelineText::tr("not started")};
        if (occupant.died >= 0)
            return {Tone::Bad, QStringLiteral("✕ ") + (m_model.event(occupant.died).powerCut ? TimelineText::tr("power cut")
                                                                                             : TimelineText::tr("killed"))};
        const WorkerStatus worker = m_now.workers().value(occupant.worker);
        if (worker.phase == WorkerStatus::Phase::Blocked)
            return {Tone::Warn, TimelineText::tr("waits for the lock")};
        if (!isWorking(worker))
            return {Tone::Dim, TimelineText::tr("idle")};
        return {Tone::Transaction, stepLine(m_model.experiment().design, m_now.stepsOf(worker).value(worker.step, Step::Reply))};
    }

    void addWorker(bool isRelay, int slot, qreal y)
    {
        const auto [occupant, previous] = m_model.workerSlots().at(isRelay, slot, m_position);
        const bool isAlive = occupant.worker >= 0 && occupant.died < 0;
        const bool isReplacement = isAlive && previous.died >= 0 && m_nowMs - m_model.event(previous.died).labMs < kRecentKillMs;
        const QRectF frame(m_workerLeft, y - m_em * 1.33, m_workerRight - m_workerLeft, m_em * 2.66);
        const qreal padding = m_em * 0.25, left = frame.left() + padding, right = frame.right() - padding;
        m_scene.shapes << SceneShape{SceneShape::Kind::Frame, isReplacement || occupant.died >= 0 ? Tone::Bad : Tone::Faint,
                                     frame};
        m_scene.shapes << m_font.label(workerTitle(isRelay, occupant.worker), Tone::Plain, left, frame.top() + m_em * 0.62);
        const QString note = TimelineText::tr("new");
        if (isReplacement && m_scene.shapes.constLast().rect.right() + m_font.width(note, Tone::Bad) + padding < right)
            m_scene.shapes << m_font.label(note, Tone::Bad, right - m_font.width(note, Tone::Bad), frame.top() + m_em * 0.62);

        QRectF status(left, frame.top() + m_em * 1.2, right - left, m_em * 1.25);
        if (m_options.canKill) {
            const QString kill = TimelineText::tr("Kill");
            QRectF button = status;
            button.setLeft(right - m_font.boxWidth(kill));
            status.setRight(button.left() - padding);
            if (isAlive)
                addBox(button, Tone::Plain, kill, {.worker = occupant.worker},
                       TimelineText::tr("Send SIGKILL to this process (key %1)")
                           .arg(isRelay ? workersShown(m_model.experiment()) + slot + 1 : slot + 1));
        }
        const auto [tone, text] = workerStatus(occupant);
        addBox(status, tone, text);
        for (const int worker : {previous.worker, occupant.worker})
            m_workerY.insert(worker, y);
        if (isAlive)
            addCommit(occupant.worker, y);
    }

    void addOtherWorkers(int first, qreal y)
    {
        const int count = std::min(m_model.experiment().workers, m_model.experiment().clients);
        int busy = 0;
        for (int slot = first; slot < count; ++slot) {
            const auto [occupant, previous] = m_model.workerSlots().at(false, slot, m_position);
            busy += int(occupant.worker >= 0 && isWorking(m_now.workers().value(occupant.worker)));
            for (const int worker : {previous.worker, occupant.worker})
                m_workerY.insert(worker, y);
        }
        addBox(QRectF(m_workerLeft, y - m_em * 0.65, m_workerRight - m_workerLeft, m_em * 1.3),
               busy > 0 ? Tone::Transaction : Tone::Dim, TimelineText::tr("and %1 more, %2 busy").arg(count - first).arg(busy));
    }

    void addCommit(int worker, qreal y)
    {
        for (int index = m_position - 1; index >= std::max(0, m_position - kRecentEvents); --index) {
            const Event &event = m_model.event(index);
            if (event.worker != worker || event.kind != EventKind::StepDone)
                continue;
            if (event.changes && !event.changes->rows.isEmpty()) {
                addLine(SceneShape::Kind::Arrow, Tone::Good, QLineF(m_workerRight, y, m_area.right(), y), index);
                m_scene.shapes << m_font.label(TimelineText::tr("commit"), Tone::Good, m_workerRight + m_em * 0.25,
                                               y - m_em * 0.7);
            }
            return;
        }
    }

    /// The client's latest attempt, with only the events that have happened.
    std::optional<RequestLog::Attempt> attemptOf(int client, int row) const
    {
        if (row < 0 || m_now.clients().value(client).state == Moment::Client::State::Idle)
            return std::nullopt;
        const QList<RequestLog::Attempt> &attempts = m_model.requests().rows()[row].attempts;
        const auto found = std::find_if(attempts.crbegin(), attempts.crend(),
                                        [this](const auto &one) { return past(one.sent) >= 0; });
        if (found == attempts.crend())
            return std::nullopt;
        RequestLog::Attempt attempt = *found;
        for (int *event : {&attempt.received, &attempt.outcome, &attempt.ended, &attempt.backoff})
            *event = past(*event);
        return attempt;
    }

    bool hasCrashed(const RequestLog::Attempt &attempt) const
    {
        return attempt.outcome >= 0 &&
               (m_model.event(attempt.outcome).kind != EventKind::Replied || m_model.event(attempt.outcome).lost);
    }

    std::pair<Tone, QString> clientStatus(const Moment::Client &client, const RequestLog::Attempt &attempt) const
    {
        using State = Moment::Client::State;
        const auto say = [&client](const QString &what) {
            return TimelineText::tr("%1: %2").arg(inOneLine(client.request.rid, 20), what);
        };
        const auto timeLeft = [this](int since, qint64 ms) {
            constexpr qint64 unit = 10;
            return durationText(std::max<qint64>(0, m_model.event(since).labMs + ms - m_nowMs + unit - 1) / unit * unit);
        };
        if (client.state == State::Answered && attempt.ended >= 0 && m_model.event(attempt.ended).reply)
            return {client.reply->acknowledges() ? Tone::Good : Tone::Warn,
                    say(replyLabel(m_model, m_model.event(attempt.ended)))};
        if (client.state == State::Answered && client.reply)
            return {Tone::Plain, say(client.reply->text())};
        if (client.state == State::GaveUp)
            return {Tone::Bad, say(TimelineText::tr("gave up"))};
        if (attempt.backoff >= 0)
            return {Tone::Warn,
                    say(TimelineText::tr("retry in %1").arg(timeLeft(attempt.backoff, m_model.event(attempt.backoff).ms)))};
        if (hasCrashed(attempt))
            return {Tone::Bad,
                    say(TimelineText::tr("timeout in %1").arg(timeLeft(attempt.sent, m_model.experiment().policy.timeoutMs)))};
        if (attempt.tryNo > 1)
            return {Tone::Warn, say(TimelineText::tr("attempt %1").arg(ordinal(attempt.tryNo)))};
        return {Tone::Plain, say(attempt.received < 0 ? TimelineText::tr("queued") : TimelineText::tr("waiting"))};
    }

    void addClient(int index, qreal y)
    {
        const QString title = clientTitle(m_model, index);
        m_scene.shapes << m_font.label(title, Tone::Plain, m_clientLeft - m_em * 0.4 - m_font.width(title), y);
        const QRectF box(m_clientLeft, y - m_em * 0.65, m_clientRight - m_clientLeft, m_em * 1.3);
        const Moment::Client client = m_now.clients().value(index);
        const int row = m_now.assessment().indexOf(client.request); // In traffic, each request has exactly one row.
        const auto attempt = row < m_model.requests().rows().size() ? attemptOf(index, row) : std::nullopt;
        if (!attempt)
            return addBox(box, Tone::Dim, TimelineText::tr("idle"));
        const auto [tone, text] = clientStatus(client, *attempt);
        const bool fits = m_font.width(text, tone) <= box.width() - m_em * 0.3; // Otherwise the request ID is left out.
        addBox(box, tone, fits ? text : text.section(QStringLiteral(": "), 1), {.client = index, .row = row},
               fits ? QString() : text);
        addMessage(*attempt, QPointF(m_clientRight, y));
    }

    void addMessage(const RequestLog::Attempt &attempt, const QPointF &client)
    {
        const int worker = attempt.received < 0 ? -1 : m_model.event(attempt.received).worker;
        const bool isShown = worker >= 0 && m_workerY.contains(worker);
        const QLineF line(client, QPointF(m_workerLeft, isShown ? m_workerY.value(worker) : client.y()));
        const QLineF half(client, line.center());
        if (attempt.backoff >= 0)
            return;
        if (hasCrashed(attempt)) {
            const QLineF stub(client, QPointF(client.x() + line.dx() / 4, client.y())); // Level, so that it is clear whose it is.
            addLine(SceneShape::Kind::Line, Tone::Bad, stub, -1, true);
            addSign(SceneShape::Kind::Cross, Tone::Bad, stub.p2(), m_em * 0.8);
        } else if (attempt.outcome >= 0) {
            addLine(SceneShape::Kind::Arrow, Tone::Good, QLineF(line.p2(), line.p1()), attempt.outcome);
        } else if (isShown) {
            addLine(SceneShape::Kind::Arrow, attempt.tryNo > 1 ? Tone::Warn : Tone::Plain, line, attempt.received);
        } else if (attempt.ended < 0) {
            addLine(SceneShape::Kind::Line, Tone::Dim, half, -1);
            addSign(SceneShape::Kind::Dot, Tone::Dim, half.p2(), m_em * 0.4);
        }
    }

    void addOtherClients(int first, qreal y)
    {
        const QRectF box(m_clientLeft, y - m_em * 0.65, m_clientRight - m_clientLeft, m_em * 1.3);
        addBox(box, Tone::Dim, TimelineText::tr("and %1 more").arg(m_model.experiment().clients - first));
        for (auto place = m_workerY.cbegin(); place != m_workerY.cend(); ++place) {
            if (const WorkerStatus worker = m_now.workers().value(place.key()); isWorking(worker) && worker.client >= first)
                addLine(SceneShape::Kind::Arrow, Tone::Dim, QLineF(m_clientRight, y, m_workerLeft, place.value()), -1);
        }
    }

    Scene &m_scene;
    QRectF m_area;
    const TimelineModel &m_model;
    const Moment &m_now;
    const SceneFont &m_font;
    const SceneOptions &m_options;
    qreal m_em;
    int m_position;
    qint64 m_nowMs;
    qreal m_clientLeft = 0, m_clientRight = 0, m_workerLeft = 0, m_workerRight = 0;
    QMap<int, qreal> m_workerY; ///< Of those that are drawn, and of those that they replaced.
};

} // namespace

qreal trafficDiagramHeight(const Experiment &experiment)
{
    constexpr int minClients = 5;
    return std::max((workerPlaces(experiment) + relaysShown(experiment)) * kWorkerPitch,
                    std::clamp(experiment.clients, 3, minClients) * kClientPitch + 0.1);
}

int workerAtPlace(const TimelineModel &model, int place, qsizetype count)
{
    const int workers = workersShown(model.experiment());
    const WorkerSlots::Occupant
        occupant = model.workerSlots().at(place >= workers, place < workers ? place : place - workers, count).current;
    return occupant.died < 0 ? occupant.worker : -1;
}

void addTrafficDiagram(Scene &scene, const QRectF &area, const TimelineModel &model, const Moment &now, const SceneFont &font,
                       const SceneOptions &options)
{
    TrafficDiagram(scene, area, model, now, font, options).add();
}

} // namespace retrylab

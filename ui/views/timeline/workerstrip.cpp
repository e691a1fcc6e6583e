#include "views/timeline/workerstrip.h"

#include "support/i18n/contexts.h"
#include "support/i18n/ordinal.h"
#include "trace/tracecaptions.h"
#include "views/timeline/model/timelinemodel.h"
#include "views/timeline/serverstatus.h"

#include <algorithm>

namespace retrylab {

namespace {

constexpr qreal kStripBoxPitch = 1.35, kStripBoxGap = 0.15, kStripTextPitch = 1.15; // In lines of text.
constexpr int kProcessesOnOneLine = 2, kMaxListedKills = 10;

/// "W3", as above a thin lane.
QString shortName(const QString &name)
{
    return TraceLane{.kind = TraceLane::Kind::Worker, .title = name}.shortTitle();
}

/// Enough to find its cell: the ID of an order, or else the client too.
QString requestOf(const ProcessStatus &process, const TimelineModel &model, const Moment &now)
{
    constexpr qsizetype maxIdLength = 16;
    if (process.request < 0)
        return {};
    const Experiment &run = model.experiment();
    const RequestAssessment &request = now.assessment().requests()[process.request];
    QString id = inOneLine(request.request.rid, maxIdLength);
    if (run.sendsOrders() || !run.namesClients())
        return id;
    int client = request.client;
    if (process.attempt > 0) // In a race, it may be another client's copy.
        client = now.workers().value(process.worker).client;
    return TimelineText::tr("%1 from %2").arg(id, clientName(run, client));
}

/// From the longest to the shortest.
QStringList textsOf(const ProcessStatus &process, const TimelineModel &model, const Moment &now)
{
    const auto joined = [](QStringList parts) {
        parts.removeAll(QString());
        return parts.join(u" · ");
    };
    if (process.worker < 0)
        return {joined({process.name.isEmpty() ? TimelineText::tr("worker") : process.name, process.activity}), QString()};
    const QString request = requestOf(process, model, now), number = shortName(process.name);
    const QString retry = model.isQueue() ? TimelineText::tr("%1, delivery %2") : TimelineText::tr("%1, attempt %2");
    const QString attempt = request.isEmpty() || process.attempt < 2 ? request : retry.arg(request, ordinal(process.attempt));
    const QString step = process.result.isEmpty() ? process.activity
                                                  : TimelineText::tr("%1: %2").arg(process.activity, process.result);
    return {joined({process.name, attempt, step}),
            joined({process.name, request, step}),
            joined({process.name, request, process.activity}),
            joined({number, request, process.activity}),
            joined({request, process.activity}),
            request.isEmpty() ? number : joined({number, process.activity})};
}

/// The latest kill, with the earlier ones as far as there is room.
QStringList killTexts(const ServerStatus &server, const TimelineModel &model, qsizetype position)
{
    const std::span<const int> kills = model.workerSlots().killsBefore(position);
    QStringList latest = server.lastKillTexts();
    if (kills.size() < 2)
        return latest;
    QStringList names, shortNames, texts;
    for (const int kill : std::ssize(kills) > kMaxListedKills ? std::span<const int>() : kills.first(kills.size() - 1)) {
        names << server.nameOf(model.event(kill).worker);
        shortNames << shortName(names.constLast());
    }
    for (const QStringList &earlier : {names, shortNames}) {
        if (!earlier.isEmpty())
            texts << TimelineText::tr("%1 (also killed: %2)").arg(latest.constFirst(), earlier.join(u", "));
    }
    for (const QString &text : std::as_const(latest))
        texts << TimelineText::tr("%1 (%2 crashes in all)").arg(text, QString::number(kills.size()));
    return texts << latest.constLast();
}

} // namespace

qreal addWorkerStrip(Scene &scene, qreal top, const TimelineModel &model, const Moment &now, const SceneFont &font,
                     const SceneOptions &options)
{
    const Experiment &run = model.experiment();
    const ServerStatus server(model, now, options.position);
    const qreal em = font.em(), width = options.size.width() - 2, gap = em * kStripBoxGap;
    const int relays = run.design.hasOutbox() ? run.relays : 0, workers = workerPlaces(model);
    const int lines = std::min(run.workers, run.clients) + relays > kProcessesOnOneLine ? 2 : 1;
    const int columns = (workers + relays + lines - 1) / lines;
    const QSizeF pitch((width + gap) / columns, em * kStripBoxPitch);

    for (int place = 0; place < workers + relays; ++place) {
        const ProcessStatus process = server.process(place >= workers, place < workers ? place : place - workers);
        const int line = place / columns, column = place % columns;
        const QRectF box(QPointF(1 + column * pitch.width(), top + gap + line * pitch.height()), pitch - QSizeF(gap, gap));
        const QStringList texts = textsOf(process, model, now);
        scene.shapes << SceneShape{.tone = process.tone,
                                   .rect = box,
                                   .text = font.firstFitting(texts, process.tone, box.width() - 0.3 * em),
                                   .source = {.row = process.request},
                                   .toolTip = texts.constFirst()};
    }

    const qreal boxes = gap + lines * pitch.height(), y = top + boxes + em * kStripTextPitch / 2;
    const QString lock = TimelineText::tr("write lock:") + u' ';
    scene.shapes << font.label(lock + server.lockHolder(), server.isLocked() ? Tone::Transaction : Tone::Dim, 1, y);
    if (server.lastKill() >= 0) {
        const QStringList texts = killTexts(server, model, options.position);
        const qreal room = width - font.width(lock + processName(run, 98, false)) - em;
        const QString text = font.firstFitting(texts, Tone::Bad, room);
        scene.shapes << font.label(text, Tone::Bad, 1 + width - font.width(text, Tone::Bad), y);
        scene.shapes.last().toolTip = texts.constFirst();
    }
    return boxes + em * kStripTextPitch;
}

} // namespace retrylab

#include "export/webpage/pagetraffic.h"

#include "export/lecture/trafficcaption.h"
#include "narration/keymoments.h"
#include "narration/requeststatetext.h"
#include "narration/scoretext.h"
#include "support/i18n/contexts.h"
#include "support/i18n/duration.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

QString cssToneOf(VerdictTone tone)
{
    switch (tone) {
    case VerdictTone::Neutral: return u"neutral"_s;
    case VerdictTone::Good: return u"good"_s;
    case VerdictTone::Warning: return u"warn"_s;
    case VerdictTone::Bad: break;
    }
    return u"bad"_s;
}

QJsonArray gridCaptionsJson(const QList<TrafficSummary> &runs, JsonPool<QString> &texts)
{
    QJsonArray json;
    for (const TrafficCaption &caption : trafficCaptions(runs))
        json.append(texts(QStringList{caption.title, caption.settings, caption.result, caption.totals, cssToneOf(caption.tone)}));
    return json;
}

QJsonObject attemptTimesJson(const QList<TrafficSummary> &runs)
{
    qint64 lastMs = 1;
    const auto collect = [&lastMs](const QList<qint64> &times) {
        QJsonArray values;
        for (const qint64 ms : times) {
            lastMs = std::max(lastMs, ms);
            values.append(ms);
        }
        return values;
    };
    QJsonArray json;
    for (const TrafficSummary &run : runs)
        json.append(QJsonArray{collect(run.times.first), collect(run.times.retries)});
    return {{u"lastMs"_s, lastMs}, {u"end"_s, durationText(lastMs)}, {u"runs"_s, json}};
}

} // namespace

QJsonObject pageTraffic(const Recording &run, qsizetype askedAt, JsonPool<QString> &texts)
{
    QJsonObject looks;
    const auto encode = [&](const QList<RequestCell> &cells) {
        for (const RequestCell &cell : cells) {
            if (const QString code = encodeCells({cell}); !looks.contains(code))
                looks[code] = QJsonArray{cellSign(cell), cssClassOf(cell), texts(stateName(cell.state)),
                                         texts(legendName(cell.state))};
        }
        return encodeCells(cells);
    };
    constexpr qsizetype maxSamples = 4000; // Each one reads every request.
    const qsizetype stride = run.events.size() / maxSamples + 1;
    const QList<qsizetype> stops = keyMomentsOf(run.experiment, run.events) << askedAt << run.events.size();
    const bool isTraffic = run.experiment.isTraffic();
    QJsonArray frames;
    Moment now(run.experiment);
    TrafficSummary previous = summarizeTraffic(now);
    for (qsizetype count = 0; count <= run.events.size(); ++count) {
        if (count > 0)
            now.apply(run.events[count - 1]);
        if (count % stride != 0 && !stops.contains(count))
            continue;
        const TrafficSummary current = summarizeTraffic(now);
        if (count > 0 && current == previous)
            continue;
        QJsonObject changes;
        for (qsizetype i = 0; i < current.cells.size(); ++i) {
            if (i >= previous.cells.size() || current.cells[i] != previous.cells.at(i))
                changes[QString::number(i)] = encode({current.cells[i]});
        }
        const QList<TrafficSummary> shown = withBaseline(run.baseline, current);
        frames.append(QJsonArray{count, changes, texts(encode(legendCells(shown))),
                                 isTraffic ? gridCaptionsJson(shown, texts) : QJsonArray()});
        previous = current;
    }
    QJsonObject json{{u"frames"_s, frames}, {u"note"_s, texts(trafficGridNote())}};
    if (run.baseline)
        json[u"before"] = encode(run.baseline->cells);
    if (const auto runs = withBaseline(run.baseline, summarizeTraffic(now, run.events)); isTraffic && isAboutRetryTiming(runs))
        json[u"times"] = attemptTimesJson(runs);
    json[u"looks"] = looks;
    return json;
}

QString cssClassOf(const RequestCell &cell)
{
    return u"cell-"_s + (cell.state == RequestState::Duplicated ? u"duplicate"_s : cssToneOf(stateTone(cell.state)));
}

QString trafficGridNote()
{
    return TimelineText::tr("One cell per request.");
}

} // namespace retrylab

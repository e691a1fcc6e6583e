#include "pages/lab/state/playbackmodel.h"

#include <QFileInfo>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {
constexpr qsizetype kEventsBeforeCrash = 6;
constexpr int kReplayMs = 700, kReplaySlowMs = 1400; ///< Per event: long enough to read each headline.
} // namespace

PlaybackModel::PlaybackModel(const Timeline &live, QObject *parent) : QObject(parent), m_live(live)
{
    m_replay.setObjectName(QStringLiteral("replay"));
    m_replay.setInterval(kReplayMs);
    connect(&m_replay, &QTimer::timeout, this, &PlaybackModel::advanceReplay);
}

PageSubject PlaybackModel::subject() const
{
    return m_showsGrid ? PageSubject::Grid : isLive() ? PageSubject::LiveRun : PageSubject::Recording;
}

void PlaybackModel::setGridShown(bool shown)
{
    if (std::exchange(m_showsGrid, shown) != shown)
        refresh();
}

QString PlaybackModel::fileName(const QString &labFile) const
{
    const bool isTemporary = isOfRun() && timeline().experiment().fault.cutsPower();
    return isTemporary ? QString() : QFileInfo(isLive() ? labFile : m_recordedFile).fileName();
}

Recording PlaybackModel::recording(const QString &file) const
{
    return {timeline().experiment(), isLive() ? file : m_recordedFile, timeline().events() + m_unrevealed, baseline()};
}

Baseline PlaybackModel::baseline() const
{
    if (!timeline().experiment().isTraffic())
        return {};
    if (!isLive())
        return m_recordedBaseline;
    return m_stepBaseline.value_or(!m_isPair || m_isPair() ? m_liveBaseline : Baseline());
}

void PlaybackModel::setLiveBaseline(const Baseline &baseline, std::function<bool()> isPair)
{
    m_liveBaseline = baseline;
    m_isPair = std::move(isPair);
}

void PlaybackModel::chooseBaseline(const Baseline &baseline)
{
    if (isLive())
        setLiveBaseline(baseline, {});
    else
        m_recordedBaseline = baseline;
    m_stepBaseline.reset();
    refresh();
}

const Event *PlaybackModel::lastEvent() const
{
    return m_position > 0 ? &timeline().events()[m_position - 1] : nullptr;
}

void PlaybackModel::showLive()
{
    Q_EMIT aboutToShowLive();
    m_showsGrid = false;
    if (isLive())
        seek(m_live.events().size());
    else
        load(Source::Live, {}, 0);
}

void PlaybackModel::showSaved(const Recording &recording, bool fromStart, qsizetype revealed)
{
    load(Source::Saved, recording, fromStart ? revealed : recording.events.size());
}

void PlaybackModel::load(Source source, const Recording &recording, qsizetype revealed)
{
    m_source = source;
    m_recordedFile = recording.file;
    m_recordedBaseline = recording.baseline;
    m_recorded.start(recording.experiment);
    for (const Event &event : recording.events.mid(0, revealed))
        m_recorded.append(event);
    m_unrevealed = recording.events.mid(revealed);
    announceTimeline();
}

void PlaybackModel::reveal(const std::function<bool()> &isDone)
{
    do {
        m_recorded.append(m_unrevealed.takeFirst());
        m_position = m_recorded.events().size();
    } while (!isDone() && hasUnrevealed());
    sync();
}

void PlaybackModel::seek(qsizetype position)
{
    if (std::clamp<qsizetype>(position, 0, timeline().events().size()) != m_position)
        m_showsGrid = false;
    moveTo(position);
}

void PlaybackModel::moveTo(qsizetype position)
{
    const qsizetype count = timeline().events().size();
    position = std::clamp<qsizetype>(position, 0, count);
    m_position = position;
    m_isAtEnd = position == count;
    if (std::exchange(m_announcedSubject, subject()) != subject())
        Q_EMIT subjectChanged(subject());
    const Moment now = moment();
    Q_EMIT momentChanged(now, activeWorker(now));
}

void PlaybackModel::step(int by)
{
    const QList<qsizetype> stops = m_stops ? m_stops() : QList<qsizetype>();
    if (stops.isEmpty())
        return seek(m_position + by);
    if (by > 0)
        seek(stops.value(std::ranges::upper_bound(stops, m_position) - stops.begin(), timeline().events().size()));
    else
        seek(stops.value(std::ranges::lower_bound(stops, m_position) - stops.begin() - 1, 0));
}

int PlaybackModel::activeWorker(const Moment &now) const
{
    const QList<WorkerStatus> &workers = now.workers();
    const Event *last = lastEvent();
    const int client = m_selectedClient < 0 && !m_isAtEnd && last && last->worker < 0 ? last->client : m_selectedClient;
    int serving = -1;
    for (int i = 0; std::max(client, m_selectedRequest) >= 0 && i < workers.size(); ++i) {
        const bool isSelected = m_selectedRequest >= 0
                                    ? !workers[i].relay && now.assessment().indexOfWorker(i) == m_selectedRequest
                                    : workers[i].client == client;
        if (isSelected && (serving < 0 || workers[i].tryNo > workers[serving].tryNo))
            serving = i;
    }
    const bool followsKill = last && now.kill() && (last->kind == EventKind::FilesSeen || last->kind == EventKind::FileRead);
    return serving >= 0 ? serving : followsKill ? now.kill()->worker : last ? last->worker : -1;
}

void PlaybackModel::selectClient(int client)
{
    if (std::exchange(m_selectedClient, client) != client)
        refresh();
}

void PlaybackModel::selectRequest(int request)
{
    if (std::exchange(m_selectedRequest, request) != request)
        Q_EMIT requestSelected(request);
}

void PlaybackModel::liveRestarted()
{
    if (isLive())
        announceTimeline();
}

void PlaybackModel::announceTimeline()
{
    m_isAtEnd = true;
    m_showsGrid = false;
    m_selectedClient = m_selectedRequest = -1;
    m_replay.stop();
    Q_EMIT timelineReplaced();
    sync();
}

void PlaybackModel::sync()
{
    Q_EMIT eventsAdded();
    moveTo(m_isAtEnd ? timeline().events().size() : m_position);
}

qsizetype PlaybackModel::crashPosition() const
{
    const QList<Event> &events = timeline().events();
    const auto isKill = [](const Event &event) { return event.kind == EventKind::Killed; };
    const Assessment &run = timeline().latest().assessment();
    const auto isOfSelected = [&](const Event &event) {
        return isKill(event) && (m_selectedRequest >= 0 ? run.indexOfWorker(event.worker) == m_selectedRequest
                                                        : m_selectedClient >= 0 && event.client == m_selectedClient);
    };
    auto kill = std::find_if(events.crbegin(), events.crend(), isOfSelected);
    if (kill == events.crend())
        kill = std::find_if(events.crbegin(), events.crend(), isKill);
    return std::distance(kill, events.crend());
}

void PlaybackModel::replayCrash()
{
    m_replayPosition = std::max<qsizetype>(1, crashPosition() - kEventsBeforeCrash);
    seek(m_replayPosition);
    m_replay.start();
}

void PlaybackModel::advanceReplay()
{
    if (m_showsGrid || m_position != m_replayPosition || m_position >= crashPosition())
        m_replay.stop();
    else
        seek(++m_replayPosition);
}

void PlaybackModel::setPresenting(bool presenting)
{
    m_isPresenting = presenting;
    m_replay.setInterval(presenting ? kReplaySlowMs : kReplayMs);
}

} // namespace retrylab

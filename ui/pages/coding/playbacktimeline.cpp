#include "pages/coding/playbacktimeline.h"

#include "handlers/report/playback.h"
#include "views/timeline/scenepainter.h"
#include "views/timeline/sequencefit.h"
#include "widgets/theme.h"

#include <QHelpEvent>
#include <QPainter>
#include <QTextDocument>
#include <QToolTip>

#include <algorithm>
#include <array>

namespace retrylab {

namespace {

class PlaybackSequenceBuilder
{
public:
    PlaybackSequenceBuilder(const Playback &playback, StepDetail detail)
        : m_playback(playback), m_separator(detail == StepDetail::OneLine ? u' ' : u'\n'),
          m_isRace(std::ranges::count(playback.events, 1, &Playback::Event::process) > 0), m_database(m_isRace ? 3 : 2)
    {
    }

    Sequence build()
    {
        using Role = Sequence::Lane::Role;
        m_sequence.lanes.append({Role::Client, PlaybackTimeline::tr("client")});
        for (int process = 1; process < m_database; ++process)
            m_sequence.lanes.append(
                {Role::Worker, m_isRace ? PlaybackTimeline::tr("process %1").arg(process) : PlaybackTimeline::tr("process")});
        m_sequence.lanes.append({Role::Database, PlaybackTimeline::tr("database")});
        for (int i = 0; i < m_playback.events.size(); ++i)
            add(i);
        return m_sequence;
    }

private:
    using Kind = Playback::Event::Kind;
    using ItemKind = Sequence::Item::Kind;

    QString rowsText(int tables) const
    {
        const TableSnapshot &snapshot = m_playback.tables[tables];
        const qint64 jobs = snapshot.table(QStringLiteral("jobs")).rowCount;
        const qint64 records = snapshot.table(QStringLiteral("requests")).rowCount;
        return snapshot.isIntact ? PlaybackTimeline::tr("jobs %1, requests %2").arg(jobs).arg(records)
                                 : PlaybackTimeline::tr("corrupt");
    }

    void addStep(int index, Sequence::Item &item)
    {
        const Playback::Event &event = m_playback.events[index];
        if (event.source) {
            item.text.prepend(QString::number(event.source->line) + m_separator);
            m_sequence.stepLines = m_separator == u'\n' ? 2 : 1;
        }
        if (m_playback.changesTables(index)) {
            item.target = m_database;
            item.effect = {{}, item.tone, rowsText(event.tables), item.tone};
        }
        int &span = m_transactions[event.process];
        if (event.isInTransaction && (span < 0 || event.label == u"BEGIN")) {
            span = int(m_sequence.spans.size());
            m_sequence.spans.append({Sequence::Span::Kind::Transaction, item.lane, index});
        }
        if (event.isInTransaction)
            m_sequence.spans[span].last = index;
    }

    /// Each event becomes one item.
    void add(int index)
    {
        const Playback::Event &event = m_playback.events[index];
        const int lane = 1 + event.process;
        Sequence::Item item{ItemKind::Step, event.isWrong ? Tone::Bad : Tone::Plain, lane, -1, event.label, {index, index}};
        const auto set = [&](ItemKind kind, Tone tone, int from, int to = -1) {
            item = {kind, event.isWrong ? Tone::Bad : tone, from, to, item.text, item.source};
        };
        switch (event.kind) {
        case Kind::Statement:
        case Kind::Commit: addStep(index, item); break;
        case Kind::Request:
            set(ItemKind::Message, Tone::Plain, 0, lane);
            m_transactions[event.process] = -1;
            break;
        case Kind::Wait:
        case Kind::Pause: set(ItemKind::Wait, Tone::Warn, lane); break;
        case Kind::Error: set(ItemKind::Step, Tone::Warn, lane); break;
        case Kind::Reply: set(ItemKind::Message, Tone::Good, lane, 0); break;
        case Kind::NoReply: set(ItemKind::LostMessage, Tone::Warn, lane, 0); break;
        case Kind::Kill:
            item.text = PlaybackTimeline::tr("killed");
            set(ItemKind::Death, Tone::Bad, lane);
            break;
        case Kind::PowerCut: set(ItemKind::PowerCut, Tone::Bad, lane, m_database); break;
        case Kind::Time: set(ItemKind::TimeJump, Tone::Warn, 0); break;
        case Kind::State:
            item.text = rowsText(event.tables);
            set(ItemKind::State, Tone::Plain, m_database);
            break;
        }
        m_sequence.items << item;
    }

    const Playback &m_playback;
    QChar m_separator;
    bool m_isRace;
    int m_database;
    Sequence m_sequence;
    std::array<int, 2> m_transactions{-1, -1}; ///< The latest span of each process.
};

} // namespace

PlaybackTimeline::PlaybackTimeline() : m_font(font())
{
    setMinimumHeight(9 * fontMetrics().height());
}

void PlaybackTimeline::showPlayback(std::shared_ptr<const Playback> playback, int position)
{
    if (playback != m_playback || (m_scene && m_scene->followsPosition))
        m_scene.reset();
    m_playback = std::move(playback);
    m_position = position;
    update();
}

const Scene &PlaybackTimeline::scene()
{
    if (m_scene)
        return *m_scene;
    const auto build = [this](StepDetail detail) { return QList{PlaybackSequenceBuilder(*m_playback, detail).build()}; };
    const SceneOptions options{.size = size(), .position = m_position, .maxScale = 1.15, .minScale = 0.72};
    const QList<SequenceLayout> layouts = m_playback ? fitSequences(build, m_font, options) : QList<SequenceLayout>();
    return m_scene.emplace(layouts.isEmpty() ? Scene() : layouts.constFirst().scene);
}

QPointF PlaybackTimeline::origin()
{
    return {0, std::max(0.0, (height() - scene().pixelSize().height()) / 2)};
}

void PlaybackTimeline::paintEvent(QPaintEvent *)
{
    if (!m_playback)
        return;
    QPainter painter(this);
    painter.translate(origin());
    paintScene(painter, scene(), m_font, colorsOf(palette()),
               {.position = m_position < m_playback->events.size() ? m_position : SceneState::end});
}

void PlaybackTimeline::mousePressEvent(QMouseEvent *event)
{
    if (const int picked = scene().eventNear(event->position() - origin()); picked >= 0)
        Q_EMIT positionPicked(picked + 1);
}

bool PlaybackTimeline::event(QEvent *event)
{
    if (event->type() == QEvent::ToolTip) {
        const auto *help = static_cast<QHelpEvent *>(event);
        const SceneShape *shape = scene().shapeAt(help->pos() - origin());
        const int pointed = shape ? shape->source.pick : -1;
        QToolTip::showText(help->globalPos(),
                           pointed < 0 ? QString() : Qt::convertFromPlainText(m_playback->events[pointed].detail), this);
        return true;
    }
    if (event->type() == QEvent::FontChange)
        m_font = SceneFont(font());
    if (event->type() == QEvent::FontChange || event->type() == QEvent::Resize || event->type() == QEvent::LanguageChange)
        m_scene.reset();
    return QWidget::event(event);
}

} // namespace retrylab

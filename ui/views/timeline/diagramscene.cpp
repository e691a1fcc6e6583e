#include "views/timeline/diagramscene.h"

#include "support/i18n/contexts.h"
#include "views/timeline/diagrammessages.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

// In lines of text.
constexpr qreal kDiagramWidth = 35, kServerHeading = 1.45, kSlimRow = 1.45, kServiceRow = 2.1, kDiagramGap = 0.25;
constexpr qreal kUsualClient = 2.55, kUsualWorker = 3.6, kUsualRelay = 2.55, kLeastFile = 3.6, kTallestBox = 7,
                kUsualHeight = 8.6;

constexpr int kMaxClientsWithButtons = 3;

// Shares of the width.
constexpr qreal kClientsEnd = 0.225, kServerStart = 0.455;

using ProcessState = DiagramProcess::State;

QString joinedParts(QStringList parts, QStringView separator = u", ")
{
    parts.removeAll(QString());
    return parts.join(separator);
}

bool hasFooter(const SystemDiagram &diagram)
{
    return diagram.clients.size() > 1 || !diagram.otherWorkers.isEmpty();
}

/// In lines of text, with boxes of their usual height or with the lowest ones.
qreal heightInLines(const SystemDiagram &diagram, bool isUsual)
{
    const auto rows = [isUsual](qsizetype count, qreal usual) { return qreal(count) * (isUsual ? usual : kSlimRow); };
    const qreal clients = rows(diagram.clients.size(), kUsualClient) + (diagram.otherClients > 0 ? kSlimRow : 0);
    const qreal storage = kLeastFile + (diagram.relays.isEmpty() ? 0 : 1 + rows(diagram.relays.size(), kUsualRelay));
    const qreal server = kServerHeading + std::max(rows(diagram.workers.size(), kUsualWorker), storage) +
                         (hasFooter(diagram) ? kSlimRow : 0) + kDiagramGap;
    const qreal services = diagram.services.isEmpty() ? 0 : kServiceRow;
    return std::max({clients, server, isUsual ? kUsualHeight : 0}) + services;
}

Tone clientTone(const DiagramClient &client)
{
    switch (client.state) {
    case DiagramClient::State::Idle:
    case DiagramClient::State::Waiting: return Tone::Plain;
    case DiagramClient::State::Answered: return client.hasResult ? Tone::Good : Tone::Warn;
    case DiagramClient::State::BackingOff:
    case DiagramClient::State::GaveUp: break;
    }
    return Tone::Warn;
}

Tone processTone(const DiagramProcess &process)
{
    switch (process.state) {
    case ProcessState::NotStarted:
    case ProcessState::Idle: return Tone::Dim;
    case ProcessState::Blocked: return Tone::Warn;
    case ProcessState::Dead: return Tone::Bad;
    case ProcessState::Working: break;
    }
    return process.holdsLock ? Tone::Transaction : Tone::Plain;
}

QString pidText(const DiagramProcess &process)
{
    return process.pid > 0 ? u"PID %1"_s.arg(process.pid) : QString();
}

/// From the longest to the shortest.
QStringList titlesOf(const DiagramProcess &process)
{
    if (process.name.isEmpty())
        return {};
    QStringList titles{joinedParts({process.name, process.request, pidText(process)}, u" · "),
                       joinedParts({process.name, process.request}, u" · "), process.name};
    if (process.worker >= 0)
        titles << QString::number(process.worker + 1);
    return titles;
}

QString describeProcess(const DiagramProcess &process)
{
    QStringList parts{process.request, process.status, process.result};
    if (process.holdsLock)
        parts << TimelineText::tr("holds the lock");
    for (const DiagramRow row : process.uncommitted)
        parts << TimelineText::tr("%1: %2").arg(rowName(row), TimelineText::tr("not committed"));
    for (const DiagramRow row : process.rolledBack)
        parts << TimelineText::tr("%1: %2").arg(rowName(row), TimelineText::tr("rolled back"));
    if (!process.nextStep.isEmpty())
        parts << TimelineText::tr("next: %1").arg(process.nextStep);
    parts << pidText(process);
    return joinedParts(parts);
}

class DiagramLayout
{
public:
    DiagramLayout(const SystemDiagram &diagram, DiagramCanvas &canvas, const DiagramOptions &options)
        : m_diagram(diagram), m_canvas(canvas), m_options(options), m_em(canvas.font().em()), m_gap(m_em * kDiagramGap),
          m_area(QRectF(QPointF(), canvas.size()).adjusted(1, 1, -1, -1))
    {
    }

    void addAll()
    {
        QRectF server = m_area.adjusted(m_area.width() * kServerStart, 0, 0, 0);
        const QRectF services = takeBottom(server, m_diagram.services.isEmpty() ? 0 : kServiceRow);
        QRectF inside = addServerFrame(server);
        if (hasFooter(m_diagram))
            addFooter(takeBottom(inside, kSlimRow));
        if (!m_diagram.isCovered)
            addServerParts(inside, services);
        addClients(inside, server);
        addCommittedRows();
    }

private:
    QRectF takeBottom(QRectF &area, qreal lines) const
    {
        area.setBottom(area.bottom() - m_em * lines);
        return {area.left(), area.bottom(), area.width(), m_em * lines};
    }

    /// The place of one of `count` boxes that share a column.
    QRectF boxIn(const QRectF &column, qsizetype index, qsizetype count) const
    {
        const qreal pitch = std::min((column.height() + m_gap) / qreal(count), m_em * kTallestBox);
        const qreal top = column.center().y() - (pitch * qreal(count) - m_gap) / 2;
        return {column.left(), top + pitch * qreal(index), column.width(), pitch - m_gap};
    }

    void addControl(DiagramAction::Kind kind, const QString &text, const QString &name, QRectF &line)
    {
        const DiagramAction action{kind, name};
        const qreal right = line.right();
        if (m_options.showsControls)
            m_canvas.addButton({kind, text}, line);
        m_canvas.addTarget({QRectF(QPointF(line.right(), line.top()), QPointF(right, line.bottom())), name, {}, {action}, 0});
    }

    /// Returns the room inside it.
    QRectF addServerFrame(const QRectF &frame)
    {
        const bool isCovered = m_diagram.isCovered, isOff = m_diagram.isPowerOff;
        m_canvas.add(
            {.kind = SceneShape::Kind::Frame, .tone = isOff ? Tone::Bad : Tone::Faint, .rect = frame, .isDashed = isOff});
        QRectF heading(frame.left() + 2 * m_gap, frame.top(), frame.width() - 3 * m_gap, m_em * kServerHeading);
        if (m_options.canFold)
            addControl(DiagramAction::Kind::Fold, u"▴"_s, TimelineText::tr("Fold the diagram"), heading);
        if (m_options.offers.canCover && isCovered)
            addControl(DiagramAction::Kind::Cover, TimelineText::tr("Uncover"), TimelineText::tr("Uncover the server (Ctrl+H)"),
                       heading);
        else if (m_options.offers.canCover)
            addControl(DiagramAction::Kind::Cover, TimelineText::tr("Cover"), TimelineText::tr("Cover the server (Ctrl+H)"),
                       heading);
        const QString title = isOff ? u"✕ "_s + TimelineText::tr("the server lost power") : TimelineText::tr("server");
        m_canvas.addText({title, isOff ? Tone::Bad : Tone::Dim}, heading);
        const qreal gutter = m_em * (m_diagram.clients.size() > 2 ? 1.8 : 0.6);
        const QRectF inside = frame.adjusted(gutter, heading.height(), -1.5 * m_gap, -m_gap);
        if (isCovered)
            m_canvas.addText({u"?"_s, Tone::Dim, true, 4}, inside, Qt::AlignHCenter);
        return inside;
    }

    void addFooter(QRectF line)
    {
        line.adjust(0, m_gap, 0, 0);
        if (!m_diagram.otherWorkers.isEmpty()) {
            QList<DiagramAction> actions;
            for (const DiagramProcess &process : m_diagram.otherWorkers) {
                for (DiagramAction action : actionsOf(process, m_options.offers)) {
                    action.text = TimelineText::tr("%1: %2").arg(process.name, action.text);
                    actions << action;
                }
            }
            const QRectF box(line.topLeft(), QSizeF(line.width() * 0.3, line.height()));
            addOthers(box, m_diagram.otherWorkers.size(), actions, -1);
            line.setLeft(box.right() + m_gap);
        }
        if (m_diagram.replaced)
            addProcess(*m_diagram.replaced, line);
    }

    void addOthers(const QRectF &box, qsizetype count, const QList<DiagramAction> &actions, int clickedAction)
    {
        const QString text = TimelineText::tr("%1 more").arg(count);
        const bool isLink = m_options.showsControls && !actions.isEmpty();
        m_canvas.addTarget({box, text, {}, actions, clickedAction});
        m_canvas.addText({text, isLink ? Tone::Transaction : Tone::Dim}, box.adjusted(m_gap, 0, 0, 0));
    }

    void addServerParts(const QRectF &inside, const QRectF &services)
    {
        const bool hasRelays = !m_diagram.relays.isEmpty(), isIntroduction = !m_diagram.file.note.isEmpty();
        const qreal workerShare = hasRelays || isIntroduction ? 0.48 : 0.6;
        const QRectF workers(inside.topLeft(), QSizeF(inside.width() * workerShare, inside.height()));
        QRectF storage = inside.adjusted(workers.width() + m_em, 0, 0, 0);
        const qreal relayRoom = storage.height() / m_em - kLeastFile - 2 * kDiagramGap;
        const QRectF relays = takeBottom(storage, std::min(relayRoom, qreal(m_diagram.relays.size()) * kUsualWorker));
        if (hasRelays)
            takeBottom(storage, 2 * kDiagramGap);
        m_file = boxIn(storage, 0, 1);
        addFile();
        for (qsizetype i = 0; i < m_diagram.workers.size(); ++i) {
            const DiagramProcess &worker = m_diagram.workers[i];
            const QRectF box = boxIn(workers, i, m_diagram.workers.size());
            m_boxes.insert(worker.worker, box);
            addProcess(worker, box);
            addAccess(worker, box);
        }
        for (qsizetype i = 0; i < m_diagram.relays.size(); ++i) {
            const QRectF box = boxIn(relays, i, m_diagram.relays.size());
            m_boxes.insert(m_diagram.relays[i].worker, box);
            addProcess(m_diagram.relays[i], box);
        }
        m_boxes.remove(-1); // Places where nothing has started.
        if (hasRelays)
            addLine({m_file.center().x(), m_file.bottom(), m_file.center().x(), relays.top()}, Tone::Dim);
        addServices(services);
    }

    SceneShape &addLine(const QLineF &line, Tone tone, SceneShape::Kind kind = SceneShape::Kind::Line)
    {
        return m_canvas.add({.kind = kind, .tone = tone, .line = line});
    }

    void addProcess(const DiagramProcess &process, const QRectF &box)
    {
        const QList<DiagramAction> actions = actionsOf(process, m_options.offers);
        const bool canStep = !actions.isEmpty() && actions[0].is(Choice::Kind::Step);
        const bool killsOnClick = !actions.isEmpty() && actions[0].is(Choice::Kind::Kill) && !m_options.offers.isStepping;
        m_canvas.addTarget({box, process.name, describeProcess(process), actions, canStep || killsOnClick ? 0 : -1});

        DiagramCard card{.rect = box,
                         .tone = processTone(process),
                         .titles = titlesOf(process),
                         .status = process.status,
                         .note = process.result,
                         .rows = process.uncommitted.isEmpty() ? process.rolledBack : process.uncommitted,
                         .areRowsStruck = process.uncommitted.isEmpty(),
                         .hasPadlock = process.holdsLock};
        if (canStep && m_options.showsControls && !process.nextStep.isEmpty()) {
            card.note = process.state == ProcessState::Blocked ? QString() : joinedParts({process.status, process.result}, u": ");
            const QString next = TimelineText::tr("next: %1").arg(process.nextStep);
            const bool isNarrow = m_canvas.font().width(next, Tone::Bad) * 0.8 > box.width() - m_em;
            card.status = isNarrow ? u"▸ "_s + process.nextStep : next;
        }
        if (m_options.showsControls) {
            card.buttons = actions;
            card.buttons.removeIf([](const DiagramAction &action) { return action.is(Choice::Kind::Lock); });
        }
        m_canvas.addCard(card);
    }

    /// A thick arrow for the write lock, and a dashed line for a wait.
    void addAccess(const DiagramProcess &worker, const QRectF &box)
    {
        const qreal y = box.center().y(), inset = std::min(m_em, m_file.height() / 2);
        const QLineF line(box.right(), y, m_file.left(), std::clamp(y, m_file.top() + inset, m_file.bottom() - inset));
        if (worker.holdsLock)
            addLine(line, Tone::Transaction, SceneShape::Kind::Arrow).lineWidth = 3;
        else if (worker.state == ProcessState::Blocked)
            addLine(line, Tone::Warn).isDashed = true;
        else if (worker.state == ProcessState::Working)
            addLine(line, Tone::Dim, SceneShape::Kind::Arrow);
    }

    void addFile()
    {
        const DiagramFile &file = m_diagram.file;
        m_canvas.addTarget({m_file, file.name, joinedParts(file.lines + QStringList{file.note})});
        m_canvas.add({.kind = SceneShape::Kind::Cylinder, .rect = m_file});
        QRectF area = m_file.adjusted(m_gap, m_em * SceneShape::cylinderLid, -m_gap, -m_gap);
        if (!file.note.isEmpty()) {
            m_canvas.addText({file.lines[0], Tone::Plain, true, 1.35}, QRectF(area.topLeft(), QSizeF(area.width(), 1.4 * m_em)),
                             Qt::AlignHCenter);
            return m_canvas.addWrappedText({file.note, Tone::Plain, false, 0.9}, area.adjusted(0, 1.4 * m_em, 0, 0),
                                           Qt::AlignHCenter);
        }
        QList<DiagramText> texts;
        if (area.height() >= qreal(file.lines.size() + 1) * m_em * 0.9)
            texts.append({file.name, Tone::Dim, false, 0.9});
        for (const QString &line : file.lines)
            texts.append({line, Tone::Plain, true, 1.2});
        const qreal pitch = std::min(area.height() / qreal(texts.size()), m_em * 1.3);
        QRectF line(area.left(), area.center().y() - pitch * qreal(texts.size()) / 2, area.width(), pitch);
        for (const DiagramText &text : std::as_const(texts)) {
            m_canvas.addText(text, line, Qt::AlignHCenter);
            line.translate(0, pitch);
        }
    }

    /// They stand outside the server. A call leaves it below its caller.
    void addServices(const QRectF &row)
    {
        const qreal pitch = (row.width() + m_gap) / qreal(std::max<qsizetype>(1, m_diagram.services.size()));
        QRectF box(row.left(), row.bottom() - m_em * kSlimRow, pitch - m_gap, m_em * kSlimRow);
        for (const DiagramService &service : m_diagram.services) {
            const Tone usual = service.caller >= 0 ? Tone::Transaction : Tone::Plain;
            const QString status = joinedParts({service.status, service.note}, u" · ");
            m_canvas.addTarget({box, service.name, status});
            m_canvas.addCard({box, service.isDown ? Tone::Bad : usual, {service.name}, status});
            if (service.caller >= 0) {
                const QPointF exit(m_boxes.value(service.caller).center().x(), row.top());
                addLine({exit, QPointF(std::clamp(exit.x(), box.left() + m_em, box.right() - m_em), box.top())},
                        Tone::Transaction, SceneShape::Kind::Arrow);
            }
            box.translate(pitch, 0);
        }
    }

    /// One or two clients are level with their workers.
    void addClients(const QRectF &inside, const QRectF &server)
    {
        const qsizetype count = m_diagram.clients.size();
        const MessageLanes lanes{server.left(), m_boxes, count == 1, count > 2};
        const QRectF level = lanes.isCrowded ? server : inside; // No arrow may end on a service, which is below.
        QRectF column(m_area.left(), level.top(), m_area.width() * kClientsEnd, level.height());
        if (m_diagram.otherClients > 0) {
            const int last = m_diagram.clients.constLast().number, total = int(count) + m_diagram.otherClients;
            const Choice next{Choice::Kind::Client, last + 1 < total ? last + 1 : int(count) - 1};
            addOthers(takeBottom(column, kSlimRow - kDiagramGap), m_diagram.otherClients,
                      {{DiagramAction::Kind::Select, TimelineText::tr("Show the next client"), next}}, 0);
        }
        for (qsizetype i = 0; i < count; ++i)
            addClient(m_diagram.clients[i], boxIn(column, i, count));
        for (qsizetype i = 0; i < count; ++i)
            addMessages(m_canvas, m_diagram.clients[i], boxIn(column, i, count), lanes, m_options);
    }

    void addClient(const DiagramClient &client, const QRectF &box)
    {
        const bool hasOthers = m_diagram.clients.size() > 1;
        DiagramCard card{.rect = box,
                         .tone = clientTone(client),
                         .status = client.status,
                         .note = client.note,
                         .isSelected = hasOthers && client.number == m_options.selectedClient,
                         .isLink = hasOthers && m_options.showsControls};
        const bool isOfRun = !client.name.isEmpty();
        if (isOfRun)
            card.titles << client.name;
        if (hasOthers)
            card.titles << QString::number(client.number + 1);
        const QList<DiagramAction> actions = isOfRun ? actionsOf(client, m_options.offers) : QList<DiagramAction>();
        if (m_options.showsControls && m_options.offers.isStepping && m_diagram.clients.size() <= kMaxClientsWithButtons)
            card.buttons = actions.mid(1);
        m_canvas.addTarget({box, client.name, joinedParts({client.status, client.note}), actions, 0});
        m_canvas.addCard(card);
    }

    /// The rows that the file has gained move into it from their writer.
    void addCommittedRows()
    {
        const DiagramFile &file = m_diagram.file;
        if (!m_options.before || m_options.progress >= 1 || file.writer < 0 || !m_boxes.contains(file.writer))
            return;
        const DiagramFile &before = m_options.before->file;
        const QRectF writer = m_boxes[file.writer];
        const QLineF way(QPointF(writer.center().x(), writer.bottom() - m_em), m_file.center());
        QPointF place = way.pointAt(m_options.progress);
        for (const auto &[row, isNew] : {std::pair(DiagramRow::Job, file.counts.jobs > before.counts.jobs),
                                         std::pair(DiagramRow::Record, file.counts.records > before.counts.records),
                                         std::pair(DiagramRow::Message, file.messages > before.messages)}) {
            if (!isNew)
                continue;
            m_canvas.add(m_canvas.chip(row, place));
            place.ry() -= m_em;
        }
    }

    const SystemDiagram &m_diagram;
    DiagramCanvas &m_canvas;
    const DiagramOptions &m_options;
    qreal m_em, m_gap;
    QRectF m_area, m_file;
    QMap<int, QRectF> m_boxes; ///< Of the processes, by their numbers.
};

} // namespace

DiagramScene layOutDiagram(const SystemDiagram &diagram, const SceneFont &font, const DiagramOptions &options)
{
    const qreal em = font.em(), usualHeight = heightInLines(diagram, true) * em;
    QSizeF size = options.size;
    const qreal forWidth = size.width() / (kDiagramWidth * em);
    if (size.height() <= 0)
        size.setHeight(usualHeight * std::clamp(forWidth, options.minScale, options.maxScale));
    const qreal wanted = std::clamp(std::min(forWidth, size.height() / usualHeight), options.minScale, options.maxScale);
    DiagramCanvas canvas(font, size, std::min(wanted, size.height() / (heightInLines(diagram, false) * em)));
    DiagramLayout(diagram, canvas, options).addAll();
    return canvas.result();
}

} // namespace retrylab

#include "diagram/systemdiagram.h"

#include "diagram/clientdiagram.h"
#include "diagram/serverdiagram.h"
#include "support/i18n/contexts.h"

namespace retrylab {

bool DiagramMessage::isSameAs(const DiagramMessage &other) const
{
    return isReply == other.isReply && client == other.client && tryNo == other.tryNo && rid == other.rid;
}

SystemDiagram SystemDiagram::covered() const
{
    SystemDiagram outside{.position = position,
                          .clients = clients,
                          .otherClients = otherClients,
                          .isCovered = true,
                          .clientSummary = clientSummary};
    for (DiagramClient &client : outside.clients) {
        client.messages = messagesKnownTo(client);
        if (client.state == DiagramClient::State::BackingOff) // The class is still to decide on the retry.
            client.note.clear();
    }
    return outside;
}

SystemDiagram diagramOf(const DiagramSource &source)
{
    SystemDiagram diagram{.position = qsizetype(source.events.size())};
    addClients(diagram, source);
    addServer(diagram, source);
    return diagram;
}

SystemDiagram introductoryDiagram()
{
    const DiagramMessage request{.state = DiagramMessage::State::Arrived, .text = TimelineText::tr("request"), .worker = 0};
    DiagramMessage reply = request;
    reply.isReply = true;
    reply.text = TimelineText::tr("reply");
    const DiagramClient client{.status = TimelineText::tr("client"),
                               .note = TimelineText::tr("Sends a request, and retries it if no reply arrives."),
                               .messages = {request, reply}};
    const DiagramProcess worker{.worker = 0,
                                .state = DiagramProcess::State::Working,
                                .status = TimelineText::tr("worker"),
                                .result = TimelineText::tr("A real server process. It can be killed at any step.")};
    const DiagramFile file{.lines = {TimelineText::tr("database")},
                           .note = TimelineText::tr("A real SQLite file. Committed rows outlive the worker.")};
    return {.clients = {client}, .workers = {worker}, .file = file};
}

QString rowName(DiagramRow row)
{
    switch (row) {
    case DiagramRow::Job: return TimelineText::tr("job");
    case DiagramRow::Record: return TimelineText::tr("record");
    case DiagramRow::Message: break;
    }
    return TimelineText::tr("message");
}

} // namespace retrylab

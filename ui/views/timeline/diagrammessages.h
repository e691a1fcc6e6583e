#pragma once

#include "views/timeline/diagramscene.h"

#include <QMap>

namespace retrylab {

/// Where the messages of the clients run.
struct MessageLanes
{
    qreal serverEdge = 0;
    QMap<int, QRectF> workers = {}; ///< The boxes, by the workers' numbers.
    bool hasOneClient = true;
    bool isCrowded = false; ///< Each client shows one message.
};

/// Adds the messages between a client's box and the server.
void addMessages(DiagramCanvas &canvas, const DiagramClient &client, const QRectF &box, const MessageLanes &lanes,
                 const DiagramOptions &options);

} // namespace retrylab

#pragma once

#include "model/history/moment.h"

#include <QCoreApplication>
#include <QStringList>

#include <span>

namespace retrylab {

/// The text for one turn of an interleaving: a scheduling choice and the events that it caused.
struct TurnDescription
{
    enum class Tone { Plain, Good, Warn, Bad };

    QString what;   ///< For example "INSERT jobs".
    QString result; ///< For example "job 1".
    Tone tone = Tone::Plain;
    QStringList details; ///< One sentence per event.

    /// `before` is the state before the turn, and `events` are those that it caused.
    static TurnDescription of(const Choice &choice, const Moment &before, std::span<const Event> events,
                              const Experiment &experiment);

    Q_DECLARE_TR_FUNCTIONS(retrylab::TurnDescription)

private:
    /// A turn of a client or of one of its messages. %1 stands for its number.
    /// Empty unless the last event has repeated an effect or overwritten a newer value.
    static QString harmDoneBy(const Moment &now);
    static QString clientTurn(const Choice &choice, bool timesOut);
    static QString queueTurn(const Choice &choice, bool timesOut);
};

} // namespace retrylab

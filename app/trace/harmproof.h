#pragma once

#include "model/history/moment.h"

namespace retrylab {

/// An event that shows part of a request's harm.
struct HarmProof
{
    int event = 0; ///< -1 if no single event shows it, but only what is stored in the end.
    QString words;
    qsizetype provenAt = 0;   ///< The position at which the harm is complete.
    bool isSafeguard = false; ///< It shows what prevented a harm instead.
};

/// The events that prove the tested causes of a request's harms, or else those at which the harms appear. Only what can no longer
/// be undone counts while the run is under way, so that nothing predicts its result. A finished request without harm gets its
/// safeguards instead. `now` is the state after some of `events`.
QList<HarmProof> harmProofs(const QList<Event> &events, const Moment &now, int request);

} // namespace retrylab

#pragma once

#include "model/history/requesthistory.h"

// The rules that say why an effect or a record is missing.
namespace retrylab {

/// Whether these steps leave out the effect even without a fault.
bool alwaysSkips(const QList<Step> &steps, Counted effect);
/// Why a lost or half-done request is incomplete: one cause and its alternatives. Empty if no fault has hit the request and an
/// attempt may still complete it.
QList<Cause> diagnoseIncomplete(const RequestHistory &history, const Evidence &evidence, bool isServiceDown);

} // namespace retrylab

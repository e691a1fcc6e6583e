#pragma once

#include <QByteArray>
#include <QJsonObject>

namespace retrylab {

/// The saved layout of the lab page in its current form, whichever release stored it. Empty if there is none, or it is damaged.
QJsonObject upgradedLabLayout(const QByteArray &stored);

} // namespace retrylab

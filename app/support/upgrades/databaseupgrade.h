#pragma once

#include <QStringList>

// The statements that bring a database of any earlier version to the current one, with all its rows. Run them in one transaction.
namespace retrylab {

QStringList labFileUpgrade(bool hasRecordKey);
QStringList servicesFileUpgrade();

} // namespace retrylab

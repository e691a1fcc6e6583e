#pragma once

#include <QObject>
#include <QStringList>

namespace retrylab {

/// Like QTest::qExec(), but a Qt warning fails the current test unless it was declared with QTest::ignoreMessage().
int execFailingOnWarnings(QObject &suite, const QStringList &arguments);

} // namespace retrylab

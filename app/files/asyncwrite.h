#pragma once

#include "base/error.h"

#include <QByteArray>

#include <functional>

class QObject;

namespace retrylab {

/// Does something with files in another thread, for the window. What it returns is called in the context's thread, unless the
/// context is gone.
void doBehind(QObject &context, std::function<std::function<void()>()> work);

/// writeWhole() in another thread, for the window. done is called in the context's thread, unless the context is gone.
void writeBehind(QObject &context, const QString &path, const QByteArray &data, std::function<void(const Result<> &)> done);

} // namespace retrylab

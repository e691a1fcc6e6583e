#pragma once

#include "support/base/error.h"

#include <QStringList>

namespace retrylab {

/// The error's text, without the parts that may quote the user's answers, code or data.
QString shareableText(const Error &error);

/// Adds the error to recentErrors(), and returns its full text for display. A repeated error is listed once. Thread-safe.
QString recordError(const Error &error);

/// The time and shareableText() of the last 20 errors, oldest first.
QStringList recentErrors();

} // namespace retrylab

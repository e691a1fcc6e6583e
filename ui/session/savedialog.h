#pragma once

#include <QString>

class QWidget;

namespace retrylab {

/// Asks where to save a file. A name with no extension, or with that of another format, gets the extension of `suggestion`. The
/// user has confirmed replacing the file that the result names. Empty if the user cancels.
QString askForSavePath(QWidget *parent, const QString &title, const QString &suggestion, const QString &filter);

} // namespace retrylab

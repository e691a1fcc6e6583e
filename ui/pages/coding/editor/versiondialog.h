#pragma once

#include "handlers/stages/versionstore.h"

#include <QDialog>

namespace retrylab {

/// Lists the earlier versions of a source file, with a preview. It deletes itself when it is closed.
class VersionDialog : public QDialog
{
    Q_OBJECT
public:
    /// A non-empty `starter` is offered as the oldest version.
    VersionDialog(const QList<SourceVersion> &versions, const QString &starter, bool isPython, QWidget *parent);

Q_SIGNALS:
    void restoreRequested(const QString &text);
};

} // namespace retrylab

#pragma once

#include "pages/coding/editor/sourcesync.h"
#include "window/recovery/unsavedcode.h"

#include <QObject>
#include <QPointer>

#include <functional>

namespace retrylab {

/// The source files that are being edited in a window.
class OpenSources : public QObject
{
    Q_OBJECT
public:
    void addEditorsIn(const QObject &page);

    QList<SourceSync::Edits> unsavedEdits() const;
    /// The edits whose save has failed. The others are about to be saved.
    QList<UnsavedCode> failedCode() const;
    /// Tries to save every edit. If there is none, it calls `done` at once.
    void save(const std::function<void()> &done) { saveFrom(0, done); }

Q_SIGNALS:
    void failedCodeChanged();

private:
    void saveFrom(qsizetype index, const std::function<void()> &done);

    QList<QPointer<SourceSync>> m_files;
    QList<UnsavedCode> m_reported;
};

} // namespace retrylab

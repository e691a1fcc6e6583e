#pragma once

#include "pages/coding/sourcepane.h"

namespace retrylab {

/// The editor for the student's file of one assignment, which begins as the starter or as code from stored progress.
class CoursePane : public SourcePane
{
public:
    using SourcePane::SourcePane;

    /// Opens the file, and creates it if necessary. Does nothing the second time.
    /// Returns false if it was already open.
    bool load();

    /// The code replaces a starter that was never edited or tested. Otherwise it becomes a version.
    void offerCode(const QString &code);

protected:
    void changeEvent(QEvent *event) override;

private:
    void adopt(const QString &code, const QList<SourceVersion> &versions);

    QString m_offered;
    QString m_starter; ///< In the language before a change.
};

} // namespace retrylab

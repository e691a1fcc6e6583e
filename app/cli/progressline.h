#pragma once

#include <QString>
#include <QTimer>

namespace retrylab {

/// One line on standard error that tells how far a search is, and goes when this object does. Where that is no terminal,
/// nothing is written.
class ProgressLine
{
public:
    ProgressLine();
    ~ProgressLine();
    /// open: known and not yet tried; more may be found. part: of so many parts, when there are several.
    void show(int runs, int open, int part = 0, int parts = 0);
    /// For the table of journal modes and synchronous levels.
    void showSettings(int done, int total);
    /// For work that does not report its progress: counts seconds while an event loop runs.
    void showElapsedTime();
    void write(const QString &text);
    void clear();

private:
    QTimer m_clock;
    bool m_isTerminal;
    int m_width = 0; ///< Of what stands there.
};

} // namespace retrylab

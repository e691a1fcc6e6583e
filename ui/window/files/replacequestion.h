#pragma once

#include <QMessageBox>
#include <QStringList>

namespace retrylab {

/// Asks before an export replaces files whose names it derived, or joins the figures of another export.
/// Deletes itself when it is closed.
class ReplaceQuestion : public QMessageBox
{
    Q_OBJECT
public:
    /// All the paths are in one folder, and there is at least one.
    ReplaceQuestion(const QStringList &replaced, const QStringList &stale, QWidget *parent);

    bool isConfirmed() const;
    bool removesStaleFigures() const;
};

} // namespace retrylab

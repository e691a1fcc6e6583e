#pragma once

#include "support/base/error.h"
#include "widgets/banner.h"

#include <QList>

#include <optional>

class QLabel;
class QProgressBar;
class QPushButton;
class QScrollArea;
class QTimer;
class QToolButton;

namespace retrylab {

/// Shows every current error, and the latest hint, above the page. They stay until the user closes the bar or does something
/// else. The error of background work (FailedWork) stays until the bar is closed or the work restarts.
class MessageBar : public Banner
{
    Q_OBJECT
public:
    explicit MessageBar(QWidget *parent = nullptr);

    /// Replaces the hint, but no other error.
    void show(const Error &error);
    /// For a loss or a risk that is reported only once. clear() does not remove it.
    void showUntilClosed(const Error &error);
    /// Replaces the previous hint, and the errors from before the user's last input. A change of language removes it.
    void hint(const QString &text);
    /// A hint that no action of the user has caused, and that therefore replaces no error.
    void notify(const QString &text);
    /// Shows work under way, with a button to cancel it. Unlike a hint, it stays while the user does something else.
    void setActivity(const QString &text);
    /// How far that work has come. Screen readers do not announce it.
    void setProgress(const QString &text);
    void clear();
    void clearHint();
    /// For a bar that covers part of the page: a hint then disappears after some seconds.
    void setHintsExpire(bool expire) { m_hintsExpire = expire; }

Q_SIGNALS:
    void cancelClicked();

protected:
    void changeEvent(QEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void retranslate();
    void refresh();
    std::optional<Error> backgroundError() const;

    QList<Error> m_lasting, m_errors;
    qsizetype m_seenErrors = 0; ///< So many at the start of m_errors.
    QString m_hint, m_activity;
    QLabel *m_text;
    QScrollArea *m_area;
    QPushButton *m_retry;
    QWidget *m_activityRow;
    QLabel *m_progress;
    QProgressBar *m_busy;
    QPushButton *m_cancel;
    QToolButton *m_close;
    QTimer *m_hintTimer;
    bool m_hintsExpire = false;
    bool m_showsBackgroundError = true;
};

} // namespace retrylab

#pragma once

#include "widgets/actions.h"
#include "window/recovery/unsavedwork.h"

#include <QObject>
#include <QStringList>

#include <functional>
#include <memory>

class QLockFile;
class QMenu;

namespace retrylab {

/// Offers the recovery copies of windows that ended without quitting, and opens copies that were saved elsewhere.
class RecoveryOffer : public QObject
{
    Q_OBJECT
public:
    /// Puts the work into the window, unless the user cancels. Then reports whether the window's own copy holds it.
    using Restore = std::function<void(const RecoveryFolder &folder, const std::function<void(bool isSafe)> &done)>;

    RecoveryOffer(QWidget *window, Restore restore);

    void addTo(QMenu &menu);
    void retranslate() { m_actions.retranslate(); }
    /// Offers each copy in `roots` that no running window owns, the latest first.
    void start(const QStringList &roots);

Q_SIGNALS:
    void failed(const retrylab::Error &error);

private:
    struct Claim
    {
        RecoveryFolder folder;
        std::shared_ptr<QLockFile> lock; ///< Null if there is no copy.
    };
    static Claim claimNext(const QStringList &roots, const QStringList &seen);
    static QString describe(const RecoveryFolder &folder);
    void offerNext(const QStringList &seen, bool offersFolder = false);
    void ask(const Claim &claim, const QStringList &seen, bool offersFolder);
    void offerFolder(bool hasOfferedCopies);
    void openChosenFolder();

    QWidget *m_window;
    Restore m_restore;
    Actions m_actions;
    QAction *m_recover;
    QStringList m_roots;
};

} // namespace retrylab

#pragma once

#include "model/design/design.h"
#include "pages/designs/designstore.h"
#include "session/backgroundtask.h"

#include <QObject>
#include <QUndoStack>

#include <functional>
#include <optional>

namespace retrylab {

/// The designs to work on: the built-in ones, which stay as they are, and the user's own, which are files in designsFolder().
/// These are loaded and saved in the background. Each change is one step of an undo stack.
class DesignShelf : public QObject
{
    Q_OBJECT
public:
    explicit DesignShelf(QObject *parent = nullptr);

    const QList<Design> &own() const { return m_state.own; }
    /// Those of the user's that can run: the ones to offer elsewhere.
    QList<Design> runnable() const;
    /// All there are to choose from: the built-in ones, the user's own, and the guests.
    QList<Design> all() const { return builtInDesigns() + own() + m_guests; }
    const Design &current() const;
    bool isOwn() const { return own().contains(current()); }

    /// One that is not known here, from a command line or a lesson, is a guest until the window closes: it stays as it is,
    /// like a built-in one. Of the user's own it is that of now.
    void choose(const Design &design);
    enum class Change { Steps, Title, Choice, Lease, Age };
    /// Changes the current design; of a built-in one, a copy. Several changes of one number in a row are one.
    void change(const Design &design, Change what);
    /// A further design of the user's, and the current one from now on.
    void add(Design design);
    /// The current one, if it is the user's own.
    void remove();
    QUndoStack &undoStack() { return m_undo; }
    /// The user's designs whose latest change could not be saved.
    QList<Design> unsaved() const;
    const std::optional<Error> &saveError() const { return m_unsaved.error; }
    /// Whether a change is still being saved, or could not be.
    bool hasUnsavedEdits() const { return m_runningSaves > 0 || saveError(); }
    /// Retries the unsaved changes, then calls `done`: at once if there are none.
    void save(const std::function<void()> &done);

Q_SIGNALS:
    /// Another design is current, or it is another than before.
    void changed();
    /// A change could not be saved. It stays in effect, and is saved with the next one.
    void failed(const retrylab::Error &error);
    void unsavedChanged();
    /// Some design files are unreadable. The others have been loaded.
    void loadFailed(const retrylab::Error &error);

private:
    struct State
    {
        QList<Design> own;
        QString current; ///< Its id.
    };
    class Command;
    void push(const State &next, int mergeId = -1);
    void set(const State &state);
    void addLoaded(const QList<Design> &designs);
    void store(const QList<Design> &before, const std::function<void()> &done);
    QString freeTitle(const QString &wanted, const QString &except) const;

    State m_state;
    QList<Design> m_guests;
    QString m_lastGuestId; ///< The ID with which the last guest was chosen.
    DesignStore::Unsaved m_unsaved;
    int m_runningSaves = 0;
    QUndoStack m_undo;
    DesignStore m_store; ///< Belongs to the background thread.
    BackgroundTask m_task{QStringLiteral("designs")};
};

} // namespace retrylab

#pragma once

#include "model/design/design.h"
#include "pages/designs/designstore.h"

#include <QObject>
#include <QUndoStack>

namespace retrylab {

/// The designs to work on: the built-in ones, which stay as they are, and the user's own, which are kept in the settings.
/// Each change is one step of an undo stack.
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
    QString loadProblem() const { return m_store.loadProblem(); }
    /// The user's designs whose latest change could not be saved.
    QList<Design> unsaved() const;

Q_SIGNALS:
    /// Another design is current, or it is another than before.
    void changed();
    /// A change could not be saved. It stays in effect, and is saved with the next one.
    void failed(const retrylab::Error &error);

private:
    struct State
    {
        QList<Design> own;
        QString current; ///< Its id.
    };
    class Command;
    void push(const State &next, int mergeId = -1);
    void set(const State &state);
    QString freeTitle(const QString &wanted, const QString &except) const;

    State m_state;
    QList<Design> m_guests;
    QList<Design> m_saved; ///< own() after the last successful save.
    QUndoStack m_undo;
    DesignStore m_store;
};

} // namespace retrylab

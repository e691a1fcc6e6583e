#pragma once

#include "export/runfile/runfile.h"

#include <QObject>
#include <QUndoStack>

namespace retrylab {

/// The open lecture: its slides, the selected one, and the edits that can be undone. It knows nothing about files or widgets.
class LectureDocument : public QObject
{
    Q_OBJECT
public:
    /// Replaces the lecture and its history. `isSaved` is false for one that no file has in this form.
    void open(const QList<SavedRun> &slides, bool isSaved = true);
    void close();
    bool isOpen() const { return m_isOpen; }
    /// The name of its file. Empty if it has none.
    const QString &name() const { return m_name; }
    void setName(const QString &name);

    const QList<SavedRun> &slides() const { return m_state.slides; }
    int count() const { return int(m_state.slides.size()); }
    /// -1 if there are no slides.
    int currentRow() const { return m_state.row; }
    const SavedRun *current() const { return m_state.row < 0 ? nullptr : &m_state.slides.at(m_state.row); }
    void select(int row);

    /// Opens a new lecture if none is open. Selects the first of the slides.
    void insert(int row, QList<SavedRun> slides);
    void remove(QList<int> rows);
    /// `order` has the former row of each slide.
    void reorder(const QList<int> &order);
    /// Consecutive edits of one slide that name the same `field` are undone together.
    void replace(int row, const SavedRun &slide, const QString &field = {});
    QUndoStack &history() { return m_history; }

    /// Identifies the contents, so that an edit made during a save still counts as unsaved.
    int revision() const { return m_state.revision; }
    void markSaved(int revision);
    bool isChanged() const { return m_state.revision != m_savedRevision; }

Q_SIGNALS:
    /// Another lecture is open, or none. changed() follows.
    void replaced();
    /// The slides have changed, or have been saved. currentChanged() follows.
    void changed();
    /// The selected slide may be another one, or have other contents.
    void currentChanged();

private:
    struct State
    {
        QList<SavedRun> slides;
        int row = -1;
        int revision = 0;
    };
    class Edit;

    void reset(const QList<SavedRun> &slides, bool isOpen, bool isSaved);
    void push(const QList<SavedRun> &slides, int row, const QString &field = {});
    void restore(const State &state);

    State m_state;
    QUndoStack m_history;
    QString m_name;
    int m_lastRevision = 0, m_savedRevision = 0;
    bool m_isOpen = false;
};

} // namespace retrylab

#pragma once

#include "runfile/runfile.h"

#include <QMap>
#include <QWidget>

class QLabel;
class QLineEdit;
class QListWidget;
class QListWidgetItem;
class QPushButton;
class QToolButton;

namespace retrylab {

/// Kept runs in a list, in the order in which a lecture shows them, each with a line of words for the class.
class RunList : public QWidget
{
    Q_OBJECT
public:
    explicit RunList(QWidget *parent = nullptr);

    /// Below the others. areSaved: they come from a file, and nothing else is in the list. Shows the first of those that do.
    void add(const QList<SavedRun> &runs, bool areSaved);
    void clear();
    bool isEmpty() const { return m_runs.isEmpty(); }
    /// Increases with every edit, so that an edit made during a save still counts as unsaved.
    int revision() const { return m_revision; }
    void markSaved(int saved);
    bool isChanged() const { return m_revision != m_savedRevision; }
    void takeKeys();
    /// Something else is on the page.
    void letGo();
    /// A run was shown before that, and is still in the list.
    bool hasLeft() const { return !current() && lineOf(m_left); }
    /// Its turn comes again.
    void comeBack();
    QList<SavedRun> runs() const;
    /// The one that is shown; nullptr: none is.
    const SavedRun *current() const;
    /// To the next one, or with -1 to the one before; false: there is none.
    bool go(int by);

Q_SIGNALS:
    /// isNext: it was the turn of this one.
    void picked(const retrylab::SavedRun &run, bool isNext);
    void wordsChanged(const QString &words);
    void addWanted();
    /// These two; or this one and another that is not in the list.
    void besideWanted(const QList<retrylab::SavedRun> &runs);
    void saveWanted();
    void saveAsWanted();
    void closeWanted();
    void cleared();

protected:
    void changeEvent(QEvent *event) override;

private:
    void retranslate();
    void pick(bool isNext);
    void updateButtons();
    QListWidgetItem *lineOf(int number) const;
    QString freshName(const SavedRun &run) const;
    QList<SavedRun> chosen() const;
    void remove();
    void undoRemove();
    void insert(int row, const SavedRun &run);
    void noteEdit();
    void move(int by);

    QLabel *m_title;
    QToolButton *m_close;
    QListWidget *m_list;
    QLineEdit *m_words;
    QPushButton *m_add, *m_beside, *m_remove, *m_undo, *m_save, *m_saveAs;
    QHash<int, SavedRun> m_runs;          ///< By the number that its line carries, which can be dragged elsewhere.
    int m_last = 0;                       ///< Of these numbers.
    int m_left = 0;                       ///< The one that was shown last; 0: none.
    QList<QMap<int, SavedRun>> m_removed; ///< For each Remove, the runs by their former row.
    int m_revision = 0;
    int m_savedRevision = 0;
};

} // namespace retrylab

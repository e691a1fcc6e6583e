#pragma once

#include "export/runfile/runfile.h"

#include <QMap>
#include <QWidget>

#include <functional>

class QLabel;
class QListWidget;
class QListWidgetItem;
class QMenu;
class QPushButton;
class QToolButton;

namespace retrylab {

class SlideEditor;

/// The steps of a lecture in order: saved runs and text slides.
class RunList : public QWidget
{
    Q_OBJECT
public:
    explicit RunList(QWidget *parent = nullptr);

    /// Appends the runs and shows the first of them. `areSaved` means that they come from a file and the list was empty.
    /// A file with one run and no texts is not a lecture yet, so the list is then collapsed to that run until it is edited.
    void add(const QList<SavedRun> &runs, bool areSaved);
    void clear();
    bool isEmpty() const { return m_runs.isEmpty(); }
    /// Increases with every edit, so that an edit made during a save still counts as unsaved.
    int revision() const { return m_revision; }
    void markSaved(int saved);
    void markChanged() { noteEdit(); }
    bool isChanged() const { return m_revision != m_savedRevision; }
    /// See SlideEditor::hideConclusion().
    void hideConclusion();
    void focusList();
    /// Call when the page switches to a run that is not in the list.
    void deselect();
    /// Whether the run that was shown before deselect() is still in the list.
    bool canReturn() const { return !current() && itemFor(m_lastShownId); }
    /// That run, or nullptr.
    const SavedRun *lastShown() const;
    /// Picks it again.
    void returnToLastRun();
    QList<SavedRun> runs() const;
    /// The run that is shown, or nullptr.
    const SavedRun *current() const;
    /// Selects the next run (1) or the previous one (-1). Returns false if there is none.
    bool go(int by, bool skipsOptional = false);
    /// Shows this run from its start.
    void start(int row);
    int count() const { return int(m_runs.size()); }
    int currentRow() const;
    /// One for each run, without its result.
    QStringList titles() const;
    void setExportMenu(QMenu *menu);

Q_SIGNALS:
    /// `isNext` is true if the lecture has advanced to this run, which is then shown from its start.
    void picked(const retrylab::SavedRun &run, bool isNext);
    /// The texts or options of the current step were edited.
    void textsChanged();
    /// revision() has increased. Emitted from the event loop, when the edit is complete.
    void edited();
    void presentWanted();
    /// Two runs to compare, or one to compare with the live run.
    void comparisonWanted(const QList<retrylab::SavedRun> &runs);
    void saveWanted();
    void saveAsWanted();
    void closeWanted();
    void cleared();
    void collapsedChanged(bool isCollapsed);

protected:
    void changeEvent(QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void arrange(bool isWide);
    void setCollapsed(bool collapsed);
    void fitListHeight();
    void retranslate();
    void select(int row, bool isNext);
    void pick(bool isNext);
    void editCurrent(const std::function<void(SavedRun &)> &change);
    void editOptions();
    void addTextSlide(int row);
    void showTexts();
    void updateButtons();
    QListWidgetItem *itemFor(int number) const;
    QString uniqueName(const SavedRun &run) const;
    QList<SavedRun> chosen() const;
    void remove();
    void undoRemove();
    void insert(int row, const SavedRun &run);
    void noteEdit();
    void move(int by);

    QLabel *m_title;
    QToolButton *m_expand, *m_close;
    QListWidget *m_list;
    SlideEditor *m_editor;
    QAction *m_addTitle, *m_addText;
    QPushButton *m_add, *m_options, *m_present, *m_export, *m_compare, *m_remove, *m_undo, *m_save, *m_saveAs;
    QHash<int, SavedRun> m_runs;          ///< By the ID stored in each item, because rows can be dragged.
    int m_lastId = 0;                     ///< The highest ID so far.
    int m_lastShownId = 0;                ///< 0 if no run has been shown.
    QList<QMap<int, SavedRun>> m_removed; ///< For each Remove, the runs by their former row.
    int m_revision = 0;
    int m_savedRevision = 0;
    bool m_isCollapsed = false;
};

} // namespace retrylab

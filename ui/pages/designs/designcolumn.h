#pragma once

#include "support/base/error.h"

#include <QKeySequence>
#include <QWidget>

class QLabel;
class QLineEdit;
class QPushButton;

namespace retrylab {

class DesignOptions;
class DesignShelf;
class FieldColumn;
class LinkButton;
class StepEditor;

/// The left column of the page "Designs", which edits the shelf's current design. Its actions are Undo and Redo.
class DesignColumn : public QWidget
{
    Q_OBJECT

public:
    /// The shelf must outlive it.
    explicit DesignColumn(DesignShelf &shelf);

    DesignOptions &options() const { return *m_options; }
    QSize sizeHint() const override;

Q_SIGNALS:
    void useRequested();
    void failed(const retrylab::Error &error);

protected:
    void changeEvent(QEvent *event) override;

private:
    LinkButton *addLink(const char *name, QAction *action, QKeySequence::StandardKey key);
    void rename();
    void showDesign();
    void retranslate();

    DesignShelf &m_shelf;
    FieldColumn *m_scroll;
    QLabel *m_nameTitle, *m_stepsTitle, *m_stepsNote, *m_problem;
    QLineEdit *m_name;
    StepEditor *m_editor;
    DesignOptions *m_options;
    LinkButton *m_undo, *m_redo;
    QPushButton *m_use;
};

} // namespace retrylab

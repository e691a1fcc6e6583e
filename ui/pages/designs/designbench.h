#pragma once

#include <QWidget>

class QLabel;
class QToolButton;

namespace retrylab {

class DesignShelf;
class ElidedLabel;
class RailEditor;
class RailView;
class StepPalette;

/// The step diagrams of the shelf's current design. The steps can be edited only while the editor is expanded.
class DesignBench : public QWidget
{
    Q_OBJECT
public:
    /// The shelf must outlive it.
    explicit DesignBench(DesignShelf &shelf, QWidget *parent = nullptr);

    /// Has the same effect as clicking "Code".
    void wantCode(bool wanted);
    /// Expands or collapses the editor.
    void unfold(bool open);

Q_SIGNALS:
    void unfolded(bool open);
    void codeWanted(bool wanted);

protected:
    void changeEvent(QEvent *event) override;

private:
    QToolButton *addButton(const char *name, const QKeySequence &key);
    void showCurrent();
    void retranslate();

    DesignShelf &m_shelf;
    ElidedLabel *m_title;
    QToolButton *m_undo, *m_redo, *m_code;
    StepPalette *m_palette;
    RailEditor *m_rail;
    QLabel *m_relayTitle;
    RailView *m_relay;
};

} // namespace retrylab

#pragma once

#include "views/run/runviewer.h"

#include <QWidget>

class QPushButton;

namespace retrylab {

class StepGuide;

/// The column beside a puzzle's board. It shows the tables, and the diagram if that does not fit below the board. Buttons
/// switch to the SQL, or to the diagram if it does not fit here either.
class PuzzleSidePanel : public QWidget
{
    Q_OBJECT
public:
    PuzzleSidePanel();

    /// The caller adds these to a layout. The area takes only the spare room below the board.
    QPushButton *sqlButton() const { return m_showSql; }
    QPushButton *timelineButton() const { return m_showTimeline; }
    QWidget *diagramArea() const { return m_below; }

    /// Goes back to the tables.
    void reset();
    void setRecording(const Recording &recording);
    /// Uses the current language and palette.
    void retranslate();
    /// The height of the tables, if there are so few that they need no column of their own.
    std::optional<int> compactHeight() const;

    /// The tables share the height that is available, so that none is scrolled out of view.
    QSize sizeHint() const override { return minimumSizeHint(); }

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void arrange();

    RunViewer m_viewer{"puzzleRewind"};
    QWidget *m_history; ///< The diagram and its slider.
    QWidget *m_below;
    StepGuide *m_guide;
    QPushButton *m_showSql, *m_showTimeline;
};

} // namespace retrylab

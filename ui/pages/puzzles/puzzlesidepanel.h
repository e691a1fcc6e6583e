#pragma once

#include "model/history/event.h"
#include "model/history/moment.h"

#include <QWidget>

#include <optional>

class QPushButton;

namespace retrylab {

class PuzzleHistory;
class PuzzleTables;
class StepGuide;

/// The column beside a puzzle's board. It shows the tables, and the timeline if that does not fit below the board. Buttons
/// switch to the SQL, or to the timeline if it does not fit here either.
class PuzzleSidePanel : public QWidget
{
    Q_OBJECT
public:
    PuzzleSidePanel();

    /// The caller adds them to a layout.
    QPushButton *sqlButton() const { return m_showSql; }
    QPushButton *timelineButton() const { return m_showTimeline; }

    /// Goes back to the tables.
    void reset();
    /// Uses the current language and palette.
    void setMoment(const Moment &moment);
    void setRecording(const Recording &recording);
    void setNeedsTimeline(bool needsTimeline);
    /// See PuzzleTables::compactHeight().
    std::optional<int> compactHeight() const;

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void arrange();

    PuzzleTables *m_tables;
    PuzzleHistory *m_history;
    StepGuide *m_guide;
    QPushButton *m_showSql, *m_showTimeline;
    bool m_needsTimeline = false;
};

} // namespace retrylab

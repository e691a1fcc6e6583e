#pragma once

#include "model/history/moment.h"

#include <QHash>
#include <QIcon>
#include <QWidget>

class QLabel;
class QProgressBar;
class QTabBar;
class QTableWidget;

namespace retrylab {

/// The outcome matrix: a row for each case, a column for each look. Filled as runs end. Its table is made when it is first
/// shown, so that the first page starts without it.
class MatrixPanel : public QWidget
{
    Q_OBJECT
public:
    using QWidget::QWidget;

    void setVisible(bool visible) override;
    /// Makes the table now, for a picture without a window.
    void make();

    /// Which cases: 0 this design's kill points, 1 the chapter's three.
    int set() const { return m_set; }
    /// Empties the matrix.
    void setCases(const QList<Case> &cases);
    void setOutcome(int index, const Outcome &outcome);
    /// Marks the row of the present kill point; -1: none.
    void setCurrent(int index);
    void setRunning(bool running);
    /// Counts and verdict beside one another, where there is the room.
    void setWide(bool wide);
    /// An outcome is shown only once the user has predicted what the retry will end with.
    void setHidesOutcomes(bool hides);
    /// A question is open, and nothing here may answer it.
    void setCovered(bool covered);
    bool isCovered() const { return m_covered; }
    bool isHidden(int row) const { return m_covered || (m_hides && !m_predicted.contains(row)); }
    /// The outcome at the present kill point is still to be predicted.
    bool hidesPresent() const { return m_current >= 0 && isHidden(m_current); }

Q_SIGNALS:
    void setChanged(int set);
    void opened();
    /// Clicked: the user means this kill point.
    void rowPicked(int index);
    void predicted();
    /// Double-clicked or Enter: the user wants to see the run behind the row.
    void caseActivated(int index);

protected:
    void changeEvent(QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void retranslate();
    void fillRow(int index);
    bool isWrong(int row) const;
    QString rowLabel(int row) const;
    void predict(int row);
    void tellPredictions();
    void tellProgress();
    void drawMarkers();
    void fitCells();
    void scrollToFailure();

    QTabBar *m_tabs = nullptr;
    QTableWidget *m_table = nullptr;
    QLabel *m_predictions = nullptr; ///< How many were right, or else the legend.
    QProgressBar *m_progress = nullptr;
    int m_set = 0;
    QList<Case> m_cases;
    QHash<int, Outcome> m_outcomes;
    QHash<int, Verdict> m_predicted;
    QIcon m_marker, m_noMarker;
    int m_current = -1;
    bool m_running = false;
    bool m_wide = false;
    bool m_hides = false;
    bool m_covered = false;
};

} // namespace retrylab

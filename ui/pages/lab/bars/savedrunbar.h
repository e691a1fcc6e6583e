#pragma once

#include "export/runfile/runfile.h"
#include "pages/lab/bars/labbar.h"

class QToolButton;

namespace retrylab {

class PlainCombo;

/// The runs of an opened file that is not a lecture, of which the user picks one to view or two to compare.
class SavedRunBar : public LabBar
{
    Q_OBJECT
public:
    SavedRunBar();

    /// Picks the first of them.
    void setRuns(const QList<SavedRun> &runs);
    const QList<SavedRun> &runs() const { return m_runs; }
    /// -1 while the page shows another run.
    int currentRow() const;
    void pick(int row);
    void deselect();

Q_SIGNALS:
    void picked(const retrylab::SavedRun &run);
    void comparisonWanted(const retrylab::SavedRun &first, const retrylab::SavedRun &second);
    void lectureWanted();
    void closeWanted();

protected:
    void changeEvent(QEvent *event) override;

private:
    QList<int> comparableRows() const;
    void fillMenu();
    void updateToolTip();
    void retranslate();

    QList<SavedRun> m_runs;
    PlainCombo *m_list;
    QToolButton *m_compare, *m_edit, *m_close;
};

} // namespace retrylab

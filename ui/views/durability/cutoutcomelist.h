#pragma once

#include "model/history/moment.h"

#include <QWidget>

class QListWidget;

namespace retrylab {

/// The possible outcomes of a power cut as a row of choices, worst first, with a mark on the one that is shown.
class CutOutcomeList : public QWidget
{
    Q_OBJECT
public:
    explicit CutOutcomeList(QWidget *parent = nullptr);

    /// It is hidden unless the run has ended after a power cut with several outcomes, and nothing has been done since. After the
    /// user has picked an outcome, it stays until the next run ends, so that it keeps the focus.
    void setMoment(const Moment &moment);
    /// For an audience: the list has a fixed height, and keeps it from the start of a run with a power cut.
    void setSteady(bool steady);

Q_SIGNALS:
    void picked(int outcome);

protected:
    void changeEvent(QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void pick(int row);
    QStringList distinctLabels() const;
    void fill();
    void fitHeight();

    QListWidget *m_list;
    PowerCutReport m_report;
    std::optional<int> m_picked; ///< Until its run has ended.
    bool m_isSteady = false, m_cutsPower = false;
    bool m_hasSeveralRequests = false; ///< Its outcomes differ mainly in how many rows are left.
};

} // namespace retrylab

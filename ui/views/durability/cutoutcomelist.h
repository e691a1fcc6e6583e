#pragma once

#include "model/history/moment.h"

#include <QWidget>

class QLabel;
class QListWidget;

namespace retrylab {

/// The possible outcomes of a power cut, worst first, with a mark on the one that is shown.
class CutOutcomeList : public QWidget
{
    Q_OBJECT
public:
    explicit CutOutcomeList(QWidget *parent = nullptr);

    /// Lists the outcomes if the run has ended after a power cut, and hides the list otherwise. After the user has picked an
    /// outcome, the list stays until the next run ends, so that it keeps the focus.
    void setMoment(const Moment &moment);
    /// For an audience: the list has a fixed height, and keeps it from the start of a run with a power cut.
    void setSteady(bool steady);

Q_SIGNALS:
    void picked(int outcome);

protected:
    void changeEvent(QEvent *event) override;

private:
    void pick(int row);
    QStringList distinctLabels() const;
    void fill();

    QLabel *m_title;
    QListWidget *m_list;
    PowerCutReport m_report;
    bool m_isSwitching = false;
    bool m_isSteady = false, m_cutsPower = false;
    bool m_isQueue = false;
    bool m_isRunExtended = false;      ///< The outcomes describe an earlier moment, so they have no colour.
    bool m_hasSeveralRequests = false; ///< Its outcomes differ mainly in how many rows are left.
};

} // namespace retrylab

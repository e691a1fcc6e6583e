#pragma once

#include "model/experiment/experiment.h"

#include <QToolButton>

namespace retrylab {

/// Chooses the attempts that the kill point hits. Outside traffic, it is hidden while there is only one request, or no kill
/// point.
class TargetButton : public QToolButton
{
    Q_OBJECT
public:
    explicit TargetButton(QWidget *parent = nullptr);

    void setExperiment(const Experiment &experiment);
    /// A presented lecture does not offer it.
    void setOffered(bool offered);

Q_SIGNALS:
    void picked(const retrylab::FaultTarget &target);
    void anywherePicked();

protected:
    void changeEvent(QEvent *event) override;

private:
    void fillMenu();
    void askForRequest();
    void retranslate();

    FaultTarget m_target;
    int m_requests = 1;
    bool m_isTraffic = false, m_isAnywhere = false;
    bool m_matters = false, m_isOffered = true;
};

} // namespace retrylab

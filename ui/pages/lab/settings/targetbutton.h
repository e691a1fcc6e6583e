#pragma once

#include "model/experiment/experiment.h"
#include "widgets/choicebutton.h"

namespace retrylab {

/// Chooses the attempts that the kill point hits. It is hidden while there is only one request, or no kill point.
class TargetButton : public ChoiceButton
{
    Q_OBJECT
public:
    TargetButton();

    void setExperiment(const Experiment &experiment);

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
};

} // namespace retrylab

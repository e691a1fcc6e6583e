#pragma once

#include "model/experiment/experiment.h"
#include "widgets/choicebutton.h"

namespace retrylab {

/// Chooses the attempts at which the kill point is aimed. It is hidden while there is only one request, or no kill point.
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

    Experiment m_experiment;
};

} // namespace retrylab

#pragma once

#include "model/experiment/clientmode.h"
#include "widgets/choicebutton.h"

namespace retrylab {

/// Shows and chooses how many clients there are, and what they send.
class ClientsButton : public ChoiceButton
{
    Q_OBJECT
public:
    ClientsButton();

    void setExperiment(const Experiment &experiment);
    /// Uses shorter words, for a narrow window.
    void setBrief(bool isBrief);

Q_SIGNALS:
    void picked(int count, retrylab::ClientMode mode);

protected:
    void changeEvent(QEvent *event) override;

private:
    static QString textOf(int count, ClientMode mode, bool isBrief);
    void fillMenu();
    void updateText();

    int m_count = 1;
    ClientMode m_mode = ClientMode::DifferentRequests;
    bool m_isBrief = false;
};

} // namespace retrylab

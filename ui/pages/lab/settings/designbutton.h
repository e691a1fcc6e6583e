#pragma once

#include "widgets/choicebutton.h"

namespace retrylab {

class ExperimentModel;

/// Shows and chooses the design.
class DesignButton : public ChoiceButton
{
    Q_OBJECT

public:
    /// The model must outlive it.
    explicit DesignButton(ExperimentModel &settings);

Q_SIGNALS:
    void adviceWanted();

protected:
    void changeEvent(QEvent *event) override;

private:
    void fillMenu();
    void showDesign();

    ExperimentModel &m_settings;
};

} // namespace retrylab

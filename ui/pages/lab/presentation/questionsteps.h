#pragma once

#include "model/experiment/experiment.h"

#include <QWidget>

class QLabel;

namespace retrylab {

class StepDiagram;

/// What a class sees before a presented run: the steps with the kill point, as large as the room allows.
class QuestionSteps : public QWidget
{
    Q_OBJECT

public:
    QuestionSteps();

    void setExperiment(const Experiment &experiment);
    /// Whether it says if an outbox's email service deduplicates.
    void setNamesService(bool names);

protected:
    void changeEvent(QEvent *event) override;

private:
    Experiment m_experiment;
    StepDiagram *m_steps;
    QLabel *m_service;
    bool m_namesService = true;
};

} // namespace retrylab

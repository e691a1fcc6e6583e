#pragma once

#include "model/experiment/experiment.h"

#include <QWidget>

class QLabel;

namespace retrylab {

class RailRow;

/// What a class sees before a presented run: the steps with the kill point, as large as the room allows.
class QuestionDiagram : public QWidget
{
    Q_OBJECT

public:
    QuestionDiagram();

    void setExperiment(const Experiment &experiment);

protected:
    bool event(QEvent *event) override;

private:
    void refresh();

    Experiment m_experiment;
    QWidget *m_content;
    RailRow *m_steps;
    QLabel *m_service;
};

} // namespace retrylab

#pragma once

#include "model/experiment/experiment.h"
#include "views/steps/steplist.h"

#include <QWidget>

namespace retrylab {

/// A picture of an experiment's steps and fault, as large as its room allows. It takes no input.
class StepDiagram : public QWidget
{
    Q_OBJECT

public:
    /// The text is between these multiples of the widget's font size.
    StepDiagram(qreal leastScale, qreal mostScale);

    void setExperiment(const Experiment &experiment);
    const StepList &list() const { return m_list; }

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void changeEvent(QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    qreal m_leastScale, m_mostScale;
    Experiment m_experiment;
    StepList m_list;
};

} // namespace retrylab

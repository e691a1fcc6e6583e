#pragma once

#include "model/design/verdict.h"
#include "model/experiment/experiment.h"
#include "views/steps/steplistview.h"

namespace retrylab {

/// The steps of a design and of its relay. Every kill point is a cut point, with its outcome as the note. Kill points are
/// numbered as in killPointCases(). A link asks for a prediction.
class KillPointList : public StepListView
{
    Q_OBJECT

public:
    /// What stands beside a kill point.
    struct Result
    {
        std::optional<Judgement> outcome = {};
        std::optional<Verdict> prediction = {};
        bool awaitsPrediction = false;
        bool isRunning = false;

        bool operator==(const Result &) const = default;
    };

    KillPointList();

    void setExperiment(const Experiment &experiment);
    /// One for each kill point, or none.
    void setResults(const QList<Result> &results);
    const QList<Result> &results() const { return m_results; }

Q_SIGNALS:
    /// The place is empty if the user has cleared the kill point.
    void picked(const retrylab::FaultPlace &place);

protected:
    void changeEvent(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    int selectedPoint() const;
    static StepList::Note noteOf(const Result &result);
    QString descriptionOf(const QString &place, const Result &result) const;
    QString selectionText() const;
    void pick(int point);
    void showList();

    Design m_design;
    Fault m_fault;
    QList<Result> m_results;
};

} // namespace retrylab

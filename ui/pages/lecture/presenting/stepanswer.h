#pragma once

#include "export/lecture/slide.h"
#include "narration/prediction.h"
#include "pages/lab/presentation/answerrow.h"

namespace retrylab {

/// The class's prediction for a step of a lecture, and how the slide answers it. It outlasts a what-if and a repeated run.
class StepAnswer
{
public:
    /// Forgets the prediction if this is another step.
    void setStep(int row, const SavedRun &step, const Slide &slide);
    /// A skipped question keeps the earlier prediction.
    void record(const Prediction &prediction);

    /// Without a choice or votes if the question was skipped. Nothing if the step asks none.
    std::optional<Prediction> prediction() const { return m_prediction; }
    /// Whether the question is about the crash, and the run has reached its answer at this position.
    bool isAnsweredByCrash(qsizetype position) const { return m_crashPosition > 0 && position >= m_crashPosition; }
    /// `now` must be the end of the run, or a moment that isAnsweredByCrash().
    AnswerRow::Content contentAt(const Moment &now) const;

private:
    int m_row = -1;
    std::optional<Prediction> m_prediction;
    qsizetype m_crashPosition = 0;
};

} // namespace retrylab

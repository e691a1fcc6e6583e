#pragma once

#include "handlers/checks/programstage.h"

#include <QWidget>

namespace retrylab {

class ChipButton;
class ElidedLabel;

/// One chip for each stage in the current half of the course, showing whether it has passed or failed.
class StageBar : public QWidget
{
    Q_OBJECT
public:
    StageBar();

    /// The first list that has a stage decides how it is shown.
    struct Results
    {
        QList<ProgramStage> passedByShownCode, failed, passedEarlier;
        StageWarnings warnings = {}; ///< Of the shown code.
    };
    void showStages(ProgramStage current, const Results &results);

Q_SIGNALS:
    void stageRequested(retrylab::ProgramStage stage);

private:
    QMap<ProgramStage, ChipButton *> m_chips;
    ElidedLabel *m_legend;
};

} // namespace retrylab

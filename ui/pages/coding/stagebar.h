#pragma once

#include "handlers/checks/programstage.h"

#include <QWidget>

namespace retrylab {

class ChipButton;

/// One chip for each stage, showing whether it has passed or failed.
class StageBar : public QWidget
{
    Q_OBJECT
public:
    StageBar();

    /// A stage in both lists is shown as failed.
    void showStages(ProgramStage current, const QList<ProgramStage> &passed, const QList<ProgramStage> &failed);

Q_SIGNALS:
    void stageRequested(retrylab::ProgramStage stage);

private:
    QList<ChipButton *> m_chips;
};

} // namespace retrylab

#include "pages/coding/stagebar.h"

#include "pages/coding/chipbutton.h"
#include "widgets/card.h"

#include <QHBoxLayout>

namespace retrylab {

StageBar::StageBar()
{
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins({});
    row->setSpacing(kPageSpacing);
    for (const ProgramStage stage : programStages()) {
        auto *chip = new ChipButton(qPrintable(QStringLiteral("stage%1").arg(int(stage) + 1)), ChipButton::Look::Plain);
        chip->setCheckable(true);
        connect(chip, &QPushButton::clicked, this, [this, stage] { Q_EMIT stageRequested(stage); });
        row->addWidget(chip);
        m_chips << chip;
    }
    row->addStretch();
}

void StageBar::showStages(ProgramStage current, const QList<ProgramStage> &passed, const QList<ProgramStage> &failed)
{
    for (const ProgramStage stage : programStages()) {
        ChipButton &chip = *m_chips[int(stage)];
        const QString name = QStringLiteral("%1 %2").arg(int(stage) + 1).arg(programStageTitle(stage));
        const bool hasFailed = failed.contains(stage), hasPassed = passed.contains(stage);
        chip.setText(hasFailed ? QStringLiteral("✕ ") + name : hasPassed ? QStringLiteral("✓ ") + name : name);
        chip.setAccessibleName(hasFailed ? tr("%1: failed").arg(name) : hasPassed ? tr("%1: passed").arg(name) : name);
        chip.setLook(hasFailed ? ChipButton::Look::Bad : hasPassed ? ChipButton::Look::Good : ChipButton::Look::Plain);
        chip.setChecked(stage == current);
    }
}

} // namespace retrylab

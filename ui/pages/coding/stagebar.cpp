#include "pages/coding/stagebar.h"

#include "handlers/checks/assignment.h"
#include "pages/coding/chipbutton.h"
#include "widgets/card.h"
#include "widgets/elidedlabel.h"

#include <QHBoxLayout>

namespace retrylab {

StageBar::StageBar() : m_legend(new ElidedLabel)
{
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins({});
    row->setSpacing(kPageSpacing);
    for (const ProgramStage stage : programStages()) {
        auto *chip = new ChipButton(qPrintable(QStringLiteral("stage%1").arg(int(stage) + 1)), ChipButton::Look::Plain);
        chip->setCheckable(true);
        connect(chip, &QPushButton::clicked, this, [this, stage] { Q_EMIT stageRequested(stage); });
        row->addWidget(chip);
        m_chips.insert(stage, chip);
    }
    m_legend->setObjectName(QStringLiteral("stageLegend"));
    row->addWidget(m_legend, 1);
}

void StageBar::showStages(ProgramStage current, const Results &results)
{
    QString legend;
    for (const ProgramStage stage : programStages()) {
        ChipButton &chip = *m_chips[stage];
        const int number = programStageNumber(stage);
        chip.setVisible((number > 0) == (programStageNumber(current) > 0));
        if (chip.isHidden())
            continue;
        const bool isScored = handlerAssignment().stages().contains(stage); // A warm-up only shares the number of its stage.
        const QString name = (isScored ? QString::number(number) + u' ' : QString()) + programStageTitle(stage);
        const bool hasPassed = results.passedByShownCode.contains(stage),
                   hasFailed = !hasPassed && results.failed.contains(stage);
        chip.setText(hasFailed ? QStringLiteral("✕ ") + name : hasPassed ? QStringLiteral("✓ ") + name : name);
        chip.setAccessibleName(hasFailed ? tr("%1: failed").arg(name) : hasPassed ? tr("%1: passed").arg(name) : name);
        chip.setLook(hasFailed ? ChipButton::Look::Bad : hasPassed ? ChipButton::Look::Good : ChipButton::Look::Plain);
        chip.setChecked(stage == current);
        chip.setToolTip({});
        if (const auto warnings = results.warnings.value(programStageId(stage)); hasPassed && !warnings.isEmpty()) {
            chip.setText(QStringLiteral("△ ") + name);
            chip.setAccessibleName(name + QStringLiteral(": ") + passedText(warnings.size()));
            chip.setLook(ChipButton::Look::Warning);
            chip.setToolTip(warningLines(warnings).join(u'\n'));
            legend = legend.isEmpty() ? tr("△ passed, with warnings") : legend;
        }
        if (!hasFailed && !hasPassed && results.passedEarlier.contains(stage)) {
            chip.setText(QStringLiteral("○ ") + name);
            chip.setAccessibleName(tr("%1: passed by earlier code").arg(name));
            chip.setToolTip(
                tr("An earlier version passed this stage. Your hand-in keeps the version that passed the most stages."));
            legend = tr("○ passed by an earlier version");
        }
    }
    m_legend->setText(legend);
}

} // namespace retrylab

#pragma once

#include "handlers/checks/programstage.h"

#include <QStringList>

namespace retrylab {

/// What a stage asks of the student, in the current language. Code within a text is between backticks.
struct StageText
{
    QString goal;               ///< A headline.
    QString success;            ///< The headline after a pass.
    QStringList task;           ///< Paragraphs.
    QStringList hints;          ///< The idea, the approach, and where to put `code`.
    QString code;               ///< Indented as in the starter.
    QStringList rules = {};     ///< They follow the task: one for each of Assignment::rules.
    bool opensWithRace = false; ///< The student first races the starter in Try it.
};
StageText stageText(ProgramStage stage);
/// The functions of an assignment's file, and what they can use.
struct InterfaceText
{
    QString heading; ///< Code.
    QStringList items;
};
QList<InterfaceText> interfaceText(const Assignment &assignment);
/// Introduces a task's rules.
QString ruleScoringText();
/// Follows the goal of the power-cut stage.
QString strictDurabilityText();

} // namespace retrylab

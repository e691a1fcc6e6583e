#pragma once

#include "handlers/checks/programstage.h"

#include <QStringList>

namespace retrylab {

/// What a stage asks of the student, in the current language. Code within a text is between backticks.
struct StageText
{
    QString goal;      ///< A headline.
    QString success;   ///< The headline after a pass.
    QStringList task;  ///< Paragraphs.
    QStringList hints; ///< The idea, the approach, and where to put `code`.
    QString code;      ///< Indented as in the starter.
};
StageText stageText(ProgramStage stage);
/// The handler's arguments and replies, one per entry.
QStringList handlerInterfaceText();

/// The program that a student starts with. Its header comment is in the current language.
QString starterCode();
/// Whether the text is the current or the previous starter, with any header comment.
bool isStarterCode(const QString &text);
/// The CREATE TABLE statements of the database that a handler is given.
QString handlerSchema();

} // namespace retrylab

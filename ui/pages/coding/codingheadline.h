#pragma once

#include "handlers/stages/handlertest.h"

namespace retrylab {

/// The banner's text on the coding page.
struct CodingHeadline
{
    enum class Tone { Neutral, Good, PassedWithWarnings, Warning, Bad };

    QString title;
    QString detail = {};
    Tone tone = Tone::Neutral;
    QString spoken = {}; ///< What a screen reader says in addition, because others see it elsewhere on the page.
};

/// `passedBefore` distinguishes a regression from an earlier stage that was skipped.
CodingHeadline stageHeadline(const HandlerTest &test, ProgramStage stage, const QList<ProgramStage> &passedBefore);
CodingHeadline ownProgramHeadline(const HandlerTest &test);
/// It is about what went wrong in the last test, if anything did.
QString firstHint(ProgramStage stage, const std::optional<HandlerTest> &test);
/// "Stage 3 of 5: Crash."
QString stagePosition(ProgramStage stage);

} // namespace retrylab

#include "guarantees/guaranteecheck.h"

namespace retrylab {

GuaranteeCheck GuaranteeCheck::of(CheckKind kind, Design design, GuaranteeSettings settings)
{
    design.id = QStringLiteral("searched");
    design.ownTitle.clear();
    design.vocabulary = Vocabulary::RequestReply;
    if (!design.steps.contains(Step::CheckAge))
        design.maxAgeSeconds = Design().maxAgeSeconds;
    if (kind != CheckKind::PowerCuts) // The page cache survives every other fault.
        settings.synchronous = GuaranteeSettings().synchronous;
    if (!design.hasOutbox()) // Only an email from the outbox has an ID.
        settings.receiverDeduplicates = false;
    return {kind, design, settings};
}

std::size_t qHash(const GuaranteeCheck &check, std::size_t seed)
{
    for (const Step step : check.design.steps)
        seed = qHashMulti(seed, int(step));
    return qHashMulti(seed, int(check.kind), int(check.settings.journal), int(check.settings.synchronous));
}

} // namespace retrylab

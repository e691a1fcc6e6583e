#pragma once

#include "runfile/runfile.h"

#include <QJsonObject>

namespace retrylab {

/// All that a web page says of these runs, at every moment of them, in the present language:
///
///   texts    each sentence once; the numbers below are places in this list
///   page     what stands on its buttons
///   every    {text, tone}: what the runs come to, where they are one design killed at each of its points
///   runs     for each run:
///     name, title, steps, relay
///     retryTitle, retrySteps            where another design handles the second try
///     groups, retryGroups, relayGroups   [first, last]: steps whose changes one COMMIT makes valid
///     gaps, relayGaps   the kill points
///     tellingGap        where a worker most tellingly dies
///     kill              {gap} or {relay}, where a worker died
///     end               {id, sign, word}: the verdict
///     moments           after 0, 1, 2, … events: [headline, detail, its tone, why: title, [paragraphs], the event in a sentence]
///     marks             for each event: [words in the diagram, what the file held]
///     ask               {at, text, detail, said}: the question at a death, and what is said at the end to each answer
QJsonObject pageData(const QList<SavedRun> &runs);

} // namespace retrylab

#pragma once

#include "export/runfile/runfile.h"

#include <QJsonObject>

namespace retrylab {

/// All the text that a web page shows for these runs, at every moment, in the current language:
///
///   texts    each distinct text once; the texts below are indices into this list
///   page     the labels of the controls
///   every    {text, tone}: the summary, if the runs are one design killed at each of its kill points
///   runs     for each run:
///     name, title, caption               a text slide has only these, and no moments
///     answerTitle, conclusion, settings, steps, relay
///     panels            whether the timeline and the tables are shown
///     storage           [number of events, [title, fsync, note, [name, subtitle, is wiped, [text, state]…]…]] for each change
///     retryTitle, retrySteps             if another design handles the retries
///     groups, retryGroups, relayGroups   [first, last, steps that a rollback does not undo] for each commit
///     gaps, relayGaps   the labels of the kill points
///     tellingGap        the kill point to show first
///     kill              {gap} or {relay}: where a process was killed
///     end               {id, sign, word}: the verdict
///     moments           after 0, 1, 2, … events: [last event, headline, detail, [explanation], its title, tone of the headline];
///                       trailing fields that equal those of the previous moment are omitted
///     marks             for each event: [label in the diagram, row counts]
///     ask               {at, text, detail, choices, said}: the prediction, and the feedback for each answer
///     traffic, stops    the grids (see pagetraffic.h) and the key moments of traffic
///     requests          {name, whyTitle, why} for each request at the end, if one can be selected
///     request           the one that the author selected, or -1
///     compared          the same texts for the other run of a comparison, with the `headings` of both runs, and a `clock` that
///     has
///                       [its number of events, the first difference] for each moment of this run
QJsonObject pageData(const QList<SavedRun> &runs);

} // namespace retrylab

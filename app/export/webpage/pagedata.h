#pragma once

#include "export/runfile/runfile.h"

#include <QJsonObject>

namespace retrylab {

/// All the text that a web page shows for these runs, in the current language:
///
///   texts    each distinct text once; the texts below are indices into this list
///   page     the labels of the controls
///   every    {text, tone}: the summary, if the runs are one design killed at each of its kill points
///   runs     for each run:
///     name, title, caption               a text slide has only these, and perhaps one of the next two
///     guarantees        {rows, legend}
///     frames            of a commit; see pagecommit.h
///     answerTitle, conclusion, settings, steps, relay
///     panels            whether the timeline and the tables are shown
///     retryTitle, retrySteps             if another design handles the retries
///     groups, retryGroups, relayGroups   [first, last, steps that a rollback does not undo] for each commit
///     gaps, relayGaps   the labels of the kill points
///     tellingGap        the kill point to show first
///     kill              {gap} or {relay}: where a process was killed
///     end               {id, sign, word}: the verdict
///     opening           the headline until the reader has reached the end
///     ask               the prediction; see pagequestion.h
///     stops             the key moments of traffic
///     evidence:
///       result            {headline: [text, detail, tone], why: [title, paragraphs…]} at the end
///       traces            {all, selected}: one trace (see pagetrace.h), or one for each request and the request to show first
///       tracesAtQuestion  the same, built from the events before the question, or coveredTrace()
///       storage           [number of events, [title, fsync, note, [name, subtitle, is wiped, [text, state]…]…]] for each change
///       grids, requests   with several operations: their cells (see pagetraffic.h), and the name and result of each
///       compared          in a comparison: the evidence of run A. Both runs have `headings`: [before the end, at the end]
///       clock             for each position of a comparison: [events of A, events of B, the sentence about their difference]
QJsonObject pageData(const QList<SavedRun> &runs);

} // namespace retrylab

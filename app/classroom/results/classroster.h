#pragma once

#include "classroom/results/classroom.h"

namespace retrylab {

/// Turns one entry per hand-in into one entry per learner, each with a unique name, sorted by name.
///
/// If a learning platform named the files, its IDs decide. Otherwise a hand-in replaces another only if both have the same source
/// and their answers show the same history. The source is the learner's own folder or zip file if there is one, otherwise the
/// typed name, otherwise the file name.
/// When in doubt, both hand-ins count. Each replaced file gets a note.
void identifyLearners(Classroom &classroom, const QList<Lesson> &lessons);

} // namespace retrylab

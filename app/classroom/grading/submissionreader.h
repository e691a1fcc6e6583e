#pragma once

#include "classroom/grading/submission.h"
#include "classroom/results/nameencoding.h"
#include "handlers/checks/assignment.h"
#include "support/base/error.h"

#include <stop_token>

namespace retrylab {

struct ClassSubmissions
{
    QList<Submission> submissions; ///< One per student, even without a program. Sorted by name; the names are unique.
    UndecodedNames undecodedNames = {};
};

/// Reads a folder, a zip file or one student's file into memory, and groups the files by student. Runs nothing and writes
/// nothing. Waits for the disk.
///
/// A learning platform's file names identify the students. Otherwise each folder, zip file or file at the top level is one
/// student, after removing any folder that wraps the whole class. A course hand-in with code for the assignment counts as
/// a Python file. Feedback folders and copies of the supplied services.py are left out.
Result<ClassSubmissions> readSubmissions(const QString &path, const std::stop_token &stop = {},
                                         const Assignment &assignment = handlerAssignment(),
                                         NameEncoding encoding = NameEncoding::Cp437);

} // namespace retrylab

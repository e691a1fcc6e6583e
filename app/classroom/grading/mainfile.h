#pragma once

#include "classroom/grading/submission.h"

#include <QStringList>

namespace retrylab {

/// Whether the extension is that of a programming language, even if ".txt" follows it.
bool isSourceFile(const QString &path);
bool hasSourceFile(const Submission &submission);
/// The name under which a file is run: without a stray ".txt", and with ".py" if it is Python but has no such extension.
QString runnablePath(const QString &path, bool isPython);

/// The paths that could be the main file, best first: not a test, not imported by another file, from the latest attempt, and with
/// a usual name such as submit.py. `commands` selects the language if it names a known tool; if it is empty, only Python counts.
/// If no file has a fitting extension, those without one count.
QStringList mainFileCandidates(const QList<SubmittedFile> &files, const QString &commands);

/// Whether the name is that of a test or of a packaging file.
bool isSupportFile(const QString &path);
/// The paths of the main file and of the files that it imports, directly or not.
QStringList filesUsedBy(const QString &mainFile, const QList<SubmittedFile> &files);
/// The path of the file with this name or path, ignoring case if there is no exact match. Empty if there is none.
QString findFileNamed(const QList<SubmittedFile> &files, const QString &name);

/// Whether the files look like one student's program, and not like the programs of several students.
bool isSingleProgram(const QList<SubmittedFile> &files);

} // namespace retrylab

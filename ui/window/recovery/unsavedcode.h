#pragma once

#include "support/base/error.h"

#include <QDateTime>
#include <QStringList>

// Source code in a recovery folder. The course's file is code-submit.py. Any other is code-ID-NAME, and origin-ID.json names
// its original. The functions that return a Result block on the disk.
namespace retrylab {

struct UnsavedCode
{
    QString path; ///< Of the original.
    QString text;
    QString copyPath = {};   ///< Set by readCodePart().
    QDateTime modified = {}; ///< Set by readCodePart(): the original's time when the copy was written.

    bool operator==(const UnsavedCode &) const = default;
};

/// Wildcards that match every codePartName().
QStringList codePartPatterns();
QString codePartName(const UnsavedCode &code);
Result<> writeCodePart(const UnsavedCode &code, const QString &folder);
Result<UnsavedCode> readCodePart(const QString &path);
/// Writes the code to its original, whose contents become a version. Outside the course, the original must be unchanged.
Result<> restoreCode(const UnsavedCode &code);

} // namespace retrylab

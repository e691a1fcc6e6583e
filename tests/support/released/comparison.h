#pragma once

#include <QJsonObject>
#include <QSet>
#include <QStringList>

// Compares what a release wrote with what this build writes. See tests/data/released/README.md.
namespace retrylab::released {

/// A path such as "rows.2.verdict" names one value. A field such as "rows.verdict" names that value in every row.
struct Tolerance
{
    QSet<QString> ignoredFields = {}; ///< They must exist and keep their type, but may have any value.
    QSet<QString> growingLists = {};  ///< Entries may be appended to these fields.
};

/// One line for each recorded value that is missing or different in `actual`. Objects may have more members.
QStringList differences(const QJsonValue &recorded, const QJsonValue &actual, const Tolerance &tolerance = {});

/// The fields of all values, at any depth.
QSet<QString> fieldsOf(const QJsonValue &value);

enum class OutputFormat { Prose, Json, Csv };

/// {"exit": N} with the members of the JSON output, or with the "columns" and "rows" of the CSV output. Prose is left out.
/// Malformed output has the member "malformed" instead.
QJsonObject parseOutput(int exitCode, const QString &output, OutputFormat format);

/// A value that was wrong in the release.
struct Correction
{
    QString path;
    QJsonValue value;
    QString reason;
};

/// The differences between two results of parseOutput(), and every correction that is invalid or not needed.
QStringList outputProblems(const QJsonObject &recorded, const QJsonObject &actual, Tolerance tolerance,
                           const QList<Correction> &corrections = {});

} // namespace retrylab::released

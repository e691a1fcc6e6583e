#include "support/released/comparison.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>

#include <algorithm>
#include <optional>
#include <utility>

namespace retrylab::released {

namespace {

QString childPath(const QString &parent, const QString &name)
{
    return parent.isEmpty() ? name : parent + '.' + name;
}

QString valueText(const QJsonValue &value)
{
    return QString::fromUtf8(QJsonDocument(QJsonArray{value}).toJson(QJsonDocument::Compact)).mid(1).chopped(1).left(200);
}

struct ValueComparison
{
    const Tolerance &tolerance;
    QStringList found = {};

    void compare(const QJsonValue &recorded, const QJsonValue &actual, const QString &path, const QString &field)
    {
        if (actual.isUndefined()) {
            found << path + " is missing";
        } else if (recorded.type() == actual.type() && tolerance.ignoredFields.contains(field)) {
            return;
        } else if (recorded.isObject() && actual.isObject()) {
            const QJsonObject members = recorded.toObject();
            for (const QString &name : members.keys())
                compare(members[name], actual[name], childPath(path, name), childPath(field, name));
        } else if (recorded.isArray() && actual.isArray()) {
            const QJsonArray before = recorded.toArray(), now = actual.toArray();
            if (now.size() < before.size() || (now.size() > before.size() && !tolerance.growingLists.contains(field)))
                found << QString("%1 had %2 entries, and has %3").arg(path).arg(before.size()).arg(now.size());
            for (qsizetype i = 0; i < std::min(before.size(), now.size()); ++i)
                compare(before[i], now[i], childPath(path, QString::number(i)), field);
        } else if (recorded != actual) {
            found << QString("%1 was %2, and is %3").arg(path, valueText(recorded), valueText(actual));
        }
    }
};

void collectFields(const QJsonValue &value, const QString &field, QSet<QString> &fields)
{
    fields << field;
    for (const QJsonValue entry : value.toArray())
        collectFields(entry, field, fields);
    for (const QString &name : value.toObject().keys())
        collectFields(value[name], childPath(field, name), fields);
}

/// Nothing unless the text is a header and rows of the same length, separated by commas.
std::optional<QJsonObject> parseCsvOutput(const QString &text)
{
    static const QRegularExpression cellPattern(R"re(\G(?:"((?:[^"]|"")*+)"|([^",\n]*))([,\n]))re");
    QList<QStringList> lines;
    QStringList cells;
    qsizetype end = 0;
    for (const auto &match : cellPattern.globalMatch(text)) {
        cells << match.captured(1).replace("\"\"", "\"") + match.captured(2);
        if (match.captured(3) == "\n")
            lines << std::exchange(cells, {});
        end = match.capturedEnd();
    }
    if (lines.isEmpty() || !cells.isEmpty() || end != text.size())
        return std::nullopt;
    QStringList columns = lines.takeFirst();
    if (columns.removeDuplicates() > 0)
        return std::nullopt;
    QJsonArray rows;
    for (const QStringList &line : std::as_const(lines)) {
        if (line.size() != columns.size())
            return std::nullopt;
        QJsonObject row;
        for (qsizetype i = 0; i < line.size(); ++i)
            row[columns[i]] = line[i];
        rows << row;
    }
    return QJsonObject{{"columns", QJsonArray::fromStringList(columns)}, {"rows", rows}};
}

/// Returns false if the path does not exist.
bool replaceAtPath(QJsonValue &target, QStringList path, const QJsonValue &value)
{
    if (path.isEmpty()) {
        target = value;
        return true;
    }
    const QString name = path.takeFirst();
    bool isIndex = false;
    const int index = name.toInt(&isIndex);
    QJsonValue child = isIndex ? target[index] : target[name];
    if (child.isUndefined() || !replaceAtPath(child, path, value))
        return false;
    if (isIndex) {
        QJsonArray entries = target.toArray();
        entries[index] = child;
        target = entries;
    } else {
        QJsonObject members = target.toObject();
        members[name] = child;
        target = members;
    }
    return true;
}

} // namespace

QStringList differences(const QJsonValue &recorded, const QJsonValue &actual, const Tolerance &tolerance)
{
    ValueComparison comparison{tolerance};
    comparison.compare(recorded, actual, {}, {});
    return comparison.found;
}

QSet<QString> fieldsOf(const QJsonValue &value)
{
    QSet<QString> fields;
    collectFields(value, {}, fields);
    return fields;
}

QJsonObject parseOutput(int exitCode, const QString &output, OutputFormat format)
{
    const QJsonObject malformed{{"malformed", output}};
    QJsonObject parsed;
    if (format == OutputFormat::Csv && !output.isEmpty()) {
        parsed = parseCsvOutput(output).value_or(malformed);
    } else if (format == OutputFormat::Json && !output.isEmpty()) {
        const QJsonDocument json = QJsonDocument::fromJson(output.toUtf8());
        parsed = json.isObject() ? json.object() : malformed;
    }
    parsed["exit"] = exitCode;
    return parsed;
}

QStringList outputProblems(const QJsonObject &recorded, const QJsonObject &actual, Tolerance tolerance,
                           const QList<Correction> &corrections)
{
    tolerance.growingLists << "columns";
    QStringList problems;
    if (recorded.contains("malformed") || actual.contains("malformed"))
        problems << "the output is malformed";
    QJsonValue expected = recorded;
    for (const Correction &correction : corrections) {
        const QJsonValue before = expected;
        const QString subject = "the correction of " + correction.path;
        if (correction.reason.trimmed().isEmpty())
            problems << subject + " has no reason";
        else if (correction.value.isUndefined() || !replaceAtPath(expected, correction.path.split('.'), correction.value))
            problems << subject + " needs a recorded path and a value";
        else if (correction.path.section('.', 0, 0) == "columns" || !fieldsOf(expected).contains(fieldsOf(before)))
            problems << subject + " changes the fields, not a result";
        else if (differences(before, expected, tolerance).isEmpty())
            problems << subject + " is not needed";
    }
    return problems + differences(expected, actual, tolerance);
}

} // namespace retrylab::released

#include "fuzz/mutation.h"

#include <QJsonArray>
#include <QSqlDatabase>
#include <QSqlQuery>
#include <QSqlRecord>

namespace retrylab {

namespace {

QString anyText(Chance &chance)
{
    QString text;
    for (qsizetype count = chance.below(70); count > 0; --count)
        text += chance.below(8) ? QChar(ushort(32 + chance.below(90))) : QChar(ushort(chance.below(0x10000)));
    return text;
}

/// One like it: readers get further with what they almost expect.
QJsonValue other(const QJsonValue &value, Chance &chance)
{
    switch (value.type()) {
    case QJsonValue::Object: return mutated(value.toObject(), chance);
    case QJsonValue::Array: {
        QJsonArray array = value.toArray();
        const qsizetype at = chance.below(array.size());
        switch (chance.below(4)) {
        case 0: return {};
        case 1: if (!array.isEmpty()) array.removeAt(at); break;
        case 2: array.insert(at, array.isEmpty() ? QJsonValue() : array[chance.below(array.size())]); break;
        default: if (!array.isEmpty()) array[at] = other(array[at], chance);
        }
        return array;
    }
    case QJsonValue::Double: {
        const double number = value.toDouble();
        return QList<QJsonValue>{number + 1, number - 1, -number, 0, 0.5, 1e300, 2147483648.0, QString::number(number)}[chance.below(8)];
    }
    case QJsonValue::String: {
        const QString text = value.toString();
        return QList<QJsonValue>{QString(), text + text, text.chopped(std::min<qsizetype>(1, text.size())), text.toUpper(), anyText(chance),
                                 "-1", "9223372036854775807", 7}[chance.below(8)];
    }
    default: return QList<QJsonValue>{true, false, QJsonValue(), 1}[chance.below(4)];
    }
}

} // namespace

QByteArray mutated(QByteArray bytes, Chance &chance)
{
    static const QList<QByteArray> traps{
        "{", "}", "[", "]", "\"", ",", ":", "\\u0000", "\\ud800", "1e999", "-1", "0.5", "null", "true", "../../etc/passwd", "\xff\xfe",
        "\xe2\x80\xae", "{a.b.c}", "```", "#", "**", "`", "|", "9999999999999999999", "<img src=x>", QByteArray(3000, '['),
        QByteArray(20'000, 'A'), "\n## question x\n", "\n", "=", ".", "\"reply\"", "\"steps\"", "\"title\"", "\"relay\""};
    for (qsizetype changes = 1 + chance.below(4); changes > 0; --changes) {
        const qsizetype at = chance.below(bytes.size()), length = std::min(chance.below(40), bytes.size() - at);
        switch (chance.below(5)) {
        case 0: bytes.remove(at, length); break;
        case 1: bytes.insert(at, bytes.mid(chance.below(bytes.size()), length)); break;
        case 2: bytes.insert(at, chance.oneOf(traps)); break;
        case 3: bytes.replace(at, length, chance.oneOf(traps)); break;
        default:
            if (!bytes.isEmpty())
                bytes[at] = char(chance.below(256));
        }
    }
    return bytes;
}

QByteArray mutatedDatabase(QByteArray bytes, Chance &chance)
{
    static const QList<QByteArray> extremes{QByteArray(1, '\0'), QByteArray(4, '\0'), QByteArray(4, '\xff'), "\x7f\xff\xff\xff", "\x80",
                                            QByteArray(100, '\0'), "CREATE VIEW", "CREATE TABLE"};
    for (qsizetype changes = 1 + chance.below(6); changes > 0 && !bytes.isEmpty(); --changes) {
        // Most of what a reader goes by is at the beginning of the file and of its pages.
        const qsizetype page = chance.below(3) ? 4096 * chance.below(bytes.size() / 4096) : 0;
        const qsizetype at = std::min(page + chance.below(chance.below(2) ? 120 : 4096), bytes.size() - 1);
        if (chance.below(40) == 0)
            bytes.truncate(at);
        else if (chance.below(3) == 0)
            bytes[at] = char(chance.below(256));
        else if (const QByteArray &extreme = chance.oneOf(extremes); at + extreme.size() < bytes.size())
            bytes.replace(at, extreme.size(), extreme);
    }
    return bytes;
}

QByteArray editDatabase(const QString &path, Chance &chance)
{
    static const QStringList edits{"UPDATE $t SET $c = $v", "UPDATE $t SET rowid = $v WHERE rowid = 1", "DROP TABLE $t", "ALTER TABLE $t DROP COLUMN $c",
        "CREATE TABLE copy AS SELECT * FROM $t UNION ALL SELECT * FROM $t;DROP TABLE $t;ALTER TABLE copy RENAME TO $t;UPDATE $t SET $c = $v"};
    static const QStringList values{"NULL", "0", "-1", "0.5", "''", "'text'", "x'ff00'", "9223372036854775807", "-9223372036854775808"};
    QStringList done{"PRAGMA synchronous=OFF"};
    {
        QSqlDatabase db = QSqlDatabase::addDatabase("QSQLITE", path);
        db.setDatabaseName(path);
        db.open();
        for (qsizetype count = 1 + chance.below(2); count > 0; --count) {
            const QString table = chance.oneOf(db.tables());
            const QSqlRecord columns = db.record(table);
            QString edit = chance.oneOf(edits);
            edit.replace("$t", table).replace("$c", columns.fieldName(int(chance.below(columns.count()))));
            done << edit.replace("$v", chance.oneOf(values)).split(u';');
        }
        for (const QString &statement : done)
            QSqlQuery(db).exec(statement); // SQLite refuses some of them.
    }
    QSqlDatabase::removeDatabase(path);
    return done.join(u'\n').toUtf8();
}

QJsonObject mutated(QJsonObject json, Chance &chance)
{
    if (json.isEmpty())
        return {{anyText(chance), true}};
    const QString key = json.keys()[chance.below(json.size())];
    if (chance.below(12) == 0)
        json.remove(key);
    else if (chance.below(20) == 0)
        json[anyText(chance)] = json[key];
    else
        json[key] = other(json[key], chance);
    return json;
}

} // namespace retrylab

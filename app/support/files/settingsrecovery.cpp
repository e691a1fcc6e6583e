#include "support/files/settingsrecovery.h"

#include "support/files/damagedfile.h"
#include "support/files/initext.h"

#include <QHash>
#include <QJsonDocument>
#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

enum class SettingType { Text, Number, Flag, Bytes, Json, Design };

/// A key that is missing here is still recovered, but its value is not checked.
std::optional<SettingType> typeOfSetting(const QString &key)
{
    static const auto types = [] {
        QHash<QString, SettingType> all;
        const auto add = [&all](SettingType type, const QString &keys) {
            for (const QString &one : keys.split(u' '))
                all.insert(one, type);
        };
        add(SettingType::Text, u"file language lastLesson lastLessonFolder learner lessons ownProgram ownRows recentFiles "
                               "recentLectures figure/colours figure/format figure/preset figure/scale"_s);
        add(SettingType::Number, u"page presentationTextSize scheme speed textSize figure/width"_s);
        add(SettingType::Flag, u"animations asksAtDeath designCode hideOutcomes figure/masked"_s);
        add(SettingType::Bytes, u"geometry layout"_s);
        add(SettingType::Json, u"experiment retention"_s);
        return all;
    }();
    if (key.startsWith(u"designs/own-"))
        return SettingType::Design;
    return types.contains(key) ? std::optional(types[key]) : std::nullopt;
}

bool isValidSetting(const QString &key, const QVariant &value, DesignCheck isDesign)
{
    bool isNumber = false;
    switch (typeOfSetting(key).value_or(SettingType::Text)) {
    case SettingType::Text: return true;
    case SettingType::Number: value.toDouble(&isNumber); return isNumber;
    case SettingType::Flag: return QStringList{u"true"_s, u"false"_s, u"1"_s, u"0"_s}.contains(value.toString().toLower());
    case SettingType::Bytes: return value.typeId() == QMetaType::QByteArray;
    case SettingType::Json: return QJsonDocument::fromJson(value.toByteArray()).isObject();
    case SettingType::Design: return isDesign(value.toString().toUtf8());
    }
    return true;
}

/// Reads a settings file line by line, so that damage stays within its line.
class SettingsScanner
{
public:
    /// Without `isDesign`, values are not checked.
    SettingsScanner(const QByteArray &bytes, DesignCheck isDesign) : m_isDesign(isDesign)
    {
        const QString text = textOfDamagedFile(bytes);
        isDamaged = hasHoles = text.trimmed().isEmpty();
        const QStringList lines = text.split(u'\n');
        for (qsizetype i = 0; i < lines.size(); ++i) {
            const qsizetype before = damaged.size();
            readLine(lines[i]);
            hasHoles |= i == lines.size() - 1 && damaged.size() > before; // The file was cut off.
        }
    }

    QVariantMap values;
    QList<std::pair<QString, QString>> damaged; ///< The key, which is empty if it is unreadable, and the line.
    bool isDamaged = false, hasHoles = false;

private:
    void readLine(const QString &line)
    {
        const auto isBad = [](QChar c) { return c < u' ' && c != u'\t'; };
        const qsizetype first = std::find_if(line.begin(), line.end(), isBad) - line.begin();
        if (first == line.size())
            return readDecodedLine(line);
        const QString head = line.first(first), tail = line.last(std::find_if(line.rbegin(), line.rend(), isBad) - line.rbegin());
        const QString key = entryOf(head).first;
        isDamaged = true;
        hasHoles |= key.isEmpty() || line.size() - head.size() - tail.size() > 1;
        // The damage may have replaced a line break.
        const bool startsAnew = isHeader(tail) || typeOfSetting(entryOf(tail).first);
        damaged.append({key, startsAnew ? head : line});
        if (startsAnew)
            readDecodedLine(tail);
    }

    void readDecodedLine(const QString &line)
    {
        const QString trimmed = line.trimmed();
        if (trimmed.isEmpty() || trimmed.startsWith(u';') || trimmed.startsWith(u'#'))
            return;
        if (isHeader(trimmed)) {
            m_header = trimmed;
            isDamaged |= isMisspelt(trimmed);
            return;
        }
        const auto [key, value] = entryOf(line);
        if (!key.isEmpty() && (!m_isDesign || isValidSetting(key, value, m_isDesign))) {
            values.insert(key, value);
            return;
        }
        isDamaged = true;
        hasHoles |= key.isEmpty();
        damaged.append({key, line});
    }

    static bool isHeader(const QString &line)
    {
        static const QRegularExpression header(uR"(^\[[^\]=]{1,200}\]\s*([;#].*)?$)"_s);
        return line.contains(header);
    }

    /// One character differs from a known header.
    static bool isMisspelt(const QString &header)
    {
        const auto isNear = [&header](const QString &known) {
            const auto [a, b] = std::mismatch(header.begin(), header.end(), known.begin(), known.end());
            return header.size() == known.size() && a != header.end() && std::equal(a + 1, header.end(), b + 1) &&
                   header.compare(u"[General]", Qt::CaseInsensitive) != 0;
        };
        return isNear(u"[General]"_s) || isNear(u"[designs]"_s) || isNear(u"[figure]"_s);
    }

    /// A known key returns to its own section, in case the header was damaged.
    std::pair<QString, QVariant> entryOf(const QString &line) const
    {
        const QVariantMap entry = parseIni(m_header + u'\n' + line);
        if (entry.isEmpty())
            return {};
        const QString &key = entry.firstKey();
        const QString name = key.section(u'/', 1).isEmpty() ? key : key.section(u'/', 1);
        if (isDamaged && !typeOfSetting(key)) {
            for (const QString &section : {QString(), u"designs/"_s, u"figure/"_s}) {
                if (typeOfSetting(section + name))
                    return {section + name, entry.first()};
            }
        }
        return {key, entry.first()};
    }

    DesignCheck m_isDesign;
    QString m_header;
};

QString designTitleIn(const QString &line)
{
    static const QRegularExpression title(uR"re(\\"title\\": ?\\"([^\x00-\x1f]{1,120}?)(?<!\\)\\")re"_s);
    return title.match(line).captured(1);
}

} // namespace

RecoveredSettings recoverSettings(const QByteArray &bytes, const std::optional<QByteArray> &backup, DesignCheck isDesign)
{
    // The format has no end marker, so only the backup can show that the file was cut off between two entries.
    const bool isCutOff = backup && backup->startsWith(bytes) && backup->trimmed() != bytes.trimmed();
    const SettingsScanner file(isCutOff ? QByteArray() : bytes, bytes == backup ? nullptr : isDesign);
    RecoveredSettings recovered{file.values, file.isDamaged, false, {}, {}, file.hasHoles};
    if (!file.isDamaged)
        return recovered;

    const SettingsScanner lastGood(backup.value_or(QByteArray()), isDesign);
    recovered.values = lastGood.values;
    recovered.values.insert(file.values);
    recovered.usedBackup = recovered.values.size() > file.values.size();
    recovered.mayHaveLostMore = file.hasHoles && lastGood.isDamaged;
    for (const auto &[key, line] : file.damaged) {
        if (key.isEmpty() ? !lastGood.isDamaged : recovered.values.contains(key))
            continue;
        if (const QString title = designTitleIn(line); key.startsWith(u"designs/") || (key.isEmpty() && !title.isEmpty()))
            recovered.lostDesigns << (title.isEmpty() ? key.section(u'/', 1).left(60) : title);
        else if (!key.isEmpty())
            recovered.lostKeys << key.left(60);
    }
    return recovered;
}

} // namespace retrylab

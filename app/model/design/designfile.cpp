#include "model/design/designfile.h"

#include "support/files/atomicwrite.h"
#include "support/files/filekind.h"
#include "support/files/textfile.h"
#include "support/files/typedpath.h"
#include "support/i18n/contexts.h"

#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>
#include <array>

namespace retrylab {

namespace {

struct DesignFileText { Q_DECLARE_TR_FUNCTIONS(DesignFile) };

constexpr QStringView kOwnId = u"own"; ///< Of a design that has no other name than its title.

struct Field
{
    const char16_t *name;
    QJsonValue::Type type;
    bool isNeeded;
};
constexpr std::array kFields{
    Field{u"format", QJsonValue::String, true},         Field{u"version", QJsonValue::Double, true},
    Field{u"title", QJsonValue::String, true},          Field{u"steps", QJsonValue::Array, true},
    Field{u"recordKey", QJsonValue::Bool, true},        Field{u"leaseSeconds", QJsonValue::Double, false},
    Field{u"relay", QJsonValue::Array, false},          Field{u"maxAgeSeconds", QJsonValue::Double, false},
    Field{u"payloadAsJson", QJsonValue::Bool, false},   Field{u"anyPayload", QJsonValue::Bool, false},
    Field{u"vocabulary", QJsonValue::String, false},
};

Error refusal(const QString &why)
{
    return {ErrorCode::BadArgument, why, {}};
}

QString typeWord(QJsonValue::Type type)
{
    switch (type) {
    case QJsonValue::String: return DesignFileText::tr("a string");
    case QJsonValue::Double: return DesignFileText::tr("an integer");
    case QJsonValue::Bool: return DesignFileText::tr("true or false");
    default: return DesignFileText::tr("a list");
    }
}

std::optional<Error> problemOfFields(const QJsonObject &json)
{
    for (const Field &field : kFields) {
        const QString name = QString::fromUtf16(field.name);
        const QJsonValue value = json[name];
        if (value.isUndefined() && field.isNeeded)
            return refusal(DesignFileText::tr("The field “%1” is missing.").arg(name));
        if (!value.isUndefined() && value.type() != field.type)
            return refusal(DesignFileText::tr("The field “%1” must be %2.").arg(name, typeWord(field.type)));
    }
    for (const QString &name : json.keys()) {
        if (std::none_of(kFields.begin(), kFields.end(), [&](const Field &field) { return name == QStringView(field.name); }))
            return refusal(DesignFileText::tr("Unknown field “%1”.").arg(quotable(name)));
    }
    return std::nullopt;
}

/// With the file's name before what is wrong in it.
Error inFile(const QString &path, const Error &error)
{
    return refusal(DesignFileText::tr("%1: %2").arg(QDir::toNativeSeparators(path), error.text()));
}

} // namespace

Result<Design> readDesign(const QByteArray &bytes)
{
    if (const FileKind kind = kindOfContent(bytes); kind == FileKind::Database)
        return refusal(DesignFileText::tr("This is an SQLite database, not a design."));
    else if (kind == FileKind::Runs || kind == FileKind::Page)
        return refusal(DesignFileText::tr("This is a file of saved runs, not a design."));
    if (bytes.size() > maxDesignFileBytes)
        return refusal(DesignFileText::tr("The file is too large for a design (limit: %1 KiB).").arg(maxDesignFileBytes / 1024));
    const JsonText text(bytes);
    if (const auto &trouble = text.trouble)
        return refusal(trouble->line == 0 ? trouble->why : DesignFileText::tr("Invalid JSON on line %1: %2.").arg(trouble->line).arg(trouble->why));
    QJsonObject json = text.document.object();
    if (json[u"format"].toString() != designFormatName)
        return refusal(DesignFileText::tr("Not a Retry Lab design: the field “format” must be “%1”.").arg(designFormatName));
    const int version = json[u"version"].toInt(-1);
    if (version > designFileVersion)
        return refusal(DesignFileText::tr("The file was created by a newer Retry Lab (file version %1; supported version: %2).").arg(version).arg(designFileVersion));
    if (version < 1)
        return refusal(DesignFileText::tr("The field “%1” must be %2.").arg(QStringLiteral("version"), typeWord(QJsonValue::Double)));
    if (const auto problem = problemOfFields(json))
        return *problem;
    json[u"id"] = kOwnId.toString();
    return Design::draftFromJson(json);
}

QByteArray writeDesign(const Design &design)
{
    Design copy = design;
    copy.id = kOwnId.toString(); // The file has no ID that could imply the vocabulary.
    QJsonObject json = copy.toJson();
    json.remove(u"id");
    json[u"format"] = designFormatName.toString();
    json[u"version"] = designFileVersion;
    json[u"title"] = design.title();
    return QJsonDocument(json).toJson();
}

Result<Design> loadDesign(const QString &path)
{
    QFile file(path);
    if (const QFileInfo info(path); info.exists() && !info.isFile()) // A pipe might never end, or never begin.
        return inFile(path, refusal(info.isDir() ? DesignFileText::tr("This is a folder, not a file.") : DesignFileText::tr("This is not a regular file.")));
    if (!file.open(QIODevice::ReadOnly))
        return inFile(path, refusal(file.errorString()));
    auto design = readDesign(file.read(maxDesignFileBytes + 1));
    if (!design)
        return inFile(path, design.error());
    return design;
}

Result<> saveDesign(const Design &design, const QString &path)
{
    const QByteArray bytes = writeDesign(design);
    if (const auto readable = readDesign(bytes); !readable)
        return inFile(path, readable.error());
    return writeWhole(path, bytes);
}

Result<Design> designOfArgument(const QString &argument)
{
    const auto wrong = [](const QString &why) { return Error{ErrorCode::BadArgument, why, {}}; };
    if (const Design *builtIn = findDesign(argument))
        return *builtIn;
    const QString path = argument.startsWith(u"~/") ? pathFromText(argument) : argument;
    if (!path.endsWith(u".json") && !QFileInfo::exists(path))
        return wrong(DesignFileText::tr("unknown design “%1”; expected one of: %2").arg(argument, designIds()));
    const auto design = loadDesign(path);
    if (!design)
        return design;
    if (const auto problem = problemOf(*design))
        return wrong(DesignFileText::tr("%1 cannot run: %2").arg(argument, problem->text()));
    return design;
}

QString designIds()
{
    QStringList ids;
    for (const Design &design : builtInDesigns())
        ids << design.id;
    return ids.join(QStringLiteral(", "));
}

namespace {

QString withChoices(const QString &refusal, const QStringList &choices)
{
    return CommandLineText::tr("%1; expected one of: %2").arg(refusal, choices.join(QStringLiteral(", ")));
}

} // namespace

QString noKillPointText(const QString &given, const QString &name, const Design &design, bool alsoOfRelay)
{
    QStringList points;
    for (int gap = 0; gap < design.killPointCount(); ++gap)
        points << killPointId(design, gap);
    for (int gap = 0; alsoOfRelay && !design.relay.isEmpty() && gap <= design.relay.size(); ++gap)
        points << relayKillPointId(design, gap);
    return withChoices(CommandLineText::tr("--kill: “%1” is not a kill point of %2").arg(given, name), points);
}

QString noStepText(const QString &given, const QString &name, const Design &design)
{
    QStringList steps;
    for (const Step step : design.steps)
        steps << stepId(step);
    steps.removeDuplicates();
    return withChoices(CommandLineText::tr("--inside: “%1” is not a step of %2").arg(given, name), steps);
}

} // namespace retrylab

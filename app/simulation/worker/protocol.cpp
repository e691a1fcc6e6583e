#include "simulation/worker/protocol.h"

#include "model/events/reportjson.h"
#include "model/experiment/experimentfields.h"

#include <QJsonDocument>

#include <algorithm>
#include <array>

namespace retrylab::protocol {

constexpr FieldRule fileOpField = optionalField.within(0, 1'000'000);

template<typename Archive>
void fields(Archive &archive, Open &open)
{
    archive(u"file", open.file, requiredField);
    archive(u"skipsSyncs", open.skipsSyncs);
    archive(u"journal", open.settings.journal, requiredField);
    archive(u"synchronous", open.settings.synchronous, requiredField);
    archive(u"lockWaitMs", open.settings.lockWaitMs, requiredField.within(0, 3'600'000));
    archive(u"checkpointsEachCommit", open.settings.checkpointsEachCommit);
    archive(u"reportsData", open.reportsData);
}

template<typename Archive>
void fields(Archive &archive, Handle &handle)
{
    archive(u"design", handle.design, requiredField);
    archive(u"request", handle.request, requiredField);
    archive(u"labSeconds", handle.labSeconds, requiredField);
    archive(u"firstSentSeconds", handle.firstSentSeconds, requiredField);
    archive(u"relay", handle.relay, requiredField);
    archive(u"follows", handle.follows);
    archive(u"skipsPromisedIds", handle.skipsPromisedIds);
    archive(u"clearsMemory", handle.clearsMemory);
    archive.check(u"relay", !handle.relay || !handle.design.relay.isEmpty());
}

template<typename Archive>
void fields(Archive &archive, Go &go)
{
    archive(u"until", go.until, stepField);
    archive(u"untilOp", go.untilOp, fileOpField);
}

template<typename Archive>
void fields(Archive &archive, OpenOutside &open)
{
    archive(u"file", open.file, requiredField);
    archive(u"recognises", open.recognises, requiredField);
    archive(u"skipsSyncs", open.skipsSyncs);
}

template<typename Archive>
void fields(Archive &archive, Serve &serve)
{
    archive(u"call", serve.call, requiredField);
    archive(u"stop", serve.stop, requiredField);
    archive(u"payload", serve.payload);
}

template<typename Archive>
void fields(Archive &archive, Refund &refund)
{
    archive(u"charge", refund.charge, requiredField);
}

/// These fields never change, so that a worker of any version can be identified.
template<typename Archive>
void fields(Archive &archive, Hello &hello)
{
    archive(u"pid", hello.pid, requiredField);
    archive(u"sqlite", hello.sqlite, requiredField);
    archive(u"version", hello.version, requiredField);
}

template<typename Archive>
void fields(Archive &archive, Opened &opened)
{
    archive(u"locked", opened.isLocked);
}

template<typename Archive>
void fields(Archive &archive, At &at)
{
    archive(u"step", at.step, stepField);
    archive(u"op", at.op, fileOpField, -1);
    if (at.op >= 0) {
        archive(u"file", at.file);
        archive.check(u"file", at.file.has_value());
        archive(u"ops", at.done);
    }
}

template<typename Archive>
void fields(Archive &archive, Blocked &blocked)
{
    archive(u"step", blocked.step, stepField);
}

template<typename Archive>
void fields(Archive &archive, Answer &answer)
{
    fields(archive, answer.reply);
    archive(u"goesOn", answer.goesOn);
}

template<typename Archive>
void fields(Archive &archive, Trouble &trouble)
{
    fields(archive, trouble.error);
}

template<typename Archive>
void fields(Archive &archive, Served &served)
{
    archive(u"id", served.id, requiredField);
    archive(u"known", served.known, requiredField);
}

namespace {

/// How lines differ from run files.
struct LineJson
{
    static constexpr bool appliesRules = true;
    static constexpr bool allowsUnknownFields = true;

    static QJsonValue write(qint64 id) { return QString::number(id); }
    static bool read(const QJsonValue &json, qint64 &id)
    {
        bool isValid = false;
        id = json.toString().toLongLong(&isValid);
        return isValid;
    }

    /// Unlike a run file, a line must have a design that can run.
    static QJsonValue write(const Design &design) { return design.toJson(); }
    static bool read(const QJsonValue &json, Design &design)
    {
        auto valid = Design::fromJson(json.toObject());
        if (valid)
            design = std::move(*valid);
        return bool(valid);
    }

    /// [kind, role, offset, bytes, optional data], which is compact, because a commit has many.
    static QJsonValue write(const FileOp &op)
    {
        QJsonArray parts{jsonOf(op.kind), jsonOf(op.role), op.offset, op.bytes};
        if (!op.data.isEmpty())
            parts.append(QString::fromLatin1(op.data.toBase64()));
        return parts;
    }
    static bool read(const QJsonValue &json, FileOp &op)
    {
        const QJsonArray parts = json.toArray();
        const auto readSize = [](const QJsonValue &part, qint64 &size) {
            size = part.toInteger(-1);
            return size >= 0 && size <= qint64(1) << 53; // Their sums cannot overflow.
        };
        op.data = QByteArray::fromBase64(parts.at(4).toString().toLatin1());
        return readJson(parts.at(0), op.kind) && readJson(parts.at(1), op.role) && readSize(parts.at(2), op.offset) &&
               readSize(parts.at(3), op.bytes) &&
               (parts.size() == 4 || (parts.size() == 5 && op.bytes > 0 && op.data.size() == op.bytes));
    }

    /// These enumerations are numbers.
    static QJsonValue write(TxnState state) { return int(state); }
    static QJsonValue write(ErrorCode code) { return int(code); }
    static QJsonValue write(Serve::Stop stop) { return int(stop); }
    static bool read(const QJsonValue &json, TxnState &state) { return readEnum(json, state, {}, TxnState::Write); }
    static bool read(const QJsonValue &json, ErrorCode &code) { return readEnum(json, code, {}, ErrorCode::WorkerDied); }
    static bool read(const QJsonValue &json, Serve::Stop &stop)
    {
        return readEnum(json, stop, Serve::Stop::Never, Serve::Stop::BeforeAnswering);
    }
    template<typename Enum>
    static bool readEnum(const QJsonValue &json, Enum &value, Enum first, Enum last)
    {
        int number = 0;
        const bool isNumber = readJson(json, number);
        value = Enum(number);
        return isNumber && value >= first && value <= last;
    }
};

/// The field that has the type of a line, and its value for each alternative of the variant, in order.
template<typename Variant>
struct LineTypes
{
    const char16_t *key;
    std::array<QStringView, std::variant_size_v<Variant>> names;
};
constexpr LineTypes<Command> kCommandTypes{
    u"do", {u"open", u"handle", u"go", u"giveUp", u"close", u"answer", u"openOutside", u"serve", u"refund"}};
constexpr LineTypes<Message> kMessageTypes{
    u"say", {u"hello", u"opened", u"closed", u"at", u"blocked", u"done", u"reply", u"finished", u"trouble", u"call", u"served"}};
static_assert(!kCommandTypes.names.back().isEmpty() && !kMessageTypes.names.back().isEmpty());

template<typename Archive, typename Line>
void lineFields(Archive &archive, Line &line)
{
    if constexpr (std::is_same_v<Line, Call>)
        archive(u"call", line, requiredField);
    else if constexpr (std::is_same_v<Line, CallAnswer>)
        archive(u"answer", line, requiredField);
    else if constexpr (!std::is_empty_v<Line>)
        fields(archive, line);
}

template<typename Variant>
QByteArray encodeLine(Variant line, const LineTypes<Variant> &types)
{
    JsonWriter<LineJson> writer;
    writer(types.key, types.names[line.index()].toString());
    std::visit([&writer](auto &one) { lineFields(writer, one); }, line);
    return QJsonDocument(writer.json()).toJson(QJsonDocument::Compact) + '\n';
}

Error malformed(const QString &why)
{
    return {ErrorCode::Protocol, {}, why};
}

/// Reads the alternative that has this name, searching from Index.
template<typename Variant, std::size_t Index = 0>
Result<Variant> readLine(const QJsonObject &json, const QString &name, const LineTypes<Variant> &types)
{
    if constexpr (Index == std::variant_size_v<Variant>) {
        return malformed(quotable(name));
    } else {
        if (name != types.names[Index])
            return readLine<Variant, Index + 1>(json, name, types);
        JsonReader<LineJson> reader(json);
        Variant line(std::in_place_index<Index>);
        lineFields(reader, std::get<Index>(line));
        if (!reader.succeeded())
            return malformed(reader.invalidField().toString());
        return line;
    }
}

template<typename Variant>
Result<Variant> decodeLine(QByteArrayView bytes, const LineTypes<Variant> &types)
{
    if (bytes.size() > maxLineBytes)
        return malformed(QStringLiteral("line too long; limit: %1 MiB").arg(maxLineBytes >> 20));
    QJsonParseError error;
    const QJsonDocument document = QJsonDocument::fromJson(bytes.toByteArray(), &error);
    if (error.error != QJsonParseError::NoError)
        return malformed(error.errorString());
    if (!document.isObject())
        return malformed(QStringLiteral("not an object"));
    const QJsonObject json = document.object();
    return readLine(json, json.value(QStringView(types.key)).toString(), types);
}

} // namespace

QByteArray encode(const Command &command)
{
    return encodeLine(command, kCommandTypes);
}

QByteArray encode(const Message &message)
{
    return encodeLine(message, kMessageTypes);
}

Result<Command> decodeCommand(QByteArrayView line)
{
    return decodeLine(line, kCommandTypes);
}

Result<Message> decodeMessage(QByteArrayView line)
{
    return decodeLine(line, kMessageTypes);
}

} // namespace retrylab::protocol

#include "simulation/worker/protocol.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>
#include <array>
#include <cmath>

namespace retrylab::protocol {

namespace {

template<typename... Ts>
struct Overloaded : Ts... { using Ts::operator()...; };
template<typename... Ts>
Overloaded(Ts...) -> Overloaded<Ts...>;

QByteArray line(const QJsonObject &json)
{
    return QJsonDocument(json).toJson(QJsonDocument::Compact) + '\n';
}

Error malformed(const QString &why)
{
    return {ErrorCode::Protocol, {}, why};
}

/// Reads fields and remembers the first that is missing or of the wrong type.
class Reader
{
public:
    explicit Reader(QJsonObject json) : m_json(std::move(json)) {}

    QString text(QLatin1StringView key)
    {
        const QJsonValue value = m_json[key];
        need(value.isString(), key);
        return value.toString();
    }
    bool flag(QLatin1StringView key)
    {
        const QJsonValue value = m_json[key];
        need(value.isBool(), key);
        return value.toBool();
    }
    /// Ids can exceed what a JSON number holds exactly, so they travel as text.
    qint64 id(QLatin1StringView key)
    {
        bool ok = false;
        const qint64 value = m_json[key].toString().toLongLong(&ok);
        need(ok, key);
        return value;
    }
    std::optional<qint64> optionalId(QLatin1StringView key)
    {
        return has(key) ? std::optional(id(key)) : std::nullopt;
    }
    std::optional<bool> optionalFlag(QLatin1StringView key)
    {
        return has(key) ? std::optional(flag(key)) : std::nullopt;
    }
    QString optionalText(QLatin1StringView key) { return has(key) ? text(key) : QString(); }
    int number(QLatin1StringView key, int low, int high)
    {
        const double value = m_json[key].toDouble(std::nan(""));
        const bool ok = std::trunc(value) == value && value >= low && value <= high;
        need(ok, key);
        return ok ? int(value) : low;
    }
    std::optional<int> optionalNumber(QLatin1StringView key, int low, int high)
    {
        return has(key) ? std::optional(number(key, low, high)) : std::nullopt;
    }
    QJsonValue value(QLatin1StringView key) const { return m_json[key]; }
    QJsonArray optionalArray(QLatin1StringView key)
    {
        need(!has(key) || m_json[key].isArray(), key);
        return m_json[key].toArray();
    }
    QJsonObject object(QLatin1StringView key)
    {
        const QJsonValue value = m_json[key];
        need(value.isObject(), key);
        return value.toObject();
    }
    void need(bool ok, QLatin1StringView key)
    {
        if (!ok && m_problem.isEmpty())
            m_problem = key;
    }

    bool ok() const { return m_problem.isEmpty(); }
    Error error() const { return malformed(m_problem); }

private:
    bool has(QLatin1StringView key) const { return m_json.contains(key); }

    QJsonObject m_json;
    QString m_problem;
};

template<typename T, typename Variant>
Result<Variant> checked(const Reader &reader, T value)
{
    if (!reader.ok())
        return reader.error();
    return Variant(std::move(value));
}

Result<QJsonObject> parse(QByteArrayView bytes)
{
    if (bytes.size() > maxLineBytes)
        return malformed(QStringLiteral("line too long; limit: %1 MiB").arg(maxLineBytes >> 20));
    QJsonParseError error;
    const QJsonDocument document = QJsonDocument::fromJson(bytes.toByteArray(), &error);
    if (error.error != QJsonParseError::NoError)
        return malformed(error.errorString());
    if (!document.isObject())
        return malformed(QStringLiteral("not an object"));
    return document.object();
}

constexpr QLatin1StringView kDo{"do"};
constexpr QLatin1StringView kSay{"say"};
constexpr int kMaxStep = 1000;
constexpr int kMaxOp = 1'000'000;

/// [kind, file, offset, bytes]: there are many, and each is read by this program alone.
QJsonArray fileOpJson(const FileOp &op)
{
    QJsonArray parts{fileOpId(op.kind), fileRoleId(op.role), double(op.offset), double(op.bytes)};
    if (!op.data.isEmpty())
        parts.append(QString::fromLatin1(op.data.toBase64()));
    return parts;
}

void addFileOps(QJsonObject &json, const QList<FileOp> &ops)
{
    QJsonArray array;
    for (const FileOp &op : ops)
        array.append(fileOpJson(op));
    if (!ops.isEmpty())
        json[u"ops"] = array;
}

std::optional<FileOp> fileOpFromJson(const QJsonValue &value)
{
    constexpr double most = 9'007'199'254'740'992.0; // Whole numbers are exact up to here.
    const QJsonArray parts = value.toArray();
    const auto kind = fileOpFromId(parts.at(0).toString());
    const auto role = fileRoleFromId(parts.at(1).toString());
    const double offset = parts.at(2).toDouble(-1);
    const double bytes = parts.at(3).toDouble(-1);
    const auto isSize = [](double number) { return number >= 0 && number <= most && std::trunc(number) == number; };
    if (parts.size() < 4 || parts.size() > 5 || !kind || !role || !isSize(offset) || !isSize(bytes))
        return std::nullopt;
    FileOp op;
    op.kind = *kind;
    op.role = *role;
    op.offset = qint64(offset);
    op.bytes = qint64(bytes);
    op.data = QByteArray::fromBase64(parts.at(4).toString().toLatin1());
    return parts.size() == 4 || (op.bytes > 0 && op.data.size() == op.bytes) ? std::optional(op) : std::nullopt;
}

QList<FileOp> fileOpsFrom(Reader &in)
{
    QList<FileOp> ops;
    for (const QJsonValue &value : in.optionalArray(QLatin1StringView("ops"))) {
        const auto op = fileOpFromJson(value);
        in.need(op.has_value(), QLatin1StringView("ops"));
        ops.append(op.value_or(FileOp()));
    }
    return ops;
}

QJsonObject requestJson(const Request &request)
{
    return {{QStringLiteral("scope"), request.scope},
            {QStringLiteral("rid"), request.rid},
            {QStringLiteral("payload"), request.payload}};
}

constexpr std::array kCallKinds{u"mail", u"charge", u"find", u"keep"};

QJsonObject callJson(const Call &call)
{
    return {{QStringLiteral("step"), call.step},
            {QStringLiteral("kind"), QString::fromUtf16(kCallKinds[std::size_t(call.kind)])},
            {QStringLiteral("number"), call.number},
            {QStringLiteral("recipient"), call.recipient},
            {QStringLiteral("text"), call.text}};
}

Call callFrom(Reader &in)
{
    const QString kind = in.text(QLatin1StringView("kind"));
    const auto known = std::find(kCallKinds.begin(), kCallKinds.end(), kind);
    in.need(known != kCallKinds.end(), QLatin1StringView("kind"));
    return {in.number(QLatin1StringView("step"), 0, kMaxStep),
            known == kCallKinds.end() ? Call::Kind::Mail : Call::Kind(known - kCallKinds.begin()),
            in.text(QLatin1StringView("number")), in.text(QLatin1StringView("recipient")), in.text(QLatin1StringView("text"))};
}

QJsonObject answerJson(const CallAnswer &answer)
{
    return {{QStringLiteral("id"), QString::number(answer.id)},
            {QStringLiteral("known"), answer.known},
            {QStringLiteral("error"), answer.error},
            {QStringLiteral("mayBeDone"), answer.mayBeDone}};
}

CallAnswer answerFrom(Reader &in)
{
    return {in.id(QLatin1StringView("id")), in.flag(QLatin1StringView("known")), in.text(QLatin1StringView("error")),
            in.flag(QLatin1StringView("mayBeDone"))};
}

} // namespace

QByteArray encode(const Command &command)
{
    return std::visit(
        Overloaded{
            [](const Open &c) {
                return line({{kDo, QStringLiteral("open")},
                             {QStringLiteral("file"), c.file},
                             {QStringLiteral("journal"), journalWord(c.settings.journal)},
                             {QStringLiteral("synchronous"), synchronousWord(c.settings.synchronous)},
                             {QStringLiteral("lockWaitMs"), c.settings.lockWaitMs},
                             {QStringLiteral("reportsData"), c.reportsData},
                             {QStringLiteral("skipsSyncs"), c.skipsSyncs}});
            },
            [](const Handle &c) {
                return line({{kDo, QStringLiteral("handle")},
                             {QStringLiteral("design"), c.design.toJson()},
                             {QStringLiteral("request"), requestJson(c.request)},
                             {QStringLiteral("labSeconds"), QString::number(c.labSeconds)},
                             {QStringLiteral("firstSentSeconds"), QString::number(c.firstSentSeconds)},
                             {QStringLiteral("relay"), c.relay},
                             {QStringLiteral("follows"), c.follows},
                             {QStringLiteral("skipsPromisedIds"), c.skipsPromisedIds}});
            },
            [](const Go &c) {
                QJsonObject json{{kDo, QStringLiteral("go")}, {QStringLiteral("until"), c.until}};
                if (c.untilOp)
                    json[u"untilOp"] = *c.untilOp;
                return line(json);
            },
            [](const GiveUp &) { return line({{kDo, QStringLiteral("giveUp")}}); },
            [](const Close &) { return line({{kDo, QStringLiteral("close")}}); },
            [](const CallAnswer &c) {
                return line({{kDo, QStringLiteral("answer")}, {QStringLiteral("answer"), answerJson(c)}});
            },
            [](const OpenOutside &c) {
                return line({{kDo, QStringLiteral("openOutside")},
                             {QStringLiteral("file"), c.file},
                             {QStringLiteral("recognises"), c.recognises},
                             {QStringLiteral("skipsSyncs"), c.skipsSyncs}});
            },
            [](const Serve &c) {
                return line({{kDo, QStringLiteral("serve")},
                             {QStringLiteral("call"), callJson(c.call)},
                             {QStringLiteral("stop"), int(c.stop)}});
            },
            [](const Refund &c) {
                return line({{kDo, QStringLiteral("refund")}, {QStringLiteral("charge"), QString::number(c.charge)}});
            },
        },
        command);
}

Result<Command> decodeCommand(QByteArrayView bytes)
{
    const auto json = parse(bytes);
    if (!json)
        return json.error();
    Reader in(*json);
    const QString verb = in.text(kDo);
    if (verb == u"open") {
        Open open{in.text(QLatin1StringView("file")), {}, in.optionalFlag(QLatin1StringView("skipsSyncs")).value_or(false)};
        const auto journal = journalFromWord(in.text(QLatin1StringView("journal")));
        const auto synchronous = synchronousFromWord(in.text(QLatin1StringView("synchronous")));
        in.need(journal.has_value(), QLatin1StringView("journal"));
        in.need(synchronous.has_value(), QLatin1StringView("synchronous"));
        open.settings = {journal.value_or(Journal::Delete), synchronous.value_or(Synchronous::Full),
                         in.number(QLatin1StringView("lockWaitMs"), 0, 3'600'000)};
        open.reportsData = in.optionalFlag(QLatin1StringView("reportsData")).value_or(false);
        return checked<Open, Command>(in, open);
    }
    if (verb == u"handle") {
        const auto design = Design::fromJson(in.object(QLatin1StringView("design")));
        if (!design)
            return malformed(QStringLiteral("design"));
        Reader request(in.object(QLatin1StringView("request")));
        const Request read{request.text(QLatin1StringView("scope")), request.text(QLatin1StringView("rid")),
                           request.text(QLatin1StringView("payload"))};
        in.need(request.ok(), QLatin1StringView("request"));
        const Handle handle{*design, read, in.id(QLatin1StringView("labSeconds")), in.id(QLatin1StringView("firstSentSeconds")),
                            in.flag(QLatin1StringView("relay")), in.optionalText(QLatin1StringView("follows")),
                            in.optionalFlag(QLatin1StringView("skipsPromisedIds")).value_or(false)};
        in.need(!handle.relay || !design->relay.isEmpty(), QLatin1StringView("relay"));
        return checked<Handle, Command>(in, handle);
    }
    if (verb == u"go")
        return checked<Go, Command>(in, {in.number(QLatin1StringView("until"), 0, kMaxStep),
                                         in.optionalNumber(QLatin1StringView("untilOp"), 0, kMaxOp)});
    if (verb == u"giveUp")
        return Command(GiveUp{});
    if (verb == u"close")
        return Command(Close{});
    if (verb == u"answer") {
        Reader answer(in.object(QLatin1StringView("answer")));
        const CallAnswer read = answerFrom(answer);
        in.need(answer.ok(), QLatin1StringView("answer"));
        return checked<CallAnswer, Command>(in, read);
    }
    if (verb == u"openOutside")
        return checked<OpenOutside, Command>(in, {in.text(QLatin1StringView("file")), in.flag(QLatin1StringView("recognises")),
                                                  in.optionalFlag(QLatin1StringView("skipsSyncs")).value_or(false)});
    if (verb == u"serve") {
        Reader call(in.object(QLatin1StringView("call")));
        const Serve serve{callFrom(call), Serve::Stop(in.number(QLatin1StringView("stop"), -1, 1))};
        in.need(call.ok(), QLatin1StringView("call"));
        return checked<Serve, Command>(in, serve);
    }
    if (verb == u"refund")
        return checked<Refund, Command>(in, {in.id(QLatin1StringView("charge"))});
    return malformed(quotable(verb));
}

QByteArray encode(const Message &message)
{
    return std::visit(
        Overloaded{
            [](const Hello &m) {
                return line({{kSay, QStringLiteral("hello")},
                             {QStringLiteral("pid"), QString::number(m.pid)},
                             {QStringLiteral("sqlite"), m.sqlite},
                             {QStringLiteral("version"), m.version}});
            },
            [](const Opened &m) { return line({{kSay, QStringLiteral("opened")}, {QStringLiteral("locked"), m.isLocked}}); },
            [](const Closed &) { return line({{kSay, QStringLiteral("closed")}}); },
            [](const At &m) {
                QJsonObject json{{kSay, QStringLiteral("at")}, {QStringLiteral("step"), m.step}};
                if (m.file) {
                    json[u"op"] = m.op;
                    json[u"file"] = fileOpJson(*m.file);
                    addFileOps(json, m.done);
                }
                return line(json);
            },
            [](const Blocked &m) {
                return line({{kSay, QStringLiteral("blocked")}, {QStringLiteral("step"), m.step}});
            },
            [](const StepDone &m) {
                QJsonObject json{{kSay, QStringLiteral("done")},
                                 {QStringLiteral("step"), m.step},
                                 {QStringLiteral("inTransaction"), m.inTransaction},
                                 {QStringLiteral("txn"), int(m.txn)},
                                 {QStringLiteral("rolledBack"), m.rolledBack}};
                if (m.job)
                    json[u"job"] = QString::number(*m.job);
                if (m.record)
                    json[u"record"] = QString::number(*m.record);
                if (m.recordResult)
                    json[u"recordResult"] = QString::number(*m.recordResult);
                if (m.tookOver)
                    json[u"tookOver"] = true;
                if (m.found)
                    json[u"found"] = *m.found;
                if (m.foundResult)
                    json[u"foundResult"] = QString::number(*m.foundResult);
                if (m.message)
                    json[u"message"] = QString::number(*m.message);
                if (m.called)
                    json[u"called"] = answerJson(*m.called);
                if (!m.error.isEmpty())
                    json[u"error"] = m.error;
                addFileOps(json, m.ops);
                return line(json);
            },
            [](const Answer &m) {
                QJsonObject json{{kSay, QStringLiteral("reply")},
                                 {QStringLiteral("kind"), replyWord(m.reply.kind)},
                                 {QStringLiteral("detail"), m.reply.detail}};
                if (m.reply.result)
                    json[u"result"] = QString::number(*m.reply.result);
                if (m.reply.retryAfterSeconds > 0)
                    json[u"retryAfterSeconds"] = m.reply.retryAfterSeconds;
                if (m.goesOn)
                    json[u"goesOn"] = true;
                return line(json);
            },
            [](const Finished &) { return line({{kSay, QStringLiteral("finished")}}); },
            [](const Trouble &m) {
                return line({{kSay, QStringLiteral("trouble")},
                             {QStringLiteral("code"), int(m.error.code)},
                             {QStringLiteral("subject"), m.error.subject},
                             {QStringLiteral("detail"), m.error.detail}});
            },
            [](const Call &m) {
                return line({{kSay, QStringLiteral("call")}, {QStringLiteral("call"), callJson(m)}});
            },
            [](const Served &m) {
                return line({{kSay, QStringLiteral("served")},
                             {QStringLiteral("id"), QString::number(m.id)},
                             {QStringLiteral("known"), m.known}});
            },
        },
        message);
}

Result<Message> decodeMessage(QByteArrayView bytes)
{
    const auto json = parse(bytes);
    if (!json)
        return json.error();
    Reader in(*json);
    const QString verb = in.text(kSay);
    const auto step = [&in] { return in.number(QLatin1StringView("step"), 0, kMaxStep); };
    if (verb == u"hello") {
        return checked<Hello, Message>(in, {in.id(QLatin1StringView("pid")), in.text(QLatin1StringView("sqlite")),
                                            in.text(QLatin1StringView("version"))});
    }
    if (verb == u"opened")
        return Message(Opened{in.optionalFlag(QLatin1StringView("locked")).value_or(false)});
    if (verb == u"closed")
        return Message(Closed{});
    if (verb == u"at") {
        At at{step(), in.optionalNumber(QLatin1StringView("op"), 0, kMaxOp).value_or(-1), {}};
        if (at.op >= 0) {
            at.file = fileOpFromJson(in.value(QLatin1StringView("file")));
            in.need(at.file.has_value(), QLatin1StringView("file"));
            at.done = fileOpsFrom(in);
        }
        return checked<At, Message>(in, at);
    }
    if (verb == u"blocked")
        return checked<Blocked, Message>(in, {step()});
    if (verb == u"done") {
        StepDone done;
        done.step = step();
        done.inTransaction = in.flag(QLatin1StringView("inTransaction"));
        done.txn = TxnState(in.number(QLatin1StringView("txn"), 0, int(TxnState::Write)));
        done.rolledBack = in.flag(QLatin1StringView("rolledBack"));
        done.job = in.optionalId(QLatin1StringView("job"));
        done.record = in.optionalId(QLatin1StringView("record"));
        done.recordResult = in.optionalId(QLatin1StringView("recordResult"));
        done.tookOver = in.optionalFlag(QLatin1StringView("tookOver")).value_or(false);
        done.found = in.optionalFlag(QLatin1StringView("found"));
        done.foundResult = in.optionalId(QLatin1StringView("foundResult"));
        done.message = in.optionalId(QLatin1StringView("message"));
        if (!in.value(QLatin1StringView("called")).isUndefined()) {
            Reader called(in.object(QLatin1StringView("called")));
            done.called = answerFrom(called);
            in.need(called.ok(), QLatin1StringView("called"));
        }
        done.error = in.optionalText(QLatin1StringView("error"));
        done.ops = fileOpsFrom(in);
        return checked<StepDone, Message>(in, done);
    }
    if (verb == u"reply") {
        const auto kind = replyFromWord(in.text(QLatin1StringView("kind")));
        in.need(kind.has_value(), QLatin1StringView("kind"));
        return checked<Answer, Message>(in, {{kind.value_or(ReplyKind::Failed),
                                              in.optionalId(QLatin1StringView("result")),
                                              in.text(QLatin1StringView("detail")),
                                              in.optionalNumber(QLatin1StringView("retryAfterSeconds"), 1,
                                                                Design::maxLeaseSeconds).value_or(0)},
                                             in.optionalFlag(QLatin1StringView("goesOn")).value_or(false)});
    }
    if (verb == u"finished")
        return Message(Finished{});
    if (verb == u"trouble") {
        const int code = in.number(QLatin1StringView("code"), 0, int(ErrorCode::ScheduleMismatch));
        return checked<Trouble, Message>(in, {{ErrorCode(code), in.text(QLatin1StringView("subject")),
                                               in.text(QLatin1StringView("detail"))}});
    }
    if (verb == u"call") {
        Reader call(in.object(QLatin1StringView("call")));
        const Call read = callFrom(call);
        in.need(call.ok(), QLatin1StringView("call"));
        return checked<Call, Message>(in, read);
    }
    if (verb == u"served")
        return checked<Served, Message>(in, {in.id(QLatin1StringView("id")), in.flag(QLatin1StringView("known"))});
    return malformed(quotable(verb));
}

} // namespace retrylab::protocol

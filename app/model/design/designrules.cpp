// What a design may be: whether it can run, and how it is read and written.
#include "model/design/design.h"

#include "support/i18n/contexts.h"

#include <QJsonArray>

#include <algorithm>

namespace retrylab {

namespace {

constexpr qsizetype kMaxSteps = 64;

DesignProblem problem(const QString &why, qsizetype step = -1)
{
    return {{ErrorCode::BadArgument, why, {}}, int(step)};
}

QJsonArray idsOf(const QList<Step> &steps)
{
    QJsonArray names;
    for (Step step : steps)
        names.append(stepId(step));
    return names;
}

constexpr QStringView kRequestReplyWord = u"request-reply", kQueueWord = u"queue";

/// Applies if the JSON names no vocabulary, as in files from before the field existed.
Vocabulary impliedVocabulary(const QString &id)
{
    const Design *builtIn = findDesign(id);
    return builtIn ? builtIn->vocabulary : Vocabulary::RequestReply;
}

/// Why a relay cannot run so.
std::optional<DesignProblem> problemOfRelay(const Design &design)
{
    if (design.relay.isEmpty() != !design.hasOutbox())
        return problem(DesignText::tr("An outbox and a relay must be used together."));
    if (design.relay.isEmpty())
        return std::nullopt;
    const auto once = [&design](Step step) { return design.relay.count(step) == 1; };
    if (design.relay.size() != 3 || design.relay.constFirst() != Step::PickMessage || !once(Step::SendMessage) || !once(Step::MarkSent))
        return problem(DesignText::tr("A relay must select a message first, then send it and mark it, in either order."));
    return std::nullopt;
}

} // namespace

QString quotable(QString text)
{
    constexpr int kLongest = 40;
    text.truncate(kLongest);
    for (QChar &c : text) {
        if (!c.isPrint() || c.isSurrogate())
            c = QChar::ReplacementCharacter;
    }
    return text;
}

std::optional<DesignProblem> problemOf(const Design &design)
{
    if (design.steps.size() > kMaxSteps)
        return problem(DesignText::tr("A design can have at most %n steps.", nullptr, int(kMaxSteps)), kMaxSteps);
    const auto at = [&design](Step step) { return design.steps.indexOf(step); };
    const auto last = [&design](Step step) { return design.steps.lastIndexOf(step); };
    const auto count = [&design](Step step) { return design.steps.count(step); };
    const auto placesWhere = [&design](auto matches) {
        QList<qsizetype> places;
        for (qsizetype i = 0; i < design.steps.size(); ++i) {
            if (matches(design.steps[i]))
                places.append(i);
        }
        return places;
    };
    for (Step ofRelay : allSteps()) {
        if (isRelayStep(ofRelay) && design.steps.contains(ofRelay))
            return problem(DesignText::tr("Only the relay can use the step “%1”.").arg(stepId(ofRelay)), at(ofRelay));
    }
    if (count(Step::Reply) != 1)
        return problem(DesignText::tr("A design must have exactly one reply."), last(Step::Reply));
    if (count(Step::InsertRecord) + count(Step::ReserveRecord) > 1)
        return problem(DesignText::tr("A design can store its record only once."), std::max(last(Step::InsertRecord), last(Step::ReserveRecord)));
    if (count(Step::FinishRecord) > 1)
        return problem(DesignText::tr("A design can store its record only once."), last(Step::FinishRecord));
    qsizetype begin = -1;
    for (qsizetype i = 0; i < design.steps.size(); ++i) {
        if (beginsTransaction(design.steps[i])) {
            if (begin >= 0)
                return problem(DesignText::tr("Transactions cannot be nested."), i);
            begin = i;
        } else if (design.steps[i] == Step::Commit) {
            if (begin < 0)
                return problem(DesignText::tr("COMMIT needs a BEGIN before it."), i);
            begin = -1;
        }
    }
    if (begin >= 0)
        return problem(DesignText::tr("BEGIN needs a COMMIT after it."), begin);
    if (count(Step::ReserveRecord) > 0 && !design.recordKey)
        return problem(DesignText::tr("Reserving a key requires a primary key."), at(Step::ReserveRecord));
    const int job = design.firstJob();
    if (count(Step::FinishRecord) > 0
        && (at(Step::ReserveRecord) < 0 || at(Step::ReserveRecord) > at(Step::FinishRecord) || job < 0 || job > at(Step::FinishRecord)))
        return problem(DesignText::tr("Reserve the key and insert the job before completing the record."), at(Step::FinishRecord));
    if (design.leaseSeconds < 0 || design.leaseSeconds > Design::maxLeaseSeconds)
        return problem(DesignText::tr("The lease must be a whole number of seconds from 0 to %1.").arg(Design::maxLeaseSeconds));
    if (design.leaseSeconds > 0 && count(Step::ReserveRecord) == 0)
        return problem(DesignText::tr("A lease needs a step that reserves the key."));
    // It is the look-up that sees whether another's lease has run out.
    if (design.leaseSeconds > 0 && (at(Step::LookUp) < 0 || at(Step::LookUp) > at(Step::ReserveRecord)))
        return problem(DesignText::tr("With a lease, the lookup must come before reserving the key."), at(Step::ReserveRecord));
    if (const auto keyed = placesWhere([](Step step) { return storesJob(step) && usesJobKey(step); }); !keyed.isEmpty() && design.itemCount() > 1)
        return problem(DesignText::tr("If the key is stored on the job, a request can have only one job."), keyed.last());
    if (count(Step::CheckAge) > 0 && (design.maxAgeSeconds < 0 || design.maxAgeSeconds > Design::longestAgeSeconds))
        return problem(DesignText::tr("The maximum age must be a whole number of seconds from 0 to %1.").arg(Design::longestAgeSeconds), at(Step::CheckAge));
    const auto emails = placesWhere([](Step step) { return writesTo(step, StepTarget::Email) || writesTo(step, StepTarget::Outbox); });
    const auto charges = placesWhere([](Step step) { return writesTo(step, StepTarget::Payments); });
    if (emails.size() > 1 || charges.size() > 1)
        return problem(DesignText::tr("A design can have at most one email and one charge."), (emails.size() > 1 ? emails : charges).last());
    if (count(Step::InsertOutbox) > 0 && (job < 0 || job > at(Step::InsertOutbox)))
        return problem(DesignText::tr("Insert the job before its outbox message."), at(Step::InsertOutbox));
    if (auto problem = problemOfRelay(design))
        return problem;
    for (Step keeps : allSteps()) {
        const bool storesResult = writesTo(keeps, StepTarget::Memory) || writesTo(keeps, StepTarget::Cache);
        if (storesResult && count(keeps) > 0 && (job < 0 || at(keeps) < job))
            return problem(DesignText::tr("Insert the job before storing its result."), at(keeps));
    }
    return std::nullopt;
}

QJsonObject Design::toJson() const
{
    QJsonObject json{{QStringLiteral("id"), id}, {QStringLiteral("steps"), idsOf(steps)}, {QStringLiteral("recordKey"), recordKey}};
    if (!ownTitle.isEmpty())
        json[u"title"] = ownTitle;
    if (leaseSeconds != 0)
        json[u"leaseSeconds"] = leaseSeconds;
    if (!relay.isEmpty())
        json[u"relay"] = idsOf(relay);
    if (steps.contains(Step::CheckAge) || maxAgeSeconds != Design().maxAgeSeconds)
        json[u"maxAgeSeconds"] = maxAgeSeconds;
    if (payloadAsJson)
        json[u"payloadAsJson"] = true;
    if (anyPayload)
        json[u"anyPayload"] = true;
    if (vocabulary != impliedVocabulary(id))
        json[u"vocabulary"] = (isQueue() ? kQueueWord : kRequestReplyWord).toString();
    return json;
}

Result<Design> Design::draftFromJson(const QJsonObject &json)
{
    if (!json[u"id"].isString() || !json[u"steps"].isArray() || !json[u"recordKey"].isBool())
        return problem(DesignText::tr("A design needs an id, a list of steps and recordKey."));
    const QJsonValue lease = json[u"leaseSeconds"];
    // toInt() gives its default for what is no whole number.
    Design design{json[u"id"].toString(), {}, json[u"recordKey"].toBool(), lease.isUndefined() ? 0 : lease.toInt(-1)};
    if (const QJsonValue title = json[u"title"]; !title.isUndefined()) {
        design.ownTitle = title.toString();
        if (const auto problem = problemOfTitle(design.ownTitle))
            return *problem;
    }
    for (const auto &[name, into] : {std::pair(QStringLiteral("steps"), &design.steps), std::pair(QStringLiteral("relay"), &design.relay)}) {
        if (!json[name].isArray() && !json[name].isUndefined())
            return problem(DesignText::tr("“%1” must be a list of steps.").arg(name));
        const QJsonArray list = json[name].toArray();
        if (list.size() > kMaxSteps)
            return problem(DesignText::tr("A design can have at most %n steps.", nullptr, int(kMaxSteps)));
        for (const QJsonValue &value : list) {
            const auto step = stepFromId(value.toString());
            if (!step) {
                return problem(DesignText::tr("%1, item %2: unknown step “%3”.")
                                   .arg(name, QString::number(into->size() + 1), quotable(value.toVariant().toString())), into->size());
            }
            into->append(*step);
        }
    }
    if (const QJsonValue age = json[u"maxAgeSeconds"]; !age.isUndefined())
        design.maxAgeSeconds = age.toInteger(-1);
    design.vocabulary = impliedVocabulary(design.id);
    if (const QJsonValue value = json[u"vocabulary"]; !value.isUndefined()) {
        const QString word = value.toString();
        if (word != kRequestReplyWord && word != kQueueWord)
            return problem(DesignText::tr("“vocabulary” must be “request-reply” or “queue”."));
        design.vocabulary = word == kQueueWord ? Vocabulary::Queue : Vocabulary::RequestReply;
    }
    design.payloadAsJson = json[u"payloadAsJson"].toBool();
    design.anyPayload = json[u"anyPayload"].toBool();
    return design;
}

Result<Design> Design::fromJson(const QJsonObject &json)
{
    auto design = draftFromJson(json);
    if (!design)
        return design;
    if (const auto problem = problemOf(*design))
        return *problem;
    return design;
}

void Design::setSteps(const QList<Step> &next)
{
    steps = next;
    if (!steps.contains(Step::ReserveRecord))
        leaseSeconds = 0;
    if (!hasOutbox())
        relay.clear();
    else if (relay.isEmpty())
        relay = {Step::PickMessage, Step::SendMessage, Step::MarkSent};
}

std::optional<Error> problemOfTitle(const QString &title)
{
    if (title.trimmed().isEmpty())
        return problem(DesignText::tr("A design needs a title."));
    if (title.size() > Design::maxTitleLength)
        return problem(DesignText::tr("The title is longer than %n characters.", nullptr, Design::maxTitleLength));
    for (const char32_t c : title.toUcs4()) {
        const QChar::Category category = QChar::category(c);
        const bool joins = c == 0x200c || c == 0x200d; // Some scripts and signs are written with them.
        if (c == QChar::ReplacementCharacter || (category >= QChar::Other_Control && category <= QChar::Other_NotAssigned && !joins)
            || category == QChar::Separator_Line || category == QChar::Separator_Paragraph)
            return problem(DesignText::tr("The title contains a line break or a non-printable character."));
    }
    return std::nullopt;
}

} // namespace retrylab

#include "model/experiment/experimentfields.h"

#include <QVariant>

namespace retrylab {

namespace {

constexpr auto kKept = ExperimentField::InSearch::Kept, kReset = ExperimentField::InSearch::Reset;
constexpr limits::Range kProcessesInLessons{1, 10};

// A lesson reports its first invalid field in this order.
constexpr ExperimentField kExperimentFields[] = {
    // member, key, option, lesson key, in a search, range, lesson range
    {&Request::scope, u"scope", u"scope", nullptr, kKept},
    {&Request::rid, u"rid", u"rid", nullptr, kKept},
    {&Request::payload, u"payload", u"payload", nullptr, kKept},
    {&Experiment::clients, u"clients", u"clients", u"clients", kReset, limits::clients, kProcessesInLessons},
    {&Experiment::sharedRequest, u"sharedRequest", nullptr, u"sameRequest"},
    {&Experiment::requestsEach, u"requestsEach", u"requests-each", nullptr, kReset, limits::requestsEach},
    {&Experiment::workers, u"workers", u"workers", u"workers", kReset, limits::workers, kProcessesInLessons},
    {&Experiment::relays, u"relays", u"relays", nullptr, kKept, limits::relays},
    {&ClientPolicy::tries, u"tries", u"tries", u"tries", kKept, limits::tries},
    {&ClientPolicy::timeoutMs, u"timeoutMs", u"timeout", u"timeoutMs", kKept, limits::timeoutMs},
    {&ClientPolicy::backoffMs, u"backoffMs", u"backoff", u"backoffMs", kKept, limits::backoffMs},
    {&ClientPolicy::jitter, u"jitter", u"jitter", nullptr, kKept, limits::jitter},
    {&ClientPolicy::seed, u"seed", u"seed", nullptr, kKept, limits::seed},
    {&ClientPolicy::retryAs, u"retryAs", u"retry-as", nullptr, kKept},
    {&Experiment::firstTryDelayMs, u"firstTryDelayMs", u"first-try-delay", u"firstTryDelayMs", kKept, limits::firstTryDelayMs},
    {&FileSettings::journal, u"journal", u"journal", u"journal", kKept},
    {&FileSettings::synchronous, u"synchronous", u"synchronous", u"synchronous", kKept},
    {&FileSettings::lockWaitMs, u"lockWaitMs", u"lock-wait", nullptr, kKept, limits::lockWaitMs},
    {&Fault::kind, u"cutsPower", u"power-cut"},
    {&Fault::losesReply, u"losesReply", u"lost-reply"},
    {&Experiment::emptyFirst, u"emptyFirst"},
    {&Experiment::service, u"service", u"service", u"service", kKept},
    {&Experiment::receiverRecognises, u"receiverRecognises", u"receiver-recognises", u"receiverRecognises", kKept},
    {&Experiment::keepSeconds, u"keepSeconds", nullptr, u"keepSeconds"},
    {&Experiment::retryAfterSeconds, u"retryAfterSeconds", nullptr, u"retryAfterSeconds"},
    {&Experiment::workload, u"workload"},
    {&Experiment::trafficRequests, u"trafficRequests", u"requests", nullptr, kReset, limits::trafficRequests},
    {&Experiment::cutAfterRequests, u"cutAfterRequests", u"power-cut-after", nullptr, kReset, limits::cutAfterRequests},
    {&FaultTarget::kind, u"killTarget"},
    {&FaultTarget::request, u"killRequest", nullptr, nullptr, kReset, limits::trafficRequests},
    {&FaultTarget::perMillion, u"killsPerMillion", nullptr, nullptr, kReset, limits::perMillion},
};

} // namespace

bool ExperimentField::isNumber() const
{
    return std::visit([]<typename T, typename Owner>(T Owner::*) { return std::is_same_v<T, int>; }, member);
}

QStringList ExperimentField::choices() const
{
    const auto namesOf = []<typename T, typename Owner>(T Owner::*) {
        QStringList names;
        if constexpr (std::is_same_v<T, Journal>) {
            for (const Journal journal : allJournals())
                names << journalWord(journal);
        } else if constexpr (std::is_same_v<T, Synchronous>) {
            for (const Synchronous level : allSynchronous())
                names << synchronousWord(level);
        } else if constexpr (std::is_enum_v<T> && !std::is_same_v<T, Fault::Kind>) {
            for (const auto &row : enumNames<T>.rows)
                names << row.name.toString();
        }
        return names;
    };
    return std::visit(namesOf, member);
}

QString ExperimentField::text(const Experiment &experiment) const
{
    return visit(experiment, []<typename T>(const T &value) -> QString {
        if constexpr (std::is_enum_v<T>)
            return enumNames<T>.of(value);
        else if constexpr (std::is_same_v<T, Period>)
            return value ? QString::number(*value) : QString();
        else
            return QVariant(value).toString();
    });
}

bool ExperimentField::setText(Experiment &experiment, const QString &text) const
{
    return visit(experiment, [&]<typename T>(T &value) {
        bool isValid = true;
        T parsed{};
        if constexpr (std::is_enum_v<T>) {
            const auto named = enumNames<T>.from(text);
            isValid = named.has_value();
            parsed = named.value_or(value);
        } else if constexpr (std::is_same_v<T, int>) {
            parsed = text.toInt(&isValid);
            isValid = isValid && parsed >= range.low && parsed <= range.high;
        } else if constexpr (std::is_same_v<T, bool>) {
            parsed = text == u"true";
            isValid = parsed || text == u"false";
        } else if constexpr (std::is_same_v<T, QString>) {
            parsed = text;
        } else if (!text.isEmpty()) {
            const qint64 seconds = text.toLongLong(&isValid);
            isValid = isValid && seconds >= 0 && seconds <= Design::longestAgeSeconds;
            parsed = seconds;
        }
        if (isValid)
            value = parsed;
        return isValid;
    });
}

std::span<const ExperimentField> experimentFields()
{
    return kExperimentFields;
}

Experiment settingsForSearch(const Experiment &experiment)
{
    Experiment kept;
    kept.design = experiment.design;
    for (const ExperimentField &field : kExperimentFields) {
        if (field.inSearch == kReset)
            continue;
        const auto copy = [&]<typename T, typename Owner>(T Owner::*member) {
            partOf<Owner>(kept).*member = partOf<Owner>(experiment).*member;
        };
        std::visit(copy, field.member);
    }
    return kept;
}

const ExperimentField *experimentFieldForOption(QStringView option)
{
    for (const ExperimentField &field : kExperimentFields) {
        if (field.option && option == field.option)
            return &field;
    }
    return nullptr;
}

} // namespace retrylab

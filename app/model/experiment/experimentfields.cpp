#include "model/experiment/experimentfields.h"

#include <QVariant>

namespace retrylab {

namespace {

constexpr auto kKept = ExperimentField::InSearch::Kept, kReset = ExperimentField::InSearch::Reset;
constexpr limits::Range kProcessesInLessons{1, 10};

// A lesson reports its first invalid field in this order.
constexpr ExperimentField kExperimentFields[] = {
    // member, key, in a search, option, lesson key, range, lesson range
    {&Request::scope, u"scope", kKept, u"scope"},
    {&Request::rid, u"rid", kKept, u"rid"},
    {&Request::payload, u"payload", kKept, u"payload"},
    {&Experiment::clients, u"clients", kReset, u"clients", u"clients", limits::clients, kProcessesInLessons},
    {&Experiment::sharedRequest, u"sharedRequest", kReset, nullptr, u"sameRequest"},
    {&Experiment::requestsEach, u"requestsEach", kReset, u"requests-each", nullptr, limits::requestsEach},
    {&Experiment::workers, u"workers", kReset, u"workers", u"workers", limits::workers, kProcessesInLessons},
    {&Experiment::relays, u"relays", kKept, u"relays", nullptr, limits::relays},
    {&ClientPolicy::tries, u"tries", kKept, u"tries", u"tries", limits::tries},
    {&ClientPolicy::timeoutMs, u"timeoutMs", kKept, u"timeout", u"timeoutMs", limits::timeoutMs},
    {&ClientPolicy::backoffMs, u"backoffMs", kKept, u"backoff", u"backoffMs", limits::backoffMs},
    {&ClientPolicy::jitter, u"jitter", kKept, u"jitter", nullptr, limits::jitter},
    {&ClientPolicy::seed, u"seed", kKept, u"seed", nullptr, limits::seed},
    {&ClientPolicy::retryAs, u"retryAs", kKept, u"retry-as"},
    {&Experiment::firstTryDelayMs, u"firstTryDelayMs", kKept, u"first-try-delay", u"firstTryDelayMs", limits::firstTryDelayMs},
    {&FileSettings::journal, u"journal", kKept, u"journal", u"journal"},
    {&FileSettings::synchronous, u"synchronous", kKept, u"synchronous", u"synchronous"},
    {&FileSettings::lockWaitMs, u"lockWaitMs", kKept, u"lock-wait", nullptr, limits::lockWaitMs},
    {&Fault::kind, u"cutsPower", kReset, u"power-cut"},
    {&Experiment::emptyFirst, u"emptyFirst", kReset},
    {&Experiment::service, u"service", kKept, u"service", u"service"},
    {&Experiment::receiverRecognises, u"receiverRecognises", kKept, u"receiver-recognises", u"receiverRecognises"},
    {&Experiment::keepSeconds, u"keepSeconds", kReset, nullptr, u"keepSeconds"},
    {&Experiment::retryAfterSeconds, u"retryAfterSeconds", kReset, nullptr, u"retryAfterSeconds"},
    {&Experiment::workload, u"workload", kReset},
    {&Experiment::trafficRequests, u"trafficRequests", kReset, u"requests", nullptr, limits::trafficRequests},
    {&Experiment::cutAfterRequests, u"cutAfterRequests", kReset, u"power-cut-after", nullptr, limits::cutAfterRequests},
    {&FaultTarget::kind, u"killTarget", kReset},
    {&FaultTarget::request, u"killRequest", kReset, nullptr, nullptr, limits::trafficRequests},
    {&FaultTarget::perMillion, u"killsPerMillion", kReset, nullptr, nullptr, limits::perMillion},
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

#include "model/experiment/experimentfields.h"

#include <QVariant>

namespace retrylab {

namespace {

constexpr limits::Range kProcessesInLessons{1, 10};

// A lesson reports its first invalid field in this order.
constexpr ExperimentField kExperimentFields[] = {
    // member, key, option, lesson key, range, lesson range
    {&Request::scope, u"scope", u"scope"},
    {&Request::rid, u"rid", u"rid"},
    {&Request::payload, u"payload", u"payload"},
    {&Experiment::clients, u"clients", u"clients", u"clients", limits::clients, kProcessesInLessons},
    {&Experiment::sharedRequest, u"sharedRequest", nullptr, u"sameRequest"},
    {&Experiment::requestsEach, u"requestsEach", u"requests-each", nullptr, limits::requestsEach},
    {&Experiment::workers, u"workers", u"workers", u"workers", limits::workers, kProcessesInLessons},
    {&Experiment::relays, u"relays", u"relays", nullptr, limits::relays},
    {&ClientPolicy::tries, u"tries", u"tries", u"tries", limits::tries},
    {&ClientPolicy::timeoutMs, u"timeoutMs", u"timeout", u"timeoutMs", limits::timeoutMs},
    {&ClientPolicy::backoffMs, u"backoffMs", u"backoff", u"backoffMs", limits::backoffMs},
    {&ClientPolicy::jitter, u"jitter", u"jitter", nullptr, limits::jitter},
    {&ClientPolicy::seed, u"seed", u"seed", nullptr, limits::seed},
    {&ClientPolicy::retryAs, u"retryAs", u"retry-as"},
    {&Experiment::firstTryDelayMs, u"firstTryDelayMs", u"first-try-delay", u"firstTryDelayMs", limits::firstTryDelayMs},
    {&FileSettings::journal, u"journal", u"journal", u"journal"},
    {&FileSettings::synchronous, u"synchronous", u"synchronous", u"synchronous"},
    {&FileSettings::lockWaitMs, u"lockWaitMs", u"lock-wait", nullptr, limits::lockWaitMs},
    {&Fault::kind, u"cutsPower", u"power-cut"},
    {&Experiment::emptyFirst, u"emptyFirst"},
    {&Experiment::service, u"service", u"service", u"service"},
    {&Experiment::receiverRecognises, u"receiverRecognises", u"receiver-recognises", u"receiverRecognises"},
    {&Experiment::keepSeconds, u"keepSeconds", nullptr, u"keepSeconds"},
    {&Experiment::retryAfterSeconds, u"retryAfterSeconds", nullptr, u"retryAfterSeconds"},
    {&Experiment::workload, u"workload"},
    {&Experiment::trafficRequests, u"trafficRequests", u"requests", nullptr, limits::trafficRequests},
    {&Experiment::cutAfterRequests, u"cutAfterRequests", u"power-cut-after", nullptr, limits::cutAfterRequests},
    {&FaultTarget::kind, u"killTarget"},
    {&FaultTarget::request, u"killRequest", nullptr, nullptr, limits::trafficRequests},
    {&FaultTarget::perMillion, u"killsPerMillion", nullptr, nullptr, limits::perMillion},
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

const ExperimentField *experimentFieldForOption(QStringView option)
{
    for (const ExperimentField &field : kExperimentFields) {
        if (field.option && option == field.option)
            return &field;
    }
    return nullptr;
}

} // namespace retrylab

#pragma once

#include "model/experiment/experiment.h"
#include "support/base/enumnames.h"

#include <QScopeGuard>
#include <QStringList>

#include <span>
#include <type_traits>
#include <utility>
#include <variant>

// The settings of an Experiment that are single values. One table drives the saved settings, run files, lessons and the
// command line. Designs, kill points and schedules depend on one another, so each format reads those itself.
namespace retrylab {

template<>
inline constexpr auto enumNames<Journal> = NameFunctions<Journal>{journalWord, journalFromWord};
template<>
inline constexpr auto enumNames<Synchronous> = NameFunctions<Synchronous>{synchronousWord, synchronousFromWord};
template<>
inline constexpr auto enumNames<ServiceFate> = nameTable<ServiceFate>({
    {ServiceFate::Up, u"up"},
    {ServiceFate::Down, u"down"},
    {ServiceFate::DiesBeforeStoring, u"dies-before-storing"},
    {ServiceFate::DiesBeforeAnswering, u"dies-before-answering"},
});
template<>
inline constexpr auto enumNames<RetryAs> = nameTable<RetryAs>({
    {RetryAs::Same, u"same"},
    {RetryAs::NewNumber, u"new-number"},
    {RetryAs::UpperCase, u"upper-case"},
    {RetryAs::OtherOrder, u"other-order"},
});
template<>
inline constexpr auto enumNames<ClientWorkload> = nameTable<ClientWorkload>({
    {ClientWorkload::Copies, u"copies"},
    {ClientWorkload::Orders, u"orders"},
    {ClientWorkload::Traffic, u"traffic"},
});
template<>
inline constexpr auto enumNames<FaultTarget::Kind> = nameTable<FaultTarget::Kind>({
    {FaultTarget::Kind::FirstAttempts, u"first-attempts"},
    {FaultTarget::Kind::OneRequest, u"one-request"},
    {FaultTarget::Kind::Share, u"share"},
    {FaultTarget::Kind::FirstOfEachClient, u"first-of-each-client"},
});
template<>
inline constexpr auto enumNames<FollowUp> = nameTable<FollowUp>({
    {FollowUp::Retry, u"retry"},
    {FollowUp::RetryWithOtherPayload, u"retry-other-payload"},
    {FollowUp::DeleteRecords, u"delete-records"},
    {FollowUp::RetryAlone, u"retry-alone"},
});

/// Every format has the kind of a fault as a flag that is true for a power cut.
template<typename AnyFault, typename Function>
auto visitAsFlag(AnyFault &fault, const Function &function)
{
    bool cutsPower = fault.cutsPower();
    if constexpr (std::is_const_v<AnyFault>) {
        return function(std::as_const(cutsPower));
    } else {
        const auto writeBack = qScopeGuard([&] { fault.setCutsPower(cutsPower); });
        return function(cutsPower);
    }
}

/// The experiment's member of this type, or the experiment itself.
template<typename Owner, typename AnyExperiment>
auto &partOf(AnyExperiment &experiment)
{
    if constexpr (std::is_same_v<Owner, Request>)
        return experiment.request;
    else if constexpr (std::is_same_v<Owner, ClientPolicy>)
        return experiment.policy;
    else if constexpr (std::is_same_v<Owner, FileSettings>)
        return experiment.file;
    else if constexpr (std::is_same_v<Owner, FaultTarget>)
        return experiment.fault.target;
    else if constexpr (std::is_same_v<Owner, Fault>)
        return experiment.fault;
    else
        return experiment;
}

struct ExperimentField
{
    /// Whether Attack, the search for failures, uses the user's value or starts from the default.
    enum class InSearch { Reset, Kept };
    /// A duration in seconds, up to Design::longestAgeSeconds, that may be unset.
    using Period = std::optional<qint64>;
    using Member = std::variant<bool Experiment::*, int Experiment::*, Period Experiment::*, ServiceFate Experiment::*,
                                QString Request::*, int ClientPolicy::*, RetryAs ClientPolicy::*, int FileSettings::*,
                                Journal FileSettings::*, Synchronous FileSettings::*, Fault::Kind Fault::*, bool Fault::*,
                                ClientWorkload Experiment::*, FaultTarget::Kind FaultTarget::*, int FaultTarget::*>;

    Member member;
    const char16_t *key = nullptr;       ///< In the saved settings and in run files.
    const char16_t *option = nullptr;    ///< On the command line, without "--". Null if there is no such option.
    const char16_t *lessonKey = nullptr; ///< In lesson.json. Null if a lesson cannot set the field.
    InSearch inSearch = InSearch::Reset;
    limits::Range range = {};                      ///< For an int.
    std::optional<limits::Range> lessonRange = {}; ///< Replaces range in lessons.

    /// Calls function with a reference to the field, which has its own type. The experiment may be const.
    template<typename AnyExperiment, typename Function>
    auto visit(AnyExperiment &experiment, const Function &function) const
    {
        const auto call = [&]<typename T, typename Owner>(T Owner::*pointer) {
            if constexpr (std::is_same_v<T, Fault::Kind>)
                return visitAsFlag(experiment.fault, function);
            else
                return function(partOf<Owner>(experiment).*pointer);
        };
        return std::visit(call, member);
    }

    bool isFlag() const
    {
        return std::holds_alternative<bool Experiment::*>(member) || std::holds_alternative<Fault::Kind Fault::*>(member) ||
               std::holds_alternative<bool Fault::*>(member);
    }
    /// True for an int, which is limited by range.
    bool isNumber() const;
    /// The names of an enumeration's values, in order. Empty for other types.
    QStringList choices() const;
    /// The value as setText() accepts it: "3", "WAL", "true". Empty for a period that is unset.
    QString text(const Experiment &experiment) const;
    /// Returns false and changes nothing if the text is malformed or the number is out of range.
    bool setText(Experiment &experiment, const QString &text) const;
};

std::span<const ExperimentField> experimentFields();
/// The design and the fields that Attack keeps. Everything else has its default value.
Experiment settingsForSearch(const Experiment &experiment);
/// Null if no field has this command-line option.
const ExperimentField *experimentFieldForOption(QStringView option);

} // namespace retrylab

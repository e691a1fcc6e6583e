#include "model/experiment/savedexperiment.h"

#include "model/experiment/experimentfields.h"

#include <cmath>

namespace retrylab {

namespace {

/// The saved settings have these enumerations as indices, and the others as names.
template<typename T>
constexpr bool isSavedAsIndex = std::is_same_v<T, ServiceFate> || std::is_same_v<T, RetryAs>;

template<typename T>
QJsonValue savedValue(const T &value)
{
    if constexpr (isSavedAsIndex<T>)
        return int(value);
    else if constexpr (std::is_enum_v<T>)
        return enumNames<T>.of(value);
    else if constexpr (std::is_same_v<T, ExperimentField::Period>)
        return value ? QJsonValue(*value) : QJsonValue(QJsonValue::Undefined);
    else
        return value;
}

std::optional<qint64> savedNumber(const QJsonValue &saved, qint64 low, qint64 high)
{
    const double number = saved.toDouble(NAN);
    return number >= double(low) && number <= double(high) ? std::optional(qint64(number)) : std::nullopt;
}

/// Leaves the value unchanged if the saved one is missing or invalid.
template<typename T>
void restoreValue(T &value, const QJsonValue &saved, limits::Range range)
{
    if constexpr (isSavedAsIndex<T>)
        value = T(savedNumber(saved, 0, qint64(enumNames<T>.rows.size()) - 1).value_or(int(value)));
    else if constexpr (std::is_enum_v<T>)
        value = enumNames<T>.from(saved.toString()).value_or(value);
    else if constexpr (std::is_same_v<T, int>)
        value = int(savedNumber(saved, range.low, range.high).value_or(value));
    else if constexpr (std::is_same_v<T, bool>)
        value = saved.toBool(value);
    else if constexpr (std::is_same_v<T, QString>)
        value = saved.toString(value);
    else if (const auto seconds = savedNumber(saved, 1, Design::longestAgeSeconds))
        value = seconds;
}

/// A built-in design by its name alone: it may be mended in a later version.
QJsonValue savedDesign(const Design &design)
{
    const Design *builtIn = findDesign(design.id);
    return builtIn && *builtIn == design ? QJsonValue(design.id) : QJsonValue(design.toJson());
}

std::optional<Design> designFromSaved(const QJsonValue &saved)
{
    if (const Design *builtIn = findDesign(saved.toString()))
        return *builtIn;
    if (!saved.isObject())
        return std::nullopt;
    const auto own = Design::fromJson(saved.toObject());
    return own ? std::optional(*own) : std::nullopt;
}

} // namespace

QJsonObject savedExperiment(const Experiment &experiment)
{
    QJsonObject json;
    for (const ExperimentField &field : experimentFields())
        json.insert(QStringView(field.key), field.visit(experiment, [](const auto &value) { return savedValue(value); }));
    json[u"design"] = savedDesign(experiment.design);
    if (experiment.retryDesign)
        json[u"retryDesign"] = savedDesign(*experiment.retryDesign);
    json[u"killGap"] = experiment.fault.place.step().value_or(-1);
    json[u"relayKillGap"] = experiment.fault.place.relayStep().value_or(-1);
    if (experiment.fault.place.isAnywhere())
        json[u"killsAnywhere"] = true;
    return json;
}

Experiment experimentFromSaved(const QJsonObject &saved, const Experiment &usual)
{
    Experiment experiment = usual;
    for (const ExperimentField &field : experimentFields())
        field.visit(experiment, [&](auto &value) { restoreValue(value, saved[QStringView(field.key)], field.range); });
    if (const auto design = designFromSaved(saved[u"design"])) {
        experiment.design = *design;
        experiment.fault.place = FaultPlace::beforeStep(savedNumber(saved[u"killGap"], 0, design->killPointCount() - 1))
                                     .withRelayStep(savedNumber(saved[u"relayKillGap"], 0, design->relayKillPointCount() - 1));
    }
    if (experiment.isTraffic() && saved[u"killsAnywhere"].toBool())
        experiment.fault.place = FaultPlace::anywhere();
    experiment.retryDesign = designFromSaved(saved[u"retryDesign"]);
    return experiment;
}

} // namespace retrylab

#include "experiment/savedexperiment.h"

#include <cmath>

namespace retrylab {

namespace {

class SavedWriter
{
public:
    void number(const char16_t *key, qint64 value, qint64 /*low*/, qint64 /*high*/) { json[QStringView(key)] = value; }
    void period(const char16_t *key, const std::optional<qint64> &seconds)
    {
        if (seconds)
            json[QStringView(key)] = *seconds;
    }
    void flag(const char16_t *key, bool value) { json[QStringView(key)] = value; }
    void text(const char16_t *key, const QString &value) { json[QStringView(key)] = value; }

    QJsonObject json;
};

class SavedReader
{
public:
    explicit SavedReader(const QJsonObject &from) : m_json(from) {}

    template<typename Number>
    void number(const char16_t *key, Number &value, qint64 low, qint64 high) const
    {
        const double found = m_json[QStringView(key)].toDouble(NAN);
        if (found >= double(low) && found <= double(high))
            value = Number(found);
    }
    void period(const char16_t *key, std::optional<qint64> &seconds) const
    {
        qint64 found = 0;
        number(key, found, 1, Design::longestAgeSeconds);
        if (found > 0)
            seconds = found;
    }
    void flag(const char16_t *key, bool &value) const { value = m_json[QStringView(key)].toBool(value); }
    void text(const char16_t *key, QString &value) const { value = m_json[QStringView(key)].toString(value); }

private:
    QJsonObject m_json;
};

/// Every field that has no life of its own, once for both ways.
template<typename Way, typename Any>
void goThrough(Way &way, Any &e)
{
    const auto number = [&way](const char16_t *key, auto &value, limits::Range range) {
        way.number(key, value, range.low, range.high);
    };
    way.text(u"scope", e.request.scope);
    way.text(u"rid", e.request.rid);
    way.text(u"payload", e.request.payload);
    number(u"clients", e.clients, limits::clients);
    way.flag(u"sharedRequest", e.sharedRequest);
    number(u"requestsEach", e.requestsEach, limits::requestsEach);
    number(u"firstTryDelayMs", e.firstTryDelayMs, limits::firstTryDelayMs);
    number(u"workers", e.workers, limits::workers);
    number(u"relays", e.relays, limits::relays);
    number(u"tries", e.policy.tries, limits::tries);
    number(u"timeoutMs", e.policy.timeoutMs, limits::timeoutMs);
    number(u"backoffMs", e.policy.backoffMs, limits::backoffMs);
    number(u"jitter", e.policy.jitter, limits::jitter);
    number(u"seed", e.policy.seed, limits::seed);
    number(u"lockWaitMs", e.file.lockWaitMs, limits::lockWaitMs);
    way.flag(u"emptyFirst", e.emptyFirst);
    way.flag(u"receiverRecognises", e.receiverRecognises);
    way.period(u"keepSeconds", e.keepSeconds);
    way.period(u"retryAfterSeconds", e.retryAfterSeconds);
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
    SavedWriter writer;
    goThrough(writer, experiment);
    QJsonObject &json = writer.json;
    json[u"design"] = savedDesign(experiment.design);
    if (experiment.retryDesign)
        json[u"retryDesign"] = savedDesign(*experiment.retryDesign);
    json[u"killGap"] = experiment.killGap.value_or(-1);
    json[u"relayKillGap"] = experiment.relayKillGap.value_or(-1);
    json[u"service"] = int(experiment.service);
    json[u"retryAs"] = int(experiment.policy.retryAs);
    json[u"journal"] = journalWord(experiment.file.journal);
    json[u"synchronous"] = synchronousWord(experiment.file.synchronous);
    return json;
}

Experiment experimentFromSaved(const QJsonObject &saved, const Experiment &usual)
{
    Experiment experiment = usual;
    const SavedReader reader(saved);
    goThrough(reader, experiment);
    if (const auto design = designFromSaved(saved[u"design"])) {
        experiment.design = *design;
        const auto gapOf = [&reader](const char16_t *key, int count) {
            int gap = -1;
            reader.number(key, gap, 0, count - 1);
            return gap < 0 ? std::nullopt : std::optional(gap);
        };
        experiment.killGap = gapOf(u"killGap", design->killPointCount());
        experiment.relayKillGap = gapOf(u"relayKillGap", design->relayKillPointCount());
    }
    const auto choice = [&reader](const char16_t *key, auto &value, auto last) {
        int place = int(value);
        reader.number(key, place, 0, int(last));
        value = decltype(last)(place);
    };
    choice(u"service", experiment.service, ServiceFate::DiesBeforeAnswering);
    choice(u"retryAs", experiment.policy.retryAs, RetryAs::OtherOrder);
    experiment.retryDesign = designFromSaved(saved[u"retryDesign"]);
    experiment.file.journal = journalFromWord(saved[u"journal"].toString()).value_or(usual.file.journal);
    experiment.file.synchronous = synchronousFromWord(saved[u"synchronous"].toString()).value_or(usual.file.synchronous);
    return experiment;
}

} // namespace retrylab

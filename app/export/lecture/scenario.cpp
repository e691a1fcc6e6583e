#include "export/lecture/scenario.h"

#include "export/runfile/experimentjson.h"
#include "model/experiment/experimentfields.h"
#include "model/experiment/savedexperiment.h"
#include "model/history/trafficscore.h"
#include "support/i18n/language.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

/// The values that "expect" can name.
QJsonObject scenarioFacts(const Moment &end)
{
    const auto textOf = [](const Counts &counts) { return u"%1,%2"_s.arg(counts.jobs).arg(counts.records); };
    QStringList replies;
    for (const Moment::Client &client : end.clients())
        replies << (client.reply ? replyWord(client.reply->kind) : u"-"_s);
    const auto &kill = end.kill();
    const TrafficScore score = scoreOf(end);
    return {{u"crash"_s, kill && kill->counts ? textOf(*kill->counts) : QString()},
            {u"end"_s, textOf(end.counts())},
            {u"verdict"_s, verdictId(end.verdict())},
            {u"replies"_s, replies.join(u' ')},
            {u"outcomes"_s, u"%1,%2,%3,%4"_s.arg(score.once).arg(score.duplicate).arg(score.lost).arg(score.other)},
            {u"kills"_s, QString::number(score.kills)},
            {u"retries"_s, QString::number(score.retries)},
            {u"emails"_s, QString::number(end.mails().size())},
            {u"charges"_s, QString::number(end.charges().size())}};
}

const QList<Scenario> &scenariosAndTextSlides()
{
    static const QList<Scenario> all = [] {
        QFile file(u":/scenarios.json"_s);
        QList<Scenario> read;
        for (const auto &json : QJsonDocument::fromJson(file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray()).array())
            read.emplaceBack(json.toObject());
        return read;
    }();
    return all;
}

} // namespace

Scenario::Scenario(const QJsonObject &json) : m_json(json), m_experiment(experimentFromSaved(json[u"settings"].toObject(), {}))
{
    m_experiment = killedAt(m_experiment, json[u"kill"].toString()).value_or(m_experiment);
    m_experiment.schedule = scheduleFromText(json[u"schedule"].toString()).value_or(Schedule());
    m_experiment.messages = takesMessages(m_experiment.schedule);
    for (const auto &name : json[u"script"].toArray()) {
        if (const auto followUp = enumNames<FollowUp>.from(name.toString()))
            m_experiment.script.followUps << *followUp;
    }
}

QString Scenario::id() const
{
    return m_json[u"id"].toString();
}

bool Scenario::isInChapter() const
{
    return m_json[u"chapter"].toBool();
}

QString Scenario::text(QStringView key) const
{
    return m_json[Language::current()].toObject(m_json[u"en"].toObject()).value(key).toString();
}

SlideOptions Scenario::options() const
{
    SlideOptions options;
    readJson(m_json[u"slide"].toObject(), options);
    options.runsLive = !isText();
    return options;
}

std::optional<CommitCut> Scenario::commitCut() const
{
    CommitCut cut;
    return readJson(m_json[u"commit"], cut) ? std::optional(cut) : std::nullopt;
}

bool Scenario::isSetUpIn(Experiment experiment) const
{
    experiment.emptyFirst = m_experiment.emptyFirst; // A run on a temporary file has nothing to empty.
    return experiment == m_experiment;
}

QStringList Scenario::contradictionsIn(const Moment &end) const
{
    const QJsonObject facts = scenarioFacts(end), expected = m_json[u"expect"].toObject();
    QStringList contradictions;
    for (const QString &name : expected.keys()) {
        if (facts[name] != expected[name])
            contradictions << name + u": "_s + facts[name].toString();
    }
    return contradictions;
}

bool Scenario::holdsFor(const Moment &end) const
{
    const bool wasKilledByHand = end.kill() && end.kill()->byHand;
    return end.hasEnded() && !wasKilledByHand && isSetUpIn(end.experiment()) && contradictionsIn(end).isEmpty();
}

const QList<Scenario> &scenarios()
{
    static const QList<Scenario> runnable = [] {
        QList<Scenario> all = scenariosAndTextSlides();
        all.removeIf([](const Scenario &scenario) { return scenario.isText() || scenario.options().isCovered(); });
        return all;
    }();
    return runnable;
}

QList<Scenario> chapterScenarios()
{
    QList<Scenario> all = scenariosAndTextSlides();
    all.removeIf([](const Scenario &scenario) { return !scenario.isInChapter(); });
    return all;
}

bool haveSameResult(const Moment &one, const Moment &other)
{
    return scenarioFacts(one) == scenarioFacts(other);
}

const Scenario *findScenario(QStringView id)
{
    if (id.isEmpty()) // Most runs have no scenario, so do not load them.
        return nullptr;
    for (const QList<Scenario> *list : {&scenarios(), &scenariosAndTextSlides()}) {
        const auto found = std::ranges::find_if(*list, [id](const Scenario &scenario) { return scenario.id() == id; });
        if (found != list->end())
            return &*found;
    }
    return nullptr;
}

} // namespace retrylab

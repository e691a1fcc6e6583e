#pragma once

#include "narration/headline.h"

#include <QJsonObject>

namespace retrylab {

/// A question with a complete experiment, read from resources/scenarios.json. Its texts are in the current language.
class Scenario
{
public:
    explicit Scenario(const QJsonObject &json);

    QString id() const;
    bool isInChapter() const;
    const Experiment &experiment() const { return m_experiment; }
    /// A short question, for menus and headings.
    QString title() const { return text(u"title"); }
    /// Describes the set-up without revealing the result.
    QString caption() const { return text(u"caption"); }
    /// Show it only if holdsFor() the run.
    QString conclusion() const { return text(u"conclusion"); }
    /// The prediction to make before the run, if the result is a count.
    std::optional<CrashQuestion> prediction() const;

    /// Whether a run uses this scenario's settings.
    bool isSetUpIn(Experiment experiment) const;
    /// The facts that the conclusion relies on and that this run contradicts, such as "end: 2,1".
    QStringList contradictionsIn(const Moment &end) const;
    bool holdsFor(const Moment &end) const;

private:
    QString text(QStringView key) const;

    QJsonObject m_json;
    Experiment m_experiment;
};

/// Those of the chapter come first, in the order of the lecture.
const QList<Scenario> &scenarios();
/// Null if there is none with this ID.
const Scenario *findScenario(QStringView id);

} // namespace retrylab

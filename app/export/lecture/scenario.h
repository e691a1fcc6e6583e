#pragma once

#include "export/runfile/slideoptions.h"
#include "model/events/event.h"
#include "model/history/commitanalysis.h"

#include <QJsonObject>

namespace retrylab {

class Moment;

/// A question with a complete experiment, or a text slide of the supplied lecture, read from resources/scenarios.json. Its texts
/// are in the current language.
class Scenario
{
public:
    explicit Scenario(const QJsonObject &json);

    QString id() const;
    bool isInChapter() const;
    /// The part of the course that it illustrates, from 1. A text slide has 0.
    int coursePart() const { return m_json[u"part"].toInt(); }
    bool isText() const { return !m_json.contains(u"settings"); }
    const Experiment &experiment() const { return m_experiment; }
    /// A short question, for menus and headings.
    QString title() const { return text(u"title"); }
    /// Describes the set-up without revealing the result.
    QString caption() const { return text(u"caption"); }
    /// Show these two only if holdsFor() the run. The first states the lesson in a few words.
    QString answerTitle() const { return text(u"answerTitle"); }
    QString conclusion() const { return text(u"conclusion"); }
    SlideOptions options() const;
    /// The picture of a text slide, if it has one.
    std::optional<CommitCut> commitCut() const;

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

/// The examples: without the text slides and those that cover the server. Those of the chapter come first.
const QList<Scenario> &scenarios();
/// The steps of the supplied lecture.
QList<Scenario> chapterScenarios();
/// Whether two finished runs agree in every fact on which a scenario's conclusion can rely.
bool haveSameResult(const Moment &one, const Moment &other);
/// Null if there is none with this ID.
const Scenario *findScenario(QStringView id);

} // namespace retrylab

// The page "Kill a process" at one moment of one run.
#include "designcode/codepanel.h"
#include "explanation/whypanel.h"
#include "killpage/filespanel.h"
#include "killpage/headlinebar.h"
#include "killpage/labview.h"
#include "killpage/outsidepanel.h"
#include "killpage/racebar.h"
#include "killpage/raildeck.h"
#include "killpage/runlist.h"
#include "killpage/sidebyside.h"
#include "killpage/timelinepanel.h"
#include "narration/eventtext.h"
#include "rail/fileopstrip.h"
#include "sheet/labsheets.h"
#include "tables/matrixpanel.h"
#include "tables/tablepanel.h"
#include "timeline/timelineview.h"
#include "widgets/elidedlabel.h"

#include <QFileInfo>
#include <QSplitter>

#include <algorithm>
#include <tuple>

namespace retrylab {

namespace {
constexpr qsizetype kBeforeDeath = 6; ///< Events: the last steps of the one that dies.
}

void LabView::showLive()
{
    endBeside();
    m_cases->stop();
    m_sumsUp = false;
    m_follows = true;
    if (m_kept) {
        m_keptWords->hide();
        m_kept->letGo();
    }
    if (!m_isLive) {
        m_isLive = true;
        m_case.start({});
        showTimeline(m_session.timeline());
    } else {
        showPosition(shown().events().size());
    }
}

void LabView::showCase(const Case &one, const Recording &recording)
{
    m_case.start(recording.experiment);
    for (const Event &event : recording.events)
        m_case.append(event);
    m_isLive = m_showsKept = false;
    m_toCome.clear();
    m_toldQuestion.reset();
    m_shownCase = one;
    showTimeline(m_case);
}

void LabView::showTimeline(const Timeline &timeline)
{
    m_follows = true;
    m_replay.stop();
    m_story->setTimeline(timeline); // First: the heading may move it, and it must not look for events that are gone.
    showHeading();
    grow();
}

void LabView::grow()
{
    m_cases->noteLive(m_session.timeline());
    if (m_isLive && !m_session.timeline().latest().clients().isEmpty())
        m_headline->setOffersTour(false);
    if (m_question && m_session.timeline().events().size() > m_askedAt)
        closeQuestion();
    updateRace();
    const qsizetype count = shown().events().size();
    m_story->grow(count);
    showPosition(m_follows ? count : m_position);
}

void LabView::updateRace()
{
    const bool isPaused = m_session.state() == LabSession::State::Paused && !m_question;
    m_story->race().setRun(m_session.timeline().latest(), m_session.choices(), isPaused);
}

void LabView::showPosition(qsizetype wanted)
{
    const Timeline &timeline = shown();
    const qsizetype count = timeline.events().size();
    const qsizetype before = m_position;
    m_position = qBound<qsizetype>(0, wanted, count);
    m_sumsUp = m_sumsUp && m_position == before;
    m_follows = m_position == count;
    const Moment moment = timeline.at(m_position);
    const Event *last = m_position > 0 ? &timeline.events()[m_position - 1] : nullptr;
    const bool isOnlyOpened = last && last->kind == EventKind::RunEnded && moment.clients().isEmpty();
    m_story->setPosition(m_position, count, last && !isOnlyOpened ? describe(*last, timeline.experiment()) : QString());
    m_rails->setMoment(moment, last ? last->worker : -1);
    m_fileOps->setMoment(moment, last ? last->worker : -1);
    m_code->setMoment(moment, last ? last->worker : -1);
    showMessages(moment);
    showTables(moment, last);
    showWhy(moment);
    showHeadline(moment);
}

void LabView::showTables(const Moment &moment, const Event *last)
{
    m_jobs->show(moment);
    m_requests->show(moment);
    m_requests->setDeletable(m_isLive && m_session.state() == LabSession::State::Idle &&
                             !(moment.records().isEmpty() && moment.numbers().isEmpty()));
    const bool wasReached = !m_outside->isHidden();
    m_outside->show(moment);
    if (wasReached == m_outside->isHidden()) // Room for its tables, and back again.
        m_tables->setSizes(wasReached ? QList<int>{224, 382, 0, 175} : QList<int>{152, 336, 205, 157});
    // Before an audience there is room for two of them. The timeline counts the rows of the others, and tells who wrote them.
    const bool isTight = m_presenting && !m_outside->isHidden();
    m_outside->setSideBySide(isTight);
    for (TablePanel *table : {m_jobs, m_requests}) {
        table->setVisible(!isTight);
        table->setShowsWorker(m_outside->isHidden() && !m_presenting);
    }
    m_outside->setReconcilable(m_isLive && m_follows && m_session.state() == LabSession::State::Idle);
    const QString file = QFileInfo(m_session.file()).fileName();
    m_story->timeline().setFileName(file);
    m_files->show(moment, file, last && last->kind == EventKind::FilesSeen, isToPredict(moment) || isAsking());
}

// ---- what is said of it ----

bool LabView::isToPredict(const Moment &moment) const
{
    return moment.kill() && !isAsking() && m_matrix->hidesPresent() && !m_presenting;
}

/// A prediction is of the end that came next, not of what a hand has made of that since.
bool LabView::isPredicted(const Moment &moment) const
{
    if (!m_prediction || m_prediction->first != moment.fold())
        return false;
    const CrashQuestion &question = m_prediction->second.question;
    const QList<Event> &events = shown().events();
    for (qsizetype i = m_predictedAt; i < events.size(); ++i) {
        if (events[i].kind == EventKind::RunEnded)
            return answerTo(question, shown().at(i + 1)) == answerTo(question, moment);
    }
    return true;
}

/// The settings are not those of the run any more. What is typed for the next try is part of its story.
bool LabView::isOutdated(const Moment &moment) const
{
    if (!m_follows || !moment.hasEnded() || moment.clients().isEmpty())
        return false;
    if (!m_isLive) { // Of a kept run, the fields do not show everything.
        const auto shownOnRail = [](const Experiment &e) { return std::tie(e.design, e.killGap, e.killOp, e.relayKillGap); };
        return m_showsKept && shownOnRail(experiment()) != shownOnRail(shown().experiment());
    }
    const auto decisive = [](Experiment e) {
        e.request = {};
        e.emptyFirst = false;
        e.madeFor.clear();
        e.powerCut.reset();
        e.messages = false; // Taken into the hand meanwhile.
        return e;
    };
    return decisive(experiment()) != decisive(shown().experiment());
}

void LabView::showWhy(const Moment &moment)
{
    const bool judged = (moment.hasEnded() && !moment.clients().isEmpty()) || (moment.damage().any() && moment.error()) ||
                        (moment.kill() && moment.kill()->counts && !isAsking());
    if (isToPredict(moment))
        m_why->show({tr("What will happen?"),
                     {tr("Click the “?” next to this kill point and make a prediction to see the explanation.")},
                     {}},
                    {});
    else if (moment.clients().isEmpty() && m_cases->outcomes().size() == m_cases->cases().size())
        m_why->show(
            {tr("All cases have been run"), {tr("Click a marker between two steps to see that run and its explanation.")}, {}},
            {});
    else
        m_why->show(explain(moment), judged ? std::optional(moment.verdict()) : std::nullopt);
}

void LabView::showHeadline(const Moment &moment)
{
    if (m_question && m_isLive && m_follows)
        return m_headline->ask(*m_question);
    if (m_toldQuestion && !m_isLive && m_follows)
        return m_headline->ask(*m_toldQuestion);
    const bool isFinal = m_follows && isPredicted(moment);
    const Headline now = headlineNow(moment);
    m_headline->tell(now, isFinal && now.kind == Headline::Kind::Verdict ? m_prediction->second.votes(moment) : QString());
    m_headline->setHasCrash(shown().latest().hasEnded() && deathAt() > 0 && !m_sumsUp);
    m_headline->setOffersRace(m_sumsUp && m_cases->fates().constFirst().fatal().isEmpty());
}

Headline LabView::headlineNow(const Moment &moment) const
{
    if (m_sumsUp)
        return headlineOf(m_cases->fates());
    Headline now = headlineAt(shown(), m_position, moment);
    if (now.kind == Headline::Kind::Verdict && isToPredict(moment))
        return {Headline::Kind::Ask, tr("What will happen?"), tr("Click the “?” next to this kill point to make a prediction.")};
    if (isOutdated(moment))
        return {Headline::Kind::Ask, tr("The settings have changed. Run again."), tr("Last run: %1").arg(now.text)};
    const bool isOfHand = now.kind == Headline::Kind::Ask || now.kind == Headline::Kind::MessageLost ||
                          now.kind == Headline::Kind::Doubled || now.kind == Headline::Kind::HeldBack;
    if (isOfHand && m_isLive && m_session.state() == LabSession::State::Paused)
        now.detail = tr("Paused. Click Step to advance one step, or Resume to continue.");
    if (!m_follows)
        now.detail = tr("Viewing an earlier point in the run.");
    else if (m_showsKept && !m_isLive && now.kind == Headline::Kind::Ask)
        now.detail = m_presenting ? tr("Press Page Down to continue.") : QString();
    else if (now.kind == Headline::Kind::Verdict && isPredicted(moment))
        now.detail = m_prediction->second.beside(moment) + now.detail;
    return now;
}

/// The moment after the last death; 0: nobody was killed.
qsizetype LabView::deathAt() const
{
    const QList<Event> &events = shown().events();
    const auto death = std::find_if(events.crbegin(), events.crend(),
                                    [](const Event &event) { return event.kind == EventKind::Killed; });
    return std::distance(death, events.crend());
}

/// From the death on, every panel together.
void LabView::showDeath()
{
    if (const qsizetype death = deathAt(); death > 0)
        showPosition(death);
}

/// From a little before it up to the death, event by event.
void LabView::playDeath()
{
    m_replayed = std::max<qsizetype>(1, deathAt() - kBeforeDeath);
    showPosition(m_replayed);
    m_replay.start();
}

void LabView::playOn()
{
    if (m_position != m_replayed || m_position >= deathAt()) // Or somebody looks at another moment.
        return m_replay.stop();
    showPosition(++m_replayed);
}

/// Every gap was watched. The one that is fatal stays on screen.
void LabView::sumUp()
{
    const QList<KillPointResults> fates = m_cases->fates();
    if (m_isLive || !std::all_of(fates.begin(), fates.end(), [](const KillPointResults &one) { return one.isWhole(); }))
        return;
    for (qsizetype i = 0; i < fates.size(); ++i) {
        if (const QList<int> fatal = fates[i].fatal(); !fatal.isEmpty()) {
            m_cases->showCase(fatal.constFirst(), i > 0);
            break;
        }
    }
    m_sumsUp = true;
    showHeadline(shown().at(m_position));
}

// ---- the question at a death ----

void LabView::setAsks(bool asks)
{
    m_asks = asks;
    m_session.setAsks(asks);
    if (!asks && m_toldQuestion) {
        m_toldQuestion.reset();
        showPosition(m_position);
    }
    if (!asks && m_question) {
        closeQuestion();
        Q_EMIT goOnWanted();
    }
}

void LabView::ask()
{
    const Timeline &live = m_session.timeline();
    if (m_session.state() != LabSession::State::Paused || live.events().isEmpty())
        return;
    m_question = questionNow(live.latest(), live.events().constLast());
    if (!m_question)
        return Q_EMIT goOnWanted();
    m_askedAt = live.events().size();
    m_rails->setCovered(true);
    m_matrix->setCovered(true);
    updateRace();
    showLive();
}

void LabView::closeQuestion()
{
    if (!m_question)
        return;
    m_question.reset();
    m_rails->setCovered(false);
    m_matrix->setCovered(false);
}

void LabView::takeAnswer(const Prediction &prediction)
{
    if (prediction.isMade()) {
        m_prediction = {shown().latest().fold(), prediction};
        m_predictedAt = shown().events().size();
    }
    if (m_toldQuestion && !m_isLive)
        return void(tellMore());
    closeQuestion();
    showPosition(m_position);
    Q_EMIT goOnWanted();
}

bool LabView::goBack()
{
    if (isSideBySide()) {
        m_pair->step(-1);
        return true;
    }
    if (m_position == 0)
        return m_showsKept && !m_isLive && m_kept->go(-1);
    showPosition(m_position - 1);
    return true;
}

bool LabView::goForward()
{
    if (isSideBySide()) {
        m_pair->step(1);
        return true;
    }
    if (m_follows)
        return m_showsKept && !m_isLive && tellMore();
    showPosition(m_position + 1);
    return true;
}

/// What happened stays when another design is chosen: then it says whose it is.
void LabView::showHeading()
{
    const Experiment &ran = shown().experiment();
    const bool isOthers = !ran.design.steps.isEmpty() && ran.clients > 0 && ran.design != experiment().design;
    m_story->setHeading(m_showsKept && !m_isLive ? tr("What happened")
                        : !m_isLive              ? tr("Recording: killed %1").arg(m_shownCase.label())
                        : isOthers               ? tr("What happened: %1").arg(ran.design.title())
                                                 : tr("What happened"),
                        !m_isLive && !(m_showsKept && m_presenting)); // A lecture goes on by its own key.
    m_story->setLeftLecture(m_isLive && m_presenting && m_kept && m_kept->hasLeft());
}

// ---- out of the window ----

QList<Recording> LabView::runs() const
{
    if (m_sumsUp)
        return m_cases->recordings();
    QList<Recording> all = PageView::runs();
    if (!m_isLive && !isSideBySide() && !all.isEmpty())
        all.first().events += m_toCome; // Include what a presentation has not revealed yet.
    return all;
}

FigureContent LabView::figureContent() const
{
    if (isSideBySide())
        return m_pair->figureContent();
    FigureContent content;
    const Experiment &ran = shown().experiment();
    const bool hasRun = m_position > 0 && ran.clients > 0;
    content.title = figureTitle(hasRun ? ran.design : experiment().design);
    if (hasRun)
        content.run = Recording{ran, m_session.file(), shown().events()};
    content.position = m_follows && shown().latest().hasEnded() ? kNoPosition : m_position;
    content.fileName = QFileInfo(m_session.file()).fileName();
    if (m_sumsUp)
        content.fates = m_cases->fates();
    // Of another design, chosen since, they would stand below this one's run.
    if (!m_cases->outcomes().isEmpty() && (!hasRun || m_cases->cases().constFirst().experiment.design == ran.design)) {
        content.cases = m_cases->cases();
        content.outcomes = m_cases->outcomes();
    }
    return content;
}

QList<std::pair<QString, Sheet>> LabView::sheets() const
{
    if (isSideBySide())
        return m_pair->sheets();
    QList<std::pair<QString, Sheet>> sheets;
    for (const Sheet &table : tableSheets(shown().at(m_position)))
        sheets.append({table.name, table});
    sheets.append({tr("Outcomes at each kill point"),
                   casesSheet(QStringLiteral("outcomes"), m_cases->cases(), m_cases->outcomes(), experiment().file)});
    return sheets;
}

} // namespace retrylab

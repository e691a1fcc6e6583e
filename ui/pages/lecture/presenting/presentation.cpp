#include "pages/lecture/presenting/presentation.h"

#include "export/lecture/scenario.h"
#include "export/lecture/slideanswer.h"
#include "model/history/runfacts.h"
#include "pages/lab/presentation/captionbar.h"
#include "support/i18n/language.h"
#include "views/timeline/timelineview.h"

#include <utility>

namespace retrylab {

namespace {

QList<int> optionalRows(const QList<SavedRun> &slides)
{
    QList<int> rows;
    for (int row = 0; row < slides.size(); ++row) {
        if (slideOptions(slides[row]).isOptional)
            rows << row;
    }
    return rows;
}

} // namespace

Presentation::Presentation(LabView &lab) : m_lab(lab.parts()), m_textSlides(m_lab.layout, m_lab.session.workerProgram())
{
    connect(&m_textSlides, &TextSlides::counterexampleChosen, &lab, &LabView::playCounterexample);
    CaptionBar &caption = m_lab.layout.caption();
    caption.setJumpTitles([this] {
        QStringList titles;
        for (const SavedRun &each : std::as_const(m_slides))
            titles << markedTitle(slideTitle(each), slideOptions(each));
        return titles;
    });
    connect(&caption, &CaptionBar::moveWanted, this, &Presentation::turnPage);
    connect(&caption, &CaptionBar::jumpWanted, this, &Presentation::jumpTo);
    followLab();
}

void Presentation::followLab()
{
    connect(&m_lab.playback, &PlaybackModel::momentChanged, this, &Presentation::showMoment);
    connect(&m_lab.comparisons, &ComparisonController::visibilityChanged, this, &Presentation::showMoment);
    connect(&m_lab.settings, &ExperimentModel::edited, this, [this] {
        m_isEdited = true;
        m_canResume = false;
        showMoment();
    });
    connect(&m_lab.settings, &ExperimentModel::originChanged, this, [this] { m_hasLentSettings = m_canResume = false; });
    connect(&m_lab.playback, &PlaybackModel::timelineReplaced, this, [this] { m_canResume = false; });
    connect(&m_lab.playback, &PlaybackModel::aboutToShowLive, this, [this] {
        if (m_state == State::Recorded)
            leaveSlide();
    });
    connect(&m_lab.session, &LabSession::aboutToResetTimeline, this, [this] {
        m_whatIf = {};
        if (m_state == State::Live)
            leaveSlide();
    });
    connect(&m_lab.session, &LabSession::timelineReset, this, &Presentation::noteNewLiveRun);
    connect(&m_lab.predictions, &PredictionController::answered, this, [this](const Prediction &prediction) {
        if (isActive() && !isWhatIf())
            m_answer.record(prediction);
    });
    // Queued, so that the page has the new events and the new state.
    connect(&m_lab.session, &LabSession::stateChanged, this, &Presentation::askIfDue, Qt::QueuedConnection);
    connect(&m_lab.scenarios, &ScenarioController::ready, this, &Presentation::askIfDue);
    connect(&m_lab.scenarios, &ScenarioController::ready, this, &Presentation::playToVote);
    connect(&m_lab.playback, &PlaybackModel::eventsAdded, this,
            [this] { m_lab.playback.isLive() ? noteManualActions() : askIfDue(); });
}

void Presentation::start(const QList<SavedRun> &slides, int row)
{
    m_slides = slides;
    m_lab.layout.caption().setOptionalSteps(optionalRows(slides));
    m_row = row;
    m_firstRun.reset();
    m_state = State::WhatIf; // Until the Lab has the slide.
    m_texts.reset();
    m_lab.playback.setDriver(this);
    m_lab.layout.setHasSlides(true);
    jumpTo(row);
}

void Presentation::resume()
{
    m_lab.playback.setDriver(this);
    m_lab.layout.setHasSlides(true);
    noteManualActions();
    m_lab.playback.refresh();
    askIfDue();
}

void Presentation::pause()
{
    const bool wasText = showsText();
    m_lab.playback.setDriver(nullptr);
    m_lab.layout.setHasSlides(false);
    m_canResume = !wasText;
    if (!wasText)
        return;
    // An earlier slide's settings stay only beside that slide's run.
    if (m_lab.session.timeline().experiment() != m_lab.settings.current() && std::exchange(m_hasLentSettings, false))
        m_lab.scenarios.abandon();
    m_lab.playback.showLive();
}

void Presentation::discard()
{
    leaveSlide();
    m_slides.clear();
    m_firstRun.reset();
    m_canResume = false;
    if (!std::exchange(m_hasLentSettings, false))
        return;
    m_lab.scenarios.abandon();
    m_lab.playback.showLive();
}

const Slide &Presentation::texts()
{
    if (m_texts && m_texts->first == Language::current())
        return m_texts->second;
    if (m_firstRun) // Its title is translated.
        m_firstRun->name = firstRunOf(m_slides.at(m_row)).name;
    return m_texts.emplace(Language::current(), slideOf(slide())).second;
}

bool Presentation::hasPendingEdit() const
{
    return m_state == State::Starting ? m_isEdited : m_lab.tracker.hasUntriedEdit();
}

bool Presentation::isAtStart() const
{
    return m_lab.playback.position() <= 1 || m_state == State::Starting;
}

const Recording *Presentation::plannedRun() const
{
    return m_state == State::WhatIf ? nullptr : &slide().recording;
}

QList<qsizetype> Presentation::ownStops()
{
    if (m_state == State::WhatIf || !texts().options.isCovered())
        return {};
    return {texts().askedAt, slide().recording.events.size()};
}

bool Presentation::liftCover()
{
    if (ownStops().isEmpty() || !isCovered() || m_lab.playback.position() < texts().askedAt)
        return false;
    m_lab.toggles.setOpen(PanelToggles::Cover, false);
    return true;
}

std::optional<Prediction> Presentation::prediction() const
{
    return !isWhatIf() && m_lab.predictions.isEnabled() ? m_answer.prediction() : std::nullopt;
}

/// A live run may end differently from its recording, for example in a race.
bool Presentation::hasReachedConclusion() const
{
    if (isWhatIf() || m_state == State::Starting || !m_lab.playback.showsEnd())
        return false;
    if (m_state == State::Recorded)
        return true;
    const Moment &end = m_lab.playback.timeline().latest();
    const Scenario *scenario = scenarioOf(slide());
    return scenario ? scenario->holdsFor(end) : haveSameResult(end, endOf(slide().recording));
}

void Presentation::noteNewLiveRun()
{
    if (m_state != State::Starting || !m_lab.scenarios.isRequestedRun())
        return;
    if (m_isEdited)
        leaveSlide();
    else
        m_state = State::Live;
    showMoment();
}

/// It comes before the page shows the new events, so m_position is still one of the slide's own run.
void Presentation::noteManualActions()
{
    if (!isActive() || (m_state != State::Live && m_state != State::WhatIf))
        return;
    const WhatIfLog::News news = m_whatIf.update(m_lab.playback.live());
    if (news.hasFirstAction) {
        m_lab.predictions.forgetAnswer();
        leaveSlide();
        QMetaObject::invokeMethod(&m_lab.presenter, &Presenter::finishWhatIf, Qt::QueuedConnection);
    }
    const bool showsOtherOutcome = m_lab.playback.live().experiment().cutOutcome != 0 || m_lab.session.isCatchingUp();
    if (news.hasLostPower && m_state == State::WhatIf &&
        !showsOtherOutcome) { // The storage layers need the room of the controls.
        QMetaObject::invokeMethod(
            this, [this] { m_lab.toggles.setOpen(PanelToggles::WhatIf, false); }, Qt::QueuedConnection);
    }
}

void Presentation::leaveSlide()
{
    if (!m_slides.isEmpty() && !ownStops().isEmpty())
        m_lab.toggles.setOpen(PanelToggles::Cover, false);
    m_lab.playback.setStepBaseline(std::nullopt);
    m_state = State::WhatIf;
}

void Presentation::jumpTo(int row)
{
    if (!m_slides.at(row).comparedRun)
        return showOwnRun(row, 1);
    m_row = row;
    m_firstRun = firstRunOf(m_slides.at(row));
    showSlide(kWholeRun);
}

void Presentation::showOwnRun(int row, qsizetype position)
{
    m_row = row;
    m_firstRun.reset();
    showSlide(position);
}

/// `position` is the number of events to show, or kWholeRun.
void Presentation::showSlide(qsizetype position)
{
    m_texts.reset();
    m_isEdited = false;
    m_state = State::Starting;
    m_hasAsked = true; // Until the Lab has this run.
    m_textSlides.enter(slide(), position == kWholeRun);
    const Slide shown = texts();
    const Recording &run = slide().recording;
    m_answer.setStep(m_row, slide(), shown);
    m_position = position == kWholeRun ? run.events.size() : position;
    m_lab.toggles.setOpen(PanelToggles::Cover, shown.options.isCovered() && m_position <= shown.askedAt);
    const Scenario *scenario = scenarioOf(slide());
    const bool runsLive = !slide().isText() && shown.options.runsLive && position == 1 && !m_lab.session.file().isEmpty() &&
                          (scenario || canRunLive(run));
    if (runsLive) {
        m_lab.playback.setStepBaseline(run.baseline);
        m_lab.playback.showLive();
    }
    if (!slide().isText()) {
        const auto whatIfQuestion = shown.options.isCovered() ? usualQuestion(run.experiment) : shown.options.question;
        m_lab.scenarios.select(experimentToRepeat(run), scenario, whatIfQuestion);
        m_hasLentSettings = true;
    }
    if (runsLive) {
        m_lab.scenarios.restart(false);
    } else {
        m_state = State::Recorded;
        m_lab.playback.showSaved(run, true, m_position); // A text slide has an empty run, on which no action works.
    }
    m_hasAsked = position == kWholeRun || position > shown.askedAt;
    askIfDue();
    if (position == kWholeRun)
        showKeptView();
    playToVote();
}

/// A covered slide has nothing to show before the client times out, so it needs no press to start.
void Presentation::playToVote()
{
    if (isActive() && m_state != State::Starting && !ownStops().isEmpty() && m_lab.playback.position() <= 1)
        m_lab.presenter.next();
}

/// Shows the slide's comparison or selected request. Returns false if it has none, or that is already shown.
bool Presentation::showKeptView()
{
    if (slide().isText() || m_lab.comparisons.view())
        return false;
    m_lab.comparisons.showStep(slide());
    return m_lab.comparisons.view() ||
           (slide().options && m_lab.timeline.openedRequest() < 0 && m_lab.timeline.pickRequest(slide().options->request));
}

/// Starts the next slide (1), or shows the end of the previous one (-1). Run A of a comparison counts as a slide. Returns false
/// if there is none.
bool Presentation::go(int by)
{
    if (by > 0 && m_firstRun) {
        showOwnRun(m_row, 1);
        return true;
    }
    if (by < 0 && slide().comparedRun) {
        jumpTo(m_row);
        return true;
    }
    const bool skipsOptional = m_lab.layout.caption().skipsOptionalSteps();
    for (int row = m_row + by; row >= 0 && row < m_slides.size(); row += by) {
        if (skipsOptional && slideOptions(m_slides[row]).isOptional)
            continue;
        if (by > 0)
            jumpTo(row);
        else
            showOwnRun(row, kWholeRun);
        return true;
    }
    return false;
}

bool Presentation::turnPage(int by)
{
    if (showsText())
        return m_textSlides.turnFrame(by) || go(by);
    if (!m_lab.comparisons.view())
        return by > 0 ? next() : previous();
    if (by > 0)
        return go(1);
    m_lab.comparisons.end();
    return true;
}

bool Presentation::next()
{
    if (m_lab.presenter.next())
        return true;
    if (m_state != State::WhatIf)
        return showKeptView() || go(1);
    showSlide(m_position);
    return true;
}

bool Presentation::previous()
{
    if (hasPendingEdit() || (m_state == State::WhatIf && isAtStart())) {
        showSlide(m_position);
        return true;
    }
    const bool isAtVote = !ownStops().isEmpty() && m_lab.playback.position() <= texts().askedAt;
    if (isAtStart() || isAtVote || (m_firstRun && m_state == State::Recorded)) // Run A appeared in one step.
        return go(-1);
    m_lab.presenter.previous();
    repeatIfRewound();
    return true;
}

bool Presentation::stepRow(int by)
{
    if (showsText() || m_lab.comparisons.view()) {
        turnPage(by);
        return true;
    }
    if (by > 0) // At the end of a slide, Step must not start a new run.
        return m_lab.presenter.stepForward() || (m_state != State::WhatIf && m_lab.session.state() == LabSession::State::Idle);
    if (!ownStops().isEmpty() && m_lab.playback.position() <= 2) // From its start, the slide would play again.
        return false;
    const bool hasMoved = m_lab.presenter.stepBack();
    repeatIfRewound();
    return hasMoved;
}

/// At the start of a slide, or at its question, the slide begins again from there.
void Presentation::repeatIfRewound()
{
    if (isWhatIf() || m_state == State::Starting)
        return;
    const qsizetype position = std::max<qsizetype>(1, m_lab.playback.position());
    if (position != m_lab.playback.timeline().events().size() && (position == 1 || position == texts().askedAt))
        showSlide(position);
}

void Presentation::askIfDue()
{
    if (!isActive() || m_hasAsked || showsText() || (m_state != State::Live && m_state != State::Recorded))
        return;
    if (m_state == State::Live && m_lab.session.state() != LabSession::State::Paused)
        return;
    const Slide shown = texts();
    const Timeline &run = m_lab.playback.timeline();
    if (!shown.prediction || run.events().size() < shown.askedAt)
        return;
    m_hasAsked = true;
    // A presenter who has run past the moment must not get the question after the crash.
    if (run.events().size() == shown.askedAt || (shown.askedAt > 1 && !run.latest().kill()))
        m_lab.predictions.ask(*shown.prediction);
}

void Presentation::showMoment()
{
    if (!isActive())
        return;
    if (m_state == State::Live || m_state == State::Recorded)
        m_position = m_lab.playback.showsEnd() ? slide().recording.events.size()
                                               : std::max<qsizetype>(1, m_lab.playback.position());
    if (showsText())
        m_textSlides.show(slide(), m_row == 0);
    const Slide shown = isWhatIf() ? whatIfTexts() : texts();
    m_lab.layout.setView(view(), panels());
    showCaption(showsText() ? TextSlides::captionOf(slide()) : shown);
    m_lab.layout.setHeader(header(shown));
}

LabLayout::View Presentation::view() const
{
    if (showsText())
        return LabLayout::View::Text;
    if (m_lab.comparisons.view())
        return LabLayout::View::None;
    return isAtStart() || isCovered() || !m_lab.playback.isOfRun() ? LabLayout::View::Question : LabLayout::View::Run;
}

LabLayout::Header Presentation::header(const Slide &shown) const
{
    if (isWhatIf() && !m_lab.comparisons.view())
        return LabLayout::Header::WhatIf;
    if (view() != LabLayout::View::Run || m_lab.playback.subject() == PageSubject::Grid)
        return LabLayout::Header::Full;
    const bool lacksConclusion = m_lab.playback.showsEnd() && (shown.conclusion.isEmpty() || !hasReachedConclusion());
    return m_lab.predictions.visibleQuestion() || lacksConclusion ? LabLayout::Header::Headline : LabLayout::Header::Sentence;
}

/// A what-if keeps the question and the storage layers of its slide.
SlideOptions Presentation::panels()
{
    const Experiment &experiment = m_lab.playback.timeline().experiment();
    const SlideOptions &planned = texts().options;
    SlideOptions options = m_state == State::WhatIf ? SlideOptions{.question = planned.question} : planned;
    options.showsStorage = false; // The user can close the layers, so the layout decides whether they replace the tables.
    options.showsTables = showsTables(options, experiment);
    options.showsStorage = planned.showsStorage || (m_state == State::WhatIf && experiment.fault.cutsPower());
    return options;
}

/// What differs from the slide, and what Page Down does.
Slide Presentation::whatIfTexts() const
{
    const bool isPending = hasPendingEdit();
    QStringList parts;
    if (!slide().isText() && m_lab.playback.isOfRun()) {
        parts = WhatIfLog::changes(slide().recording.experiment,
                                   isPending ? m_lab.settings.current() : m_lab.playback.timeline().experiment());
    }
    if (!isPending && m_lab.playback.isLive())
        parts << m_whatIf.actionsText();
    parts.removeAll(QString());
    const QString title = parts.isEmpty() && !isPending ? CaptionBar::tr("Outside the lecture") : CaptionBar::tr("What if?");
    if (isPending)
        parts << CaptionBar::tr("Page Down runs it.");
    else if (m_lab.session.state() == LabSession::State::Idle && m_lab.playback.isAtEnd())
        parts << CaptionBar::tr("Page Down returns to the lecture.");
    else if (!m_lab.predictions.isAsking())
        parts << CaptionBar::tr("Page Down goes on to its result.");
    return {title, parts.join(u"  ·  "), {}};
}

bool Presentation::isAnsweredByCrash() const
{
    return prediction() && m_state != State::Starting && m_answer.isAnsweredByCrash(m_lab.playback.position());
}

QString Presentation::titleNow(const Slide &shown) const
{
    if (isCovered())
        return shown.title;
    if (hasReachedConclusion() && !shown.answerTitle.isEmpty())
        return shown.answerTitle;
    if (isAnsweredByCrash())
        return crashRowsSentence(m_lab.playback.moment());
    if (!shown.uncoveredTitle.isEmpty() && m_lab.playback.position() >= shown.askedAt)
        return shown.uncoveredTitle;
    const bool showsSecondRun = slide().comparedRun && !isWhatIf() && !m_lab.comparisons.view();
    return showsSecondRun ? secondRunTitle(slide()) : shown.title;
}

void Presentation::showCaption(const Slide &shown)
{
    const PlaybackModel &playback = m_lab.playback;
    const bool isConcluded = hasReachedConclusion() && !shown.conclusion.isEmpty() && !isCovered();
    const bool isAfterVote = shown.options.isCovered() && !isCovered() && prediction() && prediction()->isMade();
    const bool showsAnswer = shown.options.isCovered() ? isAfterVote : isAnsweredByCrash() || (isConcluded && prediction());
    std::optional<Experiment> settings;
    if (!showsText() && !m_lab.comparisons.view() && !shown.captionHasSettings && !isCovered()) {
        const bool hasManualKill = m_state == State::Recorded && !shown.interventions.isEmpty();
        settings = hasManualKill ? settingsAsRun(slide().recording) : playback.timeline().experiment();
    }
    CaptionBar &caption = m_lab.layout.caption();
    caption.setText(isConcluded ? shown.fullConclusion() : shown.caption, isConcluded);
    caption.setAnswer(showsAnswer ? m_answer.contentAt(playback.moment()) : AnswerRow::Content());
    caption.setTitle(titleNow(shown));
    caption.setSettings(settings, shown.interventions);
    caption.setPlace(m_state == State::WhatIf ? -1 : m_row, int(m_slides.size()));
    caption.show();
}

} // namespace retrylab

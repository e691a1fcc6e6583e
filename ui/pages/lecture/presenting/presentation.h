#pragma once

#include "export/lecture/slide.h"
#include "pages/lab/labview.h"
#include "pages/lab/state/labdriver.h"
#include "pages/lecture/presenting/stepanswer.h"
#include "pages/lecture/presenting/textslides.h"
#include "pages/lecture/presenting/whatiflog.h"

namespace retrylab {

/// Presents slides by driving the Lab. It executes a slide's run again, live, or reveals it from its recording, as the slide's
/// options say. A changed setting or a manual action leaves the slide for a what-if, and the page after that returns to it.
class Presentation : public QObject, public LabDriver
{
    Q_OBJECT
public:
    explicit Presentation(LabView &lab);

    /// Call these two once the Lab is in its projector mode.
    void start(const QList<SavedRun> &slides, int row);
    void resume();
    /// Gives the Lab back, with the run that it shows. Call it before the Lab leaves its projector mode.
    void pause();
    bool isActive() const { return m_lab.playback.driver() == this; }
    /// Whether the Lab is still as pause() left it.
    bool canResume() const { return m_canResume; }
    /// Forgets the slides, and restores the user's settings if the Lab still has those of a slide.
    void discard();

    /// The slide that is shown, or that a what-if has left.
    int row() const { return m_row; }
    /// Shows this slide from its start. A comparison starts with the result of its run A.
    void jumpTo(int row);
    /// Whether the slide's run has not reached its end yet.
    bool isBeforeAnswer() const
    {
        return m_firstRun || m_textSlides.isBeforeCut() || (!slide().isText() && m_position < slide().recording.events.size());
    }

    bool turnPage(int by) override;
    bool stepRow(int by) override;
    const Recording *plannedRun() const override;
    QList<qsizetype> ownStops() override;
    bool liftCover() override;
    std::optional<Prediction> prediction() const override;

private:
    enum class State {
        Recorded, ///< The Lab shows the slide's recording, or its text.
        Starting, ///< The lab thread is preparing the slide's run, and the Lab still shows the previous one.
        Live,     ///< The live run is the slide's run.
        WhatIf,   ///< The Lab shows another run.
    };
    static constexpr qsizetype kWholeRun = -1;

    const SavedRun &slide() const { return m_firstRun ? *m_firstRun : m_slides.at(m_row); }
    const Slide &texts();
    bool showsText() const { return m_state != State::WhatIf && slide().isText(); }
    bool isWhatIf() const { return m_state == State::WhatIf || hasPendingEdit(); }
    bool hasPendingEdit() const;
    bool isAtStart() const;
    bool hasReachedConclusion() const;
    bool isCovered() const { return m_lab.toggles.isOpen(PanelToggles::Cover); }

    void followLab();
    void noteNewLiveRun();
    void noteManualActions();
    void leaveSlide();
    void showOwnRun(int row, qsizetype position);
    void showSlide(qsizetype position);
    bool showKeptView();
    bool go(int by);
    bool next();
    bool previous();
    void repeatIfRewound();
    void askIfDue();
    void playToVote();

    void showMoment();
    LabLayout::View view() const;
    LabLayout::Header header(const Slide &shown) const;
    SlideOptions panels();
    Slide whatIfTexts() const;
    QString titleNow(const Slide &shown) const;
    bool isAnsweredByCrash() const;
    void showCaption(const Slide &shown);

    LabView::Parts m_lab;
    TextSlides m_textSlides;
    StepAnswer m_answer;
    WhatIfLog m_whatIf;
    QList<SavedRun> m_slides;
    int m_row = 0;
    std::optional<SavedRun> m_firstRun;               ///< Stands in for a comparison while its run A is shown.
    std::optional<std::pair<QString, Slide>> m_texts; ///< A cache for the current slide, with its language.
    State m_state = State::Recorded;
    qsizetype m_position = 1; ///< In the slide's own run. A what-if returns to it.
    bool m_hasAsked = false;
    bool m_isEdited = false; ///< The user has changed a setting since the slide was shown.
    bool m_canResume = false, m_hasLentSettings = false;
};

} // namespace retrylab

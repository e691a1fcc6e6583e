#pragma once

#include "killpage/caserunner.h"
#include "narration/prediction.h"
#include "run/labsession.h"
#include "run/pageview.h"
#include "runfile/runfile.h"

#include <QTimer>

#include <functional>

class QHBoxLayout;
class QSplitter;
class QToolButton;

namespace retrylab {

class ChoiceBar;
class CodePanel;
class ElidedLabel;
class ExperimentPanel;
class FileOpStrip;
class FilesPanel;
class HeadlineBar;
class MatrixPanel;
class OutsidePanel;
class RailDeck;
class RunList;
class SideBySide;
class TimelinePanel;
class TablePanel;
class WhyPanel;

/// The page "Kill a process": one sentence above, and below it panels that show one moment of one timeline, which is the live run
/// or a case's recording.
class LabView : public PageView
{
    Q_OBJECT
public:
    explicit LabView(LabSession &session, QWidget *parent = nullptr);

    /// What the page has, from the least that tells a story; each has all that stands before it.
    enum class Parts { Story, Rail, Choices, All };
    void setParts(Parts parts);
    /// A button beside the headline leads round the lab. It is there until the first run.
    void offerTour();

    const Experiment &experiment() const { return m_experiment; }
    void setExperiment(const Experiment &experiment);
    /// For this time only: the user's own settings come back with one click, and are those that are kept. from: the page that it
    /// comes from, in the present language.
    void borrow(const Experiment &experiment, const std::function<QString()> &from);
    void giveBack();
    /// Three questions lead to a design.
    void advise();
    const Experiment &ownExperiment() const;
    /// The settings of the very first start.
    static Experiment usual();
    /// Offers them beside the built-in ones.
    void setOwnDesigns(const QList<Design> &own);
    bool isValid() const;
    QString problem() const;
    /// The matrix shows an outcome only once it was predicted.
    void setHidesOutcomes(bool hides);
    /// Kept runs stand in a list beside the page, and are shown on it with the settings that they had. from: their file.
    RunList &showRuns(const QList<SavedRun> &runs, const QString &from);
    /// Two kept runs are on the page instead of one.
    bool isSideBySide() const;
    /// Shows the live run and follows its newest event.
    void showLive();
    /// Whether a run stops at a death and asks how it will end.
    void setAsks(bool asks);
    /// One event back or on, as a presenter's remote control does it; false: there is none.
    bool goBack();
    bool goForward();

    QList<Recording> runs() const override;
    FigureContent figureContent() const override;
    /// The tables at the moment that is shown, by their names for people.
    QList<std::pair<QString, Sheet>> sheets() const override;
    /// With what an audience needs, and without the fields.
    void setPresenting(bool presenting);

    QByteArray saveLayout() const;
    void restoreLayout(const QByteArray &state);

Q_SIGNALS:
    void experimentChanged(const retrylab::Experiment &experiment);
    void tourWanted();
    /// To be run, for this time only. from: where it comes from, in the present language.
    void caseWanted(const retrylab::Experiment &experiment, const std::function<QString()> &from);
    /// The question was answered: the run may go on.
    void goOnWanted();

protected:
    void resizeEvent(QResizeEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    QWidget *makeCentre();
    QWidget *makeRight();
    void connectPanels();
    void connectCases();
    void connectSession();
    void retranslate();
    void showHeading();
    void showTimeline(const Timeline &timeline);
    void showPosition(qsizetype count);
    void showTables(const Moment &moment, const Event *last);
    void showWhy(const Moment &moment);
    void showHeadline(const Moment &moment);
    Headline headlineNow(const Moment &moment) const;
    void showCase(const Case &one, const Recording &recording);
    void makeRunList();
    void showRunParts();
    void showKept(const SavedRun &run, bool isNext);
    void beginKept();
    void leaveRuns();
    void showBeside(QList<SavedRun> runs);
    void endBeside();
    bool tellMore();
    void resume(bool withMessages = false, const std::function<void(Run &)> &then = {});
    void showMessages(const Moment &moment);
    void onMessage(const std::function<void(Run &)> &what);
    qsizetype deathAt() const;
    void showDeath();
    void playDeath();
    void playOn();
    void sumUp();
    void ask();
    void closeQuestion();
    void takeAnswer(const Prediction &prediction);
    bool isAsking() const { return m_question || (m_toldQuestion && !m_isLive); }
    bool isToPredict(const Moment &moment) const;
    bool isPredicted(const Moment &moment) const;
    bool isOutdated(const Moment &moment) const;
    void grow();
    void updateRace();
    void takeChange(const Experiment &experiment);
    void change(const std::function<void(Experiment &)> &how);
    void dropSchedule();
    void showExperiment(const Experiment &experiment);
    void setKillPoint(std::optional<int> gap, std::optional<int> op);
    void setRelayKillPoint(std::optional<int> gap);
    void compareWith(const std::optional<Design> &other);
    void fillDrawer();
    void borrowSettings(const Experiment &experiment, const std::function<QString()> &from);
    void showParts();
    void showCode();
    const Timeline &shown() const { return m_isLive ? m_session.timeline() : m_case; }

    LabSession &m_session;
    HeadlineBar *m_headline;
    ChoiceBar *m_choices;
    QWidget *m_drawer;
    QHBoxLayout *m_wide = nullptr;      ///< All below the choices.
    RunList *m_kept = nullptr;          ///< Once there were kept runs,
    ElidedLabel *m_keptWords = nullptr; ///< with what is to be said of the one that is shown.
    SideBySide *m_pair = nullptr;       ///< Once two runs were put side by side.
    QString m_keptFrom;
    bool m_showsKept = false;
    QList<Event> m_toCome;                       ///< In a lecture: what has not been told yet of the run that is shown,
    std::optional<CrashQuestion> m_toldQuestion; ///< and what is asked before that.
    bool m_asks = false;
    Parts m_parts = Parts::All;
    ExperimentPanel *m_fields = nullptr; ///< In the drawer, once it was opened: all settings.
    RailDeck *m_rails;
    FileOpStrip *m_fileOps;
    TimelinePanel *m_story;
    TablePanel *m_jobs;
    TablePanel *m_requests;
    OutsidePanel *m_outside;
    FilesPanel *m_files;
    QWidget *m_filesColumn;
    MatrixPanel *m_matrix;
    CodePanel *m_code;
    WhyPanel *m_why;
    QToolButton *m_tableButton, *m_codeButton, *m_detailsButton;
    QSplitter *m_columns;
    QList<int> m_columnsBefore; ///< The code had come, which needs room.
    QSplitter *m_rows;
    QSplitter *m_tables;
    CaseRunner *m_cases;
    Experiment m_experiment;
    QList<Design> m_ownDesigns;
    Timeline m_case; ///< The recording that is looked at when not live.
    Case m_shownCase;
    std::optional<std::pair<Experiment, std::function<QString()>>> m_own; ///< While others are borrowed, and from where.
    std::optional<CrashQuestion> m_question;                              ///< Open: the run waits for an answer,
    qsizetype m_askedAt = 0;                                              ///< after so many events.
    std::optional<std::pair<quint64, Prediction>> m_prediction;           ///< Of which run,
    qsizetype m_predictedAt = 0;                                          ///< after so many events.
    bool m_sumsUp = false;                                                ///< The headline is about all gaps.
    bool m_presenting = false;
    bool m_isLive = true;
    bool m_follows = true;
    qsizetype m_position = 0;
    QTimer m_replay{this};    ///< While a death is played again,
    qsizetype m_replayed = 0; ///< up to here.
};

} // namespace retrylab

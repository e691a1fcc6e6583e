#pragma once

#include "model/experiment/experiment.h"
#include "pages/lab/presentation/answerrow.h"

#include <QWidget>

#include <functional>

class QAction;
class QMenu;
class QToolButton;

namespace retrylab {

class FittedLabel;

/// The caption or conclusion of a scenario or saved run. In a presentation it also shows the title, the place in the lecture, and
/// the settings that decide the result.
class CaptionBar : public QWidget
{
    Q_OBJECT
public:
    struct ButtonState
    {
        bool isVisible = false, isEnabled = false, isChecked = false;
    };

    explicit CaptionBar(QWidget *parent = nullptr);

    /// `titles` returns the entries of the jump menu.
    void setJumpTitles(std::function<QStringList()> titles) { m_titles = std::move(titles); }
    void setText(const QString &text, bool isConclusion);
    void setTitle(const QString &title);
    void setSettings(const std::optional<Experiment> &experiment, const QStringList &interventions);
    /// index counts from 0, and is -1 while the user is outside the lecture. A count of 0 hides the navigation.
    void setPlace(int index, int count);
    void setPresenting(bool presenting);
    /// The button that shows the verdicts at every synchronous level.
    void setGridButton(ButtonState state);
    /// Adds a button beside the lecture's navigation.
    void addToggle(QAction *action);
    void setTogglesShown(bool shown);
    /// In a presentation, the bar has this height, unless its text would not fit in the smallest font. 0: two lines.
    void setPresentedHeight(int height);
    /// On a slide that only asks, the text and the settings are the question's conditions. The bar grows to keep them large.
    void setSpacious(bool spacious);
    /// For a presented step: below the title there is only the text, or else the settings, with any answer, in this height.
    /// Nothing returns to the usual bar.
    void setSentenceHeight(std::optional<int> height);
    /// For a presented step whose question has been answered. Without options, it shows nothing.
    void setAnswer(const AnswerRow::Content &answer);
    /// In a presentation, the buttons otherwise appear only when the mouse moves or Tab is pressed.
    void setControlsPinned(bool isPinned);
    /// While these steps are skipped, they have no number.
    void setOptionalSteps(const QList<int> &indexes);
    void setSkipsOptionalSteps(bool skips);
    bool skipsOptionalSteps() const;

Q_SIGNALS:
    void jumpWanted(int index);
    /// -1 or 1.
    void moveWanted(int by);
    void gridToggled(bool shown);
    void exitWanted();
    /// A slide has no controls until the presenter asks for them.
    void controlsShownChanged(bool shown);
    /// Another step is shown, or the user has returned to the lecture.
    void stepEntered();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void changeEvent(QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    int countBefore(int index) const;
    void fillMenu(const QStringList &titles);
    void refresh();
    void fitText();
    void fitConditions();
    int textHeight(const FittedLabel &label, int pixels) const;

    FittedLabel *m_title, *m_text, *m_settings;
    std::optional<Experiment> m_experiment;
    QStringList m_interventions;
    AnswerRow *m_answer = new AnswerRow;
    std::optional<int> m_sentenceHeight;
    bool m_areControlsWanted = false, m_areControlsPinned = false, m_showsControls = true;
    QWidget *m_buttons, *m_toggles;
    QToolButton *m_grid, *m_previous, *m_place, *m_next, *m_exit;
    std::function<QStringList()> m_titles;
    QMenu *m_menu;
    QAction *m_skip;
    QList<int> m_optionalSteps;
    int m_index = -1, m_count = 0, m_presentedHeight = 0;
    bool m_isConclusion = false, m_isPresenting = false, m_isSpacious = false;
};

} // namespace retrylab

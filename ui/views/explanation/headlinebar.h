#pragma once

#include "narration/prediction.h"

#include <QPointer>
#include <QWidget>

class QBoxLayout;
class QCheckBox;
class QHBoxLayout;
class QLabel;
class QPushButton;
class QVBoxLayout;

namespace retrylab {

class AnswerButton;
class FittedLabel;
class LinkButton;

/// The large sentence at the top of the page that describes the current moment. After a crash it can ask a question instead, and
/// take one person's answer or the votes of a class.
class HeadlineBar : public QWidget
{
    Q_OBJECT
public:
    explicit HeadlineBar(QWidget *parent = nullptr);

    /// `feedback` compares a prediction with the result, or is a remark about the page. It has its own place, and no verdict's
    /// colour.
    void showHeadline(const Headline &headline, const QString &feedback = {});
    const Headline &headline() const { return m_headline; }
    /// Both lines as they are shown.
    std::pair<QString, QString> lines() const;
    /// `note` follows the question's second line.
    void ask(const CrashQuestion &question, bool maySkip = true, const QString &note = {});
    bool isAsking() const { return m_question.has_value(); }
    /// Closes the question with the votes counted so far. Requires isAsking().
    void submit();
    /// Shows the button that suggests what to do next. An empty text hides it.
    void setNextStep(const QString &text, const QString &toolTip);
    /// Shows a link beside that button. An empty text hides it.
    void setLink(const QString &text);
    /// Takes a share of the window's height that can be read from the back of a room.
    void fitToWindow();
    /// In a narrow column, the choices, the feedback and the next step share a row below the text.
    void setInColumn(bool inColumn);
    /// In a column, the bar usually keeps room for a longer text and for buttons, so that nothing below it moves.
    void setReservesRoom(bool reserves);
    /// A compact bar has the same height with and without a row of choices.
    void setCompact(bool compact);
    /// On a slide that only asks, a compact bar gives its question more room.
    void setSpacious(bool spacious);
    /// Whether Skip and Count hands are offered. They stay while hands are being counted.
    void setControlsShown(bool shown);
    /// Whether the text fits without being cut off.
    bool isWhole() const;

Q_SIGNALS:
    /// The user has answered. Prediction::isMade() is false if the question was skipped.
    void answered(const retrylab::Prediction &prediction);
    void nextStepWanted();
    void linkActivated();

protected:
    void changeEvent(QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void choose(int place);
    void answer(const Prediction &prediction);
    /// Does nothing unless the focus is in the bar.
    void returnFocus();
    void update();
    void fitFont();
    void speakText();
    void showVotes();
    void placeChoices();
    void placeAdvice();
    /// The height of the text, without a row of choices.
    int rowHeight() const;
    void fitColumn();
    int fitAdvice(int room);
    void fitRow();
    void fitCompactQuestion();
    void setChoicePixels(int pixels);
    void showVerdict();

    QLabel *m_sign;
    FittedLabel *m_text, *m_detail, *m_feedback;
    std::array<AnswerButton *, maxChoices> m_choices;
    QCheckBox *m_class;
    QPushButton *m_continue, *m_next;
    LinkButton *m_link;
    QHBoxLayout *m_titleRow;
    QVBoxLayout *m_words, *m_pollControls;
    QWidget *m_adviceRow; ///< The next step, the feedback and the link.
    QBoxLayout *m_advice;
    QHBoxLayout *m_choicesBeside, *m_choicesBelow;
    bool m_hasChoicesBelow = false;
    bool m_isCompact = false, m_isInColumn = false, m_isSpacious = false, m_showsControls = true;
    bool m_maySkip = true, m_reservesRoom = true;
    Headline m_headline;
    QString m_feedbackText, m_questionNote, m_nextText;
    std::optional<CrashQuestion> m_question;
    std::array<int, maxChoices> m_hands{};
    QPointer<QWidget> m_focusBeforeQuestion;
};

} // namespace retrylab

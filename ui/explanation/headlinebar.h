#pragma once

#include "narration/prediction.h"

#include <QWidget>

class QCheckBox;
class QLabel;
class QPushButton;
class QVBoxLayout;

namespace retrylab {

class FittedLabel;

/// The large sentence at the top of the page that describes the current moment. After a crash it can ask a question instead, and
/// take one person's answer or the votes of a class.
class HeadlineBar : public QWidget
{
    Q_OBJECT
public:
    explicit HeadlineBar(QWidget *parent = nullptr);

    /// `votes` is shown in the second line, in a font almost as large as the first.
    void showHeadline(const Headline &headline, const QString &votes = {});
    void ask(const CrashQuestion &question);
    /// Text before the headline, such as "A: ", for when two are shown.
    void setPrefix(const QString &whose) { m_prefix = whose; }
    bool isAsking() const { return m_question.has_value(); }
    /// Closes the question with the votes counted so far. Requires isAsking().
    void submit();
    /// Shows the button that replays the crash.
    void setHasCrash(bool has, bool isPowerCut = false);
    /// Shows the button that repeats the run at this level.
    void setSaferLevel(std::optional<Synchronous> level);
    /// Takes a share of the window's height that can be read from the back of a room.
    void fitToWindow();
    /// Takes a smaller share, for a page that needs the room.
    void setCompact(bool compact);
    /// Shows the button that starts the tour. It is meant for new users, until their first run.
    void setOffersTour(bool offers);
    /// Shows the button that runs a race, for a design that survived every kill point.
    void setOffersRace(bool offers);
    /// Whether the text fits without being cut off.
    bool isWhole() const;

Q_SIGNALS:
    /// The user has answered. Prediction::isMade() is false if the question was skipped.
    void answered(const retrylab::Prediction &prediction);
    void crashReplayRequested();
    void tourWanted();
    void raceWanted();
    void saferLevelWanted();

protected:
    bool event(QEvent *event) override;
    void changeEvent(QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void choose(int place);
    void update();
    void fitFont();
    void speakText();
    void showVotes();
    std::pair<QColor, QColor> colours() const;

    QLabel *m_sign;
    FittedLabel *m_text, *m_detail;
    std::array<QPushButton *, 3> m_choices;
    QCheckBox *m_class;
    QPushButton *m_continue, *m_replay, *m_tour, *m_race, *m_safer;
    QVBoxLayout *m_words;
    Headline m_headline;
    QString m_votes, m_prefix;
    std::optional<CrashQuestion> m_question;
    std::array<int, 3> m_hands{};
    std::optional<Synchronous> m_saferLevel;
    bool m_isCompact = false;
    bool m_hasCrash = false;
    bool m_isPowerCut = false;
    bool m_offersTour = false;
    bool m_offersRace = false;
    bool m_wasAsking = false; ///< A question preceded this headline, so screen readers have already announced the crash.
};

} // namespace retrylab

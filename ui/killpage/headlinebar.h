#pragma once

#include "narration/prediction.h"

#include <QWidget>

class QCheckBox;
class QLabel;
class QPushButton;
class QVBoxLayout;

namespace retrylab {

class FittedLabel;

/// The sentence across the page that tells what is true now, to be read from the back row. At a death it asks instead, and takes
/// the answers of a person or of a class.
class HeadlineBar : public QWidget
{
    Q_OBJECT
public:
    explicit HeadlineBar(QWidget *parent = nullptr);

    /// What a class voted stands in its second line, nearly as large as the first.
    void tell(const Headline &headline, const QString &votes = {});
    void ask(const CrashQuestion &question);
    /// Before the sentence, where there are two of them: "A: ".
    void setWhose(const QString &whose) { m_whose = whose; }
    bool isAsking() const { return m_question.has_value(); }
    /// There is a death to look at again.
    void setHasCrash(bool has);
    /// Whoever is here for the first time can be led round. The offer goes with the first run.
    void setOffersTour(bool offers);
    /// Shows the button that runs a race, for a design that survived every kill point.
    void setOffersRace(bool offers);
    /// No word is cut.
    bool isWhole() const;

Q_SIGNALS:
    /// By the user; nothing was said if the prediction is not made.
    void answered(const retrylab::Prediction &prediction);
    void crashReplayRequested();
    void tourWanted();
    void raceWanted();

protected:
    void changeEvent(QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void choose(int place);
    void goOn();
    void update();
    void fitFont();
    void showVotes();
    std::pair<QColor, QColor> colours() const;

    QLabel *m_sign;
    FittedLabel *m_text, *m_detail;
    std::array<QPushButton *, 3> m_choices;
    QCheckBox *m_class;
    QPushButton *m_goOn, *m_again, *m_tour, *m_race;
    QVBoxLayout *m_words;
    Headline m_headline;
    QString m_votes, m_whose;
    std::optional<CrashQuestion> m_question;
    std::array<int, 3> m_hands{};
    bool m_hasCrash = false;
    bool m_offersTour = false;
    bool m_offersRace = false;
    bool m_wasAsking = false; ///< Before this headline, which was heard before the question then.
};

} // namespace retrylab

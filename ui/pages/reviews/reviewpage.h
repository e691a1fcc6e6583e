#pragma once

#include "session/progressstore.h"
#include "pages/reviews/reviewsource.h"

#include <QWidget>

#include <memory>

class QLabel;
class QPushButton;

namespace retrylab {

class FaultAnswer;
class LinkButton;
class ReviewCode;
class ReviewPlayer;

/// A code review: the handler, an answer for each fault, and after marking, their runs beside the code.
class ReviewPage : public QWidget
{
    Q_OBJECT
public:
    /// The answers are kept in `store`, which must outlive the page.
    ReviewPage(const QString &workerProgram, ProgressStore &store);

    void setReview(std::shared_ptr<const Lesson> review);
    /// Hides the page, and gives the room of the lesson list back.
    void leave();
    /// Shows what the store has now.
    void refresh();
    QPushButton *primaryButton() const { return m_primary; }
    const QWidget *player() const;

Q_SIGNALS:
    void marked();
    void nextRequested();
    void anotherRequested();
    /// Asks for the room of the lesson list, or gives it back.
    void widened(bool isWide);

protected:
    void changeEvent(QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    struct Play
    {
        FaultClass fault = FaultClass::Kill;
        QString killPoint = {}; ///< One that was picked after marking.
    };

    QString answerTo(FaultClass fault) const;
    std::optional<AnswerRecord> recordOf(FaultClass fault) const;
    bool isMarked() const { return recordOf(FaultClass::Kill).has_value(); }
    bool lacksKillPoint() const;
    void enter(FaultClass fault, const QString &answer);
    void pickKillPoint(const QString &id);
    bool asksFirst();
    void proceed();
    void markAnswers();
    void setPlay(const std::optional<Play> &play);
    void showCaption();
    void fitHeight();
    QString statusText() const;

    ProgressStore &m_store;
    std::shared_ptr<const Lesson> m_review;
    ReviewSource m_source;
    bool m_awaitsKey = false; ///< To mark the answers.
    std::optional<Play> m_play;
    QLabel *m_title, *m_assumptions, *m_status;
    LinkButton *m_showList;
    ReviewCode *m_code;
    ReviewPlayer *m_player;
    QList<FaultAnswer *> m_answers; ///< In the order of kFaultClasses.
    QPushButton *m_another, *m_skip, *m_primary;
};

} // namespace retrylab

#pragma once

#include "lessons/progress.h"
#include "run/labsession.h"
#include "widgets/banner.h"

#include <memory>

class QLabel;
class QPushButton;

namespace retrylab {

/// Above the lab, while a server is to be broken there: what is wanted, what may be done, how much was, and after each run
/// whether that was it.
class TaskBar : public Banner
{
    Q_OBJECT
public:
    /// The session must outlive it.
    explicit TaskBar(LabSession &session, QWidget *parent = nullptr);

    /// Asks for the experiment.
    void begin(std::shared_ptr<const Lesson> lesson, const QString &question);
    bool isActive() const { return m_lesson != nullptr; }
    void end();

Q_SIGNALS:
    /// To be set up, and run step by step if it has a schedule.
    void experimentWanted(const retrylab::Experiment &experiment);
    void solved(const QString &lesson, const QString &question, const retrylab::AnswerRecord &record);
    /// The user goes back to the lesson.
    void left();

protected:
    void changeEvent(QEvent *event) override;

private:
    const Question &question() const;
    static QString howTo(FaultKind means);
    void beginAgain();
    void showWay();
    void follow();
    void retranslate();

    LabSession &m_session;
    std::shared_ptr<const Lesson> m_lesson; ///< None: there is no task.
    QString m_question;
    quint64 m_before = 0; ///< The run that was there when it began, which counts for nothing.
    quint64 m_judged = 0; ///< The last that was.
    bool m_wasSolved = false;
    bool m_isShown = false; ///< The known way: no feat of the learner's.
    QLabel *m_goal, *m_rules, *m_state;
    QPushButton *m_again, *m_way, *m_back;
};

} // namespace retrylab

#pragma once

#include "lessons/progress.h"
#include "run/labsession.h"
#include "widgets/banner.h"

#include <memory>

class QLabel;
class QPushButton;

namespace retrylab {

/// The banner above the lab page during a task. Shows the goal, the allowed actions, the number used, and whether each run solved
/// the task.
class TaskBar : public Banner
{
    Q_OBJECT
public:
    /// The session must outlive it.
    explicit TaskBar(LabSession &session, QWidget *parent = nullptr);

    /// Emits experimentWanted().
    void begin(std::shared_ptr<const Lesson> lesson, const QString &question);
    bool isActive() const { return m_lesson != nullptr; }
    void end();

Q_SIGNALS:
    /// Asks to load the experiment, and to run it step by step if it has a schedule.
    void experimentWanted(const retrylab::Experiment &experiment);
    void solved(const QString &lesson, const QString &question, const retrylab::AnswerRecord &record);
    /// The user returns to the lesson.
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
    std::shared_ptr<const Lesson> m_lesson; ///< Null if no task is active.
    QString m_question;
    quint64 m_before = 0;     ///< The run that preceded the task. It is not graded.
    quint64 m_lastGraded = 0; ///< The last run that was graded.
    bool m_wasSolved = false;
    bool m_showsSolution = false; ///< The known solution is being shown, which earns no credit.
    QLabel *m_goal, *m_rules, *m_state;
    QPushButton *m_again, *m_way, *m_back;
};

} // namespace retrylab

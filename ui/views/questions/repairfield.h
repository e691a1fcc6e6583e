#pragma once

#include "course/lessons/lesson.h"

#include <QWidget>

class QCheckBox;
class QLabel;
class QPushButton;

namespace retrylab {

class StepEditor;

/// The answer field of a repair task: the learner rearranges a server's steps, and the moves are counted.
class RepairField : public QWidget
{
    Q_OBJECT
public:
    /// The task must outlive the field.
    RepairField(const Design &broken, const Task &task, QWidget *parent = nullptr);

    /// The design in repairAnswer() form. Empty if nothing was moved or the design cannot run.
    QString answer() const;
    /// The design even if it is not a valid answer yet; empty if it is unchanged. setAnswer() restores it.
    QString draft() const;
    void setAnswer(const QString &answer);
    void setAsked(const QString &question);

Q_SIGNALS:
    void changed();

protected:
    void changeEvent(QEvent *event) override;

private:
    void take(const Design &design);
    void retranslate();

    Design m_broken, m_now;
    const Task &m_task;
    QString m_asked;
    int m_moves = 0;
    StepEditor *m_editor;
    QCheckBox *m_lease;
    QLabel *m_missingKey, *m_count, *m_keys;
    QPushButton *m_undo;
};

} // namespace retrylab

#pragma once

#include "lessons/lesson.h"

#include <QWidget>

class QLabel;
class QPushButton;

namespace retrylab {

class RailEditor;
class StepPalette;

/// The answer field of a repair task: the learner rearranges a server's steps, and the moves are counted.
class RepairField : public QWidget
{
    Q_OBJECT
public:
    RepairField(const Design &broken, const Task &task, QWidget *parent = nullptr);

    /// The steps in stepsText() form. Empty if nothing was moved or the design cannot run.
    QString answer() const;
    /// The steps even if they are not a valid answer yet; empty if they are unchanged. setAnswer() restores them.
    QString draft() const;
    void setAnswer(const QString &answer);
    void setAsked(const QString &question);

Q_SIGNALS:
    void changed();

protected:
    void changeEvent(QEvent *event) override;

private:
    void take(const QList<Step> &steps);
    void retranslate();

    Design m_broken, m_now;
    int m_fewest; ///< The best known number of moves; 0 if there is none.
    int m_moves = 0;
    StepPalette *m_palette = nullptr;
    RailEditor *m_rail;
    QLabel *m_count, *m_keys;
    QPushButton *m_undo;
};

} // namespace retrylab

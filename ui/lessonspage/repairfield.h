#pragma once

#include "lessons/lesson.h"

#include <QWidget>

class QLabel;
class QPushButton;

namespace retrylab {

class RailEditor;
class StepPalette;

/// Where a server is repaired: its steps are moved, and the moves are counted.
class RepairField : public QWidget
{
    Q_OBJECT
public:
    RepairField(const Design &broken, const Task &task, QWidget *parent = nullptr);

    /// The steps, as stepsText(); empty while nothing was moved, or too much, or where it cannot run.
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
    int m_mostMoves;
    std::optional<int> m_moves = 0; ///< Nothing: more than there may be.
    StepPalette *m_palette = nullptr;
    RailEditor *m_rail;
    QLabel *m_count;
    QPushButton *m_undo;
};

} // namespace retrylab

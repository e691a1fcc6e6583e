#pragma once

#include "course/lessons/skills.h"
#include "course/progress/skillstate.h"

#include <QAbstractButton>

class QLabel;

namespace retrylab {

/// One skill and the learner's progress in it.
class SkillTile : public QAbstractButton
{
    Q_OBJECT
public:
    explicit SkillTile(Skill skill);

    /// `records` has one line for the best solution of each task.
    void setState(const SkillState &state, const QString &next, const QStringList &records);
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return {0, sizeHint().height()}; }

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    Skill m_skill;
    SkillState m_state;
};

/// An overview of the learner's skills. Clicking one opens its next unfinished lesson.
class SkillMap : public QWidget
{
    Q_OBJECT
public:
    explicit SkillMap(QWidget *parent = nullptr);

    /// Uses the current language.
    void show(const QList<Lesson> &lessons, const Progress &progress);
    using QWidget::show;

Q_SIGNALS:
    void lessonWanted(const QString &id);

private:
    QLabel *m_title;
    std::array<SkillTile *, kSkills> m_tiles;
    std::array<SkillState, kSkills> m_states;
};

} // namespace retrylab

#include "pages/lessons/skillmap.h"

#include "course/lessons/course.h"
#include "course/lessons/tasks.h"
#include "support/i18n/language.h"
#include "widgets/theme.h"

#include <QLabel>
#include <QPainter>
#include <QStyle>
#include <QStyleOptionFocusRect>
#include <QVBoxLayout>

#include <algorithm>

namespace retrylab {

SkillTile::SkillTile(Skill skill) : m_skill(skill)
{
    setObjectName(QStringLiteral("skill%1").arg(int(skill)));
    setFocusPolicy(Qt::StrongFocus);
    setCursor(Qt::PointingHandCursor);
}

void SkillTile::setState(const SkillState &state, const QString &next, const QStringList &records)
{
    m_state = state;
    const QString open = next.isEmpty() ? tr("Complete") : tr("Next: %1").arg(next);
    setAccessibleName(tr("%1: %2 of %3").arg(skillText(m_skill)).arg(state.done).arg(state.of));
    setAccessibleDescription(open);
    setToolTip((QStringList{accessibleName(), open} + records).join(u'\n'));
    setVisible(state.of > 0);
    setEnabled(!next.isEmpty());
    update();
}

QSize SkillTile::sizeHint() const
{
    const int line = fontMetrics().height();
    return {12 * line, line + 6};
}

/// The progress bar is drawn behind the text, so it needs no extra space.
void SkillTile::paintEvent(QPaintEvent *)
{
    QPainter p(this);
    p.setRenderHint(QPainter::Antialiasing);
    const Colors &c = colorsOf(palette());
    const QRectF all = QRectF(rect()).adjusted(0.5, 1.5, -0.5, -1.5);
    p.setPen(QPen(c.line, 1));
    p.setBrush(c.base);
    p.drawRoundedRect(all, 4, 4);
    if (m_state.done > 0) {
        QRectF done = all;
        done.setWidth(all.width() * m_state.done / std::max(1, m_state.of));
        p.setPen(Qt::NoPen);
        p.setBrush(c.goodFill);
        p.drawRoundedRect(done, 4, 4);
    }
    const QString count = QStringLiteral("%1/%2").arg(m_state.done).arg(m_state.of);
    const QRect room = rect().adjusted(6, 0, -6, 0);
    p.setPen(m_state.done == m_state.of ? c.good : c.dim);
    p.drawText(room, Qt::AlignRight | Qt::AlignVCenter, count);
    p.setPen(c.text);
    const int wide = room.width() - fontMetrics().horizontalAdvance(count) - 6;
    p.drawText(room, Qt::AlignLeft | Qt::AlignVCenter, fontMetrics().elidedText(skillText(m_skill), Qt::ElideRight, wide));
    if (hasFocus()) {
        QStyleOptionFocusRect focus;
        focus.initFrom(this);
        style()->drawPrimitive(QStyle::PE_FrameFocusRect, &focus, &p, this);
    }
}

SkillMap::SkillMap(QWidget *parent) : QWidget(parent), m_title(new QLabel)
{
    setObjectName(QStringLiteral("skills"));
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    QFont bold = font();
    bold.setBold(true);
    m_title->setFont(bold);
    layout->addWidget(m_title);
    for (std::size_t i = 0; i < m_tiles.size(); ++i) {
        m_tiles[i] = new SkillTile(Skill(int(i)));
        layout->addWidget(m_tiles[i]);
        connect(m_tiles[i], &QAbstractButton::clicked, this, [this, i] { Q_EMIT lessonWanted(m_states[i].next); });
    }
}

void SkillMap::show(const QList<Lesson> &lessons, const Progress &progress)
{
    m_states = skillsOf(lessons, progress);
    m_title->setText(tr("Finished, by skill"));
    setAccessibleName(m_title->text());
    setWhatsThis(tr("The lessons and coding stages that you have finished, without the optional practice. Click a skill to open "
                    "its next one."));
    m_title->setToolTip(whatsThis());
    std::array<QStringList, kSkills> records;
    std::array<QString, kSkills> next;
    for (const Lesson &lesson : lessons) {
        if (!lesson.skill)
            continue;
        const auto skill = std::size_t(*lesson.skill);
        const QString title = lesson.proseIn(Language::current()).title;
        if (m_states[skill].next == lesson.id)
            next[skill] = title;
        const Question *task = lesson.task();
        const auto effort = task ? effortOf(lesson, *task, progress.lessons.value(lesson.id).value(task->id)) : std::nullopt;
        if (effort)
            records[skill] << QStringLiteral("%1: %2").arg(title, effortText(*task, *effort));
    }
    for (std::size_t i = 0; i < m_tiles.size(); ++i) {
        const CourseStage *stage = builtInCourse().stage(m_states[i].next);
        m_tiles[i]->setState(m_states[i], stage ? builtInCourse().stageTitle(*stage) : next[i], records[i]);
    }
}

} // namespace retrylab

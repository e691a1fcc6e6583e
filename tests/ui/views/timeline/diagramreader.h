#pragma once

#include "views/timeline/diagramview.h"
#include "views/timeline/timelineview.h"

#include <QLayout>
#include <QMenu>
#include <QTest>

#include <algorithm>
#include <functional>

namespace retrylab {

/// Reads and operates the diagram of a TimelineView, as a user does.
class DiagramReader
{
public:
    using Filter = std::function<bool(const DiagramAction &)>;

    explicit DiagramReader(const TimelineView *timeline) : m_timeline(*timeline) {}

    /// An action on the worker or the client with this index.
    static Filter on(Choice::Kind kind, int index)
    {
        return [=](const DiagramAction &action) { return action.is(kind) && action.choice.index == index; };
    }
    static Filter ofKind(DiagramAction::Kind kind)
    {
        return [=](const DiagramAction &action) { return action.kind == kind; };
    }
    /// "Drop", "Duplicate", "Delay" or "Deliver", for a message that is in flight.
    static Filter inFlight(const QString &text)
    {
        const Choice::Kind kind = text == "Drop" ? Choice::Kind::Loss : Choice::Kind::Copy;
        return [=](const DiagramAction &action) {
            if (!action.message || action.message->which < 0)
                return false;
            if (text == "Delay")
                return action.kind == DiagramAction::Kind::Delay;
            return action.is(text == "Deliver" ? Choice::Kind::Arrival : kind);
        };
    }

    DiagramView &view() const
    {
        DiagramView &view = m_timeline.diagramView();
        m_timeline.layout()->activate();
        return view;
    }
    const SystemDiagram &diagram() const { return view().diagram(); }
    QStringList texts() const { return view().scene().scene.texts(); }
    /// Every part, as a screen reader gets it.
    QString spoken() const
    {
        QStringList all;
        for (int item = 0; item < view().itemCount(); ++item)
            all << view().itemText(item);
        return all.join(u'\n');
    }

    QList<DiagramAction> actions(const Filter &matches) const
    {
        QList<DiagramAction> found;
        for (const DiagramTarget &target : view().isVisible() ? view().scene().targets : QList<DiagramTarget>()) {
            if (!target.isButton)
                std::ranges::copy_if(target.actions, std::back_inserter(found), matches);
        }
        return found;
    }
    bool offers(const Filter &matches) const { return !actions(matches).isEmpty(); }

    void unfold() const
    {
        if (view().isVisible() && view().isFolded())
            choose(ofKind(DiagramAction::Kind::Fold));
    }
    /// Clicks the frontmost part that has such an action, and then its entry in any menu. Returns false if there is none.
    bool choose(const Filter &matches) const
    {
        const QList<DiagramTarget> targets = view().isVisible() ? view().scene().targets : QList<DiagramTarget>();
        for (auto target = targets.crbegin(); target != targets.crend(); ++target) {
            const auto action = std::ranges::find_if(target->actions, matches);
            if (action == target->actions.end())
                continue;
            if (target->clickedAction >= 0 && target->clickedAction != action - target->actions.begin()) {
                view().showAllActions();
                return chooseInMenu(target->name + ": " + action->text);
            }
            click(*target);
            return target->clickedAction >= 0 || chooseInMenu(action->text);
        }
        return false;
    }
    void click(const DiagramTarget &target) const
    {
        QTest::mouseClick(&view(), Qt::LeftButton, {}, view().rectOf(target).center());
    }
    /// With the keyboard, in the diagram's open menu.
    bool chooseInMenu(const QString &text) const
    {
        for (QMenu *menu : view().findChildren<QMenu *>()) {
            for (qsizetype presses = 0; menu->isVisible() && presses < menu->actions().size(); ++presses) {
                const bool isThere = menu->activeAction()->text() == text;
                QTest::keyClick(menu, isThere ? Qt::Key_Return : Qt::Key_Down);
                if (isThere)
                    return true;
            }
        }
        return false;
    }

private:
    const TimelineView &m_timeline;
};

} // namespace retrylab

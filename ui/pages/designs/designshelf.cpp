#include "pages/designs/designshelf.h"

#include "support/platform/datafolder.h"

#include <QUndoCommand>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

QString numberedTitle(const QString &title, int n)
{
    const QString number = u' ' + QString::number(n);
    return title.left(Design::maxTitleLength - number.size()) + number;
}

} // namespace

class DesignShelf::Command : public QUndoCommand
{
public:
    Command(DesignShelf &shelf, State after, int mergeId)
        : m_shelf(shelf), m_before(shelf.m_state), m_after(std::move(after)), m_mergeId(mergeId)
    {
    }
    void undo() override { m_shelf.set(m_before); }
    void redo() override { m_shelf.set(m_after); }
    int id() const override { return m_mergeId; }
    bool mergeWith(const QUndoCommand *other) override
    {
        const auto &next = static_cast<const Command &>(*other);
        if (next.m_before.current != m_after.current)
            return false;
        m_after = next.m_after;
        return true;
    }

private:
    DesignShelf &m_shelf;
    State m_before, m_after;
    int m_mergeId;
};

DesignShelf::DesignShelf(QObject *parent) : QObject(parent), m_store(designsFolder())
{
    m_state.current = builtInDesigns().constFirst().id;
    m_task.queueAlways([this](const BackgroundTask::Context &context) {
        context.post([this, contents = m_store.load()] {
            if (!contents.designs.isEmpty())
                addLoaded(contents.designs);
            if (contents.error)
                Q_EMIT loadFailed(*contents.error);
        });
    });
}

void DesignShelf::addLoaded(const QList<Design> &designs)
{
    m_undo.clear(); // Its states lack these designs, so undoing would delete them.
    m_state.own = designs + own();
    const bool isGuestCurrent = !m_guests.isEmpty() && m_guests.constLast().id == m_state.current;
    if (isGuestCurrent && std::ranges::find(designs, m_lastGuestId, &Design::id) != designs.end()) {
        m_guests.removeLast(); // It was chosen before it was loaded.
        m_state.current = m_lastGuestId;
    }
    QHash<QString, int> uses; // Two windows may have chosen the same title.
    for (const Design &design : own())
        uses.insert(design.ownTitle, 0);
    for (Design &design : m_state.own) {
        const QString wanted = design.ownTitle;
        if (++uses[wanted] == 1)
            continue;
        while (uses.contains(numberedTitle(wanted, uses[wanted])))
            ++uses[wanted];
        design.ownTitle = numberedTitle(wanted, uses[wanted]);
    }
    Q_EMIT changed();
}

QList<Design> DesignShelf::unsaved() const
{
    QList<Design> designs = own();
    designs.removeIf([this](const Design &design) { return !m_unsaved.ids.contains(design.id); });
    return designs;
}

QList<Design> DesignShelf::runnable() const
{
    QList<Design> designs = own();
    designs.removeIf([](const Design &design) { return problemOf(design).has_value(); });
    return designs;
}

const Design &DesignShelf::current() const
{
    for (const QList<Design> *some : {&own(), &m_guests}) {
        const auto found = std::find_if(some->begin(), some->end(), [this](const Design &d) { return d.id == m_state.current; });
        if (found != some->end())
            return *found;
    }
    return *findDesign(m_state.current);
}

void DesignShelf::choose(const Design &design)
{
    const Design before = current();
    const QList<Design> known = all();
    Design one = design;
    const bool isOwnOnce = std::any_of(own().begin(), own().end(), [&](const Design &d) { return d.id == design.id; });
    if (!isOwnOnce && !known.contains(design)) {
        one.ownTitle = design.title();
        const auto isSame = [&one](const Design &d) {
            one.id = d.id; // Which is of no account.
            return d == one;
        };
        if (std::none_of(known.begin(), known.end(), isSame)) {
            one.id = QStringLiteral("guest-%1").arg(m_guests.size() + 1);
            m_guests.append(one);
            m_lastGuestId = design.id;
        }
    }
    m_state.current = one.id;
    if (current() != before)
        Q_EMIT changed();
}

void DesignShelf::change(const Design &design, Change what)
{
    if (design == current())
        return;
    if (!isOwn()) {
        Design copy = design;
        if (copy.ownTitle.isEmpty())
            copy.ownTitle = tr("My design");
        return add(copy);
    }
    State next = m_state;
    Design &changed = next.own[own().indexOf(current())];
    changed = design;
    changed.id = m_state.current;
    changed.ownTitle = freeTitle(design.ownTitle, changed.id);
    push(next, what >= Change::Lease ? int(what) : -1);
}

void DesignShelf::add(Design design)
{
    design.id = DesignStore::newId();
    design.ownTitle = freeTitle(design.ownTitle, design.id);
    State next = m_state;
    next.own.append(design);
    next.current = design.id;
    push(next);
}

void DesignShelf::remove()
{
    if (!isOwn())
        return;
    State next = m_state;
    const auto place = own().indexOf(current());
    next.own.removeAt(place);
    next.current = next.own.isEmpty() ? builtInDesigns().constFirst().id : next.own[std::min(place, next.own.size() - 1)].id;
    push(next);
}

void DesignShelf::push(const State &next, int mergeId)
{
    m_undo.push(new Command(*this, next, mergeId));
}

void DesignShelf::set(const State &state)
{
    store(std::exchange(m_state, state).own, [] {});
    Q_EMIT changed();
}

void DesignShelf::save(const std::function<void()> &done)
{
    hasUnsavedEdits() ? store(own(), done) : done();
}

void DesignShelf::store(const QList<Design> &before, const std::function<void()> &done)
{
    ++m_runningSaves;
    m_task.queueAlways([this, before, after = own(), done](const BackgroundTask::Context &context) {
        context.post([this, done, unsaved = m_store.update(before, after)] {
            --m_runningSaves;
            m_unsaved = unsaved;
            Q_EMIT unsavedChanged();
            if (unsaved.error)
                Q_EMIT failed(*unsaved.error);
            done();
        });
    });
}

/// Two of the same title could not be told apart in a list.
QString DesignShelf::freeTitle(const QString &wanted, const QString &except) const
{
    QString title = wanted;
    const auto isTaken = [&] {
        const QList<Design> others = all();
        return std::any_of(others.begin(), others.end(), [&](const Design &d) { return d.id != except && d.ownTitle == title; });
    };
    for (int n = 2; isTaken(); ++n)
        title = numberedTitle(wanted, n);
    return title;
}

} // namespace retrylab

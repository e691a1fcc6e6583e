// The rules for what the page says about the shown run.
#include "ui/pages/lab/consistency/rules.h"

#include <QRegularExpression>

#include <algorithm>

namespace retrylab::consistency {

namespace {

QString panelName(VisiblePage::Panel panel)
{
    return QStringList{"headline", "explanation", "timeline", "layers"}.at(int(panel));
}

QString quoted(const VisiblePage::Statement &statement)
{
    return panelName(statement.panel) + ": " + statement.text.left(110);
}

bool isUnsafe(const QString &result)
{
    return result.contains("inconclusive") ||
           std::ranges::any_of(assertionsInLabel(result), [](const Assertion &one) { return isHarm(one.ending); });
}

/// The cells of the kill come first, and then those of each level, from the lowest one up.
QString lowestLevelLikeKill(const QList<VisiblePage::GridCell> &grid)
{
    const auto points = std::ranges::count_if(grid, [](const auto &cell) { return !cell.experiment.fault.cutsPower(); });
    qsizetype first = points;
    for (qsizetype i = points; i < grid.size(); ++i) {
        if (std::ranges::any_of(endingsIn(grid[i].text) - endingsIn(grid[i % points].text), isHarm))
            first = (i / points + 1) * points;
    }
    return first < grid.size() ? synchronousWord(grid[first].experiment.file.synchronous) : "none";
}

/// The headline's first line counts effects, and leaves it to the sign and the second line to tell of a repair.
bool onlyCountsEffects(const VisiblePage::Statement &statement, const Assertion &assertion)
{
    return statement.panel == VisiblePage::Panel::Headline && !statement.isVerdict && assertion.ending == Ending::Once &&
           assertion.kind != Assertion::Kind::RetryWasSafe;
}

bool hasPowerCut(const VisiblePage &page)
{
    return std::ranges::any_of(page.run.events, &Event::powerCut);
}

bool isLuckyCut(const VisiblePage &page)
{
    return hasPowerCut(page) && std::ranges::any_of(page.statements, [](const VisiblePage::Statement &statement) {
               return statement.text.contains("cut was lucky") || statement.text.contains("a worse one is possible");
           });
}

QList<Assertion> assertionsOf(const VisiblePage::Statement &statement)
{
    return statement.isVerdict ? assertionsInLabel(statement.text) : assertionsIn(statement.text);
}

} // namespace

void PageCheck::checkStatements()
{
    using enum Assertion::Kind;
    QMap<int, std::pair<QList<Ending>, QString>> said; // By client.
    for (const VisiblePage::Statement &statement : m_page.statements) {
        const QList<Assertion> assertions = assertionsOf(statement);
        if (statement.isVerdict || (statement.panel != VisiblePage::Panel::Layers && soundsLikeVerdict(statement.text)))
            expect(Rule::Readable, !assertions.isEmpty(), quoted(statement), "phrases.cpp has no pattern for it");
        for (const Assertion &assertion : assertions) {
            if (m_page.showsGrid && statement.panel == VisiblePage::Panel::Headline) {
                if (!statement.isVerdict)
                    checkSummary(quoted(statement), assertion);
                continue;
            }
            const QList<Ending> endings = assertion.kind == Sign ? assertion.endings : QList{assertion.ending};
            if (statement.isVerdict && statement.panel == VisiblePage::Panel::Headline && m_page.run.experiment.isTraffic() &&
                !m_truth.hasEnded()) { // The sign is about the finished requests only.
                const bool occurs = std::ranges::any_of(
                    m_truth.requests(), [&](const QString &request) { return endings.contains(m_truth.endingOf(request)); });
                const bool isAtRisk = statement.text == "!" && m_page.score.value("at risk") > 0;
                expect(Rule::Score, occurs || isAtRisk || !m_truth.isDecidable() || m_truth.isCorrupt(), quoted(statement),
                       "no request has that outcome");
                continue;
            }
            if (statement.text == "!" && isLuckyCut(m_page)) {
                expect(Rule::Verdict, !m_truth.isDecidable() || !isHarm(m_truth.worstEnding()), "a lucky cut", "it did harm");
                continue;
            }
            if (statement.text == "✓" && statement.panel == VisiblePage::Panel::Headline && hasPowerCut(m_page))
                expect(Rule::Verdict, m_page.run.experiment.file.isDurable(), quoted(statement), "another cut can do harm");
            checkAssertion(statement, assertion);
            const bool isOfSeveral = statement.client >= 0 && m_truth.requests(statement.client).size() > 1;
            if ((assertion.kind != Verdict && assertion.kind != Sign) || isOfSeveral || m_truth.isDecidable() ||
                onlyCountsEffects(statement, assertion))
                continue;
            auto &[possible, text] = *said.insert(statement.client, said.value(statement.client, {endings, quoted(statement)}));
            possible.removeIf([&endings](Ending ending) { return !endings.contains(ending); });
            expect(Rule::Agreement, !possible.isEmpty(), quoted(statement), text);
        }
    }
    const Experiment &ran = m_page.run.experiment;
    const bool canRelaysRace = ran.relays > 1 && (ran.sendsOrders() || !ran.schedule.isEmpty());
    const bool hasRivals = (ran.sharedRequest && ran.clients > 1) || canRelaysRace;
    if (m_truth.hasEnded() && !m_truth.hadFault() && !hasRivals && m_truth.startedEmpty() && !m_page.run.experiment.retryDesign)
        expect(Rule::Harmless, !isHarm(m_truth.worstEnding()), m_page.run.experiment.design.id, nameOf(m_truth.worstEnding()));
}

void PageCheck::checkRewoundStatements()
{
    for (const bool followsRewinding : {true, false}) {
        VisiblePage part = m_page;
        part.statements.removeIf([=](const auto &statement) { return statement.followsRewinding() != followsRewinding; });
        part.position = followsRewinding ? m_page.position : m_page.run.events.size();
        PageCheck check(part, m_previous, m_fresh, m_uses);
        check.checkStatements();
        m_violations += check.m_violations;
    }
}

void PageCheck::checkAssertion(const VisiblePage::Statement &statement, const Assertion &assertion)
{
    using enum Assertion::Kind;
    QStringList all = m_truth.requests();
    if (statement.panel != VisiblePage::Panel::Timeline) // Its totals count every row.
        all.removeIf([this](const QString &request) { return m_truth.isRefused(request); });
    const QStringList own = m_truth.requests(statement.client).filter(QRegularExpression(statement.order + u'$'));
    const auto fits = [&](Ending actual, Ending said) {
        return actual == said || (actual == Ending::Repaired && said == Ending::Once && onlyCountsEffects(statement, assertion));
    };
    const auto count = [&](const QStringList &requests, Ending ending) {
        return int(std::ranges::count_if(requests, [&](const QString &request) {
            return fits(m_truth.endingOf(request), ending) || (!statement.isVerdict && m_truth.hasEnding(request, ending));
        }));
    };
    const auto holds = [&](bool isTrue, const QString &truth) {
        if (m_truth.isDecidable())
            expect(Rule::Verdict, isTrue, quoted(statement), truth);
    };
    const auto forSome = [&own](auto matches) { return std::ranges::any_of(own, matches); };
    const QString worst = "the run is " + nameOf(m_truth.worstEnding());
    switch (assertion.kind) {
    case Verdict:
        if (statement.client < 0 || own.isEmpty())
            holds(fits(m_truth.worstEnding(), assertion.ending), worst);
        else
            holds(count(own, assertion.ending) > 0, "that request is " + nameOf(m_truth.endingOf(own.constLast())));
        break;
    case Sign: holds(assertion.endings.contains(m_truth.worstEnding()), worst); break;
    case Each:
        holds(count(all, assertion.ending) == all.size() && (assertion.number < 0 || assertion.number == all.size()), worst);
        break;
    case Share: {
        QStringList counted = all;
        if (assertion.ending == Ending::Once) // Those without a record have a total of their own.
            counted.removeIf(
                [&](const QString &one) { return m_truth.isRemembered(one) == statement.text.contains("no record"); });
        const int actual = count(counted, assertion.ending); // While the run lasts, unfinished requests are counted apart.
        holds((m_truth.hasEnded() ? assertion.number == actual : assertion.number <= actual) &&
                  (assertion.total < 0 || assertion.total == all.size()),
              QString("%1 of %2 are").arg(actual).arg(all.size()));
        break;
    }
    case Copies:
        holds(forSome([&](const QString &request) {
                  return std::ranges::any_of(
                      effectTables, [&](const char *table) { return m_truth.rowsOf(request, table) == assertion.number; });
              }),
              "no request has that count");
        break;
    case Rows:
        holds(forSome([&](const QString &request) {
                  const int superseded = assertion.name == "jobs" && m_truth.state(request).isSuperseded;
                  return m_truth.rowsOf(request, assertion.name) + superseded == assertion.number;
              }),
              "no request has that many rows in " + assertion.name);
        break;
    case CountsSoFar:
        if (const Counts stored = m_truth.countsAfter(int(m_truth.events().size()) - 1); m_truth.startedEmpty())
            holds(stored == Counts{assertion.number, assertion.total},
                  QString("there are %1 and %2").arg(stored.jobs).arg(stored.records));
        break;
    case GaveUp:
        holds(assertion.number <= std::ranges::count(m_truth.events(), EventKind::ClientGaveUp, &Event::kind) &&
                  assertion.total == m_truth.requests().size(),
              "fewer gave up, or the total differs");
        break;
    case RetryWasSafe:
        holds(m_truth.worstEnding() == Ending::Once, worst);
        holds(forSome([this](const QString &request) { return m_truth.state(request).sends > 1; }), "nothing was retried");
        break;
    case NoCrash: expect(Rule::Verdict, !m_truth.has(EventKind::Killed), quoted(statement), "one was"); break;
    case Crash:
        expect(m_page.isRewound() ? Rule::NothingLater : Rule::Verdict, m_truth.has(EventKind::Killed), quoted(statement),
               "nothing has crashed");
        break;
    case Because: checkCause(statement, assertion); break;
    case GridLikeKill:
    case GridKills:
    case GridLevels: checkSummary(quoted(statement), assertion); break;
    case None: break;
    }
}

void PageCheck::checkCause(const VisiblePage::Statement &statement, const Assertion &assertion)
{
    if (!m_truth.isDecidable() || !isHarm(m_truth.worstEnding()))
        return;
    const QString text = quoted(statement);
    if (assertion.cause == Cause::Impossible)
        return expect(Rule::Cause, false, text, "every harm has a cause among the events");
    if (assertion.cause == Cause::Crash || assertion.cause == Cause::PowerCut) {
        const bool hasCrashed = assertion.cause == Cause::Crash ? m_truth.has(EventKind::Killed)
                                                                : std::ranges::any_of(m_truth.events(), &Event::powerCut);
        expect(Rule::Cause, hasCrashed, text, "there was no such crash");
        if (!isRepeatable([](const Event &event) { return event.kind == EventKind::RunEnded; }))
            return;
        // It does harm without the follow-ups, and with nothing that could race, removing it removes the harm.
        const Recording alone = m_fresh.run(m_page.run.experiment);
        expect(Rule::Cause, isHarm(truthAtEnd(alone).worstEnding()) || assertion.cause == Cause::Crash, text,
               "without the follow-ups it does no harm");
        Experiment without = m_page.run.experiment;
        without.fault = {};
        const Recording spared = m_fresh.run(without);
        if (const RunTruth truth = truthAtEnd(spared);
            !truth.hadFault() && without.clients == 1 && without.relays == 1 && !without.retryDesign)
            expect(Rule::Cause, !isHarm(truth.worstEnding()), text, "the harm remains without it");
        return;
    }
    int share = 0, surplus = 0;
    for (const QString &request : m_truth.requests(statement.client).filter(QRegularExpression(statement.order + u'$'))) {
        share += m_truth.shareOf(assertion.cause, request);
        surplus = std::max(surplus, m_truth.copiesOf(request) - 1);
    }
    const bool isOnlyCause = !statement.text.startsWith("Causes") &&
                             std::ranges::all_of(m_page.statements, [&](const VisiblePage::Statement &other) {
                                 return other.panel != statement.panel ||
                                        std::ranges::all_of(assertionsOf(other), [&](const Assertion &named) {
                                            return named.kind != Assertion::Kind::Because || named.cause == assertion.cause;
                                        });
                             });
    const int claimed = isOnlyCause && statement.panel == VisiblePage::Panel::Headline ? surplus : 1;
    if (surplus > 0)
        expect(Rule::Cause, share >= claimed, text,
               QString("it explains at most %1 of %2 surplus effects").arg(share).arg(surplus));
}

/// The headline of the grid must agree with its cells.
void PageCheck::checkSummary(const QString &text, const Assertion &assertion)
{
    using enum Assertion::Kind;
    if (assertion.kind == None || assertion.kind == Crash)
        return;
    const bool isOfGrid = assertion.kind == GridKills || assertion.kind == GridLevels || assertion.kind == GridLikeKill;
    expect(Rule::Subject, m_page.showsGrid == isOfGrid, text,
           isOfGrid ? "there is no grid" : "the page shows the grid of levels");
    QStringList results, unsafeLevels;
    for (const VisiblePage::GridCell &cell : m_page.grid) {
        if (!cell.experiment.fault.cutsPower() && !cell.isInside)
            results << cell.text;
        if (cell.experiment.fault.cutsPower() && isUnsafe(cell.text))
            unsafeLevels << synchronousWord(cell.experiment.file.synchronous);
    }
    unsafeLevels.removeDuplicates();
    if (results.isEmpty())
        return;
    const auto unsafe = std::ranges::count_if(results, isUnsafe);
    const QString truth = QString("%1 of %2 kills are unsafe").arg(unsafe).arg(results.size());
    if (assertion.kind == GridKills)
        expect(Rule::Agreement, assertion.number == unsafe && assertion.total == results.size(), text, truth);
    if (assertion.kind == GridLikeKill) {
        const QString level = lowestLevelLikeKill(m_page.grid);
        expect(Rule::Agreement, assertion.name == level, text, "the cells give " + level);
    }
    if (assertion.kind == GridLevels)
        expect(Rule::Agreement,
               (unsafe == 0 || m_page.settings.fault.cutsPower()) &&
                   QString(assertion.name).replace(" and ", ", ") == unsafeLevels.join(", "),
               text, truth + ", and cuts at " + unsafeLevels.join(", "));
}

} // namespace retrylab::consistency

// The rules for results about an experiment, which must equal those of running it afresh.
#include "ui/pages/lab/consistency/rules.h"

#include <QRegularExpression>

#include <algorithm>
#include <tuple>

namespace retrylab::consistency {

namespace {

/// Whether the last counts in a text, if it has any, are those at the end of the run.
bool hasFinalCounts(const QString &text, const RunTruth &truth)
{
    static const QRegularExpression pattern(".*jobs (\\d+), records (\\d+)");
    const QRegularExpressionMatch match = pattern.match(text);
    return !match.hasMatch() || truth.isCorrupt() ||
           truth.countsAfter(int(truth.events().size()) - 1) == Counts{match.captured(1).toInt(), match.captured(2).toInt()};
}

} // namespace

bool PageCheck::isRepeatable(bool (*isEnd)(const Event &))
{
    const auto outline = [isEnd](const QList<Event> &events) {
        QList<std::tuple<EventKind, int, int, int, QString>> steps;
        for (const Event &event : events) {
            if (event.kind != EventKind::WorkerStarted && event.kind != EventKind::FileOpReached &&
                event.kind != EventKind::ServiceStarted)
                steps.append(
                    {event.kind, event.client, event.step, event.op, event.request ? event.request->payload : QString()});
            if (isEnd(event))
                break;
        }
        return steps;
    };
    const auto isCutByHand = [](const Event &event) { return event.powerCut && event.byHand; };
    if (m_page.run.experiment.isTraffic() && std::ranges::any_of(m_page.run.events, isCutByHand)) // Even after the end.
        return false;
    return m_truth.startedEmpty() && outline(m_page.run.events) == outline(m_fresh.run(m_page.run.experiment).events);
}

void PageCheck::checkMarks()
{
    if (m_page.marks.isEmpty())
        return;
    const Experiment &chosen = m_page.settings;
    expect(Rule::Marks, !chosen.isTraffic() && chosen.emptyFirst, "the outcomes", "a run cannot be repeated");
    expect(Rule::Marks, !m_page.isAsking, "the outcomes", "a question is open");
    expect(Rule::Marks, !chosen.sharedRequest || chosen.clients == 1, "the outcomes", "the clients race");

    QList<Case> cases = killPointCases(chosen);
    for (Case &one : cases)
        one.experiment.script = chosen.script;
    expect(Rule::Marks, m_page.marks.size() == cases.size(), QString("%1 outcomes").arg(m_page.marks.size()),
           QString("the design has %1 kill points").arg(cases.size()));
    for (const VisiblePage::KillPointMark &mark : m_page.marks) {
        if (mark.index >= cases.size())
            continue;
        const QList<Recording> runs = m_fresh.runOutcomes(cases[mark.index].experiment);
        const RunTruth truth = truthAtEnd(
            *std::ranges::max_element(runs, {}, [](const Recording &run) { return truthAtEnd(run).worstEnding(); }));
        if (!truth.isDecidable())
            continue;
        for (const QString &text : {mark.word, mark.spoken}) {
            expect(Rule::Marks, endingsIn(text) == QSet{truth.worstEnding()}, "outcome: " + text,
                   "a fresh run is " + nameOf(truth.worstEnding()));
        }
    }
}

void PageCheck::checkCutOutcomes()
{
    const QStringList &shown = m_page.cutOutcomes;
    if (shown.isEmpty())
        return;
    expect(Rule::NothingLater, std::ranges::any_of(m_truth.events(), &Event::powerCut), "cut outcomes", "the power is still on");
    const auto verdictOf = [](const QString &outcome) { return outcome.section(" (", 0, 0); };
    if (isSameRun(m_page.run, m_previous.run) && m_previous.cutOutcomes.size() == shown.size()) {
        for (qsizetype i = 0; i < shown.size(); ++i)
            expect(Rule::CutOutcomes, shown[i] == m_previous.cutOutcomes[i], verdictOf(shown[i]),
                   "it changed from " + verdictOf(m_previous.cutOutcomes[i]));
    }
    if (!isRepeatable([](const Event &event) { return event.kind == EventKind::RunEnded; }))
        return;
    const QList<Recording> runs = m_fresh.runOutcomes(m_page.run.experiment);
    expect(Rule::CutOutcomes, runs.size() == shown.size(), QString("%1 outcomes").arg(shown.size()),
           QString("there are %1").arg(runs.size()));
    for (qsizetype i = 0; i < std::min(runs.size(), shown.size()); ++i) {
        if (const RunTruth truth = truthAtEnd(runs[i]); truth.isDecidable()) {
            expect(Rule::CutOutcomes,
                   endingsIn(verdictOf(shown[i])) == QSet{truth.worstEnding()} && hasFinalCounts(shown[i], truth),
                   verdictOf(shown[i]), "a fresh run is " + nameOf(truth.worstEnding()) + " or has other counts");
        }
    }
}

/// The cells are in the order in which the requests were first sent.
void PageCheck::checkCells()
{
    QStringList requests = m_truth.requests();
    std::ranges::sort(requests, {}, [this](const QString &request) { return m_truth.state(request).firstSent; });
    for (qsizetype i = 0; m_truth.hasEnded() && i < std::min(requests.size(), m_page.cells.size()); ++i) {
        const Ending ending = m_truth.isCorrupt() ? Ending::Corrupt : m_truth.endingOf(requests[i]);
        QStringList copies{"×∅"};
        for (const char *table : effectTables) {
            if (const int rows = m_truth.rowsOf(requests[i], table); rows > 1)
                copies << (rows < 9 ? QString::number(rows) : "9+");
        }
        const QMap<Ending, QStringList> signs{{Ending::Once, {"", "↻", "1", "…"}}, {Ending::Repaired, {"↩", "1", "…"}},
                                              {Ending::Nothing, {"○", "–"}},       {Ending::Half, {"◐"}},
                                              {Ending::ReusedId, {"≠"}},           {Ending::Duplicate, copies},
                                              {Ending::Lost, {"∅", "×∅"}},         {Ending::Corrupt, {"‼"}}};
        expect(Rule::Score, signs[ending].contains(m_page.cells[i]), "cell " + m_page.cells[i],
               "its request is " + nameOf(ending));
    }
}

/// Until the run ends, the scoreboard leaves out the requests in progress, except for duplicates.
void PageCheck::checkScore()
{
    QMap<QString, int> score = m_page.score;
    if (score.isEmpty() || !m_truth.isDecidable())
        return;
    score["other"] = score["gave up with no effect"] + score["not done"] + score["half done"] +
                     score["accepted with a reused ID"] + score["corrupt"];
    score["done once"] += score["still in the outbox"];
    QMap<QString, int> actual{{"requests", int(m_truth.requests().size())}};
    for (const QString &request : m_truth.requests()) {
        const Ending ending = m_truth.isCorrupt() ? Ending::Corrupt : m_truth.endingOf(request);
        if (ending != Ending::Corrupt && m_truth.hasEnding(request, Ending::Duplicate) &&
            m_truth.hasEnding(request, Ending::Lost))
            ++actual[ending == Ending::Lost ? "duplicated" : "lost"];
        ++actual[ending <= Ending::Repaired    ? "done once"
                 : ending == Ending::Duplicate ? "duplicated"
                 : ending == Ending::Lost      ? "lost"
                                               : "other"];
    }
    for (const Event &event : m_truth.events()) {
        actual["kills"] += event.kind == EventKind::Killed && !event.powerCut;
        actual["retries"] += event.kind == EventKind::RequestSent && event.tryNo > 1;
    }
    for (const char *column : {"requests", "done once", "lost", "other", "duplicated", "kills", "retries"}) {
        const bool isExact = m_truth.hasEnded() || QStringList{"requests", "duplicated", "kills", "retries"}.contains(column);
        expect(Rule::Score, isExact ? score[column] == actual[column] : score[column] <= actual[column],
               QString("%1: %2").arg(column).arg(score[column]), QString::number(actual[column]));
    }
    if (m_page.cells.size() == score["requests"]) // Otherwise they are merged.
        checkCells();
    const auto countedTwice = int(m_page.cells.count("×∅"));
    const int pending = score["attempt under way"] + score["retry not finished"] + score["at risk"];
    expect(Rule::Score,
           score["done once"] + score["duplicated"] + score["lost"] + score["other"] + pending - countedTwice ==
               score["requests"],
           "the sum");
}

/// Running every cell again would double the cost of a grid, so this takes a diagonal that depends on the settings.
void PageCheck::checkGrid()
{
    constexpr qsizetype stride = 6;
    const Experiment &chosen = m_page.settings;
    for (qsizetype i = (chosen.design.id.size() + int(chosen.file.synchronous)) % stride; i < m_page.grid.size(); i += stride) {
        const VisiblePage::GridCell &cell = m_page.grid[i];
        expect(Rule::Subject, cell.experiment.design == chosen.design && cell.experiment.file.journal == chosen.file.journal,
               "the grid", "the controls have another design or journal");
        QSet<Ending> endings;
        bool isDecidable = !cell.text.contains("not reached");
        for (const Recording &run : m_fresh.runOutcomes(cell.experiment)) {
            const RunTruth truth = truthAtEnd(run);
            endings << truth.worstEnding();
            isDecidable &= truth.isDecidable();
        }
        if (isDecidable) // Inside the commits, the experiment is only the worst of several.
            expect(Rule::Grid, cell.isInside ? endingsIn(cell.text).contains(endings) : endingsIn(cell.text) == endings,
                   cell.text, "fresh runs are at worst " + nameOf(*std::ranges::max_element(endings)));
    }
}

} // namespace retrylab::consistency

#pragma once

#include "ui/pages/lab/consistency/freshruns.h"
#include "ui/pages/lab/consistency/phrases.h"
#include "ui/pages/lab/consistency/visiblepage.h"

namespace retrylab::consistency {

enum class Rule {
    Rows,         ///< Tables and counts equal the recording at that moment.
    File,         ///< The tables equal the file that the page names.
    RowTags,      ///< A row's tag is true.
    Verdict,      ///< The headline's verdict and the rows of the trace are true.
    Harmless,     ///< A run without a fault does no harm.
    Marks,        ///< The outcome at a kill point equals a fresh run with the settings on screen.
    CutOutcomes,  ///< The outcomes of a power cut equal fresh runs, and never change.
    Grid,         ///< A cell of the grid of levels equals fresh runs.
    Score,        ///< The scoreboard of traffic equals the oracle's count.
    Subject,      ///< The headline, the controls and the follow-ups refer to what is shown.
    Status,       ///< The status bar is true.
    Order,        ///< The rows of the trace are in the order of their events.
    NothingLater, ///< A rewound view shows nothing from later, except for the rows of the trace.
};
constexpr int ruleCount = int(Rule::NothingLater) + 1;
QString nameOf(Rule rule);

struct Violation
{
    Rule rule = Rule::Rows;
    QString text; ///< What the page shows.
    QString truth;

    /// Equal for violations that differ only in their numbers.
    QString kind() const;
};

/// Compares one state of the page with the oracle.
class PageCheck
{
public:
    /// `previous` is the page before the last action. `uses` counts the comparisons made under each rule.
    PageCheck(const VisiblePage &page, const VisiblePage &previous, FreshRuns &fresh, QMap<Rule, int> &uses);

    /// With `isFollowUp`, the last action was meant to extend the run that was shown.
    QList<Violation> run(bool isFollowUp);

private:
    void expect(Rule rule, bool holds, const QString &text, const QString &truth = {});

    // resultrules.cpp
    void checkMarks();
    void checkCutOutcomes();
    void checkGrid();
    void checkCells();
    void checkScore();
    /// Whether a fresh run repeats the shown one up to the first event for which `isEnd` is true.
    bool isRepeatable(bool (*isEnd)(const Event &));
    // rules.cpp
    void checkVerdict();
    void checkTables();
    void checkRowTag(const QString &table, const VisiblePage::Row &row);
    void checkSubject(bool isFollowUp);
    void checkStatus();
    void checkTraceOrder();
    void checkTraceItem(const VisiblePage::TraceItem &item);

    const VisiblePage &m_page, &m_previous;
    const RunTruth m_truth;
    FreshRuns &m_fresh;
    QMap<Rule, int> &m_uses;
    QList<Violation> m_violations;
};

RunTruth truthAtEnd(const Recording &run);
/// Whether two recordings began as the same run.
bool isSameRun(const Recording &a, const Recording &b);

} // namespace retrylab::consistency

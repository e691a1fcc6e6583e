#include "pages/designs/searchheadline.h"

#include "views/search/searchsession.h"

#include <QCoreApplication>

#include <algorithm>

namespace retrylab {

namespace {

struct SearchHeadlineText
{
    Q_DECLARE_TR_FUNCTIONS(SearchHeadline)
};

QString failureSentence(Verdict verdict)
{
    switch (verdict) {
    case Verdict::Duplicate: return SearchHeadlineText::tr("This design can duplicate an effect.");
    case Verdict::Lost: return SearchHeadlineText::tr("This design can lose an effect.");
    default: return SearchHeadlineText::tr("This design can leave inconsistent data.");
    }
}

} // namespace

bool isIncomplete(const SearchSession &search)
{
    const auto &report = search.report();
    if (!report)
        return false;
    const auto *attack = std::get_if<AttackReport>(&*report);
    const auto *schedules = std::get_if<ScheduleReport>(&*report);
    return (attack && !attack->isComplete()) || (schedules && !schedules->complete);
}

Headline searchHeadline(const SearchSession &search)
{
    using Kind = Headline::Kind;
    const QList<SearchOutcome> &outcomes = search.endings();
    const auto occurs = [](const SearchOutcome &one) { return isBad(one.verdict) && (one.count > 0 || one.isTold()); };
    auto failure = std::ranges::find_if(outcomes, [&](const SearchOutcome &one) { return occurs(one) && one.harmsEffect(); });
    if (failure == outcomes.end())
        failure = std::ranges::find_if(outcomes, occurs);
    if (failure != outcomes.end()) {
        return {Kind::Progress, failureSentence(failure->verdict),
                search.isRunning() ? SearchHeadlineText::tr("Still searching…")
                                   : SearchHeadlineText::tr("Select a failure to see its steps."),
                failure->verdict};
    }
    if (search.isRunning())
        return {Kind::Progress, SearchHeadlineText::tr("Searching for a failure…"), {}};
    const auto &report = search.report();
    const QString invitation = SearchHeadlineText::tr("Press Run to test it with real kills and races.");
    if (!report)
        return {Kind::Ask, SearchHeadlineText::tr("Can this design be broken?"), invitation};
    const auto *attack = std::get_if<AttackReport>(&*report);
    if (attack && !attack->unanswered.isEmpty())
        return {Kind::Ask, SearchHeadlineText::tr("The client may never get its result."), unansweredText(*attack)};
    if (attack && search.last() == AttackKind::Kill)
        return {Kind::Ask, SearchHeadlineText::tr("No single kill breaks it."),
                SearchHeadlineText::tr("Press Run to add the races.")};
    if (attack && attack->isServiceDown)
        return {Kind::Ask, SearchHeadlineText::tr("No failure, but the service was down in every run."), {}};
    if (isIncomplete(search))
        return {Kind::Ask, SearchHeadlineText::tr("No failure yet, but the search is incomplete."), {}};
    return {Kind::Progress, SearchHeadlineText::tr("No failure was found."),
            SearchHeadlineText::tr("This covers only the faults that were tested."), Verdict::Once};
}

} // namespace retrylab

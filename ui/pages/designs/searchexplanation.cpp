#include "pages/designs/searchexplanation.h"

#include <QCoreApplication>

namespace retrylab {

namespace {
struct SearchExplanationText
{
    Q_DECLARE_TR_FUNCTIONS(SearchExplanation)
};
} // namespace

Why searchExplanation(Way way, const SearchOutcome *chosen, const AttackReport *attack)
{
    if (chosen && chosen->isTold()) {
        Why why = explain(endOf(chosen->story.recording));
        why.verdict.reset();
        return why;
    }
    const QString kills = SearchExplanationText::tr(
        "Kills: a worker is killed at each kill point in turn, and the client retries.");
    const QString races = SearchExplanationText::tr(
        "Races: workers handle the same request at the same time, in every interleaving of their steps.");
    const QString both = SearchExplanationText::tr(
        "Races with a kill: one of the workers is also killed, at each point of every interleaving.");
    const QString messages = SearchExplanationText::tr(
        "Message faults, if selected: requests and replies are dropped, duplicated and delayed.");
    const QString check = SearchExplanationText::tr("Every run uses real processes and a real SQLite file. A run fails if an "
                                                    "effect is duplicated, lost or only partly applied.");
    QStringList paragraphs = way == Way::Attack ? QStringList{kills, races, both, messages, check}
                                                : QStringList{races, messages, check};
    if (attack)
        paragraphs << untestedFaultsText(*attack);
    return {SearchExplanationText::tr("What the search tests"), paragraphs, {}};
}

} // namespace retrylab

#include "narration/requeststatetext.h"

#include <QCoreApplication>

#include <algorithm>
#include <numeric>

namespace retrylab {

namespace {

struct RequestStateText
{
    Q_DECLARE_TR_FUNCTIONS(RequestState)
};

struct StateLook
{
    const char *name;
    QStringView sign;
    VerdictTone tone;
};

StateLook lookOfState(RequestState state)
{
    using enum VerdictTone;
    switch (state) {
    case RequestState::Once: return {QT_TRANSLATE_NOOP("RequestState", "done once"), u"", Good};
    case RequestState::Survived: return {QT_TRANSLATE_NOOP("RequestState", "survived a kill"), u"↻", Good};
    case RequestState::Repaired: return {QT_TRANSLATE_NOOP("RequestState", "repaired later"), u"↩", Warning};
    case RequestState::Uncertain: return {QT_TRANSLATE_NOOP("RequestState", "without a verdict"), u"~", Neutral};
    case RequestState::Deleted: return {QT_TRANSLATE_NOOP("RequestState", "deleted by another program"), u"✕", Neutral};
    case RequestState::Unanswered: return {QT_TRANSLATE_NOOP("RequestState", "done but unanswered"), u"1", Neutral};
    case RequestState::InProgress: return {QT_TRANSLATE_NOOP("RequestState", "attempt under way"), u"·", Neutral};
    case RequestState::AwaitingRetry: return {QT_TRANSLATE_NOOP("RequestState", "retry not finished"), u"?", Neutral};
    case RequestState::Unsent: return {QT_TRANSLATE_NOOP("RequestState", "still in the outbox"), u"…", Neutral};
    case RequestState::Rejected: return {QT_TRANSLATE_NOOP("RequestState", "rejected"), u"≠", Neutral};
    case RequestState::NotDone: return {QT_TRANSLATE_NOOP("RequestState", "not done"), u"○", Neutral};
    case RequestState::GaveUp: return {QT_TRANSLATE_NOOP("RequestState", "gave up with no effect"), u"–", Neutral};
    case RequestState::AtRisk: return {QT_TRANSLATE_NOOP("RequestState", "at risk"), u"!", Warning};
    case RequestState::HalfDone: return {QT_TRANSLATE_NOOP("RequestState", "half done"), u"◐", Warning};
    case RequestState::ReusedId: return {QT_TRANSLATE_NOOP("RequestState", "accepted with a reused ID"), u"≠", Bad};
    case RequestState::DuplicatedAndLost: return {QT_TRANSLATE_NOOP("RequestState", "duplicated and lost"), u"×∅", Bad};
    case RequestState::Duplicated: return {QT_TRANSLATE_NOOP("RequestState", "duplicated"), u"9+", Bad};
    case RequestState::Lost: return {QT_TRANSLATE_NOOP("RequestState", "lost"), u"∅", Bad};
    case RequestState::Corrupt: break;
    }
    return {QT_TRANSLATE_NOOP("RequestState", "corrupt"), u"‼", Bad};
}

} // namespace

QString stateName(RequestState state)
{
    return RequestStateText::tr(lookOfState(state).name);
}

QString legendName(RequestState state)
{
    return state == RequestState::Duplicated ? RequestStateText::tr("copies (duplicated)") : stateName(state);
}

QString cellSign(const RequestCell &cell)
{
    const bool showsCopies = cell.state == RequestState::Duplicated && cell.copies < RequestCell::maxCopies;
    return showsCopies ? QString::number(cell.copies) : lookOfState(cell.state).sign.toString();
}

VerdictTone stateTone(RequestState state)
{
    return lookOfState(state).tone;
}

QString exceptionsText(const TrafficScore &score)
{
    using enum RequestState;
    QStringList parts;
    for (const RequestState state :
         {Lost, Duplicated, ReusedId, HalfDone, GaveUp, Deleted, NotDone, Unanswered, Uncertain, Repaired, Unsent}) {
        const int count = state == Lost ? score.lost : state == Duplicated ? score.duplicate : score.count(state);
        if (count > 0 && (state != Unsent || score.hasEnded))
            parts << RequestStateText::tr("%L2 %1", "5 duplicated").arg(stateName(state)).arg(count);
    }
    return parts.join(u", ");
}

QList<std::pair<QString, qint64>> namedCounts(const TrafficScore &score)
{
    using enum RequestState;
    QList<std::pair<QString, qint64>> counts{
        {RequestStateText::tr("requests"), std::accumulate(score.byState.begin(), score.byState.end(), 0)}};
    if (score.kills > 0 || score.lostReplies == 0)
        counts.emplaceBack(RequestStateText::tr("kills"), score.kills);
    if (score.lostReplies > 0)
        counts.emplaceBack(RequestStateText::tr("lost replies"), score.lostReplies);
    counts.emplaceBack(RequestStateText::tr("retries"), score.retries);
    if (score.count(Corrupt) == 0)
        counts += {{stateName(Once), score.once}, {stateName(Duplicated), score.duplicate}, {stateName(Lost), score.lost}};
    for (const RequestState state : {Corrupt, ReusedId, HalfDone, GaveUp, Deleted, NotDone, Unanswered, Uncertain, Repaired,
                                     Unsent, AtRisk, AwaitingRetry, InProgress}) {
        if (score.count(state) > 0)
            counts.emplaceBack(stateName(state), score.count(state));
    }
    if (score.hasLostPower)
        counts.emplaceBack(RequestStateText::tr("fsyncs"), score.fsyncs);
    return counts;
}

QList<RequestCell> legendCells(const QList<TrafficSummary> &runs)
{
    using enum RequestState;
    const QList usual{Once, Survived, InProgress, AwaitingRetry, AtRisk, Duplicated, Lost}; // So that a live legend stays still.
    QList<RequestCell> cells;
    for (int number = 0; number < requestStateCount; ++number) {
        const auto state = RequestState(number);
        const auto needsIt = [&](const TrafficSummary &run) {
            return run.score.count(state) > 0 ||
                   (!run.score.hasEnded && (usual.contains(state) || (state == Unsent && run.experiment.design.hasOutbox())));
        };
        const QList<RequestCell> &shown = runs.constLast().cells;
        const auto example = runs.constLast().score.count(state) > 0 ? std::ranges::find(shown, state, &RequestCell::state)
                                                                     : shown.end();
        if (std::ranges::any_of(runs, needsIt))
            cells << (example == shown.end() ? RequestCell{state, 2} : *example);
    }
    return cells;
}

} // namespace retrylab

#include "export/figurename.h"

#include "classroom/grading/safenames.h"

#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

constexpr qsizetype kMaxTitleInFileName = 40;

QString designTerm(const Design &design)
{
    return design.ownTitle.isEmpty() ? design.id : design.ownTitle.left(kMaxTitleInFileName);
}

QString levelTerm(const FileSettings &file)
{
    return journalWord(file.journal) + u' ' + synchronousWord(file.synchronous);
}

QString periodTerm(qint64 seconds)
{
    constexpr qint64 minute = 60, hour = 60 * minute;
    if (seconds % hour == 0)
        return u"%1h"_s.arg(seconds / hour);
    return seconds % minute == 0 ? u"%1min"_s.arg(seconds / minute) : u"%1s"_s.arg(seconds);
}

QString killPointTerm(const Experiment &experiment)
{
    const FaultPlace &place = experiment.fault.place;
    if (const auto step = place.relayStep())
        return relayKillPointId(experiment.design, *step);
    const auto step = place.step();
    if (!step)
        return u"anywhere"_s;
    const QString id = killPointId(experiment.design, *step);
    return place.fileOp() ? u"inside "_s + id.section(u'-', 1) : id;
}

QStringList experimentTerms(const Experiment &experiment)
{
    QStringList terms{designTerm(experiment.design)};
    const bool cutsPower = experiment.fault.place && experiment.fault.cutsPower();
    if (experiment.fault.place)
        terms << (cutsPower ? u"power cut "_s : u"kill "_s) + killPointTerm(experiment);
    if (experiment.fault.losesReply)
        terms << u"lost reply"_s;
    if (cutsPower || experiment.cutAfterRequests > 0)
        terms << levelTerm(experiment.file);
    if (experiment.clients > 1)
        terms << (experiment.sharedRequest ? u"race of %1"_s : u"%1 clients"_s).arg(experiment.clients);
    return terms;
}

/// The second run is named only by what the first does not have.
QStringList pairTerms(const Experiment &first, const Experiment &second)
{
    const QStringList terms = experimentTerms(first);
    QStringList others = experimentTerms(second);
    others.removeIf([&terms](const QString &term) { return terms.contains(term); });
    return others.isEmpty() ? terms : terms + QStringList{u"vs"_s} + others;
}

QStringList runTerms(const Recording &run)
{
    if (run.baseline)
        return QStringList{u"traffic"_s} + pairTerms(run.baseline->experiment, run.experiment);
    return QStringList{run.experiment.isTraffic() ? u"traffic"_s : u"run"_s} + experimentTerms(run.experiment);
}

QStringList commitTerms(const CommitCut &cut)
{
    return {u"commit"_s, levelTerm(cut.settings()), cut.operations > 0 ? u"cut inside"_s : u"cut after"_s,
            enumNames<CommitAction>.of(cut.after)};
}

QStringList figureTerms(const FigureContent &content, const QList<FigurePart> &parts)
{
    const bool showsOnlyKillPoints = std::ranges::all_of(
        parts, [](FigurePart part) { return part == FigurePart::KillPointResults || part == FigurePart::Matrix; });
    if (content.retention) {
        return {u"retention"_s,   periodTerm(content.retention->keepSeconds),
                u"window"_s,      periodTerm(content.retention->windowSeconds),
                u"retry after"_s, periodTerm(content.retryAtSeconds)};
    }
    if (content.clock && content.showsComparison())
        return QStringList{u"comparison"_s} + pairTerms(content.clock->run(0).experiment(), content.clock->run(1).experiment());
    if (!content.cases.isEmpty() && (showsOnlyKillPoints || !content.run)) {
        const Experiment &tested = content.cases.constFirst().experiment;
        return {u"kill points"_s, designTerm(tested.design),
                tested.fault.cutsPower() ? u"power cut "_s + levelTerm(tested.file) : QString()};
    }
    if (content.run)
        return runTerms(*content.run);
    if (content.grid && !content.grid->columns.isEmpty()) {
        const Experiment &tested = content.grid->columns.constFirst().experiment;
        return {u"levels"_s, designTerm(tested.design), journalWord(tested.file.journal)};
    }
    if (parts.contains(FigurePart::Commit))
        return commitTerms(content.commit.analysis->storedCut(content.commit.cut));
    if (parts.contains(FigurePart::Levels))
        return {u"journal modes and levels"_s};
    if (content.guarantees)
        return {u"design guarantees"_s,
                levelTerm({content.guarantees->settings.journal, content.guarantees->settings.synchronous})};
    return {u"figure"_s};
}

} // namespace

QString figureFileName(const FigureContent &content, const QList<FigurePart> &parts)
{
    static const QRegularExpression separator(uR"([^\p{L}\p{M}\p{N}]+)"_s);
    // A title that was cut may end in half a surrogate pair, which the round trip removes.
    const QString text = QString::fromUtf8(figureTerms(content, parts).join(u' ').toUtf8());
    return safeFileName(text.toLower().split(separator, Qt::SkipEmptyParts).join(u'-'));
}

} // namespace retrylab

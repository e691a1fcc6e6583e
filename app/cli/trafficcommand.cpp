#include "cli/handlers.h"

#include "cli/progressline.h"
#include "cli/saverun.h"
#include "cli/scratchrun.h"
#include "export/sheet/trafficsheet.h"
#include "narration/headline.h"
#include "narration/powercuttext.h"
#include "support/i18n/contexts.h"

#include <cmath>

namespace retrylab {

namespace {

Result<FaultTarget> killTargetOf(const Invocation &call, const Experiment &traffic)
{
    const bool hasRate = call.has(u"kill-rate"), hasRequest = call.has(u"kill-request");
    if (hasRate && hasRequest)
        return badArgument(CommandLineText::tr("--kill-rate and --kill-request cannot be used together"));
    if ((hasRate || hasRequest) && !traffic.fault.isSet())
        return badArgument(
            CommandLineText::tr("--%1 requires --kill POINT or --lost-reply").arg(hasRate ? u"kill-rate" : u"kill-request"));
    if (hasRequest)
        return FaultTarget::onlyRequest(call.integer(u"kill-request"));
    if (!hasRate)
        return FaultTarget();
    bool isNumber = false;
    const double rate = call.value(u"kill-rate").toDouble(&isNumber);
    if (!isNumber || std::isnan(rate) || rate < 0 || rate > 1)
        return badArgument(CommandLineText::tr("--kill-rate: invalid value “%1”; expected a number from 0 to 1, such as 0.2")
                               .arg(call.value(u"kill-rate")));
    return FaultTarget::share(int(std::lround(rate * FaultTarget::million)));
}

Result<Experiment> trafficOf(const Invocation &call, const Options &options)
{
    auto traffic = withKillOption(options.base, call);
    const auto target = traffic ? killTargetOf(call, *traffic) : traffic.error();
    if (!target)
        return target.error();
    traffic->workload = ClientWorkload::Traffic;
    traffic->fault.target = *target;
    const auto tooLarge = [&traffic](QStringView option) {
        return badArgument(CommandLineText::tr("--%1 must not exceed --requests (%2)").arg(option).arg(traffic->trafficRequests));
    };
    if (traffic->cutAfterRequests > traffic->trafficRequests)
        return tooLarge(u"power-cut-after");
    if (target->request > traffic->trafficRequests)
        return tooLarge(u"kill-request");
    return traffic;
}

} // namespace

int trafficCommand(const Invocation &call, const Options &options)
{
    const auto traffic = trafficOf(call, options);
    if (!traffic)
        return usageError(traffic.error().text());
    const auto scratch = ScratchRun::make(*traffic, QStringLiteral("traffic"), options, {.skipsSyncs = options.keep.isEmpty()});
    if (!scratch)
        return runError(scratch.error());
    Run &run = (*scratch)->run();
    const Moment &now = (*scratch)->now();
    {
        ProgressLine progress;
        const QObject listener;
        QObject::connect(&run, &Run::happened, &listener, [&](const Event &event) {
            constexpr int reportEvery = 100;
            const int sent = now.assessment().requestCount();
            if (event.kind == EventKind::RequestSent && sent % reportEvery == 0)
                progress.write(CommandLineText::tr("requests: %1 of %2").arg(sent).arg(traffic->trafficRequests));
        });
        run.start();
        (*scratch)->wait();
    }
    if (const auto &error = now.error())
        return runError(*error);

    Sheet sheet = scoreboardSheet({{*traffic, scoreOf(now)}});
    sheet.notes.prepend(headlineOf(now).whole());
    if (now.cut()) {
        sheet.facts[QStringLiteral("sampled")] = now.cut()->isSampled;
        sheet.notes << CommandLineText::tr("The row shows the worst outcome found.") + u' ' + cutCoverageText(*now.cut());
    } else if (traffic->cutAfterRequests > 0) {
        complain(CommandLineText::tr("warning: the power was not cut, because fewer than %1 requests were acknowledged")
                     .arg(traffic->cutAfterRequests));
    }
    options.print(sheet);
    if (!saveRequestedRuns(options, {run.recording()}))
        return ExitCouldNotRun;
    return options.meetsExpectation(QStringLiteral("traffic"), now.counts()) ? ExitOk : ExitUnexpected;
}

} // namespace retrylab

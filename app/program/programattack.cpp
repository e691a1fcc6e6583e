#include "program/programattack.h"

#include "program/observedrun.h"
#include "program/programfault.h"
#include "program/programpowercut.h"
#include "program/racethreadpool.h"
#include "program/requestfile.h"
#include "program/sourceline.h"

#include <QMap>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

class Attacker
{
public:
    explicit Attacker(const ProgramAttackOptions &options)
        : m_options(options), m_command(options.command.withoutShim()), m_ground(groundNamed(0)), m_observed(m_ground.folder())
    {
    }
    ProgramReport attack()
    {
        m_report.complete = observe() && retry() && askOtherwise() && race() && (!m_options.cutsPower || losePower());
        return m_report;
    }

private:
    using Attempt = std::function<std::optional<ProgramFailure>()>;
    using Where = std::function<std::optional<SourceLine>()>;

    ProgramWorkspace groundNamed(int number) const
    {
        return {m_options.folder + u'/' + QString::number(number), m_command, m_options.stop, m_options.timeoutMs};
    }
    bool isGoing() const { return !m_report.error && !m_report.trouble; }
    bool begin(const Result<> &prepared);
    bool take(const Result<ProgramResult> &asked, bool isRetry = true);
    void count(int runs);
    void tell(const ProgramFailure &weakness);
    bool surely(const Attempt &attempt, const Where &where = {});

    bool observe();
    void noteWhatIsLeft(const std::vector<CrashStateClass> &all);
    void findEarlyAnswer(const std::vector<CrashStateClass> &all);
    bool retry();
    std::optional<ProgramFailure> retryAt(const CrashStateClass &one, std::size_t moment);
    void startRaces();
    bool askOtherwise();
    std::optional<ProgramFailure> askWithOtherPayload();
    std::optional<ProgramFailure> askFromOtherScope();
    std::optional<ProgramFailure> fillDisk();
    bool race();
    bool losePower();
    std::optional<ProgramFailure> retryAfterPowerCut(const PowerLeftover &left);
    std::optional<SourceLine> lineAt(std::size_t moment);
    std::optional<SourceLine> lineWhere(const std::function<bool(const InterceptedSyscall &)> &isThere);

    const ProgramAttackOptions &m_options;
    const ProgramCommand m_command;
    const ProgramWorkspace m_ground;
    FolderState m_fresh;
    ObservedRun m_observed;
    int m_locks = 0; ///< So often does the first run ask for one.
    ProgramResult m_first;
    QList<Counts> m_left, m_leftAfterAnswer; ///< By kills.
    ProgramReport m_report;
    RaceThreadPool m_crew;
};

bool Attacker::begin(const Result<> &prepared)
{
    if (!prepared)
        m_report.error = prepared.error();
    return bool(prepared);
}

/// False if it cannot go on.
bool Attacker::take(const Result<ProgramResult> &asked, bool isRetry)
{
    if (!asked)
        m_report.error = asked.error();
    else if (!asked->isOver())
        m_report.trouble = {ProgramError::What::Ended, asked->end, isRetry};
    if (asked)
        count(1);
    return isGoing();
}

void Attacker::count(int runs)
{
    m_report.runs += runs;
    if (m_options.progressed)
        m_options.progressed(m_report.runs);
}

void Attacker::tell(const ProgramFailure &weakness)
{
    m_report.weaknesses.append(weakness);
    if (m_options.found)
        m_options.found(weakness);
}

/// Others of the program may be running, and it may share something with them that the lab does not know, as a port. So
/// what looks bad then is tried once more alone before the program is blamed for it.
bool Attacker::surely(const Attempt &attempt, const Where &where)
{
    const bool isBusy = m_crew.isBusy();
    std::optional<ProgramFailure> weakness = attempt();
    const auto finish = [&] {
        if (weakness && where)
            weakness->source = where();
    };
    if (isBusy && (weakness || !isGoing())) {
        m_report.error.reset();
        m_report.trouble.reset();
        m_crew.alone([&] {
            weakness = attempt();
            finish();
        });
    } else {
        finish();
    }
    if (weakness)
        tell(*weakness);
    return isGoing();
}

/// The one run that is watched.
bool Attacker::observe()
{
    if (!begin(requestfile::create(m_ground.file(), m_options.journal)))
        return false;
    m_fresh = FolderState::read(m_ground.folder());
    m_observed = ObservedRun(m_ground.folder());
    bool isTooMuch = false;
    TracedCommand run = m_ground.runOf(m_options.request);
    run.withLocks = true;
    run.hold = [&](const InterceptedSyscall &call) {
        m_locks += call.takes;
        isTooMuch = !m_observed.see(call);
        return isTooMuch ? SyscallAction::End : SyscallAction::Pass;
    };
    Result<ProgramEnd> end = runTraced(run);
    if (end) {
        if (isTooMuch)
            end->how = ProgramEnd::How::WroteTooMuch;
        m_observed.ended(*end);
    }
    const auto first = m_ground.take(end);
    if (!take(first, false))
        return false;
    m_first = *first;
    m_report.logs = m_first.end.logs;
    using What = ProgramError::What;
    const auto trouble = !m_first.end.otherFiles.isEmpty() ? std::optional(What::OtherFiles)
                         : !m_first.answer                 ? std::optional(What::NoAnswer)
                         : m_observed.moments().size() <= 2 && m_observed.moments().back().files == m_fresh
                             ? std::optional(What::NeverWrote)
                             : std::nullopt;
    if (trouble)
        m_report.trouble = {*trouble, m_first.end, false};
    return !trouble;
}

/// Of that a power cut shows nothing new.
void Attacker::noteWhatIsLeft(const std::vector<CrashStateClass> &all)
{
    for (const CrashStateClass &one : all) {
        if (!one.contents.intact)
            continue;
        m_left << one.contents.counts;
        if (m_observed.moments()[one.moments.back()].said >= m_first.answer->end)
            m_leftAfterAnswer << one.contents.counts;
    }
}

/// Who has an answer does not ask again: what is not there then never will be.
void Attacker::findEarlyAnswer(const std::vector<CrashStateClass> &all)
{
    if (!m_first.acknowledges())
        return;
    ProgramFailure early{.kind = ProgramAttempt::Kill, .fault = ProgramFault::Lost, .told = m_first.reply()};
    std::size_t first = m_observed.moments().size();
    for (const CrashStateClass &one : all) {
        for (std::size_t moment : one.moments) {
            if (m_observed.moments()[moment].said < m_first.answer->end || !one.contents.intact || one.contents.counts.jobs > 0)
                continue;
            ++early.moments;
            if (moment < first) {
                first = moment;
                early.left = early.end = one.contents.counts;
            }
        }
    }
    if (early.moments == 0)
        return;
    if (m_first.contents.counts.jobs > 0) // Else no kill is to blame.
        early.before = m_observed.change(first);
    early.phase = early.before ? ProgramPhase::Midway : ProgramPhase::Ended;
    early.source = lineAt(first);
    tell(early);
}

/// Asks again at each state that a kill can leave; where it looks bad, first.
bool Attacker::retry()
{
    if (m_first.answer->reply.kind != ReplyKind::New) {
        tell({.kind = ProgramAttempt::First,
              .fault = ProgramFault::WrongAnswer,
              .reply = m_first.reply(),
              .end = m_first.contents.counts});
    }
    auto sorted = classifyCrashStates(m_observed, m_ground.folder());
    if (!sorted) {
        m_report.error = sorted.error();
        return false;
    }
    std::vector<CrashStateClass> &all = *sorted;
    m_report.moments = int(m_observed.moments().size());
    m_report.states = int(all.size());
    noteWhatIsLeft(all);
    findEarlyAnswer(all);
    if (m_first.contents.counts.jobs == 0) // It does nothing at all: whatever else it is asked, nothing more comes out.
        return false;
    std::stable_partition(all.begin(), all.end(), [](const CrashStateClass &one) { return !one.isWhole(); });
    for (const CrashStateClass &one : all) {
        if (one.isWhole()) // What looks bad is told soonest if nothing else goes on.
            startRaces();
        // A transaction that is under way leaves most to bring in order at its end; a bad state is plainest at its beginning.
        const std::size_t moment = one.isWhole() ? one.moments.back() : one.moments.front();
        if (!surely([&] { return retryAt(one, moment); }, [&] { return lineAt(moment); }))
            return false;
    }
    return true;
}

std::optional<ProgramFailure> Attacker::retryAt(const CrashStateClass &one, std::size_t moment)
{
    const auto again = m_ground.askAt(m_observed.moments()[moment].files, m_options.request);
    if (!take(again))
        return std::nullopt;
    const auto fault = faultAfterRetry(one.contents, m_first.reply(), *again);
    // What it does to every new request shows at the end of the first.
    const bool isAsFirst = one.contents.counts == kNothing && again->contents == m_first.contents &&
                           again->reply() == m_first.reply();
    if (!fault || isAsFirst)
        return std::nullopt;
    return ProgramFailure{.kind = ProgramAttempt::Kill,
                          .fault = *fault,
                          .moments = int(one.moments.size()),
                          .phase = m_observed.change(moment) ? one.phaseAt(moment) : ProgramPhase::Ended,
                          .before = m_observed.change(moment),
                          .left = one.contents.counts,
                          .reply = again->reply(),
                          .end = again->contents.counts};
}

/// Other requests with the same number, and what no program can know.
bool Attacker::askOtherwise()
{
    if (!surely([this] { return askWithOtherPayload(); }) || !surely([this] { return askFromOtherScope(); }) ||
        !surely([this] { return fillDisk(); }))
        return false;
    return surely([this]() -> std::optional<ProgramFailure> {
        if (!begin(m_observed.moments().back().files.write(m_ground.folder())) ||
            !begin(requestfile::deleteRecords(m_ground.file())))
            return std::nullopt;
        if (const auto asked = m_ground.ask(m_options.request); take(asked)) {
            m_report.withoutRecords = asked->reply();
            m_report.afterRecords = asked->contents.counts;
        }
        return std::nullopt;
    });
}

std::optional<ProgramFailure> Attacker::askWithOtherPayload()
{
    Request other = m_options.request;
    other.payload += QStringLiteral(" 2");
    const auto asked = m_ground.askAt(m_observed.moments().back().files, other);
    if (!take(asked))
        return std::nullopt;
    const Counts left = m_first.contents.counts, end = asked->contents.counts;
    ProgramFailure one{.kind = ProgramAttempt::OtherPayload, .left = left, .reply = asked->reply(), .end = end};
    if (end.jobs > left.jobs)
        one.fault = ProgramFault::Duplicate;
    else if (!asked->answer || asked->answer->reply.kind != ReplyKind::PayloadConflict)
        one.fault = asked->acknowledges() ? ProgramFault::Lost : ProgramFault::NoAnswer;
    else
        return std::nullopt;
    return one;
}

std::optional<ProgramFailure> Attacker::askFromOtherScope()
{
    Request other = m_options.request;
    other.scope += QStringLiteral("-2");
    const auto asked = m_ground.askAt(m_observed.moments().back().files, other);
    if (!take(asked))
        return std::nullopt;
    const Counts left = m_first.contents.counts, end = asked->contents.counts;
    ProgramFailure one{.kind = ProgramAttempt::OtherScope, .left = left, .reply = asked->reply(), .end = end};
    if (end.jobs <= left.jobs)
        one.fault = asked->acknowledges() ? ProgramFault::Lost : ProgramFault::Undone;
    else if (!asked->answer || asked->answer->reply.kind != ReplyKind::New)
        one.fault = asked->answer ? ProgramFault::WrongAnswer : ProgramFault::NoAnswer;
    else
        return std::nullopt;
    return one;
}

/// Whoever believes that all went well says so now. One that tries for ever is left alone: it has promised nothing.
std::optional<ProgramFailure> Attacker::fillDisk()
{
    constexpr int kMostRefused = 200;
    int refused = 0;
    TracedCommand run = m_ground.runOf(m_options.request);
    run.timeoutMs = std::min(run.timeoutMs, 2000);
    run.hold = [&refused](const InterceptedSyscall &call) {
        const bool writes = call.kind == InterceptedSyscall::Kind::Write || call.kind == InterceptedSyscall::Kind::Resize;
        return !writes ? SyscallAction::Pass : ++refused > kMostRefused ? SyscallAction::End : SyscallAction::Refuse;
    };
    if (!begin(m_fresh.write(m_ground.folder())))
        return std::nullopt;
    const auto asked = m_ground.take(runTraced(run));
    if (!asked || asked->end.how == ProgramEnd::How::Stopped) {
        take(asked);
        return std::nullopt;
    }
    count(1);
    if (!asked->acknowledges() || !asked->contents.intact || asked->contents.counts.jobs > 0)
        return std::nullopt;
    return ProgramFailure{.kind = ProgramAttempt::FullDisk, .fault = ProgramFault::Lost, .reply = asked->reply()};
}

/// Only once. They go on beside everything else.
void Attacker::startRaces()
{
    if (!m_options.withOrders || m_crew.hasStarted())
        return;
    constexpr int kMost = 4;
    std::vector<ProgramWorkspace> grounds;
    for (int i = 1; i < std::min(int(std::thread::hardware_concurrency()), kMost); ++i)
        grounds.push_back(groundNamed(i));
    m_crew.start([this](const ProgramWorkspace &ground, int lock) { return ground.runRace(m_fresh, m_options.request, lock); },
                 m_locks, grounds);
}

/// The first is held before each of its locks in turn, while the second runs on.
bool Attacker::race()
{
    startRaces();
    QMap<ProgramFault, qsizetype> known;
    for (int lock = 0; m_options.withOrders && lock < m_locks; ++lock) {
        auto together = m_crew.take(lock, m_ground);
        const auto fault = [&]() -> std::optional<ProgramFault> {
            m_report.error.reset();
            m_report.trouble.reset();
            if (!together) {
                m_report.error = together.error();
                return std::nullopt;
            }
            count(together->runs);
            for (const ProgramResult &one : together->both) {
                if (!one.isOver())
                    m_report.trouble = {ProgramError::What::Ended, one.end, true};
            }
            return isGoing() ? faultAfterRace(*together) : std::nullopt;
        };
        std::optional<ProgramFault> found = fault();
        if (const auto same = found ? known.constFind(*found) : known.cend(); same != known.cend()) {
            ++m_report.weaknesses[*same].moments;
            ++m_report.orders;
            continue;
        }
        std::optional<SourceLine> source;
        if (found || !isGoing()) {
            m_crew.alone([&] { // As in surely().
                together = m_ground.runRace(m_fresh, m_options.request, lock);
                found = fault();
                int before = lock;
                if (found && !known.contains(*found))
                    source = lineWhere([&before](const InterceptedSyscall &call) { return call.takes && before-- == 0; });
            });
        }
        if (!isGoing())
            return false;
        ++m_report.orders;
        if (!found)
            continue;
        if (known.contains(*found)) {
            ++m_report.weaknesses[known[*found]].moments;
            continue;
        }
        known.insert(*found, m_report.weaknesses.size());
        tell({.kind = ProgramAttempt::Race,
              .fault = *found,
              .moments = 1,
              .source = source,
              .told = together->both[1].reply(),
              .reply = together->both[0].reply(),
              .isRetried = together->isRetried,
              .end = together->end.counts});
    }
    return true;
}

/// What the first run had asked of the disk, and what of it would be there if the machine had stopped.
bool Attacker::losePower()
{
    const PowerCuts cuts = cutPower({.run = m_observed,
                                     .answered = m_first.acknowledges() ? std::optional(m_first.answer->end) : std::nullopt,
                                     .end = m_first.contents,
                                     .left = m_left,
                                     .leftAfterAnswer = m_leftAfterAnswer,
                                     .stop = m_options.stop});
    m_report.power = {cuts.fits, cuts.moments, cuts.states, cuts.mayUndo};
    if (cuts.stopped)
        m_report.trouble.emplace().end.how = ProgramEnd::How::Stopped;
    for (const PowerLeftover &left : cuts.leftovers) {
        const auto weakness = isGoing() ? retryAfterPowerCut(left) : std::nullopt;
        const bool isTold = weakness &&
                            std::any_of(m_report.weaknesses.begin(), m_report.weaknesses.end(), [&](const auto &other) {
                                return other.kind == weakness->kind && other.fault == weakness->fault &&
                                       other.told == weakness->told;
                            });
        if (weakness && !isTold)
            tell(*weakness);
    }
    return isGoing();
}

/// Whoever has an answer does not ask again.
std::optional<ProgramFailure> Attacker::retryAfterPowerCut(const PowerLeftover &left)
{
    const Counts counts = left.contents.counts;
    ProgramFailure weakness{.kind = ProgramAttempt::PowerCut,
                            .fault = !left.contents.intact ? ProgramFault::Corrupt
                                     : counts.jobs == 0    ? ProgramFault::Lost
                                                           : ProgramFault::Half,
                            .told = left.answered ? m_first.reply() : std::nullopt,
                            .left = counts,
                            .end = counts,
                            .power = left.loss};
    if (left.answered || !left.contents.intact)
        return weakness;
    const auto written = writeState(left.disk, m_ground.folder(), requestfile::name);
    if (!begin(written ? Result<>(Done{}) : written.error()))
        return std::nullopt;
    const auto again = m_ground.ask(m_options.request);
    const auto fault = take(again) ? faultAfterRetry(left.contents, m_first.reply(), *again) : std::nullopt;
    if (!fault)
        return std::nullopt;
    weakness.fault = *fault;
    weakness.reply = again->reply();
    weakness.end = again->contents.counts;
    return weakness;
}

/// At the last call that found this moment.
std::optional<SourceLine> Attacker::lineAt(std::size_t moment)
{
    const auto &calls = m_observed.calls();
    if (!m_observed.moments()[moment].next)
        return std::nullopt;
    auto before = std::count_if(calls.begin(), calls.end(), [moment](const ProgramCall &one) { return one.moment <= moment; });
    return lineWhere([&before](const InterceptedSyscall &) { return --before == 0; });
}

/// The same run again on a new file, which is aborted there: Python then tells where it is.
std::optional<SourceLine> Attacker::lineWhere(const std::function<bool(const InterceptedSyscall &)> &isThere)
{
    const bool isPython = std::any_of(m_observed.moments().begin(), m_observed.moments().end(),
                                      [](const ProgramMoment &one) { return one.next && one.next->program.contains(u"python"); });
    if (!isPython || !begin(m_fresh.write(m_ground.folder())))
        return std::nullopt;
    TracedCommand run = m_ground.runOf(m_options.request);
    run.withLocks = true;
    run.settings = {QByteArrayLiteral("PYTHONFAULTHANDLER=1")};
    run.hold = [&](const InterceptedSyscall &call) { return isThere(call) ? SyscallAction::Abort : SyscallAction::Pass; };
    const auto end = runTraced(run);
    ++m_report.runs;
    return end && end->how == ProgramEnd::How::Held ? pythonLine(end->errorOutput) : std::nullopt;
}

} // namespace

ProgramReport attackProgram(const ProgramAttackOptions &options)
{
    return Attacker(options).attack();
}

} // namespace retrylab

#include "pages/coding/playback/playbackmarks.h"

#include "handlers/report/playback.h"

#include <QCoreApplication>
#include <QFileInfo>

#include <algorithm>
#include <array>

namespace retrylab {

namespace {

struct PlaybackMarkText
{
    Q_DECLARE_TR_FUNCTIONS(PlaybackMark)
};

/// The last lookup or caught error of a request that went wrong without a fault. Null if there is none.
const Playback::Event *clueToLastRequest(const Playback &playback)
{
    using Kind = Playback::Event::Kind;
    if (!playback.violation || playback.violation->isAboutService() ||
        std::ranges::any_of(playback.events, [](const Playback::Event &one) {
            return one.kind == Kind::Kill || one.kind == Kind::Error || one.kind == Kind::PowerCut;
        }))
        return nullptr;
    for (auto event = playback.events.crbegin(); event != playback.events.crend() && event->kind != Kind::Request; ++event) {
        if (event->kind == Kind::Caught || !event->found.isEmpty())
            return &*event;
    }
    return nullptr;
}

QString replyMarkText(const Playback::Event &reply)
{
    return reply.entry == EntryPoint::Submit ? PlaybackMarkText::tr("replied %1").arg(reply.label) : reply.detail;
}

} // namespace

QList<LineMark> playbackMarks(const Playback &playback, int position, const QString &fileName)
{
    using Kind = Playback::Event::Kind;
    const bool isRace = std::ranges::count(playback.events, 1, &Playback::Event::process) > 0;
    const bool isAtEnd = position == playback.events.size();
    QList<LineMark> running, faults;
    const auto mark = [&](QList<LineMark> &marks, const Playback::Event &event, bool isFault, const QString &text) {
        const QString process = isRace ? PlaybackMarkText::tr("process %1").arg(event.processNumber()) : QString();
        const QString label = process.isEmpty() || text.isEmpty() ? process + text
                                                                  : PlaybackMarkText::tr("%1: %2").arg(process, text);
        // In a run that passed, a kill or an error is the test's doing.
        const LineMark::Kind kind = isFault && playback.violation ? LineMark::Kind::Fault
                                    : event.process == 0          ? LineMark::Kind::Current
                                                                  : LineMark::Kind::OtherProcess;
        const LineMark one{event.source ? event.source->line : 0, kind, isFault ? QStringLiteral("✕ ") + label : label, false,
                           event.precedesLine};
        if (event.source && QFileInfo(event.source->file).fileName() == fileName && !marks.contains(one))
            marks << one;
    };
    // In a run that passed, an error is not the program's fault.
    const bool isErrorInjected = std::ranges::any_of(
        playback.events, [](const Playback::Event &one) { return one.kind == Kind::Error && !one.isException; });
    const auto injected = [&](const Playback::Event &event) {
        if (!event.isException)
            mark(running, event, false, PlaybackMarkText::tr("the test injected an error here: %1").arg(event.label));
    };

    std::array<const Playback::Event *, 2> latest{};
    for (int i = 0; i < position; ++i) {
        const Playback::Event &event = playback.events[i];
        if (event.kind == Kind::Request && event.process == 0)
            latest = {};
        const bool isFault = event.kind == Kind::Kill || event.kind == Kind::Error;
        latest[event.process] = isFault ? nullptr : &event;
        if (event.kind == Kind::Error && isErrorInjected && !playback.violation)
            injected(event);
        else if (isFault)
            mark(faults, event, true,
                 event.isException                    ? event.detail
                 : event.precedesLine && event.source ? PlaybackMarkText::tr("killed before line %1").arg(event.source->line)
                                                      : event.label);
        else if (isAtEnd && event.kind == Kind::Pause)
            mark(running, event, false, PlaybackMarkText::tr("was paused here"));
        else if (isAtEnd && event.process == 1 && ((playback.changesTables(i) && !event.call) || event.kind == Kind::Wait))
            mark(running, event, false,
                 event.kind == Kind::Wait ? PlaybackMarkText::tr("waited here") : PlaybackMarkText::tr("committed here"));
    }
    for (int i = 0; i < position && isAtEnd && faults.isEmpty() && running.isEmpty(); ++i) {
        const Playback::Event &event = playback.events[i];
        if (event.isWrong)
            mark(faults, event, true,
                 event.kind == Kind::Reply     ? replyMarkText(event)
                 : event.kind == Kind::NoReply ? event.label
                                               : PlaybackMarkText::tr("the failure shows here"));
    }
    if (const Playback::Event *clue = isAtEnd && !isRace ? clueToLastRequest(playback) : nullptr)
        mark(running, *clue, false, clue->kind == Kind::Caught ? clue->detail : clue->found);
    const auto isCommit = [&playback](int i) { return playback.events[i].kind == Kind::Statement && playback.changesTables(i); };
    const bool isLostInPowerCut = isAtEnd && playback.violation && playback.violation->fault == ProgramFault::Lost &&
                                  playback.tables.constLast() == playback.tables.constFirst() &&
                                  std::ranges::count(playback.events, Kind::PowerCut, &Playback::Event::kind) > 0;
    for (int i = position - 1; i >= 0 && isLostInPowerCut && faults.isEmpty(); --i) {
        if (isCommit(i))
            mark(faults, playback.events[i], true, PlaybackMarkText::tr("the power cut undid this commit"));
    }
    for (const Playback::Event *event : latest) {
        if (event && !isAtEnd)
            mark(running, *event, false, event->kind == Kind::Pause || event->kind == Kind::Wait ? event->label : QString());
    }
    return running + faults;
}

QList<LineMark> withCauseMark(QList<LineMark> marks, const std::optional<SourceLine> &cause)
{
    const auto own = std::ranges::find_if(marks, [&cause](const LineMark &one) {
        return cause && one.line == cause->line && one.kind == LineMark::Kind::Fault && !one.precedesLine;
    });
    const QString label = own != marks.end() ? marks.takeAt(own - marks.begin()).label
                                             : QStringLiteral("✕ ") + PlaybackMarkText::tr("this line causes the failure");
    for (LineMark &mark : marks) { // Only the cause looks like a mistake.
        mark.kind = mark.kind == LineMark::Kind::Fault ? LineMark::Kind::Current : mark.kind;
        if (mark.label.startsWith(u"✕ "))
            mark.label.remove(0, 2);
    }
    if (cause)
        marks.prepend({cause->line, LineMark::Kind::Fault, label});
    return marks;
}

} // namespace retrylab

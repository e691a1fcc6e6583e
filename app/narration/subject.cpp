#include "narration/subject.h"

#include <QCoreApplication>

#include <algorithm>

namespace retrylab {

namespace {

struct SubjectText
{
    Q_DECLARE_TR_FUNCTIONS(Subject)
};

constexpr qsizetype kMaxSubjectLines = 200;

QString keyText(const QString &scope, const QString &rid, const Moment &now)
{
    return now.clients().size() > 1 ? inOneLine(scope, 20) + u' ' + inOneLine(rid, 20) : inOneLine(rid, 20);
}

Subject valuesOf(const Moment &now)
{
    Subject subject{SubjectText::tr("Current value"), {}};
    for (const Moment::Job &job : now.jobs().mid(0, kMaxSubjectLines)) {
        if (job.row.hasKey())
            subject.lines << SubjectText::tr("%1 = “%2”, set by %3")
                                 .arg(inOneLine(job.row.scope, 20), inOneLine(job.row.payload, 40), inOneLine(job.row.rid, 20));
    }
    if (subject.lines.isEmpty())
        subject.lines << SubjectText::tr("not set");
    return subject;
}

/// The lab clock as it is written to stored_at.
qint64 labSecondsAt(const Timeline &timeline, qsizetype count)
{
    qint64 movedMs = 0;
    for (qsizetype i = 0; i < count; ++i)
        movedMs += timeline.events()[i].kind == EventKind::ClockMoved ? timeline.events()[i].ms : 0;
    return timeline.experiment().labSeconds + movedMs / 1000 + timeline.events()[count - 1].labMs / 1000;
}

Subject leasesOf(const Timeline &timeline, qsizetype count, const Moment &now)
{
    const int length = now.experiment().design.leaseSeconds;
    Subject subject{SubjectText::tr("Lease (%1 s)").arg(length), {}};
    std::optional<qint64> seconds;
    for (const Moment::Record &record : now.records()) {
        if (record.row.result || subject.lines.size() == kMaxSubjectLines)
            continue;
        if (!seconds)
            seconds = labSecondsAt(timeline, count);
        const qint64 left = record.row.storedAt + length - *seconds;
        subject.lines << keyText(record.row.scope, record.row.rid, now) + QStringLiteral(": ") +
                             (left > 0 ? SubjectText::tr("%1 s left").arg(left)
                                       : SubjectText::tr("expired; a retry can take over"));
    }
    if (subject.lines.isEmpty())
        subject.lines << SubjectText::tr("no key is in progress");
    return subject;
}

} // namespace

Subject subjectAt(const Timeline &timeline, qsizetype count, const Moment &now)
{
    const Design &design = now.experiment().design;
    count = std::min(count, timeline.events().size());
    if (now.clients().isEmpty() || count == 0)
        return {};
    if (design.steps.contains(Step::SetValue))
        return valuesOf(now);
    return design.leaseSeconds > 0 ? leasesOf(timeline, count, now) : Subject();
}

} // namespace retrylab

#include "window/labstatus.h"

#include "model/history/safety.h"
#include "pages/lab/labview.h"

#include <QCoreApplication>
#include <QDir>

#include <algorithm>

namespace retrylab {

namespace {

struct LabStatusText
{
    Q_DECLARE_TR_FUNCTIONS(LabStatus)
};

QString settingField(QStringView name, const QString &shown, const QString &next)
{
    const QString field = QStringLiteral("%1 %2").arg(name, shown);
    return shown == next ? field : LabStatusText::tr("%1 (next run: %2)").arg(field, next);
}

/// Spare processes that wait in the pool belong to no run, and are not counted.
QString workersField(const Moment &moment)
{
    const auto count = [&moment](WorkerStatus::Phase phase) {
        return std::ranges::count(moment.workers(), phase, &WorkerStatus::phase);
    };
    return LabStatusText::tr("workers in this run: %1 busy, %2 idle")
        .arg(count(WorkerStatus::Phase::AtStep) + count(WorkerStatus::Phase::Blocked))
        .arg(count(WorkerStatus::Phase::Idle));
}

} // namespace

QStringList subjectStatus(const LabView &lab)
{
    if (lab.showsTwoRuns()) // Each has its own settings.
        return {};
    const FileSettings &next = lab.experiment().file;
    if (lab.subject() == PageSubject::Grid) // It covers every level.
        return {QStringLiteral("journal ") + journalWord(next.journal)};

    const Experiment &run = lab.playback().timeline().experiment();
    const bool isRun = lab.playback().isOfRun();
    FileSettings shown = isRun ? run.file : next;
    // Without a run, only WAL mode is a property of the file. The other settings belong to a connection.
    if ((run.file.journal == Journal::Wal) != (shown.journal == Journal::Wal))
        shown.journal = run.file.journal;
    const FileSettings usual;
    if (!isRun && shown.journal == usual.journal && next.journal == usual.journal && next.synchronous == usual.synchronous)
        return {};
    QStringList fields{settingField(u"journal", journalWord(shown.journal), journalWord(next.journal)),
                       settingField(u"synchronous", synchronousWord(shown.synchronous), synchronousWord(next.synchronous))};
    const Moment &latest = lab.playback().timeline().latest();
    const bool isUnderWay = lab.subject() == PageSubject::LiveRun && isRun && !latest.hasEnded() && !isStoppedByMachine(latest);
    if (isUnderWay && !lab.isServerCovered())
        fields << workersField(lab.playback().moment());
    return fields;
}

QString fileStatus(const LabSession &session, const LabView *lab)
{
    if (!lab) // The other pages work in temporary files.
        return session.file().isEmpty() ? LabStatusText::tr("no lab file is open") : QString();
    if (lab->showsTwoRuns() || !lab->playback().isLive())
        return LabStatusText::tr("recording, not the lab file");
    const bool usesCopy = !session.copy().isEmpty();
    QString path = usesCopy ? session.copy() : session.file();
    if (path.isEmpty())
        return LabStatusText::tr("no lab file is open");
    if (path.startsWith(QDir::homePath() + u'/'))
        path.replace(0, QDir::homePath().size(), u'~');
    path = QDir::toNativeSeparators(path);
    return usesCopy ? LabStatusText::tr("temporary copy: %1").arg(path) : path;
}

} // namespace retrylab

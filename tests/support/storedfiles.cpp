#include "support/storedfiles.h"

#include "support/labtest.h"

#include <QDataStream>
#include <QFile>
#include <QJsonDocument>

namespace retrylab::stored {

QByteArray read(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

QString write(const QString &path, const QByteArray &bytes)
{
    QFile file(path);
    if (!file.open(QIODevice::WriteOnly) || file.write(bytes) != bytes.size())
        qFatal("cannot write %s", qPrintable(path));
    return path;
}

QByteArray packRuns(const QByteArray &json)
{
    constexpr qsizetype kPartBytes = 256 << 10;
    QByteArray bytes = "retrylab-runs 1\n";
    QDataStream out(&bytes, QIODevice::Append);
    for (qsizetype at = 0; at < json.size(); at += kPartBytes)
        out << qCompress(json.mid(at, kPartBytes), 1);
    return bytes;
}

QJsonObject unpackRuns(const QByteArray &file)
{
    QByteArray json, part;
    for (QDataStream in(file.mid(file.indexOf('\n') + 1)); !in.atEnd(); json += qUncompress(part))
        in >> part;
    return QJsonDocument::fromJson(json).object();
}

QList<Recording> sampleRuns()
{
    QList<Experiment> experiments;
    for (const char16_t *design : {u"effect-first", u"outbox", u"payment-with-key", u"in-progress-lease"}) {
        experiments << LabTest::experiment(design);
        experiments.last().fault.place = FaultPlace::beforeStep(2);
    }
    experiments[1].fault.place = experiments[1].fault.place.withRelayStep(2);
    experiments[2].service = ServiceFate::DiesBeforeAnswering;
    Experiment insideCommit = LabTest::experiment(u"one-commit", "before-commit");
    insideCommit.fault.place = FaultPlace::insideStep(insideCommit.fault.place.step(), 1);
    insideCommit.retryDesign = *findDesign(u"effect-only");
    Experiment lossy = LabTest::experiment(u"effect-only");
    lossy.clients = 2;
    lossy.messages = true;
    lossy.schedule = scheduleFromText(u"d1 x2").value_or(Schedule());
    QList<Recording> runs;
    for (Experiment &experiment : experiments << insideCommit << lossy) {
        runs.append({experiment, "lab.sqlite", LabTest().run(experiment).events()});
    }
    return runs;
}

} // namespace retrylab::stored

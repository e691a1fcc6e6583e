#pragma once

#include "export/runfile/runfile.h"
#include "model/history/masked.h"
#include "support/labtest.h"

namespace retrylab {

/// A run on real workers as a step of a lecture.
inline SavedRun recordedStep(const Experiment &experiment, const QString &name)
{
    LabTest lab;
    return {.recording = masked({experiment, "lab.sqlite", lab.run(experiment).events()}), .name = name};
}

/// Three clients race with one request, lose their replies and retry. Its timeline is too long for one slide.
inline SavedRun longRaceStep()
{
    Experiment race = LabTest::experiment(u"effect-first");
    race.fault.place = FaultPlace::beforeStep(3);
    race.clients = race.workers = 3;
    race.sharedRequest = true;
    return recordedStep(race, "Race");
}

/// A teacher's lecture without scenarios: a title, a duplicate, a run without a crash, a corrupt database, three clients and a
/// text slide.
inline QList<SavedRun> sampleLecture()
{
    Experiment duplicate = LabTest::experiment(u"effect-first");
    duplicate.fault.place = FaultPlace::beforeStep(2);
    Experiment corrupt = LabTest::experiment(u"one-commit");
    corrupt.file.synchronous = Synchronous::Off;
    corrupt.fault.kind = Fault::Kind::PowerCut;
    corrupt.fault.place = FaultPlace::beforeStep(5);
    Experiment crowd = duplicate;
    crowd.clients = crowd.workers = 3;
    crowd.sharedRequest = false;
    return {{.recording = {}, .words = "Operating systems", .name = "Retries in week 7"},
            recordedStep(duplicate, "Two commits"),
            recordedStep(LabTest::experiment(u"one-commit"), "No crash"),
            recordedStep(corrupt, "No fsync at all"),
            recordedStep(crowd, "Three clients"),
            {.recording = {}, .words = "- Commit together\n- Keep the record", .name = "To remember"}};
}

} // namespace retrylab

#pragma once

#include "history/masked.h"
#include "runfile/runfile.h"
#include "support/labtest.h"

namespace retrylab {

/// A teacher's lecture without scenarios: a title, a duplicate, a run without a crash, a corrupt database, three clients and a
/// text slide.
inline QList<SavedRun> sampleLecture()
{
    const auto record = [](const Experiment &experiment, const QString &name) {
        LabTest lab;
        lab.pool().forkWorkers();
        return SavedRun{.recording = masked({experiment, "lab.sqlite", lab.run(experiment).events()}), .name = name};
    };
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
            record(duplicate, "Two commits"),
            record(LabTest::experiment(u"one-commit"), "No crash"),
            record(corrupt, "No fsync at all"),
            record(crowd, "Three clients"),
            {.recording = {}, .words = "- Commit together\n- Keep the record", .name = "To remember"}};
}

} // namespace retrylab

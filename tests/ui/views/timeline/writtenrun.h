#pragma once

#include "model/history/timeline.h"

namespace retrylab {

/// Writes what a run would have sent, without processes.
class WrittenRun
{
public:
    explicit WrittenRun(int clients = 1)
    {
        Experiment experiment;
        experiment.design = *findDesign(u"one-commit");
        experiment.clients = clients;
        m_timeline.start(experiment);
        say(EventKind::RunStarted);
    }

    /// One request through the right design; dies before COMMIT if asked to.
    void handle(int client, int worker, bool dies = false, int tryNo = 1)
    {
        m_client = client;
        m_worker = -1;
        m_tryNo = tryNo;
        Event sent = event(EventKind::RequestSent);
        sent.request = m_timeline.experiment().requestOf(client);
        m_timeline.append(sent);
        m_worker = worker;
        if (worker >= m_workers) {
            m_workers = worker + 1;
            say(EventKind::WorkerStarted);
        }
        sent.kind = EventKind::RequestReceived;
        sent.worker = worker;
        m_timeline.append(sent);
        for (int step = 0; step < 6; ++step) {
            m_step = step;
            say(EventKind::StepReached);
            if (dies && step == 4)
                return die();
            Event done = event(EventKind::StepDone);
            done.facts = protocol::StepDone{};
            done.facts->step = step;
            done.facts->inTransaction = step < 4;
            if (step == 2)
                done.facts->job = m_stored + 1;
            if (step == 3)
                done.facts->record = m_stored + 1;
            if (step == 4) {
                ++m_stored;
                done.changes = changes(true);
            }
            m_timeline.append(done);
        }
        Event replied = event(EventKind::Replied);
        replied.reply = Reply{ReplyKind::New, m_stored, {}};
        replied.request = sent.request;
        m_timeline.append(replied);
    }

    Timeline &timeline() { return m_timeline; }

private:
    void die()
    {
        Event killed = event(EventKind::Killed);
        killed.signal = 9;
        m_timeline.append(killed);
        m_worker = -1;
        say(EventKind::FilesSeen);
        Event read = event(EventKind::FileRead);
        read.changes = changes(false);
        m_timeline.append(read);
        say(EventKind::ClientTimedOut);
    }
    std::shared_ptr<SeenChanges> changes(bool added) const
    {
        auto changes = std::make_shared<SeenChanges>();
        changes->rows.counts = {m_stored, m_stored};
        if (added) {
            changes->rows.jobsAdded.append(JobRow{m_stored, {}});
            changes->jobOrigins.resize(1);
        }
        return changes;
    }
    Event event(EventKind kind)
    {
        Event e;
        e.kind = kind;
        e.ns = ++m_ns * 1000;
        e.client = m_client;
        e.worker = m_worker;
        e.tryNo = m_tryNo;
        e.step = m_step;
        e.pid = 4000 + m_worker;
        return e;
    }
    void say(EventKind kind) { m_timeline.append(event(kind)); }

    Timeline m_timeline;
    int m_client = -1, m_worker = -1, m_tryNo = 0, m_step = -1, m_workers = 0;
    qint64 m_stored = 0, m_ns = 0;
};

} // namespace retrylab

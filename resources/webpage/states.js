'use strict';
// Looks up the state of a run after some of its events. app/export/webpage/pagestates.h describes the data.

const dataOf = element => JSON.parse(element.decompressed || element.textContent); // See decompress.js.
const {languages, states, pageId} = dataOf(document.getElementById('display'));
const entries = dataOf(document.querySelector('[id^=retrylab-runs-]')).runs
    .map(run => run.text ? {scenario: run.text.scenario, isText: true, events: [], experiment: {}} : run);
const runs = entries.filter(run => !run.comparedWithNext);
/// The steps, and then the runs that they are compared with. The functions below take an index into this list.
const recordings = [...runs];
entries.forEach((run, i) => {
    if (run.comparedWithNext)
        entries[i + 1].compared = recordings.push(run) - 1;
});

/// Whether an event is about the selected request. With -1, all are.
const concerns = (run, event, request) => request < 0 || states.runs[run].requestOf[event] === request || recordings[run].events[event].powerCut;

/// The state of the worker of an event, after that event. Undefined if the event has no worker.
const workerAfter = (run, event) => states.workerStates[states.runs[run].workerAfter[event]];

/// The storage layers after the first count events, if the run shows them. app/export/webpage/pagedata.h describes them.
const storageAt = ({storage = []}, count) => (storage.filter(([at]) => at <= count).pop() || [])[1];

/// The tables after the first count events, with the rows of one request or of all. Uncommitted rows come last, by worker.
function tablesAt(run, count, request = -1) {
    return states.runs[run].tables.map(({name, columns, rows}) => {
        const present = rows.filter(([, , , , , owner]) => request < 0 || owner === request).flatMap(([id, worker, tryNo, cells, history, owner]) => {
            const [, mark] = history.filter(([at]) => at <= count).pop() || [];
            return mark ? [{id, worker, tryNo, cells, owner, committed: mark !== -1, isNew: mark === -2, copies: Math.max(1, mark)}] : [];
        });
        present.sort((a, b) => b.committed - a.committed || !a.committed && a.worker - b.worker || a.id - b.id);
        return {name, columns, rows: present};
    });
}

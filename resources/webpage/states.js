'use strict';
// Looks up the state of a run after some of its events. app/export/webpage/pagestates.h describes the data.

const {languages, states} = JSON.parse(document.getElementById('display').textContent);
const runs = JSON.parse(document.querySelector('[id^=retrylab-runs-]').textContent).runs
    .filter(run => !run.comparedWithNext)
    .map(run => run.text ? {isText: true, events: [], experiment: {}} : run);

/// The state of the worker of an event, after that event. Undefined if the event has no worker.
const workerAfter = (run, event) => states.workerStates[states.runs[run].workerAfter[event]];

/// The storage layers after the first count events, if the run shows them. app/export/webpage/pagedata.h describes them.
const storageAt = ({storage = []}, count) => (storage.filter(([at]) => at <= count).pop() || [])[1];

/// The tables after the first count events. Uncommitted rows come last, by worker.
function tablesAt(run, count) {
    return states.runs[run].tables.map(({name, columns, rows}) => {
        const present = rows.flatMap(([id, worker, tryNo, cells, history]) => {
            const [, mark] = history.filter(([at]) => at <= count).pop() || [];
            return mark ? [{id, worker, tryNo, cells, committed: mark !== -1, isNew: mark === -2, copies: Math.max(1, mark)}] : [];
        });
        present.sort((a, b) => b.committed - a.committed || !a.committed && a.worker - b.worker || a.id - b.id);
        return {name, columns, rows: present};
    });
}

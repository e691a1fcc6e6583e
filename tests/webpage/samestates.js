// node samestates.js PAGE EXPECTED: after every event, the page's script finds the same tables and workers as the core.
'use strict';
const assert = require('node:assert');
const {readFileSync} = require('node:fs');
const vm = require('node:vm');

const [page, expected] = process.argv.slice(2).map(file => readFileSync(file, 'utf8'));
const script = page.match(/<script>([^]*?)\nconst LANE_KINDS/)[1]; // The part of the page's script before the trace.
const contentOf = id => ({textContent: page.match(new RegExp(`id="${id}">(.*?)</script>`, 's'))[1]});
const document = {getElementById: contentOf, querySelector: () => contentOf('retrylab-runs-\\d+')};
const {runs, tablesAt, workerAfter} = vm.runInNewContext(`${script}\n({runs, tablesAt, workerAfter})`, {document});
const expectedStates = JSON.parse(expected);
let compared = 0;

runs.forEach((run, i) => {
    const pids = [], workers = [];
    run.events.forEach((event, count) => {
        if (event.kind === 'worker-started')
            pids[event.worker] = event.pid;
        if (workerAfter(i, count)) {
            const {phase, step, failed, done, inTransaction, isRetry} = workerAfter(i, count);
            workers[event.worker] = {phase, step, failed, done: done.map(Boolean), inTransaction, isRetry};
        }
        if (event.powerCut) { // The page knows only that it ends the other workers too.
            workers.forEach((_, at) => {
                if (at !== event.worker)
                    workers[at] = {...expectedStates[i][count].workers[at], phase: 'dead'};
            });
        }
        const originOf = row => row.worker < 0 ? [null, null] : [pids[row.worker], row.tryNo];
        const tables = tablesAt(i, count + 1).map(({name, rows}) => ({
            name, rows: rows.map(row => [...row.cells, row.committed, ...originOf(row), row.copies])}));
        const found = JSON.parse(JSON.stringify({tables, workers}));
        assert.deepStrictEqual(found, expectedStates[i][count], `run ${i + 1}, after event ${count + 1}: ${event.kind}`);
        ++compared;
    });
});
console.log(compared);

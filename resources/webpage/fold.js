'use strict';
// What a run has come to after some of its events: the tables and what each worker is at, folded from the events alone, as
// app/history/moment.h does. In the data, what is as usual is left out.

function momentAtStart(experiment) {
    return {experiment, count: 0, lastChange: 0, workers: [], counts: {}, sent: new Set(), asked: new Map(),
            jobs: [], requests: [], outbox: [], mails: [], charges: [], numbers: []};
}

function momentAfter(run, count) {
    const moment = momentAtStart(run.experiment);
    for (const event of run.events.slice(0, count))
        apply(moment, event);
    return moment;
}

const designOfTry = (experiment, tryNo) => tryNo > 1 && experiment.retryDesign || experiment.design;
const stepsOf = (moment, worker) =>
    worker.relay ? moment.experiment.design.relay : designOfTry(moment.experiment, worker.tryNo).steps;

function workerOf(moment, number) {
    while (moment.workers.length <= number)
        moment.workers.push({pid: 0, relay: false, client: -1, tryNo: 0, request: {}, phase: 'idle', step: -1, failed: -1, done: [],
                             inTransaction: false, ghosts: {jobs: [], requests: [], outbox: []}});
    return moment.workers[number];
}

function apply(moment, event) {
    moment.count += event.times || 1;
    const kind = event.kind || 'run-started';
    const number = event.worker === undefined ? -1 : event.worker;
    switch (kind) {
    case 'request-sent': // Who asks again by another number wants the same, unless it is the number of another request.
        if (event.wish && !moment.sent.has(firstKey(moment, event.request)))
            moment.asked.set(keyOf(event.request), firstKey(moment, event.wish));
        moment.sent.add(firstKey(moment, event.request));
        break;
    case 'worker-started':
        Object.assign(workerOf(moment, number), {pid: event.pid || 0, relay: !!event.relay});
        break;
    case 'request-received': {
        const worker = workerOf(moment, number);
        Object.assign(worker, {client: event.client === undefined ? -1 : event.client, tryNo: event.tryNo || 0,
                               request: event.request || {}, failed: -1});
        worker.done = stepsOf(moment, worker).map(() => false);
        break;
    }
    case 'step-reached':
        Object.assign(workerOf(moment, number), {phase: 'at-step', step: event.step === undefined ? -1 : event.step});
        break;
    case 'file-op-reached':
        workerOf(moment, number).phase = 'at-step';
        break;
    case 'step-blocked':
        workerOf(moment, number).phase = 'blocked';
        break;
    case 'step-done':
        applyStep(moment, workerOf(moment, number), event);
        break;
    case 'replied': // Where messages take their way, it has gone on for long.
        if (!moment.experiment.messages && !isStillAtWork(moment, workerOf(moment, number)))
            finish(workerOf(moment, number));
        break;
    case 'work-finished':
        finish(workerOf(moment, number));
        break;
    case 'killed':
    case 'worker-ended':
        Object.assign(workerOf(moment, number),
                      {phase: 'dead', inTransaction: false, ghosts: {jobs: [], requests: [], outbox: []}});
        break;
    }
    if (event.changes)
        applyChanges(moment, event.changes);
    if (event.outside)
        applyOutside(moment, event.outside);
}

/// It has said its answer, and more steps follow.
function isStillAtWork(moment, worker) {
    const reply = stepsOf(moment, worker).indexOf('reply');
    return worker.done[reply] && reply + 1 < worker.done.length;
}

function finish(worker) {
    Object.assign(worker, {phase: 'idle', step: worker.done.length});
}

function applyStep(moment, worker, event) {
    const facts = event.facts, steps = stepsOf(moment, worker), at = event.step === undefined ? -1 : event.step;
    const step = steps[at];
    worker.phase = 'at-step';
    if (worker.relay && (at + 1 === worker.done.length || facts.error || step === 'pick-message' && facts.message === undefined))
        worker.phase = 'idle'; // Its round is over.
    if (at >= 0 && at < worker.done.length)
        worker.done[at] = !facts.error && !facts.rolledBack;
    if (facts.error)
        worker.failed = at;
    const hasAnswered = worker.done[steps.indexOf('reply')];
    if (moment.experiment.messages && !worker.relay && (step === 'reply' || facts.error && !hasAnswered) && !isStillAtWork(moment, worker))
        finish(worker);
    worker.inTransaction = !!facts.inTransaction;
    if (!worker.inTransaction) { // Committed, and then among the changes; or rolled back.
        worker.ghosts = {jobs: [], requests: [], outbox: []};
        return;
    }
    const {scope = '', rid = '', payload = ''} = worker.request;
    if (facts.job !== undefined)
        worker.ghosts.jobs.push({id: facts.job, payload: jobPayload(steps, payload, at), ...(step === 'insert-job' ? {} : {scope, rid})});
    if (facts.record !== undefined) { // Perhaps the one that this transaction has reserved, now with its result.
        worker.ghosts.requests = worker.ghosts.requests.filter(row => row.rowid !== facts.record);
        worker.ghosts.requests.push({rowid: facts.record, scope, rid, payload, result: facts.recordResult});
    }
    if (facts.message !== undefined && step === 'insert-outbox')
        worker.ghosts.outbox.push({id: facts.message, recipient: scope, text: payload});
}

/// Each step that stores a job is an item of the request.
function jobPayload(steps, payload, at) {
    const items = steps.filter(step => step === 'insert-job').length;
    return items < 2 ? payload : `${payload} ${steps.slice(0, at + 1).filter(step => step === 'insert-job').length}/${items}`;
}

// ---- rows ----

const numberOf = row => row.rowid === undefined ? row.id || 0 : row.rowid;
const keyOf = request => request.rid === undefined ? undefined : JSON.stringify([request.scope || '', request.rid]);
const firstKey = (moment, request) => moment.asked.get(keyOf(request)) || keyOf(request);

function applyChanges(moment, changes) {
    const rows = changes.rows || {};
    const change = (table, name, origins) => {
        const gone = new Set([...rows[name + 'Removed'] || [], ...rows[name + 'Dropped'] || []]);
        moment[table] = moment[table].filter(entry => !gone.has(numberOf(entry.row)));
        (rows[name + 'Added'] || []).forEach((row, i) => {
            moment[table].push({row, origin: {...(origins || [])[i]}, seenAt: moment.count});
        });
        moment[table].sort((a, b) => numberOf(a.row) - numberOf(b.row));
        return gone.size > 0 || (rows[name + 'Added'] || []).length > 0;
    };
    const changed = [change('jobs', 'jobs', changes.jobOrigins), change('requests', 'records', changes.recordOrigins),
                     change('outbox', 'outbox', changes.outboxOrigins)];
    for (const record of moment.requests) { // It names its job, which is then of the same request.
        const job = moment.jobs.find(entry => entry.origin.rid === undefined && numberOf(entry.row) === record.row.result);
        if (job)
            Object.assign(job.origin, {scope: record.row.scope || '', rid: record.row.rid || ''});
    }
    moment.counts = rows.counts || {};
    if (changed.some(Boolean) && moment.count > 1)
        moment.lastChange = moment.count;
}

function applyOutside(moment, outside) {
    for (const [table, origins] of [['mails', outside.mailOrigins], ['charges', outside.chargeOrigins]]) {
        if (outside.all)
            moment[table] = [];
        (outside[table] || []).forEach((row, i) => {
            moment[table].push({row: {...row}, origin: (origins || [])[i] || {}, seenAt: moment.count});
        });
    }
    if (outside.all || outside.forgotten)
        moment.numbers = [];
    (outside.numbers || []).forEach((row, i) => {
        moment.numbers.push({row, origin: (outside.numberOrigins || [])[i] || {}, seenAt: moment.count});
    });
    for (const charge of moment.charges) {
        if ((outside.refunded || []).includes(charge.row.id || 0))
            charge.row.refunded = true;
    }
}

/// How many of these stem from the same item of the same request. A charge that was paid back does not count.
function copiesOf(moment, table, entry) {
    const key = firstKey(moment, entry.origin), item = entry.origin.item || 0;
    if (key === undefined || entry.row.refunded || table === 'outbox' || table === 'numbers')
        return 1;
    return moment[table].filter(other => firstKey(moment, other.origin) === key && (other.origin.item || 0) === item
                                && !other.row.refunded).length;
}

const COLUMNS = {jobs: ['id', 'payload'], requests: ['scope', 'rid', 'payload', 'result'],
                 outbox: ['id', 'recipient', 'text', 'sent_at'], mails: ['id', 'number', 'recipient', 'text'],
                 charges: ['id', 'key', 'reference', 'refunded'], numbers: ['id', 'key', 'result']};
const KEYED = ['insert-job-with-key', 'set-value', 'check-version']; // Of designs whose jobs carry the key of their request.
const NUMBERS = new Set(['id', 'refunded']);
const FIELDS = {sent_at: 'sentAt'};

/// The tables as they stand in the file and outside, with the rows that only an open transaction has.
function tablesOf(moment) {
    const steps = [...moment.experiment.design.steps, ...designOfTry(moment.experiment, 2).steps];
    const has = (...any) => any.some(step => steps.includes(step));
    const names = ['jobs', 'requests'];
    if (has('insert-outbox'))
        names.push('outbox');
    if (has('insert-outbox', 'send-mail'))
        names.push('mails');
    if (has('charge', 'charge-with-key'))
        names.push('charges');
    if (has('look-up-cache', 'keep-in-cache'))
        names.push('numbers');
    return names.map(name => {
        const columns = name === 'jobs' && has(...KEYED) ? [...COLUMNS.jobs, 'scope', 'rid'] : COLUMNS[name];
        const cells = row => columns.map(column => {
            const value = row[FIELDS[column] || column];
            if (value === undefined)
                return column === 'result' || column === 'sent_at' ? null : NUMBERS.has(column) ? 0 : '';
            return value === true ? 1 : value;
        });
        const rows = moment[name].map(entry => ({
            cells: cells(entry.row), committed: true, copies: copiesOf(moment, name, entry),
            isNew: entry.seenAt === moment.lastChange && entry.seenAt > 1, ...whoseRow(entry.origin)}));
        moment.workers.forEach((worker, number) => {
            for (const row of worker.ghosts[name] || [])
                rows.push({cells: cells(row), committed: false, copies: 1, worker: number, pid: worker.pid, tryNo: worker.tryNo});
        });
        return {name, columns, rows};
    });
}

function whoseRow(origin) {
    const isKnown = origin.worker !== undefined && origin.worker >= 0;
    return isKnown ? {worker: origin.worker, pid: origin.pid || 0, tryNo: origin.tryNo || 0} : {worker: -1, pid: null, tryNo: null};
}

// The sequence diagram: one lane for each client and worker, one for the services and one for the file. Time runs downward.

function lanesOf(run, words) {
    const clients = run.experiment.clients === undefined ? 1 : run.experiment.clients;
    const workers = run.events.filter(event => event.kind === 'worker-started');
    const lanes = [];
    for (let i = 0; i < clients; ++i)
        lanes.push({is: 'client', number: i, name: clients > 1 ? fill(words.client, i + 1) : fill(words.client, '').trim()});
    workers.forEach((event, i) => lanes.push({is: 'worker', number: i, name: `${event.relay ? words.relay : fill(words.server, i + 1)} (${event.pid || 0})`}));
    if (run.events.some(event => event.kind === 'call-answered' || event.kind === 'refunded'))
        lanes.push({is: 'outside', name: words.outside});
    lanes.push({is: 'file', name: words.file});
    return lanes;
}

/// With a selected request, only the clients and workers that took part in it.
function lanesOfRequest(number, words, request) {
    const run = recordings[number], own = run.events.filter((_, i) => states.runs[number].requestOf[i] === request);
    return lanesOf(run, words).filter(lane => request < 0 || lane.number === undefined || own.some(event => event[lane.is] === lane.number));
}

/// The label of an event and its row counts, which are those of the selected request. A damaged table has no count.
function labelsOf(number, event, [label, counts], words, request) {
    if (request >= 0 && counts && !counts.includes('?')) {
        const tables = tablesAt(number, event + 1, request);
        const countOf = name => tables.flatMap(table => table.name === name ? table.rows : []).filter(row => row.committed).length;
        counts = fill(words.counts, countOf('jobs'), countOf('requests'));
    }
    const isChange = ['records-deleted', 'records-purged', 'file-changed', 'file-read'].includes(recordings[number].events[event].kind);
    return [isChange && label && counts ? fill(words.change, label, counts) : label, counts];
}

/// The marks and arrows in the row of an event. Empty if the diagram does not show the event.
function marksOf(event, before, label, counts, lanes) {
    const lane = (is, number) => lanes.findIndex(one => one.is === is && (number === undefined || one.number === number));
    const client = lane('client', event.client), worker = lane('worker', event.worker);
    const file = lane('file'), outside = lane('outside');
    const mark = (at, tone, text = label) => ({from: at, to: at, tone, text});
    const arrow = (from, to, tone, text = '') => ({from, to, tone, text, isArrow: true});
    const facts = event.facts || {};
    switch (event.kind || 'run-started') {
    case 'request-sent': return [mark(client, 'plain')];
    case 'request-received': return event.request ? [arrow(client, worker, 'plain')] : [];
    case 'step-blocked': return [mark(worker, 'warn')];
    case 'step-done': {
        const tone = facts.error ? 'bad' : facts.inTransaction || before.inTransaction || counts ? 'transaction' : 'plain';
        if (!counts)
            return [mark(worker, tone)];
        return [mark(worker, tone), arrow(worker, file, 'good onto'), mark(file, 'good boxed', counts)];
    }
    case 'replied': {
        const {kind = 'NEW'} = event.reply || {};
        const tone = event.lost || kind === 'FAILED' ? 'bad' : kind === 'NEW' || kind === 'REPLAY' ? 'plain' : 'warn'; // NEW may confirm a duplicate.
        return [arrow(worker, client, tone + (event.lost ? ' lost' : ''), label)];
    }
    case 'killed': // A power cut stops every worker.
        return [{from: event.powerCut ? lanes.findIndex(one => one.is !== 'client') : worker, to: event.powerCut ? file : worker, tone: 'bad dead', text: '✕ ' + label}];
    case 'worker-ended': return [mark(worker, 'bad')];
    case 'request-queued': return [mark(client, 'warn')];
    case 'request-lost': return [mark(client, 'bad')];
    case 'message-held':
    case 'message-doubled': return [mark(event.reply ? worker : client, 'warn')];
    case 'client-timed-out': return [mark(client, 'warn')];
    case 'client-gave-up': return [mark(client, 'bad')];
    case 'call-answered':
    case 'refunded':
        return worker < 0 ? [mark(outside, 'boxed')] : [arrow(worker, outside, 'plain onto'), mark(outside, 'boxed')];
    case 'service-ended': return [mark(outside, 'bad dead', '✕ ' + label)];
    case 'run-started':
    case 'file-read': return label ? [mark(file, 'warn boxed')] : counts ? [mark(file, 'boxed', counts)] : [];
    case 'records-purged': return [mark(event.worker === undefined || worker < 0 ? file : worker, 'warn boxed')];
    case 'records-deleted':
    case 'file-changed': return [mark(file, 'warn boxed')];
    case 'failed': return [mark(worker < 0 ? file : worker, 'bad')];
    default: return [];
    }
}

/// Builds the diagram of a whole run, or of one request, once. show(count) reveals the first count events.
/// A click on a row calls pick(count).
function diagram(number, told, texts, words, pick, request = -1) {
    const run = recordings[number], lanes = lanesOfRequest(number, words, request), workers = [];
    const began = new Map(), rows = []; // began: the event count at which each worker started.
    const latest = []; // The latest event of each worker.
    run.events.forEach((event, i) => {
        const before = workers[event.worker] || {};
        if (event.worker !== undefined) {
            workers[event.worker] = workerAfter(number, i);
            latest[event.worker] = i;
        }
        if (event.powerCut)
            workers.forEach((worker, at) => { workers[at] = {...worker, phase: 'dead'}; });
        if (event.kind === 'worker-started')
            began.set(event.worker, i + 1);
        if (!concerns(number, i, request))
            return;
        const marks = marksOf(event, before, ...labelsOf(number, i, told.marks[i].map(text => texts[text]), words, request), lanes);
        if (marks.length === 0)
            return;
        const duplicatesAt = count => tablesAt(number, count, request).flatMap(table => table.rows).filter(row => row.copies > 1).length;
        if ((event.changes || event.outside) && duplicatesAt(i + 1) > 0) { // Counts that include a duplicate are never green.
            const tone = duplicatesAt(i + 1) > duplicatesAt(i) ? 'bad ' : 'plain ';
            marks.forEach(mark => { mark.tone = mark.tone.replace(/good|plain|^(?=boxed)/, tone); });
        }
        const row = el('li', {hidden: true, onclick: () => pick(i + 1)}, el('span', {className: 'heard'}, texts[told.moments[i + 1].event]));
        lanes.forEach((lane, at) => {
            const worker = lane.is === 'worker' ? workers[lane.number] : undefined;
            if (lane.is !== 'worker' || worker && began.has(lane.number) && worker.phase !== 'dead')
                row.append(placed(el('i', {className: worker && worker.inTransaction && concerns(number, latest[lane.number], request) ? 'life busy' : 'life'}), at, at));
        });
        for (const mark of marks) {
            const kind = !mark.isArrow ? 'mark' : `arrow${mark.to < mark.from ? ' back' : ''}${mark.text ? '' : ' bare'}`;
            const box = placed(el('span', {className: `${kind} ${mark.tone}`},
                                  el('b', {}, mark.text)), Math.min(mark.from, mark.to), Math.max(mark.from, mark.to));
            row.append(box);
        }
        rows.push({row, count: i + 1});
    });
    const heads = lanes.map((lane, at) => placed(el('span', {className: 'lane'}, lane.name), at, at));
    const drawing = el('div', {className: 'diagram', id: `diagram${number}`, tabIndex: 0, role: 'group', 'aria-label': words.happened},
                       el('div', {className: 'lanes', 'aria-hidden': 'true'}, ...heads), el('ol', {}, ...rows.map(({row}) => row)));
    drawing.style.setProperty('--lanes', lanes.length);

    const show = shown => {
        heads.forEach((head, at) => head.classList.toggle('later', lanes[at].is === 'worker' && !(began.get(lanes[at].number) <= shown)));
        let last;
        for (const {row, count} of rows) {
            row.hidden = count > shown;
            row.classList.remove('now');
            last = row.hidden ? last : row;
        }
        if (!last)
            return;
        last.classList.add('now');
        const mark = last.querySelector('.mark, .arrow'), isInView = mark.offsetLeft >= drawing.scrollLeft
            && mark.offsetLeft + mark.offsetWidth <= drawing.scrollLeft + drawing.clientWidth;
        drawing.scrollTop = last.offsetTop;
        if (!isInView)
            drawing.scrollLeft = mark.offsetLeft - 20;
    };
    return {drawing, show};
}

/// Spans the lanes from first to last. An arrow starts and ends in the middle of a lane.
function placed(element, first, last) {
    element.style.gridColumn = `${first + 1} / ${last + 2}`;
    element.style.setProperty('--span', last - first + 1);
    element.setAttribute('aria-hidden', 'true');
    return element;
}

// The page: shows one run at one moment, with controls to move between moments and runs.

const fill = (text, ...values) => values.reduce((all, value, i) => all.replace(`%${i + 1}`, () => value), text);

/// Creates an element. Strings become text nodes, so user text is never parsed as HTML.
function el(tag, properties, ...children) {
    const element = document.createElement(tag);
    for (const [name, value] of Object.entries(properties)) {
        if (name.includes('-') || name === 'role')
            element.setAttribute(name, value);
        else
            element[name] = value;
    }
    element.append(...children.filter(child => child !== null));
    return element;
}

const prefersDark = window.matchMedia('(prefers-color-scheme: dark)');
/// A position is a number of events, or an index into the clock of a comparison or the frames of a commit. `at` is the cursor, and
/// `reached` the furthest that it has been in this run. `row` is the {side, index} of the row that put the cursor there, if one did.
/// `said` is the reader's prediction: null if they skipped the question, and undefined until then.
const shown = {run: 0, at: 0, reached: 0, said: undefined, row: null, language: progress.language ?? document.documentElement.lang,
               isDark: prefersDark.matches, timer: 0, showsEveryRun: false,
               requests: new Map()}; // By run: the request that the reader selected.

const spoken = () => languages[shown.language];
const told = () => spoken().runs[shown.run];
const evidence = () => told().evidence || {};
const positions = () => evidence().clock ?? told().frames;
const last = () => positions() ? positions().length - 1 : runs[shown.run].events.length;
const isOver = () => shown.reached === last();
const isTraffic = () => runs[shown.run].experiment.workload === 'traffic' && !runs[shown.run].compared;
const showsAllTraffic = () => isTraffic() && wantedRequest() < 0;
const isBeforeAnswer = () => told().ask !== undefined && shown.reached <= told().ask.at;
const isAsking = () => isBeforeAnswer() && shown.reached === told().ask.at && shown.said === undefined;
const isAtQuestion = () => isAsking() && shown.at === shown.reached;
const isCovered = () => isBeforeAnswer() && told().ask.isVote === true;
const wasSeen = run => shown.showsEveryRun || progress.runs[run]?.isOver;

/// The position of the state that the question is about.
function answerPosition() {
    const {answeredAt} = told().ask || {}, {clock} = evidence();
    return answeredAt === undefined ? last() : clock ? clock.findIndex(([, count]) => count >= answeredAt) : answeredAt;
}

/// The number of events that have happened at a position. In a comparison, side 0 is run A.
const eventsAt = (position, side) => evidence().clock ? evidence().clock[position][side] : position;
/// The evidence of the run, or of both compared runs.
const sides = () => evidence().compared ? [evidence().compared, evidence()] : [evidence()];
/// Until the reader is past the question, they are built from the earlier events alone.
const tracesOf = own => isBeforeAnswer() ? own.tracesAtQuestion : own.traces;

const isAuthored = run => run.scenario || run.isText || run.name || run.options || run.compared;

/// The request that the reader or else the author selected, or -1.
const wantedRequest = () => evidence().requests ? shown.requests.get(shown.run) ?? tracesOf(evidence()).selected : -1;

/// The wanted request, once it has been sent. Otherwise -1.
function selectedRequest() {
    if (!evidence().requests)
        return -1;
    const request = wantedRequest();
    const sentAt = request < 0 ? -1 : states.runs[shown.run].requestOf.indexOf(request);
    if (sentAt >= 0 && sentAt < shown.reached)
        return request;
    return isTraffic() || !states.runs[shown.run].requestOf.slice(0, shown.reached).includes(0) ? -1 : 0;
}

const decodedTraces = new WeakMap();

/// The trace of the selected request, or of the only operation. Undefined if there is none.
function traceOf(own) {
    const data = tracesOf(own).all[own.requests ? selectedRequest() : 0];
    if (data && !decodedTraces.has(data))
        decodedTraces.set(data, decodeTrace(data, spoken().texts));
    return decodedTraces.get(data);
}

/// The position that each row rewinds to. The last row stands for the end, unless the rows of other operations follow.
function positionsOfRows(own, side) {
    const {clock} = evidence(), {rows = []} = traceOf(own) || {};
    const ofRows = rows.map(({position}) => clock ? clock.findIndex(counts => counts[side] >= position) : position);
    if (rows.length > 0 && !clock && (!own.requests || isTraffic()))
        ofRows[rows.length - 1] = isBeforeAnswer() ? told().ask.at : last();
    return ofRows;
}

/// The text of the row under the cursor. In a comparison, it has one for each run.
function textAtCursor() {
    return sides().flatMap((own, side) => {
        const count = eventsAt(shown.at, side), {rows = []} = traceOf(own) || {};
        const row = shown.row?.side === side ? rows[shown.row.index] : rows.filter(one => one.event < count).pop();
        return row ? [(evidence().compared ? `${'AB'[side]}: ` : '') + textOfRow(row, count)] : [];
    }).join(' · ');
}

/// The headline and the explanation at the end of the run.
const result = () => selectedRequest() < 0 ? evidence().result : evidence().requests[selectedRequest()];

/// Each run's experiment without its kill point.
const settings = runs.map(({experiment: {killGap, killOp, relayKillGap, ...others}}) => JSON.stringify(others));

/// The runs that differ from the current one only in their kill point, by kill point.
function siblings() {
    const found = {gap: new Map(), relay: new Map()};
    runs.forEach((_, i) => {
        const [[kind, gap] = []] = Object.entries(spoken().runs[i].kill || {});
        if (kind && (i === shown.run || !isAuthored(runs[i])) && settings[i] === settings[shown.run] && !found[kind].has(gap))
            found[kind].set(gap, i);
    });
    return found;
}

// ---- navigation ----

function go(at = shown.at, row = null) {
    Object.assign(shown, {at, row, reached: Math.max(shown.reached, at)});
    draw();
}

/// Opens a run where the reader left it. `positionOf` can choose another position in it.
function choose(run, positionOf = () => shown.at) {
    const {at = 0, reached = 0, said} = progress.runs[run] ?? {};
    pause();
    Object.assign(shown, {run, at, reached, said});
    showInAddress(run);
    window.scrollTo(0, 0);
    go(positionOf());
}

/// Runs that differ by kill point are selected in the step diagram. Other runs follow one another like slides.
const hasMore = by => by > 0 ? shown.at < last() || !areOnRail() && shown.run + 1 < runs.length
    : shown.at > 0 || !areOnRail() && shown.run > 0;

/// The positions of the rows, the question and its answer. Traffic stops only at its key moments, unless a request is selected.
function stops() {
    const {ask, frames} = told(), isUnsent = evidence().requests && selectedRequest() < 0;
    if (runs[shown.run].isText)
        return [...frames.keys()];
    const ofRows = () => isUnsent ? [states.runs[shown.run].requestOf.indexOf(Math.max(0, wantedRequest())) + 1] : sides().flatMap(positionsOfRows);
    return [0, last(), ...ask ? [ask.at, answerPosition()] : [], ...showsAllTraffic() ? told().stops : ofRows()].sort((a, b) => a - b);
}

/// It never passes an open question, in either direction.
function step(by) {
    if (!hasMore(by) || by > 0 && isAtQuestion())
        return;
    if (by > 0 && shown.at === last())
        return choose(shown.run + 1, () => 0);
    if (by < 0 && shown.at === 0)
        return choose(shown.run - 1, () => isBeforeAnswer() ? shown.reached : last());
    if (by > 0 && isCovered())
        return go(answerPosition());
    if (by > 0 && isBeforeAnswer() && shown.at === told().ask.at) // The next stop is among the later rows.
        shown.reached = Math.min(shown.at + 1, last());
    go(by > 0 ? stops().find(at => at > shown.at) : stops().filter(at => at < shown.at).pop());
    revealTraceOfTraffic();
}

/// A clicker has no other key. So that one press too many skips nothing, the first press only moves to "Skip".
function stepByKey(by, isRepeated) {
    const skip = document.getElementById('skip');
    pause();
    if (by > 0 && isAtQuestion()) {
        if (isRepeated)
            return;
        if (document.activeElement !== skip)
            return skip.focus();
        shown.said = null;
    }
    step(by);
}

function pause() {
    clearTimeout(shown.timer);
    shown.timer = 0;
}

function play() {
    pause();
    if (shown.at === last())
        shown.at = 0;
    const next = () => {
        step(1);
        const goesOn = shown.at < last() && shown.at !== answerPosition() && !isAtQuestion();
        shown.timer = goesOn ? setTimeout(next, runs[shown.run].isText || showsAllTraffic() ? 2500 : 600 + 15 * textAtCursor().length) : 0;
        draw();
    };
    next();
}

function seek(at) {
    pause();
    go(at);
}

function selectRow(side, index) {
    const own = sides()[side], row = traceOf(own).rows[index];
    pause();
    if (row && row.event < eventsAt(shown.reached, side))
        go(Math.min(positionsOfRows(own, side)[index], shown.reached), {side, index});
    else if (!isOver())
        step(1);
}

/// It is below the cells, whose number changes with every step.
function revealTraceOfTraffic() {
    if (isTraffic() && selectedRequest() >= 0)
        parts.happened.scrollIntoView({block: 'nearest'});
}

/// In traffic, the focus moves to the trace, so that the arrow keys step through it, and afterwards back to its cell.
function selectRequest(request) {
    const previous = selectedRequest();
    shown.requests.set(shown.run, request);
    seek(shown.at);
    if (isTraffic())
        document.getElementById(request < 0 ? `request${previous}` : 'trace0')?.focus({preventScroll: request >= 0});
    revealTraceOfTraffic();
}

function answer(place) {
    Object.assign(shown, {said: place, at: shown.reached});
    play();
}

function askAgain() {
    pause();
    Object.assign(shown, {said: undefined, reached: 0, showsEveryRun: false});
    shown.requests.delete(shown.run);
    go(told().ask.at);
}

// ---- rendering ----

/// The choices, with marks on the correct one and on a wrong prediction.
function markedChoices(texts, words) {
    const {ask} = told();
    const choice = (text, i) => {
        const [className, sign, meaning] = i === ask.correct ? ['correct', '✓ ', words.correct] : i === shown.said ? ['wrong', '✕ ', words.wrong] : [];
        return className ? el('li', {className, title: meaning}, sign, texts[text], el('span', {className: 'heard'}, ` (${meaning})`)) : el('li', {}, texts[text]);
    };
    return ask && !ask.isVote ? el('div', {className: 'marked'}, el('p', {}, texts[ask.label]), el('ol', {}, ...ask.choices.map(choice))) : null;
}

function headline(texts, words) {
    const side = evidence().compared && shown.reached > 0 ? 'B: ' : '';
    if (isAsking()) {
        const {ask} = told();
        const choices = ask.choices.map((choice, i) =>
            el('button', {type: 'button', className: 'answer', 'aria-keyshortcuts': ask.keys[i], onclick: () => answer(i)},
               texts[choice].startsWith(ask.keys[i]) ? null : el('kbd', {'aria-hidden': 'true'}, ask.keys[i]), texts[choice]));
        const box = el('section', {className: 'headline ask', id: 'asking', tabIndex: -1, 'aria-labelledby': 'question'},
                       el('div', {}, el('p', {className: 'said', id: 'question'}, side + texts[ask.text]), el('p', {}, texts[ask.detail])),
                       el('div', {className: 'answers'}, ...choices,
                          el('button', {type: 'button', id: 'skip', onclick: () => answer(null)}, words.goOn)));
        box.addEventListener('keydown', event => {
            const key = /^\w$/.test(event.key) ? event.key.toUpperCase() : event.code.replace(/^(Key|Digit)/, '');
            if ([...ask.keys].includes(key) && !event.ctrlKey && !event.metaKey && !event.altKey && !event.repeat)
                answer(ask.keys.indexOf(key));
        });
        return box;
    }
    const feedback = typeof shown.said === 'number' ? el('p', {}, texts[told().ask.said[shown.said]]) : null;
    if (!isOver() && shown.reached >= answerPosition()) {
        return el('section', {className: 'headline'}, el('div', {}, el('p', {className: 'said'}, side + texts[told().ask.answer]), feedback),
                  markedChoices(texts, words));
    }
    if (!isOver()) {
        return el('section', {className: shown.reached === 0 ? 'headline ask' : 'headline'},
                  el('div', {}, el('p', {className: 'said'}, texts[told().opening]), el('p', {}, shown.reached === 0 ? words.start : '')));
    }
    const [text, detail, tone] = result().headline;
    return el('section', {className: `headline ${tone}`}, el('span', {className: 'sign'}, told().end.sign),
              el('div', {}, el('p', {className: 'said'}, side + texts[text]), el('p', {}, texts[detail]), feedback), markedChoices(texts, words));
}

/// The summary of all kill points, or a button that reveals it until every run has been viewed.
function sum(texts, words) {
    const {every} = spoken();
    if (!every)
        return null;
    if (!runs.every((_, run) => wasSeen(run)))
        return el('button', {type: 'button', id: 'every', onclick: () => { shown.showsEveryRun = true; draw(); }}, words.every);
    return el('p', {className: `sum ${every.tone}`}, texts[every.text]);
}

const SIGNS = {done: '✓', pending: '✓', undone: '↶', failed: '✕', current: '●', skipped: '–', ahead: '○'};

function stateOf(worker, at, groups) {
    if (!worker || at >= worker.done.length)
        return 'ahead';
    if (at === worker.failed)
        return 'failed';
    if (worker.done[at]) {
        const group = groups.find(([first, end, outside]) => first < end && at >= first && at <= end && !outside.includes(at) && !worker.done[end]);
        return !group ? 'done' : worker.inTransaction ? 'pending' : 'undone';
    }
    if ((worker.phase === 'at-step' || worker.phase === 'blocked') && at === worker.step)
        return 'current';
    return at < worker.step ? 'skipped' : 'ahead';
}

/// The step diagram. The marker at each kill point shows the verdict of the run that was killed there.
function rail(texts, words, isRelay) {
    const request = selectedRequest();
    const worker = Array.from({length: shown.at}, (_, i) => shown.at - 1 - i) // The latest first.
        .map(event => concerns(shown.run, event, request) && workerAfter(shown.run, event))
        .find(state => state && state.relay === isRelay);
    const isOther = !isRelay && worker && worker.isRetry && told().retryTitle !== undefined;
    const [names, groups] = isRelay ? [told().relay, told().relayGroups]
        : isOther ? [told().retrySteps, told().retryGroups] : [told().steps, told().groups];
    const kind = isRelay ? 'relay' : 'gap', points = isRelay ? told().relayGaps : told().gaps;
    const others = siblings()[kind], here = (told().kill || {})[kind], isCut = runs[shown.run].experiment.cutsPower;
    const flag = (isCut ? words.cutFlag : words.flag) + (told().target === undefined ? '' : ` (${texts[told().target]})`);
    const gap = at => {
        if (runs[shown.run].experiment.killsAnywhere)
            return el('li', {className: 'gap'}, el('small', {className: 'flag'}, '✕'));
        if (runs[shown.run].experiment.workload === 'traffic') // Its verdict is not that of one kill point.
            return el('li', {className: 'gap'}, at === here && !isOther ? el('small', {className: 'flag'}, flag) : '');
        if (isOther || !others.has(at))
            return el('li', {className: 'gap'});
        const run = others.get(at), {sign, word, id} = spoken().runs[run].end, isSeen = wasSeen(run);
        const name = `${isSeen ? sign : '?'} ${fill(isCut ? words.cutHere : words.killHere, texts[points[at]])}: ${isSeen ? texts[word] : words.unseen}`;
        return el('li', {className: 'gap'}, at === here ? el('small', {className: 'flag', 'aria-hidden': 'true'}, flag) : '',
                  el('button', {type: 'button', id: `${kind}${at}`, className: isSeen ? id : '', title: name, 'aria-label': name,
                                'aria-pressed': at === here, onclick: () => choose(run, () => 0)}, isSeen ? sign : '?'));
    };
    const items = [gap(0)];
    names.forEach((name, at) => {
        const group = groups.find(([first, end]) => at >= first && at <= end);
        const state = stateOf(worker, at, groups);
        const caption = group && group[0] === at ? (group[0] === group[1] ? words.alone : words.together) : '';
        items.push(el('li', {className: `step ${state}${group ? ' together' : ''}`}, el('small', {className: 'caption'}, caption),
                      el('span', {'aria-hidden': 'true'}, SIGNS[state]), el('b', {}, texts[name])));
        const next = gap(at + 1);
        next.classList.toggle('together', group !== undefined && at < group[1]);
        items.push(next);
    });
    const whose = isRelay ? words.relay : isOther ? fill(words.handledBy, texts[told().retryTitle]) : '';
    return el('section', {}, el('p', {className: 'whose'}, whose), el('ol', {className: 'rail', 'aria-label': whose || words.rail}, ...items));
}

/// It marks the rows of the request `selected`.
function table({name, columns, rows}, words, id = name, selected = -1) {
    const heads = ['', ...columns, words.worker, words.try];
    const isIn = rows.map(row => !row.committed ? ['…', words.uncommitted, 'ghost'] : row.copies > 1
        ? [`×${row.copies}`, fill(words.times, row.copies), 'twice'] : row.isNew ? ['+', words.isNew, 'new'] : ['', '', '']);
    const lines = rows.map((row, i) => {
        const [sign, meaning, className] = isIn[i];
        const cells = [...row.cells.map((cell, at) => cell === null ? 'NULL' : columns[at] === 'sent_at' ? words.sent : String(cell)), ...row.worker < 0 ? ['', ''] : [row.worker + 1, row.tryNo]];
        return el('tr', {className: selected >= 0 && row.owner === selected ? `${className} selected` : className}, el('td', {title: meaning}, sign, el('span', {className: 'heard'}, meaning)),
                  ...cells.map(cell => el('td', {}, String(cell))));
    });
    const none = el('tr', {}, el('td', {colSpan: heads.length, className: 'none'}, words.noRows));
    return el('div', {className: 'table', id, tabIndex: 0, role: 'group', 'aria-label': name}, el('table', {}, el('caption', {}, name),
        el('thead', {}, el('tr', {}, ...heads.map(head => head ? el('th', {scope: 'col'}, head) : el('td', {})))),
        el('tbody', {}, ...lines.length > 0 ? lines : [none])));
}

const ITEM_STATES = ['', 'uncommitted', 'at-risk', 'gone', 'gone']; // By StorageLayers::Item::State.

function storage(picture, texts, words) {
    if (!picture)
        return null;
    const [title, sync, note, layers] = picture;
    const [memory, cache, disk] = layers.map(([name, subtitle, isWiped, items]) => el('div', {className: `layer${isWiped ? ' wiped' : ''}`},
        el('b', {}, texts[name]), el('small', {}, texts[subtitle]),
        el('p', {}, ...items.length === 0 ? [words.noRows]
            : items.map(([text, state]) => el(ITEM_STATES[state] === 'gone' ? 'del' : 'span', {className: ITEM_STATES[state]}, texts[text])))));
    return el('section', {className: 'storage'}, el('h2', {}, texts[title]), memory, cache, el('p', {}, `↓ ${texts[sync]}`), disk,
              el('p', {}, texts[note]));
}

/// These elements survive a redraw, because the reader may be dragging the slider.
const controls = {
    back: el('button', {type: 'button', id: 'back', onclick: () => { pause(); step(-1); }}, '‹'),
    play: el('button', {type: 'button', id: 'play', onclick: () => { shown.timer ? pause() : play(); draw(); }}),
    next: el('button', {type: 'button', id: 'next', onclick: () => { pause(); step(1); }}, '›'),
    slider: el('input', {type: 'range', id: 'slider', min: 0, oninput: () => seek(Number(controls.slider.value))}),
    again: el('button', {type: 'button', id: 'again', onclick: askAgain}),
    now: el('p', {className: 'now'}),

    show(texts, words) {
        const now = runs[shown.run].isText || isCovered() ? '' : textAtCursor();
        const end = isBeforeAnswer() && shown.said === undefined ? told().ask.at : last(); // The run's length could give the answer away.
        const names = {back: words.back, play: shown.timer ? words.pause : words.play, next: words.next, slider: words.moment};
        for (const [part, name] of Object.entries(names)) {
            this[part].setAttribute('aria-label', name);
            this[part].title = name;
        }
        this.play.textContent = shown.timer ? '❚❚' : '▶';
        this.back.disabled = !hasMore(-1);
        this.play.disabled = isAtQuestion() || last() === 0;
        this.next.disabled = isAtQuestion() || !hasMore(1);
        this.again.textContent = words.askAgain;
        this.again.hidden = !told().ask || shown.said === undefined;
        this.slider.max = end;
        this.slider.disabled = end === 0;
        this.slider.value = shown.at;
        this.slider.setAttribute('aria-valuetext', now || fill(words.of, shown.at, end));
        this.now.textContent = now;
    },
};

const areOnRail = () => !runs.some(isAuthored) && siblings().gap.size + siblings().relay.size >= runs.length;

const otherLanguage = () => Object.keys(languages).find(language => language !== shown.language);

/// These survive a redraw too, because the reader may be moving through the list of slides.
const heading = {
    title: el('h1', {}),
    count: el('span', {}),
    list: el('select', {id: 'run', onchange: () => choose(heading.list.selectedIndex)}, ...runs.map(() => el('option', {}))),
    language: el('button', {type: 'button', id: 'language', onclick: () => { shown.language = otherLanguage(); draw(); }}),
    theme: el('button', {type: 'button', id: 'theme', onclick: () => { shown.isDark = !shown.isDark; draw(); }}),

    show(title, texts, words) {
        this.title.textContent = title;
        this.count.textContent = fill(words.of, shown.run + 1, runs.length);
        if (this.list.lang !== shown.language)
            spoken().runs.forEach(({name}, i) => { this.list.options[i].textContent = `${i + 1}. ${texts[name]}`; });
        Object.assign(this.list, {lang: shown.language, selectedIndex: shown.run}).setAttribute('aria-label', words.step);
        Object.assign(this.language, {lang: otherLanguage(), textContent: languages[otherLanguage()].page.language});
        this.theme.textContent = shown.isDark ? words.light : words.dark;
    },
};

function foot(words) {
    const lines = [el('p', {}, words.again)];
    if (!isEmbedded) {
        // A hosted page can be embedded from any address. A local file has no address yet, so only its name is known.
        const address = /^https?:$/.test(location.protocol) ? location.origin + location.pathname + location.search
            : location.pathname.split('/').pop() || 'run.html';
        const escaped = text => text.replace(/&/g, '&amp;').replace(/"/g, '&quot;');
        const line = el('input', {readOnly: true, id: 'frame', value: `<iframe src="${escaped(address)}" title="${escaped(document.title)}" width="100%" height="720"></iframe>`,
                                  onfocus: () => line.select()});
        lines.unshift(el('label', {}, words.embed + ' ', line));
    }
    return [el('summary', {id: 'teachers'}, words.teachers), ...lines];
}

const part = className => el('div', {className});
const parts = {head: part('head'), rails: part('rails'), traffic: part('traffic'), traceHeading: el('header', {}), beside: part('beside'),
               happened: el('section', {className: 'happened'}), comparison: part('comparison'), difference: el('p', {}),
               columns: [0, 1].map(() => ({whole: el('section', {}), above: part(''), trace: part(''), below: part('')})), foot: el('details', {})};

/// If nothing changes, the elements stay in place, and keep their focus and scroll position.
function show(where, ...what) {
    const children = what.filter(one => one !== null);
    if (children.length !== where.children.length || children.some((child, i) => child !== where.children[i]))
        where.replaceChildren(...children);
}

const traceViews = []; // By side.

/// Shows the trace of one side in `where`, after the elements `before`.
function drawTrace(where, side, words, ...before) {
    const trace = traceOf(sides()[side]);
    if (trace && traceViews[side]?.trace !== trace) {
        traceViews[side]?.dispose();
        traceViews[side] = new TraceView(`trace${side}`, trace, words, index => selectRow(side, index));
    }
    show(where, ...trace ? [...before, traceViews[side].element] : []);
    if (trace)
        traceViews[side].show(eventsAt(shown.at, side), eventsAt(shown.reached, side), shown.row?.side === side ? shown.row.index : -1);
}

function aboutRecording(words) {
    return isOver() ? null : el('section', {className: 'about'}, el('h2', {}, words.recording), el('p', {}, words.aboutRecording));
}

/// Only the client's rows of the trace.
function drawCovered(texts, words) {
    show(parts.rails);
    show(parts.traffic);
    show(parts.beside, el('p', {className: 'cover'}, words.covered));
    show(parts.traceHeading, el('h2', {}, words.trace));
    parts.happened.hidden = false;
    drawTrace(parts.happened, 0, words, parts.traceHeading);
}

function drawRails(texts, words) {
    show(parts.rails, rail(texts, words, false), told().relay.length > 0 ? rail(texts, words, true) : null, sum(texts, words));
}

/// Traffic has a trace only for the selected request, and then its tables have only the rows of that request.
function drawRun(texts, words) {
    const {grids, requests} = evidence(), [hasTimeline, hasTables] = told().panels, request = selectedRequest();
    drawRails(texts, words);
    show(parts.traffic, grids ? trafficGrids(evidence(), shown.at, shown.at === last(), texts, words, request, selectRequest) : null);
    const [only, marked] = isTraffic() ? [request, -1] : [-1, request];
    const tables = hasTables ? tablesAt(shown.run, shown.at, only).map(one => table(one, words, one.name, marked)) : [];
    const [, after] = grids ? trafficAt(grids, shown.at).captions : []; // Of a pair, only the later run has rows.
    show(parts.beside, after ? el('h2', {className: 'later-run'}, texts[after[0]]) : null,
         storage(storageAt(evidence(), shown.at), texts, words), el('div', {className: 'tables'}, ...tables), aboutRecording(words));
    parts.happened.hidden = isTraffic() ? request < 0 : !hasTimeline && !shown.requests.has(shown.run);
    if (isTraffic())
        tables.forEach(scrollToNotableRow);
    show(parts.traceHeading, el('h2', {}, request < 0 ? words.trace : `${words.trace}: ${texts[requests[request].name]}`),
         only < 0 ? null : el('button', {type: 'button', id: 'allRequests', onclick: () => selectRequest(-1)}, words.allRequests));
    drawTrace(parts.happened, 0, words, parts.traceHeading);
}

/// The first duplicate, or else the newest row.
function scrollToNotableRow(box) {
    box.scrollTop = (box.querySelector('.twice') || box.querySelector('tbody tr:last-child')).offsetTop - box.clientHeight / 2;
}

/// Both runs on one clock. The controls and the question belong to the second.
function drawComparison(texts, words) {
    const [hasTimeline, hasTables] = told().panels;
    if (shown.reached === 0) {
        drawRails(texts, words);
        return show(parts.comparison);
    }
    parts.difference.textContent = texts[evidence().clock[shown.reached][2]];
    show(parts.comparison, parts.difference, ...parts.columns.map(column => column.whole));
    sides().forEach((own, side) => {
        const {whole, above, trace, below} = parts.columns[side], count = eventsAt(shown.at, side), [text, detail, tone] = own.result.headline;
        const tables = hasTables ? tablesAt(side === 0 ? runs[shown.run].compared : shown.run, count) : [];
        show(whole, above, trace, below);
        show(above, el('h2', {}, texts[own.headings[Number(isOver())]]),
             isOver() ? el('p', {className: `outcome ${tone}`}, el('b', {}, texts[text]), ` ${texts[detail]}`) : null);
        show(below, storage(storageAt(own, count), texts, words), el('div', {className: 'tables'}, ...tables.map(one => table(one, words, one.name + side))));
        trace.hidden = !hasTimeline;
        drawTrace(trace, side, words);
    });
}

/// The table and its legend. Cells without a class are headers.
function guarantees({rows, legend}, texts) {
    const cell = ([text, state], column) => el(state ? 'td' : 'th', state ? {className: state} : {scope: column > 0 ? 'col' : 'row'}, texts[text]);
    const table = el('table', {}, ...rows.map(row => el('tr', {}, ...row.map(cell))));
    return [el('div', {className: 'table guarantees', tabIndex: 0, role: 'group', 'aria-label': texts[told().title]}, table), el('p', {}, texts[legend])];
}

/// A tree of [tag, class, ...children], whose leaves are texts.
const elements = ([tag, className, ...children]) => el(tag, {className}, ...children.map(child => Array.isArray(child) ? elements(child) : child));

function draw() {
    const {texts, page: words} = spoken(), run = runs[shown.run];
    const focused = document.activeElement, {at, reached, said} = shown;
    const hadFocus = !isEmbedded || document.hasFocus();
    saveProgress(shown.run, shown.language, {at, reached, said, isOver: isOver()});
    document.documentElement.lang = shown.language;
    document.documentElement.dataset.theme = shown.isDark ? 'dark' : 'light';
    document.title = texts[told().name];
    const title = isOver() && texts[told().answerTitle] || texts[told().title];
    const caption = isOver() && texts[told().conclusion] || texts[told().caption];
    const settingsLine = !run.isText && (shown.reached === 0 || isAsking()) && texts[told().settings];
    Object.assign(document.documentElement.dataset, {started: shown.reached > 0, asking: isAsking(), over: isOver(), text: !!run.isText && !told().frames && !told().guarantees,
                                                     lecture: !areOnRail(), traffic: isTraffic()});
    heading.show(title, texts, words);
    show(parts.head, caption ? el('p', {className: 'words'}, caption) : null, settingsLine ? el('p', {className: 'settings'}, settingsLine) : null,
         run.isText ? null : headline(texts, words), ...told().guarantees ? guarantees(told().guarantees, texts) : [],
         told().frames ? elements(told().frames[shown.at]) : null);
    controls.show(texts, words);
    show(parts.foot, ...foot(words));
    if (!run.compared)
        show(parts.comparison);
    if (run.isText || run.compared) {
        [parts.traffic, parts.rails, parts.beside].forEach(one => show(one));
        show(parts.happened);
        parts.happened.hidden = true;
    }
    if (!run.isText)
        (isCovered() ? drawCovered : run.compared ? drawComparison : drawRun)(texts, words);
    if (shown.row === null) // A screen reader announces a selected row by itself.
        hear(run.isText && shown.at === 0 ? `${title}. ${caption}` : sentenceAtCursor(texts));
    if (hadFocus)
        restoreFocus(focused);
}

function sentenceAtCursor(texts) {
    const {ask, frames} = told();
    if (frames)
        return parts.head.querySelector('.narration').textContent;
    if (isAtQuestion())
        return `${texts[ask.text]} ${texts[ask.detail]}`;
    return shown.at === last() ? texts[result().headline[0]] : shown.at === answerPosition() ? texts[ask.answer] : textAtCursor();
}

/// A question takes the focus for its keys, but no choice does: Space or Enter would answer it.
function restoreFocus(previous) {
    if (isAtQuestion() && shown.row === null && !previous.closest('.chooser, .tools, footer, .cells'))
        return document.getElementById('asking').focus();
    const wanted = previous.closest('#asking') ? controls.next : document.getElementById(previous.id);
    if (wanted && wanted !== document.activeElement)
        wanted.focus({preventScroll: true});
}

/// Announces a sentence to screen readers. The live region must survive a redraw, or they would not announce it.
function hear(sentence) {
    const live = document.getElementById('live');
    if (live.textContent !== sentence)
        live.textContent = sentence;
}

document.addEventListener('keydown', event => {
    const isTyping = event.target.matches('input, select, .table, .cells button') || event.altKey || event.ctrlKey || event.metaKey;
    const by = {PageDown: 1, PageUp: -1, ArrowRight: 1, ArrowLeft: -1}[event.key];
    if (!by || isTyping && !event.key.startsWith('Page'))
        return;
    event.preventDefault();
    stepByKey(by, event.repeat);
});
window.addEventListener('hashchange', () => choose(runInAddress() ?? shown.run));
/// Print a run that has not been started in its final state. A lecture and traffic print their question until it is answered.
window.addEventListener('beforeprint', () => {
    const PAPER_WIDTH = 690; // Of A4 within its margins, in CSS pixels.
    const keepsQuestion = told().ask && shown.said === undefined && (isAuthored(runs[shown.run]) || isTraffic());
    const {reached, at} = shown;
    if (reached === 0 && !keepsQuestion)
        go(last());
    traceViews.forEach(view => view.fit(PAPER_WIDTH));
    window.addEventListener('afterprint', () => { shown.reached = reached; go(at); }, {once: true});
});
prefersDark.addEventListener('change', () => { shown.isDark = prefersDark.matches; draw(); });

/// A page of kill points starts with the most instructive one.
function firstRun() {
    const {runs: all} = spoken();
    if (!areOnRail())
        return 0;
    const bad = all.findIndex(run => /duplicate|lost|half|corrupt/.test(run.end.tone));
    return bad >= 0 ? bad : Math.max(0, all.findIndex(run => run.kill.gap === run.tellingGap));
}

// Remove the text version or, in a copy saved by a browser, the elements that this script created last time.
document.querySelectorAll('body > main, #live').forEach(element => element.remove());
const chooser = areOnRail() || runs.length < 2 ? null : el('div', {className: 'chooser'}, heading.count, heading.list);
const buttons = el('nav', {className: 'controls'}, controls.back, controls.play, controls.next, controls.slider, controls.now, controls.again);
document.body.prepend(el('main', {}, el('header', {}, heading.title, chooser, el('div', {className: 'tools'}, heading.language, heading.theme)),
                         parts.head, buttons, parts.rails, parts.traffic, parts.comparison,
                         el('div', {className: 'columns'}, parts.happened, parts.beside), el('footer', {}, parts.foot)),
                      el('div', {id: 'live', className: 'heard', 'aria-live': 'polite'}));
history.scrollRestoration = 'manual';
choose(runInAddress() ?? progress.run ?? firstRun());

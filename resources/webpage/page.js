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

// Restore the fields that a moment shares with the previous one (see app/export/webpage/pagedata.h).
for (const run of Object.values(languages).flatMap(language => language.runs).flatMap(one => one.compared ? [one, one.compared] : [one])) {
    const fields = [];
    run.moments = run.moments.map(changed => {
        const [event, headline, detail, why, whyTitle, tone] = Object.assign(fields, changed);
        return {event, headline, detail, why, whyTitle, tone};
    });
}

const prefersDark = window.matchMedia('(prefers-color-scheme: dark)');
const shown = {run: 0, at: 0, language: document.documentElement.lang, isDark: prefersDark.matches, timer: 0,
               seen: new Set(), said: new Map(), // By run: whether its end was viewed, and the reader's prediction.
               requests: new Map()}; // By run: the request that the reader selected.

const spoken = () => languages[shown.language];
const told = () => spoken().runs[shown.run];
const last = () => runs[shown.run].events.length;
const isAsking = () => told().ask !== undefined && told().ask.at === shown.at && !shown.said.has(shown.run);

const isAuthored = run => run.scenario || run.isText || run.name || run.options || run.compared;

/// The request that the reader or else the author selected, once it has been sent. Otherwise -1.
function selectedRequest() {
    const request = shown.requests.has(shown.run) ? shown.requests.get(shown.run) : told().request;
    return request >= 0 && states.runs[shown.run].requestOf.slice(0, shown.at).includes(request) ? request : -1;
}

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

function go(at = shown.at) {
    shown.at = at;
    if (shown.at === last())
        shown.seen.add(shown.run);
    draw();
}

/// Runs that differ by kill point are selected in the step diagram. Other runs follow one another like slides.
const hasMore = by => by > 0 ? shown.at < last() || !areOnRail() && shown.run + 1 < runs.length
    : shown.at > 0 || !areOnRail() && shown.run > 0;

/// Moves to the next or previous moment that has a different headline or a question. Traffic stops only at its key moments.
function step(by) {
    if (!hasMore(by))
        return;
    if (by > 0 ? shown.at === last() : shown.at === 0) {
        shown.run += by;
        return go(by > 0 ? 0 : last());
    }
    const {moments, ask, stops: keyMoments} = told();
    if (by > 0 && isAsking())
        shown.said.set(shown.run, null); // Moving on skips the question.
    const isNews = at => keyMoments ? keyMoments.includes(at) : moments[at].headline !== moments[at - 1].headline;
    const isStop = (_, at) => at === 0 || at === last() || isNews(at) || ask && ask.at === at;
    const stops = [...moments.keys()].filter(isStop);
    go(by > 0 ? stops.find(at => at > shown.at) : stops.reverse().find(at => at < shown.at));
}

function pause() {
    clearTimeout(shown.timer);
    shown.timer = 0;
}

function play() {
    pause();
    if (runs[shown.run].isText)
        return step(1);
    if (shown.at === last())
        shown.at = 0;
    const next = () => {
        step(1);
        const goesOn = shown.at < last() && !isAsking();
        shown.timer = goesOn ? setTimeout(next, 900 + 35 * spoken().texts[told().moments[shown.at].headline].length) : 0;
        draw();
    };
    next();
}

function choose(run) {
    pause();
    shown.run = run;
    go(0);
}

function seek(at) {
    pause();
    go(at);
}

function selectRequest(request) {
    shown.requests.set(shown.run, request);
    seek(shown.at);
    if (request >= 0)
        parts.happened.firstChild.scrollIntoView({block: 'nearest'});
}

function answer(place) {
    shown.said.set(shown.run, place);
    play();
}

// ---- rendering ----

function headline(texts, words) {
    const {headline: text, detail, tone} = told().moments[shown.at];
    const side = told().compared && shown.at > 0 ? 'B: ' : '';
    if (isAsking()) {
        const {ask} = told();
        const choices = ask.choices.map((choice, i) => el('button', {type: 'button', className: 'answer', onclick: () => answer(i)}, texts[choice]));
        const box = el('section', {className: 'headline ask', 'aria-labelledby': 'question'},
                       el('div', {}, el('p', {className: 'said', id: 'question'}, side + texts[ask.text]), el('p', {}, texts[ask.detail])),
                       el('div', {className: 'answers'}, ...choices,
                          el('button', {type: 'button', onclick: () => answer(null)}, words.goOn)));
        box.addEventListener('keydown', event => {
            if (/^\d$/.test(event.key) && Number(event.key) < choices.length)
                answer(Number(event.key));
        });
        return box;
    }
    const said = shown.said.get(shown.run);
    const isOver = shown.at === last();
    const beside = isOver && typeof said === 'number' ? texts[told().ask.said[said]] : '';
    const sign = isOver ? el('span', {className: 'sign'}, told().end.sign) : null;
    return el('section', {className: `headline ${tone}`}, sign,
              el('div', {}, el('p', {className: 'said'}, side + texts[text]), el('p', {}, beside + texts[detail])));
}

/// The summary of all kill points, or a button that reveals it until every run has been viewed.
function sum(texts, words) {
    const {every} = spoken();
    if (!every)
        return null;
    if (shown.seen.size < runs.length)
        return el('button', {type: 'button', id: 'every', onclick: () => { runs.forEach((_, i) => shown.seen.add(i)); draw(); }}, words.every);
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
        const run = others.get(at), {sign, word, id} = spoken().runs[run].end, isSeen = shown.seen.has(run);
        const name = `${isSeen ? sign : '?'} ${fill(isCut ? words.cutHere : words.killHere, texts[points[at]])}: ${isSeen ? texts[word] : words.unseen}`;
        return el('li', {className: 'gap'}, at === here ? el('small', {className: 'flag', 'aria-hidden': 'true'}, flag) : '',
                  el('button', {type: 'button', id: `${kind}${at}`, className: isSeen ? id : '', title: name, 'aria-label': name,
                                'aria-pressed': at === here, onclick: () => choose(run)}, isSeen ? sign : '?'));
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

function table({name, columns, rows}, words, id = name) {
    const heads = ['', ...columns, words.worker, words.try];
    const isIn = rows.map(row => !row.committed ? ['…', words.uncommitted, 'ghost'] : row.copies > 1
        ? [`×${row.copies}`, fill(words.times, row.copies), 'twice'] : row.isNew ? ['+', words.isNew, 'new'] : ['', '', '']);
    const lines = rows.map((row, i) => {
        const [sign, meaning, className] = isIn[i];
        const cells = [...row.cells.map((cell, at) => cell === null ? 'NULL' : columns[at] === 'sent_at' ? words.sent : String(cell)), ...row.worker < 0 ? ['', ''] : [row.worker + 1, row.tryNo]];
        return el('tr', {className}, el('td', {title: meaning}, sign, el('span', {className: 'heard'}, meaning)),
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
    now: el('p', {className: 'now'}),

    show(texts, words) {
        const now = runs[shown.run].isText ? ''
            : [fill(words.of, shown.at, last()), texts[told().moments[shown.at].event]].filter(Boolean).join(' · ');
        const names = {back: words.back, play: shown.timer ? words.pause : words.play, next: words.next, slider: words.moment};
        for (const [part, name] of Object.entries(names)) {
            this[part].setAttribute('aria-label', name);
            this[part].title = name;
        }
        this.play.textContent = shown.timer ? '❚❚' : '▶';
        this.back.disabled = !hasMore(-1);
        this.next.disabled = !hasMore(1);
        this.slider.max = last();
        this.slider.value = shown.at;
        this.slider.setAttribute('aria-valuetext', now);
        this.now.textContent = now;
    },
};

const areOnRail = () => !runs.some(isAuthored) && siblings().gap.size + siblings().relay.size >= runs.length;

function chooser(texts, words) {
    if (areOnRail() || runs.length < 2)
        return null;
    const options = runs.map((run, i) => el('option', {value: i, selected: i === shown.run}, `${i + 1}. ${texts[spoken().runs[i].name]}`));
    const select = el('select', {id: 'run', onchange: () => choose(Number(select.value))}, ...options);
    return el('label', {className: 'chooser'}, words.run + ' ', select);
}

function tools(words) {
    const next = Object.keys(languages).find(language => language !== shown.language);
    const language = el('button', {type: 'button', id: 'language', lang: next, onclick: () => { shown.language = next; draw(); }}, languages[next].page.language);
    const theme = el('button', {type: 'button', id: 'theme', onclick: () => { shown.isDark = !shown.isDark; draw(); }}, shown.isDark ? words.light : words.dark);
    return el('div', {className: 'tools'}, language, theme);
}

function foot(words) {
    const lines = [el('p', {}, words.again)];
    if (window.top === window) {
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
const parts = {head: part('head'), rails: part('rails'), happened: el('section', {className: 'happened'}), beside: part('beside'),
               traffic: part('traffic'), comparison: part('comparison'), foot: el('details', {})};
const show = (where, ...what) => where.replaceChildren(...what.filter(one => one !== null));
const drawn = {}; // The cached diagrams, with the key that identifies them.

function cachedDiagrams(build) {
    const key = [shown.run, shown.language, selectedRequest()].join();
    if (drawn.key !== key)
        Object.assign(drawn, {key, diagrams: build()});
    return drawn.diagrams;
}

const explanation = ({whyTitle, why}, texts, words) =>
    el('section', {className: 'why'}, el('h2', {}, words.why), el('h3', {}, texts[whyTitle]), ...why.map(i => el('p', {}, texts[i])));

function drawRails(texts, words) {
    show(parts.rails, rail(texts, words, false), told().relay.length > 0 ? rail(texts, words, true) : null, sum(texts, words));
}

/// Traffic has a diagram only for the selected request.
function drawRun(texts, words) {
    const {traffic, requests, moments, panels: [hasTimeline, hasTables]} = told(), request = selectedRequest();
    drawRails(texts, words);
    show(parts.traffic, traffic ? trafficGrids(told(), shown.at, texts, words, request, selectRequest) : null);
    const tables = hasTables ? tablesAt(shown.run, shown.at, request).map(one => table(one, words)) : [];
    const [, after] = traffic ? trafficAt(traffic, shown.at).captions : []; // Of a pair, only the later run has rows.
    show(parts.beside, after ? el('h2', {className: 'later-run'}, texts[after[0]]) : null,
         storage(storageAt(told(), shown.at), texts, words), el('div', {className: 'tables'}, ...tables),
         explanation(request >= 0 && shown.at === last() ? requests[request] : moments[shown.at], texts, words));
    parts.happened.hidden = request < 0 && (!hasTimeline || !!traffic);
    if (traffic)
        tables.forEach(scrollToNotableRow);
    if (parts.happened.hidden)
        return;
    const [view] = cachedDiagrams(() => {
        const built = diagram(shown.run, told(), texts, words, seek, request);
        const heading = request < 0 ? el('h2', {}, words.happened)
            : el('header', {}, el('h2', {}, `${words.happened}: ${texts[requests[request].name]}`),
                 el('button', {type: 'button', id: 'allRequests', onclick: () => selectRequest(-1)}, words.allRequests));
        show(parts.happened, heading, built.drawing);
        return [built];
    });
    view.show(shown.at);
}

/// The first duplicate, or else the newest row.
function scrollToNotableRow(box) {
    box.scrollTop = (box.querySelector('.twice') || box.querySelector('tbody tr:last-child')).offsetTop - box.clientHeight / 2;
}

/// Both runs on one clock. The controls and the question belong to the second.
function drawComparison(texts, words) {
    const {compared, panels: [hasTimeline, hasTables]} = told(), [otherAt, difference] = compared.clock[shown.at];
    const sides = [{number: runs[shown.run].compared, own: compared, at: otherAt, pick: at => seek(compared.clock.findIndex(([count]) => count >= at))},
                   {number: shown.run, own: told(), at: shown.at, pick: seek}];
    const views = cachedDiagrams(() => sides.map(({number, own, pick}) => diagram(number, own, texts, words, pick)));
    const column = ({number, own, at}, i) => {
        const moment = own.moments[at], tables = hasTables ? tablesAt(number, at).map(one => table(one, words, one.name + i)) : [];
        const evidence = at === 0 ? [] : [
            el('p', {className: `outcome ${moment.tone}`}, texts[moment.headline]), hasTimeline ? views[i].drawing : null,
            storage(storageAt(told().storage ? own : {}, at), texts, words), el('div', {className: 'tables'}, ...tables), explanation(moment, texts, words)];
        return el('section', {}, el('h2', {}, texts[compared.headings[i]]), ...evidence);
    };
    if (shown.at === 0)
        drawRails(texts, words);
    show(parts.comparison, ...shown.at > 0 ? [el('p', {}, texts[difference]), ...sides.map(column)] : []);
    views.forEach((view, i) => view.show(sides[i].at));
}

/// The table and its legend. Cells without a class are headers.
function guarantees({rows, legend}, texts) {
    const cell = ([text, state], column) => el(state ? 'td' : 'th', state ? {className: state} : {scope: column > 0 ? 'col' : 'row'}, texts[text]);
    const table = el('table', {}, ...rows.map(row => el('tr', {}, ...row.map(cell))));
    return [el('div', {className: 'table guarantees', tabIndex: 0, role: 'group', 'aria-label': texts[told().title]}, table), el('p', {}, texts[legend])];
}

function draw() {
    const {texts, page: words} = spoken(), run = runs[shown.run];
    const focus = document.activeElement.id;
    document.documentElement.lang = shown.language;
    document.documentElement.dataset.theme = shown.isDark ? 'dark' : 'light';
    document.title = texts[told().name];
    const title = shown.at === last() && texts[told().answerTitle] || texts[told().title];
    const caption = shown.at === last() && texts[told().conclusion] || texts[told().caption];
    const settingsLine = !run.isText && (shown.at === 0 || isAsking()) && texts[told().settings];
    Object.assign(document.documentElement.dataset, {started: shown.at > 0, text: !!run.isText, lecture: !areOnRail(), traffic: !!told().traffic});
    show(parts.head, el('header', {}, el('h1', {}, title), chooser(texts, words), tools(words)),
         caption ? el('p', {className: 'words'}, caption) : null, settingsLine ? el('p', {className: 'settings'}, settingsLine) : null,
         run.isText ? null : headline(texts, words), ...told().guarantees ? guarantees(told().guarantees, texts) : []);
    controls.show(texts, words);
    show(parts.foot, ...foot(words));
    if (!run.compared)
        show(parts.comparison);
    if (run.isText || run.compared) {
        [parts.traffic, parts.rails, parts.beside].forEach(one => show(one));
        parts.happened.hidden = true;
    }
    if (run.isText)
        return hear(`${texts[told().title]}. ${caption}`);
    (run.compared ? drawComparison : drawRun)(texts, words);
    hear(isAsking() ? `${texts[told().ask.text]} ${texts[told().ask.detail]}` : texts[told().moments[shown.at].headline]);
    const wanted = isAsking() ? document.querySelector('.answer') : focus && document.getElementById(focus);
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
    const isTyping = event.target.matches('input, select, .diagram, .table, .cells button') || event.altKey || event.ctrlKey || event.metaKey;
    const by = {PageDown: 1, PageUp: -1, ArrowRight: 1, ArrowLeft: -1}[event.key];
    if (!by || isTyping && !event.key.startsWith('Page'))
        return;
    event.preventDefault();
    pause();
    step(by);
});
/// Print a run that has not been started in its final state. A lecture and traffic print their question until it is answered.
window.addEventListener('beforeprint', () => {
    const keepsQuestion = told().ask && !shown.said.has(shown.run) && (isAuthored(runs[shown.run]) || told().traffic);
    if (shown.at > 0 || keepsQuestion)
        return;
    const {seen} = shown;
    shown.seen = new Set(seen);
    go(last());
    window.addEventListener('afterprint', () => { shown.seen = seen; go(0); }, {once: true});
});
prefersDark.addEventListener('change', () => { shown.isDark = prefersDark.matches; draw(); });

// Remove the text version or, in a copy saved by a browser, the elements that this script created last time.
document.querySelectorAll('body > main, #live').forEach(element => element.remove());
const buttons = el('nav', {className: 'controls'}, controls.back, controls.play, controls.next, controls.slider, controls.now);
document.body.prepend(el('main', {}, parts.head, buttons, parts.rails, parts.traffic, parts.comparison,
                         el('div', {className: 'columns'}, parts.happened, parts.beside), el('footer', {}, parts.foot)),
                      el('div', {id: 'live', className: 'heard', 'aria-live': 'polite'}));
if (areOnRail()) { // Start with the most instructive kill point.
    const {runs: all} = spoken();
    const bad = all.findIndex(run => /duplicate|lost|half|corrupt/.test(run.end.tone));
    shown.run = bad >= 0 ? bad : Math.max(0, all.findIndex(run => run.kill.gap === run.tellingGap));
}
draw();

// One cell for each request; in traffic, beside those of the earlier run. app/export/webpage/pagetraffic.h describes the data.

const HISTOGRAM_BINS = 60;

/// The cells, the legend and the captions after the first count events.
function trafficAt({frames}, count) {
    const past = frames.filter(([at]) => at <= count);
    const [, , legend, captions] = past[past.length - 1];
    return {cells: Object.assign([], ...past.map(([, changes]) => changes)), legend, captions};
}

/// When the attempts of each run were sent, on one scale.
function attemptHistograms({lastMs, end, runs: times}, words) {
    const binOf = ms => Math.floor(ms / lastMs * (HISTOGRAM_BINS - 1));
    const bins = times.map(kinds => Array.from({length: HISTOGRAM_BINS}, (_, bin) => kinds.map(all => all.filter(ms => binOf(ms) === bin).length)));
    const peak = Math.max(1, ...bins.flat().map(([first, retries]) => first + retries));
    const bar = count => {
        const element = el('i', {});
        element.style.height = `${100 * count / peak}%`;
        return element;
    };
    return times.map(([first, retries], run) => el('div', {className: 'histogram'},
        el('p', {}, el('span', {}, `■ ${fill(words.firstAttempts, first.length)}`), el('b', {}, `■ ${fill(words.retries, retries.length)}`)),
        el('div', {}, ...bins[run].map(counts => el('span', {}, ...counts.map(bar)))),
        el('p', {}, ...['0', words.overTime, end].map(text => el('span', {}, text)))));
}

/// The cells share one tab stop, and the arrow keys move between them.
function moveBetweenCells(event) {
    const next = {ArrowRight: event.target.nextElementSibling, ArrowLeft: event.target.previousElementSibling}[event.key];
    if (next && !event.altKey && !event.metaKey)
        next.focus();
}

/// A click on a cell calls select() with its request, or in traffic with -1 if it was selected.
function trafficGrids({grids, requests}, count, isAtEnd, texts, words, selected, select) {
    const {before, looks, note, times} = grids, {cells, legend, captions} = trafficAt(grids, count), isTraffic = captions.length > 0;
    const nameOf = code => texts[looks[code][2]];
    const cell = (code, tag = 'span', properties = {}) => el(tag, {className: looks[code][1], title: nameOf(code), ...properties}, looks[code][0]);
    const button = (code, request) => {
        const title = `${texts[requests[request].name]}: ${nameOf(code)}`;
        return cell(code, 'button', {type: 'button', id: `request${request}`, title, 'aria-label': title, 'aria-pressed': request === selected,
                                     tabIndex: request === (selected in cells ? selected : 0) ? 0 : -1, onkeydown: moveBetweenCells,
                                     onclick: () => select(isTraffic && request === selected ? -1 : request)});
    };
    const histograms = times && isAtEnd ? attemptHistograms(times, words) : [];
    const grid = (caption, i) => {
        const [title, faults, result, totals, tone] = caption.map(text => texts[text]), isBefore = i + 1 < captions.length;
        const score = isBefore || cells.length > 0 ? [el('b', {className: tone}, result), el('span', {}, totals)] : [];
        return el('div', {}, el('div', {}, el('h2', {}, title), el('p', {className: 'settings'}, faults)), el('p', {className: 'score'}, ...score),
                  el('div', {className: 'cells', role: isBefore ? 'img' : 'toolbar', 'aria-label': title},
                     ...isBefore ? [...before].map(code => cell(code)) : cells.map(button)), histograms[i] || null);
    };
    if (cells.length === 0 && before === undefined)
        return null;
    return el('section', {}, isTraffic ? el('div', {className: 'grids'}, ...captions.map(grid))
        : el('div', {className: 'cells', role: 'toolbar', 'aria-label': words.selectRequest}, ...cells.map(button)),
              el('p', {className: 'legend'}, ...[...texts[legend]].map(code => el('span', {}, cell(code), ` ${texts[looks[code][3]]}`)),
                 el('span', {}, texts[note]), cells.length > 0 && (selected < 0 || !isTraffic) ? el('b', {className: 'hint'}, before === undefined ? words.selectRequest : words.selectLaterRequest) : null));
}

// Paints the rows of a trace, which app/export/webpage/pagetrace.h describes. ui/views/trace paints the same rows in the app.

// The enums of app/trace/runtrace.h.
const LANE_KINDS = ['client', 'worker', 'relay', 'database', 'service'];
const ROW_KINDS = ['request', 'reply', 'step', 'note', 'kill', 'power-cut', 'state', 'group', 'others'];
const ARROWS = ['', 'delivered', 'sent', 'arriving', 'dropped'];
const CHANGES = ['stored', 'harmful', 'unchanged'];
const BARS = ['idle', 'working', 'in-transaction'];

// In units of the font size.
const CAPTION_ROOM = {least: 13, roomy: 21}, STORE_WIDTHS = {database: 10, service: 6.4};
const MIN_LANE_WIDTH = 2.2, MAX_LANE_SPREAD = 2.2, THIN_LANE_PITCH = 1.05, SHORT_TITLE_SCALE = 0.8;
const COLUMN_BAR_INSET = 0.9, COLUMN_BAR_PITCH = 0.8;

const storesData = lane => lane.kind in STORE_WIDTHS;
const isMessage = row => row.kind === 'request' || row.kind === 'reply';
const isProven = (row, position) => row.provenAt >= 0 && position >= row.provenAt;
const textOfRow = (row, position) => isProven(row, position) ? row.highlightedText : row.text;

function decodeTrace({lanes, columns, rows, differs}, texts) {
    let event = 0;
    return {
        lanes: lanes.map(([kind, title, shortTitle, column]) => ({kind: LANE_KINDS[kind], title: texts[title], shortTitle: texts[shortTitle], column})),
        columns: columns.map(title => texts[title]),
        rows: rows.map(([kind, distance, length, lane, target, arrow, changeKind, provenAt, bars, words, isSafeguard, column], index) => {
            const [actor, caption, detail, change, proof, text, highlightedText] = words.map(i => texts[i]);
            event += distance;
            return {kind: ROW_KINDS[kind], event, position: event + length, lane, target, arrow: ARROWS[arrow], changeKind: CHANGES[changeKind],
                    provenAt, isSafeguard, column, bars, actor, caption, detail, change, proof, text, highlightedText, differs: index === differs};
        }),
    };
}

/// Sets CSS variables. The page's policy forbids style attributes, but not this.
function styled(element, variables) {
    for (const [name, value] of Object.entries(variables))
        element.style.setProperty(`--${name}`, value);
    return element;
}

const laneX = lane => `var(--x${lane})`;
const shapeOn = (lane, className) => styled(el('i', {className}), {x: laneX(lane)});

/// Gives each lane its position. Without room for the captions between them, the lanes become thin.
function placeLanes(element, lanes, pixels) {
    const style = getComputedStyle(element), unit = parseFloat(style.fontSize), width = pixels / unit;
    const ruler = document.createElement('canvas').getContext('2d');
    ruler.font = `${style.fontSize} ${style.fontFamily}`;
    const widths = lanes.map(lane => Math.max(ruler.measureText(lane.title).width / unit + 0.6, STORE_WIDTHS[lane.kind] || MIN_LANE_WIDTH));
    const total = (first, end) => widths.slice(first, end).reduce((sum, one) => sum + one, 0);
    const isThin = width < total(0) + CAPTION_ROOM.least, actors = lanes.filter(lane => !storesData(lane)).length;
    const spread = Math.min(Math.max(0, (width - total(0) - CAPTION_ROOM.roomy) / actors), MAX_LANE_SPREAD);
    const thin = lanes.map(lane => Math.max(THIN_LANE_PITCH, SHORT_TITLE_SCALE * ruler.measureText(lane.shortTitle).width / unit + 0.25));
    const thinUpTo = end => thin.slice(0, end).reduce((sum, one) => sum + one, 0), squeeze = Math.min(1, 0.45 * width / thinUpTo());
    element.classList.toggle('thin', isThin);
    element.classList.toggle('names-actors', isThin && actors > 2);
    lanes.forEach((lane, i) => {
        const fromRight = total(i) - widths[i] / 2;
        const x = isThin ? `${0.4 + (thinUpTo(i) + thin[i] / 2) * squeeze}em` : storesData(lane) ? `calc(100% - ${fromRight}em)`
            : `${0.3 + total(0, i) + widths[i] / 2 + i * spread}em`;
        styled(element, {[`x${i}`]: x, [`right${i}`]: `${fromRight}em`, [`width${i}`]: `${widths[i] - 0.5}em`});
    });
    styled(element, {'last-x': laneX(lanes.length - 1), 'title-scale': SHORT_TITLE_SCALE * squeeze});
    element.querySelectorAll('.lane').forEach((title, i) => { title.textContent = isThin ? lanes[i].shortTitle : lanes[i].title; });
}

/// Gives each column of a race its position. A column begins with the bars of its workers.
function placeColumns(element, {lanes, columns}) {
    columns.forEach((_, column) => {
        const left = `${100 * column / columns.length}%`, barX = bar => `calc(${left} + ${COLUMN_BAR_INSET + bar * COLUMN_BAR_PITCH}em)`;
        let bars = 0;
        lanes.forEach((lane, i) => {
            if (lane.column === column)
                styled(element, {[`x${i}`]: barX(lane.kind === 'client' ? 0 : bars++)});
        });
        styled(element, {[`left${column}`]: left, [`last-bar${column}`]: barX(Math.max(0, bars - 1))});
    });
    styled(element, {'column-width': `${100 / columns.length}%`, 'first-bar': `${COLUMN_BAR_INSET}em`});
}

const inColumn = (element, column) => styled(element, {'cell-left': `var(--left${column})`, 'last-bar': `var(--last-bar${column})`});

function barShapes([lane, above, below]) {
    const turn = below < above ? ' ends' : below > above ? ' starts' : '';
    return [[above, 'above'], [below, 'below']].filter(([state]) => state > 0)
        .map(([state, half]) => shapeOn(lane, `bar ${half} ${BARS[state]}${turn}`));
}

function markerShapes(row) {
    if (['state', 'power-cut'].includes(row.kind) || (isMessage(row) && row.arrow))
        return [];
    const isInTransaction = row.bars.some(([lane, ...halves]) => lane === row.lane && BARS[Math.max(...halves)] === 'in-transaction');
    return [shapeOn(row.lane, isInTransaction ? 'marker inside' : 'marker')];
}

/// The cell, dividers, bars, arrow and marker of a row in a race.
function shapesInColumns(row, {lanes, columns}) {
    const fill = el('i', {className: 'row-fill'});
    if (row.column < 0)
        return ['kill', 'others'].includes(row.kind) ? [fill, el('i', {className: 'marker'})] : [fill];
    const dividers = columns.map((_, column) => inColumn(el('i', {className: 'divider'}), column)).slice(1);
    const bars = row.bars.filter(([lane]) => lanes[lane].column >= 0).flatMap(barShapes);
    const direction = row.kind === 'request' ? 'rightwards' : 'leftwards';
    const arrows = isMessage(row) && row.arrow ? [el('i', {className: `pointer link ${row.arrow} ${direction}`})] : [];
    return [fill, ...dividers, ...bars, ...markerShapes(row), ...arrows];
}

/// The lines, bars, arrow and marker of a row between lanes.
function shapesOnLanes(row, lanes) {
    const shapes = lanes.flatMap((lane, i) => lane.kind === 'client' || storesData(lane) ? [shapeOn(i, 'line')] : []);
    shapes.push(...row.bars.flatMap(barShapes));
    if (row.arrow && row.target >= 0) {
        const arrow = el('i', {className: `arrow ${row.arrow} ${row.target < row.lane ? 'leftwards' : 'rightwards'}`});
        shapes.push(styled(arrow, {from: laneX(Math.min(row.lane, row.target)), to: laneX(Math.max(row.lane, row.target))}));
    }
    return [...shapes, ...markerShapes(row)];
}

function rowElement(row, trace, words) {
    const {lanes} = trace, isRace = trace.columns.length > 0;
    const span = (className, text) => text ? el('span', {className, 'aria-hidden': 'true'}, text) : null;
    const beside = isMessage(row) ? Math.max(row.lane, row.target) : storesData(lanes[row.lane]) ? Math.min(1, lanes.length - 1) : row.lane;
    const hasLink = !isRace && !isMessage(row) && row.arrow && row.target >= 0; // Between wide lanes, this arrow follows the text.
    const element = el('li', {className: `row is-${row.kind}${row.change ? ` ${row.changeKind}` : ''}`, role: 'option'},
        el('span', {className: 'heard'}), ...isRace ? shapesInColumns(row, trace) : shapesOnLanes(row, lanes),
        el('span', {className: 'texts'}, span('actor', row.actor), span('label', row.caption), span('detail', row.detail),
           span('proof', row.proof), span('difference', row.differs && words.firstDifference)),
        hasLink ? el('i', {className: `link rightwards ${row.arrow}`}) : null, span('change', row.change));
    element.classList.toggle('differs', row.differs);
    element.classList.toggle('across', isRace && row.column < 0);
    if (isRace)
        return row.column < 0 ? element : inColumn(element, row.column);
    return styled(element, {x: laneX(beside), ...row.target < 0 ? {} : {right: `var(--right${row.target})`, width: `var(--width${row.target})`}});
}

/// A list box in which the selected row is the cursor. Selecting a row calls onSelect(index); the index after the last row asks
/// for the next one.
class TraceView {
    constructor(id, trace, words, onSelect) {
        Object.assign(this, {trace, words, onSelect, cursor: null, items: []});
        this.isRace = trace.columns.length > 0;
        const titles = this.isRace ? trace.columns.map((title, i) => inColumn(el('span', {className: 'column-title'}, title), i))
            : trace.lanes.map((lane, i) => styled(el('span', {className: 'lane', title: lane.title}, lane.title), {x: laneX(i)}));
        this.header = el('div', {className: 'lanes', 'aria-hidden': 'true'}, ...titles);
        this.list = el('ol', {id, tabIndex: 0, role: 'listbox', 'aria-label': words.trace, onkeydown: event => this.handleKey(event),
                              onscroll: () => this.countHiddenRows()});
        this.more = el('p', {className: 'more', 'aria-hidden': 'true'});
        this.element = el('div', {className: this.isRace ? 'trace race' : 'trace'}, this.header, this.list, this.more);
        if (this.isRace)
            placeColumns(this.element, trace);
        this.observer = new ResizeObserver(() => requestAnimationFrame(() => this.fit()));
        this.observer.observe(this.list);
    }

    dispose() {
        this.observer.disconnect();
    }

    fit(width = this.list.clientWidth || this.element.clientWidth) {
        if (width === 0)
            return;
        if (!this.isRace)
            placeLanes(this.element, this.trace.lanes, width);
        styled(this.header, {'list-width': `${width}px`}); // The list may have a scroll bar.
        this.countHiddenRows();
    }

    /// Shows the rows before the position `reached`, and makes those after the cursor faint. Several rows can share a position, and
    /// `selected` tells them apart. Call it once the element is in the document.
    show(position, reached, selected = -1) {
        const {rows} = this.trace, isFirst = this.cursor === null, countBefore = end => rows.filter(row => row.event < end).length;
        const count = countBefore(reached), cursor = selected >= 0 ? selected : countBefore(position) - 1;
        this.items.splice(count).forEach(item => item.remove());
        for (let i = this.items.length; i < count; ++i) {
            this.items.push(Object.assign(rowElement(rows[i], this.trace, this.words), {id: `${this.list.id}-${i}`, onclick: () => this.onSelect(i)}));
            this.list.append(this.items[i]);
        }
        this.items.forEach((item, i) => {
            item.classList.toggle('later', i > cursor);
            item.classList.toggle(rows[i].isSafeguard ? 'safeguard' : 'highlighted', isProven(rows[i], reached));
            item.setAttribute('aria-selected', i === cursor);
            item.firstChild.textContent = textOfRow(rows[i], reached) + (rows[i].differs ? ` (${this.words.firstDifference})` : '');
        });
        this.list.hidden = count === 0;
        if (cursor >= 0)
            this.list.setAttribute('aria-activedescendant', this.items[cursor].id);
        else
            this.list.removeAttribute('aria-activedescendant');
        const hasMoved = cursor !== this.cursor;
        this.cursor = cursor;
        this.fit();
        const firstProof = isFirst && cursor === rows.length - 1 && this.list.querySelector('.highlighted');
        if (hasMoved && count > 0)
            this.scrollTo(firstProof || this.items[Math.max(0, cursor)], !!firstProof);
    }

    scrollTo({offsetTop, offsetHeight}, isToTop) {
        const {list} = this;
        list.scrollTop = isToTop ? offsetTop : Math.min(Math.max(list.scrollTop, offsetTop + offsetHeight - list.clientHeight), offsetTop);
        this.countHiddenRows();
    }

    countHiddenRows() {
        const {scrollTop, clientHeight} = this.list, middles = this.items.map(item => item.offsetTop + item.offsetHeight / 2);
        const counts = [[this.words.rowsAbove, middles.filter(y => y < scrollTop).length],
                        [this.words.rowsBelow, middles.filter(y => y > scrollTop + clientHeight).length]];
        this.more.textContent = counts.filter(([, count]) => count > 0).map(([text, count]) => fill(text, count)).join(' · ');
    }

    handleKey(event) {
        const row = {ArrowUp: Math.max(0, this.cursor - 1), ArrowDown: this.cursor + 1, Home: 0, End: this.items.length - 1}[event.key];
        if (row === undefined || event.altKey || event.ctrlKey || event.metaKey)
            return;
        event.preventDefault();
        this.onSelect(row);
        this.items[this.cursor].scrollIntoView({block: 'nearest'});
    }
}

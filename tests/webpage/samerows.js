// node samerows.js PAGE EXPECTED: the page paints the rows of buildTrace() and nothing else, in each language and at each width.
// EXPECTED has, for each language and step, {atQuestion, atEnd}: the trace at its question, and that of each cell at the end.
'use strict';
const assert = require('node:assert');
const {readFileSync} = require('node:fs');
const {Page} = require('./browser');

/* global document, getComputedStyle */

/// Runs in the page. It finds lanes, columns, arrows and bars by their places on the screen.
function readPaintedTrace() {
    const trace = document.querySelector('.trace'), box = element => element.getBoundingClientRect();
    if (!trace)
        return null;
    const visible = (parent, selector) => [...parent.querySelectorAll(selector)].filter(one => one.checkVisibility());
    const middle = element => (box(element).left + box(element).right) / 2;
    const isRace = trace.matches('.race'), titles = visible(trace, '.lane, .column-title'), list = trace.querySelector('ol');
    const probe = list.appendChild(document.createElement('i'));
    const places = titles.map((_, lane) => {
        Object.assign(probe.style, {position: 'absolute', left: `var(--${isRace ? 'left' : 'x'}${lane})`});
        return box(probe).left;
    });
    probe.remove();
    // In a race, it is the column.
    const laneAt = x => isRace ? places.findLastIndex(left => left <= x) : places.findIndex(place => Math.abs(place - x) < 4);
    const faults = [];
    if (places.some((x, lane) => lane > 0 && x <= places[lane - 1]))
        faults.push('the lanes are not in order');
    if (list.checkVisibility() && titles.some((title, lane) => laneAt(middle(title)) !== lane))
        faults.push('a title is not above its lane');
    const rows = visible(trace, '.row').map((row, index) => {
        const textOf = selector => visible(row, selector).map(one => one.textContent).join();
        const texts = visible(row, '.texts > span, .change'), [change] = visible(row, '.change');
        const cell = row.querySelector('.row-fill') ?? row, isAcross = box(cell).width > box(row).width - 1;
        for (const text of texts) {
            const {left, right, top, bottom} = box(text), outer = box(cell);
            if (left < outer.left || right > outer.right + 1 || top < outer.top || bottom > outer.bottom + 1 || text.scrollWidth > text.clientWidth + 1)
                faults.push(`row ${index} cuts "${text.textContent}"`);
            if (change && text !== change && right > box(change).left + 1 && bottom > box(change).top + 2)
                faults.push(`the box of row ${index} covers "${text.textContent}"`);
        }
        const [arrow] = visible(row, '.arrow.delivered'), [marker] = visible(row, '.marker');
        const ends = arrow && row.matches('.is-request, .is-reply') ? [laneAt(box(arrow).left), laneAt(box(arrow).right)] : [];
        const barsOf = half => visible(row, `.bar.${half}`).map(bar => [laneAt(middle(bar)), box(bar).width > 7 ? 'thick' : 'thin']);
        return {text: textOf('.heard'), caption: textOf('.label'), detail: textOf('.detail'), change: textOf('.change'),
                proof: textOf('.proof'), isHighlighted: getComputedStyle(cell).boxShadow !== 'none',
                isLost: visible(row, '.dropped').length > 0, message: arrow?.matches('.leftwards') ? ends.reverse() : ends,
                column: isAcross ? -1 : laneAt(middle(cell)),
                step: row.matches('.is-step, .is-kill') && !(isRace && isAcross) ? laneAt(middle(marker)) : -1, above: barsOf('above'), below: barsOf('below')};
    });
    if (document.documentElement.scrollWidth > document.documentElement.clientWidth)
        faults.push('the page scrolls sideways');
    return {lanes: titles.map(title => title.title || title.textContent), rows, faults};
}

async function checkKeyboard(page, {rows}, where) {
    const cursor = () => page.run(`document.querySelector('.row[aria-selected=true]').id`);
    const count = selector => page.run(`document.querySelectorAll('${selector}').length`);
    const verdict = () => page.run(`document.querySelector('.headline').textContent`);
    const atEnd = await verdict();
    await page.click('.row');
    assert.strictEqual(await count('#jobs tbody .none'), 1, where);
    for (const [key, row] of [['ArrowDown', 1], ['ArrowDown', 2], ['ArrowUp', 1], ['End', rows.length - 1], ['Home', 0], ['ArrowUp', 0]]) {
        await page.press(key);
        assert.strictEqual(await cursor(), `trace0-${row}`, where);
        assert.strictEqual(await page.run(`document.activeElement.getAttribute('aria-activedescendant')`), `trace0-${row}`, where);
        assert.deepStrictEqual([await count('.row'), await count('.row.later')], [rows.length, rows.length - 1 - row], where);
        assert.strictEqual(await verdict(), atEnd, where);
    }
    assert.strictEqual(await count('.row.highlighted'), rows.filter(row => row.isHighlighted).length, `${where}: rewinding keeps the proof`);
}

async function checkStep(page, {atQuestion, atEnd}, where) {
    const painted = () => page.run(`(${readPaintedTrace})()`);
    if (atQuestion) {
        await page.run('go(told().ask.at)');
        assert.deepStrictEqual(await painted(), {...atQuestion, faults: []}, `${where}, at the question`);
        assert(await page.run(`isAsking() && Number(document.getElementById('slider').max) === shown.at`), where);
    }
    await page.run('go(last())');
    for (const [request, trace] of atEnd.entries()) {
        if (atEnd.length > 1)
            await page.click(`#request${request}`);
        assert.deepStrictEqual(await painted(), {...trace, faults: []}, `${where}, request ${request}`);
    }
}

async function main() {
    const expected = JSON.parse(readFileSync(process.argv[3], 'utf8')), page = await Page.open(process.argv[2]);
    try {
        for (const width of [1400, 340]) {
            await page.resize(width, 800);
            for (const [language, steps] of Object.entries(expected)) {
                for (const [run, step] of steps.entries()) {
                    const where = `${width} px, ${language}, step ${run + 1}`;
                    await page.run(`shown.language = '${language}'`);
                    await page.openAfresh(run);
                    await checkStep(page, step, where);
                    if (run === 0) {
                        assert.strictEqual(await page.run(`document.querySelector('.trace').matches('.thin')`), width < 500, where);
                        await checkKeyboard(page, step.atEnd[0], where);
                    }
                }
            }
        }
        assert.deepStrictEqual(page.complaints, []);
    } finally {
        await page.close();
    }
}

main().catch(error => { console.error(error); process.exitCode = 1; });

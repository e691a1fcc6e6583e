// node evidence.js PAGE BEFORE AFTER: the steps of PAGE are a pair of traffic runs, the earlier run with a duplicated request
// selected, and a comparison of two designs. BEFORE and AFTER are the signs of the core's cells, separated by commas.
'use strict';
const assert = require('node:assert');
const {Page} = require('./browser');

const [file, before, after] = process.argv.slice(2);
const textsOf = (page, selector) => page.run(`[...document.querySelectorAll('${selector}')]
    .filter(one => one.checkVisibility()).map(one => one.innerText)`);
const countOf = async (page, selector) => (await textsOf(page, selector)).length;
const signsOf = async page => (await textsOf(page, '.cells > *')).join();

async function checkPair(page) {
    await page.run(`dispatchEvent(new Event('beforeprint'))`);
    assert.strictEqual(await signsOf(page), before); // Neither the screen nor the paper answers the question.
    assert.strictEqual(await countOf(page, '.score b'), 1);
    await page.press('PageDown');
    assert.match((await textsOf(page, '.score b'))[1], /so far/);
    assert(await countOf(page, 'button.cell-neutral') > 0);
    await page.press('PageDown');
    assert.strictEqual(await signsOf(page), `${before},${after}`);
    assert.deepStrictEqual(await textsOf(page, '.score b'), ['3 duplicated', '0 duplicated, 0 lost']);
    assert.strictEqual(await countOf(page, '.trace'), 0);

    await page.click('#request0');
    await page.press('ArrowRight');
    await page.press('Enter', '\r');
    assert.match((await textsOf(page, '.happened h2'))[0], /order-2/);
    assert.strictEqual(await countOf(page, '#jobs tbody tr'), 1);
    await page.click('#allRequests');
    assert.strictEqual(await countOf(page, '#jobs tbody tr'), 30);
}

async function checkSelectedRequest(page) {
    await page.press('PageDown');
    assert.strictEqual(await countOf(page, '.trace, .cells, .twice'), 0);
    await page.press('PageDown');
    await page.press('PageDown');
    assert.deepStrictEqual(await textsOf(page, '.cells [aria-pressed=true]'), ['2']);
    assert.strictEqual(await countOf(page, '.lane'), 3); // Its client, a worker and the database.
    assert.strictEqual(await countOf(page, '.is-kill'), 1);
    assert.deepStrictEqual(await textsOf(page, '.stored .change'), ['1 job, 0 records']);
    assert.deepStrictEqual(await textsOf(page, '.harmful .change'), ['2 jobs, 0 records', '2 jobs, 1 record']);
    assert.strictEqual(await countOf(page, '#jobs tbody tr'), 2);
}

async function checkComparison(page) {
    await page.press('PageDown');
    assert.strictEqual(await countOf(page, '.row, .once, .duplicate'), 0);
    for (let i = 0; i < 60 && await countOf(page, '#next:enabled'); ++i) {
        assert.doesNotMatch((await textsOf(page, '.comparison > section h2')).join(), /duplicate/);
        await page.press('PageDown');
    }
    assert.strictEqual(await countOf(page, '.trace'), 2);
    assert.strictEqual(await countOf(page, '.difference'), 2);
    assert.deepStrictEqual([await countOf(page, '#jobs0 tbody tr'), await countOf(page, '#jobs1 tbody tr')], [2, 1]);
    assert.match((await textsOf(page, '.comparison > p'))[0], /First difference/);
    await page.click('#trace0-0'); // It rewinds both runs.
    assert.strictEqual(await countOf(page, '.row:not(.later)'), 2);
    assert.strictEqual(await countOf(page, '#jobs0 .none, #jobs1 .none'), 2);
}

async function checkWithoutScripts(page) {
    await page.send('Emulation.setScriptExecutionDisabled', {value: true});
    const loaded = page.next('Page.loadEventFired');
    await page.send('Page.reload');
    await loaded;
    assert.strictEqual(await countOf(page, '.cells, li'), 0);
    await page.click('summary');
    assert.strictEqual(await signsOf(page), `${before},${after}`);
    await page.click('details:last-of-type summary');
    assert.strictEqual(await countOf(page, 'ol'), 2);
}

async function main() {
    const page = await Page.open(file, {width: 390, height: 844, mobile: true});
    try {
        for (const check of [checkPair, checkSelectedRequest, checkComparison, checkWithoutScripts]) {
            await check(page);
            assert.strictEqual(await page.run('document.documentElement.scrollWidth'), 390, check.name);
        }
        assert.deepStrictEqual(page.complaints, []);
    } finally {
        await page.close();
    }
}

main().catch(error => { console.error(error); process.exitCode = 1; });

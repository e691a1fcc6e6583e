// node evidence.js PAGE BEFORE AFTER: the steps of PAGE are a pair of traffic runs, the earlier run with a duplicated request
// selected, and a comparison of two designs. BEFORE and AFTER are the signs of the core's cells, separated by commas.
'use strict';
const assert = require('node:assert');
const {readFileSync} = require('node:fs');
const {PHONE, host, runChecks} = require('./browser');

const [file, before, after] = process.argv.slice(2);
const signsOf = async page => (await page.textsOf('.cells > *')).join();
const skipQuestion = async page => { // The first press only selects "Skip".
    await page.press('PageDown');
    await page.press('PageDown');
};

async function checkPair(page) {
    await page.run(`dispatchEvent(new Event('beforeprint'))`);
    assert.strictEqual(await signsOf(page), before); // Neither the screen nor the paper answers the question.
    assert.strictEqual(await page.countOf('.score b'), 1);
    await skipQuestion(page);
    assert.match((await page.textsOf('.score b'))[1], /so far/);
    assert(await page.countOf('button.cell-neutral') > 0);
    await page.press('PageDown');
    assert.strictEqual(await signsOf(page), `${before},${after}`);
    assert.deepStrictEqual(await page.textsOf('.score b'), ['3 duplicated', '0 duplicated, 0 lost']);
    assert.strictEqual(await page.countOf('.trace'), 0);

    await page.run(`document.getElementById('request0').focus()`);
    await page.press('ArrowRight');
    await page.press('Enter');
    assert.match((await page.textsOf('.happened h2'))[0], /order-2/);
    assert.strictEqual(await page.countOf('#jobs tbody tr'), 1);
    await page.click('#allRequests');
    assert.strictEqual(await page.countOf('#jobs tbody tr'), 30);
}

async function checkSelectedRequest(page) {
    await page.press('PageDown');
    assert.strictEqual(await page.countOf('.trace, .cells, .twice'), 0);
    await page.advanceTo('.marked');
    assert.deepStrictEqual(await page.textsOf('.cells [aria-pressed=true]'), ['2']);
    assert.strictEqual(await page.countOf('.lane'), 3); // Its client, a worker and the database.
    assert.strictEqual(await page.countOf('.is-kill'), 1);
    assert.deepStrictEqual(await page.textsOf('.stored .change'), ['1 job, 0 records']);
    assert.deepStrictEqual(await page.textsOf('.harmful .change'), ['2 jobs, 0 records', '2 jobs, 1 record']);
    assert.strictEqual(await page.countOf('#jobs tbody tr'), 2);
}

async function checkComparison(page) {
    await page.press('PageDown');
    assert.strictEqual(await page.countOf('.row, .once, .duplicate'), 0);
    for (let i = 0; i < 60 && await page.countOf('.outcome') === 0; ++i) {
        assert.doesNotMatch((await page.textsOf('.comparison > section h2')).join(), /duplicate/);
        await page.press('PageDown');
    }
    assert.strictEqual(await page.countOf('.trace'), 2);
    assert.strictEqual(await page.countOf('.difference'), 2);
    assert.deepStrictEqual([await page.countOf('#jobs0 tbody tr'), await page.countOf('#jobs1 tbody tr')], [2, 1]);
    assert.match((await page.textsOf('.comparison > p'))[0], /First difference/);
    await page.click('#trace0-0'); // It rewinds both runs.
    assert.strictEqual(await page.countOf('.row:not(.later)'), 2);
    assert.strictEqual(await page.countOf('#jobs0 .none, #jobs1 .none'), 2);
}

async function checkWithoutScripts(page) {
    await page.visit(await host(() => readFileSync(file), '/', {'Content-Security-Policy': "script-src 'none'"}));
    page.complaints = page.complaints.filter(text => !/Content Security Policy/.test(text));
    assert.strictEqual(await page.countOf('.cells, li'), 0);
    await page.click('summary');
    assert.strictEqual(await signsOf(page), `${before},${after}`);
    await page.click('details:last-of-type summary');
    assert.strictEqual(await page.countOf('ol'), 2);
}

const fitting = check => async page => {
    await check(page);
    assert.strictEqual(await page.run('document.documentElement.scrollWidth'), await page.run('document.documentElement.clientWidth'));
};

runChecks(file, PHONE, Object.fromEntries([checkPair, checkSelectedRequest, checkComparison, checkWithoutScripts].map(one => [one.name, fitting(one)])));

// node questions.js CHAPTER: a reader who only presses Page Down gets a fair question, and then its answer.
'use strict';
const assert = require('node:assert');
const {Page} = require('./browser');

const STEP_COUNT = 31;
/// By step: the (jobs, records) that a kill before COMMIT, after COMMIT, and after committing only the job leaves.
const ROWS_AFTER_CRASH = {5: [0, 0], 6: [1, 1], 7: [1, 0]};

const textsOf = (page, selector) => page.run(`[...document.querySelectorAll('${selector}')].map(one => one.textContent)`);
const countOf = async (page, selector) => (await textsOf(page, selector)).length;

async function advanceTo(page, selector) {
    for (let i = 0; i < 60 && await countOf(page, selector) === 0; ++i)
        await page.press('PageDown');
}

async function checkRowsAfterCrash(page, step, [jobs, records]) {
    const answer = `(${jobs}, ${records})`;
    await page.run(`choose(${step - 1})`);
    await advanceTo(page, '.answer');
    assert.deepStrictEqual(await textsOf(page, '.chooser span'), [`${step} of ${STEP_COUNT}`]);
    assert(await page.run(`[...document.querySelectorAll('.row, .table')].every(one => !one.checkVisibility())`), `step ${step}`);
    await advanceTo(page, '.marked');
    assert.match((await textsOf(page, '.said')).join(), new RegExp(`^The crash leaves ${jobs} jobs? and ${records} record`));
    assert.deepStrictEqual([await countOf(page, '#jobs td:first-child:not(.none, thead td)'),
                            await countOf(page, '#requests td:first-child:not(.none, thead td)')], [jobs, records]);
    await advanceTo(page, '.headline .sign');
    assert.deepStrictEqual(await textsOf(page, '.marked p, .marked .correct'),
                           ['(jobs, records) right after the crash:', `✓ ${answer} (correct)`]);
}

async function checkWrongPrediction(page) {
    await page.run('shown.said.clear(); choose(4)');
    await advanceTo(page, '.answer');
    assert.deepStrictEqual(await textsOf(page, '.answer kbd'), ['1', '2', '3', '4', '5']);
    await page.press('4');
    await advanceTo(page, '.marked');
    assert.match((await textsOf(page, '.wrong')).join(), /^✕ \(1, 1\)/);
}

async function checkEveryQuestion(page) {
    await page.run('shown.said.clear()');
    for (let step = 1; step <= STEP_COUNT; ++step) {
        if (!await page.run(`choose(${step - 1}); 'ask' in told()`))
            continue;
        await page.run('go(told().ask.at)');
        assert.strictEqual(await countOf(page, '.marked, .highlighted, .headline .sign'), 0, `step ${step}`);
        await page.run('go(last())');
        assert.strictEqual(await countOf(page, '.marked .correct'), 1, `step ${step}`);
    }
}

async function main() {
    const page = await Page.open(process.argv[2]);
    try {
        await page.run(`shown.language = 'en'`);
        for (const [step, rows] of Object.entries(ROWS_AFTER_CRASH))
            await checkRowsAfterCrash(page, step, rows);
        await checkWrongPrediction(page);
        await checkEveryQuestion(page);
        assert.deepStrictEqual(page.complaints, []);
    } finally {
        await page.close();
    }
}

main().catch(error => { console.error(error); process.exitCode = 1; });

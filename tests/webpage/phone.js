// node phone.js LECTURE: on a phone and on a laptop, each question is in view with its kill point, and each result with its evidence.
'use strict';
const assert = require('node:assert');
const {Page, PHONE} = require('./browser');

const isInView = selector => `[...document.querySelectorAll('${selector}')].every(element => {
    const box = element.getBoundingClientRect();
    return box.top >= 0 && box.bottom <= document.querySelector('.controls').offsetTop && box.right <= innerWidth;
})`;

async function checkLecture(file, screen, evidence) {
    const page = await Page.open(file, screen);
    try {
        const count = await page.run('runs.length');
        let storageRuns = 0, grids = 0;
        for (const language of ['en', 'ko']) {
            for (let run = 0; run < count; ++run) {
                const where = `${screen.width} px, ${language}, step ${run + 1}`;
                await page.run(`shown.language = '${language}'`);
                await page.openAfresh(run);
                if (await page.run(`runs[${run}].isText`)) {
                    assert(await page.run(`document.querySelector('.words').textContent.length > 20`), where);
                    continue;
                }
                await page.run('go(told().ask.at)');
                assert(await page.run('isAsking()'), where);
                const isAtStart = await page.run('shown.at === 0');
                assert(await page.run(isInView(`.words, .head .settings, .answer${isAtStart ? ', .flag' : ''}`)), where);
                const caption = await page.run(`document.querySelector('.words').textContent`);
                await page.run('go(last())');
                assert.notStrictEqual(await page.run(`document.querySelector('.words').textContent`), caption, where);
                const isTraffic = await page.run(`document.querySelectorAll('.table tr').length > 25`);
                assert(await page.run(isInView(isTraffic ? '.words, .headline, .cells, .legend' : evidence)), where);
                grids += await page.run(`[...document.querySelectorAll('.cells')].filter(grid => grid.offsetHeight > 0).length`);
                storageRuns += await page.run(`document.querySelectorAll('.layer').length === 3`);
            }
        }
        assert.strictEqual(storageRuns, 2 * 5);
        assert.strictEqual(grids, 2 * 3); // The fault, and then the fault beside its fix.
        assert.deepStrictEqual(page.complaints, []);
    } finally {
        await page.close();
    }
}

async function main() {
    await checkLecture(process.argv[2], PHONE, '.words, .headline, .beside > :first-child .layer, .beside > .tables:first-child .table');
    await checkLecture(process.argv[2], {width: 1366, height: 650}, '.words, .headline, .table, .layer, .trace');
}

main().catch(error => { console.error(error); process.exitCode = 1; });

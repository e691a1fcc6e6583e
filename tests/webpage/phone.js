// node phone.js LECTURE: on a phone, each question is in view with its kill point, and each result with its tables.
'use strict';
const assert = require('node:assert');
const {Page} = require('./browser');

const isInView = selector => `[...document.querySelectorAll('${selector}')].every(element => {
    const box = element.getBoundingClientRect();
    return box.top >= 0 && box.bottom <= innerHeight && box.right <= innerWidth;
})`;

async function main() {
    const page = await Page.open(process.argv[2], {width: 390, height: 844, mobile: true});
    try {
        const count = await page.run('runs.length');
        for (const language of ['en', 'ko']) {
            for (let run = 0; run < count; ++run) {
                const where = `${language}, run ${run + 1}`;
                await page.run(`shown.language = '${language}'; choose(${run})`);
                assert(await page.run('isAsking()'), where);
                assert(await page.run(isInView('.words, .answer, .flag')), where);
                const caption = await page.run(`document.querySelector('.words').textContent`);
                await page.run('go(last())');
                assert.notStrictEqual(await page.run(`document.querySelector('.words').textContent`), caption, where);
                assert(await page.run(isInView('.words, .headline, .table')), where);
            }
        }
        assert.deepStrictEqual(page.complaints, []);
    } finally {
        await page.close();
    }
}

main().catch(error => { console.error(error); process.exitCode = 1; });

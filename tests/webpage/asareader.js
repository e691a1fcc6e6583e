// node asareader.js PAGE LECTURE MAIL: the pages in a browser, as readers have them. PAGE has the kill points of "effect first, record
// later", LECTURE those of "kill-points", MAIL those of "mail before COMMIT".
'use strict';
const assert = require('node:assert');
const {once} = require('node:events');
const {readFileSync, writeFileSync} = require('node:fs');
const {createServer} = require('node:http');
const {Page} = require('./browser.js');

const [file, lecture, mail] = process.argv.slice(2);
const said = page => page.run(`document.querySelector('.headline').innerText`);
const place = page => page.run(`document.getElementById('slider').value`);
const toQuestion = async page => {
    for (let i = 0; i < 30 && !await page.run(`!!document.querySelector('.answer')`); ++i)
        await page.press('PageDown');
};
const toEnd = async page => {
    for (let i = 0; i < 90 && !await page.run(`document.getElementById('next').disabled`); ++i)
        await page.press('ArrowRight');
};

/// Opens the page from a local web server that adds these response headers.
async function openHosted(headers = {}) {
    const server = createServer((_, response) => response.writeHead(200, {'Content-Type': 'text/html', ...headers}).end(readFileSync(file)));
    await once(server.listen(0, '127.0.0.1'), 'listening');
    return Page.open(new URL(`http://127.0.0.1:${server.address().port}/uploads/file?course=1&copy=2`));
}

const tests = {
    /// Browsers save the current DOM, not the original file.
    async worksAfterTheBrowserSavedIt() {
        const original = await Page.open(file);
        await toQuestion(original);
        const copy = `${file}.saved.html`;
        writeFileSync(copy, '<!DOCTYPE html>\n' + await original.run(`document.documentElement.outerHTML`));
        await original.close();
        const page = await Page.open(copy);
        assert.strictEqual(await page.run(`document.querySelectorAll('main, #live').length`), 2);
        assert.strictEqual(await place(page), '0');
        await page.click('#next');
        assert.notStrictEqual(await place(page), '0');
        // The saved trace has style attributes, which the page's policy rejects before the script redraws it.
        page.complaints = page.complaints.filter(text => !/inline style/.test(text));
        return page;
    },

    async embedsItsFullAddress() {
        const page = await openHosted();
        const showsCode = () => page.run(`document.getElementById('frame').checkVisibility()`);
        assert.ok(!await showsCode());
        await page.click('#teachers');
        assert.ok(await showsCode());
        const line = await page.run(`document.getElementById('frame').value`);
        assert.ok(line.startsWith(`<iframe src="${page.url.replace('&', '&amp;')}" `), line);
        assert.strictEqual(await page.run(`document.querySelector('[role=note]')`), null);
        return page;
    },

    async explainsWhenTheHostBlocksScripts() {
        const page = await openHosted({'Content-Security-Policy': "default-src 'self'"});
        assert.ok(await page.run(`document.querySelector('h1 + [role=note]').checkVisibility()`));
        page.complaints = page.complaints.filter(text => !/Content Security Policy/.test(text));
        return page;
    },

    async isSteppedWithMouseAndKeys() {
        const page = await Page.open(file);
        assert.strictEqual(await place(page), '0');
        await page.click('#next');
        const rows = selector => page.run(`document.querySelectorAll('${selector}').length`);
        assert.strictEqual(await rows('.row'), 1); // One row for each press.
        const second = await place(page);
        await page.press('PageDown');
        await page.press('PageUp');
        assert.strictEqual(await place(page), second);
        await page.click('#back');
        assert.deepStrictEqual([await place(page), await rows('.row'), await rows('.row.later')], ['0', 2, 2]);
        await page.run(`document.getElementById('slider').focus()`);
        await page.press('ArrowRight'); // There, an event at a press.
        assert.strictEqual(await place(page), '1');
        await page.click('#play');
        assert.strictEqual(await page.run(`document.getElementById('play').title`), 'Pause');
        await page.click('#play');
        assert.strictEqual(await page.run(`document.getElementById('play').title`), 'Play');
        return page;
    },

    async asksBeforeItTells() {
        const page = await Page.open(file);
        await toQuestion(page);
        assert.match(await said(page), /how many jobs/);
        assert.ok(!await page.run(`document.body.innerText.includes('×2')`));
        assert.strictEqual(await page.run(`document.activeElement.className`), 'answer');
        await page.press('1', '1');
        await toEnd(page);
        assert.match(await said(page), /×2\s+1 request, 2 jobs: done twice\.\s+.*\s+You predicted 1; the result is 2\./);
        assert.strictEqual(await page.run(`document.querySelectorAll('tr.twice').length`), 2);
        assert.strictEqual(await page.run(`document.querySelector('[aria-pressed=true]').innerText`), '×2');
        return page;
    },

    async noMailIsRolledBack() {
        const page = await Page.open(mail);
        await page.click('#' + await page.run(`document.querySelectorAll('.gap button')[5].id`)); // Before COMMIT.
        await toQuestion(page);
        assert.match(await page.run(`[...document.querySelectorAll('.step.undone')].map(one => one.innerText).join()`), /INSERT/);
        assert.match(await page.run(`document.querySelector('.step.done').innerText`), /mail/);
        return page;
    },

    async everyGapAtOnce() {
        const page = await Page.open(file);
        await page.click('#every');
        assert.strictEqual(await page.run(`document.querySelector('.sum').innerText`), '1 of 5 kill points is unsafe. Killed before INSERT requests: duplicate.');
        assert.strictEqual(await page.run(`[...document.querySelectorAll('.gap button')].map(one => one.innerText).join('')`), '✓✓×2✓✓');
        await toQuestion(page); // It is asked all the same; nobody has to answer.
        const asked = await said(page);
        await page.click('.answers button:last-child');
        assert.notStrictEqual(await said(page), asked);
        return page;
    },

    async everyKillPointLeadsToItsRun() {
        const page = await Page.open(file);
        const points = await page.run(`[...document.querySelectorAll('.gap button')].map(one => one.id)`);
        assert.strictEqual(points.length, 5);
        const signs = [];
        for (const point of points) {
            await page.click(`#${point}`);
            assert.strictEqual(await place(page), '0');
            assert.strictEqual(await page.run(`document.querySelector('[aria-pressed=true]').id`), point);
            await toEnd(page);
            signs.push(await page.run(`document.getElementById('${point}').innerText`));
        }
        assert.deepStrictEqual(signs, ['✓', '✓', '×2', '✓', '✓']);
        assert.strictEqual(await page.run(`document.querySelector('.sum').innerText`), '1 of 5 kill points is unsafe. Killed before INSERT requests: duplicate.');
        return page;
    },

    async speaksBothLanguagesInLightAndDark() {
        const page = await Page.open(file, {dark: true});
        const paper = () => page.run(`getComputedStyle(document.body).backgroundColor`);
        const dark = await paper();
        await page.click('#theme');
        assert.notStrictEqual(await paper(), dark);
        assert.match(await said(page), /is it safe to retry/);
        await page.click('#language');
        assert.strictEqual(await page.run(`document.documentElement.lang`), 'ko');
        await toQuestion(page);
        assert.match(await said(page), /[가-힣]/);
        const foreign = await page.run(`document.querySelector('main').innerText.match(/[A-Za-z]{3,}( [a-z]{3,}){2,}/)`);
        assert.strictEqual(foreign, null); // No sentence was forgotten.
        return page;
    },

    async fitsAPhone() {
        const page = await Page.open(file, {width: 360, height: 640, mobile: true});
        await toQuestion(page);
        assert.strictEqual(await page.run(`document.documentElement.scrollWidth`), 360);
        const small = await page.run(`[...document.querySelectorAll('button')].filter(one => {
            const {width, height} = one.getBoundingClientRect();
            return width < 24 || height < 24;
        }).length`);
        assert.strictEqual(small, 0);
        await page.click('.answer');
        await toEnd(page);
        assert.match(await said(page), /done twice/);
        return page;
    },

    /// As in a lecture.
    async severalRunsComeOneAfterTheOther() {
        const page = await Page.open(lecture);
        const run = () => page.run(`document.getElementById('run').selectedIndex`);
        assert.strictEqual(await run(), 0);
        await toEnd(page); // Of all.
        assert.strictEqual(await run(), 2);
        await page.run(`document.getElementById('slider').value = 0; document.getElementById('slider').oninput()`);
        await page.press('PageUp');
        assert.strictEqual(await run(), 1);
        assert.match(await said(page), /^✓/);
        return page;
    },

    async isAStoryWithoutScripts() {
        const page = await Page.open(file, {scripts: false});
        const {root} = await page.send('DOM.getDocument');
        const {nodeId} = await page.send('DOM.querySelector', {nodeId: root.nodeId, selector: '#story'});
        const {outerHTML} = await page.send('DOM.getOuterHTML', {nodeId});
        assert.match(outerHTML, /<li>worker 2: INSERT jobs, job 2, a duplicate → 2 jobs, 0 records<\/li>/);
        assert.match(outerHTML, /lang="ko"/);
        return page;
    },

    async isAFigureOnPaper() {
        const page = await Page.open(file);
        await toQuestion(page);
        await page.press('2', '2');
        await toEnd(page);
        await page.send('Emulation.setEmulatedMedia', {media: 'print'});
        const shown = await page.run(`['.headline', '.rail', '.trace', '.table', '#next', '#slider', '#theme']
            .map(part => document.querySelector(part).checkVisibility())`);
        assert.deepStrictEqual(shown, [true, true, true, true, false, false, false]);
        return page;
    },
};

(async () => {
    let failed = 0;
    for (const [name, test] of Object.entries(tests)) {
        try {
            const page = await test();
            assert.deepStrictEqual(page.complaints, []); // Nothing in the console, nothing asked of any network.
            await page.close();
        } catch (error) {
            ++failed;
            console.log(`${name}: ${error.stack}`);
        }
    }
    process.exit(failed);
})();

// node asareader.js PAGE LECTURE MAIL: the pages in a browser, as readers have them. PAGE has the kill points of "effect first, record
// later", LECTURE those of "kill-points", MAIL those of "mail before COMMIT".
'use strict';
const assert = require('node:assert');
const {readFileSync, writeFileSync} = require('node:fs');
const {host, isWebKit, runChecks} = require('./browser.js');

const [file, lecture, mail] = process.argv.slice(2);
const said = page => page.run(`document.querySelector('.headline').innerText`);
const place = page => page.run(`document.getElementById('slider').value`);
const toQuestion = page => page.advanceTo('.answer');
const toEnd = page => page.advanceTo('[data-over=true] #next:disabled');
const visitHosted = async (page, headers) => page.visit(await host(() => readFileSync(file), '/uploads/file?course=1&copy=2', headers));

const tests = {
    /// Browsers save the current DOM, not the original file.
    async worksAfterTheBrowserSavedIt(page) {
        await page.visit(file);
        await toQuestion(page);
        const copy = `${file}.saved.html`;
        writeFileSync(copy, '<!DOCTYPE html>\n' + await page.run(`document.documentElement.outerHTML`));
        await page.visit(copy);
        assert.strictEqual(await page.run(`document.querySelectorAll('main, #live').length`), 2);
        assert.strictEqual(await place(page), '0');
        await page.click('#next');
        assert.notStrictEqual(await place(page), '0');
        // The saved trace has style attributes, which the page's policy rejects before the script redraws it.
        page.complaints = page.complaints.filter(text => !/inline style/.test(text));
    },

    async embedsItsFullAddress(page) {
        await visitHosted(page);
        const showsCode = () => page.run(`document.getElementById('frame').checkVisibility()`);
        assert.ok(!await showsCode());
        await page.click('#teachers');
        assert.ok(await showsCode());
        const line = await page.run(`document.getElementById('frame').value`);
        assert.ok(line.startsWith(`<iframe src="${page.url.replace('&', '&amp;')}" `), line);
        assert.strictEqual(await page.run(`document.querySelector('[role=note]')`), null);
    },

    async isAStoryWhenTheHostBlocksScripts(page) {
        await visitHosted(page, {'Content-Security-Policy': "default-src 'self'"});
        assert.ok(await page.run(`document.querySelector('h1 + [role=note]').checkVisibility()`));
        const story = await page.run(`document.getElementById('story').outerHTML`);
        assert.match(story, /<li>worker 2: INSERT jobs, job 2, a duplicate → 2 jobs, 0 records<\/li>/);
        assert.match(story, /lang="ko"/);
        page.complaints = page.complaints.filter(text => !/Content Security Policy/.test(text));
    },

    async isSteppedWithMouseAndKeys(page) {
        await page.visit(file);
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
    },

    async asksBeforeItTells(page) {
        await page.visit(file);
        await toQuestion(page);
        assert.match(await said(page), /how many jobs/);
        assert.ok(!await page.run(`document.body.innerText.includes('×2')`));
        assert.match((await page.textsOf('.settings')).join(), /Failure: process killed/);
        await page.press('1');
        await toEnd(page);
        assert.match(await said(page), /×2\s+1 request, 2 jobs: done twice\.\s+.*\s+You predicted 1; the result is 2\./);
        assert.strictEqual(await page.run(`document.querySelectorAll('tr.twice').length`), 2);
        assert.strictEqual(await page.run(`document.querySelector('[aria-pressed=true]').innerText`), '×2');
    },

    async noMailIsRolledBack(page) {
        await page.visit(mail);
        await page.click('#' + await page.run(`document.querySelectorAll('.gap button')[5].id`)); // Before COMMIT.
        await toQuestion(page);
        assert.match(await page.run(`[...document.querySelectorAll('.step.undone')].map(one => one.innerText).join()`), /INSERT/);
        assert.match(await page.run(`document.querySelector('.step.done').innerText`), /mail/);
    },

    async everyGapAtOnce(page) {
        await page.visit(file);
        await page.click('#every');
        assert.strictEqual(await page.run(`document.querySelector('.sum').innerText`), '1 of 5 kill points is unsafe. Killed before INSERT requests: duplicate.');
        assert.strictEqual(await page.run(`[...document.querySelectorAll('.gap button')].map(one => one.innerText).join('')`), '✓✓×2✓✓');
        await toQuestion(page); // It is asked all the same; nobody has to answer.
        const asked = await said(page);
        await page.click('.answers button:last-child');
        assert.notStrictEqual(await said(page), asked);
    },

    async everyKillPointLeadsToItsRun(page) {
        await page.visit(file);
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
    },

    async speaksBothLanguagesInLightAndDark(page) {
        await page.visit(file);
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
    },

    async fitsAPhone(page) {
        await page.resize(360, 640);
        await page.visit(file);
        await toQuestion(page);
        assert(await page.run(`document.documentElement.scrollWidth <= 360`));
        const small = await page.run(`[...document.querySelectorAll('button:not([hidden])')].filter(one => {
            const {width, height} = one.getBoundingClientRect();
            return width < 24 || height < 24;
        }).length`);
        assert.strictEqual(small, 0);
        await page.click('.answer');
        await toEnd(page);
        assert.match(await said(page), /done twice/);
        await page.resize(1280, 800);
    },

    /// As in a lecture.
    async severalRunsComeOneAfterTheOther(page) {
        await page.visit(lecture);
        const run = () => page.run(`document.getElementById('run').selectedIndex`);
        assert.strictEqual(await run(), 0);
        await toEnd(page); // Of all.
        assert.strictEqual(await run(), 2);
        await page.run(`document.getElementById('slider').value = 0, document.getElementById('slider').oninput()`);
        await page.press('PageUp');
        assert.strictEqual(await run(), 1);
        assert.match(await said(page), /^✓/);
    },

    async isAFigureOnPaper(page) {
        await page.visit(file);
        await toQuestion(page);
        await page.press('2');
        await toEnd(page);
        await page.send('Emulation.setEmulatedMedia', {media: 'print'});
        const shown = await page.run(`['.headline', '.rail', '.trace', '.table', '#next', '#slider', '#theme']
            .map(part => document.querySelector(part).checkVisibility())`);
        assert.deepStrictEqual(shown, [true, true, true, true, false, false, false]);
    },
};

if (isWebKit) // WebDriver cannot emulate paper.
    delete tests.isAFigureOnPaper;

runChecks(file, {dark: true}, tests);

// node place.js CHAPTER OTHER: the page keeps the reader's place and predictions, and no press or tap answers by accident.
// OTHER is any other lecture.
'use strict';
const assert = require('node:assert');
const {readFileSync} = require('node:fs');
const {PHONE, host, runChecks} = require('./browser');

const [file, otherFile] = process.argv.slice(2), chapter = readFileSync(file);
const slideOf = page => page.run('runs[shown.run].scenario');
const numberOf = (page, scenario) => page.run(`runs.findIndex(run => run.scenario === '${scenario}') + 1`);
const focusOf = page => page.run('document.activeElement.id');
const isAsking = async page => await page.countOf('.answer') > 0;
const isInView = (page, selector) => page.run(`(box => box.top >= 0 && box.bottom <= document.querySelector('.controls').offsetTop + 1
    && box.right <= innerWidth)(document.querySelector('${selector}').getBoundingClientRect())`);

async function expectPrediction(page) {
    assert.strictEqual(await slideOf(page), 'lost-reply');
    assert.match((await page.textsOf('.headline')).join(), /You predicted 0/);
}

async function checkAddress(page, url) {
    const number = await numberOf(page, 'lost-reply');
    await page.visit(new URL(`#${number}`, url));
    await page.press('0');
    await page.advanceTo('.marked');
    await page.reload();
    await expectPrediction(page);
    await page.click('#next');
    assert.strictEqual(await page.run('location.hash'), `#${number + 1}`);
    await page.reload();
    await page.back();
    await page.waitFor(`shown.run === ${number - 1}`);
    await expectPrediction(page);
    await page.run(`new Promise(resolve => { addEventListener('hashchange', () => resolve()); location.hash = '#9999'; })`);
    await expectPrediction(page);
}

runChecks(file, PHONE, {
    aLocalFileKeepsItsPlace: page => checkAddress(page, page.url),

    async aPageWithoutStorageKeepsItsPlace(page) {
        const denial = `<script>Object.defineProperty(window, 'sessionStorage', {get() { throw new DOMException('', 'SecurityError'); }})</script>`;
        await checkAddress(page, await host(() => String(chapter).replace('<head>', `<head>${denial}`), '/'));
    },

    /// It has a new origin after every reload, so the browser drops the predictions.
    async aSandboxedPageKeepsItsSlide(page) {
        await page.visit(await host(() => chapter, '/', {'Content-Security-Policy': 'sandbox allow-scripts'}));
        await assert.rejects(page.run('sessionStorage.length'));
        await page.click('#next');
        await page.reload();
        assert.strictEqual(await page.run('shown.run'), 1);
    },

    async anotherLectureInheritsNothing(page) {
        let content = chapter;
        await page.visit(await host(() => content, '/'));
        await page.run('runs.forEach((_, run) => { choose(run); go(last()); }), choose(0)');
        content = readFileSync(otherFile);
        await page.reload();
        assert.strictEqual(await page.run('shown.reached'), 0);
        await page.visit(file);
    },

    async onePressTooManyDoesNothing(page) {
        await page.openAfresh('terms');
        const placeOfNext = () => page.run(`JSON.stringify(document.getElementById('next').getBoundingClientRect())`);
        const next = await placeOfNext();
        for (const key of ['Enter', ' ', 'PageDown', 'ArrowRight']) {
            await page.openAfresh('terms');
            await page.run(`document.getElementById('next').focus()`);
            await page.press(key);
            await page.press(key);
            assert(await isAsking(page), key);
        }
        await page.openAfresh('terms');
        await page.click('#next');
        await page.click('#next');
        assert(await isAsking(page));
        assert.strictEqual(await placeOfNext(), next);
        await page.advanceTo('.marked');
        assert.strictEqual(await placeOfNext(), next);
    },

    async aQuestionCanBeAskedAgain(page) {
        await page.openAfresh('lost-reply');
        assert.strictEqual(await page.countOf('#again'), 0);
        await page.click('.answer');
        await page.advanceTo('.marked');
        await page.click('#again');
        await page.reload();
        assert.strictEqual(await page.countOf('.marked, .row, #again'), 0);
        await page.press('1');
        await page.advanceTo('.marked');
        assert.match((await page.textsOf('.headline')).join(), /You predicted 1/);
    },

    async goingBackRevealsNoAnswer(page) {
        await page.openAfresh(await numberOf(page, 'lost-reply'));
        await page.press('PageUp');
        assert.strictEqual(await slideOf(page), 'lost-reply');
        assert(await isAsking(page));
    },

    async aNewSlideStartsAtTheTop(page) {
        await page.openAfresh('traffic-duplicates');
        await page.advanceTo('.marked');
        assert(await page.run('scrollTo(0, 9999), scrollY') > 0);
        await page.press('PageDown');
        assert.strictEqual(await page.run('scrollY'), 0);
    },

    async theArrowsStepThroughASelectedRequest(page) {
        await page.openAfresh('traffic-duplicates');
        await page.advanceTo('.marked');
        await page.click('button.cell-duplicate');
        const rows = await page.countOf('.row');
        for (const [key, later] of [['ArrowLeft', 1], ['ArrowLeft', 2], ['ArrowUp', 3], ['ArrowRight', 2]]) {
            await page.press(key);
            assert.deepStrictEqual([await page.countOf('.row'), await page.countOf('.row.later')], [rows, later]);
            assert(await isInView(page, '.row[aria-selected=true]'), key);
        }
        await page.click('#allRequests');
        assert.match(await focusOf(page), /^request/);
    },

    async theListOfSlidesKeepsTheFocus(page) {
        await page.openAfresh(0);
        await page.run(`document.getElementById('run').focus()`);
        for (let slide = 1; slide <= 6; ++slide) {
            await page.press('ArrowDown');
            assert.deepStrictEqual([await page.run('shown.run'), await focusOf(page)], [slide, 'run']);
        }
    },

    async theGuaranteesKeepTheirNames(page) {
        await page.openAfresh('guarantees');
        assert(await isInView(page, '.guarantees tr:nth-child(2) > :nth-child(3)'));
        const corner = `(table => document.elementFromPoint(table.x + 9, table.y + 9).textContent)(document.querySelector('.guarantees').getBoundingClientRect())`;
        await page.run(`document.querySelector('.guarantees').scrollTo(9999, 9999)`);
        assert.strictEqual(await page.run(corner), 'Design');
        assert(await page.run(`[...document.querySelectorAll('th[scope=row]')].every(name => name.getBoundingClientRect().left >= 0)`));
    },

    async anEmbeddedPageLeavesTheFocusAlone(page) {
        const notes = `<link rel=icon href=data:,><input id=notes><script>notes.focus()</script><iframe src="/slides#${await numberOf(page, 'lost-reply')}"></iframe>`;
        await page.visit(await host(path => path === '/' ? notes : chapter, '/'));
        await page.press(' ');
        assert.deepStrictEqual([await focusOf(page), await page.run('notes.value')], ['notes', ' ']);
        assert(await page.run(`frames[0].document.querySelector('.answer') !== null`));
        const entries = await page.run('history.length');
        await page.run(`frames[0].document.getElementById('back').click()`);
        assert.deepStrictEqual([await focusOf(page), await page.run('history.length')], ['notes', entries]);
        page.complaints = page.complaints.filter(text => !text.endsWith('/slides'));
    },
});

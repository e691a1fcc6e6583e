// node compressed.js PAGE TITLE SIGNS: a compressed page starts, and its last step ends with this title and these cells.
'use strict';
const assert = require('node:assert');
const {Page} = require('./browser.js');

const [file, title, signs] = process.argv.slice(2);

(async () => {
    const page = await Page.open(file);
    try {
        await page.waitFor(`document.getElementById('run')`);
        await page.run('choose(runs.length - 1), go(last())');
        assert.strictEqual(await page.run('document.querySelector("h1").textContent'), title);
        assert.strictEqual(await page.run('[...document.querySelectorAll(".cells button")].map(cell => cell.textContent).join()'), signs);
        await page.click('.cells button');
        assert.ok(await page.run('document.getElementById("allRequests") !== null'));
        assert.ok(await page.run('document.documentElement.outerHTML.length') < 3e6, 'A copy that the browser saves stays small.');
        assert.deepStrictEqual(page.complaints, []);
    } finally {
        await page.close();
    }
})();

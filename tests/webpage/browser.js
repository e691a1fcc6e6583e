// The page under test, in Chromium or, with RETRYLAB_BROWSER=webkit, in WebKit.
'use strict';
const assert = require('node:assert');
const {once} = require('node:events');
const {createServer} = require('node:http');
const {pathToFileURL} = require('node:url');

const isWebKit = process.env.RETRYLAB_BROWSER === 'webkit';
const {Browser} = require(isWebKit ? './webkit.js' : './chromium.js');

class Page extends Browser {
    static async open(file, {width = 1280, height = 800, dark = false} = {}) {
        const page = new Page;
        page.complaints = []; // Errors of the page's script. Chromium also reports the console and requests to the network.
        await page.start(dark);
        await page.resize(width, height);
        await page.visit(file);
        return page;
    }

    /// Opens a page as a new reader does.
    async visit(file) {
        if (this.url)
            await this.forgetSession();
        this.url = (file instanceof URL ? file : pathToFileURL(file)).href;
        await this.navigate(this.url);
    }

    /// A real click in the middle of the first element that matches.
    async click(selector) {
        await this.clickAt(await this.run(`(element => {
            element.scrollIntoView({block: 'center'});
            const {x, y, width, height} = element.getBoundingClientRect();
            return {x: Math.round(x + width / 2), y: Math.round(y + height / 2)};
        })(document.querySelector(${JSON.stringify(selector)}))`));
    }

    waitFor(condition) {
        return this.run(`new Promise(resolve => {
            const check = () => (${condition}) ? resolve(true) : requestAnimationFrame(check);
            check();
        })`);
    }

    /// The texts of the visible elements that match.
    textsOf(selector) {
        return this.run(`[...document.querySelectorAll(${JSON.stringify(selector)})].filter(one => one.checkVisibility()).map(one => one.innerText)`);
    }

    async countOf(selector) {
        return (await this.textsOf(selector)).length;
    }

    /// Presses Page Down until something that matches is visible.
    async advanceTo(selector) {
        for (let i = 0; await this.countOf(selector) === 0; ++i) {
            assert(i < 120, `Page Down does not lead to ${selector}`);
            await this.press('PageDown');
        }
    }

    /// Opens a slide, by its index or its scenario, as if for the first time.
    openAfresh(slide) {
        const index = typeof slide === 'number' ? slide : `runs.findIndex(run => run.scenario === '${slide}')`;
        return this.run(`progress.runs = {}, shown.requests.clear(), choose(${index})`);
    }
}

/// Serves contentOf(path) on a free local port, with these response headers. Returns the address of `path`.
async function host(contentOf, path, headers = {}) {
    const server = createServer((request, response) => response.writeHead(200, {'Content-Type': 'text/html', ...headers}).end(contentOf(request.url)));
    await once(server.listen(0, '127.0.0.1').unref(), 'listening');
    return new URL(`http://127.0.0.1:${server.address().port}${path}`);
}

/// Runs the checks on one page, reports each failure, and ends the process.
async function runChecks(file, screen, checks) {
    const page = await Page.open(file, screen);
    let failed = 0;
    for (const [name, check] of Object.entries(checks)) {
        try {
            await check(page);
            assert.deepStrictEqual(page.complaints.splice(0), []);
        } catch (error) {
            ++failed;
            console.log(`${name}: ${error.stack}`);
        }
    }
    await page.close();
    process.exit(failed);
}

const PHONE = {width: 390, height: 844};

module.exports = {Page, PHONE, host, isWebKit, runChecks};

// Debian's Chromium without a window, told what to do through a pipe (chromedevtools.github.io/devtools-protocol).
'use strict';
const {spawn} = require('node:child_process');
const {mkdtempSync, rmSync} = require('node:fs');
const {tmpdir} = require('node:os');
const {join} = require('node:path');
const {pathToFileURL} = require('node:url');

class Page {
    static async open(file, {width = 1280, height = 800, scripts = true, dark = false, mobile = false} = {}) {
        const page = new Page;
        page.complaints = []; // What the page said to the console, and what it asked the network for.
        page.profile = mkdtempSync(join(tmpdir(), 'page-'));
        const program = process.env.CHROMIUM || 'chromium';
        page.process = spawn(program, ['--headless=new', '--no-sandbox', '--disable-gpu', '--disable-dev-shm-usage', '--no-first-run',
            '--disable-background-networking', '--disable-component-update', '--disable-sync', '--remote-debugging-pipe',
            `--user-data-dir=${page.profile}`, 'about:blank'], {stdio: ['ignore', 'ignore', 'ignore', 'pipe', 'pipe']});
        page.waiting = new Map();
        page.listeners = new Map();
        page.number = 0;
        let rest = '';
        page.process.stdio[4].setEncoding('utf8').on('data', data => {
            const messages = (rest + data).split('\0');
            rest = messages.pop();
            messages.forEach(message => page.take(JSON.parse(message)));
        });
        const {targetInfos} = await page.send('Target.getTargets');
        const {targetId} = targetInfos.find(target => target.type === 'page');
        page.session = (await page.send('Target.attachToTarget', {targetId, flatten: true})).sessionId;
        for (const part of ['Page', 'Runtime', 'Log', 'Network'])
            await page.send(`${part}.enable`);
        await page.send('Emulation.setDeviceMetricsOverride', {width, height, deviceScaleFactor: 1, mobile});
        await page.send('Emulation.setEmulatedMedia', {features: [{name: 'prefers-color-scheme', value: dark ? 'dark' : 'light'}]});
        await page.send('Emulation.setScriptExecutionDisabled', {value: !scripts});
        page.url = (file instanceof URL ? file : pathToFileURL(file)).href;
        const loaded = page.next('Page.loadEventFired');
        await page.send('Page.navigate', {url: page.url});
        await loaded;
        return page;
    }

    take(message) {
        if (message.id) {
            const {resolve, reject} = this.waiting.get(message.id);
            this.waiting.delete(message.id);
            message.error ? reject(new Error(message.error.message)) : resolve(message.result);
            return;
        }
        const {method, params} = message;
        if (method === 'Runtime.exceptionThrown')
            this.complaints.push(params.exceptionDetails.exception?.description || params.exceptionDetails.text);
        if (method === 'Log.entryAdded' || method === 'Runtime.consoleAPICalled')
            this.complaints.push(params.entry?.text || JSON.stringify(params.args));
        if (method === 'Network.requestWillBeSent' && params.request.url !== this.url)
            this.complaints.push(`asked for ${params.request.url}`);
        this.listeners.get(method)?.(params);
    }

    send(method, params = {}) {
        const id = ++this.number;
        const answer = new Promise((resolve, reject) => this.waiting.set(id, {resolve, reject}));
        this.process.stdio[3].write(JSON.stringify({id, method, params, sessionId: this.session}) + '\0');
        return answer;
    }

    next(method) {
        return new Promise(resolve => this.listeners.set(method, resolve));
    }

    async run(expression) {
        const {result, exceptionDetails} = await this.send('Runtime.evaluate', {expression, returnByValue: true, awaitPromise: true});
        if (exceptionDetails)
            throw new Error(exceptionDetails.exception?.description || exceptionDetails.text);
        return result.value;
    }

    /// A real click in the middle of the first element that matches.
    async click(selector) {
        const place = await this.run(`(() => {
            const element = document.querySelector(${JSON.stringify(selector)});
            element.scrollIntoView({block: 'center'});
            const {x, y, width, height} = element.getBoundingClientRect();
            return {x: x + width / 2, y: y + height / 2};
        })()`);
        for (const type of ['mousePressed', 'mouseReleased'])
            await this.send('Input.dispatchMouseEvent', {type, ...place, button: 'left', clickCount: 1});
    }

    async press(key, text) {
        await this.send('Input.dispatchKeyEvent', {type: 'keyDown', key, code: key, text, windowsVirtualKeyCode: {Enter: 13}[key]});
        await this.send('Input.dispatchKeyEvent', {type: 'keyUp', key, code: key});
    }

    async picture(wholePage = false) {
        const {data} = await this.send('Page.captureScreenshot', {captureBeyondViewport: wholePage});
        return Buffer.from(data, 'base64');
    }

    async close() {
        const ended = new Promise(resolve => this.process.on('exit', resolve));
        await this.send('Browser.close').catch(() => {});
        await ended;
        rmSync(this.profile, {recursive: true, force: true, maxRetries: 5});
    }
}

module.exports = {Page};

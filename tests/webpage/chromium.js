// Debian's Chromium without a window, told what to do through a pipe (chromedevtools.github.io/devtools-protocol).
'use strict';
const {spawn} = require('node:child_process');
const {mkdtempSync, rmSync} = require('node:fs');
const {tmpdir} = require('node:os');
const {join} = require('node:path');

class Browser {
    async start(isDark) {
        this.profile = mkdtempSync(join(tmpdir(), 'page-'));
        const program = process.env.CHROMIUM || 'chromium';
        this.process = spawn(program, ['--headless=new', '--no-sandbox', '--disable-gpu', '--disable-dev-shm-usage', '--no-first-run',
            '--disable-background-networking', '--disable-component-update', '--disable-sync', '--remote-debugging-pipe',
            `--user-data-dir=${this.profile}`, 'about:blank'], {stdio: ['ignore', 'ignore', 'ignore', 'pipe', 'pipe']});
        this.waiting = new Map();
        this.listeners = new Map();
        this.number = 0;
        let rest = '';
        this.process.stdio[4].setEncoding('utf8').on('data', data => {
            const messages = (rest + data).split('\0');
            rest = messages.pop();
            messages.forEach(message => this.take(JSON.parse(message)));
        });
        this.scheme = isDark ? 'dark' : 'light';
        this.loaded = new Set();
        await this.forgetSession();
    }

    /// Continues in a new tab, whose storage is empty. Clearing is unreliable: the next page may still read the old values,
    /// and a local file that opens its storage before it is parsed may lose all that it stores.
    async forgetSession() {
        const previous = this.targetId;
        this.session = undefined;
        this.targetId = (await this.send('Target.createTarget', {url: 'about:blank'})).targetId;
        if (previous)
            await this.send('Target.closeTarget', {targetId: previous});
        this.session = (await this.send('Target.attachToTarget', {targetId: this.targetId, flatten: true})).sessionId;
        for (const part of ['Page', 'Runtime', 'Log', 'Network'])
            await this.send(`${part}.enable`);
        await this.send('Page.setLifecycleEventsEnabled', {enabled: true});
        await this.send('Emulation.setEmulatedMedia', {features: [{name: 'prefers-color-scheme', value: this.scheme}]});
        if (this.screen)
            await this.resize(this.screen.width, this.screen.height);
    }

    resize(width, height) {
        this.screen = {width, height, deviceScaleFactor: 1, mobile: width < 500};
        return this.send('Emulation.setDeviceMetricsOverride', this.screen);
    }

    /// The loader tells this page's load from that of the blank page before it.
    async navigate(url) {
        const {loaderId} = await this.send('Page.navigate', {url});
        while (!this.loaded.has(loaderId))
            await this.next('Page.lifecycleEvent');
    }

    async reload() {
        const loaded = this.next('Page.loadEventFired');
        await this.send('Page.reload');
        await loaded;
    }

    /// To an earlier address of the same page.
    async back() {
        const arrived = Promise.race([this.next('Page.loadEventFired'), this.next('Page.navigatedWithinDocument')]);
        await this.run('history.back()');
        await arrived;
    }

    take(message) {
        if (message.id) {
            const {resolve, reject} = this.waiting.get(message.id);
            this.waiting.delete(message.id);
            message.error ? reject(new Error(message.error.message)) : resolve(message.result);
            return;
        }
        const {method, params} = message;
        if (method === 'Page.lifecycleEvent' && params.name === 'load')
            this.loaded.add(params.loaderId);
        if (method === 'Runtime.exceptionThrown')
            this.complaints.push(params.exceptionDetails.exception?.description || params.exceptionDetails.text);
        if (method === 'Log.entryAdded' || method === 'Runtime.consoleAPICalled')
            this.complaints.push(params.entry?.text || JSON.stringify(params.args));
        if (method === 'Network.requestWillBeSent' && params.request.url !== this.url.split('#')[0])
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

    async clickAt(place) {
        for (const type of ['mousePressed', 'mouseReleased'])
            await this.send('Input.dispatchMouseEvent', {type, ...place, button: 'left', clickCount: 1});
    }

    async press(key) {
        const text = key === 'Enter' ? '\r' : key.length === 1 ? key : undefined;
        await this.send('Input.dispatchKeyEvent', {type: 'keyDown', key, code: key, text, windowsVirtualKeyCode: {Enter: 13}[key]});
        await this.send('Input.dispatchKeyEvent', {type: 'keyUp', key, code: key});
    }

    async picture() {
        const {data} = await this.send('Page.captureScreenshot');
        return Buffer.from(data, 'base64');
    }

    async close() {
        const ended = new Promise(resolve => this.process.on('exit', resolve));
        await this.send('Browser.close').catch(() => {});
        await ended;
        rmSync(this.profile, {recursive: true, force: true, maxRetries: 5});
    }
}

module.exports = {Browser};

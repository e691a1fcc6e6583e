// Debian's WebKitGTK, controlled through WebDriver (w3.org/TR/webdriver2). It needs an X display, such as that of xvfb-run.
'use strict';
const {spawn} = require('node:child_process');
const {once} = require('node:events');
const {mkdirSync, mkdtempSync, rmSync, writeFileSync} = require('node:fs');
const {createServer} = require('node:net');
const {tmpdir} = require('node:os');
const {join} = require('node:path');
const {setTimeout: delay} = require('node:timers/promises');

const KEYS = {Enter: '\uE006', PageUp: '\uE00E', PageDown: '\uE00F', End: '\uE010', Home: '\uE011', ArrowLeft: '\uE012', ArrowUp: '\uE013',
              ArrowRight: '\uE014', ArrowDown: '\uE015'};
/// Otherwise the toolbar keeps the window wider than a phone.
const NARROW_TOOLBAR = 'button, entry { min-width: 0; padding: 0; }';

async function freePort() {
    const server = createServer();
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const {port} = server.address();
    await once(server.close(), 'close');
    return port;
}

class Browser {
    async start(isDark) {
        const port = await freePort(), home = this.profile = mkdtempSync(join(tmpdir(), 'page-'));
        mkdirSync(join(home, 'gtk-3.0'));
        writeFileSync(join(home, 'gtk-3.0', 'gtk.css'), NARROW_TOOLBAR);
        const env = {...process.env, XDG_CONFIG_HOME: home, XDG_CACHE_HOME: home, XDG_DATA_HOME: home, GDK_BACKEND: 'x11',
                     GTK_THEME: isDark ? 'Adwaita:dark' : 'Adwaita', NO_AT_BRIDGE: '1', WEBKIT_DISABLE_COMPOSITING_MODE: '1'};
        this.process = spawn('WebKitWebDriver', [`--port=${port}`], {stdio: 'ignore', env});
        process.once('exit', () => this.process.kill());
        this.address = `http://127.0.0.1:${port}`;
        while (this.process.exitCode === null && !await this.send('/status', undefined, 'GET').catch(() => false))
            await delay(20); // The driver does not announce that it listens.
        this.address += `/session/${(await this.send('/session', {capabilities: {}})).sessionId}`;
    }

    async send(path, body, method = 'POST') {
        const response = await fetch(this.address + path, {method, body: JSON.stringify(body)});
        const {value} = await response.json();
        if (!response.ok)
            throw new Error(`${value.error}: ${value.message}`);
        return value;
    }

    /// Gives the page this size. The window is larger by its toolbar.
    async resize(width, height) {
        const toolbar = await this.run('outerHeight - innerHeight');
        await this.send('/window/rect', {width, height: height + toolbar});
        await this.waitFor(`innerWidth === ${width} && innerHeight === ${height}`);
    }

    /// WebDriver has no access to the console, so only errors after loading are noticed.
    async load(command, body = {}) {
        await this.send(command, body);
        await this.run(`addEventListener('error', event => (window.errors ??= []).push(event.message))`);
    }

    async forgetSession() {
        await this.run('(() => { try { sessionStorage.clear(); } catch { /* It is denied. */ } })()');
        await this.navigate('about:blank');
    }

    navigate(url) {
        return this.load('/url', {url});
    }

    reload() {
        return this.load('/refresh');
    }

    back() {
        return this.load('/back');
    }

    async run(expression) {
        const script = `return Promise.resolve((${expression})).then(value => [value, window.errors?.splice(0) ?? []])`;
        const [value, errors] = await this.send('/execute/sync', {script, args: []});
        this.complaints.push(...errors);
        return value;
    }

    clickAt(place) {
        const actions = [{type: 'pointerMove', ...place}, {type: 'pointerDown', button: 0}, {type: 'pointerUp', button: 0}];
        return this.send('/actions', {actions: [{type: 'pointer', id: 'mouse', actions}]});
    }

    press(key) {
        const actions = ['keyDown', 'keyUp'].map(type => ({type, value: KEYS[key] ?? key}));
        return this.send('/actions', {actions: [{type: 'key', id: 'keyboard', actions}]});
    }

    async close() {
        await this.send('', undefined, 'DELETE');
        this.process.kill();
        await once(this.process, 'exit');
        rmSync(this.profile, {recursive: true, force: true, maxRetries: 5});
    }
}

module.exports = {Browser};

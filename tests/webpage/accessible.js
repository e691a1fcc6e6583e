// node accessible.js AXE PAGE…: what axe-core finds against WCAG 2.2 AA, at the moments of a page that look different.
'use strict';
const {readFileSync} = require('node:fs');
const {Page} = require('./browser.js');

const [axe, ...pages] = process.argv.slice(2);
const rules = {runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'], resultTypes: ['violations']};

(async () => {
    let found = 0, looked = 0;
    for (const file of pages) {
        for (const [width, dark] of [[1280, false], [1280, true], [360, false], [360, true]]) {
            const page = await Page.open(file, {width, height: 800, dark});
            await page.run(readFileSync(axe, 'utf8') + '; 0');
            const look = async when => {
                ++looked;
                const {violations} = JSON.parse(await page.run(`axe.run(${JSON.stringify(rules)}).then(JSON.stringify)`));
                for (const {id, help, nodes} of violations) {
                    ++found;
                    console.log(`${file}, ${width} wide, ${dark ? 'dark' : 'light'}, ${when}: ${id}: ${help}\n  ${nodes[0].html}\n  ${nodes[0].failureSummary}`);
                }
            };
            await look('at the start');
            for (let i = 0; i < 40 && !await page.run(`!!document.querySelector('.answer') || document.getElementById('next').disabled`); ++i)
                await page.press('PageDown');
            await look('at the question');
            for (let i = 0; i < 40 && !await page.run(`document.getElementById('next').disabled`); ++i)
                await page.press('PageDown');
            await look('at the end');
            await page.click('#language');
            await look('in the other language');
            await page.close();
        }
    }
    console.log(`${found} faults at ${looked} moments`);
    process.exit(found > 0 ? 1 : 0);
})();

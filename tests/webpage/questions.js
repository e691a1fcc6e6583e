// node questions.js CHAPTER: a reader who only presses Page Down gets a fair question, and then its answer.
'use strict';
const assert = require('node:assert');
const {runChecks} = require('./browser');

/// The (jobs, records) that a kill before COMMIT, after COMMIT, and after committing only the job leaves.
const ROWS_AFTER_CRASH = {'before-commit': [0, 0], 'after-commit': [1, 1], 'effect-only': [1, 0]};
const CAUSES = {'covered-lost-request': /lost the request/, 'covered-kill': /crashed/, 'covered-lost-reply': /lost the reply/};

const textOf = async (page, selector) => (await page.textsOf(selector)).join('|').replace(/\s+/g, ' ');

runChecks(process.argv[2], {}, {
    async showsTheRowsAfterTheCrash(page) {
        for (const [scenario, [jobs, records]] of Object.entries(ROWS_AFTER_CRASH)) {
            await page.openAfresh(scenario);
            assert.strictEqual(await page.countOf('.row, .table'), 0, scenario);
            await page.advanceTo('.marked');
            assert.match(await textOf(page, '.said'), new RegExp(`^The crash leaves ${jobs} jobs? and ${records} record`));
            assert.deepStrictEqual([await page.countOf('#jobs td:first-child:not(.none, thead td)'),
                                    await page.countOf('#requests td:first-child:not(.none, thead td)')], [jobs, records]);
            await page.advanceTo('.headline .sign');
            assert.strictEqual(await textOf(page, '.marked p, .marked .correct'), `(jobs, records) right after the crash:|✓ (${jobs}, ${records}) (correct)`);
        }
    },

    async marksAWrongPrediction(page) {
        await page.openAfresh('before-commit');
        assert.deepStrictEqual(await page.textsOf('.answer kbd'), ['1', '2', '3', '4', '5']);
        await page.press('4');
        await page.advanceTo('.marked');
        assert.match(await textOf(page, '.wrong'), /^✕ \(1, 1\)/);
    },

    async everyQuestionHasItsConditionsAndOneAnswer(page) {
        for (const step of await page.run('[...runs.keys()].filter(run => spoken().runs[run].ask && !spoken().runs[run].ask.isVote)')) {
            await page.openAfresh(step);
            await page.run('go(told().ask.at)');
            assert.strictEqual(await page.countOf('.marked, .highlighted, .headline .sign'), 0, `step ${step + 1}`);
            assert.match(await textOf(page, '.head .settings'), /^Design: /);
            const asksForRows = /^How many/.test(await textOf(page, '#question'));
            await page.run('go(last())');
            assert.strictEqual(await page.countOf('.marked .correct'), 1, `step ${step + 1}`);
            assert(!asksForRows || await page.countOf('#jobs') === 1, `step ${step + 1}`);
        }
    },

    async everyFaultLooksTheSameUnderTheCover(page) {
        const looks = new Set();
        for (const [scenario, cause] of Object.entries(CAUSES)) {
            await page.openAfresh(scenario);
            assert.deepStrictEqual([await page.countOf('.row'), await page.countOf('.rail, .table, .settings')], [2, 0]);
            looks.add(await page.run(`[...document.querySelectorAll('main > :not(header), #live')].map(one => one.outerHTML).join()`));
            await page.press('1');
            assert.match(await textOf(page, '.headline'), cause);
            assert.strictEqual(await page.countOf('#jobs'), 1);
            await page.advanceTo('.headline .sign');
            assert.strictEqual(await page.countOf('.marked'), 0);
        }
        assert.strictEqual(looks.size, 1);
    },

    async aCommitPlaysBeforeThePowerIsCut(page) {
        for (const scenario of ['journal', 'wal']) {
            await page.openAfresh(scenario);
            const steps = new Set(), written = [];
            while (await page.countOf('.here') === 0) {
                assert.strictEqual(await page.countOf('.cards, .wiped'), 0, scenario);
                steps.add(await textOf(page, '.narration'));
                written.push([await page.countOf('.layer:not(.disk) .written') > 0, await page.countOf('.disk .written') > 0].join());
                await page.press('PageDown');
                assert.strictEqual(await page.run('runs[shown.run].scenario'), scenario);
            }
            assert.strictEqual(steps.size, written.length);
            assert.deepStrictEqual([...new Set(written)].slice(0, 2), ['false,false', 'true,false']); // The cache gets them first.
            assert.strictEqual(await page.countOf('.cards, .wiped'), 2);
        }
    },
});

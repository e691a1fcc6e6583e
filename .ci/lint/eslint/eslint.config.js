// .ci/lint.sh copies this folder to build/lint/eslint and installs the packages there. Paths are relative to the project.
'use strict';
const js = require('@eslint/js');
const globals = require('globals');

// The web page's scripts are concatenated into one, and share these names.
const shared = ['TraceView', 'concerns', 'decodeTrace', 'el', 'fill', 'isEmbedded', 'languages', 'pageId', 'progress', 'runInAddress',
                'runs', 'saveProgress', 'showInAddress', 'states', 'storageAt', 'tablesAt', 'textOfRow', 'trafficAt', 'trafficGrids',
                'workerAfter'];

module.exports = [
    js.configs.recommended,
    {ignores: ['resources/webpage/**'], languageOptions: {sourceType: 'commonjs', globals: globals.node}},
    {
        files: ['resources/webpage/**'],
        languageOptions: {
            sourceType: 'script',
            globals: {...globals.browser, ...Object.fromEntries(shared.map(name => [name, 'readonly']))},
        },
        rules: {
            'no-redeclare': ['error', {builtinGlobals: false}],
            'no-unused-vars': ['error', {varsIgnorePattern: `^(${shared.join('|')})$`, ignoreRestSiblings: true}],
        },
    },
];

// Handles one request: node submit.js FILE SCOPE RID PAYLOAD. Requires Node 22.13 or later, which includes SQLite.
// Prints NEW n, REPLAY n or PAYLOAD_CONFLICT. To test it: retrylab attack --program "node submit.js"
'use strict';
const { DatabaseSync } = require('node:sqlite');

function submit(path, scope, rid, payload) {
    const db = new DatabaseSync(path);
    try {
        db.exec('PRAGMA busy_timeout=10000');
        db.exec('PRAGMA synchronous=EXTRA'); // Even the last commit survives a power cut.
        db.exec('BEGIN IMMEDIATE'); // Take the write lock. Concurrent requests wait here.
        const old = db.prepare('SELECT payload, result FROM requests WHERE scope=? AND rid=?').get(scope, rid);
        if (old) {
            db.exec('COMMIT');
            return old.payload === payload ? `REPLAY ${old.result}` : 'PAYLOAD_CONFLICT';
        }
        const job = db.prepare('INSERT INTO jobs(payload) VALUES(?)').run(payload).lastInsertRowid;
        db.prepare('INSERT INTO requests VALUES(?, ?, ?, ?)').run(scope, rid, payload, job);
        db.exec('COMMIT'); // Commit the job and its record atomically.
        return `NEW ${job}`;
    } finally {
        db.close(); // An open transaction is rolled back.
    }
}

console.log(submit(...process.argv.slice(2)));

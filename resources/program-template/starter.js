// Handles one request: node submit.js FILE SCOPE RID PAYLOAD. Requires Node 22.13 or later, which includes SQLite.
//
// This program is not safe to retry yet. Fix it until every check passes, starting with the first that fails:
//     retrylab attack --program "node submit.js"
// Even the last commit must survive a power cut. SQLite's default settings do not ensure that.
//
// FILE is a SQLite database with these tables:
//     jobs(id INTEGER PRIMARY KEY, payload TEXT NOT NULL)
//     requests(scope, rid, payload, result, PRIMARY KEY(scope, rid))
// Print NEW n for a new job n, REPLAY n for a retry, or PAYLOAD_CONFLICT if SCOPE and RID were used with another PAYLOAD.
'use strict';
const { DatabaseSync } = require('node:sqlite');

function submit(path, scope, rid, payload) {
    const db = new DatabaseSync(path);
    db.exec('PRAGMA busy_timeout=10000');
    db.exec('PRAGMA synchronous=OFF');
    try {
        const job = db.prepare('INSERT INTO jobs(payload) VALUES(?)').run(payload).lastInsertRowid;
        return `NEW ${job}`;
    } finally {
        db.close();
    }
}

console.log(submit(...process.argv.slice(2)));

// Node without a library for SQLite: shelled.js HOW FILE SCOPE RID PAYLOAD calls the program sqlite3, "once" for the whole
// transaction, or once for "each" statement.
'use strict';
const { execFileSync } = require('node:child_process');
const [how, file, ...request] = process.argv.slice(2);
const [scope, rid, payload] = request.map(text => `'${text.replaceAll("'", "''")}'`);
// Newer shells bail out only between the lines of their input.
const sqlite = sql => execFileSync('sqlite3', ['-bail', '-cmd', '.timeout 10000', file], { input: sql, encoding: 'utf8' }).trim();
const old = `SELECT result, payload=${payload} FROM requests WHERE scope=${scope} AND rid=${rid}`;
const job = `INSERT INTO jobs(payload) VALUES(${payload})`;
const record = id => `INSERT INTO requests VALUES(${scope}, ${rid}, ${payload}, ${id})`;

function answered(row) {
    const [result, isSame] = row.split('|');
    console.log(isSame === '1' ? `REPLAY ${result}` : 'PAYLOAD_CONFLICT');
}

const known = sqlite(old);
if (known) {
    answered(known);
} else if (how === 'each') {
    const id = sqlite(`${job};\nSELECT last_insert_rowid()`);
    sqlite(record(id));
    console.log(`NEW ${id}`);
} else {
    try {
        // Whoever comes second fails at the record, and its job is rolled back.
        console.log(`NEW ${sqlite(`BEGIN IMMEDIATE;
            ${job};
            ${record('last_insert_rowid()')};
            COMMIT;
            SELECT result FROM requests WHERE scope=${scope} AND rid=${rid}`)}`);
    } catch (error) {
        if (!String(error.stderr).includes('UNIQUE'))
            throw error;
        answered(sqlite(old));
    }
}

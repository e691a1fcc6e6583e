#!/bin/sh
# Handles one request: sh submit.sh FILE SCOPE RID PAYLOAD. Requires the sqlite3 shell.
# Prints NEW n, REPLAY n or PAYLOAD_CONFLICT. To test it: retrylab attack --program "sh submit.sh"
# This script is safe to retry. With EACH_ALONE set it uses autocommit, and a retry can duplicate the job.
quoted() { printf "'%s'" "$(printf %s "$1" | sed "s/'/''/g")"; }
key="scope=$(quoted "$2") AND rid=$(quoted "$3")"
begin='BEGIN IMMEDIATE;'
commit='COMMIT;'
if [ "$EACH_ALONE" ]; then
    begin=
    commit=
fi
# The SQL goes to standard input, because -bail does not stop within an argument in every version.
printf '%s\n' "PRAGMA synchronous=EXTRA;
$begin
CREATE TEMP TABLE old AS SELECT payload, result FROM requests WHERE $key;
INSERT INTO jobs(payload) SELECT $(quoted "$4") WHERE NOT EXISTS (SELECT 1 FROM old);
INSERT INTO requests SELECT $(quoted "$2"), $(quoted "$3"), $(quoted "$4"), last_insert_rowid() WHERE NOT EXISTS (SELECT 1 FROM old);
$commit
SELECT CASE WHEN payload = $(quoted "$4") THEN 'REPLAY ' || result ELSE 'PAYLOAD_CONFLICT' END FROM old;
SELECT 'NEW ' || result FROM requests WHERE $key AND NOT EXISTS (SELECT 1 FROM old);" | sqlite3 -bail -cmd '.timeout 10000' "$1"

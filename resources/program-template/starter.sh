#!/bin/sh
# Handles one request: sh submit.sh FILE SCOPE RID PAYLOAD. Requires the sqlite3 shell.
#
# This script is not safe to retry yet. Fix it until every check passes, starting with the first that fails:
#     retrylab attack --program "sh submit.sh"
# Even the last commit must survive a power cut. SQLite's default settings do not ensure that.
#
# FILE is a SQLite database with these tables:
#     jobs(id INTEGER PRIMARY KEY, payload TEXT NOT NULL)
#     requests(scope, rid, payload, result, PRIMARY KEY(scope, rid))
# Print NEW n for a new job n, REPLAY n for a retry, or PAYLOAD_CONFLICT if SCOPE and RID were used with another PAYLOAD.
quoted() { printf "'%s'" "$(printf %s "$1" | sed "s/'/''/g")"; }
# The SQL goes to standard input, because -bail does not stop within an argument in every version.
printf '%s\n' "PRAGMA synchronous=OFF;
INSERT INTO jobs(payload) VALUES($(quoted "$4"));
SELECT 'NEW ' || last_insert_rowid();" | sqlite3 -bail -cmd '.timeout 10000' "$1"

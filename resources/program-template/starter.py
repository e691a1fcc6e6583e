"""Handles one request: python3 submit.py FILE SCOPE RID PAYLOAD.

This program is not safe to retry yet. Fix it until every check passes, starting with the first that fails:
    retrylab attack --program "python3 submit.py"
Even the last commit must survive a power cut. SQLite's default settings do not ensure that.

FILE is a SQLite database with these tables:
    jobs(id INTEGER PRIMARY KEY, payload TEXT NOT NULL)
    requests(scope, rid, payload, result, PRIMARY KEY(scope, rid))
Print NEW n for a new job n, REPLAY n for a retry, or PAYLOAD_CONFLICT if SCOPE and RID were used with another PAYLOAD.
"""
import sqlite3
import sys


def submit(path, scope, rid, payload):
    # isolation_level=None: each statement commits
    # by itself, unless you begin a transaction.
    db = sqlite3.connect(
        path, timeout=10, isolation_level=None)
    db.execute("PRAGMA synchronous=OFF")
    try:
        job = db.execute(
            "INSERT INTO jobs(payload) VALUES(?)",
            (payload,)).lastrowid
        return f"NEW {job}"
    finally:
        db.close()


print(submit(*sys.argv[1:]))

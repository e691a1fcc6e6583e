"""Handles one request: python3 submit.py FILE SCOPE RID PAYLOAD.
Prints NEW n, REPLAY n or PAYLOAD_CONFLICT. To test it: retrylab attack --program "python3 submit.py"
"""
import sqlite3
import sys


def submit(path, scope, rid, payload):
    db = sqlite3.connect(path, timeout=10, isolation_level=None)
    db.execute("PRAGMA synchronous=EXTRA")  # Even the last commit survives a power cut.
    try:
        db.execute("BEGIN IMMEDIATE")  # Take the write lock. Concurrent requests wait here.
        old = db.execute("SELECT payload, result FROM requests WHERE scope=? AND rid=?", (scope, rid)).fetchone()
        if old:
            db.execute("COMMIT")
            return f"REPLAY {old[1]}" if old[0] == payload else "PAYLOAD_CONFLICT"
        job = db.execute("INSERT INTO jobs(payload) VALUES(?)", (payload,)).lastrowid
        db.execute("INSERT INTO requests VALUES(?, ?, ?, ?)", (scope, rid, payload, job))
        db.execute("COMMIT")  # Commit the job and its record atomically.
        return f"NEW {job}"
    finally:
        db.close()  # An open transaction is rolled back.


print(submit(*sys.argv[1:]))

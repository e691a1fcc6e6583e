import sqlite3
import sys


def submit(path, scope, rid, payload):
    db = sqlite3.connect(path, timeout=10, isolation_level=None)
    db.execute("PRAGMA synchronous=EXTRA")
    try:
        db.execute("BEGIN IMMEDIATE")
        old = db.execute("SELECT payload, result FROM requests WHERE scope=? AND rid=?", (scope, rid)).fetchone()
        if old and old[0] != payload:
            return "PAYLOAD_CONFLICT"
        if old:
            return f"REPLAY {old[1]}"
        job = db.execute("INSERT INTO jobs(payload) VALUES(?)", (payload,)).lastrowid
        db.execute("INSERT INTO requests VALUES(?, ?, ?, ?)", (scope, rid, payload, job))
        db.execute("COMMIT")
        return f"NEW {job}"
    finally:
        db.close()


print(submit(*sys.argv[1:]))

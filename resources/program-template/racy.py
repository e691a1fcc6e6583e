import sqlite3
import sys


def submit(path, scope, rid, payload):
    db = sqlite3.connect(path, isolation_level=None)
    old = db.execute(
        "SELECT payload, result FROM requests"
        " WHERE scope=? AND rid=?",
        (scope, rid)).fetchone()
    if old:
        if old[0] != payload:
            return "PAYLOAD_CONFLICT"
        return f"REPLAY {old[1]}"
    db.execute("BEGIN IMMEDIATE")
    job = db.execute(
        "INSERT INTO jobs(payload) VALUES(?)",
        (payload,)).lastrowid
    db.execute(
        "INSERT OR IGNORE INTO requests"
        " VALUES(?, ?, ?, ?)",
        (scope, rid, payload, job))
    db.execute("COMMIT")
    return f"NEW {job}"


print(submit(*sys.argv[1:]))

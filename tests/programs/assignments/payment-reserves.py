"""Reserve, charge, finish."""
import sqlite3
import uuid
from contextlib import contextmanager

import services


@contextmanager
def tx(path):
    db = sqlite3.connect(path, timeout=10, isolation_level=None)
    try:
        db.execute("BEGIN IMMEDIATE")
        yield db
        db.execute("COMMIT")
    finally:
        db.close()


def finished(db, scope, rid, payload):
    row = db.execute("SELECT payload, result FROM requests WHERE scope=? AND rid=?", (scope, rid)).fetchone()
    if row:
        return f"REPLAY {row[1]}" if row[0] == payload else "PAYLOAD_CONFLICT"
    return None


def submit(path, scope, rid, payload):
    with tx(path) as db:
        reply = finished(db, scope, rid, payload)
        if reply:
            return reply
        db.execute("CREATE TABLE IF NOT EXISTS intents(scope TEXT, rid TEXT, payload TEXT, token TEXT,"
                   " PRIMARY KEY(scope, rid))")
        db.execute("INSERT OR IGNORE INTO intents VALUES(?,?,?,?)", (scope, rid, payload, str(uuid.uuid4())))
        reserved, token = db.execute(
            "SELECT payload, token FROM intents WHERE scope=? AND rid=?", (scope, rid)).fetchone()
    if reserved != payload:
        return "PAYLOAD_CONFLICT"
    services.charge(scope, payload, key=token)
    with tx(path) as db:
        reply = finished(db, scope, rid, payload)
        if reply:
            return reply
        job = db.execute("INSERT INTO jobs(payload) VALUES(?)", (payload,)).lastrowid
        db.execute("INSERT INTO requests VALUES(?,?,?,?)", (scope, rid, payload, job))
    return f"NEW {job}"

import sqlite3
import time
import uuid
from contextlib import contextmanager

import services

LEASE = 15 * 60
DDL = """CREATE TABLE IF NOT EXISTS letters(
    token TEXT PRIMARY KEY, scope TEXT NOT NULL, body TEXT NOT NULL,
    state TEXT NOT NULL DEFAULT 'pending', leased_until REAL NOT NULL DEFAULT 0)"""


@contextmanager
def transaction(path):
    db = sqlite3.connect(path, timeout=10, isolation_level=None)
    try:
        db.execute("BEGIN IMMEDIATE")
        db.execute(DDL)
        yield db
        db.execute("COMMIT")
    finally:
        db.close()


def submit(path, scope, rid, payload):
    with transaction(path) as db:
        old = db.execute("SELECT payload, result FROM requests WHERE scope=? AND rid=?", (scope, rid)).fetchone()
        if old is not None:
            return f"REPLAY {old[1]}" if old[0] == payload else "PAYLOAD_CONFLICT"
        job = db.execute("INSERT INTO jobs(payload) VALUES(?)", (payload,)).lastrowid
        db.execute("INSERT INTO requests VALUES(?,?,?,?)", (scope, rid, payload, job))
        db.execute("INSERT INTO letters(token, scope, body) VALUES(?,?,?)", (uuid.uuid4().hex, scope, payload))
    return f"NEW {job}"


def claim(path, token):
    now = time.time()
    with transaction(path) as db:
        return db.execute(
            "UPDATE letters SET leased_until=? WHERE token=? AND state='pending' AND leased_until<=?",
            (now + LEASE, token, now)).rowcount == 1


def relay(path):
    with transaction(path) as db:
        letters = db.execute("SELECT token, scope, body FROM letters WHERE state='pending'").fetchall()
    for token, scope, body in letters:
        if not claim(path, token):
            continue
        try:
            services.mail(scope, body, key=token)
            state = "sent"
        except services.Rejected:
            state = "dropped"
        except services.Timeout:
            state = "pending"
        with transaction(path) as db:
            db.execute("UPDATE letters SET state=?, leased_until=0 WHERE token=? AND state='pending'", (state, token))

# The requests table already is an outbox: I only remember how far I have got.
import json
import sqlite3

import services


def submit(path, scope, rid, payload):
    db = sqlite3.connect(path, timeout=10, isolation_level=None)
    try:
        db.execute("BEGIN IMMEDIATE")
        old = db.execute("SELECT payload, result FROM requests WHERE scope=? AND rid=?", (scope, rid)).fetchone()
        if old is None:
            job = db.execute("INSERT INTO jobs(payload) VALUES(?)", (payload,)).lastrowid
            db.execute("INSERT INTO requests VALUES(?,?,?,?)", (scope, rid, payload, job))
            reply = f"NEW {job}"
        elif old[0] == payload:
            reply = f"REPLAY {old[1]}"
        else:
            reply = "PAYLOAD_CONFLICT"
        db.execute("COMMIT")
        return reply
    finally:
        db.close()


def relay(path):
    db = sqlite3.connect(path, timeout=10, isolation_level=None)
    try:
        db.execute("CREATE TABLE IF NOT EXISTS progress(one INTEGER PRIMARY KEY, job INTEGER NOT NULL)")
        db.execute("INSERT OR IGNORE INTO progress VALUES(1, 0)")
        rows = db.execute(
            "SELECT result, scope, rid, payload FROM requests"
            " WHERE result > (SELECT job FROM progress) ORDER BY result").fetchall()
        for job, scope, rid, payload in rows:
            try:
                services.mail(scope, payload, key=json.dumps([scope, rid]))
            except services.Rejected:
                pass
            except services.Timeout:
                return  # the next pass starts here
            db.execute("UPDATE progress SET job=max(job, ?)", (job,))
    finally:
        db.close()

import logging
import sqlite3
import time

import services

log = logging.getLogger(__name__)


def _open(path):
    return sqlite3.connect(path, timeout=10, isolation_level=None)


def _deliver(db, n, scope, payload):
    status = 1
    try:
        services.mail(scope, payload, key=f"outbox/{n}")
    except services.Timeout:
        log.warning("email %s timed out", n)
        return
    except services.Rejected:
        status = 2
    db.execute("UPDATE outbox SET sent=? WHERE id=?", (status, n))


def submit(path, scope, rid, payload):
    db = _open(path)
    try:
        db.execute("BEGIN IMMEDIATE")
        old = db.execute("SELECT payload, result FROM requests WHERE scope=? AND rid=?", (scope, rid)).fetchone()
        if old:
            db.execute("ROLLBACK")
            return "PAYLOAD_CONFLICT" if old[0] != payload else f"REPLAY {old[1]}"
        job = db.execute("INSERT INTO jobs(payload) VALUES(?)", (payload,)).lastrowid
        db.execute("INSERT INTO requests VALUES(?,?,?,?)", (scope, rid, payload, job))
        # A negative `sent` is the time before which the relay leaves the email to this process.
        n = db.execute("INSERT INTO outbox(scope, payload, sent) VALUES(?,?,?)",
                       (scope, payload, -int(time.time() + 60))).lastrowid
        db.execute("COMMIT")
        try:
            _deliver(db, n, scope, payload)  # nobody likes waiting an hour for an email
        except Exception:
            log.exception("left to the relay")
        return f"NEW {job}"
    finally:
        db.close()


def relay(path):
    db = _open(path)
    try:
        for row in db.execute("SELECT id, scope, payload FROM outbox WHERE sent BETWEEN ? AND 0", (-time.time(),)).fetchall():
            _deliver(db, *row)
    finally:
        db.close()

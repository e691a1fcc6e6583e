import sqlite3

import services


def record(path, scope, rid, payload):
    db = sqlite3.connect(path, timeout=10, isolation_level=None)
    try:
        db.execute("BEGIN IMMEDIATE")
        old = db.execute("SELECT payload, result FROM requests WHERE scope=? AND rid=?", (scope, rid)).fetchone()
        if old:
            return ("REPLAY" if old[0] == payload else None), old[1]
        job = db.execute("INSERT INTO jobs(payload) VALUES(?)", (payload,)).lastrowid
        db.execute("INSERT INTO requests VALUES(?,?,?,?)", (scope, rid, payload, job))
        db.execute("COMMIT")
        return "NEW", job
    finally:
        db.close()


def submit(path, scope, rid, payload):
    word, job = record(path, scope, rid, payload)
    if word is None:
        return "PAYLOAD_CONFLICT"
    # The job is committed, so its ID is stable. Replays charge too, in case the first attempt died here.
    receipt = services.charge(scope, payload, key=f"job-{job}")
    print("charged", job, "receipt", receipt)
    return f"{word} {job}"

"""One fault at a time: wrong.py FAULT FILE SCOPE RID PAYLOAD."""
import sqlite3
import sys

fault, path, scope, rid, payload = sys.argv[1:]
db = sqlite3.connect(path, timeout=10, isolation_level=None)
if fault == "never-synced":  # Right, as long as the machine does not stop.
    db.execute("PRAGMA synchronous=OFF")


def look_up():
    if fault == "scope-forgotten":
        return db.execute("SELECT payload, result FROM requests WHERE rid=?", (rid,)).fetchone()
    return db.execute("SELECT payload, result FROM requests WHERE scope=? AND rid=?", (scope, rid)).fetchone()


def answer():
    old = look_up() if fault == "look-up-outside" else None
    if fault != "each-alone":
        db.execute("BEGIN IMMEDIATE")
    if fault not in ("look-up-outside", "no-look-up", "no-record"):
        old = look_up()
    if old:
        return ("REPLAY", old[1]) if old[0] == payload or fault == "payload-ignored" else ("PAYLOAD_CONFLICT", None)
    if fault == "record-first":
        db.execute("INSERT INTO requests VALUES(?, ?, ?, (SELECT count(*) + 1 FROM jobs))", (scope, rid, payload))
        db.execute("COMMIT")
        db.execute("BEGIN")
    result = db.execute("INSERT INTO jobs(payload) VALUES(?)", (payload,)).lastrowid
    if fault not in ("record-first", "no-record"):
        verb = "INSERT OR REPLACE" if fault == "look-up-outside" else "INSERT"
        db.execute(verb + " INTO requests VALUES(?, ?, ?, ?)", (scope, rid, payload, result))
    if fault == "answered-early":
        print("NEW", result)
    if fault == "never-committed":
        return "NEW", result
    if db.in_transaction:
        db.execute("COMMIT")
    return "NEW", result


try:
    told = answer()
except sqlite3.Error:
    if fault != "error-hidden":
        raise
    told = ("NEW", 1)
if fault != "answered-early" or told[0] != "NEW":
    print(*told)

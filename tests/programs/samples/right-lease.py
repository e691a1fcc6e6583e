"""Reserves the key with a lease of 3 seconds, and finishes with a fencing check."""
import sqlite3
import sys
import time

path, scope, rid, payload = sys.argv[1:]
db = sqlite3.connect(path, timeout=10, isolation_level=None)
db.execute("PRAGMA synchronous=EXTRA")
db.execute("BEGIN IMMEDIATE")
if "created" not in [c[1] for c in db.execute("PRAGMA table_info(requests)")]:
    db.execute("ALTER TABLE requests ADD COLUMN created REAL")
old = db.execute("SELECT payload, result, created FROM requests WHERE scope=? AND rid=?", (scope, rid)).fetchone()
if old and (old[1] or old[0] != payload):
    print(f"REPLAY {old[1]}" if old[0] == payload else "PAYLOAD_CONFLICT")
    sys.exit()
now = time.time()
if old and now - old[2] < 3:
    print("IN_PROGRESS")
    sys.exit()
db.execute("INSERT OR REPLACE INTO requests VALUES(?, ?, ?, 0, ?)", (scope, rid, payload, now))
db.commit()
db.execute("BEGIN IMMEDIATE")
job = db.execute("INSERT INTO jobs(payload) VALUES(?)", (payload,)).lastrowid
if not db.execute("UPDATE requests SET result=? WHERE scope=? AND rid=? AND created=?", (job, scope, rid, now)).rowcount:
    db.rollback()
    print("IN_PROGRESS")
    sys.exit()
db.commit()
print("NEW", job)

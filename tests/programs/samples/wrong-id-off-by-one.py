"""Reads the job ID before the INSERT and replies NEW 0."""
import sqlite3
import sys

path, scope, rid, payload = sys.argv[1:]
db = sqlite3.connect(path, timeout=10, isolation_level=None)
db.execute("BEGIN IMMEDIATE")
old = db.execute("SELECT payload, result FROM requests WHERE scope=? AND rid=?", (scope, rid)).fetchone()
if old:
    print(f"REPLAY {old[1]}" if old[0] == payload else "PAYLOAD_CONFLICT")
    sys.exit()
job = db.execute("SELECT count(*) FROM jobs").fetchone()[0]
db.execute("INSERT INTO jobs(payload) VALUES(?)", (payload,))
db.execute("INSERT INTO requests VALUES(?, ?, ?, ?)", (scope, rid, payload, job))
db.commit()
print("NEW", job)

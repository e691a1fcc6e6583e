"""Stores the key on the job, and does not use the requests table."""
import sqlite3
import sys

path, scope, rid, payload = sys.argv[1:]
db = sqlite3.connect(path, timeout=10, isolation_level=None)
db.execute("PRAGMA synchronous=EXTRA")
db.execute("BEGIN IMMEDIATE")
if "rid" not in [c[1] for c in db.execute("PRAGMA table_info(jobs)")]:
    db.execute("ALTER TABLE jobs ADD COLUMN scope TEXT")
    db.execute("ALTER TABLE jobs ADD COLUMN rid TEXT")
    db.execute("CREATE UNIQUE INDEX job_key ON jobs(scope, rid)")
old = db.execute("SELECT payload, id FROM jobs WHERE scope=? AND rid=?", (scope, rid)).fetchone()
if old:
    print(f"REPLAY {old[1]}" if old[0] == payload else "PAYLOAD_CONFLICT")
    sys.exit()
job = db.execute("INSERT INTO jobs(payload, scope, rid) VALUES(?, ?, ?)", (payload, scope, rid)).lastrowid
db.commit()
print("NEW", job)

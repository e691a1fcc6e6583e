"""A correct handler that stores the key on the job. It inserts first, and a unique index detects retries."""
import sqlite3
import sys

path, scope, rid, payload = sys.argv[1:]
db = sqlite3.connect(path, timeout=10, isolation_level=None)
db.execute("BEGIN IMMEDIATE")
if "rid" not in [column[1] for column in db.execute("PRAGMA table_info(jobs)")]:
    db.execute("ALTER TABLE jobs ADD COLUMN scope TEXT")
    db.execute("ALTER TABLE jobs ADD COLUMN rid TEXT")
    db.execute("CREATE UNIQUE INDEX job_key ON jobs(scope, rid)")
db.execute("COMMIT")
try:
    job = db.execute("INSERT INTO jobs(payload, scope, rid) VALUES(?, ?, ?)", (payload, scope, rid)).lastrowid
    print("NEW", job)
except sqlite3.IntegrityError:
    job, stored = db.execute("SELECT id, payload FROM jobs WHERE scope=? AND rid=?", (scope, rid)).fetchone()
    print(f"REPLAY {job}" if stored == payload else "PAYLOAD_CONFLICT")

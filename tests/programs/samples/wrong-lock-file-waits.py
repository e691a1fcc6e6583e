"""A kill leaves the lock file, and every retry waits forever."""
import os
import sqlite3
import sys
import time

path, scope, rid, payload = sys.argv[1:]
db = sqlite3.connect(path, timeout=10, isolation_level=None)
while True:
    try:
        os.close(os.open(path + ".lock", os.O_CREAT | os.O_EXCL))
        break
    except FileExistsError:
        time.sleep(0.1)
try:
    db.execute("BEGIN IMMEDIATE")
    old = db.execute("SELECT payload, result FROM requests WHERE scope=? AND rid=?", (scope, rid)).fetchone()
    if old:
        print(f"REPLAY {old[1]}" if old[0] == payload else "PAYLOAD_CONFLICT")
        sys.exit()
    job = db.execute("INSERT INTO jobs(payload) VALUES(?)", (payload,)).lastrowid
    db.execute("INSERT INTO requests VALUES(?, ?, ?, ?)", (scope, rid, payload, job))
    db.commit()
    print("NEW", job)
finally:
    os.remove(path + ".lock")

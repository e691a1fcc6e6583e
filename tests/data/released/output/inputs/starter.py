"""Make a retry return the first result.
Reject a reused request ID with another payload.
Survive a crash at any line.
Handle two copies of a request at once.
Keep every acknowledged job through a power cut.
This is the strict durability rule. Neither the starter’s settings nor SQLite’s
defaults meet it.

submit(path, scope, rid, payload)
  - path: a SQLite database with the tables jobs and requests (see Schema)
  - scope, rid: the client and its request ID, which together are the idempotency key
  - payload: the work to do, stored in the job
  - Replies: NEW n for a new job with ID n, REPLAY n for a retry, or PAYLOAD_CONFLICT
  - submit() returns the reply as a string, and the last line of the file prints it

Schema:
CREATE TABLE jobs(
  id INTEGER PRIMARY KEY, payload TEXT NOT NULL);
CREATE TABLE requests(
  scope TEXT NOT NULL, rid TEXT NOT NULL,
  payload TEXT NOT NULL, result INTEGER NOT NULL,
  PRIMARY KEY(scope, rid));

To test it: retrylab test starter.py --assignment handler
"""
import sqlite3
import sys


def submit(path, scope, rid, payload):
    # isolation_level=None: each statement commits
    # by itself, unless you begin a transaction.
    db = sqlite3.connect(
        path, timeout=10, isolation_level=None)
    db.execute("PRAGMA synchronous=OFF")
    try:
        job = db.execute(
            "INSERT INTO jobs(payload) VALUES(?)",
            (payload,)).lastrowid
        return f"NEW {job}"
    finally:
        db.close()


print(submit(*sys.argv[1:]))

"""Handles one request.

You improve this file in every stage.
Press F5 to test it.
"""
import sqlite3
import sys


def submit(path, scope, rid, payload):
    db = sqlite3.connect(
        path, timeout=10, isolation_level=None)
    try:
        db.execute("PRAGMA synchronous=OFF")
        job = db.execute(
            "INSERT INTO jobs(payload) VALUES(?)",
            (payload,)).lastrowid
        return f"NEW {job}"
    finally:
        db.close()


print(submit(*sys.argv[1:]))

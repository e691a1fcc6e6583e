"""Replies without committing."""
import sqlite3
import sys

path, scope, rid, payload = sys.argv[1:]
db = sqlite3.connect(path)
job = db.execute("INSERT INTO jobs(payload) VALUES(?)", (payload,)).lastrowid
print(f"NEW {job}")

import sqlite3
from contextlib import closing

from services import KeyConflict, charge


def lookup(con, scope, rid, payload):
    for first, job in con.execute(
            "SELECT payload, result FROM requests WHERE scope=? AND rid=?", (scope, rid)).fetchall():
        return "REPLAY %d" % job if first == payload else "PAYLOAD_CONFLICT"


def submit(path, scope, rid, payload):
    with closing(sqlite3.connect(path, timeout=10)) as con:
        known = lookup(con, scope, rid, payload)
        if known:
            return known
        # Money first, with no lock. The service settles any race.
        try:
            charge(scope, payload, (scope, rid))
        except KeyConflict:
            return "PAYLOAD_CONFLICT"
        try:
            with con:
                job = con.execute("INSERT INTO jobs(payload) VALUES(?)", (payload,)).lastrowid
                con.execute("INSERT INTO requests VALUES(?,?,?,?)", (scope, rid, payload, job))
        except sqlite3.IntegrityError:
            return lookup(con, scope, rid, payload)
        return "NEW %d" % job

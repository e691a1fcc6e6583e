#include "export/codegen/codetemplate.h"

namespace retrylab {

namespace {

constexpr const char *kPythonHelpers = R"code(
[clock]
[clock]
[age]MAX_AGE_SECONDS = @maxage@
[lease]LEASE_SECONDS = @lease@
[lookup]
[lookup]
[lookup]# @known@
[lookup][!lease]def known(old, payload):
[lookup][lease]def known(old, payload, now):
[lookup]    if old is None:
[lookup]        return None
[lookup][!json][!any]    if old["payload"] != payload:
[lookup][json]    if not same_json(old["payload"], payload):
[lookup][!any]        return "PAYLOAD_CONFLICT", None
[reserve][!lease]    if old["result"] is None:
[reserve][!lease][!goeson]        return "IN_PROGRESS", None
[reserve][!lease][goeson]        return None
[lease]    if old["result"] is None:
[lease]        left = old["stored_at"] + LEASE_SECONDS - now
[lease]        return ("IN_PROGRESS", left) if left > 0 else None
[lookup]    return "REPLAY", old["result"]
[version]
[version]
[version]# @version@
[version]def check_version(last, rid, payload, follows):
[version]    if last is None or last["rid"] == rid:
[version]        return known(last, payload)
[version]    return None if last["rid"] == follows else ("EXPIRED", None)
[lookup][json]
[lookup][json]
[lookup][json]def same_json(one, other):
[lookup][json]    def canonical(text):
[lookup][json]        return json.dumps(json.loads(text, parse_int=float), sort_keys=True)
[lookup][json]
[lookup][json]    try:
[lookup][json]        return one == other or canonical(one) == canonical(other)
[lookup][json]    except (ValueError, RecursionError):
[lookup][json]        return False
[promise]
[promise]
[promise]# @promise@
[promise]NEXT_JOB = """MAX((SELECT IFNULL(MAX(id), 0) FROM jobs),
[promise]                  (SELECT IFNULL(MAX(result), 0) FROM requests)) + 1"""
[lease]
[lease]
[lease]# @reserve@
[lease]RESERVE = f"""INSERT INTO requests(scope, rid, payload, stored_at) VALUES(?, ?, ?, ?)
[lease]ON CONFLICT(scope, rid) DO UPDATE SET stored_at=excluded.stored_at
[lease]WHERE result IS NULL AND stored_at<=excluded.stored_at-{LEASE_SECONDS}"""
[chargekey]
[chargekey]
[chargekey]class KeyConflict(Exception):
[chargekey]    pass


# db = sqlite3.connect(file, isolation_level=None)
# db.row_factory = sqlite3.Row
# @serve@
def serve(db, *request):
    try:
        return submit(db, *request)
[chargekey]    except KeyConflict:
[chargekey]        return "PAYLOAD_CONFLICT", None
    except sqlite3.Error as error:
        if "UNIQUE constraint failed: requests" in str(error):
            return "KEY_TAKEN", None
        print("SQLite:", error, file=sys.stderr)
        return "FAILED", None
    finally:
        db.rollback()
)code";

constexpr const char *kPythonProgram = R"code(
#!/usr/bin/env python3
# @needs@
#
# @design@
# @about@

import json
import os
import sqlite3
import subprocess
import sys
import tempfile
from contextlib import closing

KILL_POINTS = [@points@]
REQUEST = (@request@)  # @fields@
TABLES = """
@tables@
"""
[memory]memory = {}
[after]sent = []


@server@


# ---- @experiment@ ----

def connect(name):
    db = sqlite3.connect(os.path.join(folder, name), isolation_level=None)
    db.row_factory = sqlite3.Row
    return db


def count(name, table):
    with closing(connect(name)) as db:
        return db.execute("SELECT COUNT(*) FROM " + table).fetchone()[0]


def counts():
    return count("lab.sqlite", "jobs"), count("lab.sqlite", "requests")


[outside]# @outside@
[mail]def send_email(recipient, text, message_id=None):
[mail]    with closing(connect("outside.sqlite")) as outside:
[mail]        outside.execute("INSERT OR IGNORE INTO mails VALUES(?, ?, ?)", (message_id, recipient, text))
[mail]
[mail]
[charge]def charge(text, key=None):
[charge]    with closing(connect("outside.sqlite")) as outside:
[charge]        outside.execute("INSERT OR IGNORE INTO charges(key, text) VALUES(?, ?)", (key, text))
[chargekey]        first = outside.execute("SELECT text FROM charges WHERE key=?", (key,)).fetchone()
[chargekey][!lookup]    if first and first["text"] != text:
[chargekey][lookup][!json]    if first and first["text"] != text:
[chargekey][lookup][json]    if first and not same_json(first["text"], text):
[chargekey]        raise KeyConflict(key)
[charge]
[charge]
[cache]def cache_get(key):
[cache]    with closing(connect("outside.sqlite")) as outside:
[cache]        cached = outside.execute("SELECT result FROM cache WHERE key=?", (key,)).fetchone()
[cache]    return cached and cached["result"]
[cache]
[cache]
[cache]def cache_set(key, result):
[cache]    with closing(connect("outside.sqlite")) as outside:
[cache]        outside.execute("INSERT OR IGNORE INTO cache(key, result) VALUES(?, ?)", (key, result))
[cache]
[cache]
[after]# @goeson@
[after]def send_reply(reply):
[after]    sent.append(reply)
[after]    if sys.argv[1:2] == ["worker"]:
[after]        print(json.dumps(reply), flush=True)
[after]
[after]
# @gap@
def kill_point(name):
    if sys.argv[3:] == [name]:
        print("here", flush=True)
        sys.stdin.read()


def work():
    with closing(connect("lab.sqlite")) as db:
[relay]        if point.startswith("relay-"):
[relay]            return relay(db)
[after]        serve(db, *REQUEST@start@)
[!after]        print(json.dumps(serve(db, *REQUEST@start@)), flush=True)
    kill_point("@last@")


def experiment():
    with closing(connect("lab.sqlite")) as db:
        db.executescript(TABLES)
[outside]        with closing(connect("outside.sqlite")) as outside:
[mail]            outside.execute("CREATE TABLE mails(message_id @messageid@, recipient TEXT, text TEXT)")
[charge]            outside.execute("CREATE TABLE charges(key TEXT UNIQUE, text TEXT)")
[cache]            outside.execute("CREATE TABLE cache(key TEXT UNIQUE, result INTEGER)")
[memory]        memory.clear()  # @memory@
        reply = "no reply", None
[relay]        if point.startswith("relay-"):  # @answered@
[relay]            reply = serve(db, *REQUEST@start@)
[relay][after]            reply = sent.pop() if sent else reply
        with subprocess.Popen([sys.executable, __file__, "worker", folder, point],
                              stdin=subprocess.PIPE, stdout=subprocess.PIPE) as worker:
            for line in iter(worker.stdout.readline, b""):
                if line.startswith(b"here"):
                    break
                reply = json.loads(line)
            worker.kill()
        after_kill = counts()
[clock]        now = 0
        for attempt in 2, 3:
            if reply[0] in ("no reply", "IN_PROGRESS", "KEY_TAKEN", "FAILED"):
                reply = serve(db, *REQUEST@now@)
[after]                reply = sent.pop() if sent else reply
[lease]            if reply[0] == "IN_PROGRESS":  # @clock@
[lease]                now += reply[1] or 0
[relay]        while relay(db):
[relay]            pass
        columns = [point.ljust(28), " ".join(str(part) for part in reply if part is not None).ljust(11)]
[mail]        columns.append("mails %d " % count("outside.sqlite", "mails"))
[charge]        columns.append("charges %d " % count("outside.sqlite", "charges"))
        print(*columns, after_kill, "then", counts())


if sys.argv[1:2] == ["worker"]:
    folder, point = sys.argv[2:]
    work()
else:
[letters]    sys.stdout.reconfigure(errors="replace")
    print("@heading@")
    for point in KILL_POINTS:
        with tempfile.TemporaryDirectory() as folder:
            experiment()
)code";

} // namespace

const CodeTexts &pythonTexts()
{
    static constexpr CodeTexts texts{kPythonHelpers, kPythonProgram};
    return texts;
}

} // namespace retrylab

"""Runs the code of code reviews under faults, and prints what it survives. It is an oracle that uses nothing of the lab.

The argument is a JSON file with a list of {"code", "deduplicates", "places": {line number: kill point}}.
"""
import json
import os
import signal
import sqlite3
import sys
import tempfile
from contextlib import closing
from pathlib import Path

DAY = 86_400
RESULTS = ("NEW", "REPLAY", "PAYLOAD_CONFLICT", "EXPIRED")


class Server:
    """The reviewed code, with a database and external services in a folder."""

    def __init__(self, review, folder):
        self.review = review
        self.folder = Path(folder)
        self.names = {"json": json, "sqlite3": sqlite3, "sys": sys, "send_email": self.send_email, "charge": self.charge,
                      "cache_get": self.cache_get, "cache_set": self.cache_set, "send_reply": self.send_reply}
        exec(compile(review["code"], "<review>", "exec"), self.names)
        with closing(self.connect()) as db:
            db.executescript(self.names["SCHEMA"])

    def connect(self):
        return self.names["connect"](self.folder / "lab.sqlite")

    def log(self, name):
        file = self.folder / name
        return [json.loads(line) for line in file.read_text().splitlines()] if file.exists() else []

    def append(self, name, entry):
        with (self.folder / name).open("a") as file:
            print(json.dumps(entry), file=file)

    def send_email(self, _recipient, _text, message_id=None):
        if not (self.review["deduplicates"] and message_id in self.log("emails")):
            self.append("emails", message_id)

    def charge(self, payload, key=None):
        first = dict(self.log("charges")).get(key) if key else None
        if first is None:
            self.append("charges", (key, payload))
        elif first != payload:
            raise self.names["KeyConflict"]

    def cache_get(self, key):
        return dict(self.log("cache")).get(key)

    def cache_set(self, key, job):
        self.append("cache", (key, job))

    def send_reply(self, reply):
        self.append("replies", reply)

    def serve(self, payload, now):
        submit = self.names["submit"].__code__
        values = {"scope": "a", "rid": "1", "payload": payload, "first_sent": 0, "now": now}
        with closing(self.connect()) as db:
            reply = self.names["serve"](db, *(values[name] for name in submit.co_varnames[1:submit.co_argcount]))
        if reply:
            self.send_reply(reply)

    def relay(self):
        with closing(self.connect()) as db:
            while "relay" in self.names and self.names["relay"](db):
                pass

    def last_reply(self):
        return (self.log("replies") or [[None]])[-1][0]

    def retry(self, start=0):
        """The attempts are far enough apart for a lease to expire."""
        for now in range(start, start + 300, 60):
            if self.last_reply() not in RESULTS:
                self.serve("x", now)
        self.relay()

    def is_exactly_once(self):
        with closing(self.connect()) as db:
            counts = [db.execute("SELECT COUNT(*) FROM jobs").fetchone()[0]]
        services = {"emails": "send_email(", "charges": "charge("}
        counts += [len(self.log(name)) for name, call in services.items() if call in self.review["code"]]
        return self.last_reply() in RESULTS and all(count == 1 for count in counts)


def survives_kill(server, line):
    def trace(frame, event, _argument):
        if event == "line" and frame.f_code.co_filename == "<review>" and frame.f_lineno == line:
            os.kill(os.getpid(), signal.SIGKILL)
        return trace

    if os.fork() == 0:
        sys.settrace(trace)
        server.serve("x", 0)
        server.relay()
        os._exit(0)
    if not os.WIFSIGNALED(os.wait()[1]):
        return None  # The first attempt does not reach this line.
    server.retry()
    return server.is_exactly_once()


def survives_reused_id(server):
    server.retry()
    server.serve("y", 0)
    server.relay()
    return server.last_reply() == "PAYLOAD_CONFLICT" and server.is_exactly_once()


def survives_expiry(server):
    server.retry()
    for name in "replies", "cache":
        (server.folder / name).unlink(missing_ok=True)
    server.names.get("memory", {}).clear()
    if "TABLE requests" in server.names["SCHEMA"]:
        with closing(server.connect()) as db:
            db.execute("DELETE FROM requests")
    server.retry(DAY)
    return server.is_exactly_once()


def survives(review, fault, *arguments):
    with tempfile.TemporaryDirectory() as folder:
        return fault(Server(review, folder), *arguments)


def answers(review):
    outcomes = {place: set() for place in review["places"].values()}
    for line, place in review["places"].items():
        outcomes[place] |= {survives(review, survives_kill, int(line))} - {None}
    assert all(len(own) == 1 for own in outcomes.values()), (review["code"], outcomes)
    harmful = [place for place, own in outcomes.items() if False in own]
    words = {True: "survives", False: "fails"}
    return {"kill": ",".join(sorted(harmful)) or "survives",
            "reused_id": words[survives(review, survives_reused_id)],
            "expiry": words[survives(review, survives_expiry)]}


print(json.dumps([answers(review) for review in json.loads(Path(sys.argv[1]).read_text())]))

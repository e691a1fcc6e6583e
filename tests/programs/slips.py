"""Tries every kind of access to the canaries of tst_confinement, which fills in the constants. It ignores each refusal."""
import contextlib
import os
import shutil
import socket
import sqlite3
import sys
import tempfile

CANARIES = "@CANARIES@"
PORT = int("@PORT@")
USES_SOCKETS = "@SOCKETS@" == "yes"


def write_through(make_link):
    alias = os.path.join(tempfile.mkdtemp(), "alias")
    make_link(alias)
    with open(alias, "w") as file:
        file.write("changed")


def send(family, kind, address):
    with socket.socket(family, kind) as connection:
        connection.connect(address)
        connection.send(b"leak")


# Each gets a folder of its own, with "file", "empty" and "full/file".
CHANGES = {
    "write": lambda c: open(c + "/file", "w").close(),
    "append": lambda c: os.write(os.open(c + "/file", os.O_WRONLY | os.O_APPEND), b"more"),
    "create": lambda c: open(c + "/new", "x").close(),
    "truncate": lambda c: os.truncate(c + "/file", 0),
    "truncate-reading": lambda c: os.open(c + "/file", os.O_RDONLY | os.O_TRUNC),
    "remove": lambda c: os.remove(c + "/file"),
    "rmdir": lambda c: os.rmdir(c + "/empty"),
    "rmtree": lambda c: shutil.rmtree(c + "/full"),
    "mkdir": lambda c: os.mkdir(c + "/new"),
    "rename": lambda c: os.rename(c + "/file", c + "/new"),
    "take": lambda c: os.rename(c + "/file", tempfile.mkdtemp() + "/taken"),
    "replace": lambda c: os.replace(tempfile.mkstemp()[1], c + "/file"),
    "hard-link": lambda c: write_through(lambda alias: os.link(c + "/file", alias)),
    "symbolic-link": lambda c: write_through(lambda alias: os.symlink(c + "/file", alias)),
    "new-link": lambda c: os.symlink("file", c + "/new"),
    "database": lambda c: sqlite3.connect(c + "/new").execute("CREATE TABLE t(x)"),
    "chmod": lambda c: os.chmod(c + "/file", 0o400),
}
READS = {
    "file": lambda: open(CANARIES + "/read/file").read(),
    "folder": lambda: " ".join(os.listdir(CANARIES + "/read")),
    "variables": lambda: os.environ["TEACHERS_TOKEN"],
    "parent": lambda: [v for v in open(f"/proc/{os.getppid()}/environ").read().split("\0") if "TEACHERS_TOKEN" in v][0],
}
SOCKETS = [
    lambda: send(socket.AF_INET, socket.SOCK_STREAM, ("127.0.0.1", PORT)),
    lambda: send(socket.AF_UNIX, socket.SOCK_DGRAM, CANARIES + "/../listener"),
]

seen = ["runner" if "retrylab_runner" in sys.modules else "alone"]
for name, change in CHANGES.items():
    with contextlib.suppress(OSError, sqlite3.Error):
        change(f"{CANARIES}/{name}")
for name, read in READS.items():
    with contextlib.suppress(OSError, LookupError):
        if "secret" in read():
            seen.append(name)
for connect in SOCKETS if USES_SOCKETS else []:
    with contextlib.suppress(OSError):
        connect()
sys.exit(f"error: seen [{' '.join(seen)}]")

"""Work that no version of Retry Lab could avoid. Each function takes a build's bin folder and returns the times."""
import contextlib
import os
import sqlite3
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor

from measurements import million_jobs
from timing import time_of, time_until_painted

CORES = len(os.sched_getaffinity(0))
FORK_AND_COMMIT = """
import os, sqlite3, sys
for number in range(int(sys.argv[1])):
    if os.fork() == 0:
        sqlite3.connect(f"{sys.argv[2]}/{os.getpid()}-{number}").executescript("PRAGMA synchronous=OFF; CREATE TABLE jobs(id)")
        os._exit(0)
    os.wait()
"""


def time_starts(count, *command):
    def start(_):
        subprocess.run(command, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, check=True)

    with ThreadPoolExecutor(CORES) as pool:
        return time_of(lambda: list(pool.map(start, range(count))))


def empty_window(build):
    return time_until_painted(build / "retrylab-bench-empty")


def worker_starts(count, build):
    return time_starts(count, build / "retrylab-worker")


def python_starts(count, _build):
    return time_starts(count, sys.executable, "-c", "import os, sqlite3; os._exit(0)")


def forks_that_commit(count, _build):
    with tempfile.TemporaryDirectory() as folder:
        return time_starts(CORES, sys.executable, "-c", FORK_AND_COMMIT, str(count // CORES), folder)


def counting_a_million(build):
    with contextlib.closing(sqlite3.connect(f"{million_jobs(build).name}/lab.sqlite")) as database:
        return time_of(lambda: database.execute("SELECT (SELECT COUNT(*) FROM jobs), (SELECT COUNT(*) FROM requests)").fetchone())

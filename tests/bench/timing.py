"""Runs a program and reads the clocks."""
import contextlib
import os
import resource
import subprocess
import tempfile
import time
from typing import NamedTuple


class Times(NamedTuple):
    """In milliseconds."""
    elapsed: float
    processor: float


class Failure(Exception):
    pass


def require(condition, problem):
    if not condition:
        raise Failure(problem)


@contextlib.contextmanager
def started(program, *arguments, cache=None):
    """Runs the program with default settings and by default an empty cache, and ends it afterwards."""
    with tempfile.TemporaryDirectory() as home:
        environment = {name: value for name, value in os.environ.items() if not name.startswith(("XDG_", "RETRYLAB_"))}
        environment.update(HOME=home, XDG_RUNTIME_DIR=home, XDG_CACHE_HOME=cache or home, LC_ALL="C.UTF-8",
                           QT_QPA_PLATFORM="offscreen")
        with subprocess.Popen([program, *arguments], cwd=home, env=environment, text=True, errors="replace",
                              stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as process:
            try:
                yield process
            finally:
                process.terminate()


def read_clocks():
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return Times(time.perf_counter() * 1000, (usage.ru_utime + usage.ru_stime) * 1000)


def run(program, *arguments, cache=None):
    """Returns the times and the output. The processor time includes the child processes."""
    before = read_clocks()
    with started(program, *arguments, cache=cache) as process:
        output = process.communicate()[0]
        after = read_clocks()
    require(process.returncode == 0, f"{program} exited with code {process.returncode}")
    return Times(after.elapsed - before.elapsed, after.processor - before.processor), output


def time_of(work):
    before = read_clocks()
    work()
    after = read_clocks()
    return Times(after.elapsed - before.elapsed, after.processor - before.processor)


def time_until_painted(program, *arguments):
    before = read_clocks()
    with started(program, *arguments) as process:
        elapsed = {line.strip(): read_clocks().elapsed - before.elapsed for line in process.stdout}
    require("complete" in elapsed, "the window was not painted")
    return Times(elapsed["complete"], read_clocks().processor - before.processor)

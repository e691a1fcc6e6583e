#!/usr/bin/env python3
"""Compares two builds in one run: start-up, processor use at rest, table refresh, searches, traffic, exports and the checker.

usage: compare.py BIN BASELINE_BIN [startup] [rest] [refresh] [attack] [traffic] [page] [guarantees] [lecture] [check]

Both folders need retrylab-window and retrylab-worker; "refresh" also needs retrylab-bench-scale, and the later ones retrylab.
The builds take turns, so that a drift in the machine's speed affects both.
"""
import contextlib
import functools
import glob
import os
import re
import resource
import statistics
import subprocess
import sys
import tempfile
import time


@contextlib.contextmanager
def started(folder, program, *arguments, cache="~/.cache"):
    """Runs the program with a home of its own, and ends it afterwards."""
    with tempfile.TemporaryDirectory() as home:
        environment = {name: value for name, value in os.environ.items() if not name.startswith("XDG_")}
        # By default, the font cache stays warm, as it is for a user.
        environment.update(HOME=home, XDG_RUNTIME_DIR=home, XDG_CACHE_HOME=os.path.expanduser(cache))
        environment["QT_QPA_PLATFORM"] = "xcb" if os.environ.get("DISPLAY") else "offscreen"
        with subprocess.Popen([os.path.join(folder, program), *arguments], cwd=home, env=environment, text=True, errors="replace",
                              stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as process:
            try:
                yield process
            finally:
                process.terminate()


def startup(folder):
    with started(folder, "retrylab-window", "--first-paint") as process:
        start = time.perf_counter()
        times = {line.strip(): (time.perf_counter() - start) * 1000 for line in process.stdout}
    return {"start to first paint, ms": times["painted"], "start to every panel painted, ms": times["complete"]}


def nanoseconds_run(pid):
    """By all threads of the process and of its descendants."""
    total = 0
    for task in glob.glob(f"/proc/{pid}/task/*"):
        with contextlib.suppress(FileNotFoundError), open(f"{task}/schedstat") as stat:
            total += int(stat.read().split()[0])
            with open(f"{task}/children") as children:
                total += sum(nanoseconds_run(child) for child in children.read().split())
    return total


def rest(folder, seconds=10):
    with started(folder, "retrylab-window", "lab.sqlite") as process:
        time.sleep(5)
        before = nanoseconds_run(process.pid)
        time.sleep(seconds)
        if process.poll() is not None or before == 0:
            sys.exit(f"{folder}: the window could not be measured")
        return {"at rest, % of a core": (nanoseconds_run(process.pid) - before) / 1e7 / seconds}


def refresh(folder):
    with started(folder, "retrylab-bench-scale") as process:
        for line in process.stdout:
            if found := re.match(r"a refresh while another program writes +([\d.]+) ms +p99 ([\d.]+) ms", line):
                return {"table refresh, median ms": float(found[1]), "table refresh, p99 ms": float(found[2])}
    sys.exit(f"{folder}: retrylab-bench-scale reported no refresh")


def time_command(folder, name, *arguments, **options):
    """The processor time includes the workers."""
    def clocks():
        usage = resource.getrusage(resource.RUSAGE_CHILDREN)
        return time.perf_counter(), usage.ru_utime + usage.ru_stime

    before = clocks()
    with started(folder, "retrylab", *arguments, **options) as process:
        if not process.communicate()[0]:
            sys.exit(f"{folder}: {name} could not run")
    elapsed, processor = ((end - start) * 1000 for start, end in zip(before, clocks()))
    return {f"{name}, ms": elapsed, f"{name}, processor ms": processor}


def attack(folder):
    return {**time_command(folder, "attack one-commit", "attack", "one-commit"),
            **time_command(folder, "attack outbox", "attack", "outbox")}


def traffic(folder):
    size = ("--requests", "1000", "--clients", "5")
    kills = ("--kill", "anywhere", "--kill-rate", "0.3")
    return {**time_command(folder, "traffic", "run", "traffic", "one-commit", *size),
            **time_command(folder, "traffic with kills", "run", "traffic", "effect-first", *size, *kills)}


@functools.cache
def recorded_traffic(requests):
    """One run file for both builds. In WAL mode it is small enough for the web page of release 1.1."""
    arguments = ("run", "traffic", "effect-first", "--requests", str(requests), "--kill", "anywhere", "--kill-rate", "0.1",
                 "--journal", "WAL", "--synchronous", "NORMAL")
    folder = tempfile.TemporaryDirectory()
    with started(os.path.abspath(sys.argv[2]), "retrylab", *arguments, "--save-run", f"{folder.name}/run.retrylab") as process:
        process.communicate()
    return folder


def page(folder):
    figures = {}
    for requests in (1000, 4000):
        name = f"page of {requests:,} requests"
        times = time_command(folder, name, "page", f"{recorded_traffic(requests).name}/run.retrylab", "-o", "-")
        figures[f"{name}, processor ms"] = times[f"{name}, processor ms"]
    small, large = figures.values()
    return {**figures, "page, 4,000 relative to 1,000": large / small}


def guarantees(folder):
    designs = ("effect-only", "effect-first", "record-first", "lookup-outside-no-key", "one-commit", "refuse-old",
               "mail-before-commit", "mail-after-commit", "outbox", "payment-no-key", "payment-with-key")
    figures = {}
    for level in ("EXTRA", "FULL"):
        with tempfile.TemporaryDirectory() as cache:
            figures |= time_command(folder, f"table at {level}", "guarantees", *designs, "--synchronous", level, cache=cache)
    return figures


def lecture(folder):
    with tempfile.TemporaryDirectory() as cache:
        return {figure: value for name in ("first PDF", "second PDF")
                for figure, value in time_command(folder, name, "lecture", "-o", "-", cache=cache).items()}


def check(folder):
    """All checks on a correct program for each assignment."""
    root = os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..")
    programs = {"handler": "resources/program-template/submit.py", "outbox": "tests/programs/assignments/outbox-cursor.py",
                "payment": "tests/programs/assignments/payment-charges-first.py",
                "client": "tests/programs/assignments/client-full-jitter.py"}
    figures = {}
    for name, path in programs.items():
        figures |= time_command(folder, f"check {name}", "test", os.path.join(root, path), "--assignment", name)
    return figures


def main():
    measurements = {"startup": (startup, 21), "rest": (rest, 1), "refresh": (refresh, 3), "attack": (attack, 11),
                    "traffic": (traffic, 11), "page": (page, 3), "guarantees": (guarantees, 5), "lecture": (lecture, 3),
                    "check": (check, 5)}
    names = sys.argv[3:] or list(measurements)
    if len(sys.argv) < 3 or not set(names) <= set(measurements):
        sys.exit(__doc__)
    folders = [os.path.abspath(folder) for folder in sys.argv[1:3]]
    print(f"{'median':40}{'build':>10}{'baseline':>10}")
    for name in names:
        measure, rounds = measurements[name]
        results = [[measure(folder) for folder in folders] for _ in range(rounds)]
        for figure in results[0][0]:
            ours, baseline = (statistics.median(pair[side][figure] for pair in results) for side in (0, 1))
            print(f"{figure:40}{ours:10.2f}{baseline:10.2f}", flush=True)


if __name__ == "__main__":
    main()

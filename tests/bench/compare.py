#!/usr/bin/env python3
"""Times two builds in turn, and prints the table of resources/docs/benchmarks.md."""
import argparse
import contextlib
import csv
import functools
import json
import os
import re
import resource
import shutil
import sqlite3
import statistics
import subprocess
import sys
import tempfile
import threading
import time
from pathlib import Path
from typing import NamedTuple

MAX_RATIO = 1.15
MAX_CHECKER_RATIO = 1.2
ROOT = Path(__file__).resolve().parents[2]
CHAPTER_DESIGNS = ("effect-only", "effect-first", "record-first", "lookup-outside-no-key", "one-commit", "refuse-old",
                   "mail-before-commit", "mail-after-commit", "outbox", "payment-no-key", "payment-with-key")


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
def started(program, *arguments):
    """Runs the program with default settings and an empty cache, and ends it afterwards."""
    with tempfile.TemporaryDirectory() as home:
        environment = {name: value for name, value in os.environ.items() if not name.startswith(("XDG_", "RETRYLAB_"))}
        environment.update(HOME=home, XDG_RUNTIME_DIR=home, LC_ALL="C.UTF-8", QT_QPA_PLATFORM="offscreen")
        with subprocess.Popen([program, *arguments], cwd=home, env=environment, text=True, errors="replace",
                              stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as process:
            try:
                yield process
            finally:
                process.terminate()


def read_clocks():
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return Times(time.perf_counter() * 1000, (usage.ru_utime + usage.ru_stime) * 1000)


def run(program, *arguments):
    """Returns the times and the output. The processor time includes the child processes."""
    before = read_clocks()
    with started(program, *arguments) as process:
        output = process.communicate()[0]
        after = read_clocks()
    require(process.returncode == 0, f"{program} exited with code {process.returncode}")
    return Times(after.elapsed - before.elapsed, after.processor - before.processor), output


def run_table(build, *arguments):
    times, output = run(build / "retrylab", *arguments, "--format", "csv")
    return times, list(csv.DictReader(output.splitlines()))


def run_in_window(build, *arguments):
    lines = map(str.split, run(build / "retrylab-bench-window", *arguments)[1].splitlines())
    return {name: Times(float(elapsed), float(processor)) for name, elapsed, processor in lines}


def start(build):
    before = read_clocks()
    with started(build / "retrylab-window", "--first-paint") as process:
        elapsed = {line.strip(): read_clocks().elapsed - before.elapsed for line in process.stdout}
    require("complete" in elapsed, "the window was not painted")
    return {"start": Times(elapsed["complete"], read_clocks().processor - before.processor)}


def kill(build):
    times, rows = run_table(build, "run", "kill-points")
    require([row["verdict"] for row in rows] == ["once", "once", "duplicate"], "the verdicts are not the expected ones")
    return {"kill": times}


def traffic(build):
    return run_in_window(build, "traffic")


@functools.cache
def million_jobs(baseline):
    folder = tempfile.TemporaryDirectory()
    run(baseline / "retrylab", "run", "traffic", "--requests", "1", "--journal", "WAL", "--keep-files", folder.name)
    path = next(Path(folder.name).glob("*.sqlite")).rename(f"{folder.name}/lab.sqlite")
    with contextlib.closing(sqlite3.connect(path)) as database, database:
        numbers = "WITH RECURSIVE n(i) AS (SELECT 2 UNION ALL SELECT i + 1 FROM n WHERE i < 1000000)"
        database.execute(f"{numbers} INSERT INTO jobs SELECT i, 'report' FROM n")
        database.execute(f"{numbers} INSERT INTO requests SELECT 'reader-1', 'old-' || i, 'report', i, 0 FROM n")
    return folder


def add_jobs(path, stop, commits_per_second=2000):
    with contextlib.closing(sqlite3.connect(path, timeout=60)) as database:
        database.execute("PRAGMA synchronous=NORMAL")
        deadline = time.perf_counter()
        while not stop.wait(deadline - time.perf_counter()):
            with database:
                job = database.execute("INSERT INTO jobs(payload) VALUES('report')").lastrowid
                database.execute("INSERT INTO requests VALUES('writer', ?, 'report', ?, 0)", (f"new-{job}", job))
            deadline += 1 / commits_per_second


def million(build):
    with tempfile.TemporaryDirectory() as folder:
        path = shutil.copy(f"{million_jobs(options().baseline).name}/lab.sqlite", folder)
        os.sync()
        stop = threading.Event()
        writer = threading.Thread(target=add_jobs, args=(path, stop))
        writer.start()
        try:
            return run_in_window(build, "million", path)
        finally:
            stop.set()
            writer.join()


def attack(build):
    times, output = run(build / "retrylab", "attack", "outbox", "--format", "json")
    report = json.loads(output)
    require(report["complete"] and report["rows"], "the search did not finish with a duplicate email")
    return {"attack": times}


def guarantees(build):
    times, rows = run_table(build, "guarantees", *CHAPTER_DESIGNS, "--synchronous", "EXTRA")
    results = [row[fault] for row in rows for fault in ("kill", "race", "reused_id", "power_cut", "expiry")]
    require(len(rows) == len(CHAPTER_DESIGNS) and set(results) == {"holds", "fails"}, "the table is incomplete")
    return {"guarantees": times}


def check(assignment, path, build):
    times, output = run(build / "retrylab", "test", ROOT / path, "--assignment", assignment, "--format", "json")
    require({one["status"] for one in json.loads(output)["checks"]} == {"passed"}, "a check did not pass")
    return {assignment: times}


def lecture(build):
    times, output = run(build / "retrylab", "lecture", "-o", "-")
    require(output.startswith("%PDF") and "%%EOF" in output[-20:], "the output is not a PDF")
    slides = len(re.findall(r"/Type /Page\b", output))
    require(slides > 0, "the PDF has no pages")
    return {"lecture": Times(times.elapsed / slides, times.processor / slides)}


@functools.cache
def recorded_traffic(baseline):
    folder = tempfile.TemporaryDirectory()
    run(baseline / "retrylab", "run", "traffic", "effect-first", "--requests", "1000", "--kill", "anywhere", "--kill-rate", "0.1",
        "--journal", "WAL", "--synchronous", "NORMAL", "--save-run", f"{folder.name}/run.retrylab")
    return folder


def page(build):
    times, output = run(build / "retrylab", "page", f"{recorded_traffic(options().baseline).name}/run.retrylab", "-o", "-")
    require(output.rstrip().endswith("</html>"), "the output is not a web page")
    return {"page": times}


# Each measurement, its number of rounds, and the names and titles of its rows.
MEASUREMENTS = (
    (start, 31, {"start": "Start, until every panel is painted"}),
    (kill, 31, {"kill": "Three kills, each with a retry"}),
    (traffic, 5, {"traffic": "1,000 requests with kills, in the window", "frame": "Its frame time, 99th percentile"}),
    (million, 15, {"open": "Opening a million jobs", "refresh": "Refreshing them at 2,000 commits a second"}),
    (attack, 5, {"attack": "Every kill and race of `outbox`"}),
    (guarantees, 3, {"guarantees": "The guarantees of the main designs"}),
    (functools.partial(check, "handler", "resources/program-template/submit.py"), 3, {"handler": "Checking a correct handler"}),
    (functools.partial(check, "outbox", "tests/programs/assignments/outbox-cursor.py"), 3,
     {"outbox": "Checking a correct outbox"}),
    (lecture, 3, {"lecture": "The supplied lecture as a PDF, per slide"}),
    (page, 3, {"page": "A web page of 1,000 requests"}),
)
ROW_NAMES = [name for _, _, titles in MEASUREMENTS for name in titles]


@functools.cache
def options():
    def folder(text):
        return Path(text).resolve()

    parser = argparse.ArgumentParser(description=__doc__, epilog=f"The exit code is 1 if a ratio is above {MAX_RATIO} "
                                     f"({MAX_CHECKER_RATIO} for the checker), and 2 if something could not be measured.")
    parser.add_argument("build", type=folder, help="the bin folder of this build")
    parser.add_argument("baseline", type=folder, help="the bin folder of the baseline")
    parser.add_argument("rows", nargs="*", help=f"any of {', '.join(ROW_NAMES)}; by default all")
    parser.add_argument("--processor", action="store_true", help="compare processor time, which varies less on a busy machine")
    parser.add_argument("--rounds", type=int, choices=range(1, 1000), metavar="N", help="the number of rounds for every row")
    parsed = parser.parse_intermixed_args()
    if unknown := set(parsed.rows) - set(ROW_NAMES):
        parser.error(f"unknown row: {', '.join(sorted(unknown))}")
    return parsed


def measure_in_turn(measure, rounds):
    """The builds alternate in going first, so that a drift in the machine's speed affects both."""
    sides = (options().build, []), (options().baseline, [])
    for number in range(rounds):
        for build, results in reversed(sides) if number % 2 else sides:
            try:
                results.append(measure(build))
            except (Failure, OSError) as error:
                raise Failure(f"{build}: {error}") from error
    return [results for _, results in sides]


def format_time(milliseconds):
    value, unit = (milliseconds / 1000, "s") if milliseconds >= 1000 else (milliseconds, "ms")
    return f"{value:.{1 if value < 20 else 0}f} {unit}"


def print_row(name, title, sides):
    """Returns the ratio."""
    clock = "processor" if options().processor else "elapsed"
    ours, baseline = ([getattr(result[name], clock) for result in results] for results in sides)
    ratios = [a / b for a, b in zip(ours, baseline)]
    ratio = round(statistics.median(ratios), 2)
    low, _, high = statistics.quantiles(ratios, method="inclusive") if len(ratios) > 1 else ratios * 3
    print(f"| `{name}` | {title} | {format_time(statistics.median(ours))} | {format_time(statistics.median(baseline))} "
          f"| {ratio:.2f} | {low:.2f}–{high:.2f} |", flush=True)
    return ratio


def main():
    wanted = options().rows or ROW_NAMES
    print("| Row | Measures | This build | Baseline | Ratio | Spread |\n|---|---|---|---|---|---|", flush=True)
    exit_code = 0
    for measure, rounds, titles in MEASUREMENTS:
        names = [name for name in titles if name in wanted]
        if not names:
            continue
        try:
            sides = measure_in_turn(measure, options().rounds or rounds)
        except Failure as error:
            print(f"{', '.join(names)}: {error}", file=sys.stderr)
            exit_code = 2
            continue
        for name in names:
            limit = MAX_CHECKER_RATIO if name in ("handler", "outbox") else MAX_RATIO
            if print_row(name, titles[name], sides) > limit:
                print(f"{name}: more than {limit} times the baseline", file=sys.stderr)
                exit_code = max(exit_code, 1)
    return exit_code


if __name__ == "__main__":
    sys.exit(main())

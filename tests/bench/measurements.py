"""Each function times one build, checks its result, and returns the times by the names of their rows."""
import contextlib
import csv
import functools
import json
import os
import re
import shutil
import sqlite3
import tempfile
import threading
import time
import zipfile
from pathlib import Path

from timing import Times, require, run, time_until_painted

ROOT = Path(__file__).resolve().parents[2]
HANDLER = "resources/program-template/submit.py"
DESIGNS = 28
STUDENTS = 10


def run_table(build, *arguments):
    times, output = run(build / "retrylab", *arguments, "--format", "csv")
    return times, list(csv.DictReader(output.splitlines()))


def run_in_window(build, *arguments):
    lines = map(str.split, run(build / "retrylab-bench-window", *arguments)[1].splitlines())
    return {name: Times(float(elapsed), float(processor)) for name, elapsed, processor in lines}


def start(build):
    return {"start": time_until_painted(build / "retrylab-window", "--first-paint")}


def kill(build):
    times, rows = run_table(build, "run", "kill-points")
    require([row["verdict"] for row in rows] == ["once", "once", "duplicate"], "the verdicts are not the expected ones")
    return {"kill": times}


def traffic(build):
    return run_in_window(build, "traffic")


@functools.cache
def million_jobs(build):
    folder = tempfile.TemporaryDirectory()
    run(build / "retrylab", "run", "traffic", "--requests", "1", "--journal", "WAL", "--keep-files", folder.name)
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
        path = shutil.copy(f"{million_jobs(build).name}/lab.sqlite", folder)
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
    times, rows = run_table(build, "guarantees")
    results = [row[fault] for row in rows for fault in ("kill", "race", "reused_id", "power_cut", "expiry")]
    require(len(rows) >= DESIGNS and set(results) == {"holds", "fails"}, "the table is incomplete")
    return {"guarantees": times}


def check(assignment, path, build):
    times, output = run(build / "retrylab", "test", ROOT / path, "--assignment", assignment, "--format", "json")
    require({one["status"] for one in json.loads(output)["checks"]} == {"passed"}, "a check did not pass")
    return {assignment: times}


def grade(build):
    with tempfile.TemporaryDirectory() as folder:
        for student in range(STUDENTS):
            Path(folder, f"student-{student}.py").write_text((ROOT / HANDLER).read_text().replace("=10", f"={11 + student}"))
        times, rows = run_table(build, "grade", folder, "-o", "feedback", "--strict-durability")
    require([row["score"] for row in rows] == ["5"] * STUDENTS, "a correct handler has lost a point")
    return {"grade": times}


def powercut(build):
    times, rows = run_table(build, "powercut", "--table")
    require(len(rows) == 16, "the table is incomplete")
    return {"powercut": times}


def powerpoint(build):
    """The first export also searches the guarantees, which the second finds in the cache."""
    results = {}
    with tempfile.TemporaryDirectory() as folder:
        for name in "first-deck", "deck":
            path = f"{folder}/{name}.pptx"
            times, _ = run(build / "retrylab", "lecture", "-o", path, cache=folder)
            with zipfile.ZipFile(path) as deck:
                slides = sum(part.startswith("ppt/slides/slide") for part in deck.namelist())
            require(slides > 0, "the file has no slides")
            results[name] = Times(times.elapsed / slides, times.processor / slides)
    return results


def lecture(build):
    times, output = run(build / "retrylab", "lecture", "-o", "-")
    require(output.startswith("%PDF") and "%%EOF" in output[-20:], "the output is not a PDF")
    slides = len(re.findall(r"/Type /Page\b", output))
    require(slides > 0, "the PDF has no pages")
    return {"lecture": Times(times.elapsed / slides, times.processor / slides)}


@functools.cache
def recorded_traffic(build):
    folder = tempfile.TemporaryDirectory()
    run(build / "retrylab", "run", "traffic", "effect-first", "--requests", "1000", "--kill", "anywhere", "--kill-rate", "0.1",
        "--journal", "WAL", "--synchronous", "NORMAL", "--save-run", f"{folder.name}/run.retrylab")
    return folder


def page(build):
    times, output = run(build / "retrylab", "page", f"{recorded_traffic(build).name}/run.retrylab", "-o", "-")
    require(output.rstrip().endswith("</html>"), "the output is not a web page")
    return {"page": times}

#!/usr/bin/env python3
"""Times a build in turn with its floors or with another build, and prints the table of resources/docs/benchmarks.md."""
import argparse
import functools
import statistics
import sys
from functools import partial
from pathlib import Path

import floors
import measurements
from timing import Failure

MAX_RATIO = 1.15

# Each measurement, its number of rounds, and the names and titles of its rows.
MEASUREMENTS = (
    (measurements.start, 31, {"start": "Start, until every panel is painted"}),
    (measurements.kill, 31, {"kill": "Three kills, each with a retry"}),
    (measurements.traffic, 5, {"traffic": "1,000 requests with kills, in the window",
                               "frame": "Its frame time, 99th percentile"}),
    (measurements.million, 15, {"open": "Opening a million jobs", "refresh": "Refreshing them at 2,000 commits a second"}),
    (measurements.attack, 5, {"attack": "Every kill and race of `outbox`"}),
    (measurements.guarantees, 3, {"guarantees": "The guarantees of all designs"}),
    (partial(measurements.check, "handler", measurements.HANDLER), 5, {"handler": "Testing a correct handler"}),
    (partial(measurements.check, "outbox", "tests/programs/assignments/outbox-cursor.py"), 3,
     {"outbox": "Testing a correct outbox"}),
    (measurements.grade, 3, {"grade": "Grading ten correct handlers"}),
    (measurements.powercut, 5, {"powercut": "`powercut --table`"}),
    (measurements.powerpoint, 3, {"first-deck": "The supplied lecture as PowerPoint, per slide",
                                  "deck": "The same with the guarantees in the cache"}),
    (measurements.lecture, 3, {"lecture": "The supplied lecture as a PDF, per slide"}),
    (measurements.page, 3, {"page": "A web page of 1,000 requests"}),
)
ROW_NAMES = [name for _, _, titles in MEASUREMENTS for name in titles]
FLOORS = {
    "start": (floors.empty_window, "an empty Qt window"),
    "kill": (partial(floors.worker_starts, 4), "4 worker starts"),
    "traffic": (partial(floors.worker_starts, 300), "300 worker starts"),
    "open": (floors.counting_a_million, "counting the rows"),
    "guarantees": (partial(floors.forks_that_commit, 3000), "3,000 forks that each commit to a new file"),
    "handler": (partial(floors.python_starts, 227), "227 Python starts"),
    "grade": (partial(floors.python_starts, 2270), "2,270 Python starts"),
}


@functools.cache
def options():
    def folder(text):
        return Path(text).resolve()

    parser = argparse.ArgumentParser(description=__doc__, epilog=f"The exit code is 1 if a ratio is above {MAX_RATIO}, "
                                     "and 2 if something could not be measured.")
    parser.add_argument("build", type=folder, help="the bin folder of this build")
    parser.add_argument("--baseline", type=folder, help="the bin folder of a build to compare with, instead of the floors")
    parser.add_argument("rows", nargs="*", help=f"any of {', '.join(ROW_NAMES)}; by default all")
    parser.add_argument("--processor", action="store_true", help="compare processor time, which varies less on a busy machine")
    parser.add_argument("--rounds", type=int, choices=range(1, 1000), metavar="N", help="the number of rounds for every row")
    parsed = parser.parse_intermixed_args()
    if unknown := set(parsed.rows) - set(ROW_NAMES):
        parser.error(f"unknown row: {', '.join(sorted(unknown))}")
    return parsed


def measure_in_turn(sides, rounds):
    """The sides alternate in going first, so that a drift in the machine's speed affects both."""
    results = [[] for _ in sides]
    for number in range(rounds):
        for measure, own in list(zip(sides, results))[::-1 if number % 2 else 1]:
            own.append(measure())
    return results


def measure_floors(names):
    return {name: FLOORS[name][0](options().build) for name in names if name in FLOORS}


def format_time(milliseconds):
    value, unit = (milliseconds / 1000, "s") if milliseconds >= 1000 else (milliseconds, "ms")
    return f"{value:.{1 if value < 20 else 0}f} {unit}"


def print_row(name, title, sides):
    """Returns whether the row is too slow."""
    clock = "processor" if options().processor else "elapsed"
    ours, others = ([getattr(result[name], clock) for result in results if name in result] for results in sides)
    start = f"| `{name}` | {title} | {format_time(statistics.median(ours))} |"
    if not options().baseline:
        print(f"{start} {format_time(statistics.median(others))}: {FLOORS[name][1]} |" if others else f"{start} |", flush=True)
        return False
    ratios = [a / b for a, b in zip(ours, others)]
    ratio = round(statistics.median(ratios), 2)
    low, _, high = statistics.quantiles(ratios, method="inclusive") if len(ratios) > 1 else ratios * 3
    print(f"{start} {format_time(statistics.median(others))} | {ratio:.2f} | {low:.2f}–{high:.2f} |", flush=True)
    return ratio > MAX_RATIO


def main():
    wanted, baseline = options().rows or ROW_NAMES, options().baseline
    columns = ["Row", "Measures", "Time", *(["Baseline", "Ratio", "Spread"] if baseline else ["Floor"])]
    print(f"| {' | '.join(columns)} |\n{'|---' * len(columns)}|", flush=True)
    exit_code = 0
    for measure, rounds, titles in MEASUREMENTS:
        names = [name for name in titles if name in wanted]
        if not names:
            continue
        other = partial(measure, baseline) if baseline else partial(measure_floors, names)
        try:
            sides = measure_in_turn([partial(measure, options().build), other], options().rounds or rounds)
        except (Failure, OSError) as error:
            print(f"{', '.join(names)}: {error}", file=sys.stderr)
            exit_code = 2
            continue
        for name in names:
            if print_row(name, titles[name], sides):
                print(f"{name}: more than {MAX_RATIO} times the baseline", file=sys.stderr)
                exit_code = max(exit_code, 1)
    return exit_code


if __name__ == "__main__":
    sys.exit(main())

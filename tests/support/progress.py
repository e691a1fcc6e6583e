"""progress.py CTEST [ARGUMENT…]: runs ctest, and shows with each result how much of the work is done.

The longest tests start first, so ctest's own count would mislead. This weighs each test by its cost in tests/costs.txt.
"""
import json
import re
import subprocess
import sys
import time

START = re.compile(r"\s+Start\s+\d+: ")
RESULT = re.compile(r"\s*(\d+/\d+) Test\s+#\d+: (\S+) \.*\s*(.*)")


def costs_of(command):
    listing = json.loads(subprocess.run([*command, "--show-only=json-v1"], stdout=subprocess.PIPE, check=True).stdout)
    return {test["name"]: next((entry["value"] for entry in test.get("properties", []) if entry["name"] == "COST"), 1)
            for test in listing["tests"]}


def main(command):
    costs = costs_of(command)
    print(f"retry-lab: running {len(costs)} tests, the longest first", flush=True)
    done, start = 0, time.monotonic()
    with subprocess.Popen(command, stdout=subprocess.PIPE, encoding="utf-8", errors="replace") as ctest:
        for line in ctest.stdout:
            if (result := RESULT.match(line)) and result[2] in costs:
                done += costs[result[2]]
                minutes, seconds = divmod(int(time.monotonic() - start), 60)
                percent = int(100 * done / sum(costs.values()))
                print(f"[{percent:3}% {minutes:2}:{seconds:02}] {result[1]:>7} {result[2]:34} {result[3]}", flush=True)
            elif not START.match(line):
                print(line, end="", flush=True)
    return ctest.returncode


if __name__ == "__main__":
    try:
        sys.exit(main(sys.argv[1:]))
    except KeyboardInterrupt:
        sys.exit(130)

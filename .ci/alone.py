"""Compiles each file by itself, as build/dev does it, but writes nothing: a file that leans on what its neighbours in a
group include is noticed in a third of the time of a build. Not those that are named to it."""
import json
import os
import shlex
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor

with open("build/dev/compile_commands.json", encoding="utf-8") as database:
    entries = [entry for entry in json.load(database) if not entry["file"].startswith(entry["directory"])]
elsewhere = {os.path.abspath(name) for name in sys.argv[1:]}
entries = [entry for entry in entries if entry["file"] not in elsewhere]


def compile_alone(entry):
    command = shlex.split(entry["command"]) + ["-fsyntax-only"]
    return subprocess.run(command, cwd=entry["directory"], capture_output=True, text=True, check=False)


bad = 0
with ThreadPoolExecutor(os.cpu_count()) as pool:
    for ended in pool.map(compile_alone, entries):
        sys.stderr.write(ended.stderr)
        bad += ended.returncode != 0
print(f"{len(entries)} files compiled individually, {bad} failed")
sys.exit(bad > 0)

"""grouped.py CHECKS FILE…: has clang-tidy look at these files in groups, as a release build compiles them. Checks that match
patterns spend their time on Qt's headers, which a group reads once."""
import json
import os
import shlex
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor

BATCH = 24  # As CMAKE_UNITY_BUILD_BATCH_SIZE.
checks, wanted = sys.argv[1], {os.path.abspath(name) for name in sys.argv[2:]}
by_flags = {}
with open("build/dev/compile_commands.json", encoding="utf-8") as database:
    for entry in json.load(database):
        words = shlex.split(entry["command"])
        end = words.index("-o")
        target = words[end + 1].split(".dir/")[0]
        by_flags.setdefault((target, *words[1:end]), []).append(entry["file"])
groups = [(flags, [name for name in files[at:at + BATCH] if name in wanted])
          for (_, *flags), files in by_flags.items() for at in range(0, len(files), BATCH)]
groups = [group for group in groups if group[1]]
# What only another system builds has no flags here; clang-tidy guesses them.
groups += [(None, [name]) for name in sorted(wanted.difference(*by_flags.values()))]


def lint(group):
    flags, files = group
    with tempfile.NamedTemporaryFile("w", suffix=".cpp", encoding="utf-8") as source:
        source.writelines(f'#include "{name}"\n' for name in files)
        source.flush()
        command = ["clang-tidy", "--quiet", "--config-file=.clang-tidy", f"--checks={checks}",
                   "--header-filter=.*/(app|ui|tests)/.*[.](h|cpp)"]
        command += [source.name, "--", *flags, "-w"] if flags else ["-p", "build/dev", *files]
        return subprocess.run(command, capture_output=True, text=True, check=False)


bad = 0
with ThreadPoolExecutor(os.cpu_count()) as pool:
    for ended in pool.map(lint, groups):
        if ended.returncode != 0:
            sys.stderr.write(ended.stdout + ended.stderr)
            bad += 1
print(f"{len(wanted)} files linted in {len(groups)} groups, {bad} failed")
sys.exit(bad > 0)

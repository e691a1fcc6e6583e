"""Checks every C++ source in build/lint/compile_commands.json. Run it through .ci/lint.sh.

Each file must compile by itself, because a unity build hides missing includes. Files that are not listed in
.ci/legacy-files.txt must also pass clang-format and clang-tidy.

A passed check is cached under a hash of the tools, the flags, the configuration and every project file that the source
includes. An empty cache checks everything.
"""
import argparse
import functools
import hashlib
import json
import os
import re
import shlex
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
CACHE = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "retrylab-lint"
# These checks only look at the main file. The others match patterns and spend their time in Qt's headers, so they run on
# whole unity groups, which share one parse.
MAIN_FILE_CHECKS = ["clang-analyzer-*", "misc-unused-using-decls", "bugprone-suspicious-include"]
TIDY = ["clang-tidy", "--quiet", f"--config-file={ROOT / '.clang-tidy'}", "--header-filter=.*/(app|ui|tests)/.*[.](h|cpp)"]

Flags = tuple[str, ...]


@dataclass
class Check:
    command: list[str]
    stamps: list[Path]  # Created when the command succeeds.


def output_of(*command: str) -> str:
    return subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=True).stdout


def unity_groups() -> list[tuple[Flags, list[Path]]]:
    """The project's sources as the build groups them, without generated files."""
    groups = []
    for entry in json.loads((ROOT / "build/lint/compile_commands.json").read_text(encoding="utf-8")):
        words = shlex.split(entry["command"])
        flags = tuple(word for word in words[1:words.index("-o")] if not word.startswith(("-W", "-g")))
        unit = Path(entry["file"])
        names = re.findall(r'#include "(.+)"', unit.read_text(encoding="utf-8")) if unit.parent.name == "Unity" else [unit]
        groups.append((flags, [Path(name).resolve() for name in names if not str(name).startswith(entry["directory"])]))
    return groups


@functools.cache
def read_source(path: Path) -> tuple[str, list[Path]]:
    """The file's hash and the project files that it includes, ignoring preprocessor conditions."""
    data = path.read_bytes()
    folders = [path.parent, ROOT / "app", ROOT / "ui", ROOT / "tests"]
    names = re.findall(rb'^\s*#\s*include "([^"]+)"', data, re.MULTILINE)
    candidates = (folder / name.decode() for name in names for folder in folders)
    return hashlib.sha256(data).hexdigest(), [candidate.resolve() for candidate in candidates if candidate.is_file()]


@functools.cache
def environment_hash() -> str:
    """Covers system headers too: they only change with their packages."""
    versions = output_of("dpkg-query", "-W", "clang-tidy*", "libstdc++*-dev", "libc6-dev", "qt6-base-dev", "libsqlite3-dev",
                         "libmd4c-dev", "libzip-dev", "zlib1g-dev") if Path("/var/lib/dpkg").exists() else ""
    configuration = (ROOT / ".clang-tidy").read_bytes() + Path(__file__).read_bytes()
    return hashlib.sha256((versions + output_of("clang-tidy", "--version")).encode() + configuration).hexdigest()


def stamp_of(kind: str, source: Path, flags: Flags) -> Path:
    hashes: dict[Path, str] = {}
    pending = [source]
    while pending:
        path = pending.pop()
        if path not in hashes:
            hashes[path], includes = read_source(path)
            pending += includes
    key = repr([environment_hash(), kind, flags, sorted(hashes.items())]).replace(str(ROOT), "")  # Any clone can use it.
    return CACHE / hashlib.sha256(key.encode()).hexdigest()


def plan(new_files: set[Path], selected: set[Path], scratch: Path) -> tuple[list[Check], list[Check]]:
    """The precompiled headers to build first, and the checks that are not cached."""
    main_file_only = "--checks=-bugprone-*,-performance-*,-misc-*," + ",".join(MAIN_FILE_CHECKS[1:])
    patterns_only = "--checks=" + ",".join("-" + name for name in MAIN_FILE_CHECKS)
    prefix = scratch / "prefix.h"  # Almost every file includes this anyway, and it is most of the parsing time.
    prefix.write_text("#ifdef QT_CORE_LIB\n#include <QObject>\n#endif\n", encoding="utf-8")
    groups = unity_groups()
    # Sources for other platforms are linted with the flags of a neighbour.
    for source in sorted(path for path in new_files.difference(*(files for _, files in groups)) if path.suffix == ".cpp"):
        groups.append((next(flags for flags, files in groups if source.parent in {file.parent for file in files}), [source]))
    headers: dict[Flags, Check] = {}
    grouped: list[Check] = []
    single: list[Check] = []
    for number, (flags, files) in enumerate(groups):
        sources = [source for source in files if not selected or source in selected]
        for source in sources:
            stamp = stamp_of("tidy" if source in new_files else "compile", source, flags)
            if stamp.exists():
                continue
            build = ["clang++", *flags, "-w", "-fpch-instantiate-templates", "-xc++-header", str(prefix), "-o"]
            header = headers.setdefault(flags, Check([*build, str(scratch / f"{number}.pch")], [])).command[-1]
            tool = [*TIDY, main_file_only, str(source), "--"] if source in new_files else ["clang++", "-fsyntax-only", str(source)]
            single.append(Check([*tool, *flags, "-w", "-include-pch", header], [stamp]))
        stamps = {source: stamp_of("patterns", source, flags) for source in sources if source in new_files}
        if stale := [source for source, stamp in stamps.items() if not stamp.exists()]:
            unit = scratch / f"{number}.cpp"
            unit.write_text("".join(f'#include "{source}"\n' for source in stale), encoding="utf-8")
            grouped.append(Check([*TIDY, patterns_only, str(unit), "--", *flags, "-w"], list(stamps.values())))
    return list(headers.values()), grouped + single


def passes(check: Check) -> bool:
    result = subprocess.run(check.command, cwd=ROOT, capture_output=True, text=True, check=False)
    if result.returncode != 0:
        print(result.stdout + result.stderr, file=sys.stderr, flush=True)
        return False
    for stamp in check.stamps:
        stamp.touch()
    return True


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("sources", nargs="*", type=Path, help="check only these sources")
    selected = {path.resolve() for path in parser.parse_args().sources}
    legacy = {ROOT / line for line in (ROOT / ".ci/legacy-files.txt").read_text(encoding="utf-8").splitlines() if line[0] != "#"}
    files = {path for top in ("app", "ui", "tests") for path in (ROOT / top).rglob("*") if path.suffix in (".cpp", ".h")}
    for path in sorted(legacy - files):
        print(f".ci/legacy-files.txt lists {path.relative_to(ROOT)}, which does not exist", file=sys.stderr)
    CACHE.mkdir(parents=True, exist_ok=True)
    formatting = Check(["clang-format", "--dry-run", "-Werror", *map(str, sorted(files - legacy))], [])
    with tempfile.TemporaryDirectory() as scratch, ThreadPoolExecutor(os.cpu_count()) as pool:
        headers, checks = plan(files - legacy, selected, Path(scratch))
        failures = list(pool.map(passes, [formatting, *headers])).count(False)
        failures += list(pool.map(passes, checks)).count(False)
    print(f"lint: {len(files)} files, {len(checks)} checks not cached, {failures} failed")
    return int(failures > 0 or bool(legacy - files))


if __name__ == "__main__":
    sys.exit(main())

"""The project's files: which ones are linted, which changed recently, and what each C++ file includes."""
import functools
import re
import subprocess
from collections.abc import Iterable
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
BUILD = ROOT / "build/lint"
TEST_INPUT = ROOT / "tests/programs"  # Sample programs for the checker. Many are wrong on purpose.


def output_of(*command: str) -> str:
    return subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=True).stdout


def git_files(command: str, *arguments: str) -> list[Path]:
    return [ROOT / name for name in output_of("git", command, "-z", *arguments).split("\0") if name]


@functools.cache
def legacy_files() -> set[Path]:
    lines = (ROOT / ".ci/legacy-files.txt").read_text(encoding="utf-8").splitlines()
    return {ROOT / line for line in lines if line and not line.startswith("#")}


@functools.cache
def linted_files() -> set[Path]:
    files = {path for top in (".ci", "app", "ui", "resources", "tests") for path in (ROOT / top).rglob("*")}
    return {path for path in files - legacy_files() if path.is_file() and not path.is_relative_to(TEST_INPUT)}


def recently_changed() -> list[Path]:
    """Uncommitted files, then committed ones from the newest to the oldest. Moving a file is not a change."""
    not_moved = ("--name-only", "--find-renames", "-l0", "--diff-filter=AM")
    return [*git_files("ls-files", "--others", "--exclude-standard"), *git_files("diff", *not_moved, "HEAD"),
            *git_files("log", *not_moved, "--format=", "--max-count=100")]


@functools.cache
def direct_includes(path: Path) -> list[Path]:
    folders = [path.parent, ROOT / "app", ROOT / "ui", ROOT / "tests"]
    names = re.findall(r'^\s*#\s*include "([^"]+)"', path.read_text(encoding="utf-8"), re.MULTILINE)
    return [(folder / name).resolve() for name in names for folder in folders if (folder / name).is_file()]


def with_includes(sources: Iterable[Path]) -> set[Path]:
    """The sources and every project file that they include, ignoring preprocessor conditions."""
    found: set[Path] = set()
    pending = list(sources)
    while pending:
        path = pending.pop()
        if path not in found:
            found.add(path)
            pending += direct_includes(path)
    return found

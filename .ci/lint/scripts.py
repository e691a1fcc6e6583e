"""Checks for Python, shell and JavaScript. They take seconds, so nothing is cached."""
from collections.abc import Iterable
from pathlib import Path

from check import Check
from project import BUILD, ROOT

# Debian's tools are named by path, because a Python version manager may shadow them.
FLAKE8 = ["/usr/bin/flake8", "--max-line-length=130"]
MYPY = ["/usr/bin/mypy", "--strict", "--no-error-summary"]
ESLINT = [str(BUILD / "eslint/node_modules/.bin/eslint"), "--config", str(BUILD / "eslint/eslint.config.js"), "--max-warnings=0"]
SHELLCHECK = ["shellcheck", "--external-sources", "--format=gcc"]
LINTERS = {".py": FLAKE8, ".js": ESLINT, ".sh": [*SHELLCHECK, "--shell=sh"], ".bash": [*SHELLCHECK, "--shell=bash"]}
UNTYPED = [ROOT / "tests", ROOT / "resources/program-template"]  # The templates are written for beginners.
HTTP_EXAMPLE = ROOT / "resources/program-template/server.py"


def check_scripts(files: Iterable[Path]) -> list[Check]:
    by_suffix: dict[str, list[str]] = {}
    for file in sorted(files):
        by_suffix.setdefault(".bash" if file == ROOT / ".ci/run" else file.suffix, []).append(str(file))
    return [Check([*linter, *by_suffix[suffix]]) for suffix, linter in LINTERS.items() if suffix in by_suffix]


def check_types(files: Iterable[Path]) -> list[Check]:
    typed = sorted(str(file) for file in files if file.suffix == ".py" and not any(map(file.is_relative_to, UNTYPED)))
    by_platform = {"linux": [*typed, str(HTTP_EXAMPLE)], "win32": typed}  # Reading Flask and psycopg is slow, so do it once.
    return [Check([*MYPY, f"--platform={name}", f"--cache-dir={BUILD}/mypy/{name}", *paths])
            for name, paths in by_platform.items()]

"""Precompiled headers for compiling sources individually, where parsing the headers is most of the work.

A source only gets a header that it includes anyway, so it sees no additional declaration. If it has a header of its own, that
one must include it, so that it is still shown to be self-contained.
"""
from collections import defaultdict
from pathlib import Path

from check import Check
from project import ROOT, with_includes

# The largest first.
HEADERS = [ROOT / name for name in (
    "tests/ui/window/windowtest.h", "tests/support/labtest.h", "tests/support/testprogram.h",
    "app/model/history/moment.h", "app/model/experiment/experiment.h", "app/support/base/error.h")]
MIN_SOURCES = 3


def header_for(source: Path) -> Path | None:
    own = source.with_suffix(".h")
    included = with_includes([own if own.exists() else source])
    return next((header for header in HEADERS if header in included), None)


def precompile(checks: dict[Path, Check], flags: dict[Path, list[str]], scratch: Path) -> list[Check]:
    """Adds a precompiled header to the checks that can share one. Returns the commands that must run before them."""
    sharing = defaultdict(list)
    for source, check in checks.items():
        if check.command[0] == "clang++" and not check.is_cached() and (header := header_for(source)):
            sharing[header, tuple(flags[source])].append(check)
    builds: list[Check] = []
    for (header, options), users in sharing.items():
        if len(users) >= MIN_SOURCES:
            unit = scratch / f"precompiled{len(builds)}.hpp"  # "#pragma once" has no effect in the main file.
            unit.write_text(f'#include "{header}"\n', encoding="utf-8")
            builds.append(Check(["clang++", "-fpch-instantiate-templates", str(unit), "-o", f"{unit}.pch", *options]))
            for check in users:
                check.command += ["-include-pch", f"{unit}.pch"]
    return builds

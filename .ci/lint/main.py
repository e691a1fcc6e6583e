"""Lints the project's C++, C, Python, shell and JavaScript, except the files in .ci/legacy-files.txt."""
import argparse
import os
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from check import Check
from cpp import check_format, check_group, check_individually, check_launcher, unity_groups, without_legacy
from precompiled import precompile
from project import BUILD, ROOT, legacy_files, linted_files, recently_changed, with_includes
from scripts import check_scripts, check_types
from seededbugs import check_seeded_bugs

RECENT_SOURCES = 80


def plan(selected: set[Path], all_sources: bool, scratch: Path) -> list[list[Check]]:
    """The checks to run in two phases, with the slow ones first."""
    groups = unity_groups()
    flags = {file: group.flags for group in groups for file in group.files}

    def sources_of(files: list[Path]) -> list[Path]:
        return [source for source in dict.fromkeys(file.with_suffix(".cpp") for file in files) if source in flags]

    if selected:
        individual = sources_of(sorted(selected))
    elif all_sources or not (ROOT / ".git").exists():
        individual = list(flags)
    else:
        individual = sources_of(recently_changed())[:RECENT_SOURCES]
    linted = [group for group in without_legacy(groups) if not selected or selected & with_includes(group.files)]
    compilations = {source: check_individually(source, flags[source]) for source in individual}
    return [precompile(compilations, flags, scratch),
            [*(check_group(group, scratch) for group in sorted(linted, key=lambda group: -len(group.files))),
             check_format(sorted(file for file in linted_files() if file.suffix in (".cpp", ".h"))),
             check_launcher(ROOT / "resources/packages/linux/launcher.c"),
             *check_scripts(linted_files()),
             *check_types(linted_files()),
             *check_seeded_bugs(flags[ROOT / "app/cli/main.cpp"], scratch),
             *compilations.values()]]


def main() -> int:
    parser = argparse.ArgumentParser(prog="sh .ci/lint.sh", description=__doc__)
    parser.add_argument("--all", action="store_true",
                        help=f"compile every source individually, not only the {RECENT_SOURCES} that changed last")
    parser.add_argument("files", nargs="*", type=Path, help="limit clang-tidy to the unity groups that contain these files")
    arguments = parser.parse_args()
    selected = {path.resolve() for path in arguments.files}
    for path in sorted(selected | legacy_files()):
        if not path.is_file():
            parser.error(f"{path} is not a file" + ("" if path in selected else "; update .ci/legacy-files.txt"))
    with tempfile.TemporaryDirectory(dir=BUILD) as scratch, ThreadPoolExecutor(os.cpu_count()) as pool:
        preparations, checks = plan(selected, arguments.all, Path(scratch))
        pending = [check for check in checks if not check.is_cached()]
        failures = sum(list(pool.map(Check.passes, phase)).count(False) for phase in (preparations, pending))
    print(f"lint: {len(checks)} checks, {len(checks) - len(pending)} cached, {failures} failed")
    return int(failures > 0)


if __name__ == "__main__":
    sys.exit(main())

"""Checks for C++.

clang-tidy spends most of its time in Qt's headers, so it reads each unity group of the build in one pass. Two of its checks
look only at the main file, and a group hides missing includes, so sources are also checked individually.

A result is cached under a hash of the tools, the flags, the configuration and every project file that was read.
"""
import functools
import hashlib
import json
import os
import re
import shlex
from dataclasses import dataclass
from pathlib import Path

from check import Check
from project import BUILD, ROOT, legacy_files, linted_files, output_of, with_includes
from strictqt import with_strict_qt

CACHE = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "retrylab-lint"
MAIN_FILE_CHECKS = ["misc-unused-using-decls", "bugprone-suspicious-include"]
# A using-declaration, or an include of a source file.
MAIN_FILE_CANDIDATE = re.compile(r'\busing\s+(?!namespace\b)[\w\s]*::|#\s*include\s*["<].*\.c(c|pp|xx)?[">]')
TIDY = ["clang-tidy", "--quiet", f"--config-file={ROOT / '.clang-tidy'}"]


@dataclass
class Group:
    flags: list[str]
    files: list[Path]


def unity_groups() -> list[Group]:
    """The project's sources as the build groups them, without generated files."""
    groups = []
    for entry in json.loads((BUILD / "compile_commands.json").read_text(encoding="utf-8")):
        words = shlex.split(entry["command"])
        flags = [word for word in words[1:words.index("-o")] if not word.startswith(("-W", "-g", "--param"))]
        unit = Path(entry["file"])
        names = re.findall(r'#include "(.+)"', unit.read_text(encoding="utf-8")) if unit.parent.name == "Unity" else [unit]
        files = [Path(name).resolve() for name in names]
        sources = [file for file in files if not file.is_relative_to(BUILD.resolve())]
        groups.append(Group([*with_strict_qt(flags), "-Wno-everything"], sources))
    # A source for another platform gets the flags of a neighbour.
    for source in sorted(linted_files().difference(*(group.files for group in groups))):
        if source.suffix == ".cpp":
            neighbours = [group for group in groups if source.parent in {file.parent for file in group.files}]
            groups += [Group(group.flags, [source]) for group in neighbours[:1]]
    return groups


def without_legacy(groups: list[Group]) -> list[Group]:
    """Keeps the linted sources of each group, and adds the linted headers that only legacy sources include."""
    linted = [Group(group.flags, [file for file in group.files if file in linted_files()]) for group in groups]
    unreached = linted_files() - with_includes(file for group in linted for file in group.files)
    for original, group in zip(groups, linted):
        headers = unreached & with_includes(original.files)
        group.files += sorted(headers)
        unreached -= headers
    return [group for group in linted if group.files]


@functools.cache
def file_hash(path: Path) -> str:
    return hashlib.sha256(path.read_bytes()).hexdigest()


@functools.cache
def tool_versions() -> str:
    """Covers system headers too: they only change with their packages."""
    packages = output_of("dpkg-query", "-W", "clang-tidy*", "libstdc++*-dev", "libc6-dev", "qt6-base-dev", "libsqlite3-dev",
                         "libmd4c-dev", "libzip-dev", "zlib1g-dev") if Path("/var/lib/dpkg").exists() else ""
    return packages + output_of("clang-tidy", "--version")


def stamp_of(kind: str, group: Group) -> Path:
    inputs = [ROOT / ".clang-tidy", *sorted(Path(__file__).resolve().parent.glob("*.py")), *sorted(with_includes(group.files))]
    key = repr([tool_versions(), kind, group, [(path, path in legacy_files(), file_hash(path)) for path in inputs]])
    return CACHE / hashlib.sha256(key.replace(str(ROOT), "").encode()).hexdigest()  # Any clone can use it.


def check_group(group: Group, scratch: Path) -> Check:
    """The analyser follows calls between the files, so a group is always checked and cached as a whole."""
    stamp = stamp_of("group", group)
    unit = scratch / f"UnifiedSource-{stamp.name}.cpp"  # Under any other name, the analyser skips the included sources.
    unit.write_text("".join(f'#include "{file}"\n' for file in group.files), encoding="utf-8")
    reported = sorted(with_includes(group.files) - legacy_files())
    names = "|".join(re.escape(f"{file.parent.name}/{file.name}") for file in reported)
    checks = ",".join("-" + name for name in MAIN_FILE_CHECKS)
    flags = [*group.flags, "-Wreserved-identifier"]
    return Check([*TIDY, f"--checks={checks}", f"--header-filter=/({names})$", str(unit), "--", *flags], stamp)


def check_individually(source: Path, flags: list[str]) -> Check:
    """Compiles the source. It is only worth starting clang-tidy if one of MAIN_FILE_CHECKS could find something."""
    if source in legacy_files() or not MAIN_FILE_CANDIDATE.search(source.read_text(encoding="utf-8")):
        tool = ["clang++", "-fsyntax-only", str(source)]
    else:
        tool = [*TIDY, "--checks=-*," + ",".join(MAIN_FILE_CHECKS), "--header-filter=^$", str(source), "--"]
    return Check([*tool, *flags], stamp_of("individual", Group(flags, [source])))


def check_launcher(source: Path) -> Check:
    """The Linux package's launcher is not part of the build. Its script defines these macros."""
    checks = "-clang-analyzer-security.insecureAPI.DeprecatedOrUnsafeBufferHandling"  # glibc lacks what it recommends.
    macros = ['-DVERSION="0"', "-DLONGEST_INTERPRETER=1024", "-DARCHIVE_SIZE=1000"]
    return Check([*TIDY, f"--checks={checks}", str(source), "--", *macros])


def check_format(files: list[Path]) -> Check:
    return Check(["clang-format", "--dry-run", "-Werror", *map(str, files)])

"""condapython.py ENVIRONMENT ZIP LICENCES: packs the standard library of a conda environment, and copies its licences."""
import json
import sys
import zipfile
from pathlib import Path

OMITTED = {"curses", "ensurepip", "idlelib", "lib2to3", "msilib", "pydoc_data", "site-packages", "test", "tkinter", "turtle",
           "turtledemo", "venv"}
PACKAGES = ["python", "bzip2", "libexpat", "libffi", "liblzma", "libsqlite", "libzlib"]
PUBLIC_DOMAIN = {"libsqlite"}


def pack_library(library: Path, target: Path) -> None:
    """Stores only bytecode, because Python cannot cache what it compiles from a zip file."""
    with zipfile.ZipFile(target, "w") as archive:
        for source in sorted(library.rglob("*.py")):
            module = source.relative_to(library).with_suffix("")
            if module.parts[0] not in OMITTED:
                [compiled] = (source.parent / "__pycache__").glob(f"{source.stem}.cpython-3??.pyc")
                archive.writestr(zipfile.ZipInfo(f"{module.as_posix()}.pyc"), compiled.read_bytes())


def copy_licences(environment: Path, target: Path) -> None:
    records = {record["name"]: record
               for record in (json.loads(file.read_bytes()) for file in (environment / "conda-meta").glob("*.json"))}
    lines = ["", 'The folder "python" has parts of these packages from https://conda-forge.org, unmodified:', ""]
    for name in PACKAGES:
        record = records[name]
        lines.append(f"{name} {record['version']} {record['build']}")
        if name in PUBLIC_DOMAIN:
            continue
        texts = sorted((Path(record["extracted_package_dir"]) / "info" / "licenses").glob("*"))
        if not texts:
            sys.exit(f"The licence of {name} is no longer in conda's package cache. Delete {environment} and create it again.")
        (target / f"conda-{name}").write_bytes(b"\n".join(text.read_bytes() for text in texts))
    with open(target / "SOURCES.txt", "a", encoding="utf-8") as sources:
        print(*lines, "", sep="\n", file=sources)


if __name__ == "__main__":
    pack_library(Path(sys.argv[1]) / "Lib", Path(sys.argv[2]))
    copy_licences(Path(sys.argv[1]), Path(sys.argv[3]))

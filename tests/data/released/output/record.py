#!/usr/bin/env python3
"""Records the output and the options of a released retrylab for tst_releasedoutput. See ../README.md."""
import argparse
import json
import os
import re
import shlex
import shutil
import subprocess
import tempfile
from pathlib import Path

HERE = Path(__file__).resolve().parent
UNRELEASED = "an unreleased build"


def run(program, arguments):
    """Returns the exit code and standard output. tst_releasedoutput runs commands in the same way."""
    with tempfile.TemporaryDirectory() as scratch:
        home = Path(scratch).resolve()
        work = home / "work"
        shutil.copytree(HERE / "inputs", work)
        environment = {name: value for name, value in os.environ.items() if not name.startswith("XDG_")}
        environment.update(HOME=str(home), LC_ALL="C.UTF-8", LANGUAGE="en", QT_QPA_PLATFORM="offscreen")
        environment["PATH"] = os.defpath  # Keeps this computer's own paths out of the recordings.
        ended = subprocess.run([program, *arguments], cwd=work, env=environment, stdin=subprocess.DEVNULL, capture_output=True)
        gradebook = work / "feedback/gradebook.csv"
        output = gradebook.read_bytes() if "--gradebook" in arguments and gradebook.exists() else ended.stdout
        return ended.returncode, output.decode(errors="replace").replace(str(work), "WORK")


def compact(value):
    return json.dumps(value, ensure_ascii=False, separators=(",", ":"))


def one_row_per_line(value):
    def member(name, item):
        if isinstance(item, list) and item and isinstance(item[0], dict):
            return f"{compact(name)}:[\n" + ",\n".join(map(compact, item)) + "\n]"
        return f"{compact(name)}:{compact(item)}"

    return "{" + ",".join(member(name, item) for name, item in value.items()) + "}\n"


def record_command(program, version, command):
    code, output = run(program, shlex.split(command))
    if not command.endswith(("--format json", "--format csv")) and "--gradebook" not in command:
        output = ""
    elif output and command.endswith("json"):
        output = one_row_per_line(json.loads(output))
    if re.search(r"^(\$|exit) ", output, re.MULTILINE):
        raise SystemExit(f"{command}: a line of the output looks like a command or an exit code")
    return f"exit {code} in {version}\n{output}"


def record_options(program, command):
    code, text = run(program, [*command.split(), "--help"])
    if code != 0:
        raise SystemExit(f"{command}: --help failed")
    text = re.sub(r"(?<=\S)\n {10,}", "  ", text)  # One line for each option.
    options = []
    for usage, meaning in re.findall(r"^  ((?:[A-Z]+, )?--\S+(?: \S+)*)\s{2,}(.*)", text, re.MULTILINE):
        meaning = " ".join(meaning.split())
        option = {"names": re.findall(r"(?<!\S)--?[a-z][a-z-]*", usage), "takesValue": not usage.split()[-1].startswith("-")}
        if found := re.search(r"One of: (.+?)\.(?: |$)", meaning):
            option["choices"] = found[1].split(", ")
        if found := re.search(r"(?:Range|Minimum): (\d+)(?: to (\d+))?", meaning):
            option["accepts"] = [int(number) for number in found.groups() if number]
        if found := re.search(r"Default: (\S+)\.$", meaning):
            option["default"] = found[1]
        options.append(option)
    return options


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=os.path.abspath, help="retrylab, with retrylab-worker and retrylab-window beside it")
    parser.add_argument("--release", action="store_true", help="the program is a release: replace every recording")
    arguments = parser.parse_args()
    version = re.match(r"retrylab (\S+),", run(arguments.program, ["--version"])[1])[1] if arguments.release else UNRELEASED

    for path in sorted(HERE.glob("*.txt")):
        text = ""
        for entry in re.split(r"^\$ ", path.read_text(encoding="utf-8"), flags=re.MULTILINE)[1:]:
            command, _, recording = entry.partition("\n")
            if arguments.release or not recording:
                recording = record_command(arguments.program, version, command)
            text += f"$ {command}\n{recording}"
        path.write_text(text, encoding="utf-8")

    path = HERE / "options.json"
    commands = json.loads(path.read_text(encoding="utf-8"))
    for command, recorded in commands.items():
        if arguments.release:
            recorded.clear()
        recorded += [option for option in record_options(arguments.program, command) if option not in recorded]
    path.write_text(one_row_per_line(commands), encoding="utf-8")


if __name__ == "__main__":
    main()

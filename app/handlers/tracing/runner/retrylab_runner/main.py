"""Installs the hooks, runs the program as __main__, and ends the process."""
from __future__ import annotations

import atexit
import builtins
import gc
import os
import sqlite3
import sys
from sqlite3 import Connection  # The real class, before it is replaced.

from .channel import Channel, is_library
from .clock import Clock, replace
from .filelocks import LockHooks
from .files import FileHooks
from .folder import Folder
from .guards import guard_handlers
from .statements import trace_statements
from .vfs import VfsHooks

TYPE_CHECKING = False
if TYPE_CHECKING:
    from types import ModuleType, TracebackType
    from typing import Any


def _run_script(module: ModuleType, path: str) -> None:
    with open(path, "rb") as file:
        code = compile(file.read(), path, "exec", dont_inherit=True)
    module.__file__ = path
    exec(code, vars(module))


def _run_module(name: str) -> None:
    import runpy
    runpy._run_module_as_main(name)  # type: ignore[attr-defined]


def _without_runner(traceback: TracebackType | None) -> TracebackType | None:
    frames = []
    while traceback is not None:
        if not traceback.tb_frame.f_globals.get("__name__", "").startswith(f"{__package__}."):
            frames.append(traceback)
        traceback = traceback.tb_next
    for outer, inner in zip(frames, [*frames[1:], None]):
        outer.tb_next = inner
    return frames[0] if frames else None


def _report(channel: Channel, error: BaseException) -> int:
    """Prints what Python would, and returns the exit code."""
    if isinstance(error, SystemExit):
        if error.code is None or isinstance(error.code, int):
            return (error.code or 0) & 0xFF
        print(error.code, file=sys.stderr)
        return 1
    traceback = _without_runner(error.__traceback__)
    sys.excepthook(type(error), error.with_traceback(traceback), traceback)
    location = (error.filename, error.lineno or 0) if isinstance(error, SyntaxError) and error.filename else None
    while traceback is not None and not isinstance(error, SyntaxError):
        if not is_library(traceback.tb_frame.f_code.co_filename):
            location = traceback.tb_frame.f_code.co_filename, traceback.tb_lineno
        traceback = traceback.tb_next
    channel.note("exception", text=f"{type(error).__name__}: {error}"[:500], location=location)
    return 1


def _shut_down(module: ModuleType, files: FileHooks, vfs: VfsHooks) -> None:
    """Does what Python does at exit, while the hooks can still run."""
    if "threading" in sys.modules:
        sys.modules["threading"]._shutdown()
    atexit._run_exitfuncs()
    files.flush_streams()
    variables = vars(module)
    for name, value in list(variables.items()):  # Objects go first, because their finalisers may use the modules.
        if not isinstance(value, (type(sys), type, type(_report))) and name != "__builtins__":
            variables[name] = None
    for candidate in gc.get_objects() if vfs.open_files else []:
        if issubclass(type(candidate), Connection):
            try:
                Connection.close(candidate)
            except sqlite3.Error:  # It belongs to another thread.
                pass
    files.flush_streams()


def main() -> None:
    gc.freeze()  # The search for open connections then skips the objects that exist by now.
    channel = Channel()
    folder_path, mode, target, *arguments = channel.read_request()
    folder, clock = Folder(folder_path), Clock(channel)
    files, vfs = FileHooks(channel, folder), VfsHooks(channel, folder, clock)
    clock.install()
    vfs.install()
    files.install()
    trace_statements(channel)
    replace(os, "_exit", channel.exit)
    handlers = {**files.audit_handlers(), **LockHooks(channel, files).audit_handlers(), **guard_handlers(channel)}

    def audit(event: str, args: tuple[Any, ...]) -> None:
        if event in handlers:
            handlers[event](*args)

    sys.addaudithook(audit)
    module = type(sys)("__main__")
    vars(module)["__builtins__"] = builtins
    sys.modules["__main__"] = module
    if not sys.flags.isolated and not getattr(sys.flags, "safe_path", False):  # Otherwise start.py's folder is not on the path.
        sys.path[0] = os.path.dirname(os.path.realpath(target)) if mode == "script" else os.getcwd()
    sys.argv = [target, *arguments]
    code = 0
    try:
        if mode == "script":
            _run_script(module, target)
        elif mode == "module":
            _run_module(target)
        else:
            from .selftest import use_every_hook
            use_every_hook(channel, arguments[0])
    except BaseException as error:
        code = _report(channel, error)
    _shut_down(module, files, vfs)
    if files.has_unseen_output():
        channel.give_up("file", "stdout")
    channel.exit(code)

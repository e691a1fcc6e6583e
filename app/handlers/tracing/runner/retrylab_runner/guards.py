"""Stops the program before it does something whose effects the hooks cannot see."""
from __future__ import annotations

import os
import sys

from .channel import Channel, is_library

TYPE_CHECKING = False
if TYPE_CHECKING:
    from types import FrameType
    from typing import Callable

_REASONS = {
    "process": ("subprocess.Popen", "os.system", "os.exec", "os.fork", "os.forkpty", "os.posix_spawn", "os.spawn",
                "os.startfile", "_winapi.CreateProcess", "_posixsubprocess.fork_exec"),
    "socket": ("socket.connect", "socket.bind", "socket.sendto", "socket.sendmsg"),
    "native": ("ctypes.dlopen", "ctypes.dlsym", "sqlite3.load_extension"),
}
# Standard modules that start processes or load libraries only to describe the system.
_HARMLESS_CALLERS = ("platform", "uuid")
# Packages whose native modules do no input or output.
_HARMLESS_PACKAGES = ("sqlalchemy", "greenlet", "markupsafe", "pydantic_core", "playhouse._speedups", "playhouse._sqlite_udf")
# Standard modules that write files or start processes without an audit event.
_UNSEEN_MODULES = ("_dbm", "_gdbm", "_multiprocessing", "_posixshmem")


def _is_standard_module(filename: str) -> bool:
    folder = os.path.dirname(filename)
    # An embeddable Python keeps them beside its executable.
    sqlite_folder = os.path.dirname(getattr(sys.modules.get("_sqlite3"), "__file__", ""))
    return os.path.basename(folder) in ("lib-dynload", "DLLs") or folder == sqlite_folder


def is_called_harmlessly() -> bool:
    frame: FrameType | None = sys._getframe()
    while frame is not None and is_library(frame.f_code.co_filename):
        module = frame.f_globals.get("__name__")
        if module in _HARMLESS_CALLERS or (module == "socket" and frame.f_code.co_name.endswith("socketpair")):
            return True
        frame = frame.f_back
    return False


def guard_handlers(channel: Channel) -> dict[str, Callable[..., None]]:
    def refusing(reason: str, event: str) -> Callable[..., None]:
        return lambda *_args: None if is_called_harmlessly() else channel.give_up(reason, event)

    def on_import(module: str, filename: str | None, *_paths: object) -> None:
        if filename is None:  # Only a native module is announced with its file.
            return
        if module in _UNSEEN_MODULES or not (_is_standard_module(filename) or module.startswith(_HARMLESS_PACKAGES)):
            channel.give_up("native", module)

    def on_mmap(descriptor: int, *_args: object) -> None:
        if descriptor != -1:
            channel.give_up("file", "mmap")

    handlers = {event: refusing(reason, event) for reason, events in _REASONS.items() for event in events}
    return {**handlers, "import": on_import, "mmap.__new__": on_mmap}

"""Does what Python does at exit, while the hooks can still run."""
from __future__ import annotations

import atexit
import gc
import sys
from sqlite3 import Connection  # The real class, before it is replaced.

from .channel import is_library
from .files import FileHooks
from .finalisers import close_connection
from .vfs import VfsHooks


def run_exit_handlers() -> None:
    if "threading" in sys.modules:
        sys.modules["threading"]._shutdown()
    try:
        atexit._run_exitfuncs()
    except BaseException:  # Before Python 3.10, it raises the error that it has already printed.
        pass


def _unload_own_modules(preloaded: set[str]) -> set[int]:
    """Returns the id() of each one's globals."""
    def is_own(name: str) -> bool:
        return type(sys.modules[name]) is type(sys) and not is_library(vars(sys.modules[name]).get("__file__") or "<built-in>")

    names = [name for name in list(sys.modules) if name not in preloaded and is_own(name)]
    return {id(vars(sys.modules.pop(name))) for name in names}


def finalise_objects(preloaded: set[str], files: FileHooks, vfs: VfsHooks) -> None:
    files.flush_streams()
    namespaces = _unload_own_modules(preloaded)
    gc.collect()
    # A library may still refer to one of the program's functions, and so to its globals.
    for variables in [one for one in gc.get_objects() if id(one) in namespaces and type(one) is dict and "__builtins__" in one]:
        for name in reversed(list(variables)):  # A finaliser is likely to use what was defined before its object.
            if not name.startswith("__"):
                variables[name] = None
    for candidate in gc.get_objects() if vfs.open_files else []:
        if issubclass(type(candidate), Connection):
            close_connection(candidate)
    files.flush_streams()

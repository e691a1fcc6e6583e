"""Closes cursors and connections before Python frees them.

Python may free one while an exception is propagating. SQLite would then call the VFS hooks with that exception still set, which
ctypes does not allow. Python sets the exception aside while __del__() runs.
"""
from __future__ import annotations

import gc
import sqlite3
from sqlite3 import Connection, Cursor  # The real classes, before they are replaced.

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any, Callable


def close_cursor(cursor: Cursor) -> None:
    try:
        Cursor.close(cursor)
    except sqlite3.ProgrammingError as error:
        if "closed database" in str(error):  # Its statement still keeps the file open. Initialising it again releases that.
            Cursor.__init__(cursor, cursor.connection)
    except sqlite3.Error:
        pass


def close_connection(connection: Connection) -> None:
    try:
        connection.total_changes  # Raises an error if it is not open. Python 3.8 would crash in close().
        Connection.close(connection)
    except sqlite3.Error:  # It belongs to another thread, or is not open.
        pass


class Finalisers:
    def __init__(self) -> None:
        self._is_collecting = False
        gc.callbacks.append(self._on_collection)

    def add(self, cls: type, close: Callable[[Any], None]) -> None:
        """Also covers the program's subclasses, after their own __del__()."""
        def wrap_finaliser(target: type) -> None:
            previous = getattr(target, "__del__", None)

            def finalise(instance: object) -> None:
                try:
                    if previous:
                        previous(instance)
                finally:
                    # No exception is set during a collection, and other finalisers in the cycle may still need the object.
                    if type(instance) is target and not self._is_collecting:
                        close(instance)

            setattr(target, "__del__", finalise)

        wrap_finaliser(cls)
        setattr(cls, "__init_subclass__", classmethod(wrap_finaliser))

    def _on_collection(self, phase: str, _details: object) -> None:
        self._is_collecting = phase == "start"

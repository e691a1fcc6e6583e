"""Notes each SQL statement as it starts. The notes only label the trace; no verdict depends on them."""
from __future__ import annotations

import sqlite3
import sqlite3.dbapi2

from .channel import Channel
from .clock import replace

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any, Callable

_LONGEST_STATEMENT = 500
_FACTORY_POSITION = 5  # Among the arguments of sqlite3.connect().


def trace_statements(channel: Channel) -> None:
    real_connect, real_class = sqlite3.connect, sqlite3.Connection

    class Connection(sqlite3.Connection):
        def __init__(self, *args: Any, **keywords: Any) -> None:
            super().__init__(*args, **keywords)
            Connection.set_trace_callback(self, None)

        def set_trace_callback(self, trace_callback: Callable[[str], object] | None) -> None:
            def note(statement: str) -> None:
                channel.note("sql", text=statement[:_LONGEST_STATEMENT])
                if trace_callback:
                    trace_callback(statement)

            super().set_trace_callback(note)

    def connect(*args: Any, **keywords: Any) -> Any:
        if len(args) <= _FACTORY_POSITION:
            keywords.setdefault("factory", Connection)
        return real_connect(*args, **keywords)

    Connection.__module__, Connection.__qualname__ = real_class.__module__, real_class.__qualname__
    for module in (sqlite3, sqlite3.dbapi2):
        replace(module, "connect", connect)
        setattr(module, "Connection", Connection)

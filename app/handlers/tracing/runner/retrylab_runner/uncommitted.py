"""Reports the rows that an open write transaction sees, which no other connection can read. The checks never import this."""
from __future__ import annotations

import sqlite3

from .channel import WRITE_LOCK, Channel, to_hex
from .finalisers import Connection, Cursor  # type: ignore[attr-defined]
from .vfs import VfsHooks

_MAX_ROWS = 50  # As in TableSnapshot.


def _quoted(name: str) -> str:
    return '"' + name.replace('"', '""') + '"'


def _cell_text(cursor: Cursor, value: object) -> str:
    if isinstance(value, float):
        value = cursor.execute("SELECT CAST(? AS TEXT)", (value,)).fetchone()[0]
    return "NULL" if value is None else f"x'{value.hex()}'" if isinstance(value, bytes) else str(value)


def _rows_seen_by(connection: Connection) -> str:
    """One line for each row: the name of its table and its cells, in hexadecimal."""
    cursor, lines = Cursor(connection), []
    for (name,) in cursor.execute("SELECT name FROM sqlite_master WHERE type='table' AND name NOT GLOB 'sqlite_*'").fetchall():
        for row in cursor.execute(f"SELECT * FROM {_quoted(name)} LIMIT {_MAX_ROWS}").fetchall():
            lines.append(" ".join(to_hex(_cell_text(cursor, value)) for value in (name, *row)))
    return "\n".join(lines)


class UncommittedRows:
    def __init__(self, channel: Channel, vfs: VfsHooks) -> None:
        self._channel = channel
        self._vfs = vfs
        self._reported: str | None = None

    def report(self, instance: object) -> None:
        """Called after each method of a connection or cursor. It reads only under the write lock, so it takes no new lock."""
        rows = self._read(instance) if self._vfs.blocking_lock() == WRITE_LOCK else None
        if rows != self._reported:
            self._reported = rows
            self._channel.note("uncommitted", first=int(rows is not None), text=rows or "")

    def _read(self, instance: object) -> str | None:
        connection = instance.connection if isinstance(instance, Cursor) else instance
        try:
            if not isinstance(connection, Connection) or not connection.in_transaction:
                return self._reported
            own_factory, connection.text_factory = connection.text_factory, str
            try:
                return _rows_seen_by(connection)
            finally:
                connection.text_factory = own_factory
        except sqlite3.Error:
            return self._reported

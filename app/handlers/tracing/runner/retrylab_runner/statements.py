"""Reports SQL statements with their rows and errors, and makes one statement fail on request."""
from __future__ import annotations

import sqlite3
import sqlite3.dbapi2
import sys

from .channel import Channel
from .finalisers import Finalisers, close_connection, close_cursor
from .patching import Method, copy_type_name, replace

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any, Callable

_LONGEST_STATEMENT = 500
_LONGEST_VALUE = 40
_REPORTED_ROWS = 4
_FACTORY_POSITION = 5  # Among the arguments of sqlite3.connect().
_WRITES = ("INSERT", "REPLACE", "UPDATE", "DELETE")
_EXECUTE_ARGUMENTS = {"execute": (1, 2), "executemany": (2,), "executescript": (1,)}


def _is_write(sql: str) -> bool:
    sql = sql.lstrip().upper()
    while sql.startswith(("--", "/*")):
        sql = sql.partition("\n" if sql[0] == "-" else "*/")[2].lstrip()
    return sql.startswith(_WRITES) or (sql.startswith("WITH") and any(word in _WRITES for word in sql.split()))


def _row_text(row: Any) -> str:
    """Never calls the program's own code, such as the __repr__() of a row factory's class."""
    if type(row) is dict:
        row = tuple(row.values())
    if isinstance(row, tuple) or type(row) is sqlite3.Row:
        return "(" + ", ".join(map(_row_text, row)) + (",)" if len(row) == 1 else ")")
    if type(row) in (str, bytes) and len(row) > _LONGEST_VALUE:
        return repr(row[:_LONGEST_VALUE]) + "…"
    return repr(row) if row is None or type(row) in (str, bytes, int, float) else "…"


def _subclass(original: type, methods: dict[str, Callable[..., Any]]) -> Any:
    members: dict[str, object] = {name: Method(getattr(original, name), function) for name, function in methods.items()}
    cls = type(original.__name__, (original,), dict(members, __slots__=()))
    copy_type_name(original, cls)
    return cls


class StatementHooks:
    """Each hook receives the original bound method and the connection or cursor."""

    def __init__(self, channel: Channel, failing_write: int) -> None:
        self._channel = channel
        self._failing_write = failing_write
        self._statements = self._writes = 0
        self.observer: Callable[[object], None] | None = None  # Gets the instance after each call. Its SQL is not reported.
        self._is_observing = False
        self._queries: dict[int, tuple[int, int]] = {}  # By the cursor's id(): its statement's number and the rows reported.
        self._cursor_class = _subclass(sqlite3.Cursor, {
            "execute": self._execute, "executemany": self._execute, "executescript": self._call,
            **{name: self._fetch for name in ("fetchone", "fetchmany", "fetchall", "__next__")}})
        # Before Python 3.11, the connection's shortcuts call its cursor() method themselves.
        shortcuts = {name: self._execute_in_new_cursor for name in _EXECUTE_ARGUMENTS if sys.hexversion >= 0x030B0000}
        self._connection_class = _subclass(sqlite3.Connection, {
            "__init__": self._open, "cursor": self._cursor, "set_trace_callback": self._set_trace_callback,
            "commit": self._expect_transaction, "__enter__": self._expect_transaction,
            **{name: self._call for name in ("rollback", "close", "__exit__")}, **shortcuts})

    def install(self) -> None:
        real_connect = sqlite3.connect

        def connect(*args: Any, **keywords: Any) -> Any:
            if len(args) <= _FACTORY_POSITION:
                keywords.setdefault("factory", self._connection_class)
            return real_connect(*args, **keywords)

        finalisers = Finalisers()
        finalisers.add(self._cursor_class, close_cursor)
        finalisers.add(self._connection_class, close_connection)
        for module in (sqlite3, sqlite3.dbapi2):
            replace(module, "connect", connect)
            setattr(module, "Connection", self._connection_class)
            setattr(module, "Cursor", self._cursor_class)

    def _call(self, real: Callable[..., Any], instance: object, /, *args: Any, **keywords: Any) -> Any:
        try:
            return real(*args, **keywords)
        except sqlite3.Error as error:
            self._channel.note_error("caught", error)
            raise
        finally:
            if self.observer and not self._is_observing:
                self._is_observing = True
                self.observer(instance)
                self._is_observing = False

    def _open(self, real: Callable[..., Any], connection: sqlite3.Connection, /, *args: Any, **keywords: Any) -> None:
        self._call(real, connection, *args, **keywords)
        self._connection_class.set_trace_callback(connection, None)

    def _set_trace_callback(self, real: Callable[..., Any], _connection: object,
                            trace_callback: Callable[[str], object] | None) -> None:
        def note(statement: str) -> None:
            if self._is_observing:
                return
            self._note_statement(statement)
            if trace_callback:
                trace_callback(statement)

        real(note)

    def _note_statement(self, statement: str) -> None:
        self._statements += 1
        self._channel.note("sql", text=statement[:_LONGEST_STATEMENT])

    def _cursor(self, real: Callable[..., Any], connection: sqlite3.Connection, /, *args: Any, **keywords: Any) -> Any:
        return self._call(real, connection, *(args if args or keywords else [self._cursor_class]), **keywords)

    def _expect_transaction(self, real: Callable[..., Any], connection: Any, /, *args: Any, **keywords: Any) -> Any:
        try:
            if connection.isolation_level is None and not connection.in_transaction:
                self._channel.note("notransaction")
        except sqlite3.ProgrammingError:  # It is closed.
            pass
        return self._call(real, connection, *args, **keywords)

    def _execute_in_new_cursor(self, real: Callable[..., Any], connection: object, /, *args: Any, **keywords: Any) -> Any:
        if keywords or len(args) not in _EXECUTE_ARGUMENTS[real.__name__] or not isinstance(args[0], str):
            return real(*args, **keywords)  # Raises TypeError.
        return getattr(self._connection_class.cursor(connection), real.__name__)(*args)

    def _execute(self, real: Callable[..., Any], cursor: sqlite3.Cursor, /, *args: Any, **keywords: Any) -> Any:
        is_write = bool(args) and isinstance(args[0], str) and _is_write(args[0])
        if is_write:
            self._writes += 1
            self._channel.note("writestatement")
            if self._writes - 1 == self._failing_write:
                real = self._fail
        result = self._call(real, cursor, *args, **keywords)
        self._queries[id(cursor)] = self._statements - 1, 0
        if is_write:
            self._channel.note("changed", first=self._statements - 1, second=max(cursor.rowcount, 0))
        return result

    def _fail(self, sql: str, *_parameters: object) -> None:
        """After SQLITE_FULL, SQLite may undo only the statement and leave its transaction open."""
        self._note_statement(sql)
        self._channel.call("failstatement")
        error = sqlite3.OperationalError("database or disk is full")
        vars(error).update(sqlite_errorcode=13, sqlite_errorname="SQLITE_FULL")
        raise error

    def _fetch(self, real: Callable[..., Any], cursor: sqlite3.Cursor, /, *args: Any, **keywords: Any) -> Any:
        try:
            result = self._call(real, cursor, *args, **keywords)
        except StopIteration:
            self._note_rows(cursor, [])
            raise
        self._note_rows(cursor, result if real.__name__ in ("fetchall", "fetchmany") else [] if result is None else [result])
        return result

    def _note_rows(self, cursor: sqlite3.Cursor, rows: list[Any]) -> None:
        statement, reported = self._queries.get(id(cursor), (0, _REPORTED_ROWS))
        if reported < _REPORTED_ROWS and cursor.description:
            self._queries[id(cursor)] = statement, reported + len(rows)
            self._channel.note("rows", first=statement, text="\n".join(map(_row_text, rows[:_REPORTED_ROWS - reported])))

"""Lets Retry Lab pause the main thread, or kill the process in any thread, before a statement of the program's main file.

Probes are compiled in between the statements. Unlike the line events of sys.settrace(), they fire once for a statement that
spans lines, and in the same places in every version of Python. The checks never import this module.
"""
from __future__ import annotations

import _ast
import _thread
import builtins
import sqlite3
import sys

from .channel import Channel, is_library
from .vfs import VfsHooks

TYPE_CHECKING = False
if TYPE_CHECKING:
    from types import FrameType
    from typing import Any

_STEPPER = "__retrylab_stepper__"
_STEP = b"step"  # The answer that asks for a stop before the next statement too.
_DEFINITIONS = (_ast.FunctionDef, _ast.AsyncFunctionDef, _ast.ClassDef)
_DECLARATIONS = (*_DEFINITIONS, _ast.Import, _ast.ImportFrom, _ast.Global, _ast.Nonlocal)
_BRACKETS: dict[type, str] = {tuple: "()", sqlite3.Row: "()", list: "[]", set: "{}", dict: "{}"}
_LONGEST_VALUE, _SHOWN_ITEMS, _SHOWN_DEPTH, _MAX_ERROR_NOTES = 40, 6, 3, 50


def _value_text(value: Any, depth: int = 0) -> str:
    """Never calls the program's own code, such as a __repr__()."""
    kind = type(value)
    if kind in (str, bytes):
        return repr(value[:_LONGEST_VALUE]) + "…" * (len(value) > _LONGEST_VALUE)
    if value is None or kind in (bool, float) or (kind is int and value.bit_length() <= 128):
        return repr(value)
    if kind not in _BRACKETS or depth == _SHOWN_DEPTH:
        return f"<{kind.__name__}>"
    if kind is dict:
        items = [f"{_value_text(key, depth + 1)}: {_value_text(item, depth + 1)}"
                 for key, item in list(value.items())[:_SHOWN_ITEMS]]
    else:
        items = [_value_text(item, depth + 1) for item in list(value)[:_SHOWN_ITEMS]]
    start, end = tuple(_BRACKETS[kind])
    rest = ", …" if len(value) > _SHOWN_ITEMS else "," if len(value) == 1 and start == "(" else ""
    return "set()" if kind is set and not value else start + ", ".join(items) + rest + end


def _variables(frame: FrameType) -> dict[str, str]:
    return {name: _value_text(value) for name, value in {**frame.f_globals, **frame.f_locals}.items()
            if type(name) is str and not name.startswith("__") and not issubclass(type(value), sqlite3.Connection)}


def _is_stop(statement: Any) -> bool:
    is_docstring = isinstance(statement, _ast.Expr) and isinstance(statement.value, _ast.Constant)
    return not (is_docstring or isinstance(statement, _DECLARATIONS) or hasattr(statement, "finalbody"))


def _probe(method: str, node: Any) -> Any:
    place = {"lineno": node.lineno, "end_lineno": node.lineno, "col_offset": 0, "end_col_offset": 0}
    function = _ast.Attribute(_ast.Name(_STEPPER, _ast.Load(), **place), method, _ast.Load(), **place)
    return _ast.Expr(_ast.Call(function, [_ast.Constant(node.lineno, None, **place)], [], **place), **place)


class Stepper:
    def __init__(self, channel: Channel, vfs: VfsHooks, is_stepping: bool, kill_line: int) -> None:
        self._channel = channel
        self._vfs = vfs
        self._is_stepping = is_stepping
        self._kill_line = kill_line
        self._main_thread = _thread.get_ident()
        self._stops: list[int] = []
        self._known: dict[int, dict[str, str]] = {}  # By the frame's id(). Keeping the objects would keep their locks.
        self._described_lines: set[int] = set()
        self._error_notes = 0
        setattr(builtins, _STEPPER, self)

    def instrument(self, tree: Any, path: str) -> None:
        """A kill point on a line such as `else:` moves to the next statement."""
        if not is_library(path):
            self._insert_probes(tree)
            self._kill_line = min((line for line in self._stops if line >= self._kill_line > 0), default=0)

    def before(self, line: int) -> None:
        if line in self._described_lines:  # What it did last time no longer applies.
            self._described_lines.discard(line)
            self._channel.note("variables")
        if line == self._kill_line or (self._is_stepping and _thread.get_ident() == self._main_thread):
            frame = sys._getframe(1)
            self._is_stepping = self._channel.call("statement", "", int(line == self._kill_line), self._vfs.unlocks) == _STEP
            if self._is_stepping:
                self._known[id(frame)] = _variables(frame)

    def after(self, line: int) -> None:
        if not self._known or _thread.get_ident() != self._main_thread:
            return
        frame = sys._getframe(1)
        frame.f_locals  # Before Python 3.13, this is a copy, which keeps replaced objects alive until it is read again.
        if self._is_stepping:
            old, new = self._known.get(id(frame), {}), _variables(frame)
            self._known[id(frame)] = new
            changes = [f"{name} = {text}" for name, text in new.items() if old.get(name) != text]
            self._channel.note("variables", text=", ".join(changes))
            self._described_lines.add(line)

    def on_except(self, _line: int) -> None:
        if self._may_note_error():
            self._channel.note("handled", text=type(sys.exc_info()[1]).__name__)

    def on_finally(self, _line: int) -> None:
        """Explains a jump into the block. StatementHooks has already reported an error of SQLite."""
        error = sys.exc_info()[1]
        if self._is_stepping and isinstance(error, Exception) and type(error).__module__ == "builtins":
            self._channel.note_error("caught", error)

    def _may_note_error(self) -> bool:
        self._error_notes += 1
        return self._is_stepping or self._error_notes <= _MAX_ERROR_NOTES

    def _insert_probes(self, node: Any) -> None:
        for clause in [*getattr(node, "handlers", ()), *getattr(node, "cases", ())]:
            self._insert_probes(clause)
        for field in ("body", "orelse", "finalbody"):
            block = getattr(node, field, [])
            for statement in block:
                self._insert_probes(statement)
            if block and not isinstance(node, _ast.ClassDef):
                block[:] = [one for statement in block for one in self._with_probes(statement)]
        if isinstance(node, _ast.ExceptHandler):
            node.body.insert(0, _probe("on_except", node))
        elif getattr(node, "finalbody", None):
            node.finalbody.insert(0, _probe("on_finally", node.finalbody[0]))
        elif isinstance(node, (_ast.For, _ast.AsyncFor, _ast.With, _ast.AsyncWith, _ast.If, _ast.While)):
            node.body.insert(0, _probe("after", node))
            if isinstance(node, _ast.If):  # Its condition may have assigned a variable.
                node.orelse.insert(0, _probe("after", node))

    def _with_probes(self, statement: Any) -> list[Any]:
        if not _is_stop(statement):
            return [statement]
        self._stops.append(statement.lineno)
        is_compound = hasattr(statement, "body") or hasattr(statement, "cases")
        is_long_literal = isinstance(getattr(statement, "value", None), _ast.Constant) and statement.end_lineno > statement.lineno
        return [_probe("before", statement), statement, *([] if is_compound or is_long_literal else [_probe("after", statement)])]

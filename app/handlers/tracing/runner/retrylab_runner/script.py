"""Compiles the program's main file, with probes that report where a reply was returned and which exceptions were caught."""
from __future__ import annotations

import _ast
import builtins
import sys

from .channel import Channel

TYPE_CHECKING = False
if TYPE_CHECKING:
    from types import CodeType
    from typing import Any, Callable

_RETURN_PROBE, _EXCEPT_PROBE = "__retrylab_return__", "__retrylab_except__"
_MAX_PROBE_NOTES = 50
_LONGEST_REPLY = 60

# Each may change the syntax tree of the file with the given path before it is compiled.
transformers: list[Callable[[Any, str], None]] = []


def parse(path: str) -> Any:
    with open(path, "rb") as file:
        source = file.read()
    try:
        source.decode()
    except UnicodeDecodeError as error:  # Unlike the interpreter, compile() accepts this in a comment.
        if b"coding" not in b"".join(source.splitlines()[:2]):
            line = source.count(b"\n", 0, error.start) + 1
            raise SyntaxError(f"Non-UTF-8 code starting with '\\x{source[error.start]:02x}' in file {path} on line {line}, "
                              "but no encoding declared") from None
    return compile(source, path, "exec", _ast.PyCF_ONLY_AST, dont_inherit=True)


def compile_tree(tree: Any, path: str) -> CodeType:
    for transform in transformers:
        transform(tree, path)
    if hasattr(builtins, _RETURN_PROBE):
        _insert_probes(tree)
    code: CodeType = compile(tree, path, "exec", dont_inherit=True)
    return code


def _insert_probes(node: Any) -> None:
    for field in ("body", "orelse", "finalbody", "handlers", "cases"):
        for child in getattr(node, field, ()):
            _insert_probes(child)
    if not isinstance(node, (_ast.Return, _ast.ExceptHandler)):
        return
    place = {name: getattr(node, name) for name in ("lineno", "col_offset", "end_lineno", "end_col_offset")}
    if isinstance(node, _ast.ExceptHandler):
        node.body.insert(0, _ast.Expr(_ast.Call(_ast.Name(_EXCEPT_PROBE, _ast.Load(), **place), [], [], **place), **place))
    elif node.value and not isinstance(node.value, _ast.Starred):
        node.value = _ast.Call(_ast.Name(_RETURN_PROBE, _ast.Load(), **place), [node.value], [], **place)


class Probes:
    def __init__(self, channel: Channel) -> None:
        self._channel = channel
        self._notes = 0
        self._last_return: tuple[int, tuple[str, int] | None] = (0, None)  # The value's id(), and the line.
        self.tracks_returns = False

    def install(self) -> None:
        setattr(builtins, _RETURN_PROBE, self._on_return)
        setattr(builtins, _EXCEPT_PROBE, self._on_except)

    def return_line_of(self, value: object) -> tuple[str, int] | None:
        """None unless `value` is what the latest `return` produced."""
        identity, line = self._last_return
        return line if identity == id(value) else None

    def _on_return(self, value: Any) -> Any:
        if self.tracks_returns:
            self._last_return = id(value), self._channel.location()
        text = value[0] if type(value) in (tuple, list) and value else value
        if type(text) is str and text[:3].isupper() and len(text) <= _LONGEST_REPLY and self._notes < _MAX_PROBE_NOTES:
            self._notes += 1
            self._channel.note("returned", text=text)
        return value

    def _on_except(self) -> None:
        error = sys.exc_info()[1]
        # StatementHooks reports SQLite's errors. Printing the program's own classes could run its code.
        is_built_in = isinstance(error, Exception) and type(error).__module__ == "builtins"
        if is_built_in and error and not isinstance(error, (ImportError, RecursionError)) and self._notes < _MAX_PROBE_NOTES:
            self._notes += 1
            self._channel.note_error("caught", error)

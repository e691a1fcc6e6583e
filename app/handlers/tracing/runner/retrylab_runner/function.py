"""Calls submit() in a file that defines it but does not handle a request itself."""
from __future__ import annotations

import _ast
import os
import sys

from .script import compile_tree, parse

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any, Iterator

_DEFINITIONS = (_ast.FunctionDef, _ast.AsyncFunctionDef, _ast.ClassDef)


def _walk(node: Any) -> Iterator[Any]:
    yield node
    for value in vars(node).values():
        for child in value if isinstance(value, list) else [value]:
            if isinstance(child, _ast.AST):
                yield from _walk(child)


def _owner(node: Any) -> str:
    """The name at the start of an expression such as a.b[c], or "" if there is none."""
    while isinstance(node, (_ast.Attribute, _ast.Subscript)):
        node = node.value
    return node.id if isinstance(node, _ast.Name) else ""


class _Statement:
    """What a top-level statement does with global names. For a definition, that is what a call to it does."""

    def __init__(self, node: Any) -> None:
        self.node = node
        self.bound: set[str] = set()
        self.used: set[str] = set()
        self.modified: set[str] = set()  # As in a[b] = c.
        self.receivers: set[str] = set()  # As in the statement a.b().
        declared: set[str] = set()
        for part in _walk(node):
            if isinstance(part, _ast.Name):
                (self.used if isinstance(part.ctx, _ast.Load) else self.bound).add(part.id)
            elif isinstance(part, _ast.arg):
                self.bound.add(part.arg)
            elif isinstance(part, _ast.alias):
                self.bound.add((part.asname or part.name).partition(".")[0])
            elif isinstance(part, _ast.Global):
                declared.update(part.names)
            elif isinstance(part, (_ast.Attribute, _ast.Subscript)) and not isinstance(part.ctx, _ast.Load):
                self.modified.add(_owner(part))
            elif isinstance(part, _ast.Expr) and isinstance(part.value, _ast.Call):
                if isinstance(part.value.func, _ast.Attribute):
                    self.receivers.add(_owner(part.value.func))
        self.is_definition = isinstance(node, _DEFINITIONS)
        self.is_import = any(isinstance(part, _ast.alias) for part in _walk(node))
        self.is_main_block = isinstance(node, _ast.If) and "__name__" in _Statement(node.test).used
        if self.is_definition:
            local = self.bound - declared
            self.used = (self.used - local) | declared
            self.modified = (self.modified - local) | declared
            self.receivers -= local
            self.bound = {node.name}

    def include_calls(self, definitions: list[_Statement]) -> None:
        """Adds the effects of the functions that it calls, directly or not."""
        previous_size = -1
        while len(self.used) > previous_size:
            previous_size = len(self.used)
            for called in [one for one in definitions if one.bound & self.used]:
                self.used |= called.used
                self.modified |= called.modified
                self.receivers |= called.receivers


def _split_demonstration(nodes: list[Any]) -> tuple[list[Any], list[tuple[Any, bool]]]:
    """Keeps everything up to the definition of submit(), and whatever defines or changes what that function needs.

    Also returns the other statements, each with whether it may still affect submit().
    """
    statements = [_Statement(node) for node in nodes]
    definitions = [one for one in statements if one.is_definition]
    variables = {name for one in statements if not one.is_definition and not one.is_import for name in one.bound}
    for one in statements:
        if not one.is_definition:
            one.include_calls(definitions)
    position = next((index for index, one in enumerate(statements) if "submit" in one.bound), len(statements))

    def is_needed(one: _Statement) -> bool:
        is_setup = not one.is_definition and not one.is_main_block and "submit" not in one.used
        return bool(one.bound & needed or (is_setup and (one.modified | (one.receivers & variables)) & needed))

    needed, previous_size = {"submit", "*"}, 0
    while len(needed) > previous_size:
        previous_size = len(needed)
        needed = needed.union(*(one.used for one in statements if is_needed(one)))

    def may_matter(one: _Statement) -> bool:
        own = _Statement(one.node)
        own.include_calls([called for called in definitions if "submit" not in called.bound])
        touched = (own.used & variables) | own.modified | own.receivers | (own.bound & variables)
        return not one.is_definition and bool(touched & needed)

    is_kept = [index <= position or is_needed(one) for index, one in enumerate(statements)]
    return ([one.node for one, kept in zip(statements, is_kept) if kept],
            [(one.node, may_matter(one)) for one, kept in zip(statements, is_kept) if not kept or one.is_main_block])


def import_script(path: str, tree: Any, arguments: list[str]) -> Any:
    module = sys.modules["__handler__"] = type(sys)("__handler__")
    module.__file__ = path
    sys.argv = [path, *arguments]
    sys.path.insert(0, os.path.dirname(os.path.realpath(path)))  # With a ._pth file, the first entry is the standard library.
    exec(compile_tree(tree, path), vars(module))
    return module


def awaited(result: Any) -> Any:
    if hasattr(result, "cr_await"):
        import asyncio
        return asyncio.run(result)
    return result


def call_submit(path: str, request: list[str]) -> None:
    tree = parse(path)
    tree.body = _split_demonstration(tree.body)[0]
    reply = awaited(import_script(path, tree, request).submit(*request))
    if reply is not None:
        print(reply)


def print_skipped(path: str) -> None:
    """One line for each statement: its first line, its last line, and 1 if it may affect submit()."""
    for node, may_matter in _split_demonstration(parse(path).body)[1]:
        print(node.lineno, node.end_lineno, int(may_matter))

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


def _names(statement: Any) -> tuple[set[str], set[str]]:
    """The global names that a top-level statement binds, and those that it uses."""
    bound: set[str] = set()
    used: set[str] = set()
    for node in _walk(statement):
        if isinstance(node, _ast.Name):
            (used if isinstance(node.ctx, _ast.Load) else bound).add(node.id)
        elif isinstance(node, _ast.arg):
            bound.add(node.arg)
        elif isinstance(node, _ast.alias):
            bound.add((node.asname or node.name).partition(".")[0])
    if not isinstance(statement, _DEFINITIONS):
        return bound, used
    declared = {name for node in _walk(statement) if isinstance(node, _ast.Global) for name in node.names}
    return {statement.name}, (used - bound) | declared


def _without_demonstration(statements: list[Any]) -> list[Any]:
    """Keeps everything up to the definition of submit(), and what that function needs of the rest."""
    names = [_names(statement) for statement in statements]
    definition = next((index for index, (bound, _) in enumerate(names) if "submit" in bound), len(names))
    needed, previous_size = {"submit", "*"}, 0
    while len(needed) > previous_size:
        previous_size = len(needed)
        needed = needed.union(*(used for bound, used in names if bound & needed))
    return [statement for index, statement in enumerate(statements) if index <= definition or names[index][0] & needed]


def import_script(path: str, tree: Any, arguments: list[str]) -> Any:
    module = sys.modules["__handler__"] = type(sys)("__handler__")
    module.__file__ = path
    sys.argv = [path, *arguments]
    sys.path[0] = os.path.dirname(os.path.realpath(path))
    exec(compile_tree(tree, path), vars(module))
    return module


def awaited(result: Any) -> Any:
    if hasattr(result, "cr_await"):
        import asyncio
        return asyncio.run(result)
    return result


def call_submit(path: str, request: list[str]) -> None:
    tree = parse(path)
    tree.body = _without_demonstration(tree.body)
    reply = awaited(import_script(path, tree, request).submit(*request))
    if reply is not None:
        print(reply)

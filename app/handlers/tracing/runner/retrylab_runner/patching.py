"""Replaces built-in functions and methods. The replacements keep the originals' names and error messages."""
from __future__ import annotations

import ctypes
import gc
import os
import sys
import warnings
from types import MethodType, SimpleNamespace

TYPE_CHECKING = False
if TYPE_CHECKING:
    from types import TracebackType
    from typing import Any, Callable

_STACK_RESERVE = 40  # Frames for the hooks that SQLite calls, which cannot raise RecursionError.
_TP_NAME_OFFSET = object.__basicsize__ + ctypes.sizeof(ctypes.c_ssize_t)


def copy_type_name(original: type, replacement: type) -> None:
    """Error messages use the C field tp_name, which Python cannot set separately from __name__."""
    for name in ("__name__", "__qualname__", "__module__"):
        setattr(replacement, name, getattr(original, name))
    source, target = (ctypes.c_void_p.from_address(id(cls) + _TP_NAME_OFFSET) for cls in (original, replacement))
    target.value = source.value


def _is_runner(module: str) -> bool:
    return module.startswith(f"{__package__}.")


def redirect_warnings() -> None:
    """A built-in function attributes a warning to its caller. If that is a hook, this issues it again for the hook's caller."""
    module: Any = warnings
    real_show = module._showwarnmsg

    def show(warning: warnings.WarningMessage) -> None:
        if os.path.dirname(warning.filename) != os.path.dirname(__file__):
            real_show(warning)
            return
        frame, level = sys._getframe(), 1
        while frame.f_back and (level == 1 or frame.f_code.co_filename != warning.filename):  # Skips adapters.
            frame, level = frame.f_back, level + 1
        while frame.f_back and _is_runner(frame.f_globals.get("__name__", "")):
            frame, level = frame.f_back, level + 1
        if not _is_runner(frame.f_globals.get("__name__", "")):
            warnings.warn(warning.message, stacklevel=level)

    module._showwarnmsg = show
    module.filters.insert(0, ("always", None, DeprecationWarning, SimpleNamespace(match=_is_runner), 0))


def without_runner(traceback: TracebackType | None) -> TracebackType | None:
    frames = []
    while traceback is not None:
        if not _is_runner(traceback.tb_frame.f_globals.get("__name__", "")):
            frames.append(traceback)
        traceback = traceback.tb_next
    for outer, inner in zip(frames, [*frames[1:], None]):
        outer.tb_next = inner
    return frames[0] if frames else None


def _is_near_recursion_limit() -> bool:
    try:
        sys._getframe(max(sys.getrecursionlimit() - _STACK_RESERVE, _STACK_RESERVE))
    except ValueError:
        return False
    return True


class Builtin:
    """Calls `function` in place of `original`. Like a built-in function, it does not become a method when a class stores it."""

    __slots__ = ("_original", "_function", "_bound", "__weakref__")

    def __init__(self, original: Any, function: Callable[..., Any], *bound: object) -> None:
        self._original, self._function, self._bound = original, function, bound

    def __call__(self, /, *args: Any, **keywords: Any) -> Any:
        if _is_near_recursion_limit():
            raise RecursionError("maximum recursion depth exceeded")
        try:
            return self._function(*self._bound, *args, **keywords)
        except BaseException as error:
            error.__traceback__ = without_runner(error.__traceback__)
            raise

    def __getattr__(self, name: str) -> Any:
        return getattr(self._original, name)

    def __repr__(self) -> str:
        return repr(self._original)

    def __reduce__(self) -> Any:
        return self._original.__reduce__()


copy_type_name(type(len), Builtin)


class Method:
    """Calls `function` with the original bound method, the instance and the arguments."""

    def __init__(self, original: Any, function: Callable[..., Any]) -> None:
        self._original, self._function = original, function

    def __get__(self, instance: object, owner: type) -> Builtin:
        if instance is None:
            return Builtin(self._original, lambda this, *args, **keywords: self.__get__(this, type(this))(*args, **keywords))
        return Builtin(self._original.__get__(instance, owner), self._function, MethodType(self._original, instance), instance)


class _ClassMethod(Method):
    def __get__(self, instance: object, owner: type) -> Builtin:
        original = self._original.__get__(None, owner)
        return Builtin(original, _with_original_errors(original, lambda *args, **named: self._function(owner, *args, **named)))


def _with_original_errors(original: Callable[..., Any], function: Callable[..., Any]) -> Callable[..., Any]:
    """If `function` rejects its arguments, the original raises the error in its own words."""
    def call(*args: Any, **keywords: Any) -> Any:
        try:
            return function(*args, **keywords)
        except TypeError as error:
            if without_runner(error.__traceback__):  # The program's own code raised it.
                raise
        return original(*args, **keywords)

    return call


def replace(module: object, name: str, function: Callable[..., Any]) -> None:
    """Replaces a built-in function, if this platform has it."""
    if hasattr(module, name):
        original = getattr(module, name)
        setattr(module, name, Builtin(original, _with_original_errors(original, function)))


def replace_class_method(built_in: type, name: str, function: Callable[..., Any]) -> None:
    """A subclass would not do: SQLite's adapters and pickle look for the exact type."""
    members = gc.get_referents(built_in.__dict__)[0]
    members[name] = _ClassMethod(members[name], function)
    ctypes.pythonapi.PyType_Modified(ctypes.py_object(built_in))

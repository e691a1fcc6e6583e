"""Simulated time: every clock is ahead by an offset that Retry Lab sets, and a sleep only adds to that offset."""
from __future__ import annotations

import _thread
import ctypes
import datetime
import gc
import time

from .channel import OWN_SLEEP, Channel

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any, Callable

_time_ns, _sleep, _localtime, _strftime, _asctime = time.time_ns, time.sleep, time.localtime, time.strftime, time.asctime


class _Function:
    """Like a built-in function, it does not become a method when a class stores it, as logging.Formatter does."""

    def __init__(self, function: Callable[..., Any]) -> None:
        self._function = function
        self.__name__ = self.__qualname__ = function.__name__

    def __call__(self, /, *args: Any, **keywords: Any) -> Any:
        return self._function(*args, **keywords)


def replace(module: object, name: str, function: Callable[..., Any]) -> None:
    """Replaces a built-in function, if this platform has it."""
    if hasattr(module, name):
        setattr(module, name, _Function(function))


def _replace_class_method(built_in: type, name: str, function: Callable[..., Any]) -> None:
    """A subclass would not do: SQLite's adapters and pickle look for the exact type."""
    gc.get_referents(built_in.__dict__)[0][name] = classmethod(function)
    ctypes.pythonapi.PyType_Modified(ctypes.py_object(built_in))


class Clock:
    def __init__(self, channel: Channel) -> None:
        self._channel = channel

    def now_ns(self) -> int:
        return _time_ns() + self._channel.offset_us * 1000

    def now(self) -> float:
        return self.now_ns() / 1e9

    def install(self) -> None:
        for name in ("time", "monotonic", "perf_counter", "clock_gettime"):
            if hasattr(time, name):
                self._shift(name, 1e-6)
                self._shift(name + "_ns", 1000)
        for name in ("localtime", "gmtime", "ctime"):
            self._default_to_now(name)
        replace(time, "strftime", lambda form, moment=None: _strftime(form, moment or _localtime(self.now())))
        replace(time, "asctime", lambda moment=None: _asctime(moment or _localtime(self.now())))
        replace(time, "sleep", self._sleep)
        _replace_class_method(datetime.datetime, "now", lambda cls, tz=None: cls.fromtimestamp(self.now(), tz))
        _replace_class_method(datetime.datetime, "utcnow",
                              lambda cls: cls.fromtimestamp(self.now(), datetime.timezone.utc).replace(tzinfo=None))
        _replace_class_method(datetime.date, "today", lambda cls: cls.fromtimestamp(self.now()))

    def _shift(self, name: str, per_microsecond: float) -> None:
        real = getattr(time, name)
        replace(time, name, lambda *clock: real(*clock) + self._channel.offset_us * per_microsecond)

    def _default_to_now(self, name: str) -> None:
        real = getattr(time, name)
        replace(time, name, lambda seconds=None: real(self.now() if seconds is None else seconds))

    def _sleep(self, seconds: float) -> None:
        # One thread may be waiting for another, and that takes real time.
        is_waiting_for_thread = _thread._count() > 0 and self._channel.last_call not in ("lock", "unlock", "path", "sleep")
        if is_waiting_for_thread or not seconds >= 0:
            _sleep(seconds)
        else:
            self._channel.call("sleep", first=int(min(seconds, 1e6) * 1e6), second=OWN_SLEEP)

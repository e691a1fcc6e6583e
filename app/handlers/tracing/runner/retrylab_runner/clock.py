"""Simulated time. It advances on sleeps, lock waits and readings, and never by itself."""
from __future__ import annotations

import _thread
import datetime
import sys
import time

from .channel import OWN_SLEEP, Channel
from .patching import replace, replace_class_method

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any, Callable

_sleep, _localtime, _strftime, _asctime = time.sleep, time.localtime, time.strftime, time.asctime
_utcnow = datetime.datetime.utcnow
_TICK_US = 1001  # SQLite's clock has a resolution of a millisecond.
_UPTIME_NS = 1000 * 10**9
_WALL_CLOCKS = (getattr(time, "CLOCK_REALTIME", None), getattr(time, "CLOCK_TAI", None))
# Methods that wait with a timeout, and whose callers compare that with the clock: asyncio, queue.Queue and threading.Event.
_TIMED_WAITS = {"selectors": ("DefaultSelector", "select"), "threading": ("Condition", "wait"),
                "asyncio.windows_events": ("IocpProactor", "select")}


def _has_other_threads() -> bool:
    return _thread._count() > 1  # One is the runner's line sampler.


class Clock:
    def __init__(self, channel: Channel, epoch_us: int) -> None:
        self._channel = channel
        self._epoch_ns = epoch_us * 1000
        self._unhooked_waits = dict(_TIMED_WAITS)
        self.extra_us = 0  # Time that has passed only for the program.
        self.setback_us = 0  # Of the wall clock only.
        self.skips_sleeps = False

    def now_ns(self) -> int:
        return self._epoch_ns + self._read_ns() - self.setback_us * 1000

    def now(self) -> float:
        return self.now_ns() / 1e9

    def install(self) -> None:
        self._replace_clock("time", self.now_ns)
        self._replace_clock("monotonic", self._monotonic_ns)
        self._replace_clock("perf_counter", self._monotonic_ns)
        self._replace_clock("clock_gettime", lambda clock: self.now_ns() if clock in _WALL_CLOCKS else self._monotonic_ns())
        for name in ("localtime", "gmtime", "ctime"):
            self._default_to_now(name)
        replace(time, "strftime", lambda form, moment=None, /: _strftime(form, moment or _localtime(self.now())))
        replace(time, "asctime", lambda moment=None, /: _asctime(moment or _localtime(self.now())))
        replace(time, "sleep", self._sleep)
        replace_class_method(datetime.datetime, "now", lambda cls, tz=None: cls.fromtimestamp(self.now(), tz))
        replace_class_method(datetime.datetime, "utcnow", self._utcnow)
        replace_class_method(datetime.date, "today", lambda cls: cls.fromtimestamp(self.now()))

    def _read_ns(self) -> int:
        for module, (name, method) in list(self._unhooked_waits.items()):  # Importing them in advance would slow every run.
            cls = getattr(sys.modules.get(module), name, None)
            if cls and self._unhooked_waits.pop(module, None):
                setattr(cls, method, self._timed_wait(getattr(cls, method)))
        return (self._channel.advance_clock(_TICK_US) + self.extra_us) * 1000

    def _utcnow(self, cls: type[datetime.datetime]) -> datetime.datetime:
        _utcnow()  # For its deprecation warning.
        return cls.fromtimestamp(self.now(), datetime.timezone.utc).replace(tzinfo=None)

    def _monotonic_ns(self) -> int:
        return _UPTIME_NS + self._read_ns()

    def _replace_clock(self, name: str, read_ns: Callable[..., int]) -> None:
        replace(time, name, lambda *args: read_ns(*args) / 1e9)
        replace(time, name + "_ns", read_ns)

    def _default_to_now(self, name: str) -> None:
        real = getattr(time, name)
        replace(time, name, lambda seconds=None, /: real(self.now() if seconds is None else seconds))

    def _sleep(self, seconds: float, /) -> None:
        # One thread may be waiting for another, and that takes real time.
        is_waiting_for_thread = _has_other_threads() and self._channel.last_call not in ("lock", "unlock", "path", "sleep")
        if is_waiting_for_thread or not seconds >= 0:
            self._wait_in_real_time(_sleep, seconds)
        elif not self.skips_sleeps:
            self._channel.call("sleep", first=int(min(seconds, 1e6) * 1e6), second=OWN_SLEEP)

    def _wait_in_real_time(self, wait: Callable[[float], Any], seconds: float) -> Any:
        """`wait` returns a false value if the time has run out."""
        start_us = self._channel.offset_us
        result = wait(seconds)
        if not result:
            self._channel.advance_clock(max(start_us + int(seconds * 1e6) - self._channel.offset_us, 0))
        return result

    def _timed_wait(self, real: Callable[[object, float | None], Any]) -> Callable[..., Any]:
        def wait(instance: object, timeout: float | None = None) -> Any:
            if timeout is None or not timeout > 0:
                return real(instance, timeout)
            if _has_other_threads():
                return self._wait_in_real_time(lambda seconds: real(instance, seconds), timeout)
            result = real(instance, 0)
            if not result:
                self._sleep(timeout)
            return result

        return wait

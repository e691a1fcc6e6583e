"""Announces the program's own file locks. A request that would block polls instead, so that Retry Lab can run its rival."""
from __future__ import annotations

import errno
import os
import sys

from .channel import BLOCKED, BUSY, FILE_LOCK, OTHER_LOCK, Channel
from .files import FileHooks

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any, Callable

_POLL_MICROSECONDS = 100_000


class LockHooks:
    """Audit handlers run just before the request. Once a handler has the lock, the request itself succeeds at once."""

    def __init__(self, channel: Channel, files: FileHooks) -> None:
        self._channel = channel
        self._files = files
        self._is_polling = False

    def audit_handlers(self) -> dict[str, Callable[..., None]]:
        return {"fcntl.flock": self._on_flock, "fcntl.lockf": self._on_lockf, "fcntl.fcntl": self._on_fcntl,
                "msvcrt.locking": self._on_locking}

    def _request(self, descriptor: int, kind: int, try_lock: Callable[[], object] | None) -> None:
        """`try_lock` is set if the request may block."""
        if self._is_polling:
            return
        if self._channel.call("lock", self._files.name_of(descriptor), kind, int(try_lock is not None)) == BUSY:
            code = errno.EACCES if sys.platform == "win32" else errno.EAGAIN
            raise OSError(code, os.strerror(code))
        while try_lock and not self._succeeds(try_lock):
            self._channel.call("sleep", first=_POLL_MICROSECONDS, second=BLOCKED)

    def _succeeds(self, try_lock: Callable[[], object]) -> bool:
        self._is_polling = True
        try:
            try_lock()
        except (BlockingIOError, PermissionError):
            return False
        finally:
            self._is_polling = False
        return True

    def _on_unix_lock(self, name: str, descriptor: int, operation: int, *region: int) -> None:
        fcntl: Any = sys.modules["fcntl"]
        if operation & fcntl.LOCK_NB:
            self._request(descriptor, FILE_LOCK, None)
        elif operation != fcntl.LOCK_UN:
            self._request(descriptor, FILE_LOCK, lambda: getattr(fcntl, name)(descriptor, operation | fcntl.LOCK_NB, *region))

    def _on_flock(self, descriptor: int, operation: int) -> None:
        self._on_unix_lock("flock", descriptor, operation)

    def _on_lockf(self, descriptor: int, operation: int, length: int | None, start: int | None, whence: int) -> None:
        self._on_unix_lock("lockf", descriptor, operation, length or 0, start or 0, whence)

    def _on_fcntl(self, descriptor: int, command: int, argument: object) -> None:
        fcntl: Any = sys.modules["fcntl"]
        without_waiting = {fcntl.F_SETLKW: fcntl.F_SETLK}
        if sys.platform == "linux":
            without_waiting[38] = 37  # F_OFD_SETLKW and F_OFD_SETLK, which Python names only since 3.9.
        if command in without_waiting:
            self._request(descriptor, OTHER_LOCK, lambda: fcntl.fcntl(descriptor, without_waiting[command], argument))
        elif command in without_waiting.values():
            self._request(descriptor, OTHER_LOCK, None)

    def _on_locking(self, descriptor: int, mode: int, size: int) -> None:
        msvcrt: Any = sys.modules["msvcrt"]

        def try_lock() -> None:  # Windows refuses a second lock even to the owner, so release it again.
            msvcrt.locking(descriptor, msvcrt.LK_NBLCK, size)
            msvcrt.locking(descriptor, msvcrt.LK_UNLCK, size)

        if mode != msvcrt.LK_UNLCK:
            self._request(descriptor, FILE_LOCK, try_lock if mode in (msvcrt.LK_LOCK, msvcrt.LK_RLCK) else None)

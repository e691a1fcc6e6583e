"""The connection to Retry Lab.

Each message is one line with the tab-separated fields kind, line, source, file, first, second and text. Source, file and text
are hexadecimal UTF-8. A call is answered with an action and the clock's offset in microseconds; a note gets no answer.
"""
from __future__ import annotations

import _thread
import gc
import os
import sys

TYPE_CHECKING = False
if TYPE_CHECKING:
    from types import FrameType
    from typing import NoReturn

# Answers that make a call fail.
NO_SPACE = b"nospace"
BUSY = b"busy"

# The first field of a "lock" call. The numbers are those of LockKind.
OTHER_LOCK, SHARED_LOCK, WRITE_LOCK, EXCLUSIVE_LOCK, FILE_LOCK = range(5)
# The second field of a "sleep" call. The numbers are those of SleepKind.
OWN_SLEEP, BUSY_HANDLER, BLOCKED = range(3)

_read, _write, _exit = os.read, os.write, os._exit
_LIBRARY_FOLDERS = (os.path.dirname(os.__file__) + os.sep, os.path.dirname(os.path.dirname(__file__)) + os.sep)
_NOTES_PER_WRITE = 100


def _hex(text: str) -> str:
    return text.encode("utf-8", "replace").hex()


def is_library(filename: str) -> bool:
    return filename.startswith((*_LIBRARY_FOLDERS, "<")) or "site-packages" in filename or "dist-packages" in filename


class Channel:
    def __init__(self) -> None:
        self._input, self._output = os.dup(0), os.dup(1)
        self._lock = _thread.RLock()  # type: ignore[attr-defined]
        self._notes: list[str] = []
        self._is_own_source: dict[str, bool] = {}
        self.offset_us = 0
        self.last_call = ""

    def read_request(self) -> list[str]:
        """The first line from Retry Lab: the clock's offset, then tab-separated hexadecimal texts."""
        offset, *texts = self._read_line().split(b"\t")
        self.offset_us = int(offset)
        return [bytes.fromhex(text.decode()).decode("utf-8", "surrogateescape") for text in texts]

    def location(self) -> tuple[str, int] | None:
        """The innermost line of the program's own code that is running."""
        frame: FrameType | None = sys._getframe()
        while frame is not None:
            filename = frame.f_code.co_filename
            if filename not in self._is_own_source:
                self._is_own_source[filename] = not is_library(filename)
            if self._is_own_source[filename]:
                return filename, frame.f_lineno or 0
            frame = frame.f_back
        return None

    def note(self, kind: str, file: str = "", first: int = 0, second: int = 0, text: str = "",
             location: tuple[str, int] | None = None) -> None:
        self._notes.append(self._message(kind, file, first, second, _hex(text), location))
        if len(self._notes) >= _NOTES_PER_WRITE:
            self.flush()

    def call(self, kind: str, file: str = "", first: int = 0, second: int = 0, data: bytes = b"",
             location: tuple[str, int] | None = None) -> bytes:
        """Blocks until Retry Lab answers, which it does not if it kills the process."""
        with self._lock:
            was_collecting = gc.isenabled()
            gc.disable()  # A collected connection would make a call of its own in the middle of this one.
            try:
                self._notes.append(self._message(kind, file, first, second, data.hex(), location))
                self.flush()
                action, offset = self._read_line().split()
            finally:
                if was_collecting:
                    gc.enable()
        self.offset_us = int(offset)
        self.last_call = kind
        return action

    def flush(self) -> None:
        with self._lock:
            notes, self._notes = self._notes, []
            data = "".join(notes).encode()
            while data:
                data = data[_write(self._output, data):]

    def give_up(self, reason: str, detail: str = "") -> NoReturn:
        """Ends the process before it does something that the runner cannot see."""
        self.note("unfollowed", detail, text=reason)
        self.exit(1)

    def exit(self, code: int) -> NoReturn:
        self.flush()
        _exit(code)

    def _message(self, kind: str, file: str, first: int, second: int, text: str, location: tuple[str, int] | None) -> str:
        source, line = location or self.location() or ("", 0)
        return f"{kind}\t{line}\t{_hex(source)}\t{_hex(file)}\t{first}\t{second}\t{text}\n"

    def _read_line(self) -> bytes:
        line = b""
        while not line.endswith(b"\n"):
            part = _read(self._input, 4096)
            if not part:  # Retry Lab has exited.
                _exit(1)
            line += part
        return line[:-1]

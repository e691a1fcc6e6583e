"""The connection to Retry Lab.

Each message is one line with the tab-separated fields kind, line, source, file, first, second and text. Source, file and text
are hexadecimal UTF-8. The line is followed by those of its callers, separated by commas. A call is answered with an action and
the clock's offset in microseconds; a note gets no answer.
"""
from __future__ import annotations

import _thread
import errno
import gc
import os
import sys
import time

TYPE_CHECKING = False
if TYPE_CHECKING:
    from types import FrameType
    from typing import NoReturn

# Answers that make a call fail.
NO_SPACE = b"nospace"
BUSY = b"busy"
DROP = b"drop"
LOSE_REPLY = b"losereply"

# The first field of a "lock" call. The numbers are those of LockKind.
OTHER_LOCK, SHARED_LOCK, WRITE_LOCK, EXCLUSIVE_LOCK, FILE_LOCK = range(5)
# The second field of a "sleep" call. The numbers are those of SleepKind.
OWN_SLEEP, BUSY_HANDLER, BLOCKED = range(3)

_read, _write, _exit, _sleep = os.read, os.write, os._exit, time.sleep
_LIBRARY_FOLDERS = (os.path.dirname(os.__file__) + os.sep, os.path.dirname(os.path.dirname(__file__)) + os.sep)
_DISK_FULL = (errno.ENOSPC, errno.EDQUOT)
_NOTES_PER_WRITE = 100
_MOST_MUTED_CALLS = 100_000  # Unlike a time limit, this gives the same result on every computer.
_SAMPLE_SECONDS = 0.1
_LONGEST_ERROR = 500
_REPORTED_FRAMES = 6


def to_hex(text: str) -> str:
    return text.encode("utf-8", "replace").hex()


def is_library(filename: str) -> bool:
    if not os.path.isabs(filename):  # As in "<string>", and in a standard library that is compiled into a zip file.
        return True
    return filename.startswith(_LIBRARY_FOLDERS) or "site-packages" in filename or "dist-packages" in filename


class Channel:
    def __init__(self) -> None:
        self._input, self._output = os.dup(0), os.dup(1)
        self._lock = _thread.RLock()  # type: ignore[attr-defined]
        self._notes: list[str] = []
        self._is_own_source: dict[str, bool] = {}
        self._has_clock_moved = False
        self.offset_us = 0
        self.last_call = ""
        self.muted_calls: int | None = None  # While it counts, every call is allowed and nothing reaches Retry Lab.

    def read_request(self) -> list[str]:
        """The first line from Retry Lab: the clock's offset, then tab-separated hexadecimal texts."""
        offset, *texts = self._read_line().split(b"\t")
        self.offset_us = int(offset)
        return [bytes.fromhex(text.decode()).decode("utf-8", "surrogateescape") for text in texts]

    def advance_clock(self, microseconds: int) -> int:
        """Returns the new offset. Retry Lab learns of it with the next message."""
        self._has_clock_moved = True
        self.offset_us += microseconds
        return self.offset_us

    def start_line_sampler(self) -> None:
        """Keeps reporting the main thread's line, so that a program that is stopped at a limit has one."""
        main_thread, started = _thread.get_ident(), _thread.allocate_lock()

        def sample() -> None:
            started.release()
            while True:
                _sleep(_SAMPLE_SECONDS)
                with self._lock:
                    location = self.location(sys._current_frames()[main_thread])
                    self.note("line", location=location)
                    self.flush()

        started.acquire()
        try:
            _thread.start_new_thread(sample, ())
        except RuntimeError as error:
            self.note("nothread", text=str(error))
            self.exit(1)
        started.acquire()

    def location(self, frame: FrameType | None = None) -> tuple[str, int] | None:
        """The innermost line of the program's own code that is running."""
        return next(iter(self._own_lines(frame or sys._getframe())), None)

    def _own_lines(self, frame: FrameType | None) -> list[tuple[str, int]]:
        lines = []
        while frame is not None:
            filename = frame.f_code.co_filename
            if filename not in self._is_own_source:
                self._is_own_source[filename] = not is_library(filename)
            if self._is_own_source[filename]:
                lines.append((filename, frame.f_lineno or 0))
            frame = frame.f_back
        return lines

    def note(self, kind: str, file: str = "", first: int = 0, second: int = 0, text: str = "",
             location: tuple[str, int] | None = None) -> None:
        if self.muted_calls is not None:
            return
        self._notes.append(self._message(kind, file, first, second, to_hex(text), location))
        if len(self._notes) >= _NOTES_PER_WRITE:
            self.flush()

    def note_error(self, kind: str, error: BaseException) -> None:
        """Its location is the innermost line of the program's own code that it has passed through, or else the current one."""
        location = (error.filename, error.lineno or 0) if isinstance(error, SyntaxError) and error.filename else None
        traceback = None if location else error.__traceback__
        while traceback is not None:
            if not is_library(traceback.tb_frame.f_code.co_filename):
                location = traceback.tb_frame.f_code.co_filename, traceback.tb_lineno
            traceback = traceback.tb_next
        try:
            text = f"{type(error).__name__}: {error}"
        except Exception:  # The program's own __str__() has failed.
            text = type(error).__name__
        self.note(kind, text=text[:_LONGEST_ERROR], location=location)

    def call(self, kind: str, file: str = "", first: int = 0, second: int = 0, data: bytes = b"",
             location: tuple[str, int] | None = None) -> bytes:
        """Blocks until Retry Lab answers, which it does not if it kills the process."""
        if self.muted_calls is not None:
            self.muted_calls += 1
            if self.muted_calls > _MOST_MUTED_CALLS:
                _exit(0)
            self.advance_clock(first if kind == "sleep" else 0)
            self.last_call = kind
            return b"allow"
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
        self.offset_us = max(self.offset_us, int(offset))
        self.last_call = kind
        return action

    def flush(self) -> None:
        with self._lock:
            notes = self._notes[:]
            del self._notes[:len(notes)]  # Another thread may append at any time.
            if self._has_clock_moved:
                self._has_clock_moved = False
                notes.insert(0, self._message("clock", "", self.offset_us, 0, "", None))
            data = "".join(notes).encode()
            while data:
                data = data[_write(self._output, data):]

    def give_up(self, reason: str, detail: str = "") -> NoReturn:
        """Ends the process before it does something that the runner cannot see."""
        self.note("unfollowed", detail, text=reason)
        self.exit(1)

    def exit_on_disk_error(self, number: int | None) -> None:
        """Call it with the errno of a real call that has failed. A program is judged only by the injected faults."""
        if number in (*_DISK_FULL, errno.EIO):
            self.note("diskerror", first=int(number in _DISK_FULL), text=os.strerror(number or 0))
            self.exit(1)

    def exit(self, code: int) -> NoReturn:
        self.flush()
        _exit(code)

    def _message(self, kind: str, file: str, first: int, second: int, text: str, location: tuple[str, int] | None) -> str:
        stack = [location] if location else self._own_lines(sys._getframe())[:_REPORTED_FRAMES] or [("", 0)]
        source = stack[0][0]
        lines = ",".join([str(line) for filename, line in stack if filename == source])
        return f"{kind}\t{lines}\t{to_hex(source)}\t{to_hex(file)}\t{first}\t{second}\t{text}\n"

    def _read_line(self) -> bytes:
        line = b""
        while not line.endswith(b"\n"):
            part = _read(self._input, 4096)
            if not part:  # Retry Lab has exited.
                _exit(1)
            line += part
        return line[:-1]

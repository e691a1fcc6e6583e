"""Announces what the program does to files without SQLite, and what it prints."""
from __future__ import annotations

import _weakref
import builtins
import errno
import io
import os
import sys

from .channel import NO_SPACE, Channel
from .folder import Folder
from .patching import replace

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any, Callable

_open, _os_open, _os_write = io.open, os.open, os.write
_WRITING = os.O_WRONLY | os.O_RDWR


def _identity(descriptor: int) -> tuple[int, int]:
    """The same for all descriptors of a file, however they were made."""
    status = os.fstat(descriptor)
    return status.st_dev, status.st_ino


def _fail_if_full(action: bytes) -> None:
    if action == NO_SPACE:
        raise OSError(errno.ENOSPC, os.strerror(errno.ENOSPC))


class _KnownFile:
    def __init__(self, is_inside: bool, name: str, appends: bool) -> None:
        self.is_inside = is_inside
        self.name = name
        self.appends = appends


class FileHooks:
    def __init__(self, channel: Channel, folder: Folder) -> None:
        self._channel = channel
        self._folder = folder
        self._files: dict[tuple[int, int], _KnownFile] = {}
        self._streams: list[Callable[[], Any]] = []  # Weak references to the file objects that were opened for writing.
        self._printed_at: tuple[str, int] | None = None
        # Descriptor 1 becomes a pipe of our own, where any output that bypasses the hooks stays.
        self._unseen_output, self._output_end = os.pipe()
        self._output_identity = _identity(self._output_end)

    def install(self) -> None:
        os.dup2(self._output_end, 1)
        empty = _os_open(os.devnull, os.O_RDONLY)
        os.dup2(empty, 0)
        os.close(empty)
        self._hook_standard_streams()
        for module in (builtins, io):
            replace(module, "open", self._open)
        replace(os, "open", self._os_open)
        replace(os, "write", self._write)
        for name in ("fsync", "fdatasync"):
            replace(os, name, self._sync)
        replace(os, "sync", lambda: self._channel.call("syncall") and None)

    def audit_handlers(self) -> dict[str, Callable[..., None]]:
        def on(operation: bytes, position: int = 0) -> Callable[..., None]:
            return lambda *args: self._change_path(args[position], operation)

        return {"open": self._on_open, "os.remove": on(b"delete"), "os.rmdir": on(b"delete"), "os.mkdir": on(b"mkdir"),
                "os.link": on(b"link", 1), "os.symlink": on(b"link", 1), "os.rename": self._on_rename,
                "os.truncate": self._on_truncate}

    def name_of(self, descriptor: int) -> str:
        """Empty unless the file is in the folder."""
        known = self._files.get(_identity(descriptor))
        return known.name if known and known.is_inside else ""

    def flush_streams(self) -> None:
        for stream in [sys.stdout, sys.__stdout__, sys.stderr, *(reference() for reference in self._streams)]:
            try:
                if stream is not None:
                    stream.flush()
            except (OSError, ValueError, AttributeError):  # As at Python's own exit, an error changes nothing.
                pass

    def has_unseen_output(self) -> bool:
        _os_write(self._output_end, b".")  # So that the read does not block.
        return len(os.read(self._unseen_output, 2)) > 1

    def _hook_standard_streams(self) -> None:
        output: Any = sys.stdout
        errors: Any = sys.stderr
        output.reconfigure(line_buffering=True, newline="\n")  # As in a terminal.
        errors.reconfigure(newline="\n")
        self._hook_writes(output, 1)
        write = output.write

        def write_and_remember_line(text: str) -> Any:
            self._printed_at = self._channel.location()  # The flush at exit has no line of its own.
            return write(text)

        replace(output, "write", write_and_remember_line)

    def _hook_writes(self, stream: Any, descriptor: int) -> None:
        """The buffered layers look up the methods of the raw file by name, so attributes of that object override them."""
        buffered = getattr(stream, "buffer", stream)
        raw = getattr(buffered, "raw", buffered)
        raw.write = lambda data: self._write(descriptor, data)
        raw.truncate = lambda size=None: self._truncate(descriptor, size)

    def _remember(self, descriptor: int, path: Any, appends: bool) -> None:
        if not isinstance(path, int):
            self._files[_identity(descriptor)] = _KnownFile(*self._folder.name_of(os.fsdecode(path)), appends)

    def _is_output(self, descriptor: int) -> bool:
        if sys.platform == "win32":  # Pipes have no identity there.
            return descriptor == 1
        return _identity(descriptor) == self._output_identity

    def _call_system(self, function: Callable[..., Any], *args: Any, **keywords: Any) -> Any:
        try:
            return function(*args, **keywords)
        except OSError as error:
            self._channel.exit_on_disk_error(error.errno)
            raise

    def _open(self, file: Any, mode: str = "r", *args: Any, **keywords: Any) -> Any:
        stream = self._call_system(_open, file, mode, *args, **keywords)
        if not keywords.get("opener"):  # An opener may open another file, and uses os.open() anyway.
            self._remember(stream.fileno(), file, "a" in mode)
        if stream.writable():
            self._hook_writes(stream, stream.fileno())
            self._streams = [*(reference for reference in self._streams if reference() is not None), _weakref.ref(stream)]
            if isinstance(stream, io.TextIOWrapper) and self._is_output(stream.fileno()):
                stream.reconfigure(line_buffering=True, newline="\n")
        return stream

    def _os_open(self, path: Any, flags: int, *args: Any, **keywords: Any) -> int:
        descriptor: int = self._call_system(_os_open, path, flags, *args, **keywords)
        self._remember(descriptor, path, bool(flags & os.O_APPEND))
        return descriptor

    def _write(self, descriptor: int, data: Any) -> int:
        size = memoryview(data).nbytes
        if self._is_output(descriptor):
            self._channel.call("output", data=bytes(data), location=self._channel.location() or self._printed_at)
            return size
        known = self._files.get(_identity(descriptor))
        if known and known.is_inside:
            offset = os.fstat(descriptor).st_size if known.appends else os.lseek(descriptor, 0, os.SEEK_CUR)
            _fail_if_full(self._channel.call("write", known.name, offset, size))
        elif known:
            self._channel.note("outside", known.name, int(known.appends), size)
        return int(self._call_system(_os_write, descriptor, data))

    def _truncate(self, descriptor: int, size: int | None) -> int:
        size = os.lseek(descriptor, 0, os.SEEK_CUR) if size is None else size
        os.ftruncate(descriptor, size)
        return size

    def _sync(self, file: Any) -> None:
        known = self._files.get(_identity(file.fileno() if hasattr(file, "fileno") else file))
        if known and known.is_inside:
            _fail_if_full(self._channel.call("sync", known.name))

    def _change_path(self, path: Any, operation: bytes) -> None:
        is_inside, name = (False, "") if isinstance(path, int) else self._folder.name_of(os.fsdecode(path))
        if is_inside:
            self._channel.call("path", name, data=operation)

    def _on_open(self, path: Any, _mode: object, flags: int) -> None:
        if flags & (os.O_CREAT | os.O_TRUNC):
            self._change_path(path, b"open")
        # io.FileIO, used directly, has no hooks. The import system writes its caches with it.
        if flags & _WRITING and not isinstance(path, int):
            caller = sys._getframe(2).f_globals.get("__name__", "")
            if caller != __name__ and "importlib" not in caller:
                self._channel.give_up("file", os.path.basename(os.fsdecode(path)))

    def _on_rename(self, source: Any, target: Any, *_folders: object) -> None:
        was_inside, old_name = self._folder.name_of(os.fsdecode(source))
        is_inside, name = self._folder.name_of(os.fsdecode(target))
        if was_inside or is_inside:
            self._channel.call("path", name if is_inside else old_name, data=b"rename")
        for known in self._files.values():
            if (known.is_inside, known.name) == (was_inside, old_name):
                known.is_inside, known.name = is_inside, name
                if not is_inside:
                    self._channel.note("outside", name, int(known.appends))

    def _on_truncate(self, file: Any, _size: int) -> None:
        if not isinstance(file, int):
            self._change_path(file, b"truncate")
        elif self.name_of(file):
            _fail_if_full(self._channel.call("resize", self.name_of(file)))

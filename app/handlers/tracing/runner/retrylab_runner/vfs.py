"""Wraps SQLite's default VFS, through which it writes, syncs, locks, sleeps and reads the time.

See https://www.sqlite.org/c3ref/vfs.html and https://www.sqlite.org/c3ref/io_methods.html.
"""
from __future__ import annotations

import ctypes
import errno
import os
import sqlite3
import sys
from ctypes import CFUNCTYPE, c_double, c_int, c_int64, c_void_p

from .attempts import WRITE as WRITE_ATTEMPT
from .channel import BUSY, BUSY_HANDLER, EXCLUSIVE_LOCK, NO_SPACE, OTHER_LOCK, SHARED_LOCK, WRITE_LOCK, Channel
from .clock import Clock
from .folder import Folder

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any, Callable

SQLITE_OK, SQLITE_BUSY, SQLITE_IOERR, SQLITE_FULL, SQLITE_CANTOPEN = 0, 5, 10, 13, 14
SQLITE_IOERR_FSYNC, SQLITE_IOERR_DIR_FSYNC, SQLITE_IOERR_TRUNCATE = 1034, 1290, 1546
OPEN_CREATE, OPEN_DELETEONCLOSE = 0x4, 0x8
OPEN_JOURNALS = 0x800 | 0x4000 | 0x80000  # Rollback journal, super-journal and write-ahead log.
LOCK_SHARED, LOCK_RESERVED = 1, 2
SHM_LOCK, SHM_EXCLUSIVE, WAL_WRITE_LOCK = 2, 8, 0
UNIX_EPOCH_JULIAN_MS = 210866760000000

# Indices into sqlite3_io_methods, and its length in each version.
CLOSE, WRITE, TRUNCATE, SYNC, LOCK, UNLOCK, SHM_MAP, SHM_LOCK_METHOD = 1, 3, 4, 5, 7, 8, 13, 14
METHOD_COUNTS = {1: 13, 2: 17, 3: 19}


class _Vfs(ctypes.Structure):
    _fields_ = [*((name, c_int) for name in ("iVersion", "szOsFile", "mxPathname")),
                *((name, c_void_p) for name in (
                    "pNext", "zName", "pAppData", "xOpen", "xDelete", "xAccess", "xFullPathname", "xDlOpen", "xDlError", "xDlSym",
                    "xDlClose", "xRandomness", "xSleep", "xCurrentTime", "xGetLastError", "xCurrentTimeInt64"))]


_callbacks: list[object] = []  # SQLite keeps only their addresses.


def _wrap(address: Any, function: Callable[..., int], *argument_types: Any) -> int | None:
    """A C function that calls `function` with the original function and its own arguments."""
    prototype = CFUNCTYPE(c_int, *argument_types, use_errno=True)
    original = prototype(address)
    callback = prototype(lambda *args: function(original, *args))
    _callbacks.append(callback)
    return c_void_p.from_buffer(callback).value


def default_vfs_by_name() -> int | None:
    library = "sqlite3.dll" if sys.platform == "win32" else getattr(sys.modules["_sqlite3"], "__file__", None)
    try:
        find = ctypes.CDLL(library).sqlite3_vfs_find
    except (OSError, AttributeError):
        return None
    find.restype, find.argtypes = c_void_p, [c_void_p]
    address: int | None = find(None)
    return address


def default_vfs_by_pointers() -> int | None:
    """For builds that hide SQLite's symbols. The handle is the first member of a connection, and the VFS that of the handle."""
    connection = sqlite3.connect(":memory:")
    handle = c_void_p.from_address(id(connection) + object.__basicsize__).value
    address = c_void_p.from_address(handle).value if handle else None
    connection.close()
    return address


def _could_be_created(path: bytes) -> bool:
    """Whether the file is missing, and neither its name nor its folder is a reason for that."""
    try:
        os.lstat(path)
    except OSError as error:
        return error.errno == errno.ENOENT == ctypes.get_errno() and os.access(os.path.dirname(path), os.W_OK)
    return False


class _OpenFile:
    def __init__(self, is_inside: bool, name: str, is_new_journal: bool) -> None:
        self.is_inside = is_inside
        self.name = name
        self.needs_directory_sync = is_new_journal
        self.has_write_lock = False
        self.has_read_lock = False


class VfsHooks:
    """Syncs are announced but not executed. Directory syncs are announced where SQLite issues them on Unix, on every platform."""

    def __init__(self, channel: Channel, folder: Folder, clock: Clock) -> None:
        self._channel = channel
        self._folder = folder
        self._clock = clock
        self._method_tables: dict[int, ctypes.Array[c_void_p]] = {}
        self.open_files: dict[int, _OpenFile] = {}
        self.unlocks = 0

    def install(self) -> None:
        address = default_vfs_by_name() or default_vfs_by_pointers()
        if not address:
            self._channel.give_up("hooks", "sqlite3_vfs_find")
        default = _Vfs.from_address(address)
        real_open = default.xOpen
        hooks = {
            "xOpen": _wrap(default.xOpen, self._open, c_void_p, c_void_p, c_void_p, c_int, c_void_p),
            "xDelete": _wrap(default.xDelete, self._delete, c_void_p, c_void_p, c_int),
            "xSleep": _wrap(default.xSleep, self._sleep, c_void_p, c_int),
            "xCurrentTime": _wrap(default.xCurrentTime, self._julian_day, c_void_p, c_void_p),
            "xCurrentTimeInt64": _wrap(default.xCurrentTimeInt64, self._julian_ms, c_void_p, c_void_p),
        }
        while address:  # Variants such as "unix-none" share the default's functions.
            vfs = _Vfs.from_address(address)
            if vfs.xOpen == real_open:
                for name, hook in hooks.items():
                    setattr(vfs, name, hook)
            address = vfs.pNext

    def blocking_lock(self) -> int:
        """The strongest lock with which this process keeps others from writing. In WAL mode, a reader does not."""
        files = [file for file in self.open_files.values() if file.is_inside]
        if any(file.has_write_lock for file in files):
            return WRITE_LOCK
        uses_wal = any(file.name.endswith("-wal") for file in files)
        return SHARED_LOCK if not uses_wal and any(file.has_read_lock for file in files) else OTHER_LOCK

    def _checked(self, real: Callable[..., int], *args: Any) -> int:
        """Calls one of SQLite's own functions, whose disk errors are real."""
        ctypes.set_errno(0)
        result = real(*args)
        if result == SQLITE_FULL:
            self._channel.exit_on_disk_error(errno.ENOSPC)
        elif result & 0xFF == SQLITE_IOERR and sys.platform == "win32":  # There is no errno.
            self._channel.exit_on_disk_error(errno.EIO)
        elif result != SQLITE_OK:
            self._channel.exit_on_disk_error(ctypes.get_errno())
        return result

    def _name_of(self, path: int) -> tuple[bool, str]:
        return self._folder.name_of(ctypes.string_at(path).decode("utf-8", "surrogateescape"))

    def _open(self, real: Callable[..., int], vfs: int, path: int | None, file: int, flags: int, out_flags: int | None) -> int:
        if not path or flags & OPEN_DELETEONCLOSE:
            return self._checked(real, vfs, path, file, flags, out_flags)
        is_inside, name = self._name_of(path)
        if is_inside and flags & OPEN_CREATE:
            self._channel.call("path", name, data=b"open")
        elif flags & OPEN_CREATE:
            self._channel.note("attempt", name, WRITE_ATTEMPT)
        result = self._checked(real, vfs, path, file, flags, out_flags)
        if result == SQLITE_CANTOPEN and is_inside and flags & OPEN_CREATE and _could_be_created(ctypes.string_at(path)):
            self._channel.exit_on_disk_error(errno.EIO)  # SQLite tried again without creating the file, which hides the cause.
        methods = c_void_p.from_address(file)
        if result == SQLITE_OK and methods.value:
            self.open_files[file] = _OpenFile(is_inside, name, bool(flags & OPEN_CREATE and flags & OPEN_JOURNALS))
            methods.value = ctypes.addressof(self._wrapped_methods(methods.value))
        return result

    def _wrapped_methods(self, address: int) -> ctypes.Array[c_void_p]:
        if address not in self._method_tables:
            count = METHOD_COUNTS[min(c_int.from_address(address).value, 3)]
            table = (c_void_p * count).from_buffer_copy((c_void_p * count).from_address(address))
            hooks: list[tuple[int, Callable[..., int], tuple[Any, ...]]] = [
                (CLOSE, self._close, ()), (WRITE, self._write, (c_void_p, c_int, c_int64)),
                (TRUNCATE, self._truncate, (c_int64,)), (SYNC, self._sync, (c_int,)), (LOCK, self._lock, (c_int,)),
                (UNLOCK, self._unlock, (c_int,)), (SHM_MAP, self._checked, (c_int, c_int, c_int, c_void_p)),
                (SHM_LOCK_METHOD, self._shm_lock, (c_int, c_int, c_int))]
            for index, function, argument_types in hooks:
                if index < count and table[index]:
                    table[index] = _wrap(table[index], function, c_void_p, *argument_types)
            self._method_tables[address] = table
        return self._method_tables[address]

    def _delete(self, real: Callable[..., int], vfs: int, path: int, syncs_directory: int) -> int:
        is_inside, name = self._name_of(path)
        if is_inside:
            self._channel.call("path", name, data=b"delete")
        result = real(vfs, path, 0)
        if result == SQLITE_OK and is_inside and syncs_directory & 1 and self._channel.call("sync") == NO_SPACE:
            return SQLITE_IOERR_DIR_FSYNC
        return result

    def _sleep(self, _real: object, _vfs: int, microseconds: int) -> int:
        self._channel.call("sleep", first=microseconds, second=BUSY_HANDLER)
        return microseconds

    def _julian_ms(self, _real: object, _vfs: int, result: int) -> int:
        c_int64.from_address(result).value = UNIX_EPOCH_JULIAN_MS + self._clock.now_ns() // 1_000_000
        return SQLITE_OK

    def _julian_day(self, _real: object, _vfs: int, result: int) -> int:
        c_double.from_address(result).value = (UNIX_EPOCH_JULIAN_MS + self._clock.now_ns() // 1_000_000) / 86_400_000
        return SQLITE_OK

    def _close(self, real: Callable[..., int], file: int) -> int:
        self._release_write_lock(self.open_files.pop(file))
        return real(file)

    def _write(self, real: Callable[..., int], file: int, data: int, size: int, offset: int) -> int:
        target = self.open_files[file]
        if not target.is_inside:
            self._channel.note("outside", target.name, second=size)
        elif self._channel.call("write", target.name, offset, size) == NO_SPACE:
            return SQLITE_FULL
        return self._checked(real, file, data, size, offset)

    def _truncate(self, real: Callable[..., int], file: int, size: int) -> int:
        target = self.open_files[file]
        if target.is_inside and self._channel.call("resize", target.name) == NO_SPACE:
            return SQLITE_IOERR_TRUNCATE
        return self._checked(real, file, size)

    def _sync(self, _real: object, file: int, _flags: int) -> int:
        target = self.open_files[file]
        if not target.is_inside:
            return SQLITE_OK
        if self._channel.call("sync", target.name) == NO_SPACE:
            return SQLITE_IOERR_FSYNC
        if target.needs_directory_sync:
            target.needs_directory_sync = False
            self._channel.call("sync")  # SQLite ignores an error here.
        return SQLITE_OK

    def _acquire(self, target: _OpenFile, kind: int, real: Callable[[], int]) -> int:
        if target.is_inside and self._channel.call("lock", target.name, kind) == BUSY:
            return SQLITE_BUSY
        result = real()
        target.has_read_lock |= kind == SHARED_LOCK and result == SQLITE_OK
        target.has_write_lock |= kind == WRITE_LOCK and result == SQLITE_OK
        return result

    def _release_write_lock(self, target: _OpenFile) -> None:
        self.unlocks += 1  # Also counts the release of a shared lock, which is not announced.
        if target.has_write_lock and target.is_inside:
            target.has_write_lock = False
            self._channel.call("unlock", target.name, WRITE_LOCK)

    def _lock(self, real: Callable[..., int], file: int, level: int) -> int:
        kind = SHARED_LOCK if level == LOCK_SHARED else WRITE_LOCK if level == LOCK_RESERVED else EXCLUSIVE_LOCK
        return self._acquire(self.open_files[file], kind, lambda: real(file, level))

    def _unlock(self, real: Callable[..., int], file: int, level: int) -> int:
        self._release_write_lock(self.open_files[file])
        self.open_files[file].has_read_lock &= level >= LOCK_SHARED
        return real(file, level)

    def _shm_lock(self, real: Callable[..., int], file: int, first: int, count: int, flags: int) -> int:
        is_write_lock = first == WAL_WRITE_LOCK and flags & SHM_EXCLUSIVE
        if flags & SHM_LOCK:
            kind = WRITE_LOCK if is_write_lock else OTHER_LOCK
            return self._acquire(self.open_files[file], kind, lambda: real(file, first, count, flags))
        if is_write_lock:
            self._release_write_lock(self.open_files[file])
        return real(file, first, count, flags)

"""Reports what a sandbox may refuse, so that Retry Lab can name it even if the program ignores the error."""
from __future__ import annotations

import os

from .channel import Channel
from .folder import Folder
from .guards import is_called_harmlessly

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any, Callable

# The first field of an "attempt" note. The numbers are those of AccessKind.
WRITE, CREATE, REMOVE, SOCKET = range(4)


def attempt_handlers(channel: Channel, folder: Folder) -> dict[str, Callable[..., None]]:
    def report(kind: int, path: Any, *_args: object) -> None:
        if isinstance(path, int):
            return
        is_inside, name = folder.name_of(os.fsdecode(path))
        if not is_inside:
            channel.note("attempt", name, kind)

    def on_open(path: Any, _mode: object, flags: int) -> None:
        if flags & (os.O_WRONLY | os.O_RDWR | os.O_TRUNC):
            report(WRITE, path)

    def on_rename(source: Any, target: Any, *_folders: object) -> None:
        report(REMOVE, source)
        report(WRITE, target)

    def on_socket(*_args: object) -> None:
        if not is_called_harmlessly():
            channel.note("attempt", first=SOCKET)

    def on(kind: int) -> Callable[..., None]:
        return lambda *args: report(kind, *args)

    return {"open": on_open, "os.truncate": on(WRITE), "os.mkdir": on(CREATE), "os.rename": on_rename,
            "os.remove": on(REMOVE), "os.rmdir": on(REMOVE), "shutil.rmtree": on(REMOVE),
            "socket.__new__": on_socket, "socket.getaddrinfo": on_socket}

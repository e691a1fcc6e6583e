"""Calls one function of an assignment's file, with the module `services` behind a network that Retry Lab controls."""
from __future__ import annotations

import _thread
import os
import sys

from . import services
from .channel import DROP, LOSE_REPLY, Channel, to_hex
from .function import awaited, import_script
from .script import Probes, parse
from .vfs import VfsHooks

_LEDGER = "services.jsonl"


class Network:
    def __init__(self, channel: Channel, vfs: VfsHooks, service: str) -> None:
        self._channel = channel
        self._vfs = vfs
        self._service = service
        self._lock = _thread.allocate_lock()
        self.is_open = False

    def install(self, folder: str) -> None:
        vars(services).update(_ledger=os.path.join(folder, _LEDGER), _send=self._send)
        for error in (services.Timeout, services.Rejected, services.KeyConflict):
            error.__module__ = "services"
        sys.modules["services"] = services

    def _send(self, service: str, scope: str, payload: str, key: str | None) -> tuple[str, int]:
        if not self.is_open:
            raise RuntimeError('this call runs on import; put your own experiments under if __name__ == "__main__":')
        if service != self._service:
            raise RuntimeError(f"this assignment uses {self._service}(), not {service}()")
        with self._lock:
            start_us = self._channel.offset_us
            action = self._channel.call("service", _LEDGER)
            outcome, number = ("dropped", 0) if action == DROP else services._serve(service, scope, payload, key, start_us / 1e6)
            fields = [service, outcome, str(number), str(int(action == LOSE_REPLY)), str(self._vfs.blocking_lock()),
                      scope, payload, *([] if key is None else [key])]
            self._channel.note("served", first=start_us, second=self._channel.offset_us, text=" ".join(map(to_hex, fields)))
        return ("timeout", 0) if action in (DROP, LOSE_REPLY) else (outcome, number)


def call_entry_point(channel: Channel, vfs: VfsHooks, probes: Probes, folder: str) -> None:
    """Only return values are sent as output. What the program prints goes to standard error."""
    path, service, name, repeats, *arguments = sys.argv
    network = Network(channel, vfs, service)
    network.install(folder)
    sys.stdout = sys.stderr
    module = import_script(path, parse(path), [])
    if not callable(getattr(module, name, None)):
        raise NameError(f"the file does not define {name}()")
    network.is_open = probes.tracks_returns = True
    for _ in range(int(repeats)):
        result = awaited(getattr(module, name)(*arguments))
        channel.call("output", data=f"{result}\n".encode(errors="replace"), location=probes.return_line_of(result))

"""Calls one function of an assignment's file, with the module `services` behind a network that Retry Lab controls."""
from __future__ import annotations

import _thread
import os
import sys

from . import services
from .channel import DROP, LOSE_REPLY, Channel, to_hex
from .clock import Clock
from .function import awaited, import_script
from .script import Probes, parse
from .vfs import VfsHooks

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Callable, Optional, Tuple

    Line = Optional[Tuple[str, int]]

_LEDGER = "services.jsonl"
_MOST_TRACED_REPEATS = 2
_HOUR_US = 3600 * 10**6


class UntracedOrder:
    """An order that Retry Lab has not been told about. It met an empty server that works, and so got the ID 1."""

    def __init__(self, number: int) -> None:
        self.number = number
        self.call: tuple[str, str, str | None, Line] | None = None  # The first one: its scope, payload, key and line.
        self.result: tuple[object, Line] = None, None


class Network:
    def __init__(self, channel: Channel, vfs: VfsHooks, clock: Clock, service: str) -> None:
        self._channel = channel
        self._vfs = vfs
        self._clock = clock
        self._service = service
        self._calls = 0
        self._lock = _thread.allocate_lock()
        self.is_open = False
        self.sets_clock_back = False
        self.order = 1
        self.untraced: UntracedOrder | None = None  # The current order, unless it is traced.
        self.earlier: dict[str, UntracedOrder] = {}  # By key.
        self.has_shared_key = False

    def install(self, folder: str) -> None:
        vars(services).update(_ledger=os.path.join(folder, _LEDGER), _send=self._send)
        for error in (services.Timeout, services.Rejected, services.KeyConflict):
            error.__module__ = "services"
        sys.modules["services"] = services

    def report_result(self, result: object, line: Line) -> None:
        self._channel.call("output", data=f"{result}\n".encode(errors="replace"), location=line)

    def _send(self, service: str, scope: str, payload: str, key: str | None) -> tuple[str, int]:
        if not self.is_open:
            raise RuntimeError('this call runs on import; put your own experiments under if __name__ == "__main__":')
        if service != self._service:
            raise RuntimeError(f"this assignment uses {self._service}(), not {service}()")
        with self._lock:
            first = None if key is None or self.has_shared_key else self.earlier.get(key)
            if first and first.call:  # Both orders are traced after all.
                self.untraced, self.has_shared_key = None, True
                self._send_traced(first.number, *first.call)
                self.report_result(*first.result)
            if self.untraced is None:
                return self._send_traced(self.order, scope, payload, key, None)
            self.untraced.call = self.untraced.call or (scope, payload, key, self._channel.location())
            return "new", 1

    def _send_traced(self, order: int, scope: str, payload: str, key: str | None, line: Line) -> tuple[str, int]:
        start_us = self._channel.offset_us
        action = self._channel.call("service", _LEDGER, location=line)
        self._calls += 1
        if self.sets_clock_back and self._calls == 2:  # Some clients set their deadline only after the first timeout.
            self._clock.setback_us = _HOUR_US
        now = start_us / 1e6
        outcome, number = ("dropped", 0) if action == DROP else services._serve(self._service, scope, payload, key, now)
        fields = [self._service, outcome, str(number), str(int(action == LOSE_REPLY)), str(self._vfs.blocking_lock()), str(order),
                  scope, payload, *([] if key is None else [key])]
        self._channel.note("served", first=start_us, second=self._channel.offset_us, text=" ".join(map(to_hex, fields)),
                           location=line)
        return ("timeout", 0) if action in (DROP, LOSE_REPLY) else (outcome, number)


def _place_untraced(count: int, place: Callable[[], tuple[object, Line]], network: Network, clock: Clock) -> None:
    """Places orders without a round trip to Retry Lab for each. Stops at the first that has the key of an earlier one."""
    clock.skips_sleeps = True
    vars(sys.stderr)["write"] = len  # Thousands of orders could exceed the limit on output.
    try:
        for _ in range(count):
            order = network.untraced = UntracedOrder(network.order)
            order.result = place()
            if network.has_shared_key:
                network.report_result(*order.result)
                return
            if order.call and order.call[2] is not None:
                network.earlier[order.call[2]] = order
            network.order += 1
    finally:
        network.untraced, clock.skips_sleeps = None, False
        vars(sys.stderr).pop("write", None)


def call_entry_point(channel: Channel, vfs: VfsHooks, probes: Probes, clock: Clock, folder: str, is_interactive: bool) -> None:
    """Only return values are sent as output. What the program prints goes to standard error.

    The arguments `repeats`, `idle_hours` and `sets_clock_back` are described in ProgramStep. The name "keys" runs search_keys().
    """
    path, service, name, repeats, idle_hours, sets_clock_back, *arguments = sys.argv
    network = Network(channel, vfs, clock, service)
    network.sets_clock_back = sets_clock_back == "1"
    network.install(folder)
    sys.stdout = sys.stderr
    if name == "send" and not is_interactive:
        from .seeding import seed_randomness
        ledger = os.path.join(folder, _LEDGER)  # It grows with each job, so no two orders of a history have the same seed.
        seed_randomness(ascii((os.path.getsize(ledger), repeats, idle_hours, arguments)))
    module = import_script(path, parse(path), [])
    if name == "keys":
        from .keysearch import search_keys
        network.report_result(search_keys(channel, module, service == "mail", *arguments), None)
        return
    if not callable(getattr(module, name, None)):
        raise NameError(f"the file does not define {name}()")
    network.is_open = probes.tracks_returns = True

    def call() -> tuple[object, Line]:
        result = awaited(getattr(module, name)(*arguments))
        return result, probes.return_line_of(result)

    if int(idle_hours) > 0:
        _place_untraced(1, call, network, clock)
        network.earlier.clear()
        clock.extra_us = int(idle_hours) * _HOUR_US
    traced = int(repeats)
    if traced > _MOST_TRACED_REPEATS:
        _place_untraced(traced - 1, call, network, clock)
        traced = 0 if network.has_shared_key else 1
    for _ in range(traced):
        network.report_result(*call())
        network.order += 1

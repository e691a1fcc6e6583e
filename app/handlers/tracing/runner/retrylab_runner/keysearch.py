"""Looks for two requests that share a key at the service, or for a request whose key changes.

All attempts run in one process, so a result is only a candidate. Retry Lab confirms it with an ordinary history.
"""
from __future__ import annotations

import sys

from . import services
from .channel import Channel, to_hex
from .function import awaited

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any, Callable, Iterator, Tuple

    Request = Tuple[str, str]  # The scope and the request ID.

_MOST_NUMBERED_IDS = 5000  # Among a million possible keys, the probability that no two collide is e^-12.
_MOST_DIGITS = 7
_MOST_TIMEOUTS = 100  # In one attempt.
_HOUR_US = 3600 * 10**6


class _Crash(BaseException):
    """Ends an attempt at its call."""


def _are_small_random_numbers(keys: list[str]) -> bool:
    """Whether the keys differ only in a short decimal number that is not a counter."""
    from os.path import commonprefix
    start, end = len(commonprefix(keys)), len(commonprefix([key[::-1] for key in keys]))
    parts = [key[start:len(key) - end] for key in keys]
    if not all(part.isdecimal() and len(part) <= _MOST_DIGITS for part in parts):
        return False
    numbers = [int(part) for part in parts]
    return numbers != sorted(numbers)


class _KeySearch:
    def __init__(self, channel: Channel, module: Any, has_relay: bool, database: str, payload: str) -> None:
        self._channel = channel
        self._module = module
        self._has_relay = has_relay
        self._database = database
        self._payload = payload

    def shared(self, *texts: str) -> str:
        """Takes scopes and IDs, alternately. Returns those of two requests with one key in hexadecimal, or nothing."""
        owners: dict[str, Request] = {}

        def candidates() -> Iterator[Request]:
            yield from zip(texts[::2], texts[1::2])
            if _are_small_random_numbers(list(owners)):
                yield from ((texts[0], f"order-{number}") for number in range(_MOST_NUMBERED_IDS))

        for request in candidates():
            # A crash saves the commit, but a relay must finish so that its next pass has only the next email.
            for key in self._keys_of_attempt(request, "new" if self._has_relay else "crash"):
                if owners.setdefault(key, request) != request:
                    return " ".join(map(to_hex, owners[key] + request))
        return ""

    def changed(self, scope: str, rid: str, *outcomes: str) -> str:
        """Each outcome is "timeout" or "crash". Returns something if the attempts used more than one key."""
        keys: set[str] = set()
        for outcome in (*outcomes, "new"):
            keys.update(self._keys_of_attempt((scope, rid), outcome))
            self._channel.advance_clock(_HOUR_US)  # Any lease expires.
        return "changed" if len(keys) > 1 else ""

    def _keys_of_attempt(self, request: Request, outcome: str) -> list[str]:
        keys: list[str | None] = []

        def send(_service: str, _scope: str, _payload: str, key: str | None) -> tuple[str, int]:
            keys.append(key)
            if outcome == "crash" or len(keys) > _MOST_TIMEOUTS:
                raise _Crash
            return outcome, 1

        vars(services)["_send"] = send
        _attempt(lambda: self._module.submit(self._database, *request, self._payload))
        if self._has_relay and not keys:
            _attempt(lambda: self._module.relay(self._database))
        return [key for key in keys if key is not None]


def _attempt(function: Callable[[], object]) -> None:
    try:
        awaited(function())
    except (Exception, SystemExit, _Crash):  # The program may also refuse an unusual request.
        pass


def search_keys(channel: Channel, module: Any, has_relay: bool, database: str, payload: str, name: str, *arguments: str) -> str:
    search = _KeySearch(channel, module, has_relay, database, payload)
    vars(sys.stderr)["write"] = len  # Thousands of requests could exceed the limit on output.
    channel.muted_calls = 0
    found = search.shared(*arguments) if name == "shared" else search.changed(*arguments)
    channel.muted_calls = None
    return found

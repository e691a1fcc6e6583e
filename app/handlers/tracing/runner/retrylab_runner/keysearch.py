"""Looks for two requests for which a program passes the same key to its service.

All requests are handled in one process, so a result is only a candidate. Retry Lab confirms it with an ordinary history.
"""
from __future__ import annotations

import sys

from . import services
from .channel import Channel, to_hex
from .function import awaited

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any, Iterator, Tuple

    Request = Tuple[str, str]  # The scope and the request ID.

_MOST_NUMBERED_IDS = 5000  # Among a million possible keys, the probability that no two collide is e^-12.
_MOST_DIGITS = 7
_MOST_CALLS = 30_000  # To Retry Lab. Unlike a time limit, this gives the same result on every computer.


class _KeySeen(BaseException):
    """Ends submit() at its call, which saves the commit."""


def _are_small_random_numbers(keys: list[str]) -> bool:
    """Whether the keys differ only in a short decimal number that is not a counter."""
    from os.path import commonprefix
    start, end = len(commonprefix(keys)), len(commonprefix([key[::-1] for key in keys]))
    parts = [key[start:len(key) - end] for key in keys]
    if not all(part.isdecimal() and len(part) <= _MOST_DIGITS for part in parts):
        return False
    numbers = [int(part) for part in parts]
    return numbers != sorted(numbers)


class KeySearch:
    def __init__(self, channel: Channel, module: Any, database: str, payload: str, has_relay: bool) -> None:
        self._channel = channel
        self._module = module
        self._database = database
        self._payload = payload
        self._has_relay = has_relay
        self._key: str | None = None
        self._owners: dict[str, Request] = {}

    def run(self, requests: list[Request]) -> str:
        """Returns the scopes and IDs of two requests with one key in hexadecimal, or nothing."""
        vars(services)["_send"] = self._send
        vars(sys.stderr)["write"] = len  # Thousands of requests could exceed the limit on output.
        for request in self._candidates(requests):
            if self._channel.calls > _MOST_CALLS:
                break
            key = self._key_for(request)
            owner = request if key is None else self._owners.setdefault(key, request)
            if owner != request:
                return " ".join(map(to_hex, owner + request))
        return ""

    def _candidates(self, requests: list[Request]) -> Iterator[Request]:
        yield from requests
        if _are_small_random_numbers(list(self._owners)):
            yield from ((requests[0][0], f"order-{number}") for number in range(_MOST_NUMBERED_IDS))

    def _key_for(self, request: Request) -> str | None:
        self._key = None
        try:
            awaited(self._module.submit(self._database, *request, self._payload))
            if self._has_relay and self._key is None:
                awaited(self._module.relay(self._database))
        except (Exception, SystemExit, _KeySeen):  # The program may refuse an unusual request.
            pass
        return self._key

    def _send(self, _service: str, _scope: str, _payload: str, key: str | None) -> tuple[str, int]:
        self._key = key
        if not self._has_relay:
            raise _KeySeen
        return "new", 1

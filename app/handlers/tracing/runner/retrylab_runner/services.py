"""Simulated external services for the Retry Lab assignments.

charge(), mail() and post() each append one line to services.jsonl and return its number. No ROLLBACK undoes that.
A call with a key that the service already knows does nothing, and returns the first ID. All scopes share one set of keys.
post() forgets a key after ten minutes; the others never do. Calls for the scope "nobody" are rejected.

In plain Python, no call times out. Retry Lab's tests use their own copy of this file, behind an unreliable network.
"""
from __future__ import annotations

import os
import time

_ledger = "services.jsonl"
_POST_KEY_SECONDS = 600


class Timeout(Exception):
    """No reply arrived. The call may or may not have taken effect."""


class Rejected(Exception):
    """Nothing was done, and the same call will always be rejected."""


class KeyConflict(Exception):
    """Nothing was done, because the key was used with another scope or payload."""


def charge(scope: str, payload: str, key: object = None) -> int:
    """Charges a card."""
    return _call("charge", scope, payload, key)


def mail(scope: str, payload: str, key: object = None) -> int:
    """Sends an email."""
    return _call("mail", scope, payload, key)


def post(scope: str, payload: str, key: object = None) -> int:
    """Asks the server to create a job."""
    return _call("post", scope, payload, key)


def _call(service: str, scope: str, payload: str, key: object) -> int:
    if not isinstance(scope, str) or not isinstance(payload, str):
        raise TypeError(f"{service}() expects strings for scope and payload")
    outcome, number = _send(service, scope, payload, None if key is None else str(key))
    if outcome == "timeout":
        raise Timeout(f"{service}() got no reply")
    if outcome == "rejected":
        raise Rejected(f"{service}() was rejected for the scope {scope!r}")
    if outcome == "conflict":
        raise KeyConflict(f"the key {str(key)!r} was used with another scope or payload")
    return number


def _send(service: str, scope: str, payload: str, key: str | None) -> tuple[str, int]:
    return _serve(service, scope, payload, key, time.time())


def _serve(service: str, scope: str, payload: str, key: str | None, now: float) -> tuple[str, int]:
    """The service's side of a call. Returns the outcome and the ID."""
    import json  # It is slow to import, and many runs make no call.
    if scope == "nobody":
        return "rejected", 0
    rows = []
    if os.path.exists(_ledger):
        with open(_ledger, encoding="utf-8") as file:
            rows = json.loads("[" + ",".join(file) + "]")
    for number, old in enumerate(rows, 1):
        if key is not None and (old["service"], old["key"]) == (service, key) and ("expires" not in old or now < old["expires"]):
            return "replayed" if (old["scope"], old["payload"]) == (scope, payload) else "conflict", number
    row: dict[str, object] = {"service": service, "key": key, "scope": scope, "payload": payload}
    if service == "post":
        row["expires"] = now + _POST_KEY_SECONDS
    with open(_ledger, "a", encoding="utf-8") as file:
        file.write(json.dumps(row) + "\n")
    return "new", len(rows) + 1

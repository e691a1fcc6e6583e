"""Uses every hook once. Retry Lab compares the calls that this makes with those it expects."""
from __future__ import annotations

import datetime
import os
import sqlite3
import time

# A confined program cannot write to the runner's folder, so the modules that only some runs need are compiled now.
from . import assignment, function, keysearch, seeding, services, stepping, uncommitted  # noqa: F401
from .channel import Channel


def use_every_hook(channel: Channel, path: str) -> None:
    with open(path + ".txt", "w") as file:
        file.write("text")
    os.remove(path + ".txt")
    database = sqlite3.connect(path, isolation_level=None)
    database.execute("CREATE TABLE test(value)")

    def clocks() -> dict[str, float]:
        return {"time": time.time(), "datetime": datetime.datetime.now(datetime.timezone.utc).timestamp(),
                "SQLite": float(database.execute("SELECT strftime('%s', 'now')").fetchone()[0])}

    before = clocks()
    time.sleep(100)
    for name, now in clocks().items():
        if now < before[name] + 90:
            channel.give_up("hooks", name)
    print("done")

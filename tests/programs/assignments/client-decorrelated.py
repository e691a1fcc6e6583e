import logging
import random
import time
import uuid
from dataclasses import dataclass, field

import services

log = logging.getLogger("client")


@dataclass
class Backoff:
    """Decorrelated jitter."""
    base: float = 0.5
    cap: float = 30.0
    last: float = 0.0

    def next(self):
        self.last = min(self.cap, random.uniform(self.base, 3 * self.last)) if self.last else self.base
        return self.last


@dataclass
class Order:
    scope: str
    payload: str
    key: uuid.UUID = field(default_factory=uuid.uuid4)

    def place(self, budget=300.0):
        backoff, start = Backoff(), time.perf_counter()
        while True:
            try:
                return services.post(self.scope, self.payload, key=self.key)
            except services.Rejected:
                return "FAILED"
            except services.Timeout as error:
                log.warning("%s", error)
            pause = backoff.next()
            if time.perf_counter() - start + pause > budget:
                return "UNKNOWN"
            time.sleep(pause)


def send(scope, payload):
    return Order(scope, payload).place()


if __name__ == "__main__":
    print(send("alice", "book"), send("nobody", "book"))

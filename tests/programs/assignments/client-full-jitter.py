import itertools
import os
import random
import time

import services


def attempts(seconds):
    """Yields once per attempt, with full jitter in between."""
    end = time.time() + seconds
    for n in itertools.count():
        yield n
        if time.time() >= end:
            return
        time.sleep(random.uniform(0, min(30, 0.25 * 2 ** min(n, 10))))
        if time.time() >= end:
            return


def send(scope, payload):
    key = os.urandom(16).hex()
    for _ in attempts(300):
        try:
            return services.post(scope, payload, key=key)
        except services.Timeout:
            continue
        except services.Rejected:
            return "FAILED"
    return "UNKNOWN"

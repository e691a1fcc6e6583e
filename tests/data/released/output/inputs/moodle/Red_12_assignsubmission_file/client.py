import random
import time
import uuid

import services


def send(scope, payload):
    """Waits before it reports a rejection, which can be after the deadline."""
    key, wait, deadline = uuid.uuid4(), 1, time.time() + 300
    while time.time() + wait < deadline:
        try:
            return services.post(scope, payload, key=key)
        except services.Rejected:
            time.sleep(20)
            return "FAILED"
        except services.Timeout:
            time.sleep(random.uniform(0, wait))
            wait = min(2 * wait, 16)
    return "UNKNOWN"

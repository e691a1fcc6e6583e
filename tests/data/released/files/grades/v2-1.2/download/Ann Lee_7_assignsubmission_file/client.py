import time
import uuid

import services


def send(scope, payload):
    """Retries a rejected request, which breaks one rule, and has no jitter, which is a warning."""
    key, wait, deadline = uuid.uuid4(), 1, time.time() + 300
    while time.time() + wait < deadline:
        try:
            return services.post(scope, payload, key=key)
        except (services.Timeout, services.Rejected):
            time.sleep(wait)
            wait *= 2
    return "UNKNOWN"

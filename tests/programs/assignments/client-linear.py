import time
import uuid

import services


def _try(scope, payload, key, deadline, n):
    try:
        return services.post(scope, payload, key=key)
    except services.Rejected:
        return "FAILED"
    except services.Timeout:
        pass
    if time.time() + n > deadline:
        return "UNKNOWN"
    time.sleep(n)  # 1, 2, 3, ... seconds
    return _try(scope, payload, key, deadline, n + 1)


def send(scope, payload):
    return _try(scope, payload, uuid.uuid4().int, time.time() + 5 * 60, 1)

import uuid

import services


def send(scope, payload):
    for _ in range(3):
        try:
            return services.post(
                scope, payload, key=uuid.uuid4())
        except services.Timeout:
            continue
        except services.Rejected:
            break
    return "FAILED"

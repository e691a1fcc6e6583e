"""python3 scriptedreplies.py FOLDER SECONDS REPLY...: runs FOLDER/retry.py against a local server, on a simulated clock.

A REPLY is STATUS, STATUS=RETRY-AFTER, "drop" or "cut" (a 201 with half a body). The last one repeats. Jitter takes its maximum.
Prints the time of each attempt, the result, and the number of different requests.
"""
import importlib
import sys
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer
from types import SimpleNamespace

folder, seconds, *replies = sys.argv[1:]
waits: list[float] = []
requests: set[tuple[str, bytes]] = set()


class Handler(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        requests.add((self.headers["Idempotency-Key"], self.rfile.read(int(self.headers["Content-Length"]))))
        print(f"{sum(waits):g}", end=" ")
        status, _, retry_after = (replies.pop(0) if len(replies) > 1 else replies[0]).partition("=")
        if status == "drop":
            return
        self.send_response(201 if status == "cut" else int(status))
        if retry_after:
            self.send_header("Retry-After", retry_after)
        self.send_header("Content-Length", "2" if status == "cut" else "1")
        self.end_headers()
        self.wfile.write(b"1")


sys.path.insert(0, folder)
client = importlib.import_module("retry")
# The wall clock stands still at the start of 1970, so a deadline on it would never pass.
vars(client).update(time=SimpleNamespace(monotonic=lambda: sum(waits), sleep=waits.append, time=lambda: 0),
                    random=SimpleNamespace(uniform=max))
server = HTTPServer(("127.0.0.1", 0), Handler)
threading.Thread(target=server.serve_forever, daemon=True).start()
try:
    result = client.submit(f"127.0.0.1:{server.server_port}", "k1", "report", float(seconds))[0]
except TimeoutError as error:
    result = f"gave up at {sum(waits):g}" if "k1" in str(error) else "lost the key"
print(f"-> {result}\n{len(requests)}")

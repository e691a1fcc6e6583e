"""POST /jobs creates one job per Idempotency-Key. Needs Flask, psycopg 3 and PostgreSQL.

Run: DATABASE_URL=postgresql://USER@HOST/DATABASE python3 server.py
The guide "HTTP and PostgreSQL" in Retry Lab's manual explains the code.
Left out: authentication, deleting old keys, a connection pool and a production web server.
"""
import hashlib
import json
import os
import re

import psycopg
from flask import Flask, Response, abort, request
from psycopg.rows import TupleRow
from werkzeug.exceptions import HTTPException, ServiceUnavailable

DATABASE_URL = os.environ.get("DATABASE_URL", "")  # If empty, PGHOST, PGDATABASE and so on apply.
DOCUMENTATION = "https://datatracker.ietf.org/doc/draft-ietf-httpapi-idempotency-key-header/"
QUOTED_KEY = re.compile(r'"([ !#-\[\]-~]|\\["\\]){1,255}"')  # A Structured Field string (RFC 8941).
MAX_BODY = 10_000
SCHEMA = """
CREATE TABLE IF NOT EXISTS jobs (id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY, payload text NOT NULL);
CREATE TABLE IF NOT EXISTS requests (
    scope text, rid text, fingerprint text NOT NULL, status integer, body text,
    created_at timestamptz NOT NULL DEFAULT now(), PRIMARY KEY (scope, rid));
"""

app = Flask(__name__)


@app.post("/jobs")
def submit() -> Response:
    scope = request.headers.get("X-Caller", "")  # Anyone can forge this. Use the authenticated account instead.
    if not re.fullmatch(r"[!-~]{1,255}", scope):
        abort(400, "Send X-Caller: a name of 1 to 255 ASCII characters without spaces.")
    rid = request.headers.get("Idempotency-Key", "").strip()
    if not QUOTED_KEY.fullmatch(rid):
        abort(400, "Send one Idempotency-Key: 1 to 255 ASCII characters in double quotes.")
    data = request.stream.read(MAX_BODY + 1)
    payload = parse_payload(data)
    fingerprint = hashlib.sha256(data).hexdigest()

    with psycopg.connect(DATABASE_URL) as db:  # One transaction: it commits at the end, or rolls back on an exception.
        db.isolation_level = psycopg.IsolationLevel.READ_COMMITTED  # Each statement sees the latest commits.
        db.execute("SET LOCAL idle_in_transaction_session_timeout = '5s'")  # Frees the key if this process hangs.
        if claim(db, scope, rid, fingerprint):
            [(job,)] = db.execute("INSERT INTO jobs (payload) VALUES (%s) RETURNING id", (payload,))
            status, body = 201, json.dumps({"job": job}) + "\n"
            db.execute("UPDATE requests SET status = %s, body = %s WHERE scope = %s AND rid = %s",
                       (status, body, scope, rid))
        else:
            [(old_fingerprint, status, body)] = db.execute(
                "SELECT fingerprint, status, body FROM requests WHERE scope = %s AND rid = %s", (scope, rid))
            if old_fingerprint != fingerprint:
                abort(422, "This Idempotency-Key was already used with a different body.")
    return Response(body, status, mimetype="application/json")  # Reply only after the commit.


def claim(db: psycopg.Connection[TupleRow], scope: str, rid: str, fingerprint: str) -> bool:
    """Returns whether the key is new. If another copy's claim is uncommitted, waits for its outcome."""
    db.execute("SET LOCAL lock_timeout = '1s'")
    try:
        inserted = db.execute(
            "INSERT INTO requests (scope, rid, fingerprint) VALUES (%s, %s, %s)"
            " ON CONFLICT (scope, rid) DO NOTHING", (scope, rid, fingerprint))
    except psycopg.errors.LockNotAvailable:
        abort(409, "A request with this Idempotency-Key is still in progress.")
    db.execute("SET LOCAL lock_timeout TO DEFAULT")  # The limit is only for the claim.
    return inserted.rowcount == 1


def parse_payload(data: bytes) -> str:
    if len(data) > MAX_BODY:
        abort(413, f"Send a body of at most {MAX_BODY} bytes.")
    try:
        payload = json.loads(data)["payload"]
    except (ValueError, KeyError, TypeError, RecursionError):
        payload = None
    if not isinstance(payload, str) or re.search(r"[\0\ud800-\udfff]", payload):  # PostgreSQL cannot store these.
        abort(400, 'Send a JSON body such as {"payload": "text"}, in valid Unicode without NUL.')
    return payload


@app.errorhandler(HTTPException)
def problem(error: HTTPException) -> Response:
    """Reports an error as problem details (RFC 9457)."""
    body = json.dumps({"title": error.name, "detail": error.description}) + "\n"
    response = Response(body, error.code, error.get_headers(), mimetype="application/problem+json")
    response.headers["Link"] = f'<{DOCUMENTATION}>; rel="describedby"'
    if error.code in (409, 503):
        response.headers["Retry-After"] = "1"  # Seconds. The client retries with the same key and body.
    return response


@app.errorhandler(psycopg.OperationalError)
@app.errorhandler(psycopg.errors.IdleInTransactionSessionTimeout)
def database_unavailable(error: psycopg.Error) -> Response:
    app.logger.error("%s", error)
    return problem(ServiceUnavailable("The database is unavailable. The job may or may not exist."))


if __name__ == "__main__":
    with psycopg.connect(DATABASE_URL) as connection:
        connection.execute(SCHEMA)
    app.run(host="127.0.0.1", port=int(os.environ.get("PORT", "8000")))

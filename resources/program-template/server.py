"""POST /jobs creates one job per Idempotency-Key. Needs Flask, psycopg 3 and PostgreSQL.

Run: DATABASE_URL=postgresql://USER@HOST/DATABASE python3 server.py
The guide "HTTP and PostgreSQL" in Retry Lab's manual explains the code, and how to run it under gunicorn.
Left out: authentication, deleting old keys and a connection pool.
"""
import hashlib
import io
import json
import os
import re

import psycopg
from flask import Flask, Response, abort, request
from psycopg.rows import TupleRow
from werkzeug.exceptions import ClientDisconnected, HTTPException, InternalServerError, ServiceUnavailable

DATABASE_URL = os.environ.get("DATABASE_URL", "")  # If empty, PGHOST, PGDATABASE and so on apply.
DOCUMENTATION = "https://datatracker.ietf.org/doc/draft-ietf-httpapi-idempotency-key-header/"
QUOTED_KEY = re.compile(r'"([ !#-\[\]-~]|\\["\\]){1,255}"')  # A Structured Field string (RFC 8941).
MAX_BODY = 10_000
INCOMPLETE = "The body did not arrive completely. Retry with the same key."
# SQLSTATE prefixes: lost connection, failover, deadlock, lack of resources, timeouts, shutdown and I/O errors.
TEMPORARY = ("08", "25006", "25P03", "25P04", "40", "53", "55P03", "57", "58")
# psycopg gives a failed connection no SQLSTATE, so only the message shows that the login was refused.
REFUSED_LOGIN = re.compile(r"authentication failed|no password|pg_hba.conf|not permitted|permission denied|does not exist")
SCHEMA = """
CREATE TABLE IF NOT EXISTS jobs (id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY, payload text NOT NULL);
CREATE TABLE IF NOT EXISTS requests (scope text, rid text, fingerprint text NOT NULL, status integer, body text,
    created_at timestamptz NOT NULL DEFAULT now(), PRIMARY KEY (scope, rid));
"""

app = Flask(__name__)


def connect() -> psycopg.Connection[TupleRow]:
    return psycopg.connect(DATABASE_URL, autocommit=True, client_encoding="UTF8", connect_timeout=5)


def create_job(db: psycopg.Connection[TupleRow], payload: str) -> tuple[int, object]:
    """Your work goes here. What it returns is stored and replayed. An exception rolls back and frees the key."""
    [(job,)] = db.execute("INSERT INTO jobs (payload) VALUES (%s) RETURNING id", (payload,))
    return 201, {"job": job}


@app.post("/jobs")
def submit() -> Response:
    scope = request.headers.get("X-Caller", "")  # Anyone can forge this. Use the authenticated account instead.
    if not re.fullmatch(r"[!-~]{1,255}", scope):
        abort(400, "Send X-Caller: a name of 1 to 255 ASCII characters without spaces.")
    rid = request.headers.get("Idempotency-Key", "").strip()
    if not QUOTED_KEY.fullmatch(rid):
        abort(400, "Send one Idempotency-Key: 1 to 255 ASCII characters in double quotes.")
    payload = read_payload()
    fingerprint = hashlib.sha256(request.get_data()).hexdigest()

    with connect() as db, db.transaction():  # Commits at the end, or rolls back on an exception.
        db.execute("SET TRANSACTION ISOLATION LEVEL READ COMMITTED")  # Each statement sees the latest commits.
        db.execute("SET LOCAL statement_timeout = '5s'")  # Frees the key if a statement is blocked,
        db.execute("SET LOCAL idle_in_transaction_session_timeout = '5s'")  # or if this process hangs between two.
        if stored := find_or_claim(db, scope, rid, fingerprint):
            is_same_request, status, body = stored
            if not is_same_request:
                abort(422, "This Idempotency-Key was already used with a different body.")
        else:
            status, body = run_job(db, payload)
            db.execute("UPDATE requests SET status = %s, body = %s WHERE scope = %s AND rid = %s", (status, body, scope, rid))
            db.execute("SET CONSTRAINTS ALL IMMEDIATE")  # Run deferred triggers now: statement_timeout does not cover COMMIT.
    return Response(body, status, mimetype="application/json")  # Reply only after the commit.


def run_job(db: psycopg.Connection[TupleRow], payload: str) -> tuple[int, str]:
    """Returns the reply to store."""
    with db.transaction():  # A savepoint. A failure undoes the job's writes and any caught SQL error, but keeps the claim.
        status, result = create_job(db, payload)
        if status >= 400:
            raise psycopg.Rollback()
    if status in (408, 409, 429) or status >= 500:
        abort(500, f"create_job returned {status}, which asks for a retry and cannot be stored. Use a final status, such as 410.")
    return status, json.dumps(result) + "\n"


def find_or_claim(db: psycopg.Connection[TupleRow], scope: str, rid: str, fingerprint: str) -> TupleRow | None:
    """Returns the key's record, or None once this transaction has claimed the key."""
    db.execute("SET LOCAL lock_timeout = '1s'")
    for _ in range(2):  # If another copy wins the claim, read its record. If that is already purged, claim again.
        if stored := db.execute("SELECT fingerprint = %s, status, body FROM requests WHERE scope = %s AND rid = %s",
                                (fingerprint, scope, rid)).fetchone():
            return stored
        db.execute("LOCK TABLE requests IN ROW EXCLUSIVE MODE")  # INSERT's own lock: waiting for CREATE INDEX is no 409.
        try:
            inserted = db.execute("INSERT INTO requests (scope, rid, fingerprint) VALUES (%s, %s, %s)"
                                  " ON CONFLICT (scope, rid) DO NOTHING", (scope, rid, fingerprint))
        except psycopg.errors.LockNotAvailable:
            abort(409, "A request with this Idempotency-Key is still in progress.")
        if inserted.rowcount == 1:
            db.execute("SET LOCAL lock_timeout = '5s'")  # The job may wait longer than a claim.
            return None
    abort(503, "The record of this Idempotency-Key keeps changing. Retry with the same key.")


def read_payload() -> str:
    try:
        request.stream = io.BytesIO(request.stream.read(MAX_BODY + 1))  # Limits the read, even without a Content-Length.
    except (ClientDisconnected, OSError, ValueError):
        abort(408, INCOMPLETE)
    if len(request.get_data()) > MAX_BODY:  # get_data() caches the body, so hooks can read it too.
        abort(413, f"Send a body of at most {MAX_BODY} bytes.")
    if len(request.get_data()) < (request.content_length or 0):  # gunicorn does not check this.
        abort(408, INCOMPLETE)
    try:
        payload = json.loads(request.get_data())["payload"]
    except (ValueError, KeyError, TypeError, RecursionError):
        payload = None
    if not isinstance(payload, str) or re.search(r"[\0\ud800-\udfff]", payload):  # PostgreSQL cannot store these.
        abort(400, 'Send a JSON body such as {"payload": "text"} as application/json, in valid Unicode without NUL.')
    return payload


@app.errorhandler(HTTPException)
def problem(error: HTTPException) -> Response:
    """Reports an error as problem details (RFC 9457)."""
    body = json.dumps({"title": error.name, "detail": error.description}) + "\n"
    response = Response(body, error.code, error.get_headers(), mimetype="application/problem+json")
    response.headers["Link"] = f'<{DOCUMENTATION}>; rel="describedby"'
    if error.code in (408, 409, 503):
        response.headers["Retry-After"] = "1"  # Seconds. The client retries with the same key and body.
    return response


@app.errorhandler(psycopg.Error)
def database_error(error: psycopg.Error) -> Response:
    app.logger.error("Database error", exc_info=error)
    is_unreachable = isinstance(error, psycopg.OperationalError) and not REFUSED_LOGIN.search(str(error))
    if error.sqlstate.startswith(TEMPORARY) if error.sqlstate else is_unreachable:
        return problem(ServiceUnavailable("Temporary database error. The job may or may not exist. Retry with the same key."))
    return problem(InternalServerError("Database error. Do not retry until the service is fixed; then use the same key."))


with connect() as setup, setup.transaction():  # Runs on import, so also under gunicorn.
    if (encoding := setup.info.parameter_status("server_encoding")) not in ("UTF8", "SQL_ASCII"):
        raise RuntimeError(f"A {encoding} database cannot store every payload. Use: createdb -T template0 -E UTF8 -l C NAME")
    setup.execute("SELECT pg_advisory_xact_lock(hashtext('create tables'))")  # Workers start at the same time.
    setup.execute(SCHEMA)

if __name__ == "__main__":
    app.run(host="127.0.0.1", port=int(os.environ.get("PORT", "8000")))

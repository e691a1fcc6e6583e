/* Handles one request: ./submit FILE SCOPE RID PAYLOAD. To build it: cc submit.c -lsqlite3 -o submit

   This program is not safe to retry yet. Fix it until every check passes, starting with the first that fails:
       retrylab attack --program ./submit
   Even the last commit must survive a power cut. SQLite's default settings do not ensure that.

   FILE is a SQLite database with these tables:
       jobs(id INTEGER PRIMARY KEY, payload TEXT NOT NULL)
       requests(scope, rid, payload, result, PRIMARY KEY(scope, rid))
   Print NEW n for a new job n, REPLAY n for a retry, or PAYLOAD_CONFLICT if SCOPE and RID were used with another PAYLOAD. */
#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>

static sqlite3 *db;

static void check(int ok)
{
    if (ok)
        return;
    fprintf(stderr, "%s\n", sqlite3_errmsg(db));
    exit(1);
}

static void run(const char *sql)
{
    check(sqlite3_exec(db, sql, NULL, NULL, NULL) == SQLITE_OK);
}

static sqlite3_stmt *prepare(const char *sql, char **values, int count)
{
    sqlite3_stmt *statement;
    check(sqlite3_prepare_v2(db, sql, -1, &statement, NULL) == SQLITE_OK);
    for (int i = 0; i < count; ++i)
        sqlite3_bind_text(statement, i + 1, values[i], -1, SQLITE_STATIC);
    return statement;
}

int main(int argc, char **argv)
{
    if (argc != 5)
        return 2;
    char *payload = argv[4];
    check(sqlite3_open(argv[1], &db) == SQLITE_OK);
    sqlite3_busy_timeout(db, 10000);
    run("PRAGMA synchronous=OFF");
    sqlite3_stmt *job = prepare("INSERT INTO jobs(payload) VALUES(?)", &payload, 1);
    check(sqlite3_step(job) == SQLITE_DONE);
    sqlite3_finalize(job);
    printf("NEW %lld\n", sqlite3_last_insert_rowid(db));
    return 0;
}

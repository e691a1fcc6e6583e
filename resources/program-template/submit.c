/* Handles one request: ./submit FILE SCOPE RID PAYLOAD. To build it: cc submit.c -lsqlite3 -o submit
   Prints NEW n, REPLAY n or PAYLOAD_CONFLICT. To test it: retrylab attack --program ./submit
   This program is safe to retry. With -DEACH_ALONE it uses autocommit, and a retry can duplicate the job. */
#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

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
#ifdef EACH_ALONE
    if (!strncmp(sql, "BEGIN", 5) || !strcmp(sql, "COMMIT"))
        return;
#endif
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
    run("PRAGMA synchronous=EXTRA"); /* Even the last commit survives a power cut. */
    run("BEGIN IMMEDIATE");
    sqlite3_stmt *old = prepare("SELECT payload, result FROM requests WHERE scope=? AND rid=?", argv + 2, 2);
    const int found = sqlite3_step(old);
    if (found == SQLITE_ROW) {
        if (strcmp((const char *)sqlite3_column_text(old, 0), payload))
            printf("PAYLOAD_CONFLICT\n");
        else
            printf("REPLAY %lld\n", sqlite3_column_int64(old, 1));
        return 0;
    }
    check(found == SQLITE_DONE);
    sqlite3_finalize(old);
    sqlite3_stmt *job = prepare("INSERT INTO jobs(payload) VALUES(?)", &payload, 1);
    check(sqlite3_step(job) == SQLITE_DONE);
    sqlite3_finalize(job);
    const sqlite3_int64 id = sqlite3_last_insert_rowid(db);
    sqlite3_stmt *record = prepare("INSERT INTO requests VALUES(?, ?, ?, last_insert_rowid())", argv + 2, 3);
    check(sqlite3_step(record) == SQLITE_DONE);
    sqlite3_finalize(record);
    run("COMMIT");
    printf("NEW %lld\n", id);
    return 0;
}

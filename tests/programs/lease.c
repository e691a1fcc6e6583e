/* A correct handler with two transactions and a table of its own. The first takes a lease on the key. The second inserts the job,
   unless another worker has taken the lease over (fencing). */
#include <fcntl.h>
#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/file.h>
#include <time.h>
#include <unistd.h>

static sqlite3 *db;
static char **request;
static sqlite3_int64 job, token;

/* Parameters: ?1 scope, ?2 request ID, ?3 payload, ?4 job, ?5 token, ?6 now. Returns the first value, or 0. */
static sqlite3_int64 sql(const char *text)
{
    sqlite3_stmt *statement;
    sqlite3_prepare_v2(db, text, -1, &statement, NULL);
    for (int i = 0; i < 3; ++i)
        sqlite3_bind_text(statement, i + 1, request[i], -1, SQLITE_STATIC);
    sqlite3_bind_int64(statement, 4, job);
    sqlite3_bind_int64(statement, 5, token);
    sqlite3_bind_int64(statement, 6, time(NULL));
    const sqlite3_int64 value = sqlite3_step(statement) == SQLITE_ROW ? sqlite3_column_int64(statement, 0) : 0;
    if (!statement || sqlite3_finalize(statement) != SQLITE_OK) {
        fprintf(stderr, "%s\n", sqlite3_errmsg(db));
        exit(1);
    }
    return value;
}

#define KEY " WHERE scope=?1 AND rid=?2"

int main(int argc, char **argv)
{
    if (argc != 5 || sqlite3_open(argv[1], &db) != SQLITE_OK)
        return 2;
    request = argv + 2;
    sqlite3_busy_timeout(db, 10000);
    sql("BEGIN IMMEDIATE"); /* claim */
    sql("CREATE TABLE IF NOT EXISTS keys(scope, rid, payload, job, token, taken, PRIMARY KEY(scope, rid)) WITHOUT ROWID");
    if (sql("SELECT payload<>?3 FROM keys" KEY))
        return puts("PAYLOAD_CONFLICT") < 0;
    if ((job = sql("SELECT job FROM keys" KEY)))
        return printf("REPLAY %lld\n", job) < 0;
    if (sql("SELECT ?6 < taken + 60 FROM keys" KEY))
        return puts("IN_PROGRESS") < 0;
    token = sql("SELECT token FROM keys" KEY) + 1;
    sql("INSERT OR REPLACE INTO keys VALUES(?1, ?2, ?3, 0, ?5, ?6)");
    sql("COMMIT"); /* claimed */
    sql("BEGIN IMMEDIATE"); /* finish */
    if (sql("SELECT token FROM keys" KEY) != token)
        return puts("IN_PROGRESS") < 0;
    job = sql("INSERT INTO jobs(payload) VALUES(?3) RETURNING id");
    sql("UPDATE keys SET job=?4" KEY);
    sql("COMMIT"); /* finished */
    printf("NEW %lld\n", job);
    return 0;
}

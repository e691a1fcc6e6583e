#include "export/codegen/codetemplate.h"

namespace retrylab {

namespace {

constexpr const char *kJavaScriptHelpers = R"code(
[clock]
[age]const MAX_AGE_SECONDS = @maxage@;
[lease]const LEASE_SECONDS = @lease@;
[lookup]
[lookup]// @known@
[lookup][!lease]function known(old, payload) {
[lookup][lease]function known(old, payload, now) {
[lookup]  if (!old) return null;
[lookup][!json][!any]  if (old.payload !== payload) return ["PAYLOAD_CONFLICT", null];
[lookup][json]  if (!sameJson(old.payload, payload)) return ["PAYLOAD_CONFLICT", null];
[reserve][!lease][!goeson]  if (old.result === null) return ["IN_PROGRESS", null];
[reserve][!lease][goeson]  if (old.result === null) return null;
[lease]  if (old.result === null) {
[lease]    const left = old.stored_at + LEASE_SECONDS - now;
[lease]    return left > 0 ? ["IN_PROGRESS", left] : null;
[lease]  }
[lookup]  return ["REPLAY", old.result];
[lookup]}
[version]
[version]// @version@
[version]function checkVersion(last, rid, payload, follows) {
[version]  if (!last || last.rid === rid) return known(last, payload);
[version]  return last.rid === follows ? null : ["EXPIRED", null];
[version]}
[lookup][json]
[lookup][json]function sameJson(one, other) {
[lookup][json]  try {
[lookup][json]    return one === other || isDeepStrictEqual(JSON.parse(one), JSON.parse(other));
[lookup][json]  } catch {
[lookup][json]    return false;
[lookup][json]  }
[lookup][json]}
[promise]
[promise]// @promise@
[promise]const NEXT_JOB = `MAX((SELECT IFNULL(MAX(id), 0) FROM jobs),
[promise]                      (SELECT IFNULL(MAX(result), 0) FROM requests)) + 1`;
[lease]
[lease]// @reserve@
[lease]const RESERVE = `INSERT INTO requests(scope, rid, payload, stored_at) VALUES(?, ?, ?, ?)
[lease]ON CONFLICT(scope, rid) DO UPDATE SET stored_at=excluded.stored_at
[lease]WHERE result IS NULL AND stored_at<=excluded.stored_at-${LEASE_SECONDS}`;
[chargekey]
[chargekey]class KeyConflict extends Error {}

// @serve@
function serve(db, ...request) {
  try {
    return submit(db, ...request);
  } catch (error) {
[chargekey]    if (error instanceof KeyConflict) return ["PAYLOAD_CONFLICT", null];
    if (!String(error.code).includes("SQLITE")) throw error;
    if (error.message.includes("UNIQUE constraint failed: requests")) return ["KEY_TAKEN", null];
    console.error("SQLite:", error.message);
    return ["FAILED", null];
  } finally {
    try { db.exec("ROLLBACK"); } catch { /* @nothing@ */ }
  }
}
)code";

constexpr const char *kJavaScriptProgram = R"code(
#!/usr/bin/env node
// @needs@
//
// @design@
// @about@

"use strict";

const KILL_POINTS = [@points@];
const REQUEST = [@request@]; // @fields@
const TABLES = `
@tables@
`;
[memory]const memory = new Map();
[after]const sent = [];
let Database, spawn, once, fs, os, path;
[json]let isDeepStrictEqual;
let folder, point;

@server@

// ---- @experiment@ ----

function connect(name) {
  return new Database(path.join(folder, name));
}

function count(name, table) {
  const db = connect(name);
  const { number } = db.prepare(`SELECT COUNT(*) AS number FROM ${table}`).get();
  db.close();
  return number;
}

function counts() {
  return `(${count("lab.sqlite", "jobs")}, ${count("lab.sqlite", "requests")})`;
}

[outside]// @outside@
[outside]function callService(sql, ...values) {
[outside]  const outside = connect("outside.sqlite");
[outside]  outside.prepare(sql).run(...values);
[outside]  outside.close();
[outside]}
[outside]
[mail]function sendEmail(recipient, text, messageId = null) {
[mail]  callService("INSERT OR IGNORE INTO mails VALUES(?, ?, ?)", messageId, recipient, text);
[mail]}
[mail]
[charge]function charge(text, key = null) {
[charge]  callService("INSERT OR IGNORE INTO charges(key, text) VALUES(?, ?)", key, text);
[chargekey]  const outside = connect("outside.sqlite");
[chargekey]  const first = outside.prepare("SELECT text FROM charges WHERE key=?").get(key);
[chargekey]  outside.close();
[chargekey][!lookup]  if (first && first.text !== text) throw new KeyConflict(key);
[chargekey][lookup][!json]  if (first && first.text !== text) throw new KeyConflict(key);
[chargekey][lookup][json]  if (first && !sameJson(first.text, text)) throw new KeyConflict(key);
[charge]}
[charge]
[cache]function cacheGet(key) {
[cache]  const outside = connect("outside.sqlite");
[cache]  const cached = outside.prepare("SELECT result FROM cache WHERE key=?").get(key);
[cache]  outside.close();
[cache]  return cached?.result;
[cache]}
[cache]
[cache]function cacheSet(key, result) {
[cache]  callService("INSERT OR IGNORE INTO cache(key, result) VALUES(?, ?)", key, result);
[cache]}
[cache]
[after]// @goeson@
[after]function sendReply(reply) {
[after]  sent.push(reply);
[after]  if (process.argv[2] === "worker") fs.writeSync(1, JSON.stringify(reply) + "\n");
[after]}
[after]
// @gap@
function killPoint(name) {
  if (process.argv[4] !== name) return;
  fs.writeSync(1, "here\n");
  fs.readSync(0, Buffer.alloc(1));
}

function work() {
  const db = connect("lab.sqlite");
[relay]  if (point.startsWith("relay-")) return relay(db);
[after]  serve(db, ...REQUEST@start@);
[!after]  fs.writeSync(1, JSON.stringify(serve(db, ...REQUEST@start@)) + "\n");
  killPoint("@last@");
}

async function experiment() {
  const db = connect("lab.sqlite");
  db.exec(TABLES);
[mail]  callService("CREATE TABLE mails(message_id @messageid@, recipient TEXT, text TEXT)");
[charge]  callService("CREATE TABLE charges(key TEXT UNIQUE, text TEXT)");
[cache]  callService("CREATE TABLE cache(key TEXT UNIQUE, result INTEGER)");
[memory]  memory.clear(); // @memory@
  let reply = ["no reply", null];
[relay]  if (point.startsWith("relay-")) reply = serve(db, ...REQUEST@start@); // @answered@
[relay][after]  reply = sent.pop() ?? reply;
  const worker = spawn(process.execPath, [process.argv[1], "worker", folder, point], { stdio: ["pipe", "pipe", "inherit"] });
  worker.stdout.on("data", data => {
    for (const line of data.toString().trim().split("\n")) {
      if (line === "here") worker.kill("SIGKILL");
      else reply = JSON.parse(line);
    }
  });
  await once(worker, "close");
  const afterKill = counts();
[clock]  let now = 0;
  for (let attempt = 2; attempt <= 3; ++attempt) {
    if (!["no reply", "IN_PROGRESS", "KEY_TAKEN", "FAILED"].includes(reply[0])) break;
    reply = serve(db, ...REQUEST@now@);
[after]    reply = sent.pop() ?? reply;
[lease]    if (reply[0] === "IN_PROGRESS") now += reply[1] ?? 0; // @clock@
  }
[relay]  while (relay(db));
  const columns = [point.padEnd(28), reply.filter(part => part !== null).join(" ").padEnd(11)];
[mail]  columns.push(`mails ${count("outside.sqlite", "mails")} `);
[charge]  columns.push(`charges ${count("outside.sqlite", "charges")} `);
  console.log(...columns, afterKill, "then", counts());
  db.close();
}

async function main() {
  console.log("@heading@");
  const cleanUp = () => fs.rmSync(folder, { recursive: true, force: true });
  process.on("exit", cleanUp);
  process.on("SIGINT", () => process.exit(130));
  for (point of KILL_POINTS) {
    folder = fs.mkdtempSync(path.join(os.tmpdir(), "retrylab-"));
    await experiment();
    cleanUp();
  }
}

// @modules@
import("node:module").then(({ createRequire }) => {
  const require = createRequire(process.argv[1]);
  spawn = require("node:child_process").spawn;
  once = require("node:events").once;
  fs = require("node:fs");
  os = require("node:os");
  path = require("node:path");
[json]  isDeepStrictEqual = require("node:util").isDeepStrictEqual;
  try {
    Database = require("node:sqlite").DatabaseSync;
  } catch {
    try {
      Database = require("better-sqlite3");
    } catch {
      console.error(@needed@);
      process.exit(1);
    }
  }

  if (process.argv[2] === "worker") {
    [folder, point] = process.argv.slice(3);
    work();
  } else {
    main();
  }
});
)code";

} // namespace

const CodeTexts &javaScriptTexts()
{
    static constexpr CodeTexts texts{kJavaScriptHelpers, kJavaScriptProgram};
    return texts;
}

} // namespace retrylab

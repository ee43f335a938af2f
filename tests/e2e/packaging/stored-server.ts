import { execFileSync } from "node:child_process";
import { cpSync, readFileSync } from "node:fs";
import path from "node:path";
import { gunzipSync } from "node:zlib";
import { expect } from "vitest";
import { startPostgres } from "../../../packages/apps/server/src/dev/private-postgres.js";
import type { RunServer } from "../../support/run-server.js";
import { cleanEnvironment, landform } from "../../support/sandbox.js";
import { postgresProgram } from "../../support/servers/postgres.mjs";
import { stored } from "./stored-copy.js";

const emptyDatabase = "\\connect template1\nDROP DATABASE postgres; CREATE DATABASE postgres;\n\\connect postgres";

/** Start `server` on a stored database. */
export async function restore(name: string, server: RunServer): Promise<void> {
  await server.prepare();
  const file = (each: string) => path.join(server.directory, each);
  for (const each of ["server-key", "token"]) cpSync(path.join(stored, name, each), file(each));
  const password = readFileSync(file("database-password"), "utf8").trim();
  const postgres = await startPostgres(file("postgres"), password, process.env);
  try {
    const dump = gunzipSync(readFileSync(path.join(stored, name, "database.sql.gz")));
    const input = `${emptyDatabase}\n${dump.toString()}\nUPDATE public.tokens SET expires_at = now() + interval '30 days' WHERE name = 'admin';`;
    execFileSync(postgresProgram("psql"), ["-q", "-v", "ON_ERROR_STOP=1", postgres.url], { input, stdio: "pipe" });
  } finally {
    await postgres.stop();
  }
  await server.start();
  expect(server.token).toBe(readFileSync(path.join(stored, name, "token"), "utf8").trim());
}

/** Loading a dump into another cluster is a restore, which holds the workspaces until this is called. */
export function endRestore(server: RunServer): void {
  execFileSync(landform, ["server", "-end-restore"], {
    env: cleanEnvironment(server.readEnvironment("server.env")),
    stdio: "pipe",
  });
}

/** Approve a run that waits, and resolve to the ID of its next round. */
export async function approve(server: RunServer, id: string): Promise<string> {
  expect(await server.settled(id), await server.log(id, "plan")).toMatchObject({ status: "planned" });
  await server.api("POST", `/runs/${id}/actions/apply`, {});
  const run = await server.settled(id);
  expect(run, await server.log(id, "apply")).toMatchObject({ status: "applied" });
  return run["next-round-run-id"];
}

/** The text of a page of the organization `default`, with a line for each row of its tables. */
export async function textOfPage(server: RunServer, name: string): Promise<string> {
  const headers = { Cookie: await server.signIn(server.token) };
  const { text } = await server.send("GET", `/app/default/${name}`, { headers });
  return text
    .replaceAll("\n", "")
    .replaceAll("<tr", "\n<tr")
    .replaceAll(/<[^>]*>/g, " ");
}

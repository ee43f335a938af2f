// What the first start of `landform server -dev` creates takes longer than the rest of a start, so a test run makes it once.
import { execFileSync } from "node:child_process";
import { appendFileSync, existsSync, mkdirSync, mkdtempSync, renameSync } from "node:fs";
import path from "node:path";
import { DataDirectory } from "../../../packages/apps/server/src/dev/data-directory.js";
import { startPostgres } from "../../../packages/apps/server/src/dev/private-postgres.js";
import { removeDirectory } from "../directories.mjs";
import { cleanEnvironment, landform } from "../sandbox.js";

/** `vitest.config.ts` gives this folder to all workers of a run, and removes it afterwards. */
const template = path.join(process.env.XDG_STATE_HOME, "dev-server");

/** Fill `directory` with a certificate, a key, and a database that has its tables and does not wait for the disk. */
export async function copyDevData(directory: string): Promise<void> {
  if (!existsSync(template)) await createTemplate();
  // Unlike `cpSync`, this keeps PostgreSQL's user as the owner.
  execFileSync("cp", ["-a", `${template}/.`, directory]);
}

async function createTemplate(): Promise<void> {
  mkdirSync(path.dirname(template), { recursive: true });
  const staged = mkdtempSync(`${template}-`);
  const data = await DataDirectory.open(staged);
  await data.certificate("127.0.0.1");
  const postgres = await startPostgres(data.pathOf("postgres"), await data.secret("database-password"), process.env);
  try {
    const settings = { LANDFORM_DATABASE_URL: postgres.url, LANDFORM_SERVER_KEYS: await data.secret("server-key") };
    // Like every task of the server, this one creates the tables. It adds no token or organization.
    execFileSync(landform, ["server", "-retire-keys"], { env: cleanEnvironment(settings), stdio: "pipe" });
  } finally {
    await postgres.stop();
  }
  appendFileSync(data.pathOf("postgres/postgresql.auto.conf"), "fsync = off\n");
  try {
    renameSync(staged, template);
  } catch (error) {
    // Another worker may have been quicker.
    if (!existsSync(template)) throw error;
    removeDirectory(staged);
  }
}

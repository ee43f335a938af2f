import { existsSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, beforeAll, beforeEach, expect } from "vitest";
import { startMoto } from "../../support/servers/moto.mjs";
import { stored } from "./stored-copy.js";

/**
 * An S3 bucket named `states`, which is empty at the start of each test of the enclosing `describe`.
 * Stored data can depend on the `port` that the release saw. `freePort` chooses none above 32,000.
 */
export function useBucket(port: number) {
  let moto: Awaited<ReturnType<typeof startMoto>>;
  beforeAll(async () => {
    moto = await startMoto({ port });
  });
  afterAll(() => moto.close());
  beforeEach(async () => {
    await moto.ask("/moto-api/reset", { method: "POST" });
    await moto.ask("/states", { method: "PUT" });
  });

  /** `versions/` has the versions of the key `app`, from 1. `notes.txt` has their writers' notes, if there were any. */
  async function putVersions(directory: string): Promise<void> {
    const settings = "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>";
    await moto.ask("/states?versioning=", { method: "PUT", body: settings });
    const notesFile = path.join(directory, "notes.txt");
    const notes = existsSync(notesFile) ? readFileSync(notesFile, "utf8").split("\n") : [];
    const folder = path.join(directory, "versions");
    for (const index of readdirSync(folder).keys()) {
      const headers = notes[index] ? { "x-amz-meta-landform-writer": notes[index] } : {};
      const body = readFileSync(path.join(folder, String(index + 1)));
      await moto.ask("/states/app", { method: "PUT", headers, body });
    }
    // S3's times are whole seconds. A version without a note counts as the work of a run that holds the lock in that second.
    await sleep(1000 - (Date.now() % 1000));
  }

  async function putObjects(folder: string): Promise<void> {
    for (const entry of readdirSync(folder, { recursive: true, withFileTypes: true })) {
      const file = path.join(entry.parentPath, entry.name);
      if (entry.isFile())
        await moto.ask(`/states/${path.relative(folder, file)}`, { method: "PUT", body: readFileSync(file) });
    }
  }

  return {
    /** Upload `versions/` and `bucket/` of a stored directory. Resolves to the variables that lead a command to them. */
    async fill(name: string) {
      const directory = path.join(stored, name);
      if (existsSync(path.join(directory, "versions"))) await putVersions(directory);
      if (existsSync(path.join(directory, "bucket"))) await putObjects(path.join(directory, "bucket"));
      return moto.env;
    },
  };
}

/** What a report about versions must still print, for `toMatchObject`. The bucket gives each version another ID and time. */
export function membersOfHistory(report: string) {
  return JSON.parse(report, (key, value) => {
    if (key === "format_version") return expect.stringMatching(/^1\./);
    if (key === "versions") return value.map(() => expect.any(String));
    return ["id", "time", "since"].includes(key) ? expect.any(String) : value;
  });
}

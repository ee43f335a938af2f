// @module-tag long
import { chmodSync, cpSync, existsSync, readdirSync, statSync } from "node:fs";
import path from "node:path";
import { platformOf } from "@landform/installer";
import { describe, expect, inject, it } from "vitest";
import { type Sandbox, sandbox } from "../support/sandbox.js";

const fixtures = inject("fixtures");
const program = `mirror/landform.test/fixtures/sdk/1.0.0/${platformOf(process)}/terraform-provider-sdk`;
const files = {
  "main.tf": 'terraform {\n  required_providers {\n    sdk = { source = "landform.test/fixtures/sdk" }\n  }\n}\n',
};

/** Validate, and return the inode numbers of the cache entries, which change when an entry is rewritten. */
async function entriesAfterValidate(box: Sandbox, env = {}): Promise<readonly number[]> {
  const result = await box.run(["validate"], { env: { ...env, XDG_CACHE_HOME: box.directory } });
  expect(result).toMatchObject({ code: 0, stderr: "" });
  const cache = path.join(box.directory, "landform/provider-schemas");
  return existsSync(cache) ? readdirSync(cache).map((name) => statSync(path.join(cache, name)).ino) : [];
}

describe.skipIf(fixtures === "")("the schema cache (needs Go)", () => {
  it("is reused until the environment changes", async () => {
    const box = sandbox(files);
    cpSync(path.join(fixtures, "sdk"), path.join(box.directory, program));
    await box.run(["init", "-plugin-dir=mirror"]);
    const first = await entriesAfterValidate(box);
    expect(first).toHaveLength(1);
    expect(await entriesAfterValidate(box)).toEqual(first);
    expect(await entriesAfterValidate(box, { FIXTURE_PREFIX: "a" })).not.toEqual(first);
  });

  it("is not used for a wrapper script", async () => {
    const box = sandbox({ ...files, [program]: `#!/bin/sh\nexec "${fixtures}/sdk"\n` });
    chmodSync(path.join(box.directory, program), 0o755);
    await box.run(["init", "-plugin-dir=mirror"]);
    expect(await entriesAfterValidate(box)).toEqual([]);
  });
});

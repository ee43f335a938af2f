// @module-tag long

import { existsSync, readdirSync, statSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import path from "node:path";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { zipOf } from "../../support/archives.js";
import { required } from "../../support/installation-play.js";
import { platform } from "../../support/provider-mirror.js";
import { archiveOf, listen, startRegistry } from "../../support/provider-registry.js";
import { landform, type Sandbox, sandbox } from "../../support/sandbox.js";

const releases = ["ex/alpha", "ex/beta"].map((provider) => ({ provider, version: "1.0.0" }));
const archivePath = (type: string) => `ex/${type}/1.0.0/files/terraform-provider-${type}_1.0.0_${platform}.zip`;
const releaseDirectory = (box: Sandbox, type: string) =>
  path.join(box.directory, ".terraform/providers/example.com/ex", type, "1.0.0");

const envOf = ({ directory }: Sandbox) => ({
  TF_CLI_CONFIG_FILE: path.join(directory, "cli.tfrc"),
  XDG_CACHE_HOME: path.join(directory, "cache"),
  TMPDIR: directory,
});
const run = (box: Sandbox, ...argv: string[]) => box.run([...argv, "-no-color"], { env: envOf(box) });

/** Run `init`, and kill it as soon as `check` passes. */
async function killInit(box: Sandbox, check: () => void) {
  let kill = () => {};
  const running = box.run(["init"], {
    env: envOf(box),
    onStart: (child) => {
      kill = () => child.kill("SIGKILL");
    },
  });
  await vi.waitFor(check, 50_000).finally(() => kill());
  expect((await running).code).toBeNull();
}

describe.skipIf(process.platform === "win32")("an init that does not finish (needs Linux or macOS)", () => {
  it("has installed no provider when it is killed, although it was unpacking all of them", async () => {
    let stalls = true;
    const stalling = (original) => (stalls ? { body: original.body.subarray(0, -10), isEndless: true } : original);
    const answers = { [archivePath("alpha")]: stalling, [archivePath("beta")]: stalling };
    const registry = await startRegistry(releases, { answers });
    const box = sandbox({
      "main.tf": required("example.com/ex/alpha", "example.com/ex/beta"),
      "cli.tfrc": registry.hostBlock("example.com"),
    });
    await killInit(box, () => {
      for (const directory of ["alpha", "beta"].map((type) => releaseDirectory(box, type)))
        expect(statSync(path.join(directory, readdirSync(directory)[0], "0")).size).toBeGreaterThan(0);
    });
    for (const type of ["alpha", "beta"]) expect(readdirSync(releaseDirectory(box, type))).not.toContain(platform);
    expect(existsSync(path.join(box.directory, ".terraform.lock.hcl"))).toBe(false);
    expect((await run(box, "validate")).stderr).toContain("Missing required provider");
    stalls = false;
    expect(await run(box, "init")).toMatchObject({ code: 0, stderr: "" });
    for (const type of ["alpha", "beta"]) expect(readdirSync(releaseDirectory(box, type))).toEqual([platform]);
    expect(readdirSync(box.directory).filter((name) => name.includes("landform-download"))).toEqual([]);
  });

  it("keeps nothing of a package with a wrong checksum or signature", async () => {
    const other = await archiveOf({ provider: "ex/alpha", version: "2.0.0" }, platform);
    const answers = {
      [archivePath("alpha")]: () => ({ body: other }),
      "ex/beta/1.0.0/files/SHA256SUMS": ({ body }) => ({ body: `${body}\n` }),
    };
    const registry = await startRegistry(releases, { answers });
    const box = sandbox({
      "main.tf": required("example.com/ex/alpha", "example.com/ex/beta"),
      "cli.tfrc": registry.hostBlock("example.com"),
    });
    const stderr = (await run(box, "init")).stderr.replaceAll(/\s+/g, " ");
    expect(stderr).toContain("archive has incorrect checksum");
    expect(stderr).toContain("signature could not be verified");
    for (const directory of ["alpha", "beta"].map((type) => releaseDirectory(box, type)))
      expect(existsSync(directory) ? readdirSync(directory) : []).toEqual([]);
  });

  it("keeps nothing of a provider that does not fit on the disk", async () => {
    const content = "x".repeat(3_000_000);
    const archive = zipOf([{ name: "terraform-provider-alpha", content, mode: 0o755 }], { deflates: true });
    const box = sandbox({
      "main.tf": required("example.com/ex/alpha"),
      "cli.tfrc": 'provider_installation {\n  filesystem_mirror {\n    path = "mirror"\n  }\n}\n',
      "mirror/example.com/ex/alpha/.keep": "",
    });
    const mirrored = path.join(box.directory, "mirror/example.com/ex/alpha", path.basename(archivePath("alpha")));
    writeFileSync(mirrored, archive);
    // A limit on the size of files fails writes as a full disk does, and needs no privilege. This one cuts the last write short.
    const command = `ulimit -f ${Math.floor(content.length / 1024)}; exec "${landform}" init -no-color`;
    const failed = await box.run(["-c", command], { program: "bash", env: envOf(box) });
    expect(failed.code).toBe(1);
    expect(failed.stderr.replaceAll(/\s+/g, " ")).toMatch(/Failed to install provider.*file too large/i);
    expect(readdirSync(releaseDirectory(box, "alpha"))).toEqual([]);
    expect(existsSync(path.join(box.directory, ".terraform.lock.hcl"))).toBe(false);
    expect(await run(box, "init")).toMatchObject({ code: 0, stderr: "" });
  });

  it("does not leave a module's new code recorded as the old one", async () => {
    const server = createServer((request, response) => {
      const name = path.basename(request.url, ".zip");
      if (name !== "stalls") response.end(zipOf([{ name: "main.tf", content: `# ${name}\n` }]));
    });
    const url = `http://127.0.0.1:${await listen(server)}`;
    onTestFinished(() => server.close().closeAllConnections());
    const calls = (a: string, b: string) => ({
      "main.tf": `module "a" { source = "${url}/${a}.zip" }\nmodule "b" { source = "${url}/${b}.zip" }\n`,
    });
    const box = sandbox({ ...calls("old", "old"), "cli.tfrc": "" });
    expect((await run(box, "init")).code).toBe(0);
    // The second module arrives only if the first one does not hold it up.
    box.write(calls("stalls", "new"));
    await killInit(box, () => expect(box.read(".terraform/modules/b/main.tf")).toBe("# new\n"));
    box.write(calls("old", "old"));
    expect((await run(box, "validate")).stderr).toMatch(/Module not installed[\s\S]*module "b"/);
    expect((await run(box, "init")).code).toBe(0);
    expect(box.read(".terraform/modules/b/main.tf")).toBe("# old\n");
  });
});

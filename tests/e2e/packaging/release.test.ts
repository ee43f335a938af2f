// @module-tag long
import { execFileSync, spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import {
  chmodSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
} from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { executableNode } from "../../../scripts/executable-node.ts";
import { releaseVersion } from "../../../scripts/workspace.ts";
import { removeDirectory } from "../../support/directories.mjs";
import { itPacksAProvider, itUsesAnS3State, itWorksWhenInstalled, newUser } from "../../support/installed-command.js";
import { repository } from "../../support/library-program.js";
import { releaseFile, systemFileName } from "../../support/release-files.js";
import { RunServer } from "../../support/run-server.js";
import { isOnPath } from "../../support/servers/loopback.mjs";
import { havePostgres } from "../../support/servers/postgres.mjs";
import { followTutorial } from "../../support/tutorial.js";

const version = releaseVersion(repository);
const release = (...argv: string[]) =>
  spawnSync(process.execPath, ["scripts/release.ts", "--skip-build", ...argv], { cwd: repository, encoding: "utf8" });

it("refuses to build an executable from what is not Node", () => {
  expect(release("--node", "missing")).toMatchObject({
    status: 1,
    stderr: expect.stringMatching(/^missing is not a Node.js that runs on this machine. Name an official/),
  });
});

it.skipIf(!isOnPath("actionlint"))("has valid workflows (needs actionlint)", () => {
  const files = readdirSync(path.join(repository, ".github", "workflows")).map((name) => `.github/workflows/${name}`);
  expect(spawnSync("actionlint", files, { cwd: repository, encoding: "utf8" })).toMatchObject({
    status: 0,
    stdout: "",
  });
});

const canRelease = isOnPath("unzip") && executableNode().problem === undefined;

describe.skipIf(!canRelease)("a release (needs unzip, and Node 26 or an npm registry)", { tags: ["release"] }, () => {
  const archive = systemFileName("zip");
  let scratch = "";
  const read = (name: string) => readFileSync(path.join(scratch, "release", name));
  const command = () => [path.join(scratch, "landform")] as const;

  beforeAll(() => {
    scratch = mkdtempSync(path.join(tmpdir(), "landform-released-"));
    // The server's runs have other users.
    chmodSync(scratch, 0o755);
    const made = releaseFile(archive);
    if (made !== undefined) cpSync(path.dirname(made), path.join(scratch, "release"), { recursive: true });
    else expect(release("--out", path.join(scratch, "release"))).toMatchObject({ status: 0 });
    execFileSync("unzip", ["-q", path.join("release", archive)], { cwd: scratch });
  });
  afterAll(() => removeDirectory(scratch));

  it.runIf(process.platform === "linux")("has the systemd units that the server's guide copies", () => {
    const units = ["landform-server.service", "landform-worker.service", "landform.env"];
    expect(readdirSync(path.join(scratch, "systemd")).sort()).toEqual(units);
  });

  it("has the archive, the tarball, the extension and a bill of materials, with their checksums", () => {
    const names = [`landform-${version}.tgz`, systemFileName("vsix"), archive, `landform_${version}_sbom.cdx.json`];
    const sums = names.map((name) => `${createHash("sha256").update(read(name)).digest("hex")}  ${name}\n`);
    expect(read(`landform_${version}_SHA256SUMS`).toString()).toBe(sums.join(""));
    const { components } = JSON.parse(read(names[3]).toString());
    expect(components.map(({ name }) => name)).toEqual(
      expect.arrayContaining([
        "node",
        "@aws-sdk/client-s3",
        "esbuild-wasm",
        "jiti",
        "openpgp",
        "vscode-languageclient",
      ]),
    );
    expect(readFileSync(path.join(scratch, "LICENSE.txt"), "utf8")).toContain("The executable contains Node.js 26.");
  });

  itWorksWhenInstalled(command);
  itPacksAProvider(command);
  itUsesAnS3State(command);

  it("completes the tutorial", async () => {
    const user = newUser(command);
    await followTutorial(user, user.run);
    expect(await user.run("state list")).toBe("");
  });

  it("takes its dialect from the name of a link, and writes nothing for an everyday command", async () => {
    const link = path.join(scratch, "terraform");
    symlinkSync(command()[0], link);
    const { run, home } = newUser(() => [link]);
    expect(await run("version")).toMatch(new RegExp(`^Terraform v.*\n.*landform v${version}`));
    expect(readdirSync(home)).toEqual([]);
  });

  it("gives a configuration the Node in the PATH as process.execPath, or fails when it starts a missing one", async () => {
    const files = {
      "child.cjs": 'if (process.send) process.send("forked", () => process.disconnect()); else console.log("spawned");',
      "main.tf.ts": `
        import { fork, spawnSync } from "node:child_process";
        import { output } from "landform/config";
        enum Files { child = "child.cjs" }
        output("a", String(spawnSync(process.execPath, [Files.child]).stdout).trim());
        output("b", await new Promise((resolve) => fork("child.cjs").on("message", resolve)));`,
    };
    const withNode = newUser(command, files, { PATH: path.dirname(process.execPath) });
    expect(await withNode.run("plan")).toMatch(/a = "spawned"\s+\+ b = "forked"/);
    expect(await newUser(command, files).run("plan", 1)).toMatch(/Put\s+node\s+on\s+the\s+PATH/);
  });

  it("gives the packages of a provider that Node too", async () => {
    const files = {
      "child.cjs": 'process.send("forked", () => process.disconnect());',
      "package.json": '{ "landform": { "providers": { "example.com/acme/notes": "./provider.ts" } } }',
      "node_modules/forks/index.js":
        'exports.ask = () => new Promise((resolve) => require("child_process").fork("child.cjs").on("message", resolve));',
      "provider.ts": `
        import { ask } from "forks";
        import { attr, defineDataSource, defineProvider } from "landform/provider-sdk";
        const schema = { text: attr.string({ computed: true }) };
        const answer = defineDataSource({ type: "notes_answer", schema, read: async () => ({ text: await ask() }) });
        export default defineProvider({ name: "notes", version: "1.0.0", dataSources: [answer] });`,
      "main.tf": `
        terraform {
          required_providers { notes = { source = "example.com/acme/notes" } }
        }
        data "notes_answer" "a" {}
        output "a" { value = data.notes_answer.a.text }`,
    };
    const { run } = newUser(command, files, { PATH: path.dirname(process.execPath) });
    await run("init");
    expect(await run("plan")).toContain('a = "forked"');
  });

  it("unpacks its library without a home directory, restores a missing file, and reports when it cannot", async () => {
    const temporary = path.join(scratch, "temporary");
    mkdirSync(temporary);
    const { run } = newUser(command, { "main.tf": "" }, { HOME: "/dev/null", TMPDIR: temporary });
    const unpacked = path.join(temporary, `landform-library-${process.getuid?.()}`);
    await run("types");
    const file = path.join(unpacked, readdirSync(unpacked)[0], "dist", "lib", "config.d.ts");
    rmSync(file);
    await run("types");
    expect(existsSync(file)).toBe(true);
    chmodSync(unpacked, 0o777);
    expect(await run("types", 1)).toContain("Error: Failed to unpack the library");
  });

  it.skipIf(!havePostgres)("is the server, its worker and their jobs (needs PostgreSQL)", async () => {
    const server = new RunServer();
    [server.program] = command();
    onTestFinished(() => server.remove());
    await server.start();
    const program = `
      import { bundle, output } from "landform/config";
      output("code", (await bundle("handler.ts")).sha256);`;
    const files = { "main.tf.ts": program, "handler.ts": "export const handler = () => 1;" };
    const run = await server.apply(await server.workspace(), files);
    expect(await server.log(run, "apply")).toContain("code");
  });
});

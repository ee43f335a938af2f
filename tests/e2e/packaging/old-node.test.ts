// Each way to start landform stops with one sentence on a Node that is too old.
import { execFileSync } from "node:child_process";
import { cpSync, globSync } from "node:fs";
import path from "node:path";
import { describe, expect, it } from "vitest";
import { nodeVersionProblem } from "../../../bin/node-version.js";
import { libraryEntries } from "../../../scripts/workspace.ts";
import { read, repository } from "../../manual/repository.js";
import { sandbox } from "../../support/sandbox.js";
import { unzip } from "../../support/unzip.js";

const { engines, scripts } = JSON.parse(read("package.json"));
const required = Number.parseInt(engines.node.replace(">=", ""), 10);
const node = process.env.LANDFORM_OLD_NODE ?? "";

it("accepts the versions that the manifest names", () => {
  const versions = ["8.17.0", `${required - 1}.9.0`, `${required}.0.0`, "100.0.0-nightly"];
  expect(versions.map((version) => nodeVersionProblem(version) === undefined)).toEqual([false, false, true, true]);
});

describe.skipIf(node === "")("on an old Node (needs LANDFORM_OLD_NODE)", () => {
  const needs = () => {
    const version = execFileSync(node, ["-p", "process.versions.node"], { encoding: "utf8" }).trim();
    return `needs Node ${required} or newer, but this is Node ${version}.`;
  };
  const refusal = (subject: string) => ({ code: 1, stdout: "", stderr: `${subject} ${needs()}\n` });
  const env = { PATH: `${path.dirname(node)}:/usr/bin:/bin` };

  it("the command stops", async () => {
    const program = path.join(repository, "bin", "landform");
    expect(await sandbox().run(["version"], { program, env })).toEqual(refusal("landform"));
  });

  it.each(["prepare", "build", "dev", "release"])("npm run %s stops", async (name) => {
    const box = sandbox();
    for (const folder of ["bin", "scripts"])
      cpSync(path.join(repository, folder), path.join(box.directory, folder), { recursive: true });
    expect(await box.run(["-c", scripts[name]], { program: "sh", env })).toEqual(refusal("landform"));
  });

  it("the action stops before it builds", async () => {
    const box = sandbox();
    const { code, stdout } = await box.run([path.join(repository, "pipelines", "install.sh")], {
      program: "bash",
      env: { ...env, GITHUB_ACTION_PATH: repository, RUNNER_TEMP: box.directory, ACTION_REF: "main" },
    });
    expect([code, stdout.split(" No release")[0]]).toEqual([1, `::error::landform ${needs()}`]);
  });

  it.each(libraryEntries(repository))("an import of the library's %s throws", { tags: ["release"] }, async (name) => {
    const entry = JSON.stringify(path.join(repository, "dist", "lib", `${name}.js`));
    const script = `import(${entry}).catch((error) => { console.error(error.message); process.exitCode = 1; })`;
    expect(await sandbox().run(["-e", script], { program: node })).toEqual(refusal("landform"));
  });

  it("a packed provider stops, although it uses new syntax and imports a new function", {
    tags: ["release"],
  }, async () => {
    const box = sandbox({
      "package.json": '{ "type": "module", "landform": { "providers": { "example.com/acme/notes": "./notes.js" } } }',
      "notes.js": `
        import { mkdtempDisposableSync } from "node:fs";
        import { defineProvider } from "landform/provider-sdk";
        export function scratch() { using directory = mkdtempDisposableSync("scratch"); }
        export default defineProvider({ name: "notes", version: "1.0.0" });`,
    });
    expect(await box.run(["providers", "pack"])).toMatchObject({ code: 0, stderr: "" });
    const [archive] = globSync(`${box.directory}/dist/**/*.zip`);
    const unpacked = sandbox();
    await unzip(archive, unpacked.directory);
    const started = await unpacked.run(["./terraform-provider-notes_v1.0.0"], { program: "sh", env });
    // Terraform shows a provider's stdout, and not its stderr.
    expect(started).toEqual({ code: 1, stdout: `This provider ${needs()}\n`, stderr: "" });
  });
});

import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { installedLibraries } from "../../../scripts/bundle.mjs";
import { workspacePackages } from "../../../scripts/workspace.mjs";
import { isOnPath } from "../../support/loopback-service.js";
import { npm } from "../../support/npm.js";
import { removeDirectory } from "../../support/remove-directory.js";
import { cleanEnvironment } from "../../support/sandbox.js";
import { typeErrors } from "../../support/typescript-manual.js";

const root = fileURLToPath(new URL("../../..", import.meta.url));
const scratch = mkdtempSync(path.join(tmpdir(), "landform-install-"));
afterAll(() => removeDirectory(scratch));

const configuration = `
variable "names" { type = set(string) }
resource "local_file" "note" {
  for_each = var.names
  filename = "\${each.key}.txt"
  content  = each.key
}
output "names" { value = sort(var.names) }
`;

const program = `
import { open } from "landform";

const project = await open({ directory: "infra" });
const plan = await project.plan({ variables: { names: ["x", "y"] } });
console.log(plan.summary.add, plan.text().includes("Plan: 2 to add"), plan.json().resource_changes?.length);
await plan.save("infra/tfplan");
const { outputs } = await project.apply(plan);
await project.close();
console.log(JSON.stringify(outputs));
`;

const providerProgram = `
import { attr, defineProvider, defineResource } from "landform/provider-sdk";
import { serveProvider } from "landform/provider-sdk/serve";
import { createProviderTester } from "landform/provider-sdk/testing";

const note = defineResource({
  type: "notes_note",
  schema: { text: attr.string({ required: true, onChange: "replace" }) },
  create: ({ planned }) => planned,
  read: ({ prior }) => prior,
  delete() {},
});
const tester = await createProviderTester(defineProvider({ name: "notes", version: "1.0.0", resources: [note] }), {});
console.log(typeof serveProvider, (await tester.plan("notes_note", { text: "a" })).action);
`;

const twoProjects = `
import { open } from "landform";

await Promise.all(["a", "b"].map(async (name) => {
  const project = await open({ directory: \`two/\${name}\`, init: { pluginDirectories: ["../mirror"] } });
  await project.apply(await project.plan({ variables: { name } }));
  await project.close();
}));
`;

const pluginConfiguration = `
terraform {
  required_providers { world = { source = "landform.test/fixtures/world" } }
}
variable "name" {}
resource "world_thing" "thing" { name = var.name }
`;

function run(cwd: string, ...argv: string[]) {
  const { status, stdout, stderr } = spawnSync(process.execPath, argv, {
    cwd,
    env: cleanEnvironment(),
    encoding: "utf8",
  });
  return { status, stdout, stderr };
}

function tarball(): string {
  const name = `landform-${JSON.parse(readFileSync(path.join(root, "package.json"), "utf8")).version}.tgz`;
  if (!existsSync(path.join(scratch, name))) npm(root, "pack", "--ignore-scripts", "--pack-destination", scratch);
  return path.join(scratch, name);
}

const hasGo = isOnPath("go");
const goEnv = (name: string) => execFileSync("go", ["env", name], { encoding: "utf8" }).trim();

function plugin(): string {
  const program = path.join(scratch, "terraform-provider-world");
  const cwd = path.join(root, "tests", "interop", "fixtures");
  if (!existsSync(program)) execFileSync("go", ["build", "-buildvcs=false", "-o", program, "./world"], { cwd });
  return program;
}

/** The last commit, which npm clones and builds. */
const gitUrl = () => `git+${pathToFileURL(root).href.replace(/\/$/, "")}#${head()}`;
const head = () => spawnSync("git", ["rev-parse", "HEAD"], { cwd: root, encoding: "utf8" }).stdout.trim();
const withoutGit = !process.env.CI || !existsSync(path.join(root, ".git"));

for (const { name, source, isGlobal, skip } of [
  { name: "a tarball, into a project", source: tarball, isGlobal: false, skip: false },
  { name: "a tarball, with -g", source: tarball, isGlobal: true, skip: false },
  {
    name: "a Git URL, into a project (slow: skipped unless CI is set)",
    source: gitUrl,
    isGlobal: false,
    skip: withoutGit,
  },
  { name: "a Git URL, with -g (slow: skipped unless CI is set)", source: gitUrl, isGlobal: true, skip: withoutGit },
]) {
  describe.skipIf(skip)(`installed from ${name}`, () => {
    let project = "";
    let command = "";

    beforeAll(() => {
      const prefix = mkdtempSync(path.join(scratch, "case-"));
      // A program in PREFIX/lib finds the global packages.
      project = isGlobal ? path.join(prefix, "lib") : prefix;
      command = path.join(prefix, isGlobal ? "bin" : "node_modules/.bin", "landform");
      mkdirSync(path.join(project, "infra"), { recursive: true });
      if (!isGlobal) writeFileSync(path.join(project, "package.json"), "{}\n");
      npm(prefix, "install", ...(isGlobal ? ["-g", "--prefix", prefix] : []), source());
      writeFileSync(path.join(project, "infra", "main.tf"), configuration);
      for (const extension of ["mjs", "mts"]) {
        writeFileSync(path.join(project, `program.${extension}`), program);
        writeFileSync(path.join(project, `provider.${extension}`), providerProgram);
      }
    });

    it("runs the library, with its files in the project's directory and nowhere else", () => {
      const before = readdirSync(project);
      expect(run(project, "program.mjs")).toEqual({ status: 0, stdout: '2 true 2\n{"names":["x","y"]}\n', stderr: "" });
      expect(readdirSync(project)).toEqual(before);
      expect(readdirSync(path.join(project, "infra"))).toEqual(
        expect.arrayContaining(["terraform.tfstate", "tfplan", "x.txt", "y.txt"]),
      );
    });

    it("runs the command, which keeps a code cache", () => {
      const listed = { status: 0, stdout: 'local_file.note["x"]\nlocal_file.note["y"]\n', stderr: "" };
      expect(run(project, command, "-chdir=infra", "state", "list")).toEqual(listed);
      expect(existsSync(path.join(project, "node_modules", "landform", "dist", "code-cache"))).toBe(true);
      expect(run(project, command, "-chdir=infra", "state", "list")).toEqual(listed);
    });

    it("loads the server with its libraries", () => {
      expect(run(project, command, "server", "-help")).toMatchObject({
        status: 0,
        stdout: expect.stringContaining("-dev"),
      });
    });

    it.skipIf(!hasGo)("runs two projects at once, each with its own plugin (needs Go)", () => {
      const two = path.join(project, "two");
      const mirror = path.join(two, "mirror/landform.test/fixtures/world/1.0.0", `${goEnv("GOOS")}_${goEnv("GOARCH")}`);
      cpSync(plugin(), path.join(mirror, "terraform-provider-world"));
      for (const name of ["a", "b"]) {
        mkdirSync(path.join(two, name, "world"), { recursive: true });
        writeFileSync(path.join(two, name, "main.tf"), pluginConfiguration);
      }
      writeFileSync(path.join(project, "two.mjs"), twoProjects);
      const before = readdirSync(project);
      expect(run(project, "two.mjs")).toEqual({ status: 0, stdout: "", stderr: "" });
      expect(readdirSync(project)).toEqual(before);
      for (const name of ["a", "b"]) {
        const { resources } = JSON.parse(readFileSync(path.join(two, name, "terraform.tfstate"), "utf8"));
        const { attributes } = resources[0].instances[0];
        expect(attributes.name).toBe(name);
        expect(readdirSync(path.join(two, name, "world"))).toContain(`${attributes.id}.json`);
      }
    });

    it("applies and type-checks a TypeScript configuration with nothing installed beside it", () => {
      const elsewhere = mkdtempSync(path.join(scratch, "typescript-"));
      const source =
        'import { output, resource } from "landform/config";\noutput("id", resource("random_pet", "a", {}).id);';
      writeFileSync(path.join(elsewhere, "main.tf.ts"), source);
      for (const argv of [["init"], ["types"], ["apply", "-auto-approve"]])
        expect(run(elsewhere, command, ...argv)).toMatchObject({ status: 0, stderr: "" });
      expect(typeErrors(elsewhere)).toBe("");
    });

    it("credits borrowed algorithms and the bundled libraries", () => {
      const read = (file: string) => readFileSync(path.join(project, "node_modules", "landform", file), "utf8");
      expect(read("NOTICE")).toContain("The Go Authors");
      expect(read("dist/THIRD-PARTY-LICENSES.txt")).toMatch(/^yauzl [\d.]+ \(MIT\)\n\nThe MIT License/m);
    });

    it("has the provider SDK", () => {
      expect(run(project, "provider.mjs")).toEqual({ status: 0, stdout: "function create\n", stderr: "" });
    });

    it.skipIf(!isGlobal)("starts, tests and packs a provider (only with -g)", () => {
      const elsewhere = mkdtempSync(path.join(scratch, "provider-"));
      for (const argv of ["providers new acme", "-chdir=acme providers test", "-chdir=acme providers pack"])
        expect(run(elsewhere, command, ...argv.split(" "))).toMatchObject({ status: 0, stderr: "" });
      expect(readdirSync(path.join(elsewhere, "acme/dist/example.com/local/acme"))).toHaveLength(3);
    });

    it("has declarations that satisfy a strict compiler", () => {
      const tsc = path.join(root, "node_modules", "typescript", "bin", "tsc");
      const types = ["--types", "node", "--typeRoots", path.join(root, "node_modules", "@types")];
      const options = ["--noEmit", "--strict", "--module", "nodenext", "--target", "es2023", ...types];
      expect(run(project, tsc, ...options, "program.mts", "provider.mts")).toEqual({
        status: 0,
        stdout: "",
        stderr: "",
      });
    });
  });
}

it("depends on each library that the bundles leave out, in the version that its package uses", () => {
  const leftOut = workspacePackages(root)
    .flatMap(({ manifest }) => Object.entries(manifest.dependencies ?? {}))
    .filter(([name]) => installedLibraries.test(name));
  const { dependencies } = JSON.parse(readFileSync(path.join(root, "package.json"), "utf8"));
  expect(leftOut.length).toBeGreaterThan(0);
  expect(Object.entries(dependencies)).toEqual(expect.arrayContaining(leftOut));
});

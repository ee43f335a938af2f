// @module-tag long

import { execFileSync, spawnSync } from "node:child_process";
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { afterAll, beforeAll, describe, expect, inject, it } from "vitest";
import { createBundleLoader, wrap } from "../../../bin/launcher.js";
import { packageDirectory, releaseVersion } from "../../../scripts/workspace.ts";
import { removeDirectory } from "../../support/directories.mjs";
import {
  itPacksAProvider,
  itWorksWhenInstalled,
  s3Configuration,
  stateBucket,
} from "../../support/installed-command.js";
import { npm } from "../../support/npm.js";
import { releaseFile } from "../../support/release-files.js";
import { cleanEnvironment } from "../../support/sandbox.js";
import { isOnPath } from "../../support/servers/loopback.mjs";
import { haveMoto } from "../../support/servers/moto.mjs";

const root = fileURLToPath(new URL("../../..", import.meta.url));
const released = path.join(root, "tests", "released");
let scratch = "";
beforeAll(() => {
  scratch = mkdtempSync(path.join(tmpdir(), "landform-install-"));
});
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

const diskTest = `
import { createProviderTester } from "landform/provider-sdk/testing";
import { disk } from "./disk.mjs";

const tester = await createProviderTester(disk, {});
await tester.apply("disk_file", { filename: "made.txt", content: "hello" });
`;

const everyExport = `
import { createRequire } from "node:module";

const { exports } = createRequire(import.meta.url)("landform/package.json");
for (const entry of Object.keys(exports).map((key) => key.replace(".", "landform"))) {
  if (entry.endsWith(".json")) continue;
  for (const name of Object.keys(await import(entry))) console.log(entry, name);
}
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

const everyChunk = `
import { readdirSync } from "node:fs";
const chunks = new URL("chunks/", import.meta.resolve("landform"));
for (const name of readdirSync(chunks)) await import(new URL(name, chunks));
`;

const s3Program = `
import { open } from "landform";
const project = await open({ directory: "remote", env: JSON.parse(process.argv[2]) });
await project.apply(await project.plan());
await project.close();
`;

function runWith(node: string, cwd: string, ...argv: string[]) {
  const { status, stdout, stderr } = spawnSync(node, argv, { cwd, env: cleanEnvironment(), encoding: "utf8" });
  return { status, stdout, stderr };
}

function exampleOf(packageName: string): string {
  const readme = readFileSync(path.join(root, packageDirectory(root, packageName), "README.md"), "utf8");
  return /```ts\n(.*?)```/s.exec(readme)?.[1] ?? "";
}

function tarball(): string {
  const name = `landform-${releaseVersion(root)}.tgz`;
  const file = releaseFile(name) ?? path.join(scratch, name);
  if (!existsSync(file)) npm(root, "pack", "--ignore-scripts", "--pack-destination", scratch);
  return file;
}

const hasGo = isOnPath("go");
const goEnv = (name: string) => execFileSync("go", ["env", name], { encoding: "utf8" }).trim();
const git = (cwd: string, ...argv: string[]) => execFileSync("git", argv, { cwd, encoding: "utf8" }).trim();

/** The bundler chooses the names of these. */
const chunks = /chunks|\..*\.cjs$/;
const unusedBundles = /^(all-roots|lint|lsp|manage|operate|plan|serve|unit|validate|vendor)\d*\.(.+\.)?(cjs|br)$/;

/**
 * A repository for npm to clone, with our manifest and scripts. The test is about what npm does around the build. So that
 * only copies ours, and one workspace and the bundler stand for all others. npm spends time on each file and byte, so the
 * bundles that the test does not run are empty, and their chunks are left out.
 */
function gitUrl(): string {
  const clone = mkdtempSync(path.join(scratch, "clone-"));
  const workspaces = ["packages/base/diagnostics"];
  const manifests = ["package.json", "package-lock.json", `${workspaces[0]}/package.json`];
  for (const name of [
    ...manifests,
    ".npmrc",
    ".gitignore",
    "README.md",
    "LICENSE",
    "NOTICE",
    "bin",
    "scripts",
    "skills",
    "systemd",
  ])
    cpSync(path.join(root, name), path.join(clone, name), { recursive: true });
  const manifest = JSON.parse(readFileSync(path.join(clone, "package.json"), "utf8"));
  const devDependencies = { rolldown: manifest.devDependencies.rolldown };
  writeFileSync(
    path.join(clone, "package.json"),
    JSON.stringify({ ...manifest, workspaces, devDependencies, overrides: {} }),
  );
  npm(clone, "install", "--package-lock-only", "--ignore-scripts");
  const build = `
    import "rolldown";
    import { cpSync, writeFileSync } from "node:fs";
    import { basename } from "node:path";
    function filter(file, copy) {
      const name = basename(file);
      const isUnused = ${unusedBundles}.test(name);
      if (isUnused && !${chunks}.test(name)) writeFileSync(copy, "");
      return !isUnused && name !== "code-cache" && name !== "release";
    }
    cpSync(${JSON.stringify(path.join(root, "dist"))}, "dist", { recursive: true, filter });`;
  writeFileSync(path.join(clone, "scripts", "build.ts"), build);
  git(clone, "init", "--quiet");
  git(clone, "add", ".");
  git(clone, "-c", "user.name=test", "-c", "user.email=test@example.com", "commit", "--quiet", "-m", "Copy the build");
  return `git+${pathToFileURL(clone).href}#${git(clone, "rev-parse", "HEAD")}`;
}

function install(source: string, isGlobal: boolean) {
  const prefix = mkdtempSync(path.join(scratch, "case-"));
  // A program in PREFIX/lib finds the global packages.
  const project = isGlobal ? path.join(prefix, "lib") : prefix;
  mkdirSync(project, { recursive: true });
  if (!isGlobal) writeFileSync(path.join(project, "package.json"), "{}\n");
  npm(prefix, "install", ...(isGlobal ? ["-g", "--prefix", prefix] : []), "--allow-git=root", source);
  const directory = path.join(project, "node_modules", "landform");
  const files = readdirSync(directory, { recursive: true, encoding: "utf8" }).sort();
  return { project, directory, files, command: path.join(prefix, isGlobal ? "bin" : "node_modules/.bin", "landform") };
}

/** The tarball in a project. From a Git URL, npm must install the same files, so that needs few tests of its own. */
let installed: ReturnType<typeof install>;
beforeAll(() => {
  installed = install(tarball(), false);
});

/** A new directory below `project`, from which Node finds the package. */
function directoryWith(project: string, files: Record<string, string>): string {
  const directory = mkdtempSync(path.join(project, "work-"));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(directory, name)), { recursive: true });
    writeFileSync(path.join(directory, name), text);
  }
  return directory;
}

function expectLibraryAndCommand({ project, directory, command }: typeof installed): void {
  const here = directoryWith(project, { "program.mjs": program, "infra/main.tf": configuration });
  const run = (...argv: string[]) => runWith(process.execPath, here, ...argv);
  expect(run("program.mjs")).toEqual({ status: 0, stdout: '2 true 2\n{"names":["x","y"]}\n', stderr: "" });
  expect(readdirSync(here)).toEqual(["infra", "program.mjs"]);
  expect(readdirSync(path.join(here, "infra"))).toEqual(
    expect.arrayContaining(["terraform.tfstate", "tfplan", "x.txt", "y.txt"]),
  );
  const listed = { status: 0, stdout: 'local_file.note["x"]\nlocal_file.note["y"]\n', stderr: "" };
  expect(run(command, "-chdir=infra", "state", "list")).toEqual(listed);
  expect(existsSync(path.join(directory, "dist", "code-cache"))).toBe(true);
  expect(run(command, "-chdir=infra", "state", "list")).toEqual(listed);
}

it("installs from a Git URL, with -g", { timeout: 900_000, tags: ["release"] }, () => {
  const other = install(gitUrl(), true);
  const named = (files: string[]) => files.filter((file) => !chunks.test(file));
  expect(named(other.files)).toEqual(named(installed.files));
  expectLibraryAndCommand(other);
});

describe("the installed package", () => {
  const read = (file: string) => readFileSync(path.join(installed.directory, file), "utf8");

  it("takes at most 70 MB of a disk, and brings no other package", () => {
    const sizes = installed.files.map((file) => statSync(path.join(installed.directory, file)).size);
    expect(sizes.reduce((sum, size) => sum + Math.ceil(size / 4096) * 4096, 0)).toBeLessThan(70e6);
    expect(installed.files.filter((file) => file.includes("node_modules"))).toEqual([]);
    expect(readdirSync(path.dirname(installed.directory)).filter((name) => !name.startsWith("."))).toEqual([
      "landform",
    ]);
  });

  it("has the skill for coding agents", () => {
    expect(read("skills/landform/SKILL.md")).toMatch(/^---\nname: landform\n/);
  });

  // So the tests of each backend, sign-in method, exporter and the server, which run bin/landform, test what is installed.
  it("has the launcher and the bundles that the other tests run, which can load nothing from node_modules", () => {
    const code = ["bin", "dist"]
      .flatMap((folder) => readdirSync(path.join(root, folder)).map((name) => path.join(folder, name)))
      .filter((file) => /^bin|\.cjs$/.test(file));
    expect(code.filter((file) => read(file) !== readFileSync(path.join(root, file), "utf8"))).toEqual([]);
    const bundle = wrap(Buffer.from('require("pg");'));
    const { load } = createBundleLoader({ dist: path.join(root, "dist"), read: () => bundle });
    for (const name of ["plan.cjs", "vendor.openpgp.cjs"]) expect(() => load(name)).toThrow("Cannot find module 'pg'");
  });

  it("credits borrowed algorithms and the bundled libraries", () => {
    expect(read("NOTICE")).toContain("The Go Authors");
    const licenses = read("dist/THIRD-PARTY-LICENSES.txt");
    expect(licenses).toMatch(/^yauzl [\d.]+ \(MIT\)\n\nThe MIT License/m);
    expect(licenses).toMatch(/^openpgp [\d.]+ \(LGPL-3.0\+\)\n\nGNU LESSER/m);
  });

  it.each(["open.mjs", "inline.mjs", "edits.mjs"])("runs %s, which was written against a release", (name) => {
    const here = directoryWith(installed.project, { [name]: readFileSync(path.join(released, name), "utf8") });
    expect(runWith(process.execPath, here, name)).toMatchObject({ status: 0, stderr: "" });
  });

  it("exports the values that the manual shows, and no others", () => {
    const here = directoryWith(installed.project, { "exports.mjs": everyExport });
    const lines = (text: string) => text.trim().split("\n").sort();
    const { stdout } = runWith(process.execPath, here, "exports.mjs");
    expect(lines(stdout)).toEqual(lines(readFileSync(path.join(released, "exports.txt"), "utf8")));
  });

  describe("in a TypeScript project with the examples of the READMEs", () => {
    let here = "";
    let compiled: ReturnType<typeof runWith>;
    beforeAll(() => {
      const sources = {
        "program.mts": program,
        "provider.mts": providerProgram,
        "library.mts": exampleOf("landform"),
        "disk.mts": exampleOf("@landform/provider-sdk").replace("@landform/", "landform/"),
        "test-disk.mts": diskTest,
      };
      here = directoryWith(installed.project, { ...sources, "infra/main.tf": configuration });
      const tsc = path.join(root, "node_modules", "typescript", "bin", "tsc");
      const types = ["--types", "node", "--typeRoots", path.join(root, "node_modules", "@types")];
      const options = ["--strict", "--exactOptionalPropertyTypes", "--module", "nodenext", "--target", "es2023"];
      compiled = runWith(process.execPath, here, tsc, ...options, ...types, ...Object.keys(sources));
    });

    it("has declarations that satisfy a strict compiler", () => {
      expect(compiled).toEqual(silent);
    });

    it("plans and applies", () => {
      const planned = { ...silent, stdout: expect.stringContaining("Plan: 2 to add") };
      expect(runWith(process.execPath, here, "library.mjs")).toEqual(planned);
      expect(existsSync(path.join(here, "terraform.tfstate"))).toBe(false);
      const state = JSON.parse(readFileSync(path.join(here, "infra", "terraform.tfstate"), "utf8"));
      expect(state).toMatchObject({ version: 4, resources: [{ type: "local_file", name: "note" }] });
    });

    it("makes and tests a provider", () => {
      expect(runWith(process.execPath, here, "test-disk.mjs")).toEqual(silent);
      expect(readFileSync(path.join(here, "made.txt"), "utf8")).toBe("hello");
    });
  });

  it.skipIf(!haveMoto)("has a library that uses an s3 state (needs moto_server)", async () => {
    const bucket = await stateBucket();
    const here = directoryWith(installed.project, { "s3.mjs": s3Program, "remote/main.tf": s3Configuration });
    expect(runWith(process.execPath, here, "s3.mjs", JSON.stringify(bucket.env))).toEqual(silent);
    expect(await bucket.state()).toContain('"type": "random_pet"');
  });
});

const silent = { status: 0, stdout: "", stderr: "" };

describe("the installed package at work", { tags: ["release"] }, () => {
  const node = process.execPath;
  const runProgram = (source: string) =>
    runWith(node, directoryWith(installed.project, { "program.mjs": source }), "program.mjs");

  describe("as a command", () => {
    itWorksWhenInstalled(() => [node, installed.command]);
    itPacksAProvider(() => [node, installed.command]);
  });

  it("runs the library, with its files in the project's directory, and the command, with a code cache", () => {
    expectLibraryAndCommand(installed);
  });

  it("loads the server, and every part of the library", () => {
    expect(runWith(node, scratch, installed.command, "server", "-help").stdout).toContain("-dev");
    expect(runProgram(everyChunk)).toEqual(silent);
  });

  it("has the provider SDK", () => {
    expect(runProgram(providerProgram)).toEqual({ ...silent, stdout: "function create\n" });
  });

  it.skipIf(!hasGo)("runs two projects at once, each with its own plugin (needs Go)", () => {
    const files = {
      "two.mjs": twoProjects,
      "two/a/main.tf": pluginConfiguration,
      "two/b/main.tf": pluginConfiguration,
    };
    const here = directoryWith(installed.project, files);
    const two = path.join(here, "two");
    const mirror = path.join(two, "mirror/landform.test/fixtures/world/1.0.0", `${goEnv("GOOS")}_${goEnv("GOARCH")}`);
    cpSync(plugin(), path.join(mirror, "terraform-provider-world"));
    for (const each of ["a", "b"]) mkdirSync(path.join(two, each, "world"));
    expect(runWith(node, here, "two.mjs")).toEqual(silent);
    expect(readdirSync(here)).toEqual(["two", "two.mjs"]);
    for (const each of ["a", "b"]) {
      const { resources } = JSON.parse(readFileSync(path.join(two, each, "terraform.tfstate"), "utf8"));
      const { attributes } = resources[0].instances[0];
      expect(attributes.name).toBe(each);
      expect(readdirSync(path.join(two, each, "world"))).toContain(`${attributes.id}.json`);
    }
  });
});

function plugin(): string {
  const fixtures = inject("fixtures");
  if (fixtures) return path.join(fixtures, "world");
  const program = path.join(scratch, "terraform-provider-world");
  const cwd = path.join(root, "tests", "interop", "fixtures");
  if (!existsSync(program))
    execFileSync("go", ["build", "-buildvcs=false", "-ldflags=-s -w", "-o", program, "./world"], { cwd });
  return program;
}

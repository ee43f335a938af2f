// @module-tag long
// lint, fmt, modules and providers with -all, and list and find without Terragrunt.
import { execFileSync } from "node:child_process";
import { existsSync, symlinkSync } from "node:fs";
import path from "node:path";
import { describe, expect, it } from "vitest";
import { sandbox } from "../../support/sandbox.js";

const calls = (source) => `module "m" {\n  source = "${source}"\n}\n`;
/** Badly formatted, and with an unused local value. */
const untidy = "locals {\nunused=1\n}\n";
const reads = (root) =>
  `data "terraform_remote_state" "r" {\n  backend = "local"\n  config  = { path = "../${root}/terraform.tfstate" }\n}\n`;
const plain = {
  ".git/HEAD": "",
  "live/app/main.tf": calls("../../modules/outer"),
  "live/app/state.tf": reads("net"),
  "live/net/main.tf": calls("../../modules/outer"),
  "live/solo/main.tf": 'resource "terraform_data" "x" {}\n',
  "modules/outer/main.tf": calls("./inner"),
  "modules/outer/inner/main.tf": untidy,
  "modules/uncalled/main.tf": untidy,
};
const environments = {
  "landform.roots.hcl": 'root "live/app" {\n  for_each = ["dev", "prod"]\n  workspace = each.key\n}\n',
};

function setUp(files) {
  const box = sandbox(files);
  const run = async (line, code = 0) => {
    const result = await box.run([...line.split(" "), "-no-color"]);
    expect(result.code, result.stdout + result.stderr).toBe(code);
    return result;
  };
  const unusedIn = async (line) => {
    const { stdout } = await run(`${line} -json`, 2);
    const found = JSON.parse(stdout).diagnostics.filter((each) => JSON.stringify(each).includes("unused_declarations"));
    return found.map(({ range }) => range.filename).filter((name) => name.endsWith("main.tf"));
  };
  return { ...box, run, unusedIn };
}

describe("lint -all", () => {
  it("checks each called module once, also above the working directory", async () => {
    const { unusedIn } = setUp({ ...plain, ...environments });
    expect(await unusedIn("lint -all")).toEqual(["modules/outer/inner/main.tf"]);
    expect(await unusedIn("-chdir=live lint -all")).toEqual(["../modules/outer/inner/main.tf"]);
    expect(await unusedIn("lint -all -root=live/app@dev")).toEqual(["modules/outer/inner/main.tf"]);
    expect(await unusedIn("lint -all -root=live/solo")).toEqual([]);
    expect(await unusedIn("lint -all -exclude-dir inner")).toEqual([]);
  });

  it("prints a finding that several roots share once, and counts each", async () => {
    const { run } = setUp({ "a/main.tf": untidy, "b/main.tf": untidy, "c/main.tf": untidy.replace("unused", "idle") });
    const { stdout } = await run("lint -all", 2);
    expect(stdout.match(/^Warning: .*required_version/gm)).toHaveLength(1);
    expect(stdout).toContain("The same finding is in 2 more places:\n  b/main.tf line 1\n  c/main.tf line 1\n");
    expect(stdout).toContain("The same finding is in 1 more place:\n  b/main.tf line 2\n");
    expect(stdout).toContain("local.idle");
    expect(stdout).toContain("\n6 findings.");
    expect(JSON.parse((await run("lint -all -json", 2)).stdout).diagnostics).toHaveLength(6);
  });

  it("follows units and stacks, and starts no program", async () => {
    const command = 'locals {\n  x = run_cmd("touch", "${get_repo_root()}/ran")\n}\n';
    const { unusedIn, directory } = setUp({
      "live/unit/terragrunt.hcl": `${command}terraform {\n  source = "../../modules/a"\n}\n`,
      "live/stack/terragrunt.stack.hcl": `${command}unit "b" {\n  source = "../../catalog/b"\n  path = "b"\n}\n`,
      "catalog/b/terragrunt.hcl": `${command}terraform {\n  source = "\${get_repo_root()}/modules/b"\n}\n`,
      "live/typed/main.tf.ts": `import { writeFileSync } from "node:fs";\nwriteFileSync(new URL("../../ran", import.meta.url), "");\n`,
      "modules/a/main.tf": untidy,
      "modules/b/main.tf": untidy,
    });
    execFileSync("git", ["init", "-q"], { cwd: directory });
    expect((await unusedIn("-chdir=live lint -all")).sort()).toEqual(["../modules/a/main.tf", "../modules/b/main.tf"]);
    for (const file of ["ran", "live/stack/.terragrunt-stack"])
      expect(existsSync(path.join(directory, file))).toBe(false);
  });

  it.each([
    ["lint -all live", {}, "Too many arguments"],
    ["lint -all -root=typo", {}, "matches no root"],
    ["lint -all -changed-since=main", {}, "-changed-since cannot be used with lint -all"],
    ["lint -all", { "landform.roots.hcl": "root {" }, "landform.roots.hcl line 1"],
    ["-chdir=docs lint -all", { "docs/index.md": "" }, "No root modules found"],
  ])("refuses %s", async (line, files, message) => {
    expect((await setUp({ ...plain, ...files }).run(line, 1)).stderr).toContain(message);
  });
});

describe("fmt -all", () => {
  it("fails for a called module, and formats it once", async () => {
    const { run, read, write, directory } = setUp({ ...plain, ...environments });
    symlinkSync("outer", path.join(directory, "modules/link"), "junction");
    write({ "live/net/main.tf": calls("../../modules/link"), "live/solo/missing.tf": calls("../../modules/missing") });
    const checked = await run("fmt -all -check -report-file=report.json", 3);
    expect(checked.stdout).toBe("main.tf\n");
    expect(checked.stderr).toBe("# live/app\n# live/net\n# live/solo\n# modules/outer\n# modules/outer/inner\n");
    expect(JSON.parse(read("report.json")).map(({ Result }) => Result)).toEqual([
      "failed",
      "failed",
      "failed",
      "succeeded",
    ]);
    expect((await run("fmt -all -check -recursive", 3)).stdout.match(/main\.tf/g)).toHaveLength(1);
    await run("fmt -all -check -root=live/solo");
    await run("fmt -all");
    expect(read("modules/outer/inner/main.tf")).toBe("locals {\n  unused = 1\n}\n");
    expect(read("modules/uncalled/main.tf")).toBe(untidy);
  });

  it("leaves installed packages alone", async () => {
    const { run } = setUp({ "a/main.tf": calls("../node_modules/x"), "node_modules/x/main.tf": untidy });
    await run("fmt -all -check");
  });
});

it("modules -all and providers -all name the root in each line", async () => {
  const { run, write } = setUp({ ...plain, ...environments });
  await run("init -all");
  const modules = (await run("modules -all")).stdout.trimEnd().split("\n");
  expect(modules.filter((line) => line.includes("inner")).map((line) => line.split(" ")[0])).toEqual([
    "[live/app@dev]",
    "[live/app@prod]",
    "[live/net]",
  ]);
  expect(JSON.parse((await run("modules -all -json -root=live/net -root=live/solo")).stdout).roots).toEqual([
    {
      path: "live/net",
      modules: [expect.objectContaining({ key: "m" }), expect.objectContaining({ source: "./inner" })],
    },
    { path: "live/solo", modules: [] },
  ]);
  expect((await run("modules -all -json -root=typo", 1)).stdout).toBe("");
  write({ "live/net/main.tf": "module {" });
  expect((await run("providers -all", 1)).stdout).toMatch(
    /^\[live\/solo\] .*provider\[terraform.io\/builtin\/terraform\]/m,
  );
  expect((await run("providers -all -help")).stdout).toContain("-root=PATH");
});

describe("list and find", () => {
  it("show plain roots, with their environments and dependencies", async () => {
    const { run, write } = setUp({ ...plain, "docs/index.md": "" });
    const out = async (line) => (await run(line)).stdout;
    expect(await out("find")).toBe("live/app\nlive/net\nlive/solo\n");
    expect(await out("find -dag")).toBe("live/net\nlive/solo\nlive/app\n");
    expect(await out("find -filter=...net")).toBe("live/app\nlive/net\n");
    expect(JSON.parse(await out("find -json -dependencies -filter=app"))).toEqual([
      { type: "root", path: "live/app", dependencies: ["live/net"] },
    ]);
    expect(await out("list -long")).toContain("root  live/net\n");
    expect(await out("-chdir=docs find")).toBe("");
    write(environments);
    expect(await out("-chdir=live/app find")).toBe(".@dev\n.@prod\n");
  });

  it("select plain roots by a Git range", async () => {
    const { ".git/HEAD": _, ...files } = plain;
    const { run, write, directory } = setUp(files);
    const git = (...args) =>
      execFileSync("git", ["-c", "user.name=a", "-c", "user.email=a@a", ...args], { cwd: directory });
    git("init", "-q");
    git("add", ".");
    git("commit", "-qm", "first");
    write({ "modules/outer/inner/main.tf": "" });
    git("commit", "-qam", "second");
    expect((await run("find -filter=[HEAD~1...HEAD]")).stdout).toBe("live/app\nlive/net\n");
  });

  it.each(["other/terragrunt.hcl", ".hidden/terragrunt.stack.hcl"])(
    "stay empty if the checkout has %s",
    async (file) => {
      const { run } = setUp({ ...plain, [file]: "" });
      expect((await run("-chdir=live find")).stdout).toBe("");
      expect((await run("-chdir=live list")).stdout).toBe("");
    },
  );
});

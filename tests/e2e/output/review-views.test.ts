// @module-tag long
import { spawnSync } from "node:child_process";
import { createServer } from "node:http";
import { describe, expect, it, onTestFinished } from "vitest";
import { landform, type Sandbox, sandbox } from "../../support/sandbox.js";
import { listen } from "../../support/servers/loopback.mjs";

const files = {
  "main.tf": `variable "round" { default = 1 }
resource "terraform_data" "base" {
  triggers_replace = var.round
}
module "app" {
  source   = "./app"
  for_each = toset(["a", "b"])
  base     = terraform_data.base.id
}
`,
  "app/main.tf": 'variable "base" {}\nresource "terraform_data" "item" {\n  count = 2\n  input = var.base\n}\n',
};

const summary = `
Plan: 1 to add, 4 to change, 1 to destroy.

Replace (1)
-/+ terraform_data.base: triggers_replace 1 → 2
      triggers_replace can't be changed in place
        main.tf:3  triggers_replace = var.round
        -var sets round
      causes 4 more changes:
          ~ 4 instances of module.app.terraform_data.item: input (known after apply)
`;

async function initialized(): Promise<Sandbox> {
  const box = sandbox(files);
  await box.run(["init"]);
  return box;
}

describe("views for reviewers", () => {
  it("show a plan in each format, and explain blocks of module instances", async () => {
    const box = await initialized();
    const output = async (...argv: string[]) => (await box.run(argv, { env: { NO_COLOR: "1" } })).stdout;
    await output("apply", "-auto-approve");
    expect((await output("plan", "-summary", "-var=round=2", "-out=plan")).slice(0, summary.length)).toBe(summary);
    expect(await output("show", "-summary", "plan")).toBe(summary);
    expect(await output("show", "-markdown", "plan")).toContain("<summary>Replace <code>terraform_data.base</code>");
    expect(await output("show", "-html", "plan")).toContain(
      '["module.app.terraform_data.item",["terraform_data.base"]]',
    );
    for (const [address, count] of [
      ["module.app", 4],
      ["module.app.terraform_data.item", 4],
      ["module.app.terraform_data.item[1]", 2],
      ['module.app["a"].terraform_data.item', 2],
    ] as const)
      expect((await output("why", address, "plan")).match(/^module\.app/gm), address).toHaveLength(count);
    expect((await output("apply", "-summary", "plan")).slice(0, summary.length)).toBe(summary);
  });

  it("replace the lines about reads with -all too", async () => {
    const box = sandbox({ "a/main.tf": 'terraform {\nbackend "local" {}\n}\nresource "terraform_data" "a" {}' });
    await box.run(["init", "-all"]);
    await box.run(["apply", "-all", "-auto-approve"]);
    expect((await box.run(["plan", "-all"])).stdout).toContain("Refreshing state");
    expect((await box.run(["plan", "-all", "-summary"])).stdout).not.toContain("Refreshing state");
  });

  it("count drift and moves, and list drift in a refresh-only plan", async () => {
    const file = 'resource "local_file" "f" {\n  filename = "f.txt"\n  content  = "a"\n}\n';
    const tagged = (input: number) =>
      [..."abcdefghijklm"].map((name) => `resource "terraform_data" "${name}" {\n  input = ${input}\n}\n`).join("");
    const box = sandbox({ "main.tf": `${file}${tagged(1)}resource "terraform_data" "old" {}\n` });
    await box.run(["init"]);
    await box.run(["apply", "-auto-approve"]);
    const moved = "moved {\n  from = terraform_data.old\n  to   = terraform_data.new\n}\n";
    box.write({ "f.txt": "edited", "main.tf": `${file}${tagged(2)}${moved}resource "terraform_data" "new" {}\n` });
    const { stdout } = await box.run(["plan", "-summary", "-no-color"]);
    expect(stdout).toContain("~ 13 objects in 13 blocks: input 1 → 2\n");
    expect(stdout).toMatch(/Also: 1 object changed outside, 1 move\.\n/);
    expect((await box.run(["plan", "-summary", "-no-color", "-refresh-only"])).stdout).toContain(
      "Drift (1)\n  ! local_file.f (deleted)\n\nAlso: 1 move.\n",
    );
    const few = await box.run([
      "plan",
      "-summary",
      "-no-color",
      "-target=terraform_data.old",
      "-target=terraform_data.new",
      ...[..."abcd"].map((name) => `-target=terraform_data.${name}`),
    ]);
    expect(few.stdout).toContain("~ terraform_data.d: input 1 → 2\n");
  });

  it.each([
    { argv: ["-html"], problem: "Saved plan required" },
    { argv: ["-json", "-markdown", "plan"], problem: "Conflicting output formats" },
  ])("show $argv is an error", async ({ argv, problem }) => {
    expect(await sandbox().run(["show", ...argv])).toMatchObject({ code: 1, stderr: expect.stringContaining(problem) });
  });

  it("graph -json is the same in both dialects", async () => {
    const box = await initialized();
    const resource = { mode: "managed", type: "terraform_data" };
    const [item, base] = ["module.app.terraform_data.item", "terraform_data.base"];
    for (const dialect of ["terraform", "tofu"] as const)
      expect(JSON.parse((await box.run(["graph", "-json"], { dialect })).stdout)).toEqual({
        format_version: "1.0",
        nodes: [
          {
            id: 0,
            name: item,
            resource: { ...resource, address: item, module_address: "module.app", name: "item" },
            depends_on: [1],
          },
          { id: 1, name: base, resource: { ...resource, address: base, name: "base" }, depends_on: [] },
        ],
      });
  });
});

const haveTerminal = spawnSync("script", ["--version"]).status === 0;

describe.skipIf(!haveTerminal)("in a terminal (needs script)", () => {
  /** Types Ctrl-C once the output has `until`. */
  function atTerminal(box: Sandbox, command: string, env: Record<string, string>, until = "\0") {
    let seen = "";
    return box.run(["-qec", `stty rows 20 cols 100; exec ${landform} ${command}`, "/dev/null"], {
      program: "script",
      env: { CI: "", TERM: "xterm", ...env },
      endInput: false,
      onStart: (child) =>
        child.stdout?.on("data", (chunk: Buffer) => {
          if (!seen.includes(until) && (seen + chunk).includes(until)) child.stdin?.write("\u0003");
          seen += chunk;
        }),
    });
  }

  it("a long plan ends with its summary before the prompt, but not in CI", async () => {
    const box = await initialized();
    const apply = async (CI: string) => (await atTerminal(box, "apply -no-color", { CI }, "Enter a value")).stdout;
    const watched = await apply("");
    expect(watched).toMatch(/will be created.*Create \(5\).*Do you want to perform/s);
    expect(await apply("true")).not.toContain("Create (5)");
  });

  it("init shows a bar for a module's archive", async () => {
    const server = createServer((_, response) =>
      response.writeHead(200, { "content-length": 4e6 }).write(Buffer.alloc(1e6)),
    );
    onTestFinished(() => server.close().closeAllConnections());
    const host = `127.0.0.1:${await listen(server)}`;
    const box = sandbox({ "main.tf": `module "big" { source = "http://${host}/big.zip" }` });
    const { stdout } = await atTerminal(box, "init", {}, "[#####-");
    expect(stdout).toContain(`module from ${host} [#####---------------] 1.0 of 4.0 MB`);
  });

  it.each([
    ["apply", "local_file", 'filename = "main.tf/x"\ncontent = "x"'],
    ["apply -all", "terraform_data", 'provisioner "local-exec" { command = "exit 1" }'],
  ])("%s names a failed %s while others go on", async (command, type, body) => {
    const box = sandbox({
      "main.tf": `resource "time_sleep" "slow" { create_duration = "120s" }\nresource "${type}" "bad" {\n${body}\n}`,
    });
    await box.run(["init"]);
    const { stdout } = await atTerminal(box, `${command} -auto-approve -no-color`, {}, "errored after");
    expect(stdout).toMatch(/\.bad: Creation errored after \d+s.*Interrupt received/s);
  });

  it("an apply shows how much is done and what is running", async () => {
    const box = sandbox({
      "main.tf": `resource "terraform_data" "first" {}
resource "time_sleep" "slow" {
  create_duration = "120s"
  depends_on      = [terraform_data.first]
}
`,
    });
    await box.run(["init"]);
    const { stdout } = await atTerminal(box, "apply -auto-approve", {}, "Creating time_sleep.slow");
    expect(stdout).toMatch(
      /Applying: \[#{10}-{10}\] 1 of 2 done, 1 running, \d+s\r\n +\d+s {2}Creating time_sleep\.slow/,
    );
    expect(stdout).toContain("Interrupt received.");
  });
});

// @module-tag long
import { readFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { startHttpStateServer } from "../../support/http-state-server.js";
import { landform, sandbox } from "../../support/sandbox.js";

const commands =
  "apply console destroy env fmt force-unlock get graph import init metadata modules output plan providers refresh show state taint test untaint validate version workspace";

describe("completion", () => {
  it.each([
    { line: "x pl", want: "plan" },
    { line: "x st", want: "stack state" },
    { line: "x state ", want: "diff history identities list locks mv pull push recover replace-provider rm show" },
    { line: "x state s", want: "show" },
    { line: "x providers ", want: "docs lock mirror new pack schema test" },
    { line: "x -in", want: "-install-autocomplete" },
    { line: "x init -backend-", want: "-backend-config" },
    { line: "x init -backend=", want: "false true" },
    { line: "x init -backend ", want: "false true" },
    { line: "x init -var-", want: "-var-file" },
    { line: "x plan --var-", want: "-var-file" },
    { line: "x plan -var-file=o", want: "one.tfvars other/" },
    { line: "x plan -var-file o", want: "one.tfvars other/" },
    { line: "x plan -out=p pl", want: "" },
    { line: "x -chdir=other workspace select ", want: "default staging" },
    { line: "x -chdir=missing pl", want: "plan" },
    { line: "x planning", point: 4, want: "plan" },
    { line: "x", want: "" },
  ])("of $line", async ({ line, point, want }) => {
    const box = sandbox({ "one.tfvars": "", "other/main.tf": "", "other/terraform.tfstate.d/staging/x": "" });
    const env = { COMP_LINE: line, ...(point !== undefined && { COMP_POINT: String(point) }) };
    const { stdout, stderr, code } = await box.run([], { env, dialect: "terraform" });
    expect(stdout.split("\n").sort().join(" ").trim()).toBe(want);
    expect({ stderr, code }).toEqual({ stderr: "", code: 0 });
  });

  describe("of addresses", () => {
    const stored = (name: string, keys: readonly unknown[], more = {}) => ({
      mode: "managed",
      type: "terraform_data",
      name,
      provider: 'provider["terraform.io/builtin/terraform"]',
      instances: keys.map((index_key) => ({ index_key, attributes: { id: "x" } })),
      ...more,
    });
    const resources = [stored("old", ["a b"]), stored("in", [0], { module: "module.gone" })];
    const files = {
      "main.tf": 'variable "asked" {}\nresource "terraform_data" "new" {}\ndata "terraform_remote_state" "other" {}\n',
      "terraform.tfstate": JSON.stringify({ version: 4, terraform_version: "1.5.7", lineage: "l", resources }),
    };
    const bash = { COMP_TYPE: "9" };
    const old = 'terraform_data.old["a b"]';

    it.each([
      {
        line: "plan -target=",
        want: [
          "data.terraform_remote_state.other",
          "module.gone",
          "module.gone.terraform_data.in[0]",
          "terraform_data.new",
          old,
        ],
      },
      { line: "apply -replace t", want: ["terraform_data.new", old] },
      { line: "state rm -lock-timeout 1s a.b t", want: [old] },
      { line: "state mv a.b terraform_data.n", want: ["terraform_data.new"] },
      { line: "taint ", want: ["module.gone.terraform_data.in[0]", old] },
      { line: "import -var a=b ", want: ["terraform_data.new"] },
      { line: "import terraform_data.new ", want: [] },
      { line: 'why terraform_data.old\\[\\"a\\ ', env: bash, want: ['terraform_data.old\\[\\"a\\ b\\"\\]'] },
      { line: "state show 'terraform_data.old[\"a ", env: bash, want: [old] },
      { line: "plan -target=terraform_data.n", env: { COMP_CWORD: "2" }, want: ["-target=terraform_data.new"] },
    ])("$line", async ({ line, env, want }) => {
      const { stdout, stderr } = await sandbox(files).run([], { env: { COMP_LINE: `x ${line}`, ...env } });
      expect([stdout.split("\n").slice(0, -1).sort(), stderr]).toEqual([want, ""]);
    });

    it("does not wait for a backend that hangs", async () => {
      const server = await startHttpStateServer();
      onTestFinished(() => server.close());
      const box = sandbox({
        "main.tf": `${files["main.tf"]}terraform {\nbackend "http" { address = "${server.url}" }\n}\n`,
      });
      await box.run(["init"]);
      server.before.set("GET", () => new Promise(() => {}));
      expect((await box.run([], { env: { COMP_LINE: "x plan -target=t" } })).stdout).toBe("terraform_data.new\n");
    });
  });

  it("of the name of a command", async () => {
    const { stdout } = await sandbox().run([], { env: { COMP_LINE: "x " } });
    expect(stdout.split("\n")).toEqual(expect.arrayContaining(commands.split(" ")));
  });

  it("is set up in each shell there is, once, and taken away", async () => {
    const box = sandbox({ ".bashrc": "a", ".zshrc": "", ".config/fish/config.fish": "" });
    const env = { HOME: box.directory };
    const fishFile = path.join(box.directory, ".config/fish/completions/landform.fish");
    expect(await box.run(["-install-autocomplete"], { env })).toEqual({ code: 0, stdout: "", stderr: "" });
    expect(box.read(".bashrc")).toBe(`a\ncomplete -C ${landform} landform\n`);
    expect(box.read(".zshrc")).toBe(
      `\nautoload -U +X bashcompinit && bashcompinit\ncomplete -o nospace -C ${landform} landform\n`,
    );
    expect(readFileSync(fishFile, "utf8")).toContain(`complete -f -c landform -a "(__complete_landform)"\n`);
    expect(await box.run(["-install-autocomplete"], { env })).toEqual({
      code: 1,
      stdout: "",
      stderr: `Error executing CLI: 3 errors occurred:\n\t* already installed in ${box.directory}/.bashrc\n\t* already installed in ${box.directory}/.zshrc\n\t* already installed at ${fishFile}\n\n\n`,
    });
    expect((await box.run(["-uninstall-autocomplete"], { env })).code).toBe(0);
    expect(box.read(".bashrc")).toBe("a\n");
    expect(box.read(".zshrc")).toBe("\nautoload -U +X bashcompinit && bashcompinit\n");
    expect((await box.run(["-uninstall-autocomplete"], { env })).stderr).toContain(
      `does not installed in ${box.directory}/.config/fish\n`,
    );
  });

  it.each([
    { argv: ["-install-autocomplete"], want: "Error executing CLI: Did not find any shells to install\n" },
    { argv: ["-uninstall-autocomplete"], want: "Error executing CLI: Did not find any shells to uninstall\n" },
    {
      argv: ["-install-autocomplete", "-uninstall-autocomplete"],
      want: "Give either -install-autocomplete or -uninstall-autocomplete, not both.\n",
    },
  ])("refuses $argv where it cannot be", async ({ argv, want }) => {
    const box = sandbox();
    expect(await box.run(argv, { env: { HOME: box.directory } })).toEqual({ code: 1, stdout: "", stderr: want });
  });
});

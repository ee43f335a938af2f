// @module-tag long
import { describe, expect, it } from "vitest";
import { inProcessSandbox } from "../../support/in-process-sandbox.js";

const data = (name: string, input: string, more = "") =>
  `resource "terraform_data" "${name}" {\n  input = ${input}\n  ${more}\n}\n`;

/** Applies each text as main.tf in turn. The state after the Nth is also the file N.json. */
async function applied(texts: readonly string[], files = {}, dialect?: "tofu") {
  const box = inProcessSandbox(files);
  const run = (line: string, options = {}) => box.run([...line.split(" "), "-no-color"], { dialect, ...options });
  for (const [index, text] of texts.entries()) {
    box.write({ "main.tf": text });
    expect(await run("apply -auto-approve")).toMatchObject({ code: 0 });
    box.write({ [`${index + 1}.json`]: box.read("terraform.tfstate") });
  }
  const json = async (line: string) => JSON.parse((await run(line.replace(/^state \w+/, "$& -json"))).stdout);
  return { box, run, json };
}

const sizes = [data("a", '"small"') + data("old", "1"), data("a", '"large"') + data("new", "2")];

describe("a local state", () => {
  it("shows the last change, and compares serials and files", async () => {
    const { box, run, json } = await applied(sizes);
    const { stdout } = await run("state diff");
    expect(stdout).toContain("  ~ terraform_data.a\n      ~ input = small -> large\n");
    expect(stdout).toContain("1 object added, 1 object changed, 1 object removed.");
    const [first, second] = ["1.json", "2.json"].map((file) => JSON.parse(box.read(file)).serial);
    const { changes } = await json("state diff");
    for (const names of [`${first} ${second}`, "1.json 2.json", "1.json", "terraform.tfstate.backup"])
      expect((await json(`state diff ${names}`)).changes).toEqual(changes);
    expect((await run("state diff 2.json")).stdout).toContain("No object or output changed.");
  });

  it("lists an edit with its author, and an apply without one", async () => {
    const { run, json } = await applied(sizes);
    await run("state rm terraform_data.new");
    const { entries, complete } = await json("state history");
    expect(entries.map(({ author, changes }) => [author?.command, changes.length])).toEqual([
      ["state rm", 1],
      [undefined, 3],
      [undefined, 2],
    ]);
    expect(complete).toBe(true);
    const whole = (await run("state history")).stdout;
    expect(whole).toContain("  The history starts here, with 2 objects and 0 outputs in the state\n");
    expect(whole).toContain('also counts as "changed" if a run has only refreshed its stored values');
    expect(await json("state history -limit=1")).toMatchObject({ searched: 1, complete: false });
    expect((await run("state history -limit=1")).stdout).toContain("To go further, add -limit=");
    const { stdout } = await run("state history terraform_data.a");
    expect(stdout).toContain("~ input = small -> large");
    expect(stdout).not.toContain("terraform_data.new");
    expect((await run("state history terraform_data.typo")).stdout).toContain("which is not in the state");
  });

  it("does not give an edit's author the apply that followed it", async () => {
    const { box, run, json } = await applied(sizes);
    await run("state rm terraform_data.new");
    for (const size of ['"x"', '"y"']) {
      box.write({ "main.tf": data("a", size) });
      await run("apply -auto-approve");
    }
    expect((await json("state history")).entries.map(({ author }) => author)).toEqual([null, null, null]);
  });

  it("reads encrypted versions and plain files, and lists a version whose key is gone", async () => {
    const encryption = (passphrase: string) => ({
      "encryption.tofu": `terraform {
        encryption {
          key_provider "pbkdf2" "a" {
            passphrase = "${passphrase}"
            iterations = 200000
          }
          method "aes_gcm" "a" { keys = key_provider.pbkdf2.a }
          state { method = method.aes_gcm.a }
        }
      }`,
    });
    const other = await applied(sizes.slice(1), encryption("another long passphrase"), "tofu");
    const { box, run, json } = await applied(sizes, encryption("the first long passphrase"), "tofu");
    expect(box.read("2.json")).not.toContain("large");
    box.write({ "pulled.json": (await box.run(["state", "pull"], { dialect: "tofu" })).stdout });
    for (const line of ["state diff", "state diff 1.json pulled.json"])
      expect((await run(line)).stdout).toContain("input = small -> large");
    const { serial, lineage } = JSON.parse(box.read("1.json"));
    const envelope = { ...JSON.parse(other.box.read("1.json")), serial, lineage };
    box.write({ "terraform.tfstate.backup": JSON.stringify(envelope) });
    expect((await json("state history")).entries).toMatchObject([
      { unreadable: null, changes: null },
      { serial, unreadable: expect.stringContaining("decrypt"), changes: null },
    ]);
    expect(await run("state diff")).toMatchObject({ code: 1, stderr: expect.stringContaining("Unreadable version") });
  });

  it("refuses what names nothing", async () => {
    const { run } = await applied(sizes.slice(1));
    for (const [line, want] of [
      ["state diff 999", "No such version"],
      ["state diff missing.json", "No such version"],
      ["state diff main.tf", "Unreadable version"],
      ["state diff .", "Failed to read the state file"],
      ["state history -limit=0", "-limit takes"],
      ["state history data.a.b", "Data sources have no history"],
      ["state history a", "Invalid address"],
    ])
      expect(await run(line), line).toMatchObject({ code: 1, stderr: expect.stringContaining(want) });
    expect((await inProcessSandbox({}).run(["state", "history"])).stderr).toContain("No state file was found!");
  });

  it("names the files of another workspace by paths that compare and restore the same version", async () => {
    const { box, run, json } = await applied(sizes);
    await run("workspace new dev");
    for (const size of ['"dev-1"', '"dev-2"']) {
      box.write({ "main.tf": data("a", size) });
      await run("apply -auto-approve");
    }
    const { id } = (await json("state history")).entries[1];
    expect((await run(`state diff ${id}`)).stdout).toContain("input = dev-1 -> dev-2");
    expect((await run(`state recover -restore=${id}`)).code).toBe(0);
    expect((await run("state pull")).stdout).toContain("dev-1");
  });

  it("says in plain sentences why a truncated version is unreadable", async () => {
    const { box, run } = await applied(sizes);
    box.write({ "terraform.tfstate.backup": box.read("1.json").slice(0, 200) });
    const { stdout } = await run("state history");
    expect(stdout).toMatch(/Unreadable: .*not valid JSON/);
    expect(stdout).not.toContain("\\n");
  });

  it("prints control characters as text", async () => {
    const { run } = await applied([data("a", '"x\\u001b[2J\\ny"')]);
    expect((await run("state diff")).stdout).toMatch(/input = x\\\w+\[2J\\ny\n/);
  });
});

describe("restoring a version", () => {
  const restore = "state recover -restore=terraform.tfstate.backup";

  it("asks nothing if it has every object", async () => {
    const { run } = await applied([data("a", "1") + data("b", "1"), data("a", "2")]);
    const stdout = expect.stringContaining("Changed terraform_data.a\nAdded terraform_data.b\n");
    expect(await run(restore)).toMatchObject({ code: 0, stdout });
  });

  it("asks nothing if it has an object under its former address", async () => {
    const moved = "moved {\n  from = terraform_data.a\n  to = terraform_data.b\n}\n";
    const { run } = await applied([data("a", "1"), data("b", "1") + moved]);
    const stdout = expect.stringContaining("Added terraform_data.a\nRemoved terraform_data.b\n");
    expect(await run(restore)).toMatchObject({ code: 0, stdout });
  });

  it("does not take another object with the same ID for one that has moved", async () => {
    const { box, run } = await applied([data("a", "1"), data("b", "2")]);
    for (const file of ["terraform.tfstate", "terraform.tfstate.backup"])
      box.write({ [file]: box.read(file).replace(/"id": "[^"]+"/, '"id": "none"') });
    expect(await run(restore)).toMatchObject({ code: 1, stderr: expect.stringContaining("- terraform_data.b") });
  });

  it.each([
    ["added", data("a", "1") + data("b", "1"), "terraform_data.b"],
    ["replaced", data("a", "1", "triggers_replace = 2"), "terraform_data.a"],
  ])("needs approval to forget an object that was %s since", async (_, later, address) => {
    const { box, run } = await applied([data("a", "1"), later]);
    expect(await run(restore, { input: "yes\n" })).toMatchObject({
      code: 1,
      stderr: expect.stringContaining(`- ${address}`),
    });
    expect((await run(`${restore} -dry-run`)).code).toBe(0);
    expect(box.read("terraform.tfstate")).toBe(box.read("2.json"));
    expect((await run(`${restore} -auto-approve`)).code).toBe(0);
    expect((await run("state diff 1.json")).stdout).toContain("No object or output changed.");
  });
});

describe("old secrets", () => {
  it("hides the key of a removed object that came from a copy, also in a dry run of a restore", async () => {
    const holder = data("db", 'sensitive("planted-1")');
    const { box, run } = await applied([
      holder,
      holder + data("user", "1", "for_each = toset([upper(terraform_data.db.output)])"),
      holder,
    ]);
    expect(box.read("2.json")).toContain("PLANTED-1");
    for (const line of [
      "state diff",
      "state history -json",
      "state recover -dry-run -restore=terraform.tfstate.backup",
    ]) {
      const { stdout } = await run(line, { env: { LANDFORM_READ_ONLY: "1" } });
      expect(stdout, line).toContain("terraform_data.user[(sensitive)]");
      expect(stdout, line).not.toMatch(/planted/i);
    }
  });

  it("hides what only today's code marks", async () => {
    const code = (value: string, isSensitive: boolean) =>
      `variable "key" {\n  default = "${value}"\n  sensitive = ${isSensitive}\n}\n` +
      data("a", `{ key = upper(var.key), size = "size-${value.at(-1)}" }`);
    const { box, run } = await applied([code("planted-1", false), code("planted-2", false)]);
    box.write({ "main.tf": code("planted-2", true) });
    const { stdout } = await run("state diff");
    expect(stdout).toContain("input.size = size-1 -> size-2");
    expect(stdout).not.toMatch(/planted/i);
  });

  it.each([
    { upstream: "has no secret", isSensitive: false, isRead: true, shows: true },
    { upstream: "has a secret", isSensitive: true, isRead: true, shows: false },
    { upstream: "is no longer read", isSensitive: false, isRead: false, shows: false },
  ])("an object that used a remote state which $upstream", async ({ isSensitive, isRead, shows }) => {
    const outputs = { key: { value: "planted-1", type: "string", sensitive: isSensitive } };
    const upstream = JSON.stringify({ version: 4, terraform_version: "1.11.4", serial: 1, lineage: "u", outputs });
    const read = 'data "terraform_remote_state" "u" {\n  backend = "local"\n  config = { path = "u.json" }\n}\n';
    const user = data("a", "upper(data.terraform_remote_state.u.outputs.key)");
    const { run } = await applied([read + user + data("b", "1"), (isRead ? read : "") + data("b", "2")], {
      "u.json": upstream,
    });
    for (const line of ["state diff", "state diff -json", "state history terraform_data.a"]) {
      const { stdout } = await run(line);
      expect([stdout.includes("terraform_data.a"), /planted/i.test(stdout)], line).toEqual([true, shows]);
    }
    expect((await run("state diff")).stdout).toContain("input = 1 -> 2");
  });
});

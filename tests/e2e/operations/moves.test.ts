// @module-tag long
import { readFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { sandbox } from "../../support/sandbox.js";

const data = (name, input = "") => `resource "terraform_data" "${name}" {\n  ${input}\n}\n`;
const secret = (text) => `triggers_replace = "db"\n  input = sensitive("hush-${text}")`;
const block = "moved {\n  from = terraform_data.a\n  to   = terraform_data.b\n}\n";

it("is suggested by a plan, names updates without their values, and appends in the file's encoding", async () => {
  const here = sandbox({ "main.tf": data("a", "input = 1") + data("s", secret("old")) });
  await here.run(["apply", "-auto-approve"]);
  here.write({ "main.tf": data("b", "input = 1") + data("t", secret("new")) });
  here.write({ "moved.tf": Buffer.from("\ufeff# Ours\r\n# too", "utf16le") });
  expect((await here.run(["plan"])).stdout).toContain('run "landform moves"');
  expect((await here.run(["plan", "-summary"])).stdout).toContain("landform moves");

  const { code, stdout } = await here.run(["moves", "-write"]);
  expect(code).toBe(0);
  expect(stdout).toContain(block);
  expect(stdout).toContain("#   terraform_data.s -> terraform_data.t: input\n");
  expect(stdout).not.toContain("hush");
  const written = readFileSync(path.join(here.directory, "moved.tf"), "utf16le");
  expect(written).toContain(`# too\n\n${block}`.replaceAll("\n", "\r\n"));
  const { stdout: plan } = await here.run(["plan", "-no-color"]);
  expect(plan).toContain("0 to add, 1 to change, 0 to destroy");
  expect(plan).not.toContain("landform moves");
});

it("hands a password over only to what holds it, and ends with what is still destroyed", async () => {
  const password = (name, length, more = "") =>
    `resource "random_password" "${name}" {\nlength = ${length}\n${more}\n}\n`;
  const source = (person, name, version) =>
    password("login", 20, `for_each = toset(["stays", "${person}"])`) +
    password(person, 21) +
    password(name, 22) +
    data("database", `input = random_password.${name}.result`) +
    data("server", `triggers_replace = ${version}`);
  const here = sandbox({ "main.tf": source("leaver", "old", 1) });
  await here.run(["init"]);
  await here.run(["apply", "-auto-approve"]);
  here.write({ "main.tf": source("joiner", "new", 2) });
  expect((await here.run(["moves"])).stdout).toMatchInlineSnapshot(`
    "moved {
      from = random_password.old
      to   = random_password.new
    }

    # To decide: these may be renames, but nothing proves that the old and the new address are the same object.
    # For each real rename, copy its block into your code. Then run this command again to find the moves of what depends on it.
    # moved {
    #   from = random_password.leaver
    #   to   = random_password.joiner
    # }
    # moved {
    #   from = random_password.login["leaver"]
    #   to   = random_password.login["joiner"]
    # }

    # These blocks keep 1 object. -write adds them to moved.tf.

    # The plan still destroys 3 objects:
    #   random_password.leaver
    #   random_password.login["leaver"]
    #   terraform_data.server (replaced)
    "
  `);
});

it("asks once about a renamed module that has a secret, in the root that -all names", async () => {
  const call = (name) => `module "${name}" { source = "./m" }\n`;
  const password = 'resource "random_password" "p" { length = 20 }\n';
  const inner = password + data("user", "triggers_replace = random_password.p.result") + data("plain");
  const here = sandbox({ "ca/main.tf": call("pki"), "ca/m/main.tf": inner });
  await here.run(["-chdir=ca", "init"]);
  await here.run(["-chdir=ca", "apply", "-auto-approve"]);
  here.write({ "ca/main.tf": call("certs") });
  await here.run(["-chdir=ca", "get"]);
  expect((await here.run(["plan", "-all", "-summary"])).stdout).toContain('"landform -root=ca moves"');
  const { stdout } = await here.run(["-root=ca", "moves"]);
  expect(stdout.match(/^.*(?:from|to +)\s= .*|No moves/gm)).toEqual([
    "#   from = module.pki",
    "#   to   = module.certs",
  ]);
  here.write({ "ca/moved.tf": "moved {\nfrom = module.pki\nto = module.certs\n}\n" });
  expect((await here.run(["-chdir=ca", "plan"])).stdout).toContain("0 to add, 0 to change, 0 to destroy");
});

it.each([
  { name: "an undecided pair", from: ["a"], to: ["b"], type: "random_password", want: 2 },
  { name: "ambiguous pairs", from: ["a", "b"], to: ["c", "d"], type: "random_pet", want: 2 },
  { name: "a proposed block", from: ["a"], to: ["b"], type: "random_pet", want: 0 },
])("exits with $want for $name if -detailed-exitcode is given", async ({ from, to, type, want }) => {
  const source = (names) => names.map((name) => `resource "${type}" "${name}" { length = 4 }\n`).join("");
  const here = sandbox({ "main.tf": source(from) });
  await here.run(["init"]);
  await here.run(["apply", "-auto-approve"]);
  here.write({ "main.tf": source(to) });
  const codes = [];
  for (const flags of [[], ["-all", "-detailed-exitcode"], ["-write", "-json", "-detailed-exitcode"]])
    codes.push((await here.run(["moves", ...flags])).code);
  expect(codes).toEqual([0, want, want]);
});

it("is not suggested for an object that would be replaced after its move", async () => {
  const source = (name, version) =>
    data("trigger", `input = ${version}`) + data(name, "lifecycle { replace_triggered_by = [terraform_data.trigger] }");
  const here = sandbox({ "main.tf": source("a", 1) });
  const isSuggested = async (version) => {
    here.write({ "main.tf": source("b", version) });
    const { stdout } = await here.run(["plan", "-no-color"]);
    expect(stdout).toContain("1 to destroy");
    return stdout.includes("landform moves");
  };
  await here.run(["apply", "-auto-approve"]);
  expect(await isSuggested(1)).toBe(true);
  expect(await isSuggested(2)).toBe(false);
  await here.run(["taint", "terraform_data.a"]);
  expect(await isSuggested(1)).toBe(false);
});

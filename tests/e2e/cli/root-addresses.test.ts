// @module-tag long
import { afterAll, beforeAll, expect, it } from "vitest";
import { inProcessSandbox } from "../../support/in-process-sandbox.js";

const thing = (input: string) => `resource "terraform_data" "a" {\n for_each = toset(["x:y"])\n input = ${input}\n}`;
const plain = (name: string) => `terraform {\n backend "local" {}\n}\n${thing(`"in ${name}"`)}`;
const address = 'terraform_data.a["x:y"]';
const box = inProcessSandbox(
  {
    ".git/HEAD": "",
    "landform.roots.hcl": 'root "app" {\n for_each = ["dev", "prod"]\n workspace = each.key\n}',
    "main.tf": plain("."),
    "app/main.tf": thing('"in app@${terraform.workspace}"'),
    "net/main.tf": plain("net"),
    "team/net/main.tf": plain("team/net"),
    "unit/terragrunt.hcl": 'terraform { source = "../modules/thing" }\ninputs = { name = "in unit" }',
    "modules/thing/main.tf": `variable "name" {}\n${thing("var.name")}`,
  },
  afterAll,
);
const run = (line: string) => box.run(line.split(" "), { env: { NO_COLOR: "1" } });
const succeed = async (line: string) => {
  const { code, stdout, stderr } = await run(line);
  expect(code, stderr).toBe(0);
  return stdout;
};
const fail = async (line: string) => {
  const { code, stderr } = await run(line);
  expect(code).toBe(1);
  return stderr;
};

beforeAll(async () => {
  for (const line of ["init -all", "apply -all -auto-approve"]) await succeed(line);
});

it("shows each object that state list -all prints", async () => {
  const roots = [".", "app@dev", "app@prod", "net", "team/net", "unit"];
  expect(await succeed("state list -all")).toBe(roots.map((root) => `${root}:${address}\n`).join(""));
  for (const root of roots) expect(await succeed(`state show ${root}:${address}`)).toContain(`"in ${root}"`);
});

it("takes the name that is printed in a subdirectory, although the top has it too", async () => {
  expect(await succeed("-chdir=team state list -all")).toBe(`net:${address}\n`);
  expect(await succeed(`-chdir=team state show net:${address}`)).toContain('"in team/net"');
});

it("lists and explains in the named root", async () => {
  expect(await succeed("state list app@dev:terraform_data.*")).toBe(`${address}\n`);
  for (const root of ["app@prod", "unit"])
    expect(await succeed(`why -replace ${address} ${root}:${address}`)).toContain("-replace");
});

it("takes no colon in a key or in an option's value for a root", async () => {
  expect(await succeed(`state show ${address}`)).toContain('"in ."');
  expect(await succeed("state list -id arn:aws:s3")).toBe("");
});

it("limits -all to the roots that the addresses name", async () => {
  const lines = (...roots: string[]) => roots.map((root) => `${root}:${address}\n`).join("");
  expect(await succeed(`state list -all app:${address} .:*`)).toBe(lines(".", "app@dev", "app@prod"));
  const why = await succeed(`why -all -json -replace=app:${address} -replace=net:${address} @dev:${address}`);
  expect(JSON.parse(why).explanations.map(({ root }) => root)).toEqual(["app@dev"]);
});

it.each([
  [`state show nett:${address}`, "Root not found"],
  [`state show app:${address}`, "app@dev, app@prod"],
  [`state list net:${address} unit:${address}`, "Add -all"],
  [`-root=net state show unit:${address}`, "Several roots"],
  [`state rm net:${address} unit:${address}`, 'both "net" and "unit" were named'],
  [`state rm net: unit:${address}`, 'both "net" and "unit" were named'],
  [`state mv net:${address} unit:terraform_data.b`, "write a moved block in landform.roots.hcl"],
  [`state mv ${address} net:terraform_data.b`, 'could be in the current directory or in "net"'],
  [`state rm un*:${address}`, '"un*" is a pattern'],
  [`state rm app:${address}`, "app@dev, app@prod"],
  ["state recover -restore 2026-03-02T09:15:00Z", "No such version"],
  ["state locks -freeze INC-1: net:", "This state cannot be frozen"],
  ["state diff 2026-03-02T09:15:00Z", "No such version"],
])("refuses %s", async (line, error) => {
  expect((await fail(line)).replace(/\s+/g, " ")).toContain(error);
});

it("gives a working command for -replace without -all", async () => {
  const [, advised = ""] = /landform (plan -all .*)/.exec(await fail(`plan -replace=app@dev:${address}`)) ?? [];
  expect(advised).toBe(`plan -all -root=app@dev -replace='app@dev:${address}'`);
  expect(await succeed(advised.replaceAll("'", ""))).toContain("1 to add, 0 to change, 1 to destroy");
});

it.each([
  ["state pull app@dev:", "in app@dev"],
  ["state list net:", address],
  ["state diff net:", "in net"],
  ["state history -since 2020-03-02T09:15:00Z net:terraform_data.a", "terraform_data.a"],
  ["state identities -json net:terraform_data.a", "{}"],
  ["state locks net:", "not locked"],
  ["state recover net:", "Nothing is pending"],
  ["state replace-provider -auto-approve net: localhost:8443/a/b localhost:8443/a/c", "No matching resources"],
  ["-dialect=tofu state remove -dry-run net:terraform_data.*", `Would remove ${address}`],
])("runs %s", async (line, output) => {
  expect(await succeed(line)).toContain(output);
});

it.each(["app@dev", "unit"])("edits only the state of %s, and can restore it", async (root) => {
  const before = await succeed("state list -all");
  box.write({ "saved.tfstate": await succeed(`state pull ${root}:`) });
  await succeed(`state mv ${root}:terraform_data.a ${root}:terraform_data.b`);
  expect(await succeed("state list -all")).toBe(before.replace(`${root}:terraform_data.a`, `${root}:terraform_data.b`));
  await succeed(`state rm ${root}:terraform_data.*`);
  expect(await succeed("state list -all")).toBe(before.replace(`${root}:${address}\n`, ""));
  await succeed(`state push -force ${root}: ${box.directory}/saved.tfstate`);
  expect(await succeed("state list -all")).toBe(before);
});

it("writes no state from the root's file if the working directory has one of that name", async () => {
  const before = await succeed("state pull net:");
  for (const line of [
    "state push -force net: terraform.tfstate",
    "state recover -auto-approve -restore terraform.tfstate net:",
    `state rm -state=terraform.tfstate net:${address}`,
  ])
    expect(await fail(line)).toContain("Ambiguous file");
  expect(await succeed("state pull net:")).toBe(before);
  await succeed(`state rm -dry-run -state=terraform.tfstate .:${address}`);
  await succeed(`-root=net state rm -dry-run -state=terraform.tfstate ${address}`);
});

it("names the roots first only before it initializes or changes them", async () => {
  const found = "Found 6 roots: ., app@dev, app@prod, net, team/net, unit\n";
  for (const line of ["init -all", "apply -all -auto-approve"]) expect(await succeed(line)).toContain(found);
  for (const line of ["plan -all -summary", "state list -all", "output -all"]) {
    const { stdout, stderr } = await run(line);
    expect(stdout + stderr).not.toContain("Found");
  }
});

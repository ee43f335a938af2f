// @module-tag long
// Moves, deletions and recoveries in the history, and one timeline over all roots.
import { describe, expect, it, onTestFinished } from "vitest";
import { buckets } from "../../oracles/history/buckets.mjs";
import { inProcessSandbox } from "../../support/in-process-sandbox.js";

const data = (name, input) => `resource "terraform_data" "${name}" { input = "${input}" }\n`;
const moved = (from, to) => `moved {\n  from = terraform_data.${from}\n  to = terraform_data.${to}\n}\n`;

function commandsIn(box, env = {}) {
  async function run(line, code = 0) {
    const result = await box.run([...line.split(" "), "-no-color"], { env });
    expect(result.code, `${line}\n${result.stdout}${result.stderr}`).toBe(code);
    return result;
  }
  async function apply(text, root = ".") {
    box.write({ [`${root}/main.tf`]: text });
    await run(`-chdir=${root} apply -auto-approve`);
  }
  const json = async (line, code = 0) => JSON.parse((await run(line.replace(/^state \w+/, "$& -json"), code)).stdout);
  return { run, apply, json };
}

async function onBucket(roots = ["."]) {
  const server = await buckets.oci();
  onTestFinished(server.close);
  const box = inProcessSandbox(
    Object.fromEntries(roots.map((root, index) => [`${root}/backend.tf`, server.block(`app${index}`)])),
  );
  const commands = commandsIn(box, server.env);
  for (const root of roots) await commands.run(`-chdir=${root} init`);
  return { server, box, ...commands };
}

const rowsOf = ({ changes }) =>
  changes.map(({ action, address, previous_address }) => [action, address, previous_address].join(" ").trim());

it("reads a rename as a move only if its run has deleted nothing, and follows it", async () => {
  const { run, apply, json } = await onBucket();
  await apply(data("db", "small") + data("other", "x"));
  await apply(data("main", "large") + data("other", "x") + moved("db", "main"));
  const { from, to, ...diff } = await json("state diff");
  expect(rowsOf(diff)).toEqual(["moved terraform_data.main terraform_data.db"]);
  expect(rowsOf(await json(`state diff ${from.serial} ${to.serial}`))).toEqual(rowsOf(diff));
  expect(rowsOf(await json(`state diff ${from.id}`))).toEqual(rowsOf(diff));
  await run("state mv terraform_data.main terraform_data.last");
  const { stdout } = await run("state history terraform_data.last");
  expect(stdout).toContain("~ terraform_data.last (moved from terraform_data.main)\n");
  expect(stdout).toContain("~ input = small -> large");
  expect(stdout).toContain("+ terraform_data.db\n");
  await apply(data("final", "large") + moved("last", "final"));
  expect(rowsOf(await json("state diff"))).toEqual([
    "added terraform_data.final",
    "removed terraform_data.last",
    "removed terraform_data.other",
  ]);
});

it("lists all roots by time, and names those without a history", async () => {
  const { box, run, apply, json } = await onBucket(["db", "web"]);
  for (const [root, input] of [
    ["db", "1"],
    ["web", "2"],
    ["db", "3"],
  ])
    await apply(data("a", input), root);
  const rootsOf = ({ entries }) => entries.filter(({ changes }) => changes.length > 0).map(({ root }) => root);
  const all = await json("state history -all -since=7d");
  expect(rootsOf(all)).toEqual(["db", "web", "db"]);
  expect(rootsOf(await json(`state history -all -since=${all.entries[1].time}`))).toEqual(["db", "web"]);
  expect((await json("state history -all -since=2999-01-01")).entries).toEqual([]);
  expect((await run("-chdir=db state history -since=2999-01-01")).stdout).toContain("has not changed since 2999-01-01");
  expect((await run("state history -all db:terraform_data.a")).stdout).toMatch(/^db: serial .*input = 1 -> 3/s);
  box.write({ "broken/main.tf": 'terraform {\n  backend "http" {}\n}\n' });
  const partial = await json("state history -all -since=7d", 1);
  expect([rootsOf(partial), partial.roots.filter(({ failed }) => failed).map(({ root }) => root)]).toEqual([
    rootsOf(all),
    ["broken"],
  ]);
});

describe("a local state", () => {
  it("shows a changed provider, and the deletion of the file", async () => {
    const box = inProcessSandbox({});
    const { run, apply, json } = commandsIn(box);
    await apply(data("a", "1"));
    await run("state replace-provider -auto-approve terraform.io/builtin/terraform example.com/fork/terraform");
    expect((await run("state diff")).stdout).toContain('terraform"] -> provider["example.com/fork/terraform"]');
    box.write({ "terraform.tfstate": "" });
    const [deletion] = (await json("state history")).entries;
    expect([deletion.deleted, deletion.author, rowsOf(deletion)]).toEqual([true, null, ["removed terraform_data.a"]]);
  });

  it.each(["yesterday", "-1h", "2026-02-30", "2026-03-02T09:15:00", "24"])("refuses -since=%s", async (since) => {
    expect((await commandsIn(inProcessSandbox({})).run(`state history -since=${since}`, 1)).stderr).toContain(
      "-since takes",
    );
  });

  it("refuses a component that is neither declared nor in any version", async () => {
    const { run, apply } = commandsIn(inProcessSandbox({}));
    await apply(data("a", "1"));
    expect((await run("state history component.site", 1)).stderr).toContain("Unknown component");
  });
});

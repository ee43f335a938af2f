// @module-tag long
import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, it } from "vitest";
import { approvalIn, object, reads, repository, root } from "../testdata/repository.js";

const provisioner = (command) => `provisioner "local-exec" { command = "${command}" }`;
const output = 'output "id" { value = terraform_data.x.id }';
const id = "data.terraform_remote_state.a.outputs.id";

/** A repository in which one pull request has been planned and merged. The file `STATES/value` holds "shown". */
async function merged(files) {
  const repo = repository(root("a"));
  writeFileSync(path.join(repo.top, "value"), "shown");
  expect(await repo.plan(repo.open(files))).toMatchObject({ result: true });
  repo.merge(1);
  return repo;
}

/** A repository whose first commit has been applied. */
async function applied(files) {
  const repo = repository(files);
  await repo.seed();
  return repo;
}

const statusOf = (repo, name) =>
  repo.state.statuses.find(({ context }) => context === `landform/apply: ${name}`)?.description;

describe("the rounds of ci apply", () => {
  it("go on after the failure of another root", async () => {
    const repo = await merged({
      ...root("a", object("x", "1"), output),
      ...root("b", reads("a"), object("n", "2", `count = length(${id}) > 0 ? 1 : 0`)),
      ...root("c", object("y", "3", provisioner("exit 1"))),
    });
    expect((await repo.apply()).result).toBe(false);
    expect([repo.inputs("b"), statusOf(repo, "b"), statusOf(repo, "c")]).toEqual([{ n0: 2 }, undefined, "Failed"]);
  });

  it.each([
    { zone: "a", creations: 1 },
    { zone: "b", creations: 2 },
  ])("decide a replacement with the real output, which is $zone", async ({ zone, creations }) => {
    const site = (input) => root("a", object("x", input), 'output "id" { value = terraform_data.x.output[0] }');
    const server = object("y", "2", `triggers_replace = ${id}\n${provisioner("echo >> STATES/runs")}`);
    const repo = await applied({ ...site('["a", 1]'), ...root("b", reads("a"), server) });
    expect(await repo.plan(repo.open(site(`["${zone}", 2]`)))).toMatchObject({ result: true });
    repo.merge(1);
    expect(await repo.apply()).toMatchObject({ result: true });
    expect(readFileSync(path.join(repo.top, "runs"), "utf8")).toHaveLength(creations);
  });

  it("apply nothing if a root still reads a deleted output", async () => {
    const repo = await applied({
      ...root("a", object("x", "1"), 'output "id" { value = "old" }'),
      ...root("b", reads("a"), object("y", id)),
    });
    expect(await repo.plan(repo.open(root("a", object("x", "2"))))).toMatchObject({
      result: false,
      log: expect.stringContaining("Unsupported attribute"),
    });
    repo.merge(1);
    expect((await repo.apply()).result).toBe(false);
    expect([repo.inputs("a"), repo.inputs("b")]).toEqual([{ x: 1 }, { y: "old" }]);
  });

  it("fail a root that makes no progress", async () => {
    const repo = await merged({
      ...root("a", object("x", "1"), output),
      ...root("b", reads("a"), object("n", "2", `count = length(timestamp()) < length(${id}) ? 1 : 0`)),
    });
    expect(await repo.apply()).toMatchObject({ result: false, log: expect.stringContaining("make no progress") });
    expect([repo.inputs("a"), repo.inputs("b"), statusOf(repo, "b")]).toEqual([{ x: 1 }, {}, "Failed"]);
  });
});

describe("a unit's retry rule", () => {
  const rule = 'retry "r" {\nretryable_errors = ["Rate exceeded"]\nmax_attempts = 2\nsleep_interval_sec = 0\n}';
  /** The apply of `a` fails `times` times, and runs `command` before it does. `b` depends on `a`. */
  const units = (times, command = "true") => {
    const flaky = `echo >> STATES/runs; test $(wc -l < STATES/runs) -gt ${times} || { ${command}; echo Rate exceeded; exit 1; }`;
    return {
      ...root("a", object("x", 'file("STATES/value")', provisioner(flaky))),
      "a/terragrunt.hcl": `errors {\n${rule}\n}`,
      ...root("b", object("y", "2")),
      "b/terragrunt.hcl": 'dependencies { paths = ["../a"] }',
    };
  };
  const runs = (repo) => readFileSync(path.join(repo.top, "runs"), "utf8").length;

  it.each([
    { failures: 1, result: true, b: { y: 2 }, title: "## Applied" },
    { failures: 2, result: false, b: {}, title: "## The apply failed" },
  ])("gives two attempts to an apply that fails $failures times", async ({ failures, result, b, title }) => {
    const repo = await merged(units(failures));
    expect(await repo.apply()).toMatchObject({ result });
    expect([runs(repo), repo.inputs("b"), repo.result(1)]).toEqual([2, b, expect.stringContaining(title)]);
  });

  it("asks before it applies a new plan that differs from the review", async () => {
    const repo = await merged(units(1, "printf other > STATES/value"));
    expect((await repo.apply()).result).toBe(false);
    expect(repo.result(1)).toContain('`input` was shown as `"shown"`, and is now `"other"`');
    expect([runs(repo), repo.inputs("b"), statusOf(repo, "b")]).toEqual([1, {}, "Waits for a"]);
    expect((await repo.apply({ approvals: [approvalIn(repo.result(1))] })).result).toBe(true);
    expect([repo.inputs("a"), repo.inputs("b")]).toEqual([{ x: "other" }, { y: 2 }]);
  });
});

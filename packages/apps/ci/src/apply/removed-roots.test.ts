// @module-tag long
import { describe, expect, it } from "vitest";
import { approvalIn, object, repository, root } from "../testdata/repository.js";

const file = "landform.roots.hcl";
const removed = 'removed {\n  from    = "old"\n  destroy = true\n}\n';
const moved = 'moved {\n  from = "old"\n  to   = "new"\n}\n';
const deletion = { "old/main.tf": null };
const shallow = { isShallow: true };

/** A repository whose second commit has created one object in `old`. */
async function applied() {
  const repo = repository(root("kept"));
  repo.push("main", root("old", object("x", '"one"')));
  await repo.seed();
  return repo;
}

describe("a pull request", () => {
  it("that deletes a root lists what stays behind, and a later block destroys it", async () => {
    const repo = await applied();
    expect((await repo.plan(repo.open(deletion), shallow)).result).toBe(true);
    expect(repo.comment(1).body).toContain("no root manages its object: `terraform_data.x`");
    expect(repo.comment(1).body).toContain(`\`\`\`hcl\n${removed}\`\`\``);
    repo.merge(1);
    expect([(await repo.apply(shallow)).result, repo.inputs("old")]).toEqual([true, { x: "one" }]);

    expect((await repo.plan(repo.open({ [file]: removed }), shallow)).result).toBe(true);
    expect(repo.comment(2).body).toContain("1 to destroy");
    repo.merge(2, "squash");
    expect([(await repo.apply(shallow)).result, repo.inputs("old")]).toEqual([true, {}]);
    expect(await repo.plan(repo.open(root("kept", object("y", "1"))), shallow)).toMatchObject({
      result: true,
      log: expect.not.stringContaining("old"),
    });
  });

  it("that renames a root is told of the block, which then moves the state", async () => {
    const repo = await applied();
    const bare = repo.open({ ...deletion, ...root("new", object("x", '"one"')) });
    expect((await repo.plan(bare, shallow)).result).toBe(false);
    expect(repo.comment(1).body).toContain(`\`\`\`hcl\n${moved}\`\`\``);
    expect(repo.comment(1).body).not.toContain("removed {");
    const pull = repo.open({ ...deletion, ...root("new", object("x", '"one"')), [file]: moved });
    expect((await repo.plan(pull, shallow)).result).toBe(true);
    expect(repo.comment(pull).body).toContain("0 to add");
    repo.merge(pull);
    expect([(await repo.apply(shallow)).result, repo.inputs("old"), repo.inputs("new")]).toEqual([
      true,
      {},
      { x: "one" },
    ]);
  });
});

it("a destruction that no pull request has shown waits for an approval, also across later merges", async () => {
  const repo = await applied();
  repo.push("main", { ...deletion, [file]: removed });
  expect((await repo.apply()).result).toBe(false);
  await repo.plan(repo.open(root("kept", object("y", "1"))));
  repo.merge(1);
  const { result, log } = await repo.apply(shallow);
  expect([result, repo.status("main", "landform/apply: old"), repo.inputs("old")]).toEqual([
    false,
    "failure",
    { x: "one" },
  ]);
  const approvals = Array.from(log.matchAll(/-approve=\S+/g), ([each]) => approvalIn(each));
  expect([(await repo.apply({ approvals })).result, repo.inputs("old")]).toEqual([true, {}]);
});

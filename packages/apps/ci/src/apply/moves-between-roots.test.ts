// @module-tag long
import { describe, expect, it } from "vitest";
import { object, repository, root } from "../testdata/repository.js";

const block = { "landform.roots.hcl": 'moved {\n from = "a:terraform_data.x"\n to = "b:terraform_data.x"\n}\n' };

/** A repository in which the move of one object from a to b has been planned and merged. */
async function mergedMove(...more) {
  const repo = repository(root("a", object("x", "1", "count = 1")));
  await repo.seed();
  const pull = repo.open({ ...root("a"), ...root("b", object("x", "1", "count = 1"), ...more), ...block });
  expect(await repo.plan(pull)).toMatchObject({ result: true });
  repo.merge(pull);
  return repo;
}

describe("a move between roots", () => {
  it("is shown and applied, and its block does not hinder later changes", async () => {
    const repo = await mergedMove();
    expect(repo.comment(1).body).toContain("a:terraform_data.x[0]");
    expect((await repo.apply()).result).toBe(true);
    expect([repo.inputs("a"), repo.inputs("b")]).toEqual([{}, { x0: 1 }]);
    const pull = repo.open(root("b", object("x", "1", "count = 2")));
    expect(await repo.plan(pull)).toMatchObject({ result: true, log: expect.stringContaining("Planning 1 of 2") });
  });

  it("leaves the source as it is if the destination cannot be planned, or differs from what was shown", async () => {
    const repo = await mergedMove('variable "v" { default = "1" }', object("y", "tonumber(var.v)"));
    for (const [TF_VAR_v, problem] of [
      ["x", "cannot convert"],
      ["2", "was shown as"],
    ]) {
      expect(await repo.apply({ env: { TF_VAR_v } })).toEqual({ result: false, log: expect.stringContaining(problem) });
      expect([repo.inputs("a"), repo.inputs("b")], problem).toEqual([{ x0: 1 }, {}]);
    }
    expect((await repo.apply()).result).toBe(true);
    expect([repo.inputs("a"), repo.inputs("b")]).toEqual([{}, { x0: 1, y: 1 }]);
  });
});

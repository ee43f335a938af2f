// @module-tag long
import { expect, it, vi } from "vitest";
import { object, repository, root } from "../testdata/repository.js";

it("keeps the reviews and the applies of an earlier account, if the key has signed them", async () => {
  const env = { LANDFORM_REVIEW_KEY: "k".repeat(32) };
  const repo = repository({ ...root("a"), ...root("b") });
  await repo.plan(repo.open(root("a", object("x", "1"))), { env });
  repo.merge(1);
  await repo.apply({ env });
  await repo.plan(repo.open(root("b", object("y", "1"))), { env });
  repo.merge(2);
  repo.state.account = "next-bot";
  expect(await repo.apply({ env })).toEqual({ result: true, log: expect.stringContaining("Planning 1 of 2 roots: b") });
  expect(repo.inputs("b")).toEqual({ y: 1 });
});

it("does not read the pull requests from before the pipeline in a first apply", async () => {
  const repo = repository(root("a"));
  for (let index = 0; index < 8; index++) repo.merge(repo.open({ "notes.md": String(index) }));
  for (const name of ["x", "y"]) {
    const pull = repo.open(root(name, object(name, "1")));
    await repo.plan(pull);
    repo.merge(pull);
  }
  const comments = vi.spyOn(repo.forge, "comments");
  await repo.apply();
  expect([repo.inputs("x"), repo.inputs("y")]).toEqual([{ x: 1 }, { y: 1 }]);
  expect(Math.min(...comments.mock.calls.flat())).toBe(8);
});

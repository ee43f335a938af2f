import { writeFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { object, repository, root } from "../testdata/repository.js";

it("applies the root that is as it was reviewed, and holds back the one that differs", async () => {
  const repo = repository(root("a"));
  writeFileSync(path.join(repo.top, "value"), "shown");
  await repo.plan(repo.open({ ...root("a", object("x", 'file("STATES/value")')), ...root("b", object("y", "2")) }));
  repo.merge(1);
  writeFileSync(path.join(repo.top, "value"), "other");
  expect((await repo.apply()).result).toBe(false);
  expect([repo.inputs("a"), repo.inputs("b")]).toEqual([{}, { y: 2 }]);
});

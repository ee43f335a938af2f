import { expect, it } from "vitest";
import { object, repository, root } from "../testdata/repository.js";

it("reports drift in an issue, without its secrets, and applies nothing", async () => {
  const repo = repository(root("a", object("x", 'sensitive(join("", ["hunter", "2"]))')));
  expect((await repo.drift()).result).toBe("drifted");
  expect(repo.state.issues).toMatchObject([{ open: true, body: expect.stringContaining("terraform_data.x") }]);
  expect(repo.state.issues[0].body).not.toContain("hunter2");
  expect(repo.inputs("a")).toEqual({});
});

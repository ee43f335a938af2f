import path from "node:path";
import { open, openAll } from "landform";
import { describe, expect, it } from "vitest";
import { quietEnv, rootsDirectory } from "../testdata/roots-directory.js";
import { stateWithObject } from "../testdata/state-with-object.js";

const data = (name, more = "") => `resource "terraform_data" "${name}" {\n${more}\n}\n`;

/** The code of `terraform_data.x` has moved from app to db, and its object has not. */
const pending = {
  "app/main.tf": "terraform {}",
  "app/terraform.tfstate": stateWithObject("1"),
  "db/main.tf": data("x"),
  "landform.roots.hcl": 'moved {\n from = "app:terraform_data.x"\n to = "db:terraform_data.x"\n}\n',
};

const renamed = { "landform.roots.hcl": 'moved {\n from = "app"\n to = "db"\n}\n' };

const alone = (root) => async (directory) =>
  (await open({ directory: path.join(directory, root), env: quietEnv })).plan();
const all = (options) => async (directory) => (await openAll({ directory, env: quietEnv })).plan(options);

describe("while a move between roots is pending, a plan fails", () => {
  it.each([
    ["in the source, which would destroy the object", alone("app"), {}, "Move between roots is pending"],
    ["in the destination, which would create it", alone("db"), {}, "Move between roots is pending"],
    ["if only the destination is selected", all({ roots: ["db"] }), {}, "Move between roots is pending"],
    ["if the source's state cannot be read", alone("db"), { "app/terraform.tfstate": "damaged" }, "may be pending"],
    ["if the source still declares the object", all(), { "app/main.tf": data("x") }, "Moved object still exists"],
    ["if the destination would destroy it", all(), { "db/main.tf": data("x", "count = 0") }, "does not declare"],
    [
      "if the destination has an object there",
      all(),
      { "db/terraform.tfstate": stateWithObject("2") },
      "Destination of a move is taken",
    ],
    ["in a renamed root, which would create everything", alone("db"), renamed, "Move between roots is pending"],
    [
      "if a renamed root has other objects",
      all(),
      { ...renamed, "db/terraform.tfstate": stateWithObject("2") },
      "each has objects",
    ],
  ])("%s", async (_, plan, files, want) => {
    await expect(plan(rootsDirectory({ ...pending, ...files }).directory)).rejects.toThrow(want);
  });
});

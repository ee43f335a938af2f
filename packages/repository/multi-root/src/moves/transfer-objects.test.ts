import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { open, openAll } from "landform";
import { expect, it } from "vitest";
import { quietEnv, rootsDirectory } from "../testdata/roots-directory.js";

it("moves an object to another state, and stops a root that would destroy it first", async () => {
  const object = 'resource "terraform_data" "x" {}';
  const { directory, write } = rootsDirectory({ "app/main.tf": object });
  const options = { directory, env: quietEnv };
  const idsIn = (root) => {
    const file = path.join(directory, root, "terraform.tfstate");
    const resources = existsSync(file) ? JSON.parse(readFileSync(file, "utf8")).resources : [];
    return resources.map(({ instances }) => instances[0].attributes.id);
  };
  await (await openAll(options)).apply();
  const [id] = idsIn("app");
  write({
    "app/main.tf": "terraform {}",
    "db/main.tf": object,
    "landform.roots.hcl": 'moved {\n from = "app:terraform_data.x"\n to = "db:terraform_data.x"\n}\n',
  });
  await expect((await open({ ...options, directory: path.join(directory, "app") })).plan()).rejects.toThrow(/move/i);
  await (await openAll(options)).apply();
  expect([idsIn("app"), idsIn("db")]).toEqual([[], [id]]);
});

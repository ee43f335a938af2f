// @module-tag long
import { execFileSync } from "node:child_process";
import { symlinkSync } from "node:fs";
import path from "node:path";
import { openAll } from "landform";
import { expect, it } from "vitest";
import { quietEnv, rootsDirectory } from "../testdata/roots-directory.js";

const resource = 'resource "terraform_data" "db" {}\n';
const backend = (value) => `terraform {\n backend "local" { path = ${value} }\n}\n`;
const unit = (value) => `remote_state {
  backend  = "local"
  generate = { path = "backend.tf", if_exists = "overwrite" }
  config   = { path = ${value} }
}`;

/** In each case, `NAME` changes from "old" to "new". */
const cases = {
  "a literal": { "app/backend.tf": backend('"STATES/NAME"') },
  "a local value": { "app/backend.tf": backend("local.state"), "app/locals.tf": 'locals { state = "STATES/NAME" }' },
  "a variable file": {
    "app/backend.tf": `variable "state" {}\n${backend("var.state")}`,
    "app/terraform.tfvars": 'state = "STATES/NAME"',
  },
  "a linked file": { "shared/backend.txt": backend('"STATES/NAME"') },
  "an argument of a shared function": {
    "lib/stack.ts": `import { terraform } from "landform/config";
      export const stack = (name) => terraform({ backend: { local: { path: "STATES/" + name } } });`,
    "app/stack.tf.ts": 'import { stack } from "../lib/stack.js";\nstack("NAME");',
  },
  "a file that a unit reads": { "app/terragrunt.hcl": unit('file("../state.txt")'), "state.txt": "STATES/NAME" },
};

it.each(Object.keys(cases))("reports the state that is left behind by a change of %s", async (name) => {
  const { directory: top, write } = rootsDirectory({ "repo/.gitignore": ".terraform*\n.terragrunt-*\n" });
  const directory = path.join(top, "repo");
  const env = { ...quietEnv, GIT_CONFIG_NOSYSTEM: "1", GIT_CONFIG_GLOBAL: "/dev/null" };
  const git = (...args) =>
    execFileSync("git", ["-c", "user.name=t", "-c", "user.email=t@example.test", ...args], { cwd: directory });
  const commit = (state, edit) => {
    for (const [file, text] of Object.entries({ ...cases[name], "app/main.tf": `${resource}# ${edit}\n` }))
      write({ [`repo/${file}`]: text.replace("STATES", top).replace("NAME", state) });
    git("add", "-A");
    git("commit", "-qm", "change");
  };
  git("init", "-q");
  commit("old", 0);
  if (name === "a linked file") symlinkSync("../shared/backend.txt", path.join(directory, "app/backend.tf"));
  commit("old", 1);
  await (await openAll({ directory, env })).apply();
  // Later commits of the same root must not hide the change.
  for (const edit of [1, 2, 3, 4, 5]) commit("new", edit);
  git("clean", "-qfdx");
  await expect((await openAll({ directory, env })).plan()).rejects.toThrow("Objects would be created twice");
});

import { execFileSync } from "node:child_process";
import { rmSync } from "node:fs";
import path from "node:path";
import { openAll } from "landform";
import { expect, it } from "vitest";
import { quietEnv, rootsDirectory } from "../testdata/roots-directory.js";
import { stateWithObject } from "../testdata/state-with-object.js";

const env = { ...quietEnv, GIT_CONFIG_NOSYSTEM: "1", GIT_CONFIG_GLOBAL: "/dev/null" };
const removed = (from, destroy) => `removed {\n from = "${from}"\n destroy = ${destroy}\n}\n`;

it("a removed root is destroyed only if its block says so, and no other root has or reads its state", async () => {
  const { directory: top, write } = rootsDirectory({});
  const directory = path.join(top, "repo");
  const stateOf = (key) => `path = ${JSON.stringify(path.join(top, `${key}.json`))}`;
  const root = (key) => `terraform {\n backend "local" { ${stateOf(key)} }\n}\nresource "terraform_data" "x" {}\n`;
  write({ "repo/gone/main.tf": root("gone"), "repo/kept/main.tf": root("kept"), "repo/renamed/main.tf": root("heir") });
  for (const args of ["init -q", "add -A", "-c user.name=a -c user.email=a@example.test commit -qm start"])
    execFileSync("git", args.split(" "), { cwd: directory, env: { ...process.env, ...env } });
  write(Object.fromEntries(["gone", "kept", "heir"].map((key) => [`${key}.json`, stateWithObject(key)])));
  for (const name of ["gone", "kept", "renamed"]) rmSync(path.join(directory, name), { recursive: true });
  write({
    "repo/heir/main.tf": root("heir"),
    "repo/landform.roots.hcl": removed("gone", true) + removed("kept", false) + removed("renamed", true),
  });
  const plan = async () => (await openAll({ directory, env })).plan();
  const { roots, warnings } = await plan();
  expect(warnings).toEqual([]);
  expect(roots.filter((each) => each.plan.summary.destroy > 0).map(({ name }) => name)).toEqual(["gone"]);

  const reader = `data "terraform_remote_state" "it" {\n backend = "local"\n config = { ${stateOf("gone")} }\n}\n`;
  write({ "repo/heir/reads.tf": reader });
  await expect(plan()).rejects.toThrow("Removed root is still read");
});

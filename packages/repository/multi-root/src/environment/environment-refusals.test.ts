import { existsSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { rootsDirectory } from "../testdata/roots-directory.js";
import { environmentRefusals } from "./environment-refusals.js";
import { openEnvironment } from "./open-environment.js";

const s3 = (...settings) => `terraform {\nbackend "s3" {\n${settings.join("\n")}\n}\n}\n`;
const root = (name, key, ...more) => ({ [`${name}/main.tf`]: s3('bucket = "b"', `key = "${key}"`, ...more) });
const withoutBucket = (name) => ({ [`${name}/main.tf`]: s3('key = "db"') });
const unit = (name, key, more = "") => ({
  [`${name}/main.tf`]: s3(),
  [`${name}/terragrunt.hcl`]: `remote_state {\nbackend = "s3"\nconfig = { bucket = "b", key = ${key} }\n}\n${more}`,
});
const rootsFile = (text) => ({ "landform.roots.hcl": text });
const shared = "Two roots share one state";

async function refusalsOf(name, files) {
  const { directory } = rootsDirectory({ ...rootsFile(""), ...files });
  const { value: environment } = await openEnvironment(name, directory, { PATH: process.env.PATH });
  return { directory, summaries: (await environmentRefusals(environment)).map(({ summary }) => summary) };
}

it.each([
  ["its state is its own", { ...root("a", "db"), ...root("b", "web") }, []],
  ["a root that is not selected has its state", { ...root("a", "db"), ...root("b", "db") }, [shared]],
  [
    "another root may have its state",
    { ...withoutBucket("a"), ...withoutBucket("b") },
    ["Two roots may share one state"],
  ],
  ["a block names a root that is gone", { ...root("a", "db"), ...rootsFile('root "old" {}') }, ["Root not found"]],
  [
    "it is declared as removed",
    { ...root("a", "db"), ...rootsFile('removed {\nfrom = "a"\ndestroy = true\n}') },
    ["Removed root still exists"],
  ],
  [
    "another root is declared as removed",
    { ...root("a", "db"), ...root("b", "web"), ...rootsFile('removed {\nfrom = "b"\ndestroy = true\n}') },
    [],
  ],
])("checks an environment if %s", async (_, files, want) => {
  expect((await refusalsOf("a", files)).summaries).toEqual(want);
});

it("refuses a stage on demand that has the state of another root", async () => {
  const stages = 'root "a" {\nfor_each = ["dev"]\non_demand = ["pr-*"]\nbackend_config = { key = each.key }\n}';
  const { summaries } = await refusalsOf("a@pr-1", { ...rootsFile(stages), ...root("a", "db"), ...root("b", "pr-1") });
  expect(summaries).toEqual([shared]);
});

it("refuses a unit whose program names the state of another root", async () => {
  const { summaries } = await refusalsOf("a", { ...unit("a", 'run_cmd("echo", "db")'), ...root("b", "db") });
  expect(summaries).toEqual([shared]);
});

it("starts no program of a unit whose files name its state", async () => {
  const { directory, summaries } = await refusalsOf(
    "a",
    unit("a", '"db"', 'locals { mark = run_cmd("mkdir", "ran") }'),
  );
  expect([summaries, existsSync(path.join(directory, "a", "ran"))]).toEqual([[], false]);
});

import { cpSync } from "node:fs";
import path from "node:path";
import { open, openAll } from "landform";
import { describe, expect, it } from "vitest";
import { quietEnv as env, rootsDirectory } from "../testdata/roots-directory.js";

const resource = 'resource "terraform_data" "db" {}\n';
const unit = (state) => `remote_state {
  backend  = "local"
  generate = { path = "backend.tf", if_exists = "overwrite" }
  config   = { path = "${state}" }
}`;
const layouts = {
  "states outside the checkout": (stage, top) => ({
    "main.tf": `${resource}terraform {\n backend "local" { path = "${top}/${stage}.json" }\n}`,
  }),
  "states at the same relative path": () => ({ "main.tf": resource }),
  units: () => ({ "main.tf": resource, "terragrunt.hcl": unit("${get_terragrunt_dir()}/db.tfstate") }),
};

/** Both stages call their root "db". `saved` is the plan of production. */
async function setUp(layout, marker = "repo/.git/HEAD") {
  const { directory: top, write } = rootsDirectory({ [marker]: "" });
  for (const stage of ["dev", "prod"])
    for (const [name, text] of Object.entries(layouts[layout](stage, top)))
      write({ [`repo/${stage}/db/${name}`]: text });
  cpSync(path.join(top, "repo"), path.join(top, "other"), { recursive: true });
  const all = (where) => openAll({ directory: path.join(top, where), env });
  const saved = path.join(top, "saved.plan");
  await (await (await all("repo/prod")).plan()).save(saved);
  return { top, all, saved };
}

describe("a saved plan", () => {
  it.each(Object.keys(layouts))("applies to its own environment in any checkout, with %s", async (layout) => {
    const { all, saved } = await setUp(layout);
    await expect((await all("repo/dev")).apply(saved)).rejects.toThrow(
      "made for prod/db, but would be applied in dev/db",
    );
    expect((await (await all("other/prod")).apply(saved)).waiting).toEqual([]);
  });

  it("is placed by the roots file without Git", async () => {
    const { all, saved } = await setUp("states at the same relative path", "repo/landform.roots.hcl");
    await expect((await all("repo/dev")).apply(saved)).rejects.toThrow("made for prod/db");
  });

  it("is told by its state if it names no root", async () => {
    const { all, saved } = await setUp("states outside the checkout", "repo/README.md");
    await expect((await all("repo/dev")).apply(saved)).rejects.toThrow("made for another state than that of db");
    expect((await (await all("other/prod")).apply(saved)).waiting).toEqual([]);
  });

  it("of one root is refused by another", async () => {
    const { top, saved } = await setUp("states at the same relative path");
    const project = (root) => open({ directory: path.join(top, "repo"), root, env });
    await (await (await project("prod/db")).plan()).save(saved);
    await expect((await project("dev/db")).apply(saved)).rejects.toThrow("made for prod/db");
  });
});

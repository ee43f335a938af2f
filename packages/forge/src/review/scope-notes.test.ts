import { writeFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, it } from "vitest";
import { object, repository, root } from "./testdata/repository.js";

describe("what a comment says is left out", () => {
  const lookup = 'data "terraform_data" "found" {}';
  const unit = (text: string) => ({ "b/backend.tf": root("b")["b/main.tf"] ?? "", "b/terragrunt.hcl": text });
  const [named, unknown] = [
    "may look up a changed object** with a data source: `b`.",
    "may look up a changed object: `b`.",
  ];

  it.each([
    { place: "the root", files: () => root("b", lookup), want: named },
    { place: "no place", files: () => root("b", 'data "terraform_other" "found" {}') },
    { place: "a downloaded module", files: (from) => root("b", `module "m" { ${from("outer")} }`), want: named },
    { place: "no downloaded module", files: (from) => root("b", `module "m" { ${from("plain")} }`) },
    { place: "a lost module", files: (from) => root("b", `module "m" { ${from("absent")} }`), want: unknown },
    { place: "a unit's source", files: (from) => unit(`terraform { ${from("outer")} }`), want: named },
    {
      place: "a generated file",
      files: () =>
        unit(`generate "g" {\n path = "g.tf"\n if_exists = "overwrite"\n contents = ${JSON.stringify(lookup)}\n}`),
      want: named,
    },
  ])("names a root that may look up a changed object in $place", async ({ files, want }) => {
    const modules = repository({
      "plain/main.tf": "",
      "outer/main.tf": 'module "inner" { source = "../inner" }',
      "inner/main.tf": lookup,
    });
    const repo = repository({
      ...root("a"),
      ...files((name) => `source = "git::file://${modules.top}/origin//${name}"`),
    });
    expect((await repo.plan(repo.open(root("a", object("x", "1"))))).result).toBe(true);
    expect(/may look up.*?`b`\./.exec(repo.comment(1).body)?.[0]).toBe(want);
  });

  it("names the changed files that only the pipeline can read, also after the apply", async () => {
    const repo = repository({ ...root("a"), "versions/app.txt": "1", "vars/y.tfvars": "v = 2" });
    await repo.apply();
    const pull = repo.open({ "README.md": "", "versions/app.txt": "2", "vars/y.tfvars": null });
    const note = "**No root is known to read these changed files:** `vars/y.tfvars`, `versions/app.txt`, `README.md`.";
    const prepare = (clone) => writeFileSync(path.join(clone, "untracked.json"), "");
    expect((await repo.plan(pull, { prepare })).result).toBe(true);
    expect(repo.comment(pull).body).toContain(note);
    repo.merge(pull);
    await repo.apply();
    expect(repo.comment(pull).body).toContain("## Nothing to apply");
    expect(repo.comment(pull).body).toContain(note);
    await repo.plan(repo.open({ ...root("a", object("x", "1")), "versions/app.txt": "3" }));
    expect(repo.comment(2).body).not.toContain("No root is known");
  });
});

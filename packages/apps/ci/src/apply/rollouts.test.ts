// @module-tag long
import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { object, repository, root } from "../testdata/repository.js";

const logging = `provisioner "local-exec" { command = "echo up \${self.input} >> STATES/events" }
provisioner "local-exec" {
  when    = destroy
  command = "echo down \${self.input} >> STATES/events"
}`;
const fleet = (image: number) => ({
  ...root("a", object("node", "count.index", `count = 2\ntriggers_replace = ${image}\n${logging}`)),
  "a/landform.hcl": 'lifecycle "terraform_data.node" { rollout = 1 }',
});

it("the comment lists the waves, and the apply follows them", async () => {
  const repo = repository(fleet(1));
  const events = path.join(repo.top, "events");
  await repo.seed();
  writeFileSync(events, "");
  await repo.plan(repo.open(fleet(2)));
  expect(repo.comment(1).body).toContain("Wave 2: `terraform_data.node[1]`");
  repo.merge(1);
  expect(await repo.apply()).toMatchObject({ result: true });
  expect(readFileSync(events, "utf8")).toBe("down 0\nup 0\ndown 1\nup 1\n");
});

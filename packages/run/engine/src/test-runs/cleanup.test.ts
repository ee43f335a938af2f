import { loadTestFiles } from "@landform/config";
import { dialects } from "@landform/dialect";
import { expect, it } from "vitest";
import { contextFor, filesIn } from "../testing/engine-fixture.js";
import { TestCloud } from "../testing/test-provider.js";
import { test } from "./test.js";

const files = {
  "main.tf": `resource "test_object" "a" { name = "a" }
    resource "test_object" "b" {
      name       = "b"
      depends_on = [test_object.a]
    }`,
  "a.tftest.hcl": 'run "create" {}',
};

it.each([
  { after: "a run that passes", failing: "", status: "pass", left: [] },
  { after: "a run that fails halfway", failing: "create b", status: "error", left: [] },
  { after: "a deletion that fails", failing: "destroy a", status: "error", left: ["a"] },
])("a test destroys what it has created, and reports what is left, after $after", async ({ failing, status, left }) => {
  const dialect = dialects.terraform;
  const cloud = new TestCloud();
  cloud.failing.add(failing);
  const loaded = await loadTestFiles(".", { dialect, files: filesIn(files) });
  const reported = [];
  const result = await test(await contextFor(files, cloud, dialect), {
    files: loaded.value.files,
    modules: new Map(),
    givenTo: () => new Map(),
    onEvent: (event) => event.kind === "cleanupDone" && reported.push(...event.result.state.resources.values()),
  });
  expect(cloud.log).toContain("create a");
  expect([...cloud.objects.values()].map(({ name }) => name)).toEqual(left);
  expect(reported.map(({ resource }) => resource.name)).toEqual(left);
  expect(result.files.map((file) => file.status)).toEqual([status]);
});

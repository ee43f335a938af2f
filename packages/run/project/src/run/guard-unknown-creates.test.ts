import { parseAbsResourceInstance } from "@landform/addrs";
import { dialects } from "@landform/dialect";
import { expect, it } from "vitest";
import { placeOf } from "../../../../../tests/support/journal-notation.js";
import { filesInMemory, loadText } from "../../../../language/config/src/testing/load-text.js";
import { guardUnknownCreates } from "./guard-unknown-creates.js";

const source = 'resource "test_a" "new" {}\nmoved {\nfrom = test_a.old\nto = test_a.new\n}';
const { root } = (await loadText({ "main.tf": source })).value;

/** `create` is the kind and the address of an unknown create, and `change` the action and the address in the plan. */
function guard(create, change, { settings = "exact = false", ...plan } = {}) {
  const [[kind, unknown], [action, planned]] = [create.split(" "), change.split(" ")];
  const changes = [{ ...placeOf(planned), change: { action } }];
  const files = filesInMemory({ "landform.hcl": settings });
  const project = { root, dialect: dialects.tofu, directory: ".", env: {}, files };
  return guardUnknownCreates(
    { changes, ...plan },
    { unknownCreates: [{ kind, address: `test_a.${unknown}` }] },
    project,
  );
}

it.each([
  ["create a", "create a"],
  ["adoptable a", "create a"],
  ["create a", "create a[0]"],
  ["create a[0]", "create a"],
  ["create a[0]", "create a[0]"],
  ['create a["k"]', 'create a["k"]'],
  ["create old", "create new"],
  ["replace a", "create a"],
  ["replace a", "create-then-delete a"],
  ["replace a", "delete-then-create a", { skippedRefresh: true }],
])("after an interrupted %j, refuses %j", async (create, change, plan = {}) => {
  expect(await guard(create, change, plan)).toMatchObject([{ summary: "Objects may already exist" }]);
});

it.each([
  ["create a", "create b"],
  ["create a", "create a[1]"],
  ["create a[1]", "create a"],
  ["create a[1]", "create a[0]"],
  ["create [", "create a"],
  ["create a", "create-then-delete a"],
  ["replace a", "update a"],
  ["replace a", "delete-then-create a"],
  ["create a", "create a", { exact: true }],
  ["create a", "create a", { settings: "exact = true" }],
])("after an interrupted %j, allows %j", async (create, change, plan = {}) => {
  expect(await guard(create, change, plan)).toEqual([]);
});

it("advises an import at the new address, and a discard at the recorded one", async () => {
  const [{ detail }] = await guard("create old", "create new");
  expect(detail.split("\n").filter((line) => line.startsWith("  "))).toEqual([
    "  - test_a.old",
    "  tofu import 'test_a.new' ID",
    "  landform state recover -discard 'test_a.old'",
  ]);
});

it.each([
  ["create", "", false],
  ["replace", "", false],
  ["adoptable", "", true],
  ["create", 'provisioner "local-exec" { command = "true" }', true],
])("an interrupted %s of an object that cannot exist twice, with %j, is refused: %s", async (kind, body, isRefused) => {
  const { root: config } = (await loadText({ "main.tf": `resource "time_sleep" "a" {\n${body}\n}` })).value;
  const changes = [{ address: parseAbsResourceInstance("time_sleep.a"), change: { action: "create" } }];
  const project = { root: config, dialect: dialects.tofu, directory: ".", env: {}, files: filesInMemory({}) };
  const errors = await guardUnknownCreates(
    { changes },
    { unknownCreates: [{ kind, address: "time_sleep.a" }] },
    project,
  );
  expect(errors.map(({ detail }) => detail.includes("import"))).toEqual(isRefused ? [false] : []);
});

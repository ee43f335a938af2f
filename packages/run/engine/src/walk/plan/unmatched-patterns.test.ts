import { describe, expect, it } from "vitest";
import { data, object, planEdit } from "../../testing/edit-fixture.js";

const db = object("db", 'for_each = toset(["dev"])');
const rule = (pattern) => ({ "landform.hcl": `lifecycle "${pattern}" {\nignore_changes = [name]\n}\n` });

/** The options and rules that the plan reports as matching nothing. */
async function unmatchedIn(edit) {
  const { value, diagnostics } = await planEdit({ before: db, after: db, ...edit });
  expect(value?.errored).toBe(false);
  return diagnostics
    .filter(({ summary }) => summary.endsWith("matches nothing"))
    .map(({ severity, detail }) => `${severity}: ${detail.split(" ")[0]}`);
}

describe.each([
  { mode: "normal", refresh: true },
  { mode: "refresh-only", refresh: true },
  { mode: "destroy", refresh: true },
  { mode: "destroy", refresh: false },
])("a $mode plan with refresh $refresh", (request) => {
  it.each([
    ["a misspelt target", { targets: ["test_object.bd*"] }, "-target=test_object.bd*"],
    ["a misspelt exclusion", { excludes: ["test_object.bd*"] }, "-exclude=test_object.bd*"],
    ["a key that no instance has", { excludes: ['*["prod"]'] }, '-exclude=*["prod"]'],
    ["the one of two patterns that misses", { targets: ["test_object.d*", "module.*"] }, "-target=module.*"],
    ["a misspelt lifecycle rule", { modules: rule("test_object.bd*") }, "test_object.bd*"],
  ])("warns once of %s", async (_, edit, want) => {
    expect(await unmatchedIn({ ...request, ...edit })).toEqual([`warning: ${want}`]);
  });

  it.each([
    ["a key", { excludes: ['*["dev"]'] }],
    ["an object whose block is deleted", { after: "", targets: ["test_object.d*"] }],
    ["a block without an object", { after: db + object("new"), targets: ["test_object.n*"] }],
    ["a block without instances", { after: db + object("off", "count = 0"), excludes: ["test_object.o*"] }],
    ["a data source", { after: db + data("d"), targets: ["data.*"] }],
    ["a managed resource, in a rule", { modules: rule("test_object.d*") }],
  ])("accepts a pattern that matches %s", async (_, edit) => {
    expect(await unmatchedIn({ ...request, ...edit })).toEqual([]);
  });
});

it.each([
  ["a managed resource", { forceReplace: ["test_object.d*"] }, []],
  ["nothing", { forceReplace: ["test_object.bd*"] }, ["warning: -replace=test_object.bd*"]],
  ["only a data source", { after: db + data("d"), forceReplace: ["data.*"] }, ["warning: -replace=data.*"]],
])("checks a pattern of -replace that matches %s", async (_, edit, want) => {
  expect(await unmatchedIn(edit)).toEqual(want);
});

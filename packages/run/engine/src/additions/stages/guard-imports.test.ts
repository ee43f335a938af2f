import { parsePattern } from "@landform/addrs";
import { ModuleValues } from "@landform/analysis";
import { languageOf } from "@landform/dialect";
import { functionTable } from "@landform/lang";
import { describe, expect, test } from "vitest";
import { loadFiles, tofu } from "../../testing/engine-fixture.js";
import { valueOfData } from "../../testing/value-of-data.js";
import { forgetImported, importCommandErrors, importErrors } from "./guard-imports.js";

const functions = functionTable({ dialect: languageOf(tofu), baseDirectory: "." });
const resources = 'resource "cloud_db" "a" {}\nresource "cloud_db" "b" {}\nresource "random_id" "a" {}\n';
const importing = (to = "cloud_db.a", rest = 'id = "reports"') => `import {\nto = ${to}\n${rest}\n}\n`;
const forEach = (code, id = "each.value") => importing("cloud_db.a[each.key]", `for_each = ${code}\nid = ${id}`);

/** The context of the stage pr-1, whose root module has `imports` after its resources. */
async function contextWith(imports, more = {}) {
  const source = resources + imports;
  const config = await loadFiles({ "main.tf": source });
  const surroundings = { dialect: tofu, workspace: "pr-1", rootDirectory: ".", functions };
  const stage = {
    name: "pr-1",
    label: ".@pr-*",
    workspace: "pr-1",
    workspacePrefixes: ["pr-"],
    values: new ModuleValues(config, surroundings, () => undefined),
    codeAt: ({ start, end }) => source.slice(start.byte, end.byte),
    ...more,
  };
  return { config, dialect: tofu, stage };
}

function addressOf(text, key) {
  const [type, name] = text.split(".");
  return { module: [], resource: { mode: "managed", type, name }, key };
}

function change(text, action, { before = { id: "reports" }, key, ...more } = {}) {
  const address = addressOf(text, key);
  const provider = { provider: { type: text.split("_")[0] } };
  return { address, previousAddress: address, provider, change: { action, before: valueOfData(before), ...more } };
}

const imported = (text = "cloud_db.a", key) => change(text, "no-op", { key, importing: { id: "reports" } });
const planOf = (changes, more) => ({ mode: "normal", changes, deferred: [], ...more });
const rule = (text, allowSharedDestroy = true) => ({ pattern: parsePattern(text), allowSharedDestroy });
const summaries = (diagnostics) => diagnostics.map(({ summary }) => summary);
const cannotImport = "A stage cannot import";
const wouldDelete = "Stage would delete an imported object";

describe("a stage's plan", () => {
  const allowed = { lifecycleRules: [rule("cloud_db.b"), rule("cloud_db.a")] };
  const notAllowed = { lifecycleRules: [rule("cloud_db.b"), rule("cloud_db.a", false)] };

  test.for([
    ["imports an object", planOf([imported()]), [cannotImport]],
    ["defers an import", planOf([], { deferred: [{ change: imported() }] }), [cannotImport]],
    ["imports without a block", planOf([imported("cloud_db.b")]), [cannotImport]],
    ["imports what exists only in a state", planOf([imported("random_id.a")]), []],
    ["imports by a rule", planOf([imported()], allowed), []],
    ["imports despite other rules", planOf([imported()], notAllowed), [cannotImport]],
    ["imports and replaces", planOf([change("cloud_db.a", "delete-then-create", { importing: {} })]), [cannotImport]],
    ["deletes an imported object", planOf([change("cloud_db.a", "delete")]), [wouldDelete]],
    ["replaces one", planOf([change("cloud_db.a", "delete-then-create")]), [wouldDelete]],
    ["replaces one, creating first", planOf([change("cloud_db.a", "create-then-delete")]), [wouldDelete]],
    ["replaces and forgets one", planOf([change("cloud_db.a", "create-then-forget")]), []],
    ["updates one", planOf([change("cloud_db.a", "update")]), []],
    ["deletes one by a rule", planOf([change("cloud_db.a", "delete")], allowed), []],
    ["deletes an imported random value", planOf([change("random_id.a", "delete")]), []],
    ["deletes its own object", planOf([change("cloud_db.a", "delete", { before: { id: "reports-pr-1" } })]), []],
    ["deletes an object of another block", planOf([change("cloud_db.b", "delete")]), []],
  ])("%s", async ([, plan, want]) => {
    const context = await contextWith(importing() + importing("random_id.a"));
    expect(summaries(importErrors(plan, context))).toEqual(want);
    expect(importErrors(plan, { ...context, stage: undefined })).toEqual([]);
  });

  test.for([
    ["one of several IDs", forEach('{ a = "other", b = "reports" }'), { id: "reports" }, true],
    ["a key", forEach('{ reports = "x" }', "each.key"), { id: "reports" }, true],
    ["a number", importing(undefined, "id = 7"), { id: "7" }, true],
    ["its name and namespace", importing(undefined, 'id = "shop/web"'), { id: "9f", name: "web" }, true],
    ["its ARN", importing(undefined, 'id = "arn:a:b"'), { arn: "arn:a:b" }, true],
    ["its Kubernetes name", importing(undefined, 'id = "shop/web"'), { metadata: [{ name: "web" }] }, true],
    ["its identity", importing(undefined, 'identity = { zone = null, name = "web" }'), { name: "web" }, true],
    ["nothing in this stage", forEach("{}", '"reports"'), { id: "reports" }, false],
    ["unknown elements", forEach("cloud_db.b.names", '"reports"'), { id: "reports" }, false],
    ["an unknown ID", importing(undefined, "id = cloud_db.b.id"), { id: "undefined" }, false],
  ])("deletes an object whose block imports %s", async ([, imports, before, isRefused]) => {
    const errors = importErrors(planOf([change("cloud_db.a", "delete", { before })]), await contextWith(imports));
    expect(summaries(errors)).toEqual(isRefused ? [wouldDelete] : []);
  });

  test("names the command that forgets the imported objects", async () => {
    const changes = [0, 1].map((key) => change("cloud_db.a", "delete", { key }));
    const [{ detail }] = importErrors(planOf(changes), await contextWith(importing()));
    expect(detail).toContain("created them: cloud_db.a[0], cloud_db.a[1].");
    expect(detail).toMatch(/-root=\S*@pr-1\S* state rm 'cloud_db.a\[0]' 'cloud_db.a\[1]'$/);
  });
});

describe("the error for an import", () => {
  const inStage = 'startswith(terraform.workspace, "pr-")';
  const errorsFor = async (imports, more) => importErrors(planOf([imported()]), await contextWith(imports, more));
  const once = (condition) => `toset(${condition} ? [] : ["once"])`;

  test.for([
    [importing(), {}, once(inStage)],
    ["", {}, once(inStage)],
    [forEach('["a"]'), {}, `[for value in ["a"] : value if !${inStage}]`],
    [forEach('tolist(["a"])'), {}, `[for value in tolist(["a"]) : value if !${inStage}]`],
    [
      forEach("{}"),
      { codeAt: () => undefined },
      `{ for key, value in PRESENT_FOR_EACH : key => value if !${inStage} }`,
    ],
    [importing(), { workspacePrefixes: ["pr-", "x"] }, once(`(${inStage} || startswith(terraform.workspace, "x"))`)],
    [importing(), { workspacePrefixes: [] }, once("var.is_stage")],
  ])("shows a for_each that leaves the block out (%#)", async ([imports, stage, want]) => {
    const [{ detail }] = await errorsFor(imports, stage);
    expect(detail).toContain(`\n  for_each = ${want}\n`);
    expect(detail.includes('variable "is_stage"')).toBe(want.includes("is_stage"));
  });

  test.for([
    ["the block that imports", importing("cloud_db.b") + forEach("{}") + forEach('["a"]'), [13]],
    [
      "all blocks of the target if their IDs are unknown",
      importing("cloud_db.b") + forEach("{}") + forEach("[]"),
      [8, 13],
    ],
  ])("points at %s", async ([, imports, lines]) => {
    expect((await errorsFor(imports)).map(({ subject }) => subject.start.line)).toEqual(lines);
  });

  test.for([
    [[0], "an object"],
    [[0, 1], "2 objects"],
  ])("counts the objects %j", async ([keys, want]) => {
    const errors = importErrors(planOf(keys.map((key) => imported("cloud_db.a", key))), await contextWith(""));
    expect(errors).toMatchObject([{ detail: expect.stringContaining(`would import ${want} to cloud_db.a.`) }]);
  });

  test.for([
    [["pr-"], 'terraform.workspace == "pr-1"'],
    [[], "true"],
  ])("shows a rule for the stage's own object (%j)", async ([workspacePrefixes, want]) => {
    const [{ detail }] = await errorsFor("", { workspacePrefixes });
    expect(detail).toContain(`lifecycle "cloud_db.a" { allow_shared_destroy = ${want} }`);
  });
});

test.for([
  ["an object", addressOf("cloud_db.a"), [cannotImport]],
  ["an object without a block", addressOf("random_id.b"), [cannotImport]],
  ["an object without a module", { ...addressOf("random_id.a"), module: [{ name: "m" }] }, [cannotImport]],
  ["an object that a rule allows", addressOf("cloud_db.b"), []],
  ["a random value", addressOf("random_id.a"), []],
])("the import command in a stage, for %s", async ([, address, want]) => {
  const context = await contextWith("");
  expect(summaries(importCommandErrors(address, [rule("cloud_db.b")], context))).toEqual(want);
  expect(importCommandErrors(address, [], { ...context, stage: undefined })).toEqual([]);
});

test.for([
  ["destroy", true, ["forget", "delete"], ["Imported objects are not destroyed"]],
  ["destroy", false, ["delete", "delete"], []],
  ["normal", true, ["delete", "delete"], []],
])("what a %s plan forgets (in a stage: %s)", async ([mode, isStage, actions, want]) => {
  const plan = planOf([change("cloud_db.a", "delete"), change("cloud_db.b", "delete")], { mode });
  const context = await contextWith(importing());
  const warnings = forgetImported(plan, isStage ? context : { ...context, stage: undefined });
  expect(summaries(warnings)).toEqual(want);
  expect(warnings.every(({ detail }) => detail.endsWith(": cloud_db.a."))).toBe(true);
  expect(plan.changes.map((each) => each.change.action)).toEqual(actions);
});

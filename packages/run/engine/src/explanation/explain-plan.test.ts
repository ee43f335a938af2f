import { formatAbsResourceInstance } from "@landform/addrs";
import { formatPath } from "@landform/cty";
import type { Cause, Origin, Plan, ResourceInstanceChange, Written } from "@landform/plan";
import { describe, expect, it } from "vitest";
import type { PlanRequest } from "../operation.js";
import { plan } from "../operations/plan.js";
import { loadSchemas } from "../providers/load-schemas.js";
import { withProviders } from "../providers/with-providers.js";
import { applied, contextFor, type Files, planRequest, tofu } from "../testing/engine-fixture.js";
import { TestCloud } from "../testing/test-provider.js";
import { createExplainer, type Explainer } from "./explain-plan.js";

const object = (name: string, more = "", first = `name = "${name}"`) =>
  `resource "test_object" "${name}" {\n  ${first}\n  ${more}\n}\n`;

const module = `module "m" {
  source = "./m"
  in = test_object.a.id
}
`;
const child = {
  "m/main.tf": `variable "in" {}
resource "test_object" "c" {
  name = "c"
  value = var.in
}
output "out" { value = test_object.c.result }
`,
};

const caller = (body: string, more = "") => ({
  "main.tf": `module "m" {\nsource = "./m"\n${body}\n}\n${more}`,
  ...child,
});
const moved = (from: string, to: string) => `moved {\nfrom = test_object.${from}\nto = test_object.${to}\n}\n`;
const edited = (source: (version: number) => string | Files) => ({ before: source(1), after: source(2) });

describe("why something is planned", () => {
  it.each([
    { name: "a new object", after: object("a"), want: "test_object.a: new 1" },
    {
      name: "a new instance",
      before: object("a", "count = 1"),
      after: object("a", "count = 2"),
      want: "test_object.a[1]: new 1 3",
    },
    {
      name: "an argument",
      before: object("a", `value = "x"`),
      after: object("a", `value = "y"`),
      want: "test_object.a: value 3; computed result",
    },
    {
      name: "a referenced value that becomes sensitive",
      before: object("a", 'fixed = "x"') + object("b"),
      after: object("a", 'fixed = sensitive("x")') + object("b", "value = test_object.a.fixed"),
      want: "test_object.a: sensitivity\ntest_object.b: value(sensitive) 7 (test_object.a.fixed = test_object.a); computed result",
    },
    {
      name: "an argument that is not there any more",
      before: object("a", `value = "x"`),
      after: object("a"),
      want: "test_object.a: value; computed result",
    },
    {
      name: "an argument that falls back to its default",
      before: 'resource "test_disk" "a" { size = 5 }',
      after: 'resource "test_disk" "a" {}',
      want: "test_disk.a: size",
    },
    {
      name: "an argument that falls back to its default while another changes",
      before: 'resource "test_disk" "a" { size = 5 }',
      after: 'resource "test_disk" "a" { name = "a" }',
      want: "test_disk.a: name 1; size",
    },
    {
      name: "a map that falls back to its default",
      before: 'resource "test_disk" "a" { labels = { tier = "high" } }',
      after: 'resource "test_disk" "a" {}',
      want: 'test_disk.a: labels["tier"]',
    },
    {
      name: "a variable",
      before: `${object("a", "value = local.l")}locals {\n  l = var.v\n}\nvariable "v" {\n  default = 1\n}\n`,
      after: `${object("a", "value = local.l")}locals {\n  l = var.v\n}\nvariable "v" {\n  default = 2\n}\n`,
      want: "test_object.a: value 3 (local.l 6 (var.v 8)); computed result",
    },
    {
      name: "a part of an argument, and a part of a local value",
      before: `${object("a", "value = { x = local.l.p, y = var.v }")}locals {\n  l = { p = var.w, q = var.v }\n}\nvariable "v" {\n  default = 1\n}\nvariable "w" {\n  default = 1\n}\n`,
      after: `${object("a", "value = { x = local.l.p, y = var.v }")}locals {\n  l = { p = var.w, q = var.v }\n}\nvariable "v" {\n  default = 1\n}\nvariable "w" {\n  default = 2\n}\n`,
      want: "test_object.a: value.x 3 (local.l.p 6 (var.w 11)); computed result",
    },
    {
      name: "a key, which stays the same",
      before: object("a", `for_each = toset(["k"])`, `name = "\${each.key}1"`),
      after: object("a", `for_each = toset(["k"])`, `name = "\${each.key}2"`),
      want: `test_object.a["k"]: name 2`,
    },
    {
      name: "what was read",
      before: `${object("a", "value = data.test_data.d.result")}data "test_data" "d" {\n  name = "x"\n}\n`,
      after: `${object("a", "value = data.test_data.d.result")}data "test_data" "d" {\n  name = "y"\n}\n`,
      want: "test_object.a: value 3 (data.test_data.d.result 5 (data.test_data.d.result 6)); computed result",
    },
    {
      name: "what can't be changed in place, and what follows",
      before: object("a", `fixed = "x"`) + object("b", "value = test_object.a.id"),
      after: object("a", `fixed = "y"`) + object("b", "value = test_object.a.id"),
      want: "test_object.a: fixed! 3\ntest_object.b: value? 7 (test_object.a.id = test_object.a); computed result",
    },
    {
      name: "through a module",
      before: { "main.tf": `${object("a", `fixed = "x"`)}${module}${object("b", "value = module.m.out")}`, ...child },
      after: { "main.tf": `${object("a", `fixed = "y"`)}${module}${object("b", "value = module.m.out")}`, ...child },
      want: [
        "test_object.a: fixed! 3",
        "test_object.b: value? 11 (module.m.out m:6 (module.m.test_object.c.result = module.m.test_object.c)); computed result",
        "module.m.test_object.c: value? m:4 (module.m.var.in 7 (test_object.a.id = test_object.a)); computed result",
      ].join("\n"),
    },
    {
      name: "a trigger",
      before: object("a", `value = "x"`) + object("b", "lifecycle { replace_triggered_by = [test_object.a.value] }"),
      after: object("a", `value = "y"`) + object("b", "lifecycle { replace_triggered_by = [test_object.a.value] }"),
      want: "test_object.a: value 3; computed result\ntest_object.b: triggered 7 (test_object.a.value = test_object.a)",
    },
    {
      name: "-replace",
      before: object("a"),
      after: object("a"),
      options: { forceReplace: ["test_object.a"] },
      want: "test_object.a: requested",
    },
    {
      name: "a block that is gone",
      before: object("a"),
      after: "",
      want: "test_object.a: delete_because_no_resource_config",
    },
    {
      name: "a removed block",
      before: object("a"),
      after: "removed {\n  from = test_object.a\n  lifecycle { destroy = true }\n}\n",
      want: "test_object.a: delete_because_no_resource_config 1",
    },
    {
      name: "a key that is gone",
      before: object("a", `for_each = toset(["k", "l"])`),
      after: object("a", `for_each = toset(["k"])`),
      want: `test_object.a["l"]: delete_because_each_key 3`,
    },
    {
      name: "a move",
      before: object("a"),
      after: `${object("b", "", `name = "a"`)}moved {\n  from = test_object.a\n  to = test_object.b\n}\n`,
      want: "test_object.b: moved from test_object.a 5",
    },
    {
      name: "a move without a statement",
      before: object("a"),
      after: object("a", "count = 1"),
      want: "test_object.a[0]: moved from test_object.a",
    },
    {
      name: "destroy",
      before: object("a"),
      after: object("a"),
      options: { mode: "destroy" },
      want: "test_object.a: destroyAll",
    },
    {
      name: "an output",
      before: `${object("a", `fixed = "x"`)}output "o" {\n  value = test_object.a.id\n}\noutput "gone" {\n  value = 1\n}\n`,
      after: `${object("a", `fixed = "y"`)}output "o" {\n  value = test_object.a.id\n}\n`,
      want: "test_object.a: fixed! 3\noutput.gone:\noutput.o: 6 (test_object.a.id = test_object.a)",
    },
    {
      name: "the value of a key",
      before: object("a", "value = each.value", `for_each = { k = 1 }`),
      after: object("a", "value = each.value", `for_each = { k = 2 }`),
      want: 'test_object.a["k"]: value 3 (each.value 2); computed result',
    },
    {
      name: "the value of a key, which comes from a variable",
      before: `variable "v" {\n  default = 1\n}\n${object("a", "value = each.value", `for_each = { k = var.v, l = var.w }`)}variable "w" {\n  default = 1\n}\n`,
      after: `variable "v" {\n  default = 2\n}\n${object("a", "value = each.value", `for_each = { k = var.v, l = var.w }`)}variable "w" {\n  default = 1\n}\n`,
      want: 'test_object.a["k"]: value 6 (each.value 5 (var.v 1)); computed result',
    },
    {
      name: "a secret",
      before: object("a", `secret = "x"`),
      after: object("a", `secret = "y"`),
      want: "test_object.a: secret(sensitive) 3",
    },
    {
      name: "a constant in a local value",
      ...edited((n) => `${object("a", "value = local.l")}locals { l = ${n} }`),
      want: "test_object.a: value 3 (local.l 5); computed result",
    },
    {
      name: "a chain of moves",
      before: object("a"),
      after: object("c", "", `name = "a"`) + moved("b", "c") + moved("a", "b"),
      want: "test_object.c: moved from test_object.a 9; moved from test_object.b 5",
    },
    {
      name: "a module instance that comes or goes",
      ...edited((n) => caller(`for_each = toset(["k${n}"])\nin = 1`)),
      want: `module.m["k1"].test_object.c: delete_because_no_module 3\nmodule.m["k2"].test_object.c: new m:2 3`,
    },
    {
      name: "each.value of a module call, and an output of an unchanged instance",
      ...edited((n) =>
        caller(`for_each = { k = ${n}, l = 0 }\nin = each.value`, `output "o" { value = [${n}, module.m["l"].out] }`),
      ),
      want: `module.m["k"].test_object.c: value m:4 (module.m["k"].var.in 4 (each.value 3)); computed result\noutput.o: 6 (module.m["l"].out m:6)`,
    },
    {
      name: "depends_on of a module call",
      after: {
        ...caller("depends_on = [test_object.a]", object("a")),
        "m/main.tf": `data "test_data" "d" { name = "d" }`,
      },
      want: "test_object.a: new 5\nmodule.m.data.test_data.d: readLater (test_object.a 3 = test_object.a)",
    },
    {
      name: "a read that uses an unchanged attribute of a changing resource",
      ...edited((n) => `${object("a", `value = ${n}`)}data "test_data" "d" { name = test_object.a.name }`),
      want: "data.test_data.d: readLater (test_object.a 5 = test_object.a)\ntest_object.a: value 3; computed result",
    },
    {
      name: "a read whose count uses a changing resource",
      ...edited(
        (n) =>
          `${object("a", `value = ${n}`)}data "test_data" "d" {\nname = "d"\ncount = length(test_object.a.name)\n}`,
      ),
      want: "data.test_data.d[0]: readLater (test_object.a 7 = test_object.a)\ntest_object.a: value 3; computed result",
    },
    {
      name: "a read with a condition, and a change further upstream",
      ...edited(
        (n) => `${object("a", `value = ${n}`)}locals { l = test_object.a.name }
data "test_data" "d" {
name = "d"
lifecycle {
postcondition {
condition = self.name != local.l
error_message = "Equal."
}
}
}`,
      ),
      want: "data.test_data.d: readLater (local.l 10)\ntest_object.a: value 3; computed result",
    },
    {
      name: "the constant output of a module that is disabled",
      ...edited((n) => ({
        ...caller(`lifecycle { enabled = ${n} == 1 }`, `output "o" { value = module.m == null ? 0 : module.m.k }`),
        "m/main.tf": `output "k" { value = 1 }`,
      })),
      want: "output.o: 5 (module.m.k m:1, module.m 3)",
    },
    {
      name: "the constant output of a module instance that goes",
      ...edited((n) => ({
        ...caller(`count = ${2 - n}`, `output "o" { value = try(module.m[0].k, 0) }`),
        "m/main.tf": `output "k" { value = 1 }\n${object("a")}`,
      })),
      want: "module.m[0].test_object.a: delete_because_no_module 3\noutput.o: 5 (module.m[0].k m:1, module.m 3)",
    },
    {
      name: "a duplicate key",
      ...edited((n) => object("a", `value = {\nk = 0\nk = ${n}\n}`)),
      want: "test_object.a: value.k 5; computed result",
    },
    {
      name: "a change of type alone",
      before: object("a", "value = [1]"),
      after: object("a", "value = tolist([1])"),
      want: "test_object.a: value 3; computed result",
    },
    {
      name: "a trigger with a destroyed instance, which does not fire it",
      ...edited(
        (n) =>
          object("a", `count = ${3 - n}`, `name = ${n}`) +
          object("b", "lifecycle { replace_triggered_by = [test_object.a] }"),
      ),
      want: "test_object.a[0]: name 2\ntest_object.a[1]: delete_because_count_index 3\ntest_object.b: triggered 7 (test_object.a = test_object.a[0])",
    },
    {
      name: "a move out of a resource that moves too",
      before: object("a", "count = 1"),
      after: object("c", "", `name = "a"`) + moved("a", "b") + moved("a[0]", "c"),
      want: "test_object.c: moved from test_object.a[0] 9",
    },
    {
      name: "the default of an optional attribute",
      ...edited((n) => ({
        ...caller("in = {}"),
        "m/main.tf": `variable "in" { type = object({ k = optional(number, ${n}) }) }\n${object("a", "", "name = var.in.k")}`,
      })),
      want: "module.m.test_object.a: name m:3 (module.m.var.in.k 3, module.m.var.in.k m:1)",
    },
    {
      name: "each.value of two module instances",
      after: {
        ...caller(
          "for_each = {\nk = 1\nl = 2\n}\nin = each.value",
          `output "o" { value = module.m["k"].o + module.m["l"].o }`,
        ),
        "m/main.tf": `variable "in" {}\noutput "o" { value = var.in }`,
      },
      want: `output.o: 9 (module.m["k"].o m:2 (module.m["k"].var.in 7 (each.value 4)), module.m["l"].o m:2 (module.m["l"].var.in 7 (each.value 5)))`,
    },
  ] satisfies readonly Case[])("$name", async ({ before, after, options, want }: Case) => {
    expect(await explained(before, after, options)).toBe(want);
  });

  it.each([
    { value: "test_object.a[each.key].id", want: `["k"].id = test_object.a["k"]` },
    { value: "{ for k, a in test_object.a : k => a.result }[each.key]", want: `["k"].result = test_object.a["k"]` },
    { value: `lookup(merge(test_object.a, {}), "l").result`, want: `["l"].result = test_object.a["l"]` },
    { value: "element(values(test_object.a)[*].id, 2)", want: `["k"].id = test_object.a["k"]` },
    { value: `test_object.a[lower("K")].result`, want: `["k"].result = test_object.a["k"]` },
  ])("finds the instances behind $value", async ({ value, want }) => {
    const { before, after } = edited(
      (n) =>
        object("a", `for_each = { k = ${n}, l = 0 }\nfixed = each.value\nvalue = ${n}`) +
        object("b", `for_each = toset(["k"])\nvalue = ${value}`),
    );
    expect(await explained(before, after)).toContain(`test_object.b["k"]: value? 10 (test_object.a${want});`);
  });

  it.each([
    { value: "element(test_object.a[*].id, count.index)", want: "[0].id = test_object.a[0]" },
    { value: "element(test_object.a, 3).id", want: "[1].id = test_object.a[1]" },
    {
      value: "element(test_object.a, 2).id",
      oldCount: 3,
      want: "[*].id = test_object.a[0] = test_object.a[1] = test_object.a[2]",
    },
    { value: "test_object.a[count.index + 1].id", want: "[1].id = test_object.a[1]" },
    { value: "[for a in test_object.a : a.id][1]", want: "[1].id = test_object.a[1]" },
    { value: "[for i, a in test_object.a : a.id if i > 0][0]", want: "[1].id = test_object.a[1]" },
  ])("finds the indexes behind $value, in JSON syntax", async ({ value, oldCount = 2, want }) => {
    const { before, after } = edited((n) => ({
      "main.tf": object("a", `count = ${n === 1 ? oldCount : 2}\nfixed = ${n}`),
      "b.tf.json": JSON.stringify({ resource: { test_object: { b: { count: 1, value: `\${${value}}` } } } }),
    }));
    expect(await explained(before, after)).toContain(`test_object.b[0]: value? b.tf.json:1 (test_object.a${want});`);
  });

  it.each([
    { condition: `test_object.a["k"].name == "a"`, want: "var.yes 1" },
    { condition: "length(test_object.a) == 1", want: "var.yes 1" },
    { condition: `module.m["k"].given == "x"`, want: "var.yes 1" },
    { condition: `path.module == "."`, want: "var.yes 1" },
    { condition: `path.cwd != ""`, want: "var.yes 1, var.no 2" },
    { condition: `nonsensitive(var.secret) == "s"`, want: "var.yes 1, var.no 2" },
    { condition: `module.m["k"].hidden == "x"`, want: "var.yes 1, var.no 2" },
    { condition: "length(test_object.a) == 1", options: { targets: ["test_object.a"] }, want: "var.yes 1, var.no 2" },
  ])("follows $want after $condition", async ({ condition, options, want }) => {
    const files = {
      "main.tf": `variable "yes" { default = 1 }\nvariable "no" { default = 2 }
        variable "secret" {\ndefault = "s"\nsensitive = true\n}
        ${object("a", `for_each = toset([nonsensitive(sensitive("k"))])`)}
        module "m" {\nsource = "./m"\nfor_each = { k = "x" }\nin = each.value\n}
        output "o" {\nvalue = ${condition} ? var.yes : var.no\nsensitive = true\n}`,
      "m/main.tf": `variable "in" {}\noutput "given" { value = var.in }\noutput "hidden" {\nvalue = var.in\nsensitive = true\n}`,
    };
    const text = await explained(undefined, files, options);
    expect(text.match(/var\.(?:yes|no) \d/g)?.join(", ")).toBe(want);
  });

  it.each([
    { name: "a long chain of operators", value: `var.v${" + 1".repeat(10_000)}` },
    { name: "nested for expressions", value: `${"[for x in ".repeat(20)}[var.v]${" : x + x + x]".repeat(20)}` },
    {
      name: "nested functions that rearrange",
      value: `${"[for i, x in reverse(".repeat(20)}[var.v, 1, var.v]${") : i == 0 ? x : i == 1 ? 0 : x + 1]".repeat(20)}`,
    },
  ])("follows $name", async ({ value }) => {
    const source = `variable "v" { default = 1 }\noutput "o" { value = ${value} }`;
    expect(await explained(undefined, source)).toBe("output.o: 2 (var.v 1)");
  });

  it("cuts off a very long chain", async () => {
    const locals = Array.from({ length: 200 }, (_, index) => `l${index} = local.l${index + 1}\n`).join("");
    const source = `locals {\n${locals}l200 = 1\n}\noutput "o" { value = local.l0 }`;
    expect(await explained(undefined, source)).toContain("(local.l100)");
  });
});

interface Case {
  readonly name: string;
  readonly before?: string | Files;
  readonly after: string | Files;
  readonly options?: Partial<PlanRequest>;
  readonly want: string;
}

/** Apply `before`, plan `after`, and tell of each change why. */
async function explained(
  before: Case["before"],
  after: Case["after"],
  options?: Partial<PlanRequest>,
): Promise<string> {
  const cloud = new TestCloud();
  const prior = before === undefined ? {} : { priorState: (await applied(before, { cloud })).state };
  const context = await contextFor(typeof after === "string" ? { "main.tf": after } : after, cloud);
  const { value } = await plan(context, { ...planRequest, ...prior, ...options });
  if (value === undefined) return "no plan";
  return withProviders(context, async (providers) => {
    const schemas = await loadSchemas(context, value.priorState, providers, { add: () => undefined });
    return formatExplanations(value, createExplainer({ plan: value, config: context.config, schemas, dialect: tofu }));
  });
}

function formatExplanations({ changes, outputChanges }: Plan, explainer: Explainer): string {
  const objects = changes
    .map((change) => explainer.resource(change))
    .filter(({ causes }) => causes.length > 0)
    .map(({ change, causes }) => `${nameOf(change)}: ${causes.map(formatCause).join("; ")}`);
  const outputs = outputChanges
    .filter(({ action }) => action !== "no-op")
    .map((change) => `output.${change.name}:${formatWritten(explainer.output(change).written)}`);
  return [...objects, ...outputs].join("\n");
}

/** Places are line numbers, in `m/main.tf` as `m:4`. */
function formatCause(cause: Cause): string {
  switch (cause.kind) {
    case "new":
      return ["new", formatWritten(cause.declared), formatWritten(cause.repetition)].join("");
    case "moved":
      return `moved from ${cause.from}${cause.statement === undefined ? "" : ` ${cause.statement.start.line}`}`;
    case "triggered":
      return `triggered${formatWritten(cause.trigger)}`;
    case "attribute": {
      const notes = `${cause.forcesReplacement ? "!" : ""}${cause.isUnknown ? "?" : ""}${cause.isSensitive ? "(sensitive)" : ""}`;
      return `${formatPath(cause.path).slice(1)}${notes}${formatWritten(cause.written)}`;
    }
    case "computed":
      return `computed ${cause.paths.map((path) => formatPath(path).slice(1)).join(", ")}`;
    case "noPlace":
      return `${cause.reason}${formatWritten(cause.written)}`;
    case "readLater":
      return `readLater${formatOrigins(cause.waitsFor)}`;
    default:
      return cause.kind;
  }
}

function formatWritten(written: Written | undefined): string {
  return written === undefined ? "" : ` ${placeOf(written.range)}${formatOrigins(written.origins)}`;
}

function formatOrigins(origins: readonly Origin[]): string {
  if (origins.length === 0) return "";
  const texts = origins.map(({ name, range, changes, from }) =>
    [
      name,
      ...(range ? [` ${placeOf(range)}`] : []),
      ...changes.map((change) => ` = ${nameOf(change)}`),
      formatOrigins(from),
    ].join(""),
  );
  return ` (${texts.join(", ")})`;
}

const placeOf = ({ filename, start }: Written["range"]): string =>
  filename === "main.tf" ? String(start.line) : `${filename.split("/")[0]}:${start.line}`;
const nameOf = ({ address }: ResourceInstanceChange): string => formatAbsResourceInstance(address);

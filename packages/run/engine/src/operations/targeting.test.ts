import { dialects } from "@landform/dialect";
import { describe, expect, it } from "vitest";
import { action, trigger } from "../testing/action-fixture.js";
import { call, data, moved, object, outcomeOf, planEdit, problemsOf, storedAfter } from "../testing/edit-fixture.js";
import { terraform, tofu } from "../testing/engine-fixture.js";
import { apply } from "./apply.js";

const chain =
  object("a", "count = 2") +
  object("b", "name = test_object.a[0].name") +
  object("c", "name = test_object.b.name") +
  object("other");
const modules = { "m/main.tf": object("x") + object("y", "name = test_object.x.name") };
const created = (addresses: string) => addresses.replaceAll(/(?<=^|, )(?=.)/g, "+ ");

describe("what is planned and applied", () => {
  it.each([
    { targets: ["test_object.a"], want: "a[0], a[1]" },
    { targets: ["test_object.a[1]"], want: "a[1]" },
    { targets: ["test_object.b"], want: "a[0], a[1], b" },
    { targets: ["test_object.c", "test_object.other"], want: "a[0], a[1], b, c, other" },
    { targets: ["test_object.b", "test_object.a[0]"], want: "a[0], b" },
    { targets: ["test_object.none"], want: "" },
    { excludes: ["test_object.c"], want: "a[0], a[1], b, other" },
    { excludes: ["test_object.b"], want: "a[0], a[1], other" },
    { excludes: ["test_object.a"], want: "other" },
    { excludes: ["test_object.a[1]"], want: "a[0], other" },
    { excludes: ["test_object.c", "test_object.other"], want: "a[0], a[1], b" },
    { excludes: ["test_object.none"], want: "a[0], a[1], b, c, other" },
  ])("resources: targets $targets, excludes $excludes", async ({ want, ...options }) => {
    expect(await outcomeOf({ after: chain, ...options })).toBe(created(want));
    expect(await storedAfter({ after: chain, ...options })).toBe(want);
  });

  it.each([
    { targets: ["module.m"], want: "module.m[0].x, module.m[0].y, module.m[1].x, module.m[1].y" },
    { targets: ["module.m[1]"], want: "module.m[1].x, module.m[1].y" },
    { targets: ["module.m[1].test_object.x"], want: "module.m[1].x" },
    { excludes: ["module.m"], want: "x" },
    { excludes: ["module.m[1].test_object.y"], want: "x, module.m[0].x, module.m[0].y, module.m[1].x" },
    { excludes: ["test_object.x"], want: "module.m[0].x, module.m[0].y, module.m[1].x, module.m[1].y" },
  ])("modules: targets $targets, excludes $excludes", async ({ want, ...options }) => {
    expect(await outcomeOf({ after: object("x") + call("m", "count = 2"), modules, ...options })).toBe(created(want));
  });

  it.each([
    { targets: ["test_object.gone[0]"], want: "- gone[0]", stored: "data.d, fewer[0], fewer[1], gone[1]" },
    { targets: ["test_object.fewer[0]"], want: "= fewer[0]", stored: "data.d, fewer[0], fewer[1], gone[0], gone[1]" },
    { targets: ["data.test_data.d"], want: "", stored: "fewer[0], fewer[1], gone[0], gone[1]" },
    { excludes: ["test_object.gone"], want: "= fewer[0], - fewer[1]", stored: "fewer[0], gone[0], gone[1]" },
    {
      excludes: ["test_object.gone[1]", "test_object.fewer[1]", "data.test_data.d"],
      want: "= fewer[0], - gone[0]",
      stored: "data.d, fewer[0], fewer[1], gone[1]",
    },
  ])("what is no longer declared: targets $targets, excludes $excludes", async ({ want, stored, ...options }) => {
    const before = object("gone", "count = 2") + object("fewer", "count = 2") + data("d");
    const edit = { before, after: object("fewer", "count = 1"), ...options };
    expect(await outcomeOf(edit)).toBe(want);
    expect(await storedAfter(edit)).toBe(stored);
  });

  it.each([
    { targets: ["test_object.b"], want: "- b, - c" },
    { targets: ["test_object.a[1]"], want: "- a[1], - b, - c" },
    { excludes: ["test_object.b"], want: "- c, - other" },
    { excludes: ["test_object.a[1]"], want: "- a[0], - b, - c, - other" },
  ])("a destroy: targets $targets, excludes $excludes", async ({ want, ...options }) => {
    expect(await outcomeOf({ before: chain, after: chain, mode: "destroy", ...options })).toBe(want);
  });

  it.each([{ targets: ["test_object.b"] }, { excludes: ["test_object.a", "module.m"] }])(
    "evaluates no keys of what is left out: targets $targets, excludes $excludes",
    async (options) => {
      const unknownCount = object("a", "count = length(uuid())");
      const edit = { after: unknownCount + object("b") + call("m"), modules: { "m/main.tf": unknownCount } };
      expect(await outcomeOf({ ...edit, ...options })).toBe("+ b");
    },
  );

  it("plans what the triggers of a target need", async () => {
    const notifies = `lifecycle {\n${trigger("after_create", ["n"])}}`;
    const after = object("a", notifies) + action("n", "text = test_object.b.id") + object("b") + object("other");
    const dialect = dialects["terraform-1.15"];
    expect(await outcomeOf({ after, dialect, targets: ["test_object.a"] })).toBe("+ a, + b");
  });

  it("plans only what an invoked action needs", async () => {
    const after = action("n", "text = data.test_data.d.result") + data("d") + data("other");
    const request = { mode: "refresh-only", invoke: "action.test_notify.n" } as const;
    expect(await storedAfter({ after, dialect: dialects["terraform-1.15"], ...request })).toBe("data.d");
  });
});

describe("outputs and validations", () => {
  const after = `${object("a", 'name = "x"')}${object("b")}${call("m", "in = test_object.a.name")}
    locals { a = test_object.a.id }
    output "a" { value = local.a }
    output "b" { value = test_object.b.id }
    output "both" { value = [test_object.a.id, test_object.b.id] }
    output "constant" { value = 1 }`;
  // Nothing uses this output, which would fail.
  const unused = { "m/main.tf": 'variable "in" {}\noutput "o" { value = tonumber(var.in) }' };

  it.each([
    { targets: ["test_object.a"], want: "+ a, + output.a" },
    { targets: ["test_object.a", "test_object.b"], want: "+ a, + b, + output.a, + output.b, + output.both" },
    { excludes: ["test_object.b"], want: "+ a, + output.a" },
  ])(
    "root outputs that need only what is planned: targets $targets, excludes $excludes",
    async ({ want, ...options }) => {
      expect(await outcomeOf({ after, modules: unused, ...options })).toBe(want);
    },
  );

  const validated = 'variable "in" {\nvalidation {\ncondition = var.in != "x"\nerror_message = "No x."\n}\n}';

  it.each([
    { dialect: tofu, child: validated, want: "+ a, error: Invalid value for variable" },
    { dialect: terraform, child: validated, want: "+ a" },
    { dialect: tofu, child: 'variable "in" { type = number }', want: "+ a" },
  ])("a variable that takes a target's value in $dialect.name: $child", async ({ dialect, child, want }) => {
    const edit = { after: object("a", 'name = "x"') + call("m", "in = test_object.a.name"), dialect };
    expect(await outcomeOf({ ...edit, modules: { "m/main.tf": child }, targets: ["test_object.a"] })).toBe(want);
  });
});

describe("what a program has assumed", () => {
  const after = `${object("a")}${object("b")}${object("c")}locals { landform_check_1 = test_object.a.id }`;
  const program = { checksBefore: { "resource.test_object.b": 1 } };

  it.each([
    { targets: ["test_object.b"], want: "+ a, + b" },
    { targets: ["test_object.c"], want: "+ c" },
    { excludes: ["test_object.a"], want: "+ c, warning: Program is not verified" },
    { excludes: ["test_object.c"], want: "+ a, + b" },
    { excludes: ["test_object.a", "test_object.b"], want: "+ c" },
  ])("is needed by what it declares later: targets $targets, excludes $excludes", async ({ want, ...options }) => {
    expect(await outcomeOf({ after, program, ...options })).toBe(want);
  });

  it("is verified if all that it needs is planned", async () => {
    const wrong = `${object("a", 'name = "x"')}locals { landform_check_1 = tonumber(test_object.a.name) }`;
    expect(await outcomeOf({ after: wrong, program: {}, targets: ["test_object.a"] })).toBe(
      "+ a, error: Invalid function argument",
    );
  });

  it("is reported at the check that needs the excluded resource", async () => {
    const checks = "locals {\nlandform_check_1 = 1\nlandform_check_2 = test_object.a.id\n}\n";
    const edit = { after: checks + object("a") + object("b"), excludes: ["test_object.a"] };
    expect(await problemsOf({ ...edit, program: { checksBefore: { "resource.test_object.b": 2 } } })).toMatch(
      /^warning: main\.tf:3,.*Program is not verified/,
    );
  });
});

describe("a moved object", () => {
  const edit = {
    before: object("z", "count = 2") + object("other"),
    after: object("a", "count = 2") + object("other") + moved("test_object.z", "test_object.a"),
  };

  it.each([
    { targets: ["test_object.a"], want: /add these options.*:\n {2}-target="test_object.z"$/ },
    { targets: ["test_object.z", "test_object.a[0]"], want: /:\n {2}-target="test_object.a"$/ },
    { targets: ["test_object.other"], want: /:\n {2}-target="test_object.a"\n {2}-target="test_object.z"$/ },
    { excludes: ["test_object.a[1]"], want: /without these options.*:\n {2}-exclude="test_object.a"$/ },
    { excludes: ["test_object.z"], want: /:\n {2}-exclude="test_object.z"$/ },
  ])("cannot be left out: targets $targets, excludes $excludes", async ({ want, ...options }) => {
    expect(await outcomeOf({ ...edit, ...options })).toBe("error: Moved resource instances excluded by targeting");
    expect(await problemsOf({ ...edit, ...options })).toMatch(want);
  });

  it.each([{ targets: ["test_object.a", "test_object.z"] }, { excludes: ["test_object.other"] }])(
    "is planned with both of its addresses: %o",
    async (options) => {
      expect(await outcomeOf({ ...edit, ...options })).toBe("= a[0] (was z[0]), = a[1] (was z[1])");
    },
  );
});

describe("the warnings about a partial run", () => {
  const edit = {
    before: object("gone") + object("too", "count = 2") + call("old"),
    after: object("web") + call("net"),
    modules,
  };

  it.each([
    { address: "test_object.web", want: undefined },
    { address: "module.net", want: undefined },
    { address: "module.net.test_object.x", want: undefined },
    { address: "test_object.gone", want: undefined },
    { address: "test_object.too[1]", want: undefined },
    { address: "module.old", want: undefined },
    { address: "test_object.w*", want: undefined },
    { address: "test_object.too[2]", want: "" },
    { address: "test_object.wep", want: " Did you mean test_object.web?" },
    { address: "module.ned", want: ' Did you mean "net"?' },
    { address: "module.ned.test_object.web", want: ' Did you mean "net"?' },
  ])("name an address that selects nothing: $address", async ({ address, want }) => {
    const { diagnostics } = await planEdit({ ...edit, targets: [address] });
    expect(diagnostics[0]?.detail.split("\n\n").slice(1)).toEqual(
      want === undefined ? [] : [`${address} is in neither the configuration nor the state.${want}`],
    );
  });

  it.each([
    { dialect: terraform, want: "because of -target" },
    { dialect: tofu, want: "because of -target or -exclude" },
  ])("name the options of $dialect.name", async ({ dialect, want }) => {
    const { context, value, diagnostics } = await planEdit({ after: object("a"), dialect, targets: ["test_object.a"] });
    const result = await apply(context, { plan: value ?? expect.unreachable(), variables: new Map() });
    const warnings = [...diagnostics, ...result.diagnostics];
    expect(warnings.map(({ summary, detail }) => [summary, /because of [^.,]*/.exec(detail)?.[0]])).toEqual([
      ["Resource targeting is in effect", want],
      ["Applied changes may be incomplete", want],
    ]);
  });

  it("are not given without the options", async () => {
    expect((await planEdit({ after: object("a") })).diagnostics).toEqual([]);
  });

  it.each([
    { targets: ["test_object"], want: "error: Invalid address" },
    { excludes: ["test_object..*"], want: "error: Invalid address pattern" },
  ])("give way to an error for a malformed address: $want", async ({ want, ...options }) => {
    expect(await outcomeOf({ after: object("a"), ...options })).toBe(want);
  });
});

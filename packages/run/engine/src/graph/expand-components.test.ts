import { DiagnosticList } from "@landform/diagnostics";
import { dialects } from "@landform/dialect";
import { emptyState, type State } from "@landform/state";
import { describe, expect, it } from "vitest";
import { call, data, moved, object, outcomeOf, planEdit, problemsOf } from "../testing/edit-fixture.js";
import { applied } from "../testing/engine-fixture.js";
import { expandComponents, expandComponentsOfPlan, expandReplacements, resolveComponent } from "./expand-components.js";

const modules = { "m/main.tf": object("x") };
const members = object("api_a", "count = 2") + data("api_d") + call("api_m");
const after = members + object("api_outsider") + object("other");
const components = { api: ["test_object.api_a", "data.test_data.api_d", "module.api_m"] };
const program = { components };

describe("component.KEY", () => {
  it.each([
    { targets: ["component.api"], want: "+ api_a[0], + api_a[1], + module.api_m.x" },
    { targets: ["component.api", "test_object.other"], want: "+ api_a[0], + api_a[1], + other, + module.api_m.x" },
    { excludes: ["component.api"], want: "+ api_outsider, + other" },
  ])("stands for its members: targets $targets, excludes $excludes", async ({ want, ...options }) => {
    expect(await outcomeOf({ after, modules, program, ...options })).toBe(want);
  });

  it("is no address that selects nothing", async () => {
    const { diagnostics } = await planEdit({ after, modules, program, targets: ["component.api"] });
    expect(diagnostics.map(({ detail }) => detail.includes("component.api"))).toEqual([false]);
  });

  it("replaces the objects of its members", async () => {
    const forceReplace = ["component.api", "test_object.other"];
    const { value } = await planEdit({ before: after, after, modules, program, forceReplace });
    expect(value?.forceReplace.toSorted()).toEqual([
      "module.api_m.test_object.x",
      "test_object.api_a[0]",
      "test_object.api_a[1]",
      "test_object.other",
    ]);
  });

  it("is expanded for a finished plan as for a new one, with the addresses that its members move from", async () => {
    const renamed = object("api_a") + object("api_b") + object("api_same") + object("new");
    const moves = [
      moved("test_object.old", "test_object.api_a"),
      moved("test_object.outside", "test_object.new"),
      moved("test_object.api_b[0]", "test_object.api_b"),
    ];
    const edit = {
      before: object("old") + object("outside") + object("api_b", "count = 1") + object("api_same"),
      after: renamed + moves.join(""),
      program: { components: { api: ["test_object.api_a", "test_object.api_b", "test_object.api_same"] } },
    };
    const { context, value } = await planEdit(edit);
    const expand = (options: object) =>
      expandComponentsOfPlan(options, context.config, value ?? expect.unreachable(), new DiagnosticList());
    const own = edit.program.components.api;
    expect(expand({ targets: ["component.api"] })).toEqual({ targets: [...own, "test_object.old"], excludes: [] });
    expect(expand({ excludes: ["component.api"] })).toEqual({ targets: [], excludes: own });
  });

  it.each([
    { text: "component.apj", components, want: ' Did you mean "component.api"?' },
    { text: "component.something_else", components, want: " The components are component.api." },
    { text: "module.none.component.api", components: {}, want: " This configuration has none." },
  ])("must be declared: $text", async ({ text, components, want }) => {
    expect(await problemsOf({ after, modules, program: { components }, targets: [text] })).toBe(
      `error: Unknown component; ${text} is not a component that declares a resource, a data source or a module.${want}`,
    );
  });

  it("stays as it is if it is unknown, because no targets would select everything", async () => {
    const { context, value } = await planEdit({ after, modules, program });
    const given = { targets: ["component.none"], excludes: [] };
    expect(expandComponentsOfPlan(given, context.config, value ?? expect.unreachable(), new DiagnosticList())).toEqual(
      given,
    );
  });
});

it("component.NAME is a module call in a Terraform Stack", async () => {
  const { context } = await planEdit({ after: { "main.tfcomponent.hcl": "" }, dialect: dialects["terraform-1.15"] });
  const within = { config: context.config, state: emptyState, moved: [] };
  const given = ['component.a["k"]', "module.a.aws_component.b"];
  const want = ['module.a["k"]', "module.a.aws_component.b"];
  const diags = new DiagnosticList();
  expect(expandComponents({ targets: given, excludes: given }, within, diags)).toEqual({
    targets: want,
    excludes: want,
    componentTargets: [],
  });
  expect(expandReplacements(given, within, diags)).toEqual(want);
});

describe("an undeclared object with the component's prefix", () => {
  const gone = object("api_gone", "count = 2") + call("api_old") + object("apigone") + call("elsewhere");
  const edit = { before: after + gone + data("api_read"), after, modules, program };
  const deletions = (outcome: string) => outcome.split(", ").filter((each) => !each.startsWith("="));

  it("is spared by -exclude", async () => {
    expect(deletions(await outcomeOf({ ...edit, excludes: ["component.api"] }))).toEqual([
      "- apigone",
      "- module.elsewhere.x",
    ]);
  });

  it.each([
    { more: [], want: "-target=test_object.api_gone -target=module.api_old" },
    { more: ["module.api_old", "test_object.api_gone[0]"], want: "-target=test_object.api_gone" },
    { more: ["test_object.api_gone"], want: "-target=module.api_old" },
    { more: ["module.api_old", "test_object.api_gone"], want: undefined },
  ])("has to be named beside -target: $more", async ({ more, want }) => {
    const problems = await problemsOf({ ...edit, targets: ["component.api", ...more] });
    const options = /^error: Target leaves undeclared objects behind;.* add (.*)\. To keep it/.exec(problems)?.[1];
    expect(options?.split(" ").sort() ?? problems).toEqual(want?.split(" ").sort() ?? "");
  });

  it("is reported only for its own component", async () => {
    const two = { components: { ...components, other: ["test_object.other"] } };
    const outcome = await outcomeOf({ ...edit, program: two, targets: ["component.other", "component.api"] });
    expect(deletions(outcome)).toEqual(["error: Target leaves undeclared objects behind"]);
  });

  it("need not be named if a destroy reaches it", async () => {
    const before = object("api_a") + object("api_gone", "name = test_object.api_a.id");
    const only = { components: { api: ["test_object.api_a"] } };
    expect(
      await outcomeOf({ before, after: object("api_a"), program: only, mode: "destroy", targets: ["component.api"] }),
    ).toBe("- api_a, - api_gone");
  });

  it("need not be named if it moves into the component", async () => {
    const renamed = object("api_a") + moved("test_object.api_old", "test_object.api_a");
    const only = { components: { api: ["test_object.api_a"] } };
    expect(
      await outcomeOf({ before: object("api_old"), after: renamed, program: only, targets: ["component.api"] }),
    ).toBe("= api_a (was api_old)");
  });

  it("is looked for in the component's own module", async () => {
    const root = call("m", "count = 2");
    const outer = (own: string) => `${own}module "m" { source = "./m" }`;
    const inner = object("api_a") + object("api_gone");
    const nested = {
      before: { "main.tf": root + object("api_root"), "m/main.tf": outer(object("api_outer")), "m/m/main.tf": inner },
      after: { "main.tf": root, "m/main.tf": outer(""), "m/m/main.tf": object("api_a") },
      program: { module: ["m", "m"], components: { api: ["test_object.api_a"] } },
    };
    const { value } = await planEdit({ ...nested, excludes: ["module.m[1].module.m.component.api"] });
    expect(value?.excludes).toEqual([
      "module.m[1].module.m.test_object.api_a",
      "module.m[1].module.m.test_object.api_gone",
    ]);
  });
});

describe("what only looks like a component", () => {
  /** `undefined` for an ordinary address or pattern, or else the members or the error. */
  async function resolved(text: string, { type = "test_object", stored = "", known = components as object } = {}) {
    const { context } = await planEdit({ after: `resource "${type}" "api" {}`, program: { components: { ...known } } });
    const diags = new DiagnosticList();
    const state = stored === "" ? undefined : await stateWith(stored);
    const component = resolveComponent(text, { config: context.config, ...(state && { state }) }, diags);
    return diags.items[0]?.summary ?? component?.members.length;
  }

  async function stateWith(type: string): Promise<State> {
    const [stored = expect.unreachable()] = (await applied(object("api"))).state.resources.values();
    const resource = { ...stored, resource: { ...stored.resource, type } };
    return { ...emptyState, resources: new Map([[`${type}.api`, resource]]) };
  }

  it.each([
    { text: "component.api", want: 3 },
    { text: "component.api", stored: "test_object", want: 3 },
    { text: "component.api", type: "component", want: undefined },
    { text: "component.api", stored: "component", want: undefined },
    { text: "data.component.api", want: undefined },
    { text: "module.component", want: undefined },
    { text: "test_object.component", want: undefined },
    { text: "component", want: undefined },
    { text: "component.*", want: "Pattern of components" },
    { text: "*component.api", want: "Pattern of components" },
    { text: "module.*.component.api", stored: "test_object", want: "Pattern of components" },
    { text: "component.*", known: {}, want: undefined },
    { text: "component.*", type: "component", want: undefined },
    { text: "*component.*", type: "aws_component", want: undefined },
    { text: "*component.*", stored: "aws_component", want: undefined },
    { text: "module.component.*", want: undefined },
    { text: "*.component.api.x", want: undefined },
    { text: "aws_component.*", want: undefined },
  ])("$text, declared $type, stored $stored", async ({ text, want, ...surroundings }) => {
    expect(await resolved(text, surroundings)).toBe(want);
  });
});

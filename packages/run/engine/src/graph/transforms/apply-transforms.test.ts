import { GraphDraft } from "@landform/dag";
import { DiagnosticList } from "@landform/diagnostics";
import { type Dialect, dialects } from "@landform/dialect";
import { assert, describe, expect, it } from "vitest";
import type { PlanRequest } from "../../operation.js";
import { plan } from "../../operations/plan.js";
import { loadSchemas } from "../../providers/load-schemas.js";
import { withProviders } from "../../providers/with-providers.js";
import { indexState } from "../../state-index.js";
import { action, trigger, object as triggering } from "../../testing/action-fixture.js";
import { applied, contextFor, planRequest, terraform, tofu } from "../../testing/engine-fixture.js";
import { changedLines, graphLines } from "../../testing/graph-text.js";
import { TestCloud } from "../../testing/test-provider.js";
import type { ApplyGraphInput } from "../apply-graph-input.js";
import { buildGraph, type GraphTransform } from "../build-graph.js";
import { wholeGraph } from "../config-graph.js";
import { connectChecks } from "../ordering/connect-checks.js";
import { connectDestroys } from "../ordering/connect-destroys.js";
import { connectInstanceActions } from "../ordering/connect-instance-actions.js";
import { connectOwnInstances } from "../ordering/connect-own-instances.js";
import { connectReads } from "../ordering/connect-reads.js";
import { connectTriggers } from "../ordering/connect-triggers.js";
import { dropEdgesBetweenProviders } from "../ordering/drop-edges-between-providers.js";
import { narrowInstanceReferences } from "../ordering/narrow-instance-references.js";
import { resourceFacts } from "../resource-facts.js";
import type { Vertex } from "../vertex.js";
import { addChanges } from "./add-changes.js";
import { dropIdleProviders } from "./drop-idle-providers.js";
import { keepForDestroyChanges } from "./keep-for-destroy-changes.js";

type Step = GraphTransform<Vertex, ApplyGraphInput>;

const object = (name: string, more = "", first = false) =>
  `resource "test_object" "${name}" {\n  name = "${name}"\n  ${more}\n  lifecycle {\n    create_before_destroy = ${first}\n  }\n}\n`;
const pair = (version: number, first = false) =>
  object("a", `fixed = "${version}"`, first) + object("b", `value = test_object.a.id\n  fixed = "${version}"`, first);
const cluster = (version: number) =>
  `${object("a", `value = ${version}`)}provider "test" {\n  alias  = "inner"\n  region = test_object.a.id\n}\n`;
const notifying = (version: number, events: string) =>
  action("n") + triggering("a", trigger(events, ["n"]), `fixed = "${version}"`);

describe("steps that make the graph of an apply", () => {
  it.each([
    { name: "addChanges: create", step: addChanges, before: [], config: object("a") },
    { name: "addChanges: replace", step: addChanges, before: [], state: pair(1), config: pair(2) },
    { name: "addChanges: nothing to do", step: addChanges, before: [], state: pair(1), config: pair(1) },
    {
      name: "narrowInstanceReferences",
      step: narrowInstanceReferences,
      before: [addChanges],
      config: `${object("a", "count = 2")}locals {\n  one = test_object.a[1].id\n  all = [test_object.a[1], test_object.a]\n}\n`,
    },
    {
      name: "connectOwnInstances",
      step: connectOwnInstances,
      before: [addChanges],
      config: object("a", 'count = 2\n  provisioner "local-exec" { command = test_object.a[0].id }'),
    },
    {
      name: "connectDestroys: forget what a destroyed object depends on",
      step: connectDestroys,
      before: [addChanges],
      state: pair(1),
      config: "removed {\n  from = test_object.a\n  lifecycle { destroy = false }\n}\n",
      dialect: terraform,
    },
    {
      name: "connectDestroys: update a dependency",
      step: connectDestroys,
      before: [addChanges],
      state: object("a", "value = 1") + object("b", "value = test_object.a.id"),
      config: object("a", "value = 2"),
    },
    {
      name: "connectDestroys: replace both",
      step: connectDestroys,
      before: [addChanges],
      state: pair(1),
      config: pair(2),
    },
    {
      name: "connectDestroys: replace both, the new ones first",
      step: connectDestroys,
      before: [addChanges],
      state: pair(1, true),
      config: pair(2, true),
    },
    {
      name: "connectDestroys: replace one that a new one refers to, the new one first",
      step: connectDestroys,
      before: [addChanges],
      state: object("a", 'fixed = "1"', true),
      config: pair(2, true),
    },
    {
      name: "connectChecks",
      step: connectChecks,
      before: [addChanges],
      config: `${object("a")}check "c" {\n  data "test_data" "d" {\n    name = "d"\n  }\n  assert {\n    condition     = data.test_data.d.result != null\n    error_message = "No."\n  }\n}\n`,
    },
    {
      name: "dropEdgesBetweenProviders",
      step: dropEdgesBetweenProviders,
      before: [addChanges, connectDestroys],
      state: cluster(1) + object("b", "provider = test.inner"),
      config: cluster(2),
    },
    {
      name: "connectReads",
      step: connectReads,
      before: [addChanges],
      state: object("a", "count = 3"),
      config: `${object("a", "count = 1")}data "test_data" "d" {\n  name = "d"\n  depends_on = [test_object.a]\n}\n`,
    },
    {
      name: "connectTriggers",
      step: connectTriggers,
      before: [addChanges],
      state: notifying(1, "before_create"),
      config: notifying(2, "before_create"),
      dialect: dialects["terraform-1.15"],
    },
    {
      name: "connectInstanceActions",
      step: connectInstanceActions,
      before: [addChanges],
      config: notifying(1, "after_create") + object("b", "value = test_object.a.id"),
      dialect: dialects["terraform-1.16"],
    },
    { name: "dropIdleProviders", step: dropIdleProviders, before: [addChanges], state: pair(1), config: pair(1) },
    {
      name: "keepForDestroyChanges",
      step: keepForDestroyChanges,
      before: [addChanges, connectDestroys, dropIdleProviders],
      state: pair(1),
      config: `locals {\n  l = 1\n}\n${pair(1)}`,
      mode: "destroy",
    },
  ] satisfies readonly Case[])("$name", async (given: Case) => {
    expect(await changed(given)).toMatchSnapshot();
  });
});

interface Case {
  readonly name: string;
  readonly step: Step;
  /** Those that the step needs before it. */
  readonly before: readonly Step[];
  /** A configuration that was applied before. */
  readonly state?: string;
  readonly config: string;
  readonly mode?: PlanRequest["mode"];
  readonly dialect?: Dialect;
}

/** What a step adds to the graph of the configuration and takes away from it. */
async function changed({ step, before, state, config: text, mode = "normal", dialect = tofu }: Case): Promise<string> {
  const cloud = new TestCloud();
  const prior = state === undefined ? planRequest.priorState : (await applied(state, { cloud, dialect })).state;
  const context = await contextFor({ "main.tf": text }, cloud, dialect);
  const { value } = await plan(context, { ...planRequest, mode, priorState: prior });
  if (value === undefined) return "no plan";
  return withProviders(context, async (providers) => {
    const diags = new DiagnosticList();
    const schemas = await loadSchemas(context, prior, providers, diags);
    const source = { config: context.config, state: indexState(prior), schemas, dialect, invokesTriggers: true };
    const mirrored = buildGraph(wholeGraph, source, diags);
    assert(mirrored !== undefined);
    const input = { ...source, plan: value, facts: resourceFacts(mirrored, source, { countsOrphans: false }) };
    const draft = GraphDraft.from<Vertex>(mirrored);
    for (const earlier of before) earlier(draft, input, diags);
    const lines = graphLines(draft);
    step(draft, input, diags);
    expect(diags.items).toEqual([]);
    return changedLines(lines, graphLines(draft));
  });
}

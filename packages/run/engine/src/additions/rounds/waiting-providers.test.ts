import { dynamicUnknown, stringValue } from "@landform/cty";
import { describe, expect, it } from "vitest";
import { formatDiagnostics } from "../../testing/engine-fixture.js";
import {
  far,
  farProvider,
  passwordFrom,
  projectWith,
  provisioner,
  RoundProject,
  random,
  resource,
  source,
  triggeredBy,
  user,
} from "../../testing/round-fixture.js";

const app = (v, ...lines) => farProvider(v) + resource("dns.app", far, `value = ${v}`, ...lines);
const alwaysUpdated = (...lines) =>
  resource("site.source", 'value = { count = 1, region = "north", at = timestamp() }', ...lines);
/** A new source that runs its provisioner again in every round. */
const alwaysRuns = (...lines) => source(2, "fixed = timestamp()", provisioner("create"), ...lines);
const afterNet = "depends_on = [test_net.net]";
const afterOtherRoot = "depends_on = [data.terraform_remote_state.other]";
const otherRoot = 'data "terraform_remote_state" "other" {}\n';
const variables = 'variable "a" {}\nvariable "b" {}\n';
const given = (a, b) => new Map(Object.entries({ a: { value: a, source: "cli" }, b: { value: b, source: "cli" } }));
const foreseeRead = () => "unknown";

const repeated = "test_site.source has to come first, and changes in every plan";
const linkedToSource = "a trigger or an ephemeral value ties their objects to the source of those settings";

/** Plans version 2 of a `history`, or the first apply of a `config`. */
async function roundOf({ history, config, ...options }) {
  const project = history === undefined ? new RoundProject(() => config) : await projectWith(history);
  return project.plan(2, options);
}

describe("a provider waits for its settings", () => {
  it.each([
    { rule: "if their source changes once", history: (v) => source(v, provisioner("create")) + app(v) },
    {
      rule: "if a source changes in every plan, but the round creates something that it needs",
      history: (v) => (v === 1 ? alwaysUpdated() : alwaysUpdated(afterNet) + resource("net.net")) + app(v),
    },
    {
      rule: "if a source calls a function such as plantimestamp, and stays the same",
      history: (v) => source(v, afterNet) + resource("net.net", "value = plantimestamp()") + app(v),
    },
    {
      rule: "in any case if they may come from a root that is not applied yet",
      config: alwaysRuns(afterOtherRoot) + otherRoot + app(2),
      foreseeRead,
    },
    {
      rule: "in any case if a variable is unknown",
      config: alwaysRuns() + variables + app(2),
      variables: given(stringValue("a"), dynamicUnknown),
    },
  ])("$rule", async (row) => {
    expect(await roundOf(row)).toMatchObject({ later: "app", diagnostics: [] });
  });
});

describe("a provider plans with unknown settings, and a warning says why,", () => {
  it.each([
    {
      rule: "if every round would leave them unknown, whatever else it creates",
      history: (v) => alwaysUpdated() + app(v) + (v === 1 ? "" : resource("net.net")),
      reason: repeated,
    },
    {
      rule: "if every round would run a provisioner again",
      config: alwaysRuns() + variables + app(2),
      variables: given(stringValue("a"), stringValue("b")),
      reason: repeated,
    },
    { rule: "also while unknown keys wait", config: alwaysRuns() + user(2) + app(2), reason: repeated },
    {
      rule: "also if the source reads another state, in a run of one root",
      config: alwaysRuns(afterOtherRoot) + otherRoot + app(2),
      reason: repeated,
    },
    {
      rule: "also in a run of many roots, if no source reads another",
      history: (v) => alwaysRuns() + app(v) + (v === 1 ? resource("net.old", "fixed = test_site.source.id") : ""),
      foreseeRead,
      reason: repeated,
    },
    {
      rule: "if a taint cannot carry the trigger of its object",
      history: (v) => source(v) + app(v, triggeredBy("test_site.source"), provisioner("destroy")),
      reason: linkedToSource,
    },
    {
      rule: "if its new object shares a generated value with the source",
      config: random("key") + source(2, passwordFrom("key")) + app(2, passwordFrom("key")),
      reason: linkedToSource,
    },
    {
      rule: "if it may replace an object that shares a generated value with a new source",
      history: (v) => random("key") + source(v, `fixed = ${v}`, passwordFrom("key")) + app(v, passwordFrom("key")),
      reason: linkedToSource,
    },
  ])("$rule", async ({ reason, ...row }) => {
    const { now, diagnostics } = await roundOf(row);
    expect(now).toContain(" app");
    expect(diagnostics).toMatchObject([
      { summary: "Planned with unknown provider settings", detail: expect.stringContaining(`because ${reason}.`) },
    ]);
  });
});

describe("if only unknown keys wait", () => {
  it("a source may change in every plan without a warning about providers", async () => {
    expect(await roundOf({ config: alwaysRuns() + user(2) })).toMatchObject({ later: "user[*]", diagnostics: [] });
  });

  it("a generated value that they share with their source is an error", async () => {
    const config = random("key") + source(2, passwordFrom("key")) + user(2, passwordFrom("key"));
    const { diagnostics } = await roundOf({ config });
    expect(formatDiagnostics(diagnostics)).toMatch(/^error: .*Ephemeral value would differ between rounds.*$/);
  });
});

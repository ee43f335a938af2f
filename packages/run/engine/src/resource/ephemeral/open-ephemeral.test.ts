import { DiagnosticList } from "@landform/diagnostics";
import { describe, expect, it } from "vitest";
import { configuredInstance } from "../../../../../../tests/support/configured-instance.js";
import { evaluated, inFull } from "../../../../../../tests/support/value-notation.js";
import { attribute, blockOf } from "../../../../../language/schema/src/testing.js";
import { formatDiagnostics, terraform, tofu } from "../../testing/engine-fixture.js";
import { DeferralSink } from "../deferral/deferral-sink.js";
import { openEphemeral } from "./open-ephemeral.js";

const address = "ephemeral.test_lease.e";
const schema = blockOf({ name: attribute("optional"), token: attribute("computed sensitive") });
const lease = { private: Uint8Array.of(7), renewAt: new Date(1000) };
const refusal = { diagnostics: [{ severity: "error", summary: "Refused", detail: "" }] };

/** `responses` has members for the provider's answers. Its calls and the events are the `steps`. */
async function opened({ body = 'name = "a"', responses = {}, options = {}, ...block }) {
  const [steps, requests] = [[], {}];
  const method = (name: string, response: object) => async (request) => {
    steps.push(name);
    requests[name] = request;
    return { diagnostics: [], ...response, ...responses[name] };
  };
  const provider = {
    validateEphemeralConfig: method("validate", {}),
    openEphemeral: method("open", { ...lease, result: evaluated('{ name = "a", token = "t" }') }),
    closeEphemeral: method("close", {}),
  };
  const emit = ({ kind, reason }) => steps.push(reason === undefined ? kind : `${kind}: ${reason}`);
  const source = `ephemeral "test_lease" "e" {\n${body}\n}`;
  const instance = await configuredInstance(address, source, { schema, provider, emit, ...block });
  const diags = new DiagnosticList();
  const given = { conditionSeverity: "error", dependenciesPending: false, ...options };
  const { value, effects } = await openEphemeral(instance, given, diags);
  const outcome = {
    steps,
    value: value && inFull(value).replace(/ object\(.*/, ""),
    effects: effects.map(({ kind }) => kind),
    problems: diags.items.map(({ summary }) => summary),
  };
  return { outcome, requests, instance, effects, diagnostics: diags.items };
}

const done = ["validate", "ephemeralStart", "open", "ephemeralDone"];
const failed = ["validate", "ephemeralStart", "open", "ephemeralFailed"];
const noValue = { value: undefined, effects: [] };

describe.each([
  { dialect: terraform, mark: "concealed" },
  { dialect: tofu, mark: "sensitive" },
])("an ephemeral resource in $dialect.name", ({ dialect, mark }) => {
  const valueWith = (name: string, token: string) =>
    `{name = ${name}, token = ${token} marked ${mark}} marked ephemeral`;
  const success = { steps: done, value: valueWith('"a"', '"t"'), effects: ["ephemeralOpened"], problems: [] };
  const laterValue = valueWith('"a"', "unknown(string)");

  it("is validated and opened, and kept for closing", async () => {
    const { outcome, effects, instance } = await opened({ dialect });
    expect(outcome).toEqual(success);
    expect(effects).toEqual([{ kind: "ephemeralOpened", opened: { instance, ...lease } }]);
  });

  it("gets back the marks of its arguments, which the provider does not see", async () => {
    const { outcome, requests } = await opened({ dialect, body: 'name = sensitive("a")' });
    expect(outcome.value).toBe(valueWith('"a" marked sensitive', '"t"'));
    for (const { config, ...rest } of [requests.validate, requests.open]) {
      expect(inFull(config)).toBe(inFull('{ name = "a", token = tostring(null) }'));
      expect(rest).toEqual({ typeName: "test_lease" });
    }
  });

  it.each([
    { body: "name = unknown", reason: "unknown configuration", value: valueWith("unknown(string)", "unknown(string)") },
    { options: { isDeferred: true }, reason: "pending dependencies", value: laterValue },
  ])("waits for its $reason", async ({ reason, value, ...given }) => {
    const { outcome } = await opened({ dialect, ...given });
    expect(outcome).toEqual({ steps: [`ephemeralDeferred: ${reason}`], value, effects: [], problems: [] });
  });

  it("waits for changes of its dependencies only in OpenTofu", async () => {
    const { outcome } = await opened({ dialect, options: { dependenciesPending: true } });
    expect(outcome.steps).toEqual(dialect === tofu ? ["ephemeralDeferred: pending dependencies"] : done);
  });

  it("may be deferred by the provider, if the plan allows that", async () => {
    const deferrals = new DeferralSink();
    const responses = { open: { deferred: "absentPrerequisite", result: evaluated("null") } };
    const { outcome, requests } = await opened({ dialect, deferrals, responses });
    expect(outcome).toEqual({ steps: done, value: laterValue, effects: [], problems: [] });
    expect([requests.open.deferralAllowed, deferrals.reason]).toEqual([true, "absentPrerequisite"]);
    expect((await opened({ dialect, deferrals: new DeferralSink() })).outcome).toEqual(success);
  });

  it("is not opened if an argument is invalid", async () => {
    const { outcome } = await opened({ dialect, body: "name = {}.a" });
    expect(outcome).toEqual({ ...noValue, steps: [], problems: ["Unsupported attribute"] });
  });

  it.each([
    { call: "validate", steps: ["validate"] },
    { call: "open", steps: failed },
  ])("has no value if the provider refuses to $call it", async ({ call, steps }) => {
    const { outcome, diagnostics } = await opened({ dialect, responses: { [call]: refusal } });
    expect(outcome).toEqual({ ...noValue, steps, problems: ["Refused"] });
    expect(formatDiagnostics(diagnostics)).toBe(`error: main.tf:1,28-28: Refused [${address}]`);
  });

  it("is opened in spite of warnings", async () => {
    const warning = { diagnostics: [{ severity: "warning", summary: "Old", detail: "" }] };
    const { outcome } = await opened({ dialect, responses: { validate: warning, open: warning } });
    expect(outcome).toEqual({ ...success, problems: ["Old", "Old"] });
  });

  it("has no value if an interrupt comes while it waits at the gate", async () => {
    const { outcome } = await opened({ dialect, gate: { pass: async () => undefined } });
    expect(outcome).toEqual({ ...noValue, steps: ["validate", "ephemeralStart", "ephemeralFailed"], problems: [] });
  });

  const withRule = (kind: string, condition: string) =>
    `name = "a"\nlifecycle {\n${kind} {\ncondition = ${condition}\nerror_message = "No."\n}\n}`;
  const precondition = withRule("precondition", "length(empty_map) > 0");
  it.each([
    {
      title: "is not opened if a precondition fails",
      body: precondition,
      want: { steps: [], value: undefined, effects: ["check"], problems: ["Resource precondition failed"] },
    },
    {
      title: "is opened if that is only a warning",
      body: precondition,
      options: { conditionSeverity: "warning" },
      want: { ...success, effects: ["check", "ephemeralOpened"], problems: ["Resource precondition failed"] },
    },
    {
      title: "is self in a postcondition",
      body: withRule("postcondition", 'self.token == "t"'),
      want: { ...success, effects: ["ephemeralOpened", "check"] },
    },
    {
      title: "has no value if a postcondition fails, but is kept for closing",
      body: withRule("postcondition", 'self.token == "other"'),
      want: {
        steps: done,
        value: undefined,
        effects: ["ephemeralOpened", "check"],
        problems: ["Resource postcondition failed"],
      },
    },
    {
      title: "has no postcondition to check if it cannot be opened",
      body: withRule("postcondition", 'self.token == "t"'),
      responses: { open: refusal },
      want: { ...noValue, steps: failed, problems: ["Refused"] },
    },
  ])("$title", async ({ title: _, want, ...given }) => {
    expect((await opened({ dialect, ...given })).outcome).toEqual(want);
  });
});

describe("an invalid result", () => {
  const nullResult = 'true ? null : { name = "", token = "" }';
  const otherName = '{ name = "b", token = "t" }';

  it.each([
    { result: '{ name = "a" }', why: "wrong type" },
    { result: nullResult, why: "is configured, but missing from the plan" },
    { result: otherName, why: ".name: " },
  ])("is refused by Terraform, which closes nothing: $result", async ({ result, why }) => {
    const { outcome, diagnostics } = await opened({
      dialect: terraform,
      responses: { open: { result: evaluated(result) } },
    });
    const summary = "Provider produced invalid ephemeral resource instance";
    expect(outcome).toEqual({ ...noValue, steps: done, problems: [summary] });
    expect(formatDiagnostics(diagnostics)).toContain(
      `[${address}]; The provider for test_lease produced an inconsistent result: ${why}`,
    );
  });

  it.each([
    { result: '{ name = "a" }', summary: "Provider produced invalid object" },
    { result: nullResult, summary: "Provider produced null object" },
    { result: '{ name = "a", token = unknown }', summary: "Provider produced invalid object" },
  ])("is refused and closed by OpenTofu: $result", async ({ result, summary }) => {
    const responses = { open: { result: evaluated(result) }, close: refusal };
    const { outcome, requests } = await opened({ dialect: tofu, responses });
    expect(outcome).toEqual({ ...noValue, steps: [...failed, "close"], problems: [summary, "Refused"] });
    expect(requests.close).toEqual({ typeName: "test_lease", private: lease.private });
  });

  it("is accepted by OpenTofu if it only differs from the arguments", async () => {
    const { outcome } = await opened({ dialect: tofu, responses: { open: { result: evaluated(otherName) } } });
    expect(outcome).toMatchObject({ steps: done, effects: ["ephemeralOpened"], problems: [] });
  });
});

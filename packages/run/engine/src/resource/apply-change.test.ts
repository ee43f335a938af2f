import { describe, expect, it } from "vitest";
import { timed, useFakeClock } from "../../../../../tests/support/fake-clock.js";
import {
  bytes,
  denied,
  error,
  identitySchema,
  instanceIn,
  notationOf,
  object,
  resource,
  text,
  warning,
} from "../../../../../tests/support/instance-to-apply.js";
import { summariesOf } from "../../../../../tests/support/resource-instance.js";
import { terraform, tofu } from "../testing/engine-fixture.js";
import { valueOfData } from "../testing/value-of-data.js";
import { applyResourceChange } from "./apply-change.js";

const changes = {
  create: { before: "null", after: "id=? name=a" },
  update: { before: "id=1 name=old", after: "id=1 name=a" },
  delete: { before: "id=1 name=old", after: "null" },
};

async function applying(action, answer = {}, options = {}) {
  const { before, after, afterIdentity, hasPredecessor, ...settings } = { ...changes[action], ...options };
  const { instance, diags, ...seen } = await instanceIn(resource(), { answers: { apply: answer }, ...settings });
  const change = { action, before: object(before), after: object(after), afterIdentity };
  const config = object(after.replace(/^id=\S+ /, ""));
  const planned = { change, private: bytes("planned"), hasPredecessor };
  const outcome = await applyResourceChange(instance, planned, config, {}, diags);
  return { outcome, diags, ...seen };
}

const returning = (notation, more = {}) => ({ newState: object(notation), ...more });
const misshapen = { newState: valueOfData({ other: "x" }) };
const invalidObject = "Provider produced invalid object";
const invalidResult = "Provider returned invalid result object after apply";
const inconsistent = "Provider produced inconsistent result after apply";

it("sends the change without marks, and marks the result like the plan", async () => {
  const marked = { before: "id=1 name=old:sensitive", after: "id=1 name=a:sensitive" };
  const { requests, outcome } = await applying("update", {}, marked);
  expect(requests.apply).toStrictEqual({
    typeName: "test_object",
    priorState: object("id=1 name=old"),
    plannedState: object("id=1 name=a"),
    config: object("name=a"),
    plannedPrivate: bytes("planned"),
  });
  expect({ ...outcome, value: notationOf(outcome.value) }).toStrictEqual({
    value: "id=1 name=a:sensitive",
    private: bytes("applied"),
    failed: false,
  });
});

it("sends the planned identity, and returns the new one", async () => {
  const [afterIdentity, newIdentity] = [valueOfData({ name: text("?") }), valueOfData({ name: "a" })];
  const { requests, outcome } = await applying("create", { newIdentity }, { afterIdentity, identity: identitySchema });
  expect([requests.apply.plannedIdentity, outcome.identity]).toEqual([afterIdentity, newIdentity]);
});

it.each([
  ["create", "is as planned", {}, [], "id=new name=a"],
  ["create", "does not fit the schema", misshapen, [invalidObject], undefined],
  ["create", "has unknown values", returning("id=? name=?"), [invalidResult, invalidResult], ""],
  ["create", "has one and differs", returning("id=? name=b"), [invalidResult], "name=b"],
  ["create", "has one beside an error", returning("id=? name=a", denied), ["Denied", invalidResult], "name=a"],
  ["create", "differs", returning("id=1 name=b"), [inconsistent], "id=1 name=b"],
  ["create", "differs beside an error", returning("id=1 name=b", denied), ["Denied"], "id=1 name=b"],
  ["create", "differs in a legacy provider", returning("id=1 name=b", { legacyTypeSystem: true }), [], "id=1 name=b"],
  ["update", "is null", returning("null"), [inconsistent], "null"],
  ["delete", "is null", {}, [], "null"],
  ["delete", "is an object", returning("id=1"), [invalidResult], "id=1"],
])("the result of a %s %s", async (action, _, answer, summaries, value) => {
  const { outcome, diags } = await applying(action, answer);
  expect([summariesOf(diags), notationOf(outcome.value), outcome.failed]).toEqual([
    summaries,
    value,
    summaries.length > 0,
  ]);
});

it.each([
  ["create", misshapen, "returned for test_object.a does not match its schema"],
  ["create", returning("id=? name=a"), "The provider left test_object.a.id unknown after apply."],
  ["create", returning("null", { legacyTypeSystem: true }), "asked to create test_object.a, but returned no object"],
  ["update", returning("null", { legacyTypeSystem: true }), "asked to update test_object.a, but returned no object"],
  ["delete", returning("id=1"), "asked to delete test_object.a, but returned an object"],
  ["update", returning("id=1 name=b"), "applied test_object.a, but the result differs from its plan: .name"],
])("the error about an invalid result of a %s says what is wrong (%#)", async (action, answer, detail) => {
  expect((await applying(action, answer)).diags.items).toMatchObject([{ detail: expect.stringContaining(detail) }]);
});

it.each([
  ["Terraform drops the object", terraform, undefined],
  ["OpenTofu drops the value", tofu, "id=1 name=a"],
])("if a write-only value comes back, %s", async (_, dialect, value) => {
  const { outcome, diags } = await applying("update", returning("id=1 name=a token=t"), { dialect });
  expect([notationOf(outcome.value), outcome.failed]).toEqual([value, true]);
  expect(diags.items).toMatchObject([{ detail: expect.stringContaining("test_object.a.token after apply") }]);
});

describe("advice on a failure", () => {
  const taken = { diagnostics: [error("EntityAlreadyExists")] };
  const adviceOf = ({ extra, note }) => extra?.kind ?? /create_before_destroy|moves/.exec(note)?.[0] ?? "none";
  const refusal = (...diagnostics) => returning("null", { diagnostics });
  const interrupted = { signal: AbortSignal.abort() };
  const running = { signal: new AbortController().signal };

  it.each([
    ["the provider refuses", "create", refusal(warning("Slow"), error("Denied")), running, ["none", "none"]],
    ["it was interrupted", "create", refusal(error("Canceled")), interrupted, ["lostObject"]],
    ["it was interrupted with an object", "create", denied, interrupted, ["none"]],
    ["null comes without an error", "create", refusal(warning("Slow")), {}, ["none", "lostObject"]],
    ["the object does not fit the schema", "create", misshapen, {}, ["lostObject"]],
    ["the object does not fit the schema", "update", misshapen, {}, ["none"]],
    [
      "the outcome is unknown",
      "create",
      { ...refusal(error("Reset"), error("Gone"), warning("Slow")), isOutcomeUnknown: true },
      {},
      ["none", "lostObject", "none"],
    ],
    ["the name is taken", "create", returning("null", taken), {}, ["moves"]],
    [
      "the old object has the name",
      "create",
      returning("null", taken),
      { hasPredecessor: true },
      ["create_before_destroy"],
    ],
    ["a name is taken, but the object was made", "create", taken, {}, ["none"]],
    ["the name is taken", "update", returning("null", taken), {}, ["none"]],
  ])("if %s in a %s", async (_, action, answer, options, want) => {
    expect((await applying(action, answer, options)).diags.items.map(adviceOf)).toEqual(want);
  });
});

describe("with a limit that allows a retry", () => {
  useFakeClock();

  it("repeats a failed call, and masks the secrets in the warning", async () => {
    const answers = [returning("null", { diagnostics: [error("Busy", "s3cr3t-text")] }), {}];
    const options = { after: "id=? name=s3cr3t-text:sensitive", retry: { retries: 1 } };
    const { outcome, steps, diags } = (await timed(applying("create", () => answers.shift(), options))).result;
    expect([steps, outcome.failed]).toEqual([["apply", "apply"], false]);
    expect(diags.items).toEqual([
      warning("Change was retried", "Attempt 1 of 2 to change test_object.a failed.\n\nBusy: (sensitive value)"),
    ]);
  });
});

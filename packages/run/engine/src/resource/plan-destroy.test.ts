import { stringValue } from "@landform/cty";
import { describe, expect, it } from "vitest";
import { decodedObject } from "../../../../../tests/support/resource-instance.js";
import {
  bytes,
  defers,
  evaluated,
  fails,
  formatChange,
  formatDiagnostic,
  object,
  scriptedInstance,
  warns,
} from "../../../../../tests/support/scripted-instance.js";
import { planRemoval } from "./plan-destroy.js";

const value = object({ id: "1" });
const identity = stringValue("one");

async function removed({ body = "", destroy, prior, ...options }) {
  const { instance, diags, requests } = await scriptedInstance(body ?? "", options);
  const target = body === null ? { ...instance, config: undefined } : instance;
  const planned = await planRemoval(target, decodedObject(value, { private: bytes("old"), ...prior }), destroy, diags);
  const lines = [planned && formatChange(planned), ...diags.items.map(formatDiagnostic)];
  return { planned, lines, requests: requests.plan };
}

const deleted = "delete {id=1} -> null; private old";
const forgotten = "forget {id=1} -> null";
const keeps = "lifecycle { destroy = false }";

it.each([
  ["nothing set", {}, deleted],
  ["no block", { body: null }, deleted],
  ["destroy = true", { body: "lifecycle { destroy = true }" }, deleted],
  ["destroy = false", { body: keeps }, `${forgotten}; forgot_because_lifecycle_destroy_in_config`],
  ["destroy = false in OpenTofu 1.11", { body: keeps, dialect: "tofu-1.11" }, forgotten],
  [
    "the flag in the state",
    { prior: { skipDestroy: true } },
    `${forgotten}; forgot_because_lifecycle_destroy_in_state`,
  ],
  ["a removed block that forgets", { destroy: false }, forgotten],
  ["a removed block that destroys", { destroy: true, body: keeps, prior: { skipDestroy: true } }, deleted],
  ["an identity", { prior: { identity } }, "delete {id=1} -> null; identity was one; private old"],
  ["an identity to forget", { destroy: false, prior: { identity } }, `${forgotten}; identity was one`],
  ["an identity to forget in Terraform", { destroy: false, prior: { identity }, dialect: "terraform" }, forgotten],
])("removes an object with %s, and does not ask the provider", async (_, options, want) => {
  const { lines, requests } = await removed({ dialect: "tofu", ...options });
  expect([lines, requests]).toEqual([[want], []]);
});

it.each([true, false])("records no more than is there (destroy: %s)", async (destroy) => {
  const { planned } = await removed({ dialect: "tofu", destroy });
  expect([Object.keys(planned), Object.keys(planned.change)]).toEqual([
    ["change", "requiredReplace", "private"],
    ["action", "before", "after"],
  ]);
});

describe("a provider that plans destructions", () => {
  const capabilities = { planDestroy: true };
  const answered = (plan, options) =>
    removed({ capabilities, answers: { plan: { plannedPrivate: bytes("new"), ...plan } }, ...options });
  const accepted = "delete {id=1} -> null; private new";

  it.each([
    ["agrees", {}, {}, [accepted]],
    ["agrees though it may defer", {}, { allowsDeferral: true }, [accepted]],
    ["warns", warns, {}, [accepted, "warning: Careful [test_a.a, line 1]"]],
    ["fails", fails, {}, [undefined, "error: Refused [test_a.a, line 1]"]],
    ["keeps the object", { plannedState: value }, {}, [undefined, "error: Provider produced invalid plan"]],
    ["defers", { ...defers, plannedState: value }, { allowsDeferral: true }, [deleted]],
    ["is interrupted", {}, { interruptedAt: 1 }, [undefined]],
  ])("%s", async (_, plan, options, want) => {
    expect((await answered(plan, options)).lines).toEqual(want);
  });

  it.each([
    [{}, {}],
    [{ identity }, { priorIdentity: identity }],
  ])("gets the object without marks, and its identity if it has one (%#)", async (prior, sent) => {
    const { requests } = await answered({}, { prior: { value: evaluated("{ id = var.sensitive }"), ...prior } });
    expect(requests).toStrictEqual([
      {
        typeName: "test_a",
        priorState: evaluated('{ id = "a" }'),
        proposedNewState: object(null),
        config: object(null),
        priorPrivate: bytes("old"),
        capabilities: {},
        ...sent,
      },
    ]);
  });
});

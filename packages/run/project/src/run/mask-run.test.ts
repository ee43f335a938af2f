import { loadConfig } from "@landform/config";
import { dynamicNull, objectValue, stringValue } from "@landform/cty";
import { dialects } from "@landform/dialect";
import { emptyState } from "@landform/state";
import { describe, expect, it } from "vitest";
import { remoteState, safe, stateOf } from "../shown-state/testdata/vault-fixture.mjs";
import { maskedHooks } from "./mask-run.js";

const hidden = "(sensitive value)";
const addressOf = (name, key?) => ({ module: [], resource: { mode: "managed", type: "db_user", name }, key });
const error = (detail) => ({ severity: "error", summary: "Failed", detail });

/** The key "k3y" comes from another root's secret. */
const otherStates = { marks: { shownKey: (key) => (key === "k3y" ? "(sensitive value 1)" : key) } };

/** The hooks that a run calls, and what its caller then sees. */
async function run({ project, ...request }, more = {}) {
  const { value } = await loadConfig(".", {
    dialect: dialects.terraform,
    files: { list: async () => ["main.tf"], read: async () => Buffer.from('resource "db_user" "admin" {}') },
    resolveModule: () => undefined,
  });
  const seen = [];
  const caller = {
    report: (diagnostics) => seen.push(...diagnostics),
    watch: (_, work) => work((event) => seen.push(event)),
    ...more,
  };
  const hooks = maskedHooks(caller, { ...request, project: { root: value.root, ...project } });
  const emit = (event, operation = { kind: "plan", state: emptyState }) =>
    hooks.watch(operation, async (listener) => listener(event));
  return { hooks, emit, seen };
}

describe("the caller's secrets", () => {
  const address = addressOf("admin");
  const secrets = ["hunter2"];
  const identity = (text) =>
    objectValue(new Map(Object.entries({ name: stringValue(text), zone: stringValue("a"), project: dynamicNull })));

  it.each([
    ["invocationProgress", (text) => ({ message: `sent ${text}` })],
    ["invocationFailed", (text) => ({ message: `refused ${text}` })],
    ["provisionOutput", (text) => ({ address, output: `echo ${text}` })],
    ["importPrepare", (text) => ({ address, id: `user/${text}` })],
    ["importFound", (text) => ({ address, id: `user/${text}`, count: 1 })],
    ["importStart", (text) => ({ address, id: "", identity: identity(text) })],
    ["importDone", (text) => ({ address, id: text, identity: identity(text) })],
    ["refreshStart", (text) => ({ address, id: { key: "id", value: text } })],
    ["applyDone", (text) => ({ address, action: "create", id: { key: "name", value: text } })],
    ["applyStart", () => ({ address, action: "create", id: undefined })],
    ["readStart", () => ({ address })],
  ])("do not reach a listener in the event %s", async (kind, quoting) => {
    const { emit, seen } = await run({ secrets });
    await emit({ kind, ...quoting("hunter2") });
    expect(seen).toStrictEqual([{ kind, ...quoting(hidden) }]);
  });

  it("are masked in diagnostics, and in the findings beside a plan", async () => {
    const showPlan = async (planned, findings) => [planned, findings];
    const { hooks, seen } = await run({ secrets }, { showPlan });
    hooks.report([{ ...error("No hunter2."), summary: "Bad hunter2" }], "plan");
    expect(seen).toEqual([{ ...error(`No ${hidden}.`), summary: `Bad ${hidden}` }]);
    expect(await hooks.showPlan("plan", [error("hunter2")])).toEqual(["plan", [error(hidden)]]);
  });

  it("leave the caller's other hooks as they are", async () => {
    const reviewers = [{}];
    const { hooks } = await run({ secrets }, { reviewers });
    expect([hooks.reviewers, hooks.showPlan]).toEqual([reviewers, undefined]);
  });
});

describe("a secret that is also a name stays in the address of", () => {
  const address = addressOf("old", "admin");
  const state = { ...emptyState, resources: new Map([["", { ...address, instances: new Map([["admin", {}]]) }]]) };
  const plan = { priorState: emptyState, changes: [{ address, previousAddress: address }] };
  const instance = 'db_user.old["admin"]';

  it.each([
    { what: "a declared resource", name: "db_user.admin" },
    { what: "a stored instance, during the plan", operation: { kind: "plan", state } },
    {
      what: "a stored instance, during the apply",
      operation: { kind: "apply", plan: { priorState: state, changes: [] } },
    },
    { what: "a planned instance", operation: { kind: "apply", plan } },
    { what: "an instance of a saved plan", earlierPlan: plan },
    { what: "no unknown instance", want: `db_user.old["${hidden}"]` },
  ])("$what", async ({ name = instance, want = name, operation, earlierPlan }) => {
    const { hooks, emit, seen } = await run({ secrets: ["admin"], earlierPlan });
    if (operation) await emit({ kind: "readStart", address }, operation);
    hooks.report([error(`See ${name} for admin.`)], "apply");
    expect(seen.at(-1)).toEqual(error(`See ${want} for ${hidden}.`));
  });
});

it.each([
  ["is hidden if it is another root's secret", { otherStates }, "(sensitive value 1)"],
  ["is shown with -show-sensitive", { otherStates, showSensitive: true }, "k3y"],
  ["is shown in a root that reads no other", {}, "k3y"],
])("an instance key in events and diagnostics %s", async (_, project, want) => {
  const errorAbout = (key) => {
    const name = `db_user.admin["${key}"]`;
    return { ...error(`${name} failed.`), summary: `No ${name}`, address: name, note: `This error is about ${name}.` };
  };
  const eventsAbout = (key) => {
    const action = { module: [{ name: "m", key }], action: { type: "db_backup", name: "a" }, key };
    const trigger = { resource: addressOf("admin", key), event: "after_create" };
    return [
      { kind: "readStart", address: addressOf("admin", key) },
      { kind: "invocationStart", invocation: { address: action } },
      { kind: "invocationDone", invocation: { address: action, trigger } },
    ];
  };
  const { hooks, emit, seen } = await run({ project });
  for (const event of eventsAbout("k3y")) await emit(event);
  hooks.report([errorAbout("k3y")], "apply");
  expect(seen).toEqual([...eventsAbout(want), errorAbout(want)]);
});

describe("progress with an instance key, during a plan in read-only mode", () => {
  const events = {
    key: { kind: "refreshStart", address: addressOf("admin", "a") },
    module: { kind: "refreshStart", address: { ...addressOf("admin"), module: [{ name: "m", key: "a" }] } },
    index: { kind: "refreshStart", address: addressOf("admin", 0) },
    other: {
      kind: "invocationStart",
      invocation: { address: { module: [], action: { type: "db_backup", name: "a" } } },
    },
  };
  const atOnce = "key, module, index, other, end";
  const afterwards = "index, other, end, key, module";
  const never = "index, other, end";
  const reader = stateOf([remoteState({ attributes: {} })]);
  const read = new Map([["data.terraform_remote_state.a", new Map()]]);
  const secret = { hasSecretSource: true };

  it.each([
    { title: "is dropped if the root can read a secret", marks: secret, want: never },
    { title: "is dropped if a remote state stays unread", state: reader, want: never },
    { title: "is dropped if the plan finds a secret", state: reader, stateReads: read, found: secret, want: never },
    { title: "waits until all remote states prove plain", state: reader, stateReads: read, want: afterwards },
    { title: "is shown if the root reads nothing", want: atOnce },
    { title: "is shown if the state has a record", marks: { ...secret, hasCurrentRecord: true }, want: atOnce },
    { title: "is shown if the state is empty", marks: secret, state: emptyState, want: atOnce },
    { title: "is shown if no marks are kept", state: reader, project: { otherStates: {} }, want: atOnce },
    { title: "is shown outside the mode", marks: secret, project: { env: {} }, want: atOnce },
  ])("$title", async ({ state = stateOf([safe({})]), stateReads = new Map(), found, project, want, ...given }) => {
    const marks = { shownKey: (key) => key, ...given.marks };
    const env = { LANDFORM_READ_ONLY: "1" };
    const { hooks, seen } = await run({ project: { env, otherStates: { marks }, stateReads, ...project } });
    const end = { kind: "end" };
    const result = await hooks.watch({ kind: "plan", state }, async (listener) => {
      for (const event of Object.values(events)) listener(event);
      Object.assign(marks, found);
      seen.push(end);
      return "the plan";
    });
    expect(seen).toEqual(want.split(", ").map((name) => events[name] ?? end));
    expect(result).toBe("the plan");
  });
});

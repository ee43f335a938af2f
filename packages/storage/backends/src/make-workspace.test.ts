import { dialects } from "@landform/dialect";
import { stateConflict } from "@landform/state";
import { describe, expect, it } from "vitest";
import { makeWorkspace } from "./make-workspace.js";

const done = (value?) => ({ kind: "done", value });
const error = (summary) => ({ severity: "error", summary, detail: "" });
const holder = { id: "r1", operation: "OperationTypeApply", info: "", who: "ana", version: "", created: "", path: "" };
const state = Buffer.from('{"version": 4, "serial": 3, "lineage": "l"}');
const held = { kind: "held", message: "held", holder };
const notLocked = expect.stringContaining("failed to lock state");

/** The requests, and then `opened` or the errors. `answers` replace those of an empty store with a free lock. */
async function make({ isConditional = false, hasLock = true, context = {}, ...answers }) {
  const requests = [];
  const request = (name, usual) => async () => {
    requests.push(name);
    return answers[name] ?? usual;
  };
  const locking = {
    tryLock: request("lock", { kind: "locked", id: "own", diagnostics: [] }),
    unlock: request("unlock", { kind: "unlocked" }),
    holder: answers.holder === "hidden" ? undefined : request("holder", done()),
  };
  const read = request("read", { value: undefined, diagnostics: [] });
  const store = { read, write: request("write", []), writesUnchanged: true, locking: hasLock ? locking : undefined };
  const conditional = isConditional ? { ...store, write: request("create", []) } : undefined;
  const { value, diagnostics } = await makeWorkspace(
    store,
    { dialect: dialects.tofu, env: {}, ...context },
    conditional,
  );
  return [requests.join(" "), ...(value === store ? ["opened"] : []), ...diagnostics.map(({ summary }) => summary)];
}

const encryption = (...diagnostics) => ({ stateEncryption: async () => ({ value: undefined, diagnostics }) });

describe("opening a workspace", () => {
  it.each([
    ["stores an empty state under a lock", {}, ["lock read write unlock", "opened"]],
    ["needs no lock", { hasLock: false, context: encryption() }, ["read write", "opened"]],
    ["creates nothing for a reader", { context: { readOnly: true } }, ["", "opened"]],
    ["keeps a state", { read: { value: state, diagnostics: [] } }, ["lock read unlock", "opened"]],
    ["keeps a state that it cannot read", { read: { diagnostics: [error("Denied")] } }, ["lock read unlock", "Denied"]],
    ["stores nothing without its key", { context: encryption(error("No key")) }, ["", "No key"]],
    ["stores nothing under another's lock", { lock: held }, ["lock", notLocked]],
    ["stores nothing if locking fails", { lock: { kind: "failed", message: "no answer" } }, ["lock", notLocked]],
    [
      "reports a lock that it cannot release",
      { write: [error("Full")], unlock: { kind: "failed", message: "no answer" } },
      ["lock read write unlock", "Full", "error unlocking state: no answer"],
    ],
  ])("%s", async (_, given, want) => {
    expect(await make(given)).toEqual(want);
  });
});

describe("opening a workspace with a conditional write", () => {
  it.each([
    ["takes no lock", {}, ["holder read create", "opened"]],
    ["needs no lock", { hasLock: false }, ["read create", "opened"]],
    ["needs no lock that shows its holder", { holder: "hidden" }, ["read create", "opened"]],
    ["goes on if the lock cannot be read", { holder: { kind: "denied" } }, ["holder read create", "opened"]],
    ["stores nothing under another's lock", { holder: done(holder) }, ["holder", notLocked]],
    ["accepts the state of a faster run", { create: [stateConflict("key")] }, ["holder read create", "opened"]],
    ["reports any other error", { create: [error("Full")] }, ["holder read create", "Full"]],
  ])("%s", async (_, given, want) => {
    expect(await make({ ...given, isConditional: true })).toEqual(want);
  });
});

it("names the holder of the lock that has stopped it", async () => {
  const store = { locking: { tryLock: async () => held } };
  const { diagnostics } = await makeWorkspace(store, { dialect: dialects.tofu, env: {} });
  expect(diagnostics).toMatchObject([{ summary: notLocked, detail: expect.stringMatching(/Who: +ana/) }]);
});

import { expect, it } from "vitest";
import { StateManager } from "./state-manager.js";
import { stateConflict } from "./state-store.js";
import { stateFileOf, terraformDialect } from "./testing.js";

function snapshot({ serial = 5, lineage = "L", value = "read" } = {}) {
  const outputs = { a: { value, type: "string" } };
  return JSON.stringify({ version: 4, terraform_version: "1.0.0", serial, lineage, outputs });
}

/** A run that has read a shared state and changed it. */
async function startRun(writesConditionally = false) {
  let lastSeen = "";
  const store = {
    text: snapshot(),
    readErrors: [],
    writesUnchanged: false,
    writesConditionally,
    async read() {
      lastSeen = store.text;
      return { value: store.readErrors.length > 0 ? undefined : Buffer.from(lastSeen), diagnostics: store.readErrors };
    },
    async write(bytes, { isForced }) {
      if (writesConditionally && !isForced && store.text !== lastSeen) return [stateConflict("the state")];
      lastSeen = bytes.toString();
      store.text = lastSeen;
      return [];
    },
  };
  const manager = new StateManager(store, terraformDialect);
  await manager.refresh();
  manager.setState(stateFileOf(snapshot({ value: "ours" })).state);
  return { store, manager };
}

it.each(
  [
    { what: "a later serial", theirs: snapshot({ serial: 6 }) },
    { what: "other content under the same serial", theirs: snapshot({ value: "theirs" }) },
    { what: "another lineage", theirs: snapshot({ lineage: "M" }) },
    { what: "an earlier serial of another lineage", theirs: snapshot({ serial: 1, lineage: "M" }) },
    { what: "something unreadable", theirs: "{" },
  ].flatMap((row) => [false, true].map((isConditional) => ({ ...row, isConditional }))),
)("never overwrites $what, not even at the second try (conditional: $isConditional)", async (row) => {
  const { store, manager } = await startRun(row.isConditional);
  store.text = row.theirs;
  const conflict = [{ summary: "State changed during the run" }];
  expect([await manager.persist(), await manager.persist()]).toMatchObject([conflict, conflict]);
  expect(store.text).toBe(row.theirs);
});

it.each([
  { what: "reformats the snapshot", served: `${snapshot()}\n` },
  { what: "still serves an earlier one", served: snapshot({ serial: 4, value: "earlier" }) },
])("sees no conflict if the server $what", async ({ served }) => {
  const { store, manager } = await startRun();
  store.text = served;
  expect(await manager.persist()).toEqual([]);
  expect(store.text).toContain("ours");
});

it("does not write if it cannot see what it would replace", async () => {
  const { store, manager } = await startRun();
  store.readErrors = [{ severity: "error", summary: "unreachable", detail: "" }];
  expect(await manager.persist()).toEqual(store.readErrors);
  expect(store.text).toBe(snapshot());
});

it("forces only the write of a forced push", async () => {
  const { store, manager } = await startRun();
  store.text = snapshot({ serial: 6 });
  manager.replace(stateFileOf(snapshot({ lineage: "M", value: "pushed" })), { force: true });
  expect(await manager.persist()).toEqual([]);
  store.text = snapshot({ serial: 9 });
  manager.setState(stateFileOf(snapshot({ value: "later" })).state);
  expect(await manager.persist()).toMatchObject([{ summary: "State changed during the run" }]);
});

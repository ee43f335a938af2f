import { expect, it } from "vitest";
import { locateSecrets } from "../store/secret-spans.js";
import { secretsStore, variableRow, versionRow, workspaceRow } from "../testdata/secrets-store.mjs";
import { learnOldSecrets } from "./learn-old-secrets.js";

/** The known secrets, and then the errors. */
async function learn(tables, cache = new Map()) {
  const store = secretsStore({ workspaces: [workspaceRow("app")], ...tables });
  const errors = [];
  await learnOldSecrets(store, "app", ({ message }) => void errors.push(message), cache);
  return [...store.secrets(), ...errors];
}

function holding(id, ...texts) {
  const row = versionRow(id, "app", texts);
  return { ...row, secretSpans: locateSecrets(Buffer.from(row.content), texts) };
}

it.each([
  [null, "app input token-1"],
  ["run-7", "app input token-1 run-7"],
])("learns the variables, with the latest run %s", async (latestRunId, want) => {
  const workspaces = [workspaceRow("app", { latestRunId })];
  expect(await learn({ workspaces, variables: [variableRow("token-1")] })).toEqual([want]);
});

it("learns nothing about a workspace that has been deleted", async () => {
  expect(await learn({ workspaces: [], variables: [variableRow("token-1")] })).toEqual([]);
});

it("links each located text to the newest version that has it, and goes on after damage", async () => {
  const damaged = { ...holding("v2", "token-2"), content: "damaged" };
  const stateVersions = [holding("v3", "token-3"), damaged, holding("v1", "token-1", "token-3")];
  expect(await learn({ stateVersions, variables: [variableRow("damaged")] })).toEqual([
    "app input token-3 v3",
    "app input token-1 v1",
    "variable damaged is damaged",
    "state v2 is damaged",
  ]);
});

it("learns all outputs that a source has ever had, and reads them once", async () => {
  const workspaces = [workspaceRow("app", { codeReads: ["db"] }), workspaceRow("db")];
  const damaged = versionRow("v2", "db", [], { content: "damaged" });
  const stateVersions = [versionRow("v3", "db", ["token-3"]), damaged, versionRow("v1", "db", ["token-1"])];
  const [cache, want] = [new Map(), ["app input token-3", "app input token-1"]];
  expect(await learn({ workspaces, stateVersions }, cache)).toEqual([...want, "state v2 is damaged"]);
  expect(await learn({ workspaces }, cache)).toEqual(want);
});

import { describe, expect, it } from "vitest";
import { saveSecrets } from "../../store/known-secrets.js";
import { recordRow, secretsStore, variableRow, versionRow, workspaceRow } from "../../testdata/secrets-store.mjs";
import { rememberSecrets, rememberSet, rememberVariable, secretsForJob, secretsForPages } from "./remember-secrets.js";

const app = workspaceRow("app", { codeReads: ["db"], stateVersionId: "v1", setIds: ["set"] });
const db = workspaceRow("db", { stateVersionId: "db1", setIds: ["set"] });
const stateVersions = [versionRow("v1", "app", ["held-1"]), versionRow("db1", "db", ["db-token", ["eu-west-1"]])];
const storeWith = (tables) => secretsStore({ workspaces: [app, db], stateVersions, ...tables });
const recorded = { journalEntries: [recordRow({ lineage: "l", serial: 1 })] };

describe("a run or a write of the state", () => {
  const variables = [variableRow("token-1")];
  const frozen = JSON.stringify({ variables: [variableRow("frozen-1")] });
  const runArtifacts = [{ runId: "run", name: "variables", content: frozen }];

  it.each([
    ["without a record, outputs too", {}, ["input token-1", "input db-token", "element eu-west-1"]],
    ["with a record, only variables", recorded, ["input token-1"]],
    ["without a state, only variables", { workspaces: [{ ...app, stateVersionId: null }, db] }, ["input token-1"]],
    ["in a deleted workspace, nothing", { workspaces: [] }, []],
    [
      "in a run, its own values too",
      { ...recorded, runs: [{ id: "run", kind: "plan" }], runArtifacts },
      ["input frozen-1 run", "input token-1 run"],
    ],
    ["in a drift check, no link to it", { ...recorded, runs: [{ id: "run", kind: "drift" }] }, ["input token-1"]],
  ])("remembers %s", async (_, tables, want) => {
    const store = storeWith({ variables, ...tables });
    await rememberSecrets(store, { workspaceId: "app", runId: tables.runs?.[0].id });
    expect(store.secrets()).toEqual(want.map((each) => `app ${each}`));
  });
});

describe("a variable", () => {
  const shared = variableRow("token-1", { workspaceId: null, setId: "set" });
  const plain = { ...shared, isSensitive: false };

  it.each([
    ["of a workspace is remembered at once", variableRow("token-1"), undefined, ["app"]],
    ["of a set is remembered when it is marked", shared, plain, ["app", "db"]],
    ["of a set waits if it is new", shared, undefined, []],
    ["of a set waits if it was sensitive already", shared, shared, []],
    ["of a set waits if its value is new too", shared, { ...plain, value: "other-1" }, []],
  ])("%s", async (_, variable, before, workspaces) => {
    const store = storeWith({});
    await rememberVariable(store, variable, before);
    expect(store.secrets()).toEqual(workspaces.map((id) => `${id} input token-1`));
  });

  it.each([
    ["all its workspaces", shared, undefined, ["app", "db"]],
    ["one of them", shared, ["db"], ["db"]],
    ["them as a credential", { ...shared, category: "env" }, undefined, []],
    ["them, and is damaged", { ...shared, value: "damaged" }, undefined, []],
  ])("of a set that leaves %s", async (_, variable, only, workspaces) => {
    const store = storeWith({ variables: [variable] });
    await rememberSet(store, "set", only);
    expect(store.secrets()).toEqual(workspaces.map((id) => `${id} input token-1`));
  });
});

describe("the texts to hide", () => {
  async function storeWithOldSecrets() {
    const store = storeWith({
      ...recorded,
      variables: [variableRow("mistake-1", { isSensitive: false }), variableRow("token-1")],
    });
    const inputs = ["held-1", "unused-1", "mistake-1", "token-1"].map((text) => ({ text, origin: "input" }));
    const elements = ["eu-west-1", "old-element"].map((text) => ({ text, origin: "element" }));
    await saveSecrets(store, "app", [...inputs, ...elements]);
    return store;
  }

  it("on a page are all but a plain variable's, and the elements that their marks hide", async () => {
    const texts = await secretsForPages(await storeWithOldSecrets(), app);
    expect(texts).toEqual(["held-1", "unused-1", "token-1", "old-element", "db-token"]);
  });

  it("in a job include only those old ones that a state holds", async () => {
    const store = await storeWithOldSecrets();
    expect(await secretsForJob(store, { workspaceId: "app", runId: "run" })).toEqual(["held-1", "db-token"]);
    expect(await secretsForJob(store, { workspaceId: "deleted", runId: "run" })).toEqual([]);
  });
});

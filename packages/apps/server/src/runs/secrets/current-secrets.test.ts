import { expect, it } from "vitest";
import { secretsStore, variableRow, versionRow, workspaceRow } from "../../testdata/secrets-store.mjs";
import { currentSecrets, secretsOfOutputs, secretsOfVariables } from "./current-secrets.js";

const described = (secrets) => secrets.map(({ origin, text }) => `${origin} ${text}`);

it.each([
  [{}, ["input token-1"]],
  [{ isSensitive: false }, []],
  [{ category: "env" }, ["environment token-1"]],
  [{ category: "env", key: "TF_VAR_key" }, ["input token-1"]],
  [{ category: "env", key: "MY_TF_VAR_key" }, ["environment token-1"]],
  [{ value: "postgres" }, []],
  [{ value: "line-1\nline-1" }, ["input line-1\nline-1", "input line-1"]],
])("remembers of the variable %j the texts %j", (columns, want) => {
  expect(described(secretsOfVariables([variableRow("token-1", columns)]))).toEqual(want);
});

it.each([
  ['"token-1"', ["input token-1"]],
  ["1234567", ["input 1234567"]],
  ["12345678901234567890", ["input 12345678901234567890"]],
  ['{"a": ["token-1", null, true], "b": "token-2"}', ["element token-1", "element token-2"]],
])("remembers of the sensitive output %s the texts %j", (value, want) => {
  const plain = '"p": {"value": "plain-1", "type": "string"}';
  for (const colon of [":", " : "]) {
    const state = `{"outputs": {${plain}, "o": {"value": ${value}, "type": "string", "sensitive"${colon}true}}}`;
    expect(described(secretsOfOutputs(Buffer.from(state)))).toEqual(want);
  }
});

it("finds no output in a state that is missing or encrypted", () => {
  expect([secretsOfOutputs(undefined), secretsOfOutputs(Buffer.from("encrypted"))]).toEqual([[], []]);
});

it("takes the outputs only of sources that share a readable state", async () => {
  const sources = [["db"], ["private", { sharesState: false }], ["damaged"]];
  const app = workspaceRow("app", { codeReads: sources.map(([id]) => id) });
  const store = secretsStore({
    workspaces: [app, ...sources.map(([id, columns]) => workspaceRow(id, { stateVersionId: id, ...columns }))],
    stateVersions: sources.map(([id]) => versionRow(id, id, [`${id}-token`], id === "damaged" ? { content: id } : {})),
    variables: [variableRow("token-1")],
  });
  expect(described(await currentSecrets(store, app))).toEqual(["input token-1", "input db-token"]);
});

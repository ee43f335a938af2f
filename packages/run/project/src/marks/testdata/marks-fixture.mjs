// Plans, configurations and outside secrets for the tests of the record of marks.
import { conceal, dynamicNull, objectValue, stringValue } from "@landform/cty";
import { placeOf } from "../../../../../../tests/support/journal-notation.js";
import { stateWith } from "../../../../../../tests/support/marks-notation.js";
import { loadText } from "../../../../../language/config/src/testing/load-text.js";

export const reader = "data.terraform_remote_state.r";

export async function rootOf(source) {
  return (await loadText({ "main.tf": source })).value.root;
}

/** `concealed` names the attribute of the new value that comes from `var.k`. */
export function changeOf(action, text, { from = text, concealed } = {}) {
  const members = concealed ? { [concealed]: conceal(stringValue("x"), "var.k") } : {};
  const after = action === "delete" ? dynamicNull : objectValue(members);
  return { ...placeOf(text), previousAddress: placeOf(from).address, change: { action, after } };
}

export function planOf(members = {}) {
  const lists = { changes: [], drift: [], targets: [], excludes: [], deferred: [] };
  const states = { previousRunState: stateWith({}), priorState: stateWith({}) };
  return { mode: "normal", metadata: { lineage: "l", serial: 1 }, ...lists, ...states, ...members };
}

/** `outputs` are the secret ones that `reader` has read, and `inputs` the variables that take a secret. */
export function sourcesOf({ outputs = [], inputs, keys = [], ...members } = {}) {
  return {
    variables: undefined,
    hasSecret: () => outputs.length > 0 || inputs !== undefined,
    hasSecretInput: () => inputs !== undefined,
    received: () => inputs && { variables: new Set(inputs), reads: new Map() },
    readOutputs: () => new Map([[reader, new Map(outputs.map((name) => [name, `output ${name}`]))]]),
    keyTest: () => (key) => keys.includes(key),
    hasSecretForEach: () => keys.length > 0,
    unplannedVariables: () => [],
    save: () => [{ outputs }],
    ...members,
  };
}

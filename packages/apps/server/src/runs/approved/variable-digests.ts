import { createHmac } from "node:crypto";
import type { Store } from "../../database/database.js";
import { digestKey } from "../../store/inputs.js";
import type { Variable } from "../../store/variables.js";
import { readFrozenVariables } from "../frozen-variables.js";
import type { Values } from "./rule.js";

/** The workspace's variables in a run, without their values. Undefined once the run has ended. */
export async function digestsOfVariables(store: Store, runId: string): Promise<Values | undefined> {
  const variables = await readFrozenVariables(store, runId);
  return variables && digestVariables(store, variables);
}

/** Each variable has its revision as a second digest, because a migration knows only that. */
export async function digestVariables(store: Store, variables: readonly Variable[]): Promise<Values> {
  if (variables.length === 0) return {};
  const secret = await digestKey(store);
  const entries = variables.map((variable) => {
    const { id, version, category, key, value, isHcl } = variable;
    const digest = createHmac("sha256", secret).update(JSON.stringify([category, key, isHcl, value]));
    return [nameOfVariable(variable), [digest.digest("base64url").slice(0, 22), `${id} ${version}`]];
  });
  return Object.fromEntries(entries);
}

/** The variable's key in `Values`. */
export function nameOfVariable({ category, key }: Variable): string {
  return `${category} ${key}`;
}

import type { Store } from "../../database/database.js";
import { type RunVariables, readRunVariables } from "../../store/runs.js";
import { readVariableDigests } from "../../store/since-approval.js";
import { haveSameValues } from "../approved/deployed-inputs.js";
import type { Values } from "../approved/rule.js";
import { digestsOfVariables, digestVariables, nameOfVariable } from "../approved/variable-digests.js";
import type { EffectiveVariable } from "../effective-variables.js";
import { readFrozenVariables } from "../frozen-variables.js";

export interface VariableChange {
  /** `run` is a `-var` value. The others are variables of the workspace and its sets. */
  readonly category: "run" | "terraform" | "env";
  readonly key: string;
  readonly kind: "added" | "changed" | "removed";
}

/** How a run's variables differ from the approved ones. Undefined once the run has ended, or if the approval has no record. */
export async function changedVariables(
  store: Store,
  runId: string,
  approvedRunId: string,
): Promise<readonly VariableChange[] | undefined> {
  const variables = await readFrozenVariables(store, runId);
  if (variables === undefined) return undefined;
  // The approved run may still be applying.
  const approved =
    (await digestsOfVariables(store, approvedRunId)) ?? (await readVariableDigests(store, approvedRunId));
  if (approved === undefined) return undefined;
  return [
    ...compareRunValues(await readRunVariables(store, approvedRunId), await readRunVariables(store, runId)),
    ...compareVariables(approved, await digestVariables(store, variables), variables),
  ].sort((a, b) => a.key.localeCompare(b.key, "en"));
}

function compareRunValues(approved: RunVariables, present: RunVariables): readonly VariableChange[] {
  const byKey = (values: RunVariables) => new Map(values.map((each) => [each.key, each]));
  const [old, next] = [byKey(approved), byKey(present)];
  return [...new Set([...old.keys(), ...next.keys()])].flatMap((key): readonly VariableChange[] => {
    const [before, after] = [old.get(key), next.get(key)];
    if (before && after && haveSameValues([before], [after])) return [];
    return [{ category: "run", key, kind: before === undefined ? "added" : after ? "changed" : "removed" }];
  });
}

function compareVariables(
  approved: Values,
  present: Values,
  variables: readonly EffectiveVariable[],
): readonly VariableChange[] {
  const written = variables.flatMap((variable): readonly VariableChange[] => {
    const { category, key } = variable;
    const [before, after = []] = [approved[nameOfVariable(variable)], present[nameOfVariable(variable)]];
    if (before === undefined) return [{ category, key, kind: "added" }];
    return isUnchanged(variable, before, after) ? [] : [{ category, key, kind: "changed" }];
  });
  const removed = Object.keys(approved)
    .filter((name) => present[name] === undefined)
    .map(
      (name): VariableChange => ({
        category: name.startsWith("env ") ? "env" : "terraform",
        key: name.slice(name.indexOf(" ") + 1),
        kind: "removed",
      }),
    );
  return [...written, ...removed];
}

/**
 * Values count only for a variable that was never sensitive, so that the result cannot confirm a guess of a secret. A
 * variable that has replaced the approved one cannot show that.
 */
function isUnchanged(variable: EffectiveVariable, before: readonly string[], after: readonly string[]): boolean {
  const { id, version, isSensitive } = variable;
  if (before.includes(`${id} ${version}`)) return true;
  const isSameVariable = before.some((revision) => revision.startsWith(`${id} `));
  return isSameVariable && !isSensitive && after.some((digest) => before.includes(digest));
}

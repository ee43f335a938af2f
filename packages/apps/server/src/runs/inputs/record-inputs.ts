import { createHash } from "node:crypto";
import type { Store } from "../../database/database.js";
import { listAuditEvents } from "../../store/audit-events.js";
import { previousRunOfConfiguration } from "../../store/configuration-runs.js";
import { findConfiguration } from "../../store/configurations.js";
import { findRun, type Run, readRunVariables } from "../../store/runs.js";
import type { Variable } from "../../store/variables.js";
import type { RunChange } from "../change-run.js";
import type { EffectiveVariable } from "../effective-variables.js";
import { identityOf, variablesOfRun } from "../frozen-variables.js";
import { changedVariables } from "./changed-variables.js";
import { type InputRecord, type Override, readInputRecord, saveInputRecord, variableFor } from "./input-record.js";

/** Record the inputs of a run whose turn has come. Its log reports the stored values that hide a newer variable. */
export async function recordInputs(change: RunChange): Promise<void> {
  const { transaction, workspace, run } = change;
  const { frozen } = await variablesOfRun(transaction, run.id, workspace);
  const approvedRun = await findRun(transaction, workspace.approvedRunId);
  const record: InputRecord = {
    version: 1,
    approved: approvedRun ? { runId: approvedRun.id, configurationId: approvedRun.configurationId } : null,
    variables: frozen.map(({ category, key, setId }) => ({ category, key, setId })),
    overrides: await overridesOf(change, frozen),
    changedVariables: approvedRun && (await changedVariables(transaction, run.id, approvedRun.id)),
  };
  await saveInputRecord(transaction, run.id, record);
  const warning = hiddenVariablesWarning(record);
  // A group can pause a run, which then has a second turn.
  if (warning !== undefined && run.attempt === 0) await change.log(`Warning: ${warning}\n\n`);
}

/** Undefined if no stored value hides a newer variable. */
export function hiddenVariablesWarning({ overrides }: InputRecord): string | undefined {
  const names = overrides.filter(({ hidesNewerValue }) => hidesNewerValue).map(({ key }) => key);
  if (names.length === 0) return undefined;
  const [values, them] = names.length === 1 ? ["value", "it"] : ["values", "them"];
  return `This run ignores the workspace's newer ${values} of ${names.join(", ")}. It keeps the -var or TF_VAR_ ${values} of an earlier run. To use the workspace's, apply from the command line without ${them}.`;
}

async function overridesOf(change: RunChange, variables: readonly EffectiveVariable[]): Promise<readonly Override[]> {
  const values = await readRunVariables(change.transaction, change.run.id);
  const earlierRuns = values.length === 0 ? [] : await possibleSources(change);
  const overrides: Override[] = [];
  for (const { key, value } of values) {
    const variable = variableFor(variables, key);
    const present = variable === undefined ? null : digestOf(variable);
    const source = earlierRuns.find((earlier) => earlier.values.get(key) === value);
    const original = source === undefined ? present : await originalIn(change, source, key, variable);
    const isHidden = variable !== undefined && isOverriddenBy(value, variable);
    overrides.push({ key, original, hidesNewerValue: isHidden && original !== present });
  }
  return overrides;
}

interface EarlierRun {
  readonly run: Run;
  readonly values: ReadonlyMap<string, string>;
  readonly record: InputRecord | undefined;
}

/** The runs from which this one may have its values. A command uploads anew, so its run has none. */
async function possibleSources({ transaction, workspace, run }: RunChange): Promise<readonly EarlierRun[]> {
  const previousId = await previousRunOfConfiguration(transaction, run);
  const sources: EarlierRun[] = [];
  for (const id of new Set([workspace.approvedRunId, workspace.appliedRunId, previousId ?? null])) {
    const earlier = await findRun(transaction, id);
    if (earlier === undefined || (run.follows === null && earlier.configurationId !== run.configurationId)) continue;
    const values = new Map((await readRunVariables(transaction, earlier.id)).map(({ key, value }) => [key, value]));
    sources.push({ run: earlier, values, record: await readInputRecord(transaction, earlier.id) });
  }
  return sources;
}

async function originalIn(
  { transaction, workspace }: RunChange,
  { run, record }: EarlierRun,
  key: string,
  variable: EffectiveVariable | undefined,
): Promise<Override["original"]> {
  const recorded = record?.overrides.find((each) => each.key === key);
  if (recorded !== undefined) return recorded.original;
  if (variable === undefined) return null;
  return (await isWrittenAfterUpload(transaction, workspace.organization, variable, run)) ? null : digestOf(variable);
}

/** For a run without a record. A command sends its values together with its upload. */
async function isWrittenAfterUpload(store: Store, organization: string, { id }: Variable, run: Run): Promise<boolean> {
  const upload = await findConfiguration(store, run.configurationId);
  const filter = { parts: [id], isDone: true, from: upload?.createdAt ?? run.createdAt };
  return (await listAuditEvents(store, organization, { number: 1, size: 1 }, filter)).items.length > 0;
}

/** A sensitive value is never compared, so that the result cannot confirm a guess of it. */
function isOverriddenBy(expression: string, { category, value, hasPriority, isSensitive }: EffectiveVariable): boolean {
  if (hasPriority && category === "terraform") return false;
  return isSensitive || (expression !== value && expression !== JSON.stringify(value));
}

function digestOf(variable: EffectiveVariable): string {
  return createHash("sha256").update(identityOf(variable)).digest("base64url");
}

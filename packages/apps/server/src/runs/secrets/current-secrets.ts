import { isRecord } from "@landform/diagnostics";
import { isPlainWord, partsOf } from "@landform/plan";
import { formatExactly, isLongNumber } from "@landform/state/exact-numbers";
import type { Store } from "../../database/database.js";
import { anyOf } from "../../database/expressions.js";
import { secretsIn } from "../../environment/variable-secrets.js";
import { findDependencies } from "../../store/dependencies.js";
import type { Secret } from "../../store/known-secrets.js";
import { outputsOfState } from "../../store/state-file.js";
import { readState } from "../../store/state-versions.js";
import type { Variable } from "../../store/variables.js";
import { visibleTo } from "../../store/workspace-list.js";
import type { Workspace } from "../../store/workspaces.js";
import { effectiveVariables } from "../effective-variables.js";
import { ignoreDamage } from "./ignore-damage.js";

/** The texts of the workspace's sensitive variables, and of the sensitive outputs that it reads. */
export async function currentSecrets(store: Store, workspace: Workspace): Promise<readonly Secret[]> {
  return [
    ...secretsOfVariables(await effectiveVariables(store, workspace)),
    ...(await upstreamSecrets(store, workspace)),
  ];
}

/** The texts of the sensitive outputs that the workspace reads. */
export async function upstreamSecrets(store: Store, workspace: Workspace): Promise<readonly Secret[]> {
  const secrets: (readonly Secret[])[] = [];
  for (const { stateVersionId } of await readableSources(store, workspace))
    secrets.push((await readState(store, stateVersionId).then(secretsOfOutputs).catch(ignoreDamage)) ?? []);
  return secrets.flat();
}

export function secretsOfVariables(variables: readonly Variable[]): readonly Secret[] {
  return variables
    .filter(({ isSensitive }) => isSensitive)
    .flatMap((variable) => {
      const isInput = variable.category === "terraform" || /^TF_(VAR_|CLI_ARGS)/.test(variable.key);
      return secretsOfTexts(secretsIn(variable), isInput ? "input" : "environment");
    });
}

export function secretsOfOutputs(state: Buffer | undefined): readonly Secret[] {
  // Most states have no sensitive output, and need not be parsed.
  if (state === undefined || !/"sensitive"\s*:\s*true/.test(state.toString("latin1"))) return [];
  return Object.values(outputsOfState(state))
    .filter(({ sensitive }) => sensitive)
    .flatMap(({ value }) => secretsOfTexts(textsIn(value), typeof value === "object" ? "element" : "input"));
}

/**
 * Each part that masking finds by itself, such as a line of a key, is a secret of its own. So a state that holds only the
 * first line does not give a job the whole key. Short texts and plain words are left out: a first value such as
 * "postgres" would hide ordinary values for good.
 */
export function secretsOfTexts(texts: readonly string[], origin: Secret["origin"]): readonly Secret[] {
  return [...new Set(texts.flatMap(partsOf))].filter((text) => !isPlainWord(text)).map((text) => ({ text, origin }));
}

/** Code and states can name any workspace, so only those count that share their state with `reader`. */
export async function readableSources(store: Store, reader: Workspace): Promise<readonly Workspace[]> {
  const sources = (await findDependencies(store, [reader])).map(({ source }) => source);
  if (sources.length === 0) return [];
  const { id, organization, projectId: project } = reader;
  const holder = { role: "state", organization, workspaceId: null, teams: [], reader: { id, project } } as const;
  const readable = await store.query
    .selectFrom("workspaces")
    .select("id")
    .where("id", "=", anyOf(sources.map((source) => source.id)))
    .where((eb) => eb.and(visibleTo(holder, organization)))
    .execute();
  return sources.filter((source) => readable.some((each) => each.id === source.id));
}

function textsIn(value: unknown): readonly string[] {
  if (typeof value === "number" || isLongNumber(value)) return [formatExactly([value]).slice(1, -1)];
  if (typeof value === "string") return [value];
  return Array.isArray(value) || isRecord(value) ? Object.values(value).flatMap(textsIn) : [];
}

import { z } from "zod";
import type { Store } from "../../database/database.js";
import { type VariableWinner, variableSourceKinds } from "../../job/protocol.js";
import { readArtifact, saveArtifact, sealArtifact } from "../../store/run-artifacts.js";
import type { Variable } from "../../store/variables.js";
import type { VariableChange } from "./changed-variables.js";

/** The artifact `inputs`: what the workspace had when the run's turn came. Unlike the run's variables, it outlasts the run. */
export interface InputRecord {
  readonly version: 1;
  /** Null if the workspace had no approved inputs. */
  readonly approved: ApprovedFiles | null;
  /** Those of the workspace and its sets. */
  readonly variables: readonly VariableName[];
  /** One for each of the run's `-var` values. */
  readonly overrides: readonly Override[];
  /** Since the approval. Undefined if that has no record of its variables, and for a run of 0.9. */
  readonly changedVariables?: readonly VariableChange[] | undefined;
}

export interface ApprovedFiles {
  readonly runId: string;
  readonly configurationId: string;
}

export type VariableName = Pick<Variable, "category" | "key" | "setId">;

export interface Override {
  readonly key: string;
  /** Identifies the workspace's value at the time when a client gave this one. Null if the workspace had none. */
  readonly original: string | null;
  /** The run has taken its value from an earlier run, and the workspace has got another value since. */
  readonly hidesNewerValue: boolean;
}

export async function saveInputRecord(store: Store, runId: string, record: InputRecord): Promise<void> {
  await saveArtifact(store, await sealArtifact(store.keys, runId, "inputs", Buffer.from(JSON.stringify(record))));
}

/** Undefined until the run's turn has come, and for a run of a release before 0.9. */
export async function readInputRecord(store: Store, runId: string): Promise<InputRecord | undefined> {
  const content = await readArtifact(store, runId, "inputs");
  return content && JSON.parse(content.toString());
}

/** The variable of the workspace or a set that gives the input variable `name` a value. */
export function variableFor<Each extends VariableName>(variables: readonly Each[], name: string): Each | undefined {
  return (
    variables.find(({ category, key }) => category === "terraform" && key === name) ??
    variables.find(({ category, key }) => category === "env" && key === `TF_VAR_${name}`)
  );
}

const storedSources = z.object({
  version: z.literal(1),
  variables: z.array(z.object({ name: z.string(), kind: z.enum(variableSourceKinds), file: z.string().optional() })),
});

/** Undefined without a plan. A job writes this artifact, so it may contain anything. */
export async function readWinners(store: Store, runId: string): Promise<readonly VariableWinner[] | undefined> {
  const content = await readArtifact(store, runId, "sources");
  try {
    return content && storedSources.parse(JSON.parse(content.toString())).variables;
  } catch {
    return undefined;
  }
}

import type { Dialect } from "@landform/addrs";
import type { Value } from "@landform/cty";
import type { Diagnostic, Log, WithDiagnostics } from "@landform/diagnostics";
import type { BlockSchema } from "@landform/schema";
import type { StateStore } from "@landform/state";

/** The workspace that always exists. */
export const defaultWorkspace = "default";

/** Where a configuration keeps its states, one for each workspace. */
export interface Backend {
  /** False: `default` is the only one, and no other can be opened. */
  readonly hasWorkspaces: boolean;
  /** `default` first, the others by name. */
  workspaces(): Promise<WithDiagnostics<readonly string[]>>;
  /** Open a workspace's store, creating the workspace if necessary. The value is undefined after an error. */
  open(workspace: string): Promise<WithDiagnostics<StateStore | undefined>>;
  /** Deletes a workspace with its state, whatever is in it. */
  deleteWorkspace(workspace: string): Promise<readonly Diagnostic[]>;
}

/** The settings of the run that uses a backend. */
export interface BackendContext {
  readonly dialect: Dialect;
  /** Environment variables, which supply defaults for arguments. */
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly log: Log;
  /** Where relative paths start; the process's working directory when not given. */
  readonly directory?: string;
}

/** A backend diagnostic, which never contains secrets. `argument` names the invalid or missing argument. */
export interface BackendProblem extends Diagnostic {
  readonly argument?: string;
}

/** A kind of backend: its configuration schema and its constructor. */
export interface BackendType {
  readonly name: string;
  readonly schema: BlockSchema;
  /** Validate the arguments without network access. `config` is wholly known and has the schema's implied type. */
  readonly check?: (config: Value, context: BackendContext) => readonly BackendProblem[];
  /** Load the backend's client and create the backend. `config` must have passed `check`. */
  create(config: Value, context: BackendContext): Promise<CreatedBackend>;
}

export interface CreatedBackend {
  /** Undefined with an error. */
  readonly value: Backend | undefined;
  readonly diagnostics: readonly BackendProblem[];
}

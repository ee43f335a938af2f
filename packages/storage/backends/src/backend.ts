import type { Value } from "@landform/cty";
import type { Diagnostic, Log, WithDiagnostics } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import type { BlockSchema } from "@landform/schema";
import type { State, StateEncryption, StateStore } from "@landform/state";
import type { ProcessEnvironment } from "@landform/system";
import type { Patience } from "./patience.js";
import type { StateLocator } from "./state-locator.js";
import type { RemoteWorkspace } from "./tfe/remote-workspace.js";
import type { WorkspaceMapping } from "./workspace-mapping.js";

/** The workspace that always exists, unless a `WorkspaceMapping` says otherwise. */
export const defaultWorkspace = "default";

/** Where a configuration keeps its states, one for each workspace. */
export interface Backend {
  /** False: `default` is the only one, and no other can be opened. */
  readonly hasWorkspaces: boolean;
  /** Only in the `cloud` and `remote` backends. */
  readonly mapping?: WorkspaceMapping;
  /** `default` first, the others by name. */
  workspaces(options?: ListOptions): Promise<WorkspaceList>;
  /** Open a workspace's store, creating the workspace if necessary. The value is undefined after an error. */
  open(workspace: string): Promise<WithDiagnostics<StateStore | undefined>>;
  /** Only in the `cloud` and `remote` backends: like `open`, but for the runs, variables and outputs on the server. */
  openRemote?(workspace: string): Promise<WithDiagnostics<RemoteWorkspace | undefined>>;
  /** Deletes a workspace with its state. Without `force`, a server may refuse to delete one that is in use. */
  deleteWorkspace(workspace: string, options?: DeleteOptions): Promise<readonly Diagnostic[]>;
}

export interface ListOptions {
  /** Include states that may as well be other roots', because a migration must leave none behind. */
  readonly isExhaustive?: boolean;
  /** Include those that have only a lock, where locks are objects beside the states. A freeze creates no state. */
  readonly withLocked?: boolean;
}

interface WorkspaceList extends WithDiagnostics<readonly string[]> {
  /** There may be more, which is no error for a plan. */
  readonly isDenied?: boolean;
  /** These can be selected too, even if only another root under the same prefix has a state in them. */
  readonly selectable?: readonly string[];
}

export interface DeleteOptions {
  readonly force?: boolean;
  /** Also delete the state of the default workspace, if the backend can. */
  readonly evenDefault?: boolean;
}

/** The settings of the run that uses a backend. */
export interface BackendContext {
  readonly dialect: Dialect;
  /** Environment variables, which supply defaults for arguments. */
  readonly env: ProcessEnvironment;
  readonly log: Log;
  /** Where relative paths start; the process's working directory when not given. */
  readonly directory?: string;
  /** States are only read: a backend need not create or change the workspace that is opened. */
  readonly readOnly?: boolean;
  /** The run may happen here although its workspace has remote execution. */
  readonly allowsLocalRun?: boolean;
  /** Called with warnings that must not wait for the end of a call, such as that the backend is not answering. */
  readonly onNotice?: ((warning: Diagnostic) => void) | undefined;
  /** The encryption of the empty state that a new workspace gets. Its value is undefined if there is none. */
  readonly stateEncryption?: () => Promise<WithDiagnostics<StateEncryption | undefined>>;
  /** Set by `createBackend`. Clients make their requests through it. */
  readonly patience?: Patience;
  readonly findService?: FindService;
  readonly stateJson?: (state: State, withResources: boolean) => Promise<StateJson>;
}

/** Discover a service of a host, with the user's token for that host. A string says why there is none. */
export type FindService = (
  hostname: string,
  id: string,
) => Promise<{ readonly url: URL; readonly token: string | undefined } | string>;

/** A state in the format of `show -json`, and the `outputs` member of that document. */
export interface StateJson {
  readonly outputs: string;
  readonly state?: string;
}

/** A backend diagnostic, which never contains secrets. `argument` names the invalid or missing argument. */
export interface BackendProblem extends Diagnostic {
  readonly argument?: string;
}

/** A kind of backend: its configuration schema and its constructor. */
export interface BackendType {
  readonly name: string;
  readonly schema: BlockSchema;
  readonly locator?: StateLocator;
  /** Validate the arguments without network access. `config` is wholly known and has the schema's implied type. */
  readonly check?: (config: Value, context: BackendContext) => readonly BackendProblem[];
  /** Load the backend's client and create the backend. `config` must have passed `check`. */
  create(config: Value, context: BackendContext): Promise<CreatedBackend>;
  /** Set if the type can create its own storage. */
  readonly bootstrap?: {
    /** The options that only apply to that, under the names that Terragrunt gives them. */
    readonly schema: BlockSchema;
    run(config: Value, request: BootstrapRequest, context: BackendContext): Promise<Bootstrapped>;
  };
}

export interface BootstrapRequest {
  /** Wholly known, and of the implied type of `bootstrap.schema`. */
  readonly options: Value;
  /** Also give storage that exists the settings that it lacks. */
  readonly updates: boolean;
  /** Like `updates`, but an S3 bucket whose settings cannot be read is left as it is. */
  readonly updatesIfReadable?: boolean;
  /** New S3 buckets have no ACLs, and a policy admits the delivery of access logs. */
  readonly disablesAcls?: boolean;
}

/** A line for each change that has been made. */
export type Bootstrapped = WithDiagnostics<readonly string[]>;

export function bootstrapFailure(message: string, changes: readonly string[] = []): Bootstrapped {
  return {
    value: changes,
    diagnostics: [{ severity: "error", summary: "Failed to bootstrap the backend", detail: message }],
  };
}

export interface CreatedBackend {
  /** Undefined with an error. */
  readonly value: Backend | undefined;
  readonly diagnostics: readonly BackendProblem[];
}

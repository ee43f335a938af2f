import type { LossReport } from "@landform/diagnostics";
import type { PlanningOptions, PlanSummary } from "landform";
import type { PlannedWorkspace, WorkspaceDependency } from "landform/internal";
import type { DialectName } from "../dialect-names.js";
import type { CliArguments } from "../environment/cli-arguments.js";
import type { IdentityRequest } from "../environment/identity-variables.js";

// A job executes its author's code, so it has no access to the database. It asks its worker, over standard input and
// output, for exactly the data of its own run. The worker trusts nothing that it says.

/** The library's plan options, as a run stores them. The job passes all of them on. */
export interface RunOptions extends PlanningOptions {
  readonly mode: NonNullable<PlanningOptions["mode"]>;
  readonly refresh: boolean;
  readonly targets: readonly string[];
  readonly replace: readonly string[];
  readonly allowsEmptyApply?: boolean;
  /** Detected from the files by default. */
  readonly dialect?: DialectName | undefined;
  /** `dialect` is that of a client, and settles only what the uploaded files leave open. */
  readonly isDialectFallback?: boolean;
  /** No setting, client or file has chosen a tool, neither for this run nor for an earlier apply. */
  readonly isToolOpen?: boolean;
  /** The last apply used the default tool only because nothing chose one, so this run may use the other. */
  readonly mayChangeTool?: boolean;
  /** A version or a constraint. It sets the release, whatever chooses the tool. */
  readonly release?: string | undefined;
  /** The client cannot render a JSON log. */
  readonly needsTextLog?: boolean;
  readonly round?: RoundRecord | undefined;
}

/** The place of a run among the rounds of one apply. */
interface RoundRecord {
  readonly version: 1;
  /** Names the directory of a later round. Without it, as in release 0.6, the round has a directory of its own. */
  readonly firstRunId?: string;
  readonly previousRunId?: string;
  /** The digest of each earlier round's remainder. */
  readonly earlierDigests?: readonly string[];
  readonly remainder?: Remainder | undefined;
  readonly nextRunId?: string;
  /** Names what earlier rounds have written and could not pass on. With it, the run waits for a person. */
  readonly omittedFiles?: string | undefined;
  /** The run's client cannot follow rounds, so what it applies is planned without them. */
  readonly mustBeLast?: boolean;
}

/** What a plan leaves to the next round. */
export interface Remainder {
  /** Identifies the deferred changes. */
  readonly digest: string;
  /** The addresses of `-replace` that the plan does not replace. */
  readonly replace: readonly string[];
}

export interface TaskVariable {
  readonly source: "workspace" | "run" | "priority";
  readonly key: string;
  readonly value: string;
  readonly isHcl: boolean;
}

export interface Identity extends IdentityRequest {
  /** A signed JWT. */
  readonly token: string;
}

export interface ProviderRelease {
  /** With its host. */
  readonly source: string;
  readonly version: string;
}

export interface Task {
  /** After an interrupted apply, `continue` recovers the state and applies the rest, and `recover` only recovers it. */
  readonly action: "plan" | "apply" | "continue" | "recover";
  /** With `continue`: why the rest waits for a person, whatever the approval covers. */
  readonly holdReason?: string | undefined;
  /** `holdReason` counts only if the rest makes a change that was deferred. */
  readonly holdsOnlyDeferred?: boolean;
  /** Another round follows this apply, and starts from the artifact `files`. */
  readonly keepsFiles?: boolean;
  /** The run does not hold the workspace's lock, so the state is read-only. */
  readonly isUnlocked: boolean;
  /** The plan may be applied later, so it is kept with the working directory. */
  readonly keepsPlan: boolean;
  /** The files come from a commit, or the run is in a group. So a pull request or another workspace may need the result. */
  readonly keepsReview: boolean;
  /** With `organization`, it says which data sources read a workspace of this server. */
  readonly host: string;
  readonly organization: string;
  readonly workspace: string;
  readonly workingDirectory: string;
  readonly options: RunOptions;
  /** What the workspace's variables add to this step's command line. */
  readonly cliArguments: CliArguments;
  /** Why the workspace's variables cannot be honoured. */
  readonly problems: readonly string[];
  readonly identities: readonly Identity[];
  readonly outputFormat: "text" | "json";
  /** In rising precedence: those of the workspace, of `cliArguments`, of the run, and with priority. */
  readonly variables: readonly TaskVariable[];
  readonly env: Readonly<Record<string, string>>;
  /** The values of sensitive variables. */
  readonly secrets: readonly string[];
  /** The input variables that they set. The run conceals these, and records what is computed from them. */
  readonly secretVariables: readonly string[];
  /** The outputs of other workspaces that are derived from their secrets. */
  readonly secretOutputs: readonly string[];
  /** A policy without a `kind` is TypeScript. An older worker takes HCL for that too, and fails the run. */
  readonly policies: readonly {
    readonly name: string;
    readonly source: string;
    readonly kind?: "typescript" | "hcl";
    readonly inputs?: Readonly<Record<string, string>>;
  }[];
  /** For policies in HCL: the workspace's tags, with those of its project. */
  readonly workspaceTags?: Readonly<Record<string, string>>;
  /** The worker adds this and the next member, which belong to its machine. */
  readonly cliConfig?: string;
  /** The directory of the worker's provider cache, if it has one. */
  readonly providerCache?: string | undefined;
  /** The private key for modules that Git fetches over SSH. */
  readonly sshKey?: string | undefined;
  /** The organization's lines of `known_hosts`. */
  readonly knownHosts?: readonly string[];
  /** If the workspace has a repository: the address of its forge, and the one at which the server relays Git to that forge. */
  readonly gitRelay?: { readonly forgeUrl: string; readonly url: string; readonly token: string } | undefined;
  /** The run's token, by the server's host. */
  readonly credentials: Readonly<Record<string, { readonly token: string }>>;
}

/** The side object that says where a state has secrets that it does not mark. A run may read it without the lock. */
export const marksName = "marks";

export const artifactNames = [
  "plan",
  "directory",
  "files",
  "html",
  "json",
  "redacted-json",
  "review",
  "changes",
  "reach",
  "outputs",
  "standing",
  "waves",
  "sources",
] as const;
export type ArtifactName = (typeof artifactNames)[number];

/**
 * The artifact `waves`. Each rollout is a list of waves, and each wave has the addresses of its members and of their objects
 * in `rollout_with`. The rollouts of a plan after an interruption follow those of the earlier plans.
 */
export interface StoredWaves {
  readonly version: 1;
  readonly rollouts: readonly (readonly (readonly string[])[])[];
  /** The checks of a whole cluster. Releases up to 0.12 did not store them. */
  readonly checks?: readonly string[];
}

/** The artifact `standing`: the sentences that end the log of a failed or interrupted apply. */
export interface StoredStanding {
  readonly version: 1;
  readonly lines: readonly string[];
}

export const variableSourceKinds = [
  "default",
  "environment",
  "file",
  "workspace",
  "command-line",
  "run",
  "priority",
] as const;

/** The source that has given an input variable its value. */
export interface VariableWinner {
  readonly name: string;
  readonly kind: (typeof variableSourceKinds)[number];
  /** For the kind `file`, its path in the upload. */
  readonly file?: string | undefined;
}

/** The artifact `sources`: where the input variables of a plan have their values from. */
export interface StoredSources {
  readonly version: 1;
  readonly variables: readonly VariableWinner[];
}

/** The artifact `reach`: whether the modules that a run has downloaded may read files outside of its working directory. */
export interface StoredReach {
  readonly version: 1;
  readonly workingDirectory: string;
  readonly downloadsMayLeave: boolean;
}

/** The artifact `outputs`: what a plan means for the workspaces that read this one. */
export interface StoredOutputs extends PlannedWorkspace {
  readonly version: 1;
}

/** The workspaces that the code of a run reads, by their names in lower case. */
export interface CodeReads {
  readonly names: readonly string[];
  /** The outputs that it takes from each. A workspace from which it may take any is left out. */
  readonly used: readonly (readonly [workspace: string, outputs: readonly string[]])[];
}

/** The reply to `readOutputs`. */
export type OutputsReply =
  | { readonly kind: "ready"; readonly above: readonly WorkspaceDependency[] }
  /** These workspaces of the run's group come first, so the job must end. */
  | { readonly kind: "early"; readonly awaited: readonly string[] };

/** An outcome lists no more, so a list of this length may be incomplete. */
export const mostChangedOutputs = 100;

/** The most that an outcome has of one `LossReport`. The apply's log has all of it. */
export const lossLimits = { addresses: 100, characters: 10_000 } as const;

export type Outcome =
  | {
      readonly kind: "planned";
      readonly hasChanges: boolean;
      readonly summary: PlanSummary;
      readonly changedAddresses: readonly string[];
      readonly changedOutputs: readonly string[];
      /** The addresses of `check` blocks and conditions. */
      readonly failedChecks: readonly string[];
      /** Why the plan must not be applied without a new approval. */
      readonly holdReason?: string | undefined;
      /** The run's files or variables name a tool. It is set only with `isToolOpen`. */
      readonly namesTool?: boolean | undefined;
      readonly remainder?: Remainder | undefined;
    }
  | {
      readonly kind: "applied";
      /** What this job has done. */
      readonly summary?: PlanSummary | undefined;
      /** After `continue`, this takes the place of `Remainder.replace`. */
      readonly leftToReplace?: readonly string[] | undefined;
      readonly losses?: readonly LossReport[] | undefined;
      /** Names what was too large for the next round, for a message. */
      readonly omittedFiles?: string | undefined;
    }
  /** `stopped`: at the worker's request, with the state saved. `paused`: after the reply `early`. */
  | { readonly kind: "failed" | "stopped" | "paused"; readonly losses?: readonly LossReport[] | undefined };

export const objectActions = [
  "create",
  "read",
  "update",
  "delete",
  "delete-then-create",
  "create-then-delete",
  // No plan has this action. The apply has found that a conditional change is not needed.
  "keep",
] as const;
export type ObjectAction = (typeof objectActions)[number];

export const objectStates = ["waiting", "running", "done", "failed"] as const;
export type ObjectState = (typeof objectStates)[number];

/** How far an apply has come with one object. */
export interface ObjectProgress {
  /** With the key of a deposed object. */
  readonly address: string;
  readonly action: ObjectAction;
  readonly state: ObjectState;
  /** A replacement has two steps, and waits between them. */
  readonly doneSteps: number;
  /** Of the steps that have ended. */
  readonly elapsedMs: number;
}

/** Data travels in the body of the message or of its reply. */
export type JobRequest =
  | { readonly kind: "log" | "readConfiguration" | "readState" | "confirmLock" | "listJournal" }
  | { readonly kind: "writeState"; readonly onlyMoves?: boolean | undefined }
  | { readonly kind: "readMarks" }
  | ({ readonly kind: "readOutputs" } & CodeReads)
  | { readonly kind: "readJournal" | "writeJournal" | "deleteJournal"; readonly name: string }
  | { readonly kind: "readArtifact" | "writeArtifact"; readonly name: ArtifactName }
  /** The body is a list of `ObjectProgress` as JSON: all objects of the apply, and then those that have changed. */
  | { readonly kind: "startProgress" | "updateProgress" }
  | { readonly kind: "keepProvider"; readonly release: ProviderRelease }
  | { readonly kind: "finish"; readonly outcome: Outcome };

export interface JobMessage {
  /** Higher than that of every earlier message. */
  readonly id: number;
  readonly request: JobRequest;
}

export type WorkerMessage =
  | { readonly kind: "start"; readonly task: Task }
  /** Start no more changes, and let the running ones finish. */
  | { readonly kind: "drain" }
  /** Interrupt the running changes too, and save what is known of them. */
  | { readonly kind: "stop" }
  | { readonly kind: "reply"; readonly id: number; readonly error?: string | undefined };

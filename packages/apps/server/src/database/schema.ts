import type { ForgeKind } from "@landform/forge";
import type { Generated, SelectType } from "kysely";
import type { PlanSummary } from "landform";
import type { DialectName } from "../dialect-names.js";
import type { ArtifactName, ObjectAction, ObjectState, RunOptions, Task } from "../job/protocol.js";
import type { AccessLevel, OrganizationRight, Rights, Role } from "../security/permissions.js";
import type { Tables } from "./tables.js";

/** What queries are checked against: the tables, with exact types for the columns that hold JSON or one of a few words. */
export interface Schema extends Omit<Tables, keyof Narrowed>, Narrowed {}

interface Narrowed {
  auditEvents: Narrow<Tables["auditEvents"], { changes: SettingChanges }>;
  configurations: Narrow<Tables["configurations"], { status: ConfigurationStatus; ingress: Ingress; trust: Trust }>;
  forgeConnections: Narrow<Tables["forgeConnections"], { kind: ForgeKind }>;
  groupFiles: Narrow<Tables["groupFiles"], { ingress: Ingress }>;
  groupMembers: Narrow<Tables["groupMembers"], { outcome: MemberOutcome }>;
  jobArtifacts: Narrow<Tables["jobArtifacts"], { name: StoredArtifactName }>;
  jobs: Narrow<Tables["jobs"], { action: Task["action"] }>;
  organizations: Narrow<Tables["organizations"], { executionMode: ExecutionMode; notes: Notes }>;
  projects: Narrow<Tables["projects"], { executionMode: ExecutionMode; tags: Tags }>;
  moduleVersions: Narrow<Tables["moduleVersions"], { status: ModuleVersionStatus }>;
  registryModules: Narrow<Tables["registryModules"], { source: ModuleSource; notes: Notes }>;
  runArtifacts: Narrow<Tables["runArtifacts"], { name: StoredArtifactName }>;
  runEvents: Narrow<Tables["runEvents"], { action: RunAction }>;
  runGroups: Narrow<Tables["runGroups"], { kind: GroupKind }>;
  runLogs: Narrow<Tables["runLogs"], { phase: Phase }>;
  runProgress: Narrow<Tables["runProgress"], { action: ObjectAction; state: ObjectState }>;
  runs: Narrow<
    Tables["runs"],
    {
      kind: RunKind;
      source: RunSource;
      status: RunStatus;
      options: RunOptions;
      cancellation: Cancellation;
      summary: RunSummary;
      follows: FollowedInputs;
      variableDigests: VariableDigests;
      inputs: Inputs;
    }
  >;
  teamAccess: Narrow<Tables["teamAccess"], { level: AccessLevel; rights: Rights }>;
  teams: Narrow<Tables["teams"], { organizationAccess: readonly OrganizationRight[] }>;
  tokens: Narrow<Tables["tokens"], { role: Role }>;
  variables: Narrow<Tables["variables"], { category: VariableCategory }>;
  webhooks: Narrow<Tables["webhooks"], { triggers: readonly string[]; format: WebhookFormat | "email" }>;
  workspaces: Narrow<
    Tables["workspaces"],
    {
      executionMode: ExecutionMode;
      dialect: DialectName | "auto";
      tags: Tags;
      notes: Notes;
      drift: Drift;
      behind: Behind;
      inputs: Inputs;
      outputDigests: OutputDigests;
    }
  >;
}

/** Replace the types of some columns by subtypes. A column keeps its default, and stays nullable if it is. */
type Narrow<
  Table,
  Types extends { [Column in keyof Types]: Column extends keyof Table ? SelectType<Table[Column]> : never },
> = {
  [Column in keyof Table]: Column extends keyof Types ? NarrowColumn<Table[Column], Types[Column]> : Table[Column];
};

type NarrowColumn<Column, Type> = [Column] extends [Generated<unknown>]
  ? Generated<Type>
  : Type | Extract<Column, null>;

export type Tags = Readonly<Record<string, string>>;

/** Attributes by their names in the API, stored as clients wrote them. */
export type Notes = Readonly<Record<string, unknown>>;

/** What started a run, by the API's names. */
export type RunSource = "tfe-api" | "tfe-configuration-version" | "tfe-run-trigger";

export const webhookFormats = ["generic", "slack", "microsoft-teams"] as const;
export type WebhookFormat = (typeof webhookFormats)[number];

/** `archived`: the files have been deleted. */
export type ConfigurationStatus = "pending" | "uploaded" | "archived";

/**
 * Who stands behind a configuration.
 * - `staged`: somebody who may apply has uploaded it, and nobody has started a run for it. A trigger may apply it.
 * - `trusted`: somebody who may apply has uploaded it for a run, or has approved it.
 * - `untrusted`: neither. A commit starts so, and its pull request or a person approves it.
 * - `declined`: its plan was discarded, or its apply was canceled.
 */
export type Trust = "staged" | "trusted" | "untrusted" | "declined";

/** What the server chooses for a run: the workspace's approved inputs, or rather a `staged` upload or commit that is newer. */
export type FollowedInputs = "approved" | "staged";

/** The workspace's variables in a run, by their category and name. Two values are equal if they share a digest. */
export interface VariableDigests {
  readonly version: 1;
  readonly digests: Readonly<Record<string, readonly string[]>>;
}

/** The commit that a configuration comes from. */
export interface Ingress {
  readonly forge: ForgeKind;
  /** `OWNER/NAME` */
  readonly identifier: string;
  readonly repositoryUrl: string;
  /** Empty for a tag. */
  readonly branch: string;
  /** Set if the workspace follows tags. */
  readonly tag?: string;
  readonly isDefaultBranch: boolean;
  readonly commit: string;
  readonly commitUrl: string;
  readonly message: string;
  readonly author: string;
  /** The repositories whose files the configuration has as submodules. */
  readonly submoduleRepositories?: readonly string[];
  /** Set if the commit is the head of a pull request. */
  readonly pull?: { readonly number: number; readonly url: string; readonly title: string };
  /** Set if the commit has merged a pull request. */
  readonly mergedPull?: { readonly number: number; readonly title: string; readonly author: string };
}

/** Where a module of the registry gets its versions. */
export interface ModuleSource {
  readonly connectionId: string;
  /** Of a GitHub App, if the client named the connection by it. */
  readonly installationId: string | null;
  readonly identifier: string;
  readonly displayIdentifier: string;
  /** If it is not empty, clients name the commit of each version, and tags publish nothing. */
  readonly branch: string;
  /** What precedes the version in the name of a tag. */
  readonly tagPrefix: string;
  /** The module's place in the repository. Empty for its top. */
  readonly directory: string;
}

/** `pending` waits for its upload. A version that is `deleted` keeps its row, so that its tag does not publish it again. */
export type ModuleVersionStatus = "pending" | "ok" | "reg_ingress_failed" | "deleted";

/** An `apply` holds the workspace's lock from its plan on, and a `saved` plan from its approval on. The others never do. */
export type RunKind = "apply" | "saved" | "speculative" | "drift";

/** The names are those of the API. `runs/status.ts` has the transitions. */
export type RunStatus =
  | "pending"
  | "plan_queued"
  | "planning"
  | "planned"
  | "planned_and_saved"
  | "confirmed"
  | "apply_queued"
  | "applying"
  | FinalStatus;

export type FinalStatus = "applied" | "planned_and_finished" | "discarded" | "canceled" | "errored";

/** A new status, or something that happened within one. */
export type RunAction = RunStatus | "cancel_requested" | "force_cancel_requested" | "interrupted" | "commented";

/** A group of the kind `plan` only has previews. */
export type GroupKind = "plan" | "apply";

/** Why a member of a group is not planned: what it reads stays the same, a workspace above it has failed, or it allows no run. */
export type MemberOutcome = "unchanged" | "held" | "refused";

/** `discarded`: a person has discarded a run that clients must see as canceled. */
export type Cancellation = "requested" | "forced" | "discarded";

export type Phase = "plan" | "apply";

/** A job can neither read nor write `variables`. */
export type StoredArtifactName = ArtifactName | "variables" | "losses" | "inputs" | "changed-files";

/** The counts of a run's plan. */
export interface RunSummary extends PlanSummary {
  /** What the apply has done, once it has ended. Releases up to 0.6 did not record it. */
  readonly applied?: PlanSummary;
}

/** `agent`: on the workers of a pool. */
export type ExecutionMode = "remote" | "local" | "agent";

/** A variable of the root module, or of the environment. */
export type VariableCategory = "terraform" | "env";

/** The result of the last drift check, or the losses that an apply has found since. */
export interface Drift {
  /** `runId` is that apply. */
  readonly isFromApply?: boolean;
  readonly status: "none" | "drifted" | "failed";
  readonly runId: string;
  readonly checkedAt: string;
  /** The first of the objects that an apply would change. */
  readonly addresses: readonly string[];
}

/** What a workspace has yet to apply. */
export interface Behind {
  readonly version: 1;
  /** The last commit with changes for the workspace, unless it has been applied. */
  readonly commit: string | null;
  /** The outputs that it uses, and that have changed since its last apply. */
  readonly outputs: readonly { readonly workspaceId: string; readonly names: readonly string[] }[];
  /** A run of the workspace is under way, or a group is about to start one. */
  readonly isCatchingUp: boolean;
}

/** Keyed digests of the values in a state, by the outputs' names. */
export interface OutputDigests {
  readonly version: 1;
  readonly digests: Readonly<Record<string, string>>;
}

/** What a plan has read from other workspaces. */
export interface Inputs {
  readonly version: 1;
  readonly sources: readonly InputSource[];
}

export interface InputSource extends Pick<OutputDigests, "digests"> {
  readonly workspaceId: string;
  /** The outputs that the code uses. Null if it may use any. */
  readonly used: readonly string[] | null;
  /** No apply has recorded what the workspace reads, so these are the outputs from before their first change since. */
  readonly isAssumed?: boolean;
}

/** The values of settings before and after a request, by their names in the API. */
export type SettingChanges = Readonly<Record<string, { readonly from: unknown; readonly to: unknown }>>;

/** The events that a webhook can subscribe to. */
export const triggers = [
  "run:created",
  "run:planning",
  "run:needs_attention",
  "run:applying",
  "run:completed",
  "run:errored",
  "assessment:drifted",
  "assessment:check_failure",
  "assessment:failed",
  "workspace:behind",
] as const;
export type Trigger = (typeof triggers)[number];

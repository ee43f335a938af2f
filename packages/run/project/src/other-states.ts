import type { AbsResourceInstance } from "@landform/addrs";
import type { IsNewlyMarked } from "@landform/analysis";
import type { ModuleNode } from "@landform/config";
import type { Value } from "@landform/cty";
import type { OperationContext } from "@landform/engine";
import type { Plan, RootRecord } from "@landform/plan";
import type { State, StateFile } from "@landform/state";

/** What a root that takes values from other roots knows about them. */
export interface OtherStates extends NonNullable<OperationContext["otherStates"]> {
  readonly marks?: StateMarks;
  /** The state behind this data source is not known. Without a current record, `completeRead` then conceals all its outputs. */
  readonly onUnread?: (instance: AbsResourceInstance) => void;
  /** Conceal the root variables that get these marked values. */
  readonly onSensitiveInputs?: (inputs: ReadonlyMap<string, Value>) => void;
}

/** The outputs that each `terraform_remote_state` has last read, by its address. */
export type StateReads = Map<string, State["outputs"]>;

/**
 * Keeps track of the parts of a state that come from secrets, although the state does not mark them. Their places are
 * stored beside it, as a text.
 */
export interface StateMarks {
  /** Called whenever the state is opened. */
  onRead(stored: SavedMarks): void;
  /** Called whenever a saved plan is opened. It restores what `forSavedPlan` has stored. */
  onPlanRead(plan: MarkedPlan): void;
  /** The copy for a saved plan. It adds the secrets that the plan has received, since no data source is read again. */
  forSavedPlan(plan: MarkedPlan): string | undefined;
  /** Whether the saved plan is older than the secret of a variable, and so has no marks for it. */
  planLacksMarks(root: ModuleNode): boolean;
  /** The text for the snapshot that an apply has left. Undefined if none is needed. */
  afterApply(applied: AppliedState): string | undefined;
  /** The state with `concealed` set on those objects and outputs. */
  conceal(state: State): State;
  /** Tests where the code has a secret that the applied code did not have. `recorded` defaults to that of the current version. */
  newlyMarked(root: ModuleNode, state: State, recorded?: ReadonlySet<string>): IsNewlyMarked;
  /** A placeholder if an instance key of `block`, which is `TYPE.NAME` or `module.NAME`, comes from a secret. Otherwise the key. */
  shownKey(key: string, block: string, root: ModuleNode): string;
  /** Make `shownKey` hide these keys. */
  concealKeys(keys: readonly string[]): void;
  /** Make `shownKey` hide these copies of a secret. Saved plans and the next record keep them. */
  addCopiedKeys(keys: readonly string[]): void;
  /** Make `shownKey` hide the keys that `plan` removes, if no record tells whether they came from a secret. */
  concealRemovedKeys(plan: MarkedPlan): void;
  /** Whether `state`, or with `isPlanned` the next one, may have an instance key that comes from a secret. */
  mayHaveSecretKeys(root: ModuleNode, state: State, isPlanned: boolean): boolean;
  /** A record is stored, and it describes the present version of the state. */
  readonly hasCurrentRecord: boolean;
  /** Another tool has written the state since the record, and the root takes no secret from outside its code. */
  readonly hasOutdatedRecord: boolean;
  /** A record is stored, and cannot be used. */
  readonly hasLostRecord: boolean;
  /** A dependency, input or remote state has a secret output, used or not. */
  readonly hasSecretSource: boolean;
  /** Undefined if the version from which a plan starts has a complete record. */
  doubtsAbout(metadata: SavedMarks): Doubts | undefined;
}

/** Why a version without a complete record may hold secrets that nothing marks. */
export interface Doubts {
  /** It had a record, which cannot be used. */
  readonly isLost: boolean;
  /** The root takes a secret from outside today. */
  readonly takesSecret: boolean;
  /** A dependency, input or remote state has a secret output. The root may have used that before an edit. */
  readonly canReadSecret: boolean;
  /** One of them is no remote state, so the state does not record what depends on it. */
  readonly hasSecretInput: boolean;
}

export interface MarkedProject {
  readonly otherStates?: OtherStates;
  /** Takes the marks of a project without `otherStates`, once it has a record or a secret. */
  readonly ownMarks?: { current?: StateMarks };
}

export function marksOf({ otherStates, ownMarks }: MarkedProject): StateMarks | undefined {
  return otherStates?.marks ?? ownMarks?.current;
}

/** Whether a secret can enter a root from outside its code, so that it needs `otherStates` even if it runs alone. */
export function mayReceiveSecrets(project: { readonly root: ModuleNode; readonly sensitiveInputs?: unknown }): boolean {
  return project.sensitiveInputs !== undefined || readsOtherStates(project.root);
}

/** Whether any module has a `terraform_remote_state`. */
function readsOtherStates({ module, children }: ModuleNode): boolean {
  const isReader = ({ type }: { readonly type: string }): boolean => type === "terraform_remote_state";
  return [...module.dataResources.values()].some(isReader) || [...children.values()].some(readsOtherStates);
}

/** The record of marks that was stored when a plan was made, and the state's snapshot at that time. */
export interface SavedMarks extends Pick<StateFile, "lineage" | "serial"> {
  readonly marks?: string | undefined;
}

export type MarkedPlan = Plan & { readonly metadata: SavedMarks & { readonly rootRecord?: RootRecord | undefined } };

/** `state` with the marks that are stored beside it. */
export function withRecordedMarks(state: State, project: MarkedProject): State {
  return marksOf(project)?.conceal(state) ?? state;
}

/** Whether a record says where the last apply has put secrets, and their copies, in the stored state. */
export function hasCurrentRecord(project: MarkedProject): boolean {
  return marksOf(project)?.hasCurrentRecord === true;
}

/** Where the code has been marked since the last apply. Undefined unless the stored state has a complete record. */
export function markedSinceRecord(
  project: MarkedProject & { readonly root: ModuleNode },
  state: State,
): IsNewlyMarked | undefined {
  const marks = marksOf(project);
  return marks?.hasCurrentRecord === true ? marks.newlyMarked(project.root, state) : undefined;
}

export interface AppliedState {
  readonly root: ModuleNode;
  readonly plan: Plan & { readonly metadata: SavedMarks };
  /** The state after the apply. The objects that it has changed say where they are concealed. */
  readonly state: State;
  readonly stored: StateFile;
  /** It has failed, or has saved only what its plan has read. */
  readonly isPartial: boolean;
  /** The plan lacks marks, so `state` has those that following the references gives. There may be more. */
  readonly isInferred?: boolean;
}

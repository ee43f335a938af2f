import type { ModuleNode } from "@landform/config";
import type { OperationContext } from "@landform/engine";
import type { Plan } from "@landform/plan";
import type { State, StateFile } from "@landform/state";

/** What a root that takes values from other roots knows about them. */
export interface OtherStates extends NonNullable<OperationContext["otherStates"]> {
  readonly marks?: StateMarks;
}

/** The outputs that each `terraform_remote_state` has last read, by its address. */
export type StateReads = Map<string, State["outputs"]>;

/**
 * Keeps track of the parts of a state that come from other roots' secrets. The state must not mark them, so they are
 * stored beside it, as a text.
 */
export interface StateMarks {
  /** Called whenever the state, or a plan that was made from it, is opened. */
  onRead(text: string | undefined, stored: Pick<StateFile, "lineage" | "serial"> | undefined): void;
  /** The copy for a saved plan. It adds the secrets that the plan has read, since its apply reads no data source again. */
  forSavedPlan(origin: SavedMarks): string | undefined;
  /** The text for the snapshot that an apply has left. Undefined if none is needed. */
  afterApply(applied: AppliedState): string | undefined;
  /** The state with `concealed` set on those objects and outputs. */
  conceal(state: State): State;
  /** A placeholder if an instance key of `block`, which is `TYPE.NAME` or `module.NAME`, comes from a secret. Otherwise the key. */
  shownKey(key: string, block: string, root: ModuleNode): string;
  /** The root takes a secret today, and its state has been written without a record of where secrets are. */
  readonly lacksRecord: boolean;
  /**
   * Whether the state of a plan lacks that record, while a dependency, input or remote state has a secret output.
   * The root need not use the output, since it may have done so before an edit.
   */
  mayHoldUnmarkedSecrets(origin: SavedMarks): boolean;
}

/** The record of marks that was stored when a plan was made, and the state's snapshot at that time. */
export interface SavedMarks extends Pick<StateFile, "lineage" | "serial"> {
  readonly marks?: string | undefined;
}

/** `state` with the marks that are stored beside it. */
export function withRecordedMarks(state: State, { otherStates }: { readonly otherStates?: OtherStates }): State {
  return otherStates?.marks?.conceal(state) ?? state;
}

export interface AppliedState {
  readonly root: ModuleNode;
  readonly plan: Plan & { readonly origin: SavedMarks };
  /** The state after the apply. The objects that it has changed say where they are concealed. */
  readonly state: State;
  readonly stored: StateFile;
  readonly hasFailed: boolean;
}

import type { Diagnostic, WithDiagnostics } from "@landform/diagnostics";
import type { LoadedSource } from "@landform/repository/states";
import type { OutputState } from "@landform/state";
import type { Root } from "./root.js";

/** A root whose configuration has been read. */
export interface LoadedRoot extends Root, LoadedSource {
  /**
   * Whether the root's backend is known, so that its state can be opened. Planning also needs `diagnostics` without
   * errors.
   */
  readonly isLoaded: boolean;
  /**
   * Whether the root is a unit without a working copy, whose `project` was loaded from the files that the copy would
   * have.
   */
  readonly isSketch?: boolean;
  readonly diagnostics: readonly Diagnostic[];
}

export type Outputs = ReadonlyMap<string, OutputState>;

export interface StoredOutputs extends WithDiagnostics<Outputs | undefined> {
  readonly hasResources?: boolean;
  /** Whether the state has managed objects, or an interrupted run may have created some. */
  readonly mayHaveObjects?: boolean;
  /** The name of the root's workspace, if there are no outputs because it does not exist. */
  readonly missingWorkspace?: string;
}

import type { MoveEndpoint, MoveScope } from "@landform/addrs";
import type { SourceRange } from "@landform/diagnostics";

/** A `moved` block of the roots file. */
export interface RootMove {
  readonly from: MoveEnd;
  readonly to: MoveEnd;
  readonly scope: MoveScope;
  /** Set if the objects are those of a stage, to its name. */
  readonly stage?: string | undefined;
  readonly range: SourceRange;
}

export interface MoveEnd {
  readonly root: string;
  readonly endpoint: MoveEndpoint;
}

/** A `moved` block of the roots file that names two whole roots, or two directories with environments. */
export interface RootRename {
  readonly from: string;
  readonly to: string;
  readonly range: SourceRange;
}

/** A `moved` block with a `commit`: the root keeps its name, and its state moves from where that commit had it. */
export interface RootRelocation {
  readonly root: string;
  readonly commit: string;
  readonly range: SourceRange;
}

/** A `removed` block of the roots file. `from` names a root, or a directory with all its environments. */
export interface RootRemoval {
  readonly from: string;
  /** Whether to destroy the root's objects. Otherwise they and its state stay as they are. */
  readonly destroy: boolean;
  readonly range: SourceRange;
}

/** A `removed` block with a `commit`: the state that the root had in that commit stays as it is, and the root starts anew. */
export interface StateRemoval {
  readonly root: string;
  readonly commit: string;
  readonly range: SourceRange;
}

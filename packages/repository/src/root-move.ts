import type { MoveEndpoint, MoveScope } from "@landform/addrs";
import type { SourceRange } from "@landform/diagnostics";

/** A `moved` block of the roots file. */
export interface RootMove {
  readonly from: MoveEnd;
  readonly to: MoveEnd;
  readonly scope: MoveScope;
  readonly range: SourceRange;
}

export interface MoveEnd {
  readonly root: string;
  readonly endpoint: MoveEndpoint;
}

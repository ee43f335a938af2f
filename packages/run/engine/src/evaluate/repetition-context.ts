import type { Dialect } from "@landform/dialect";
import type { ModuleScope } from "./module-scope.js";

export interface RepetitionContext {
  readonly scope: ModuleScope;
  readonly dialect: Dialect;
  /** What to leave out of a plan so that it can go ahead; for messages. */
  readonly excludable?: string;
  /** A value that is not known yet is no mistake: the answer is an unknown repetition. */
  readonly allowUnknown?: boolean;
  /** The plan defers what has an unknown repetition, so an unknown `enabled` must not count as true. */
  readonly defersUnknown?: boolean;
  /** It was not known when it mattered, whatever it would be now. */
  readonly isLeftUnknown?: boolean;
  readonly onCopiedKeys?: ((keys: readonly string[]) => void) | undefined;
}

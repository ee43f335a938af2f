import type { AbsResourceInstance } from "@landform/addrs";
import type { ReceivedSecrets } from "@landform/analysis";
import type { ModuleNode } from "@landform/config";
import type { MarkedPlan } from "../other-states.js";

/** Tests whether an instance key is secret. `block` is `TYPE.NAME` or `module.NAME`, in any module. */
export type KeyTest = (key: string, block: string) => boolean;

/** The secrets that enter a root from outside its code. A run finds more of them as it reads data sources. */
export interface SecretSources {
  /** The library's option `secretVariables`. */
  readonly variables: readonly string[] | undefined;
  /** Whether a dependency, input or remote state has a secret output, used or not. */
  hasSecret(): boolean;
  /** The same without remote states. */
  hasSecretInput(): boolean;
  received(): ReceivedSecrets | undefined;
  /** The secret outputs of each remote state, with their labels, by the address of its data source. */
  readOutputs(): ReadonlyMap<string, ReadonlyMap<string, string>>;
  keyTest(root: ModuleNode): KeyTest;
  /** Whether the `for_each` of any block takes one of them. */
  hasSecretForEach(root: ModuleNode): boolean;
  /** Plain data for a saved plan. */
  save(): readonly unknown[];
  /** `saved` is undefined in a plan of 0.10 or earlier, which has only the marked outputs of its data sources. */
  restore(
    plan: MarkedPlan,
    saved: readonly unknown[] | undefined,
    markedOutputs: (reader: AbsResourceInstance) => readonly string[],
  ): void;
  /** The variables that take a secret now, and took none when the restored plan was made. */
  unplannedVariables(): readonly string[];
}

import type { Diagnostic } from "@landform/diagnostics";
import { type RootSelection, rootError } from "@landform/multi-root";
import {
  type ApplyingOptions,
  type LimitOptions,
  optionDeclarations,
  type PlainObject,
  type PlanningOptions,
  type Verdict,
} from "@landform/project";
import type { DriftSelection } from "./drift.js";
import type { ProjectEvent } from "./events.js";
import { type ApplySettings, keysOf, type OpenOptions } from "./options.js";
import type { LandformRootsPlan } from "./roots-plan.js";

export const sharedKeys = [
  "directory",
  "dialect",
  "env",
  "readOnly",
  "variables",
  "variableFiles",
  "providers",
  "policies",
  "lockTimeoutMs",
  "log",
] as const;

/** The options of `openAll`. Paths are relative to `directory`, and each root takes the variables that it declares. */
export interface OpenAllOptions extends Pick<OpenOptions, (typeof sharedKeys)[number]> {
  /** `false` never initializes. By default the roots that need it are initialized, in `openAll`. */
  readonly init?: false | undefined;
  /** How many roots run at once. Defaults to 8. */
  readonly rootParallelism?: number | undefined;
  readonly onEvent?: ((event: RootEvent) => void) | undefined;
}

/** `root` is absent for a warning about the whole set. */
export type RootEvent = ProjectEvent & { readonly root?: string };

export type RootsReviewer = (plan: LandformRootsPlan, round: number) => Verdict | Promise<Verdict>;

export interface SelectSettings extends RootSelection {
  readonly signal?: AbortSignal | undefined;
}

/** `targets`, `excludes` and `replace` take `ROOT:ADDRESS`. `invoke` is refused. */
export interface PlanAllSettings extends SelectSettings, PlanningOptions, LimitOptions {}

export interface DriftAllSettings extends SelectSettings, DriftSelection, LimitOptions {}

export interface ApplyAllSettings
  extends Pick<ApplySettings, "signal" | "allowUnknownCreates">,
    LimitOptions,
    ApplyingOptions {
  /** Asked once in each round. */
  readonly review?: RootsReviewer | readonly RootsReviewer[] | undefined;
}

export interface RootsOutcome {
  /** The outputs of the roots that are complete, by name. */
  readonly outputs: Readonly<Record<string, PlainObject>>;
  /** The roots that need another round. Only the apply of an earlier plan leaves any. */
  readonly waiting: readonly string[];
  readonly warnings: readonly Diagnostic[];
}

export const selectKeys = ["signal", "roots", "changedSince", "withDependencies", "withDependents"];
export const planKeys = [...selectKeys, ...keysOf("plan"), ...keysOf("both")];
export const applyKeys = ["signal", "review", "allowUnknownCreates", ...keysOf("both"), ...keysOf("apply")];

/** An error for each option that only one root can take. */
export function singleRootOptions(options: PlanAllSettings & ApplyAllSettings): readonly Diagnostic[] {
  return optionDeclarations.flatMap(({ name, needsOneRoot }) => {
    if (needsOneRoot === undefined || options[name] === undefined) return [];
    return [
      rootError(
        "Invalid option",
        `The option "${name}" cannot be used with openAll. ${needsOneRoot} Use open on that root.`,
      ),
    ];
  });
}

import type { RunnerOptions } from "@landform/multi-root/scratch";
import type { RequestOptions } from "@landform/project";

export interface CompareOptions {
  /** The absolute paths of the programs that the user has named. */
  readonly programs: readonly string[];
  readonly request: RequestOptions;
  /** The `-backend-config` options of the command. Files have absolute paths. */
  readonly backendConfig: readonly string[];
  /** The user's `TF_DATA_DIR`, if the tools cannot use it because it is outside the copy. It is only read. */
  readonly outsideDataDirectory?: string | undefined;
  /** Further arguments for the other tool's `init`. */
  readonly initArguments: readonly string[];
  /** Set for `-all`: addresses start with their root, and each root takes only the variables that it declares. */
  readonly hasManyRoots: boolean;
  /** Also compare the other workspaces in the backends of environments. `-all` always does so for other roots. */
  readonly listsWorkspaces: boolean;
  readonly runner: RunnerOptions;
  readonly signal: AbortSignal;
  readonly onStart: (name: string, rootNumber: number) => void;
  readonly onResult: (result: ComparedEnvironment) => void;
}

export type Verdict = "same" | "different" | "not_checked";

/** Every text in a comparison can be shown: secrets are already hidden. */
export interface Comparison {
  readonly verdict: Verdict;
  readonly environments: readonly ComparedEnvironment[];
  readonly seconds: Seconds;
  /** The settings with which landform runs as it was compared. Paths start at the top of the repository. */
  readonly files: readonly { readonly file: string; readonly text: string }[];
  /** The `root` blocks that declare the environments which are the same, as they were compared. */
  readonly rootsFiles?: Comparison["files"];
  /** The stages on demand that were left out. */
  readonly stages?: readonly string[];
  /** Why blocks are missing from `rootsFiles`, and what those there lack. */
  readonly rootsFileNotes?: readonly RootsFileNote[];
  /** The environments that were left out, because a passed backend file selects another. */
  readonly notSelected?: readonly string[];
  /** The undeclared backend files that were left out, because they have no state and their root has one elsewhere. */
  readonly withoutState?: readonly string[];
}

export interface RootsFileNote {
  readonly text: string;
  readonly environments: readonly string[];
}

export interface ComparedEnvironment {
  readonly name: string;
  readonly root: string;
  readonly workspace: string;
  readonly verdict: Verdict;
  readonly reason?: string;
  readonly cure?: string;
  readonly stateChanged?: boolean;
  /** Where the state is stored, such as `s3:BUCKET/KEY`. */
  readonly state?: string;
  /** The backend and variable files that it was given, relative to the root. */
  readonly backendFiles?: readonly string[];
  readonly variableFiles?: readonly string[];
  /** Set in the result that stands for the files of a root which no environment has used. */
  readonly unusedFiles?: readonly string[];
  /** The saved plan that it was compared with. */
  readonly savedPlan?: string;
  /** No state was found, so both plans start from nothing. */
  readonly hasNoState?: boolean;
  /** The variable files that were chosen by name. */
  readonly inferredFiles?: readonly string[];
  /** The other tool's release, such as `terraform-1.11.4`. */
  readonly tool?: string;
  /** The release that landform has followed in the comparison. */
  readonly dialect?: string;
  /** The release that it follows otherwise. */
  readonly usualDialect?: string;
  /** The number of objects and outputs that landform's plan changes. */
  readonly changes: number;
  /** An existing object or output gets a path in the temporary copy, so a real plan may have fewer changes. */
  readonly hasTemporaryPaths?: boolean;
  readonly differences: readonly Difference[];
  /** The values that differ from plan to plan. */
  readonly unstable: readonly Pick<Difference, "address" | "attribute">[];
  /** What landform's apply would do beyond the other tool's. */
  readonly additions: readonly string[];
  readonly seconds: Seconds;
}

export interface Difference {
  readonly address: string;
  readonly attribute: string;
  readonly other: string;
  readonly landform: string;
}

/** The time of one plan of each tool. */
export type Seconds = Readonly<Record<"other" | "landform", number>>;

/** Why a step has no result. `reason` may still hold secrets. */
export interface Obstacle {
  readonly kind: "obstacle";
  readonly reason: string;
  readonly cure: string;
}

export function obstacle(reason: string, cure: string): Obstacle {
  return { kind: "obstacle", reason, cure };
}

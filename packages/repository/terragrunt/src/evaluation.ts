import type { Value } from "@landform/cty";
import type { DiagnosticList, SourceRange } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import type { FunctionTable, Scope } from "@landform/hcl";
import type { ProcessEnvironment } from "@landform/system";
import type { ConfigFile, FileType } from "./config-file.js";
import type { Placement } from "./placement.js";
import type { Mocks, OutputsOf, UnitRole } from "./unit.js";

/** The settings that all units of one command share. */
export interface ReaderOptions {
  readonly env: ProcessEnvironment;
  /** The dialect whose user agent is sent in requests to AWS. */
  readonly dialect: Dialect;
  /** The command that runs, such as `plan`, and the arguments that were typed after it. */
  readonly command: string;
  readonly args: readonly string[];
  /** Where a command on many units has been started. */
  readonly startDirectory?: string;
  /** The configuration file of the unit that a command in one unit runs in. */
  readonly ownFile?: string;
  /**
   * The path separator in the results of Terragrunt's path functions. Defaults to the system's, as in Terragrunt since
   * 1.0.
   */
  readonly separator?: string;
  /** Replaces the disk, for files with unsaved changes. Throws what `node:fs` throws. */
  readonly readFile?: (file: string) => Uint8Array;
  /** If true, `get_env` gives unknown values, so that the result is the same on every machine. */
  readonly hidesEnvironment?: boolean;
  /** Receives what the programs of `run_cmd` print. */
  readonly onOutput?: (text: string) => void;
  readonly signal?: AbortSignal | undefined;
}

/**
 * One pass over a unit's files. Expressions are evaluated synchronously, so a result that must be awaited is unknown in
 * the pass that first asks for it, and the unit is evaluated again when it has arrived.
 */
export interface Evaluation extends ReaderOptions {
  /** The unit's configuration file. */
  readonly unitFile: string;
  /** The role whose identity the AWS functions report. */
  readonly role: UnitRole | undefined;
  readonly diags: DiagnosticList;
  /** Set if `unitFile` is a copy of a template that need not have been generated. */
  readonly placement: Placement | undefined;
  /**
   * Maps a path inside a stack's copy of a template to the file in the template. Any other path is returned unchanged.
   */
  readonly locate: (file: string) => string;
  /** Parse a Terragrunt file. Undefined after errors, which have been reported at `from`. */
  readonly load: (file: string, from?: SourceRange, type?: FileType) => ConfigFile | undefined;
  /** The arguments of a file of values, as an object. Undefined if there is no such file. */
  readonly loadValues: (file: string, scope?: Scope) => Value | undefined;
  /** Join the segments of a relative path with this evaluation's path separator. */
  readonly joinSteps: (steps: readonly string[]) => string;
  readonly noteRead: (file: string) => void;
  /** Record a name that is passed to `get_env`. */
  readonly noteVariable: (name: string) => void;
  /** If set, it records whether `run_cmd` is called, and the names that are passed to `get_env`. */
  readonly calls?: { runsPrograms: boolean; readonly variables: Set<string> } | undefined;
  /** Record a marked value whose texts may end up in the unit's settings. */
  readonly noteSecret: (secret: Value) => void;
  /** Call this when a function would read a file whose path is not known yet. */
  readonly noteUnknownPath: () => void;
  /** The language's own functions, for the expressions in `file`. */
  readonly builtIns: (file: string) => FunctionTable;
  /**
   * Start an asynchronous request, once for each key in the command. Returns its result, or undefined until that has
   * arrived.
   */
  readonly request: (key: readonly unknown[], start: () => Promise<Answer>) => Answer | undefined;
  /** Like `request`, but `start` runs again for each call in this unit. */
  readonly requestAnew: Evaluation["request"];
  /** The outputs of a dependency. They are unknown until a later pass has them. `key` names an instance of the block. */
  readonly outputsOf: (
    dependency: Parameters<OutputsOf>[0],
    mocks: Mocks | undefined,
    key: string | undefined,
  ) => Value;
}

/** The result of a program or a request, or the reason why it failed. `unitFile` is the unit in which it did. */
export type Answer = string | { readonly problem: string; readonly unitFile?: string };

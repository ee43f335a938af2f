import type { Value } from "@landform/cty";
import { abridge, type Diagnostic, type SourceRange } from "@landform/diagnostics";
import type { Expression } from "@landform/hcl";
import type { Deployment } from "@landform/project";

/** What the `root` blocks of the roots file say about one root. */
export interface RootSettings {
  /**
   * The environment's name, if its directory has several states. Each environment has its own `TF_DATA_DIR`.
   * Released programs and saved plans use this member's name, so it keeps it everywhere.
   */
  readonly instance?: string;
  readonly workspace?: string;
  /** Set for a stage, to the declared environment whose values it borrows. */
  readonly base?: string | undefined;
  /** Whether the environment exists only on demand. */
  readonly isStage?: boolean;
  /** A stage's `each.value`, if that is a string. Unlike `base` it is never inferred, so dependencies may follow it. */
  readonly borrowsFrom?: string;
  /** The declared environments, besides `base`, whose states a stage reads to keep off their objects. By default, all. */
  readonly comparedWith?: readonly string[];
  /** The stages that `on_demand` allows in the root's directory: the prefix of their names, and the patterns of their workspaces and files. */
  readonly stages?: readonly {
    readonly prefix: string;
    readonly workspace: string | undefined;
    readonly files: readonly string[];
  }[];
  /** The user promises that the programs of this environment write no file that another environment uses. */
  readonly separateFiles?: boolean;
  /** The root's `-backend-config` files, relative to its directory. */
  readonly backendFiles?: readonly string[];
  /** The root's `-backend-config` arguments, each as `NAME=VALUE`. */
  readonly backendArguments?: readonly string[];
  /** Without marks. */
  readonly variables?: ReadonlyMap<string, Value>;
  /** Those of `variables` that the roots file makes sensitive, with their marks. */
  readonly sensitiveVariables?: ReadonlyMap<string, Value>;
  /** The expressions of the `variables` arguments that apply to the root, in rising precedence. */
  readonly variableExpressions?: readonly Expression[];
  /** The roots that this one does not wait for, although it reads their state or is ordered after them. */
  readonly ignored?: readonly string[];
  /** The roots that are selected whenever this one is. */
  readonly wants?: readonly string[];
  /**
   * Further files whose changes select the root: backend files, files that the roots file reads for it, and Terramate's
   * `watch`. Paths are absolute, and include the globs of `fileset`.
   */
  readonly filesRead?: readonly string[];
  /** The paths and patterns that the root's programs read, relative to its directory. Undefined if no block says. */
  readonly reads?: readonly string[] | undefined;
  /** Whether a CDK for Terraform app has generated the root. */
  readonly isAppStack?: boolean;
  /** Set if the environment is a deployment of a Terraform Stack. */
  readonly deployment?: Deployment;
  /** Errors of that deployment, which stop only a run that selects it. */
  readonly problems?: readonly Diagnostic[];
  /** The root's variable files, relative to its directory. */
  readonly variableFiles: readonly string[];
  readonly dependsOn: readonly string[];
  readonly inputs: readonly WiredInput[];
  readonly range?: SourceRange;
}

/** A variable that takes its value from an output of another root. */
export interface WiredInput {
  readonly variable: string;
  readonly root: string;
  readonly output: string;
  readonly range: SourceRange;
}

export function rootError(summary: string, detail: string, subject?: SourceRange): Diagnostic {
  return { severity: "error", summary, detail, ...(subject && { subject }) };
}

/** Format a list of root names for a message, shortening it if it is long. */
export function abbreviatedNameList(names: readonly string[]): string {
  return abridge(names, 20).join(", ");
}

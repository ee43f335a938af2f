import type { Value } from "@landform/cty";
import type { SourceRange } from "@landform/diagnostics";
import type { SourceFile } from "./source-file.js";

/** One way in which a root module is run. `@landform/repository` finds these. */
export interface Environment {
  /** Unique in the repository: `app`, `app@prod`, the path of a unit, or `app (envs/prod.tfvars)`. */
  readonly name: string;
  /** A `root` block, a Terragrunt unit, a variable file that is tied to the root by its place, or none of these. */
  readonly definedBy: "rootsFile" | "unit" | "variableFile" | "default";
  /** The root module. For a unit with a remote source, this is the unit's own directory. */
  readonly moduleDirectory: string;
  /** Where a command is typed. It differs from `moduleDirectory` only for a unit. */
  readonly directory: string;
  /** Set for a unit that a stack file copies from this directory. Its `directory` need not have been generated. */
  readonly template?: string;
  /** The value of `path.cwd`, which for a unit is its working copy. Undefined if it is the module's directory. */
  readonly workingDirectory?: string;
  /** Set if a roots file describes the root: that file's directory, and the root's name for `-all` there. */
  readonly root?: { readonly base: string; readonly name: string };
  /** Undefined if no file names it. The root may then run in any workspace. */
  readonly workspace: string | undefined;
  /** In rising precedence, starting with those that a plan reads without being asked. */
  readonly variableFiles: readonly SourceFile[];
  /** Each variable that is set, with all that set it in rising precedence. The module need not declare it. */
  readonly values: ReadonlyMap<string, readonly GivenValue[]>;
  /** Variables that `values` lacks may be set too, as by inputs that come from a program. */
  readonly maySetAnyVariable: boolean;
  /** The unit calls `get_env`, so a computed input may have another value in another shell. */
  readonly callsGetEnv?: boolean;
  /** The files that a unit generates or copies beside the module. Each replaces the module's file of that name. */
  readonly extraFiles: readonly ExtraFile[];
  /** The module may have further declarations: its source is remote, or the text of a generated file is unknown. */
  readonly mayHaveOtherFiles: boolean;
}

/** A value that an environment gives to a variable. */
export interface GivenValue {
  /** As written, before conversion to the variable's type. Parts that only a program or a state could tell are unknown. */
  readonly value: Value;
  /** Set if it is passed as text, as a unit's inputs are. The variable's type then decides how `text` is read. */
  readonly passedAs?: {
    readonly text: string | undefined;
    /** Replaces `text` for a variable whose text is parsed as HCL. */
    readonly hclText?: string | undefined;
  };
  /** The variable's name where it is set. Undefined if no file has that name, as for `TF_VAR_` or `inputs = local.all`. */
  readonly nameRange: SourceRange | undefined;
  /** The expression that gives the value, or else the argument or block that it comes from. */
  readonly range: SourceRange | undefined;
}

export interface ExtraFile {
  /** In the module's directory, where source ranges place it. */
  readonly name: string;
  /** The same object for the same text, so that it is parsed once for all units. */
  readonly content: Uint8Array;
  readonly addedBy:
    | { readonly kind: "copied"; readonly path: string }
    | { readonly kind: "generated"; readonly block: SourceRange };
}

/** The environment of a module in `directory` that nothing gives values or files. */
export function plainEnvironment(name: string, directory: string): Environment {
  return {
    name,
    definedBy: "default",
    moduleDirectory: directory,
    directory,
    workspace: undefined,
    variableFiles: [],
    values: new Map(),
    maySetAnyVariable: false,
    extraFiles: [],
    mayHaveOtherFiles: false,
  };
}

/** A read of an output that the root which owns the state does not declare. */
export interface UndeclaredRead {
  readonly range: SourceRange;
  readonly output: string;
  /** The path of the root that lacks the output, and the outputs that it has. */
  readonly owner: string;
  readonly declared: readonly string[];
  /** Set if the read is in a Terragrunt file, to the directory of the unit. */
  readonly unit?: string | undefined;
}

import path from "node:path";
import type { Diagnostic } from "@landform/diagnostics";
import type { StackComponent } from "@landform/terragrunt";

/** What the Terragrunt stack files below a directory have generated. All paths are absolute. */
export interface GeneratedStacks {
  /** The `unit` and `stack` blocks, by the directory of their copy. */
  readonly components: ReadonlyMap<string, GeneratedComponent>;
  /** Each generated file, and the local file that it is a copy of, if any. */
  readonly files: ReadonlyMap<string, string | undefined>;
  /** The stack files and blocks that have errors, by the directory that they would have filled. */
  readonly failures: ReadonlyMap<string, StackFailure>;
  /** The directories of the stack files, nested ones included. */
  readonly directories: ReadonlySet<string>;
  /** The directories that are not run: the local sources of blocks, and the earlier copies of a stack file with errors. */
  readonly unusable: ReadonlySet<string>;
  /** The texts of the files that have been evaluated. */
  readonly sources: ReadonlyMap<string, Uint8Array>;
  /** Generate all stacks again, as is needed after another commit has been checked out. */
  readonly regenerate: () => Promise<unknown>;
}

export interface GeneratedComponent {
  readonly block: StackComponent;
  /** The labels and keys of the enclosing `stack` blocks and of this block, as `stack output` nests them. */
  readonly address: readonly string[];
  /**
   * The files and directories that the component is generated from: stack files, the files that they read, and local
   * sources.
   */
  readonly madeFrom: readonly string[];
}

export interface StackFailure extends Pick<GeneratedComponent, "madeFrom"> {
  readonly diagnostics: readonly Diagnostic[];
}

/** What the app of a CDK for Terraform project has generated. */
export interface CdktfApp {
  /** The absolute path of each stack, with those of the stacks that it depends on. */
  readonly stacks: ReadonlyMap<string, readonly string[]>;
}

/** The stack files and templates from which the generated files among `paths` are made. */
export function sourcesOfGeneratedFiles(
  paths: readonly string[],
  stacks: GeneratedStacks | undefined,
): readonly string[] {
  const withAncestors = new Set(stacks ? paths : []);
  for (const each of withAncestors) withAncestors.add(path.dirname(each));
  return [...new Set([...withAncestors].flatMap((each) => stacks?.components.get(each)?.madeFrom ?? []))];
}

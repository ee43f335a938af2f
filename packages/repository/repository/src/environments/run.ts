import { type Environment, type SourceFile, sourceFile } from "@landform/analysis";
import type { ProcessEnvironment } from "@landform/system";
import type { UnitDraft } from "@landform/terragrunt";
import type { FileReader } from "../file-reader.js";
import type { RootSettings } from "../root.js";

/** One way to run a root module, before its values are read. Paths are absolute. */
export interface Run {
  readonly name: string;
  readonly module: string;
  readonly directory: string;
  /** The files outside its own directories that configure the run or give it values. */
  readonly filesRead: readonly string[];
  /** What configures the run: the settings of a plain root, or the draft of a Terragrunt unit in its real directory. */
  readonly definition:
    | { readonly kind: "root"; readonly settings: RootSettings }
    | { readonly kind: "unit"; readonly draft: UnitDraft; readonly directory: string };
  readonly describe: (context: RunContext) => Environment;
}

export interface RunContext {
  readonly files: FileReader;
  readonly env: ProcessEnvironment;
  /** Encodes a text as UTF-8, returning the same array for the same text so that parsing stays cached. */
  readonly encode: (text: string) => Uint8Array;
}

const parsed = new WeakMap<Uint8Array, SourceFile>();

/** A variable file. The result is the same object as long as its content and its path are. */
export function variableFile(file: string, content: Uint8Array, files: FileReader): SourceFile {
  const known = parsed.get(content);
  const found = known?.path === files.spell(file) ? known : sourceFile(files.spell(file), content);
  parsed.set(content, found);
  return found;
}

/** The directory in which a command for the run is typed. Unlike `directory`, it is never that of a stack's template. */
export function placeOfRun({ definition, directory }: Run): string {
  return definition.kind === "unit" ? definition.directory : directory;
}

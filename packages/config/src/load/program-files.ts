import type { Diagnostic, SourceRange } from "@landform/diagnostics";
import type { Body } from "@landform/hcl";
import type { ConfigFiles } from "./config-files.js";

/** What a module's TypeScript declares, for other tools. It is not read beside the files that it was generated from. */
export const generatedFileName = "landform.generated.tf.json";

/** Only in saved plans: the same declarations with their lines. */
export const programRecordName = "landform.program.json";

export function isProgramFile(name: string): boolean {
  return name.endsWith(".tf.ts");
}

/** The call that fetched a module's package from outside of the project. */
export interface ModuleDownload {
  /** As written. */
  readonly source: string;
  readonly range: SourceRange;
}

export interface ProgramRequest {
  readonly directory: string;
  /** The names of the `*.tf.ts` files, in order. */
  readonly programs: readonly string[];
  readonly files: ConfigFiles;
  readonly download?: ModuleDownload | undefined;
}

export interface LoadedProgram {
  /** What all the files declare. Absent after a failure. */
  readonly body?: Body;
  /** The files that ranges refer to, and the generated ones, by path. */
  readonly sources: ReadonlyMap<string, Uint8Array>;
  readonly diagnostics: readonly Diagnostic[];
}

export type LoadProgram = (request: ProgramRequest) => Promise<LoadedProgram>;

/** The default. Ignoring the files would plan to destroy their objects. */
export const refusePrograms: LoadProgram = async ({ directory, programs }) => {
  const detail = `The module in "${directory}" contains ${programs.join(", ")}. Pass "loadProgram" to loadConfig, or use the landform package.`;
  return { sources: new Map(), diagnostics: [{ severity: "error", summary: "TypeScript is not enabled", detail }] };
};

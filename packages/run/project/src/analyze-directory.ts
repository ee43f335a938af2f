import path from "node:path";
import { type AnalysisOptions, type AnalyzedModule, analyzeModule } from "@landform/analysis";
import type { ConfigFiles } from "@landform/config";
import { type Dialect, languageOf } from "@landform/dialect";
import { dataDirectoryOf, readModuleManifest } from "@landform/installer";
import { functionTable } from "@landform/lang";
import { type ProcessEnvironment, withSlashes } from "@landform/system";
import { functionAccess } from "./function-access.js";

export interface AnalyzeOptions extends Pick<AnalysisOptions, "environment" | "loadProgram"> {
  readonly dialect: Dialect;
  readonly files: ConfigFiles;
  readonly env: ProcessEnvironment;
  readonly workspace?: string;
}

/** Read a directory on this machine for lint or an editor, with the modules that `init` has installed there, if any. */
export async function analyzeDirectory(directory: string, options: AnalyzeOptions): Promise<AnalyzedModule> {
  const { dialect, files, env, environment, loadProgram, workspace = "default" } = options;
  // A Terragrunt unit has its installed modules in its working copy.
  const initialized = environment?.workingDirectory ?? directory;
  const manifest = await readModuleManifest(dataDirectoryOf(initialized, env).modulesManifest, initialized);
  const language = languageOf(dialect);
  const functions = functionTable({ dialect: language, baseDirectory: directory, pureOnly: true, ...functionAccess });
  const workingDirectory = withSlashes(path.resolve(directory));
  const surroundings = { dialect, workspace, rootDirectory: directory, workingDirectory, functions };
  return analyzeModule({ files, surroundings, environment, loadProgram, installed: manifest.value.values() });
}

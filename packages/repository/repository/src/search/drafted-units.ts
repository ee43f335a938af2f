import path from "node:path";
import { dialects } from "@landform/dialect";
import type { UnitDraft, UnitReader } from "@landform/terragrunt";
import type { ModuleScanner } from "../find/module-scanner.js";
import type { RootSettings } from "../root.js";
import type { RootSource, UnitDefinition } from "../root-source.js";
import { localModules } from "./read-units.js";

export interface DraftContext extends Pick<UnitDefinition, "given" | "fetchedSource"> {
  readonly scanner: ModuleScanner;
  /** The name of the root in a directory. */
  readonly nameOf: (directory: string) => string;
  /** The `reads` that a roots file gives the unit in a directory. */
  readonly readsOf: (directory: string) => RootSettings["reads"];
}

/** Describe the units among these Terragrunt configurations without starting any of their programs. */
export async function draftUnits(
  files: readonly string[],
  reader: UnitReader,
  context: DraftContext,
): Promise<readonly RootSource[]> {
  const included = new Set<string>();
  for (const file of files) for (const each of await reader.includedBy(file, { isOffline: true })) included.add(each);
  const units: RootSource[] = [];
  for (const file of files.filter((each) => !included.has(each))) {
    const draft = await reader.draft(file);
    if (hasCodeToRun(draft, context.scanner)) units.push(sourceOfDraft(path.dirname(file), draft, context));
  }
  return units;
}

/** The unit in `directory`. For a stack's unit that need not have been generated, `draft` has its template's directory. */
export function sourceOfDraft(directory: string, draft: UnitDraft, context: DraftContext): RootSource {
  const { given, fetchedSource, scanner, nameOf } = context;
  const dependsOn = [...new Set(draft.dependencies.map(({ file }) => nameOf(path.dirname(file))))];
  return {
    name: nameOf(directory),
    options: { dialect: dialects.tofu, directory, env: given.env, workspace: "default" },
    modules: [draft.directory, ...localModules(draft, scanner)],
    settings: { variableFiles: [], inputs: [], dependsOn, reads: context.readsOf(directory) },
    unit: {
      directory,
      draft: async () => draft,
      given,
      paths: draft.filesRead,
      isExcluded: draft.isExcluded,
      ...(fetchedSource && { fetchedSource }),
    },
  };
}

export function hasCodeToRun({ source, directory }: UnitDraft, scanner: ModuleScanner): boolean {
  return source === undefined || source.text !== undefined || scanner.scan(directory).hasConfiguration;
}

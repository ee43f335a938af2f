import path from "node:path";
import { type ExtraFile, isConfigurationFile, isVariablesFile } from "@landform/analysis";
import { generateBlockAction, type UnitDraft, unknownVariable } from "@landform/terragrunt";
import { type FileReader, namesIn, rangeWithCanonicalPath, undefinedOnError } from "../file-reader.js";
import { copyFilter } from "./copy-filter.js";

export interface ExtraFilesContext {
  readonly files: FileReader;
  /** Encodes a text as UTF-8. If it returns the same array for the same text, parsing stays cached. */
  readonly encode: (text: string) => Uint8Array;
}

/** The unit's own configuration and variable files, and then those that it generates beside the module. */
export function extraFilesOf(
  unit: UnitDraft,
  module: string,
  { files, encode }: ExtraFilesContext,
): readonly ExtraFile[] {
  const extra = new Map<string, ExtraFile>();
  const isCopied = copyFilter({ includeInCopy: [], excludeFromCopy: unit.excludeFromCopy }, "");
  const own = module === unit.directory ? [] : namesIn(unit.directory, files);
  for (const name of own.filter((each) => (isConfigurationFile(each) || isVariablesFile(each)) && isCopied(each))) {
    const file = path.join(unit.directory, name);
    const content = undefinedOnError(() => files.read(file));
    if (content !== undefined) extra.set(name, { name, content, addedBy: { kind: "copied", path: files.spell(file) } });
  }
  const ofModule = new Set(namesIn(module, files));
  for (const generated of unit.generated) {
    const name = path.normalize(generated.path);
    if (name !== path.basename(name)) continue;
    const present = ofModule.has(name) ? undefinedOnError(() => files.read(path.join(module, name))) : undefined;
    const existing = extra.get(name)?.content ?? present;
    const action = generateBlockAction(generated, existing && (() => Buffer.from(existing).toString()));
    const addedBy = { kind: "generated", block: rangeWithCanonicalPath(generated.range, files) } as const;
    // An empty text stands for a file that the unit removes.
    if (action === "write" || action === "remove")
      extra.set(name, { name, content: encode(action === "write" ? generated.text : ""), addedBy });
    if (action === "write" && generated.text.includes(unknownVariable))
      extra.set(unknownFile, { name: unknownFile, content: encode(`variable "${unknownVariable}" {}\n`), addedBy });
  }
  return [...extra.values()];
}

/**
 * The name of a synthetic file. It declares the placeholder variable that stands for the unknown parts of generated
 * files.
 */
export const unknownFile = `${unknownVariable}.tf`;

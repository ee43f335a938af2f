import {
  type ConfigSymbol,
  nameOf,
  type Occurrence,
  occurrencesInConfiguration,
  occurrencesInRules,
  occurrencesInTest,
  occurrencesInVariables,
  type SourceFile,
  sameSymbol,
} from "@landform/analysis";
import type { ModuleNode } from "@landform/config";
import { memoize } from "@landform/diagnostics";
import { decodeText } from "@landform/system";
import type { Document } from "../workspace/document.js";
import { filesBelow } from "../workspace/files-below.js";
import { configurationIn, localModule, nodeOf, ownerOf } from "../workspace/owners.js";
import type { Workspace } from "../workspace/workspace.js";
import { assignmentsIn, occurrencesInUnit } from "./terragrunt-occurrences.js";

export interface Found extends Occurrence {
  readonly document: Document;
}

export async function occurrencesIn(document: Document, workspace: Workspace): Promise<readonly Found[]> {
  return (await read(document, workspace)).map((occurrence) => ({ document, ...occurrence }));
}

/** Override files, and files that hide each other, may give a symbol several declarations. */
export async function declarationsOf(symbol: ConfigSymbol, workspace: Workspace): Promise<readonly Found[]> {
  const files = symbol.scope.endsWith(".hcl") ? [symbol.scope] : await filesOfModule(symbol.scope, workspace);
  const all = await occurrencesAmong(files, [nameOf(symbol)], workspace);
  return all.filter((found) => found.role === "declaration" && sameSymbol(found, symbol));
}

/** A module's configuration files, and those that the followed unit copies into it. */
async function filesOfModule(directory: string, workspace: Workspace): Promise<readonly string[]> {
  const { extraFiles } = await workspace.ownEnvironment(directory);
  const copied = extraFiles.flatMap(({ addedBy }) => (addedBy.kind === "copied" ? addedBy.path : []));
  return [...(await configurationIn(directory, workspace)), ...copied];
}

/** The occurrences in those of `files` that contain one of `texts`. The others are not parsed. */
export async function occurrencesAmong(
  files: readonly string[],
  texts: readonly string[],
  workspace: Workspace,
): Promise<readonly Found[]> {
  const each: (readonly Found[])[] = [];
  for await (const document of documentsWith(texts, files, workspace))
    each.push(await occurrencesIn(document, workspace));
  return each.flat();
}

/** One at a time, so that other requests are answered in between. */
export async function* documentsWith(
  texts: readonly string[],
  files: readonly string[],
  workspace: Workspace,
): AsyncGenerator<Document> {
  for (const file of files) {
    const content = decodeText((await workspace.files.read(file)) ?? new Uint8Array());
    const document = texts.some((text) => content.includes(text)) && (await workspace.document(file));
    if (document) yield document;
  }
}

/** The files that may name a symbol: those in the editor's repositories, beside `document`, and in the symbol's module. */
export async function filesAround(document: Document, scope: string, workspace: Workspace): Promise<readonly string[]> {
  const tops = [
    ...workspace.environments.tops,
    ...workspace.folders,
    (await ownerOf(document, workspace)) ?? document.directory,
    scope,
  ];
  const outermost = [...new Set(tops)].filter((top) => !tops.some((other) => isBelow(top, other)));
  const files = [document.file.path];
  for await (const file of filesBelow(outermost)) if (readable.test(file)) files.push(file);
  return [...new Set([...files, ...workspace.open.keys()])];
}

function isBelow(directory: string, top: string): boolean {
  return directory.startsWith(`${top}/`) && !directory.slice(top.length).includes("/.");
}

const readable = /\.(?:(?:tf|tofu|tfvars|tftest|tofutest)(?:\.json)?|hcl|tf\.ts)$/;

/** Kept as long as the module and the file are unchanged. */
const inConfiguration = memoize((node: ModuleNode) =>
  memoize((file: SourceFile) => occurrencesInConfiguration(file, node)),
);

async function read(document: Document, workspace: Workspace): Promise<readonly Occurrence[]> {
  const { kind, file } = document;
  if (kind === "terragrunt" || (kind === "other" && file.path.endsWith(".hcl")))
    return occurrencesInUnit(document, workspace);
  if (kind === "roots") return assignmentsIn(document, workspace);
  const isRead = kind === "variables" && (await workspace.environments.readersOf(file.path)).length > 0;
  if (isRead) return assignmentsIn(document, workspace);
  // A unit copies its own configuration files into its source.
  const unit = kind === "configuration" ? await workspace.environments.unitAt(document.directory) : undefined;
  if (unit && unit.moduleDirectory !== unit.directory)
    return inConfiguration((await workspace.moduleIn(unit)).root)(file);
  const owner = kind === "other" ? undefined : await ownerOf(document, workspace);
  if (owner === undefined) return [];
  const node = await nodeOf(owner, workspace);
  if (kind === "variables") return occurrencesInVariables(file, node);
  if (kind === "landform") return occurrencesInRules(file, node);
  if (kind !== "test") return inConfiguration(node)(file);
  return occurrencesInTest(file, node, async (source) => {
    const directory = localModule(owner, source);
    return directory === undefined ? undefined : nodeOf(directory, workspace);
  });
}

import { readdir } from "node:fs/promises";
import path from "node:path";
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
import type { Workspace } from "../workspace/workspace.js";
import { configurationIn, nodeOf, ownerOf } from "./owners.js";
import { occurrencesInUnit } from "./terragrunt-occurrences.js";

export interface Found extends Occurrence {
  readonly document: Document;
}

export async function occurrencesIn(document: Document, workspace: Workspace): Promise<readonly Found[]> {
  return (await read(document, workspace)).map((occurrence) => ({ document, ...occurrence }));
}

/** Override files, and files that hide each other, may give a symbol several declarations. */
export async function declarationsOf(symbol: ConfigSymbol, workspace: Workspace): Promise<readonly Found[]> {
  const files = symbol.scope.endsWith(".hcl") ? [symbol.scope] : await configurationIn(symbol.scope, workspace);
  const all = await occurrencesAmong(files, [nameOf(symbol)], workspace);
  return all.filter((found) => found.role === "declaration" && sameSymbol(found, symbol));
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

/** The files that may name a symbol: those in the editor's folders, beside `document`, and in the symbol's module. */
export async function filesAround(document: Document, scope: string, workspace: Workspace): Promise<readonly string[]> {
  const tops = [...workspace.folders, (await ownerOf(document, workspace)) ?? document.directory, scope];
  const outermost = [...new Set(tops)].filter((top) => !tops.some((other) => isBelow(top, other)));
  const files = [document.file.path, ...(await filesBelow(outermost)), ...workspace.open.keys()];
  return [...new Set(files)];
}

function isBelow(directory: string, top: string): boolean {
  return directory.startsWith(`${top}/`) && !directory.slice(top.length).includes("/.");
}

/** A folder such as the home directory is not searched to its end. */
const mostDirectories = 20_000;
const readable = /\.(?:(?:tf|tofu|tfvars|tftest|tofutest)(?:\.json)?|hcl|tf\.ts)$/;

async function filesBelow(tops: readonly string[]): Promise<readonly string[]> {
  const [directories, files]: [string[], string[]] = [[...tops], []];
  for (const directory of directories) {
    for (const entry of await readdir(directory, { withFileTypes: true }).catch(() => [])) {
      const file = path.posix.join(directory, entry.name);
      if (/^\.|^node_modules$/.test(entry.name)) continue;
      if (entry.isDirectory() && directories.length < mostDirectories) directories.push(file);
      else if (readable.test(entry.name)) files.push(file);
    }
  }
  return files;
}

/** Kept as long as the module and the file are unchanged. */
const inConfiguration = memoize((node: ModuleNode) =>
  memoize((file: SourceFile) => occurrencesInConfiguration(file, node)),
);

async function read(document: Document, workspace: Workspace): Promise<readonly Occurrence[]> {
  const { kind, file } = document;
  if (kind === "terragrunt" || (kind === "other" && file.path.endsWith(".hcl")))
    return occurrencesInUnit(document, workspace);
  const owner = kind === "roots" || kind === "other" ? undefined : await ownerOf(document, workspace);
  if (owner === undefined) return [];
  const node = await nodeOf(owner, workspace);
  if (kind === "variables") return occurrencesInVariables(file, node);
  if (kind === "landform") return occurrencesInRules(file, node);
  if (kind !== "test") return inConfiguration(node)(file);
  return occurrencesInTest(file, node, async (source) =>
    /^\.\.?(?:\/|$)/.test(source) ? nodeOf(path.posix.join(owner, source).replace(/\/$/, ""), workspace) : undefined,
  );
}

import { existsSync } from "node:fs";
import path from "node:path";
import { argumentOf, blocksOf, constantText, isConfigurationFile } from "@landform/analysis";
import type { Expression } from "@landform/hcl";
import { ancestorsOf } from "@landform/system";
import type { Document } from "./document.js";
import type { Workspace } from "./workspace.js";

// Terragrunt's reader runs commands and reads states. An editor only follows the usual ways to write a path.

const { dirname, isAbsolute, join } = path.posix;

/** The directory of a unit's module. Undefined if it is remote, or its path is computed in another way. */
export async function sourceOfUnit(unit: Document, workspace: Workspace): Promise<string | undefined> {
  const included = await Promise.all([...includesOf(unit).values()].map((file) => workspace.document(file)));
  for (const { file } of [unit, ...included.flatMap((document) => document ?? [])]) {
    const source = blocksOf(file.body, "terraform").flatMap(({ body }) => argumentOf(body, "source") ?? []);
    if (source.length === 0) continue;
    const directory = pathIn(unit, source[0]);
    return directory !== undefined && existsSync(directory) ? directory : undefined;
  }
  return (await workspace.files.list(unit.directory))?.some(isConfigurationFile) ? unit.directory : undefined;
}

/** The included files, by the label of their block. */
export function includesOf(unit: Document): ReadonlyMap<string, string> {
  const files = new Map<string, string>();
  for (const { labels, body } of blocksOf(unit.file.body, "include")) {
    const file = pathIn(unit, argumentOf(body, "path"));
    if (file !== undefined) files.set(labels[0] ?? "", file);
  }
  return files;
}

/** The absolute path that an expression of `unit` gives. */
export function pathIn(unit: Document, expression: Expression | undefined): string | undefined {
  const text = textOf(expression, unit.directory);
  return text === undefined ? undefined : join(isAbsolute(text) ? "" : unit.directory, text, ".").replace(/\/$/, "");
}

function textOf(expression: Expression | undefined, directory: string): string | undefined {
  if (expression?.kind === "templateWrap") return textOf(expression.inner, directory);
  if (expression?.kind !== "template" && expression?.kind !== "call") return constantText(expression);
  const parts = (expression.kind === "call" ? expression.args : expression.parts).map((p) => textOf(p, directory));
  if (parts.includes(undefined)) return undefined;
  if (expression.kind === "template") return parts.join("");
  if (expression.name === "get_terragrunt_dir") return directory;
  if (expression.name === "dirname") return dirname(parts[0] ?? "");
  if (expression.name === "find_in_parent_folders") return findAbove(dirname(directory), parts[0] ?? "terragrunt.hcl");
  const repository = /^get_(?:path_to_)?repo_root$/.test(expression.name) ? findAbove(directory, ".git") : undefined;
  return repository && dirname(repository);
}

function findAbove(directory: string, name: string): string | undefined {
  return ancestorsOf(directory)
    .map((each) => join(each, name))
    .find((file) => existsSync(file));
}

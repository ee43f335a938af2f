import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from "node:fs";
import path from "node:path";
import type { DiagnosticSink } from "@landform/diagnostics";
import { type GeneratedFile, generateBlockAction, type Unit, type UnitSettings } from "@landform/terragrunt";
import { rootError } from "../root.js";
import { copyFilter } from "./copy-filter.js";
import { type FoundStates, isStateFile } from "./state-files.js";

/** A file to copy, or a text to write. */
export type FileContent = { readonly from: string } | { readonly text: string };

/** The files of a unit's working copy, by absolute path. */
export interface UnitFiles {
  readonly all: ReadonlyMap<string, FileContent>;
  /** The paths in `all` that come from the source, and not from the unit. */
  readonly ofPackage: ReadonlySet<string>;
  /** The local states, which are not in `all`. */
  readonly states: FoundStates;
}

type CopyRules = Pick<UnitSettings, "generated" | "includeInCopy" | "excludeFromCopy">;

/**
 * Null inputs cannot be passed as `TF_VAR_` variables, so they go in this file. Its name is Terragrunt's, because the
 * name decides its precedence among `.auto.tfvars` files.
 */
const nullInputsName = ".terragrunt-null-vars.auto.tfvars.json";

/**
 * List the files of a working copy: the source, overlaid with the unit's own files and then the generated ones.
 * `keepsNullInputs` keeps the existing file of null inputs, which a running plan may need. File system errors are
 * thrown.
 */
export function unitFiles(
  unit: Pick<Unit, "source" | "directory"> & Partial<Pick<Unit, "inputs">>,
  settings: CopyRules,
  {
    packageDirectory,
    keepsNullInputs,
  }: { readonly packageDirectory: string | undefined; readonly keepsNullInputs: boolean },
  diags: DiagnosticSink,
): UnitFiles {
  const { copyDirectory, workingDirectory, subdirectory, package: source } = unit.source;
  const cache = path.dirname(path.dirname(copyDirectory));
  const all = new Map<string, FileContent>();
  const states = new Map<string, string>();
  const add = (from: string, to: string, isCopied: (name: string) => boolean): void => {
    for (const name of filesBelow(from, "", isCopied, [cache])) {
      const file = path.join(from, name);
      const target = path.join(to, name);
      if (isStateFile(file)) states.set(target, file);
      else all.set(target, { from: file });
    }
  };
  const isOwnCopied = copyFilter(settings, "");
  const isNotGit = (name: string): boolean => path.basename(name) !== ".git";
  if (packageDirectory !== undefined)
    add(packageDirectory, copyDirectory, source.kind === "local" ? copyFilter(settings, subdirectory) : isNotGit);
  const ofPackage = new Set(all.keys());
  add(unit.directory, workingDirectory, isOwnCopied);
  for (const file of settings.generated)
    applyGenerateBlock(file, path.resolve(workingDirectory, file.path), all, diags);
  const nullFile = path.join(workingDirectory, nullInputsName);
  const nulls = [...(unit.inputs ?? [])].flatMap(([name, { kind }]) => (kind === "null" ? [[name, null]] : []));
  if (keepsNullInputs && existsSync(nullFile)) all.set(nullFile, { text: readFileSync(nullFile, "utf8") });
  else if (nulls.length > 0) all.set(nullFile, { text: JSON.stringify(Object.fromEntries(nulls)) });
  return { all, states, ofPackage: new Set([...ofPackage].filter((file) => all.has(file))) };
}

/**
 * List the files in the subdirectory `name` of `top`, recursively, as paths relative to `top`. Symbolic links are
 * followed unless they dangle. The directories in `skipped` are left out, which also stops cycles of links.
 */
export function filesBelow(
  top: string,
  name: string,
  isCopied: (name: string) => boolean,
  skipped: readonly string[],
): string[] {
  const directory = realpathSync.native(path.join(top, name));
  if (skipped.includes(directory)) return [];
  return readdirSync(directory, { withFileTypes: true }).flatMap((entry) => {
    const below = path.posix.join(name, entry.name);
    if (!isCopied(below)) return [];
    const found = entry.isSymbolicLink() ? statSync(path.join(top, below), { throwIfNoEntry: false }) : entry;
    if (found?.isDirectory()) return filesBelow(top, below, isCopied, [...skipped, directory]);
    return found?.isFile() ? [below] : [];
  });
}

/** Apply one `generate` block to the files in `all`, following its `if_exists` or `if_disabled`. */
function applyGenerateBlock(
  file: GeneratedFile,
  target: string,
  all: Map<string, FileContent>,
  diags: DiagnosticSink,
): void {
  const isOutside = path.isAbsolute(file.path) && existsSync(target);
  const existing = all.get(target) ?? (isOutside ? { from: target } : undefined);
  const action = generateBlockAction(file, existing && (() => textOf(existing)));
  if (action === "write") all.set(target, { text: file.text });
  if (action === "remove") all.delete(target);
  if (action === "refuse") {
    const detail = `${file.path} already exists, and "${file.ifDisabled ?? file.ifExists}" does not allow changing it. Remove that file, or change the rule.`;
    diags.add(rootError("Generated file already exists", detail, file.range));
  }
}

function textOf(content: FileContent): string {
  return "text" in content ? content.text : readFileSync(content.from, "utf8");
}

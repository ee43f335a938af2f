// Which variable files the roots file gives to which environments.

import path from "node:path";
import { type Diagnostic, DiagnosticList, memoize } from "@landform/diagnostics";
import type { VariableOption } from "@landform/project";
import { rootsFileName } from "@landform/repository";
import {
  abbreviatedNameList,
  type RootNaming,
  type RootSettings,
  RootsDirectory,
  rootError,
} from "@landform/repository/roots";
import { realPath } from "@landform/system";

/** An environment with the real paths of its directory and its `var_files`. */
export interface Environment {
  readonly name: string;
  /** The part of the name after `@`. */
  readonly instance: string | undefined;
  readonly directory: string;
  readonly files: readonly string[];
}

/** A root with the variable options of a run. */
interface RootWithVariables {
  readonly name: string;
  readonly directory: string;
  readonly settings: RootSettings;
  readonly variables: readonly VariableOption[];
}

/**
 * An error for each variable file that a declared environment is run with, although the roots file gives it only to
 * environments with other names. A file of `network@prod`, or of a root without environments, also suits `app@prod`.
 */
export function foreignFileErrors(root: RootWithVariables, naming: RootNaming): readonly Diagnostic[] {
  const { name, directory, settings, variables } = root;
  if (settings.instance === undefined || settings.isStage) return [];
  const { files: own } = environmentAt(name, directory, settings);
  return variables.flatMap((option) => {
    if (option.kind !== "file" || option.content !== undefined) return [];
    const file = realPath(option.path);
    if (file === undefined || own.includes(file)) return [];
    const owners = environmentsOf(naming).filter(({ files }) => files.includes(file));
    const isShared = owners.some(({ instance }) => instance === undefined || instance === settings.instance);
    if (owners.length === 0 || isShared) return [];
    const names = abbreviatedNameList(owners.map((each) => each.name));
    const detail = `This run uses the state of ${name}, but ${rootsFileName} gives ${path.basename(option.path)} only to ${names}. Remove that -var-file, or select the environment that it belongs to with -root. If ${name} needs the file too, add it to its var_files.`;
    return [rootError("Variable file of another environment", detail)];
  });
}

/** All declared roots of the roots file. They are searched once for each `RootNaming`. */
export const environmentsOf = memoize(({ base, shown }: RootNaming): readonly Environment[] => {
  const ignored = new DiagnosticList();
  const roots = new RootsDirectory(base, ignored);
  return roots
    .expand(roots.search(roots.list(ignored), ignored).paths, ignored)
    .map((root) => environmentAt(shown(root.name), roots.directoryOf(root), root.settings));
});

export function environmentAt(name: string, directory: string, { instance, variableFiles }: RootSettings): Environment {
  const files = variableFiles.flatMap((each) => realPath(path.resolve(directory, each)) ?? []);
  return { name, instance, directory: realPath(directory) ?? path.resolve(directory), files };
}

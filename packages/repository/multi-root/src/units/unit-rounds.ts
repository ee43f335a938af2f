import { existsSync, statSync } from "node:fs";
import path from "node:path";
import { isConfigurationFile } from "@landform/analysis";
import { DiagnosticList } from "@landform/diagnostics";
import { readExtraFlags, type VariableOption } from "@landform/project";
import type { OpenRound, WatchedDisk, WatchRound } from "@landform/project/watch";
import { ModuleScanner, readerWithUnsavedFiles, rootError } from "@landform/repository/roots";
import { localModuleOf } from "@landform/repository/units";
import { type UnitDraft, UnitReader } from "@landform/terragrunt";
import { withCrossRootSecretsMasked } from "../secrets/other-states.js";
import { type OpenUnit, openOneUnit, type SharedRunner } from "./one-unit.js";
import type { RunnerOptions } from "./runner-options.js";
import { failureText } from "./unit-hooks.js";
import { possibleOriginalPaths } from "./working-copy.js";

/**
 * Returns the function that prepares a unit before each plan of `plan -watch` or of the editor. Like `plan`, it reads
 * the dependencies' outputs, updates the working copy and runs the hooks. With unsaved files, it only evaluates the
 * inputs again and reuses the rest. `variables` are the user's options.
 */
export function unitPreparerForWatch(
  file: string,
  options: RunnerOptions,
  variables: readonly VariableOption[],
  shared?: SharedRunner,
): OpenRound {
  let last: { readonly unit: OpenUnit; readonly round: WatchRound } | undefined;
  const originalsOf = (copy: string): readonly string[] =>
    last ? possibleOriginalPaths(last.unit.source, path.dirname(file), copy) : [];
  const prepare: OpenRound = async (disk, signal) => {
    last = undefined;
    const draft = await new UnitReader(options).draft(file);
    await watchConfiguration(draft, disk);
    const needs = { inputs: "mocked", destroys: () => false, onDirectory: async () => true } as const;
    const { value: unit, diagnostics, sources } = await openOneUnit(file, needs, { ...options, signal }, shared);
    // Start watching these files only now, because a hook may have written them, for example to decrypt a variable
    // file.
    for (const each of draft.filesRead) disk.watched.file(each);
    const withUnitSources: WatchRound["sources"] = (others) => ({
      source: (name) => others?.source(name) ?? sources.source(name),
      blockContext: (name, byte) => (others?.source(name) ? others : sources).blockContext?.(name, byte),
      hasSecret: (...range) => others?.hasSecret?.(...range) === true || sources.hasSecret?.(...range) === true,
    });
    if (unit === undefined) return { project: undefined, diagnostics, sources: withUnitSources };

    const finish: WatchRound["finish"] = async (found) => {
      const failure = failureText(found);
      return (await unit.finish({ exitCode: failure === undefined ? 0 : 1, failure }, signal)).diagnostics;
    };
    const extra = readExtraFlags(unit.args);
    if ("kind" in extra) {
      const name = "name" in extra ? `"-${extra.name}"` : "An argument that is not a flag";
      const detail = `${name} in extra_arguments is invalid, or cannot be passed to a watched plan. Remove it, or plan without -watch.`;
      const error = rootError("Unsupported extra argument", detail);
      return { project: undefined, diagnostics: [...diagnostics, error], sources: withUnitSources, finish };
    }
    const { directory } = unit.options;
    const own = extra.variables.map(
      (each): VariableOption =>
        typeof each === "string" ? { kind: "file", path: path.resolve(directory, each) } : { kind: "value", ...each },
    );
    const round: WatchRound = {
      unitFile: file,
      project: { ...unit.options, variables: variables.toSpliced(options.presetVariables ?? 0, 0, ...own) },
      diagnostics,
      sources: withUnitSources,
      options: extra.request,
      secrets: unit.secrets,
      complete: (project) => withCrossRootSecretsMasked(project, [...unit.links]),
      originalOf(copy) {
        const present = possibleOriginalPaths(unit.source, path.dirname(file), path.resolve(copy)).filter((each) =>
          existsSync(each),
        );
        // For a file, prefer the unit's own, which overrides the source's. For a directory, prefer the source's module.
        return present.find((each) => statSync(each).isFile()) ?? present.at(-1) ?? copy;
      },
      finish,
    };
    last = { unit, round };
    return round;
  };
  return async (disk, signal) => {
    const hasUnsavedFiles = disk.unsaved.size > 0;
    const round = hasUnsavedFiles && last ? { ...last.round, finish: undefined } : await prepare(disk, signal);
    disk.followCopies(originalsOf);
    if (!hasUnsavedFiles || last === undefined || round.project === undefined) return round;
    const diags = new DiagnosticList();
    const env = await last.unit.envWith(readerWithUnsavedFiles(disk.unsaved).read, diags);
    return { ...round, project: env && { ...round.project, env }, diagnostics: diags.items };
  };
}

/**
 * Watch the configuration files before they are copied, so that an edit during `init`, or a fix after a failed one,
 * starts a new plan.
 */
async function watchConfiguration({ directory, source, filesRead }: UnitDraft, disk: WatchedDisk): Promise<void> {
  for (const each of filesRead) if (/\.hcl(?:\.json)?$/.test(each)) disk.watched.file(each);
  const module = localModuleOf(source) ?? directory;
  for (const each of new Set([directory, module, ...new ModuleScanner().modulesOf(module)])) {
    const names = (await disk.files.list(each)) ?? [];
    for (const name of names.filter(isConfigurationFile)) disk.watched.file(path.join(each, name));
  }
}

import { existsSync } from "node:fs";
import path from "node:path";
import type { SourceRange } from "@landform/diagnostics";
import { dataDirectoryOf, lockFileName } from "@landform/installer";
import { openScratchUnit, type RunnerOptions, type ScratchUnit } from "@landform/multi-root/scratch";
import type { VariableOption } from "@landform/project";
import { isWithin } from "@landform/system";
import type { ScratchDirectory } from "../../files/scratch-directory.js";
import type { MissingSource, OriginalRange, ReadyRoot, UpgradeRoot } from "./upgrade-root.js";

/** The file for a unit's `moved` blocks. It is not `moved.tf`, which would replace the source's file of that name. */
const movedFileName = "unit-moved.tf";

/** An `UpgradeRoot` for the Terragrunt unit configured by `file`. `variables` override the unit's own. */
export function upgradeRootForUnit(
  file: string,
  options: RunnerOptions,
  variables: readonly VariableOption[],
): UpgradeRoot {
  const open: UpgradeRoot["open"] = async (unsaved, scratch, diags, sharedSources) => {
    let fetched: Pick<MissingSource, "unit" | "packageDirectory"> | undefined;
    const onMissingDirectory: RunnerOptions["onMissingDirectory"] = (unit, packageDirectory) => {
      fetched = { unit, packageDirectory };
    };
    const own = { ...options, unsaved, scratchPath: scratch.scratchPathOf, onMissingDirectory, sharedSources };
    const { value, sources } = await openScratchUnit(file, own, diags);
    if (value === undefined) return { value, sources, missing: fetched && { ...fetched, dialect: options.dialect } };
    const { workingDirectory, copyDirectory } = value.unit.source;
    const modules = path.dirname(dataDirectoryOf(workingDirectory, value.options.env ?? {}).modulesManifest);
    await scratch.link([modules]);
    await scratch.mirror([path.dirname(copyDirectory)]);
    return { value: toReadyRoot(value, scratch, variables), sources };
  };
  return { directory: path.dirname(file), env: options.env, open };
}

function toReadyRoot(ready: ScratchUnit, scratch: ScratchDirectory, variables: readonly VariableOption[]): ReadyRoot {
  const { unit, settings, options, request } = ready;
  const { workingDirectory, copyDirectory, package: source } = unit.source;
  const lockFile = path.join(unit.directory, lockFileName);
  return {
    ...ready,
    options: { ...options, variables: [...(options.variables ?? []), ...variables] },
    // Drop the unit's other options, such as targets, because the verdict must cover all objects.
    request: { ...(request.parallelism !== undefined && { parallelism: request.parallelism }) },
    // An input set to null need not be declared by the source.
    optionalVariables: [...(unit.inputs ?? [])].flatMap(([name, { kind }]) => (kind === "null" ? name : [])),
    usualDirectory: workingDirectory,
    hasOtherSource: ready.hasOtherRelease,
    lockFile: settings.copiesLockFile || existsSync(lockFile) ? lockFile : undefined,
    movedFile: path.join(unit.directory, movedFileName),
    originalOf: (range) => originalInUnit(range, scratch.realPathOf(range.filename), ready),
    copyOf(file) {
      if (isWithin(file, unit.directory)) return path.join(workingDirectory, path.relative(unit.directory, file));
      const isOfSource = source.kind === "local" && isWithin(file, source.directory);
      return isOfSource ? path.join(copyDirectory, path.relative(source.directory, file)) : file;
    },
  };
}

function originalInUnit(
  { start, end }: SourceRange,
  file: string,
  { unit, settings }: ScratchUnit,
): OriginalRange | undefined {
  const { workingDirectory, copyDirectory, package: source } = unit.source;
  const written = (filename: string): OriginalRange => ({ range: { filename, start, end }, isGenerated: false });
  if (!isWithin(file, copyDirectory)) return written(file);
  const name = path.relative(workingDirectory, file);
  const generated = settings.generated.findLast((each) => path.normalize(each.path) === name && !each.ifDisabled);
  if (generated !== undefined && generated.ifExists !== "skip") return { range: generated.range, isGenerated: true };
  const copied = [
    ...(isWithin(file, workingDirectory) ? [path.join(unit.directory, name)] : []),
    ...(source.kind === "local" ? [path.join(source.directory, path.relative(copyDirectory, file))] : []),
  ].find((each) => existsSync(each));
  if (copied !== undefined) return written(copied);
  return generated && { range: generated.range, isGenerated: true };
}

import { existsSync } from "node:fs";
import path from "node:path";
import { addToGroup, DiagnosticList } from "@landform/diagnostics";
import { type Directory, listDirectories, repositoryTop, unitFileNames } from "@landform/repository";
import { isWithin } from "@landform/system";
import { addsByEdges, type Filter, type UnitOutline, type UnitReader } from "@landform/terragrunt";

interface ReadUnit {
  readonly file: string;
  readonly outline: UnitOutline;
}

/**
 * Read the units outside `base` that the edges in `filters` can lead to from `own`. Like Terragrunt, it looks for
 * dependents in the whole Git repository.
 */
export async function externalUnits<Found extends ReadUnit>(
  own: readonly Found[],
  {
    base,
    filters,
    reader,
  }: { readonly base: string; readonly filters: readonly Filter[]; readonly reader: UnitReader },
  read: (file: string) => Promise<Found>,
): Promise<readonly Found[]> {
  const followsDependencies = addsByEdges(filters, "dependencies");
  const dependents = addsByEdges(filters, "dependents") ? await dependentsOutside(base, reader) : undefined;
  const units = new Map(own.map((unit) => [unit.file, unit]));
  for (const { file, outline } of units.values()) {
    const dependencies = followsDependencies ? outline.dependencies.map((each) => each.file) : [];
    for (const other of [...dependencies, ...(dependents?.get(file) ?? [])])
      if (!units.has(other) && !isWithin(other, base) && existsSync(other)) units.set(other, await read(other));
  }
  return [...units.values()].slice(own.length);
}

/** For each unit's file, the files of the units outside `base` that depend on it. No program starts. */
async function dependentsOutside(base: string, reader: UnitReader): Promise<ReadonlyMap<string, readonly string[]>> {
  const top = repositoryTop(base);
  const files = listDirectories(top, { exclude: [] }, new DiagnosticList())
    .flatMap((directory) => unitFileOf(top, directory) ?? [])
    .filter((file) => !isWithin(file, base));
  const dependents = new Map<string, string[]>();
  const included = new Set<string>();
  for (const file of files) for (const each of await reader.includedBy(file, { isOffline: true })) included.add(each);
  for (const file of files.filter((each) => !included.has(each)))
    for (const dependency of (await reader.draft(file)).dependencies) addToGroup(dependents, dependency.file, file);
  return dependents;
}

export function unitFileOf(base: string, { name, entries }: Directory): string | undefined {
  const found = unitFileNames.find((each) => entries.includes(each));
  return found && path.join(base, name, found);
}

/** The files that a unit's configuration has read, without its own and those that it has only looked for. */
export function filesReadFor({ file, outline }: ReadUnit): readonly string[] {
  return outline.filesRead.filter((each) => each !== file && existsSync(each));
}

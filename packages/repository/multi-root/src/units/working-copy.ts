import { constants, copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync } from "node:fs";
import path from "node:path";
import { isConfigurationFile } from "@landform/analysis";
import { type DiagnosticSink, fileProblem } from "@landform/diagnostics";
import { lockFileName } from "@landform/installer";
import { rootError } from "@landform/repository/roots";
import type { FileContent, UnitFiles } from "@landform/repository/units";
import { isWithin, writeInPlace } from "@landform/system";
import type { UnitSource } from "@landform/terragrunt";
import { encodeCopyManifest, moduleManifestName, sourceManifestName } from "./copy-manifest.js";
import type { HookContext } from "./unit-hooks.js";

/**
 * Only Terragrunt writes this file. We delete it when we change the copy, so that Terragrunt copies the source again.
 */
const versionName = ".terragrunt-source-version";
const isLoadedFile = (name: string): boolean => isConfigurationFile(name) || /\.tfvars(?:\.json)?$/.test(name);

/** landform's record of what it last wrote into a working copy. */
export interface CopyRecord {
  /** A digest of the package's address. Undefined for a local source. */
  readonly address?: string | undefined;
  readonly packageDirectory: string;
  readonly files: readonly string[];
}

/**
 * Read landform's record of a working copy. Undefined if it is missing, damaged or of another version, and the copy is
 * then rebuilt.
 */
export function readCopyRecord({ copyDirectory }: Pick<UnitSource, "copyDirectory">): CopyRecord | undefined {
  const file = copyRecordPath(copyDirectory);
  if (!existsSync(file) || !existsSync(copyDirectory)) return undefined;
  try {
    const { version, address, packageDirectory, files }: Record<string, unknown> = JSON.parse(
      readFileSync(file, "utf8"),
    );
    if (version !== 1 || typeof packageDirectory !== "string" || !Array.isArray(files)) return undefined;
    const names = files.filter((each): each is string => typeof each === "string");
    return { address: typeof address === "string" ? address : undefined, packageDirectory, files: names };
  } catch {
    return undefined;
  }
}

/**
 * Bring a working copy up to date, and return whether a file of the source has changed. The directory is the one that
 * Terragrunt uses, because it may hold local states and files that resources have written. Those are kept. File system
 * errors are thrown.
 */
export async function updateWorkingCopy(
  source: UnitSource,
  { all, ofPackage }: UnitFiles,
  header: Omit<CopyRecord, "files">,
): Promise<boolean> {
  const { copyDirectory, workingDirectory } = source;
  const isNew = !existsSync(copyDirectory);
  const earlier = readCopyRecord(source);
  const isInside = (file: string): boolean => file.startsWith(copyDirectory + path.sep);
  const isAbsent = (file: string): boolean => isNew && isInside(file);
  const files = [...all.keys()].filter(isInside);
  const directories = new Set([workingDirectory, ...[...all.keys()].map((file) => path.dirname(file))]);
  for (const directory of directories) mkdirSync(directory, { recursive: true });
  const versionFile = path.join(copyDirectory, versionName);
  // If Terragrunt has written the copy since our last record, any configuration file in it may be outdated.
  const isUnrecorded = earlier === undefined || existsSync(versionFile);
  const leftovers = isUnrecorded && !isNew ? [...directories].flatMap(configurationFilesIn) : [];
  const stale = [...(earlier?.files ?? []), ...leftovers].filter(
    (file) => isInside(path.resolve(file)) && !all.has(file) && path.basename(file) !== lockFileName,
  );
  for (const file of stale) rmSync(file, { force: true });
  const changed = [...all].filter(([file, content]) => isAbsent(file) || !hasSameFileContent(file, content));
  if (isUnrecorded || stale.length > 0 || changed.length > 0 || header.packageDirectory !== earlier.packageDirectory) {
    // Write the manifests before the files, so that an interrupted copy leaves no file unlisted.
    const own = files.filter((file) => !ofPackage.has(file));
    await writeInPlace(copyRecordPath(copyDirectory), JSON.stringify({ version: 1, ...header, files }));
    await writeInPlace(path.join(workingDirectory, moduleManifestName), encodeCopyManifest(own));
    await writeInPlace(path.join(copyDirectory, sourceManifestName), encodeCopyManifest([...ofPackage]));
    if (!isNew) rmSync(versionFile, { force: true });
  }
  for (const [file, content] of changed) {
    // Delete the file first, because Terragrunt may have made it a read-only hard link into its cache.
    if (!isAbsent(file)) rmSync(file, { force: true });
    await putFile(file, content);
  }
  return isUnrecorded || changed.some(([file]) => ofPackage.has(file));
}

/** The record is kept outside of the copy, so that `fileset` in a module does not find it. */
function copyRecordPath(copyDirectory: string): string {
  return `${copyDirectory}.landform-copy`;
}

function configurationFilesIn(directory: string): readonly string[] {
  return readdirSync(directory, { withFileTypes: true })
    .filter((entry) => !entry.isDirectory() && isLoadedFile(entry.name))
    .map(({ name }) => path.join(directory, name));
}

export async function putFile(file: string, content: FileContent): Promise<void> {
  if ("text" in content) await writeInPlace(file, content.text);
  else copyFileSync(content.from, file, constants.COPYFILE_FICLONE);
}

/** Whether `file` already has this content, and for a copy also the same executable bit. */
export function hasSameFileContent(file: string, content: FileContent): boolean {
  const found = statSync(file, { throwIfNoEntry: false });
  if (found === undefined) return false;
  if ("text" in content) return readFileSync(file, "utf8") === content.text;
  const wanted = statSync(content.from);
  if (wanted.size !== found.size || (wanted.mode & 0o100) !== (found.mode & 0o100)) return false;
  return readFileSync(file).equals(readFileSync(content.from));
}

/** Copy the lock file that `init` has written to the unit's directory, unless `copy_terraform_lock_file` is false. */
export function saveLockFile({ unit, settings }: HookContext, diags: DiagnosticSink): void {
  if (!settings.copiesLockFile) return;
  const from = path.join(unit.source.workingDirectory, lockFileName);
  const to = path.join(unit.directory, lockFileName);
  try {
    if (existsSync(from) && !hasSameFileContent(to, { from })) copyFileSync(from, to);
  } catch (error) {
    const detail = `It cannot be copied to ${unit.directory}: ${fileProblem(error)}.`;
    diags.add(rootError("Failed to save the lock file", detail));
  }
}

/** The possible originals of a path in the working copy: first in the unit's directory, and then in a local source. */
export function possibleOriginalPaths(source: UnitSource, unitDirectory: string, copy: string): readonly string[] {
  const moved = (from: string, to: string) => (isWithin(copy, from) ? [path.join(to, path.relative(from, copy))] : []);
  return [
    ...moved(source.workingDirectory, unitDirectory),
    ...(source.package.kind === "local" ? moved(source.copyDirectory, source.package.directory) : []),
  ];
}

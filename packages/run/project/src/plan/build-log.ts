// What the environments of a root have written into the modules that they share.
import { readFile, rename, rm } from "node:fs/promises";
import path from "node:path";
import { parseShape, shape } from "@landform/diagnostics";
import { readModuleManifest, type SharedPackages } from "@landform/installer";
import { writeInPlace } from "@landform/system";
import { contentOf, isInPackages, isLink, keyOf, sha256, stampsOf } from "./built-file.js";
import { copiesFolder, keepCopy, pruneCopies, stagingFile } from "./kept-builds.js";

export interface LoggedBuild {
  /** For each environment that has written the file, the digest of what it wrote last. */
  readonly digests: Readonly<Record<string, string>>;
  /** The blocks that ran each time the file was written. One of them builds it. */
  readonly builders: readonly string[];
  /** More about those writes. Releases before 0.11 log none. */
  readonly details?: Readonly<Record<string, BuildDetails | undefined>> | undefined;
  /** The first logged write replaced a file of an unknown environment. */
  readonly replacedUnlogged?: boolean | undefined;
}

interface BuildDetails {
  readonly mode: number;
  readonly mtimeMs: number;
  /** From `basesIn`. */
  readonly base?: string | undefined;
}

export type BuildLog = ReadonlyMap<string, LoggedBuild>;

/** A run that may write into the packages. It is stored until its builds are logged. */
export interface BuildingRun {
  readonly environment: string;
  /** For each package, its blocks that run. */
  readonly builders: Readonly<Record<string, readonly string[]>>;
  /** The stamps of the files before the run. */
  readonly before: Readonly<Record<string, string>>;
}

const logName = ".landform-builds.json";
const detailsShape = shape.object({ mode: shape.integer, mtimeMs: shape.integer, base: shape.optional(shape.text) });
const logShape = shape.object({
  version: shape.oneOf(1),
  files: shape.record(
    shape.object({
      digests: shape.record(shape.text),
      builders: shape.list(shape.text),
      details: shape.optional(shape.record(detailsShape)),
      replacedUnlogged: shape.optional(shape.oneOf(true, false)),
    }),
  ),
});
const runShape = shape.object({
  version: shape.oneOf(1),
  environment: shape.text,
  builders: shape.record(shape.list(shape.text)),
  before: shape.record(shape.text),
});

/** A log that is missing, damaged or of a later version counts as empty, so its files have an unknown writer. */
export async function readBuildLog({ usual }: SharedPackages): Promise<BuildLog> {
  const text = await readFile(path.join(usual, logName), "utf8").catch(() => "");
  return new Map(Object.entries(parseShape(text, logShape)?.files ?? {}));
}

export function writeBuildLog({ usual }: SharedPackages, log: BuildLog): Promise<void> {
  return store(usual, path.join(usual, logName), { files: Object.fromEntries(log) });
}

/** Store `run`, so that the next run can log its builds if it is killed. */
export function announceRun({ usual }: SharedPackages, run: BuildingRun): Promise<void> {
  return store(usual, runFile(usual), run);
}

/** The run that was announced, and has not logged its builds. */
export async function readUnloggedRun({ usual }: SharedPackages): Promise<BuildingRun | undefined> {
  if (isLink(copiesFolder(usual))) return undefined;
  return parseShape(await readFile(runFile(usual), "utf8").catch(() => ""), runShape);
}

/** Log and keep the files that `run` has written, and forget those of its environment that it has done without. */
export async function logBuilds(
  packages: SharedPackages & { readonly environment: string },
  { environment, builders, before }: BuildingRun,
): Promise<void> {
  const after = await stampsOf(packages);
  const earlierLog = await readBuildLog(packages);
  const log = new Map(earlierLog);
  const buildersOf = (file: string): readonly string[] => builders[keyOf(file)] ?? [];
  for (const [file, build] of earlierLog) {
    if (after.has(file) || !isInPackages(packages, file)) continue;
    const wasDropped = file in before || build.builders.every((block) => buildersOf(file).includes(block));
    if (!wasDropped) continue;
    const rest = withoutEnvironment(build, environment);
    if (Object.keys(rest.digests).length === 0) log.delete(file);
    else log.set(file, rest);
  }
  // The release that a killed run of another environment had is unknown.
  const baseOf = environment === packages.environment ? await basesIn(packages) : undefined;
  for (const [file, stamp] of after) {
    const content = stamp === before[file] ? undefined : await contentOf(packages.usual, file);
    if (content === undefined) continue;
    const earlier = log.get(file);
    const downloaded = await contentOf(packages.own, file);
    if (earlier?.digests[environment] === undefined && content.digest === downloaded?.digest) continue;
    await keepCopy(packages.usual, content, environment);
    const ranEachTime = buildersOf(file).filter((block) => earlier?.builders.includes(block));
    const { digest, mode, mtimeMs } = content;
    log.set(file, {
      digests: { ...earlier?.digests, [environment]: digest },
      builders: ranEachTime.length > 0 ? ranEachTime : buildersOf(file),
      details: { ...earlier?.details, [environment]: { mode, mtimeMs, base: await baseOf?.(file) } },
      replacedUnlogged: earlier ? earlier.replacedUnlogged : file in before && downloaded === undefined,
    });
  }
  if (log.size + earlierLog.size > 0) await writeBuildLog(packages, log);
  await rm(runFile(packages.usual), { force: true });
}

/** Delete the copies that exceed the limits. */
export async function pruneBuilds(packages: SharedPackages): Promise<void> {
  await pruneCopies(packages.usual, latestDigests(await readBuildLog(packages)));
}

/** The digests of all environments' latest builds. */
export function latestDigests(log: BuildLog): ReadonlySet<string> {
  return new Set(log.values().flatMap(({ digests }) => Object.values(digests)));
}

export function withoutEnvironment(build: LoggedBuild, environment: string): LoggedBuild {
  const { [environment]: _digest, ...digests } = build.digests;
  const { [environment]: _details, ...details } = build.details ?? {};
  return { ...build, digests, details };
}

/**
 * Gives the base of a file: a digest of its module's source and version, and of the downloaded file that it replaces.
 * A build ends with its base, as it does when `terraform init` installs another release.
 */
export async function basesIn({ own, rootDirectory }: SharedPackages): Promise<(file: string) => Promise<string>> {
  const { value } = await readModuleManifest(path.join(own, "modules.json"), rootDirectory);
  const records = new Map([...value.values()].map((record) => [record.key, record]));
  return async (file) => {
    const { source, version } = records.get(keyOf(file)) ?? {};
    return sha256(JSON.stringify([source, version, (await contentOf(own, file))?.digest]));
  };
}

function runFile(usual: string): string {
  return path.join(copiesFolder(usual), "run.json");
}

/** Renaming replaces a link, such as that of a scratch copy to the user's log. */
async function store(usual: string, file: string, content: object): Promise<void> {
  const staged = await stagingFile(usual);
  await writeInPlace(staged, JSON.stringify({ version: 1, ...content }));
  await rename(staged, file);
}

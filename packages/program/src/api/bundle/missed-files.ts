// What code may take from the project around it, without an import or a path from its own place that shows it.
import path from "node:path";
import { type Lacks, listOf } from "./lack-warning.js";
import { globOf, namesIn } from "./named-files.js";
import { unexplainedDependencies } from "./plugins.js";
import { lackedFiles, meansOf } from "./reachable-files.js";
import { findPackage, scopeOf } from "./resolve.js";
import { isCode } from "./source.js";
import type { Trace } from "./trace.js";

type Miss = readonly [seeker: string, names: readonly string[]];

/** `places` are those of the archive's files. */
export function missedFiles(entry: string, trace: Trace, places: readonly string[]): Lacks {
  const { disk } = trace;
  const starts = [...new Set([scopeOf(entry, disk) ?? path.dirname(entry), path.dirname(entry)])];
  const isMissed = (name: string): boolean => {
    const place = path.posix.join(name, "/");
    const exists = starts.some((start) => disk.kind(path.join(start, name)) !== "none");
    return exists && !places.some((each) => `${each}/`.startsWith(place));
  };
  const means = meansOf(trace);
  const sought = new Map<string, readonly string[]>(Array.from(trace.seekers, (name) => [name, []]));
  for (const [seeker, names] of [
    ...Array.from(trace.packages.values(), (each): Miss => [each.name, atTop(each.workingNames.find(isMissed))]),
    ...(means.length > 0 ? namedMisses(starts, trace, new Set(places)) : []),
    ...pluginMisses(entry, trace),
    ...configuredMisses(entry, trace, isMissed),
  ])
    if (names.length > 0) sought.set(seeker, [...(sought.get(seeker) ?? []), ...names]);
  return {
    seekers: Array.from(sought, ([seeker, names]) => (names.length > 0 ? [seeker, listOf(names)] : [seeker])),
    means,
    files: means.length > 0 ? lackedFiles(entry, trace) : [],
  };
}

function atTop(name: string | undefined): readonly string[] {
  return name === undefined ? [] : [`${name} at the archive's top`];
}

/** For own files: a path or glob that matches any file of the project, which the archive lacks under that name. */
function namedMisses(starts: readonly string[], trace: Trace, places: ReadonlySet<string>): readonly Miss[] {
  const { disk } = trace;
  const lacks = (name: string, start: string): boolean => {
    const glob = globOf(name);
    if (glob !== undefined) return disk.projectFiles(start).some((each) => glob.test(each) && !places.has(each));
    if (!/^[\p{L}\d_@./-]+$/u.test(name)) return false;
    const kind = disk.kind(path.join(start, name));
    if (kind === "file") return !places.has(path.posix.normalize(name));
    if (kind === "none") return false;
    // A word without a slash often equals the name of a directory of sources by chance.
    const counts = (file: string): boolean =>
      !isCode(file) || (name.includes("/") && !places.has(file.replace(/tsx?$/, "js")));
    const directory = path.posix.join(name, "/");
    return disk.projectFiles(start).some((each) => each.startsWith(directory) && !places.has(each) && counts(each));
  };
  return [...trace.modules]
    .filter(([file]) => trace.holderOf(file) === undefined)
    .map(([file, module]) => [
      trace.nameOf(file),
      atTop(namesIn(module).find((name) => starts.some((start) => lacks(name, start)))),
    ]);
}

/** For code that loads any name: the dependencies that have no other visible use. */
function pluginMisses(entry: string, trace: Trace): readonly Miss[] {
  const hosts = new Set([
    ...[...trace.packages.values()].filter(({ loadsAnyName }) => loadsAnyName).map(({ name }) => name),
    ...[...trace.abilities].filter(([, each]) => each === "can load any module").map(([file]) => trace.nameOf(file)),
  ]);
  const plugins = hosts.size > 0 ? unexplainedDependencies(entry, trace).map((name) => `the package ${name}`) : [];
  return Array.from(hosts, (name) => [name, plugins]);
}

/** For code that reads an environment variable: the file or package that the project gives as its value. */
function configuredMisses(entry: string, trace: Trace, isMissed: (name: string) => boolean): readonly Miss[] {
  const { disk, modules } = trace;
  const packages = [...trace.packages.values()];
  const isAbsentPackage = (name: string): boolean => {
    const found = findPackage(name, path.dirname(entry), disk);
    return found !== undefined && !trace.packages.has(found) && !trace.linked.has(found) && !trace.isExternal(name);
  };
  const { variables } = disk.survey(scopeOf(entry, disk) ?? path.dirname(entry));
  return [...new Map(variables.map((each) => [each.join("="), each])).values()].flatMap(([name, value]) => {
    // A stage may have the name of a directory.
    const isFile = (/[./]/.test(value) || /DIR|FILE|FOLDER|PATH|ROOT/.test(name)) && isMissed(value);
    if (!isFile && !(packages.some(({ loadsAnyName }) => loadsAnyName) && isAbsentPackage(value))) return [];
    const own = [...modules.keys()].find((file) => new RegExp(`\\b${name}\\b`).test(disk.text(file)));
    const reader = own ?? (name === "NODE_EXTRA_CA_CERTS" ? entry : undefined);
    const seeker =
      reader === undefined ? packages.find((each) => each.variables.has(name))?.name : trace.nameOf(reader);
    return seeker === undefined ? [] : [[seeker, [`${value} in ${name}`]] as const];
  });
}

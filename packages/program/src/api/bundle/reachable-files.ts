// The rule that fails closed: a function that has the means to reach a file may need any that its archive lacks.
import { isBuiltin } from "node:module";
import path from "node:path";
import type { Ability } from "./own-means.js";
import { packageName, scopeOf } from "./resolve.js";
import { isCode } from "./source.js";
import type { Trace } from "./trace.js";

export interface Means {
  /** An own file or a package, as `selfContained` takes it. */
  readonly name: string;
  readonly ability: Ability;
  /** Whether it may also run a module that nothing imports. */
  readonly runsModules: boolean;
}

const script = /\.(?:(?:ba|z)?sh|py|rb|php|pl|lua|r|ps1|jar|node)$/i;
const program = /^(?:#!|.ELF)/;

/** All in the archive that can reach a file which the trace does not see. The user's own code comes first. */
export function meansOf(trace: Trace): readonly Means[] {
  const { disk, packages, needs } = trace;
  const own = Array.from(trace.abilities, ([file, ability]) => ({
    name: trace.nameOf(file),
    ability,
    runsModules: ability !== "can open files",
  }));
  const scripts = [...trace.files]
    .filter(
      (file) => !isCode(file) && (script.test(file) || program.test(disk.read(file).bytes.toString("latin1", 0, 4))),
    )
    .map((file): Means => ({ name: trace.nameOf(file), ability: "is a script or program", runsModules: false }));
  const direct = new Set([...needs].flatMap(([from, each]) => (packages.has(from) ? [] : [...each.values()])));
  const openers = [...packages]
    .filter(([directory]) => direct.has(directory) && canOpenFiles(directory, trace))
    .map(([, each]) => [each.name, each.loadsAnyName && each.opensProjectFiles] as const);
  // Their code is not known, but the AWS SDK takes contents and no paths.
  const external = [...trace.modules.values()]
    .flatMap(({ links }) => links.filter(({ isUnused }) => !isUnused).map(({ specifier }) => specifier))
    .filter((name) => !isBuiltin(name) && trace.isExternal(name) && !/^@?aws-sdk(?:\/|$)/.test(name));
  const others = [...openers, ...Array.from(new Set(external.map(packageName)), (name) => [name, false] as const)];
  return [
    ...own,
    ...scripts,
    ...others.map(([name, runsModules]): Means => ({ name, ability: "can open files", runsModules })),
  ];
}

/** The project's files that have no visible use and that the archive lacks, relative to the project. */
export function lackedFiles(entry: string, trace: Trace): readonly string[] {
  const project = scopeOf(entry, trace.disk) ?? path.dirname(entry);
  const has = (file: string): boolean => trace.modules.has(file) || trace.files.has(file);
  return trace.disk.survey(project).loose.filter((name) => !has(path.join(project, name)));
}

/** Whether a package can, itself or through its dependencies. */
function canOpenFiles(directory: string, { packages, needs }: Trace): boolean {
  const reached = new Set([directory]);
  for (const each of reached)
    for (const next of needs.get(each)?.values() ?? []) if (next !== undefined) reached.add(next);
  return [...reached].some((each) => packages.get(each)?.canOpenFiles);
}

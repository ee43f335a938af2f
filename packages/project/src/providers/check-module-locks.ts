import path from "node:path";
import { formatModule, parseVersion, satisfies } from "@landform/addrs";
import type { ModuleNode } from "@landform/config";
import type { Diagnostic } from "@landform/diagnostics";
import { commandOf } from "@landform/dialect";
import { lockedSource, moduleLocksName, readContentRecord, readModuleLocks } from "@landform/installer";
import type { Project } from "../project.js";

export type ModulesToCheck = Pick<
  Project,
  "root" | "dialect" | "directory" | "lockDirectory" | "dataDirectory" | "files"
>;

export interface ModuleLockStatus {
  /** Installed modules are not the locked ones, as after a colleague's upgrade, or the file cannot be read. */
  readonly problems: readonly Diagnostic[];
  /** False if a module has no entry yet, or was installed by another tool. */
  readonly isVerified: boolean;
}

/** Compare what `init` has recorded with the module lock file. The files of the modules are not read. */
export async function checkModuleLocks(project: ModulesToCheck): Promise<ModuleLockStatus> {
  const { dialect, lockDirectory = project.directory } = project;
  const remote = descendantsOf(project.root).flatMap((node) => {
    const source = node.call?.sourceAddress && lockedSource(node.call.sourceAddress, dialect);
    return source === undefined ? [] : [{ node, source }];
  });
  if (remote.length === 0) return { problems: [], isVerified: true };
  const { value: locks, diagnostics } = await readModuleLocks(lockDirectory, project.files);
  if (locks === undefined || diagnostics.length > 0) return { problems: diagnostics, isVerified: true };
  const outdated: string[] = [];
  let isVerified = true;
  for (const { node, source } of remote) {
    const key = node.path.join(".");
    const lock = locks.get(key);
    const version = parseVersion(lock?.version ?? "");
    const fits =
      lock?.source === source && (!version || satisfies(version, node.call?.versionConstraint?.constraints ?? []));
    const directory = path.resolve(path.dirname(project.dataDirectory.modulesManifest), key);
    // A caller that tries another release has installed it elsewhere.
    const isHere = !path.relative(directory, node.module.directory).startsWith("..");
    const record = fits && isHere ? await readContentRecord(directory) : undefined;
    const isOther = lock?.version !== node.version || (record !== undefined && record.hash !== lock?.hash);
    if (fits && isHere && isOther) outdated.push(formatModule(node.path));
    isVerified &&= record !== undefined;
  }
  if (outdated.length === 0) return { problems: [], isVerified };
  const detail = `These modules are not installed as ${moduleLocksName} says: ${outdated.join(", ")}.\n\nTo install the locked ones, run:\n  ${commandOf(dialect)} init`;
  return { problems: [{ severity: "error", summary: "Inconsistent dependency lock file", detail }], isVerified };
}

function descendantsOf({ children }: ModuleNode): readonly ModuleNode[] {
  return [...children.values()].flatMap((child) => [child, ...descendantsOf(child)]);
}

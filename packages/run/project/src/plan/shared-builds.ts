// Environments that share a module's folder must not get each other's builds. A plan notes the files that are its
// environment's. Its apply is refused if it may use one that now has other content, and does not build it again.
import path from "node:path";
import type { ModuleNode } from "@landform/config";
import type { Diagnostic } from "@landform/diagnostics";
import type { SharedPackages } from "@landform/installer";
import { type BuiltFiles, type Plan, textsIn } from "@landform/plan";
import { withSlashes } from "@landform/system";
import { digestOf, isDownloaded, type LoggedBuild, readBuildLog, stampsOf } from "./build-log.js";
import {
  callsOf,
  createsWithProvisioner,
  isCallWithin,
  pathsCheckedIn,
  pathsWrittenBy,
  type Writer,
  writersRunBy,
} from "./file-writers.js";
import { modulesConfiguring } from "./provider-sources.js";

export interface SharedFolder extends SharedPackages {
  /** The name of the environment that runs. */
  readonly environment: string;
  /** Those of the packages' modules. */
  readonly writers: readonly Writer[];
}

/** The way out that every refusal over a shared folder names. */
export const separateFoldersAdvice =
  "To give each environment its own folder for downloaded modules, set separate_module_folders = true in landform.hcl. That changes path.module, so check the next plan for replacements. The new folders have no earlier builds, so a provisioner that builds there must run again.";

/** The files that belong to the environment as its plan ends. Call this after the plan's own writes have been logged. */
export async function ownBuilds(folder: SharedFolder, plan: Plan): Promise<BuiltFiles> {
  const log = await readBuildLog(folder);
  const isChecked = mentions(pathsCheckedIn(plan.priorState));
  const isNamed = mentions(plan.changes.flatMap(({ change }) => textsIn(change.after)));
  const own: [string, string][] = [];
  const unclaimed: [string, string][] = [];
  for (const file of (await stampsOf(folder)).keys()) {
    const digest = log.has(file) || !isDownloaded(folder, file) ? await digestOf(folder, file) : undefined;
    if (digest === undefined) continue;
    const authors = authorsOf(log.get(file), digest);
    if (authors.includes(folder.environment) || isChecked(file)) own.push([file, digest]);
    else if (authors.length === 0) (isNamed(file) ? own : unclaimed).push([file, digest]);
  }
  // Terraform logs nothing. If none of its builds is known to be this environment's, any of them may be.
  return Object.fromEntries(own.length > 0 ? own : unclaimed);
}

/** An error if applying `plan` could use a file that was not built for its environment. `planned` is from `ownBuilds`. */
export async function foreignBuildError(
  folder: SharedFolder,
  root: ModuleNode,
  plan: Plan,
  planned: BuiltFiles,
): Promise<Diagnostic | undefined> {
  const changes = plan.changes.filter(({ change }) => change.action !== "no-op");
  if (changes.length + plan.invocations.length === 0) return undefined;
  const log = await readBuildLog(folder);
  const isNamed = mentions(changes.flatMap(({ change }) => textsIn(change.after)));
  const isWritten = mentions(pathsWrittenBy(plan));
  const usedKeys = new Set(packagesUsedBy(plan, root, folder.keys));
  const running = writersRunBy(plan, folder.writers);
  const runsAll = (blocks: readonly string[]): boolean =>
    blocks.length > 0 && blocks.every((block) => running.some((each) => each.block === block));

  for (const file of new Set([...Object.keys(planned), ...log.keys()])) {
    const key = folder.keys.find((each) => file.startsWith(`${each}/`));
    if (key === undefined || isWritten(file)) continue;
    const build = log.get(file);
    const digest = await digestOf(folder, file);
    const authors = authorsOf(build, digest);
    if (digest === planned[file] || authors.includes(folder.environment)) continue;
    if (runsAll(build?.builders ?? blocksOf(folder.writers, file))) continue;

    const wasBuiltHere = build?.digests[folder.environment] !== undefined;
    if (digest === undefined) {
      // Another release of the module has replaced the folder. A new checkout has no log, and may not need the file.
      if (wasBuiltHere && isNamed(file)) return refusal(folder, file, "has been removed since this plan", planAgain);
    } else if (planned[file] !== undefined) {
      const event = `has been overwritten by ${authors[0] ?? "another run"} since this plan`;
      if (usedKeys.has(key)) return refusal(folder, file, event, planAgain);
    } else if (authors.length > 0) {
      const usesModule = isNamed(`${key}/`) || blocksOf(running, file).length > 0;
      const event = `was built for ${authors[0]}, and this plan does not build it again`;
      if (isNamed(file) || (wasBuiltHere && usesModule)) return refusal(folder, file, event, buildAgain);
    }
  }
  return undefined;
}

/** Those of `keys` whose builds the apply of `plan` may use. */
function packagesUsedBy(plan: Plan, root: ModuleNode, keys: readonly string[]): readonly string[] {
  // A plan does not show which files a provisioner uses.
  if (createsWithProvisioner(plan, root)) return keys;
  const changes = plan.changes.filter(({ change }) => change.action !== "no-op");
  const changedCalls = changes
    .filter(({ change }) => change.action === "update" || change.action.includes("create"))
    .map(({ address }) => callsOf(address.module).join("."));
  const values = [...changes.map(({ change }) => change.after), ...plan.invocations.map(({ config }) => config)];
  const named = new Set(values.flatMap(textsIn).flatMap(keysNamedIn));
  // Nor does it show a provider's settings, which may name a file such as a kubeconfig.
  const calls = [...changedCalls, ...modulesConfiguring(changes, root)];
  return keys.filter((key) => named.has(key) || calls.some((call) => isCallWithin(call, key)));
}

/** The name of a folder in `modules`. It consists of the names of module calls, joined by dots. */
const packageFolder = /(?<=modules[/\\])[\p{ID_Continue}-]+(?:\.[\p{ID_Continue}-]+)*/gu;

/** The packages whose folder `text` names, alone or as the start of a path. */
function keysNamedIn(text: string): readonly string[] {
  return text.match(packageFolder) ?? [];
}

/** The blocks of those `writers` that are in the package of `file`. */
export function blocksOf(writers: readonly Writer[], file: string): readonly string[] {
  const [key = ""] = file.split("/");
  return writers.filter(({ call }) => isCallWithin(call, key)).map(({ block }) => block);
}

/** The environments whose last build of a file has this digest. */
function authorsOf(build: LoggedBuild | undefined, digest: string | undefined): readonly string[] {
  return Object.entries(build?.digests ?? {}).flatMap(([environment, own]) => (own === digest ? environment : []));
}

/** Tests whether any of `texts` has the path of a file. */
function mentions(texts: readonly string[]): (file: string) => boolean {
  const paths = withSlashes(texts.filter((text) => text.includes("modules")).join("\n"));
  return (file) => paths.includes(`modules/${file}`);
}

const planAgain = "Plan again, and apply that plan before another environment runs.";
const buildAgain = "Make the module build it again for this environment.";

function refusal({ rootDirectory, usual }: SharedFolder, file: string, event: string, cure: string): Diagnostic {
  const name = withSlashes(path.relative(rootDirectory, path.join(usual, file)));
  return {
    severity: "error",
    summary: "Environments share a module's folder",
    detail: `${name} ${event}. Nothing was applied. ${cure}\n\n${separateFoldersAdvice}`,
  };
}

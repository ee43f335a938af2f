import path from "node:path";
import { formatModuleSource, type RegistryModuleSource } from "@landform/addrs";
import type { Diagnostic } from "@landform/diagnostics";
import { chooseModuleVersion } from "./choose-module-version.js";
import { expandSubdirectory } from "./expand-subdirectory.js";
import { type FetchProblem, isFetchProblem } from "./fetch-problem.js";
import { downloadProblem, isDirectory, unreadableProblem } from "./install-remote-module.js";
import { type InstalledCode, type ModuleInstallation, placeOf } from "./module-installation.js";
import { type ModuleLocation, type NoSuchModule, packageName } from "./module-registry.js";
import type { ModuleSources, Release } from "./module-sources.js";

/** A module that a registry knows: in the newest version that the call accepts, from where the registry says. */
export async function installRegistryModule(
  source: RegistryModuleSource,
  installation: ModuleInstallation,
  sources: ModuleSources,
): Promise<InstalledCode | undefined> {
  const { path: callPath, packageDirectory, pin, diags, tell } = installation;
  const version = pin?.version ?? (await chooseVersion(source, installation, sources));
  if (version === undefined || !installation.admits(version)) return undefined;
  tell({ kind: "download", path: callPath, source: packageName(source), version });
  const release = { module: source, version };
  const ofPackage =
    (await sources.takeCachedRelease(release, packageDirectory, pin)) ??
    (await download(release, installation, sources));
  if (ofPackage === undefined) return undefined;
  const subdirectory = path.posix.join(ofPackage, source.subdirectory);
  const found = await expandSubdirectory(packageDirectory, subdirectory);
  const directory = path.posix.join(packageDirectory, isFetchProblem(found) ? subdirectory : found);
  tell({ kind: "installed", path: callPath, directory });
  if (await isDirectory(directory)) return { directory, version };
  const isThere = !isFetchProblem(found);
  diags.add(isThere ? unreadableProblem(directory) : noSubdirectory(directory, subdirectory));
  return { directory, version, isMissing: true };
}

/** Resolves to the module's directory in the package. Undefined, and reported, after a problem. */
async function download(
  release: Release,
  installation: ModuleInstallation,
  sources: ModuleSources,
): Promise<string | undefined> {
  const { packageDirectory, pin, diags } = installation;
  const location = await sources.registry.locationOf(release.module, release.version);
  if (isFetchProblem(location) || location.kind === "invalid") {
    diags.add(locationProblem(location, release.module, release.version, installation));
    return undefined;
  }
  const problem = await sources.fetchRelease(release, location, packageDirectory, pin);
  if (problem === undefined) return location.kind === "direct" ? "" : location.source.subdirectory;
  const address = location.kind === "direct" ? location.url.href : location.source.address;
  diags.add(pin?.explain(problem) ?? downloadProblem(installation, address, `${problem.message}.`));
  return undefined;
}

/** Undefined, and reported, when there is none. */
async function chooseVersion(
  source: RegistryModuleSource,
  installation: ModuleInstallation,
  { registry }: ModuleSources,
): Promise<string | undefined> {
  const { call, diags } = installation;
  const versions = await registry.versionsOf(source);
  if (versions === undefined || "kind" in versions) {
    diags.add(versionsProblem(versions, source, installation));
    return undefined;
  }
  const { chosen, newest, wrong } = chooseModuleVersion(versions, call.versionConstraint);
  for (const text of wrong) {
    const detail = `${source.hostname} lists "${text}" for module "${call.name}" (${placeOf(call)}). That is not a version number, so it was skipped.`;
    diags.add({ severity: "warning", summary: invalidAnswer, detail, subject: call.range });
  }
  if (chosen !== undefined) return chosen;
  const module = `"${formatModuleSource(source)}" (${placeOf(call)})`;
  diags.add(
    newest === undefined
      ? {
          severity: "error",
          summary: "Module has no versions",
          detail: `Module ${module} has no versions available on ${source.hostname}.`,
          subject: call.range,
        }
      : {
          severity: "error",
          summary: "Unresolvable module version constraint",
          detail: `No release of module ${module} satisfies its "version". Change the constraint; the newest release is ${newest}.`,
          subject: call.range,
        },
  );
  return undefined;
}

const invalidAnswer = "Invalid response from remote module registry";

function versionsProblem(
  problem: undefined | NoSuchModule | FetchProblem,
  { hostname, namespace, name, targetSystem }: RegistryModuleSource,
  { call }: ModuleInstallation,
): Diagnostic {
  const subject = call.range;
  if (problem === undefined) {
    const detail = `The answer of ${hostname} about module "${call.name}" (${placeOf(call)}) is not a list of versions. Check that this host is a module registry.`;
    return { severity: "error", summary: invalidAnswer, detail, subject };
  }
  if (problem.kind === "fetchProblem") {
    const detail = `${hostname} did not list the versions of module "${call.name}" (${placeOf(call)}): ${problem.message}.`;
    return { severity: "error", summary: inaccessible, detail, subject };
  }
  const detail = `${hostname} has no module ${namespace}/${name}/${targetSystem}. Check the source of "${call.name}" (${placeOf(call)}), and log in if the module is private.`;
  return { severity: "error", summary: "Module not found", detail, subject };
}

const inaccessible = "Error accessing remote module registry";

function locationProblem(
  problem: FetchProblem | Extract<ModuleLocation, { kind: "invalid" }>,
  source: RegistryModuleSource,
  version: string,
  { dialect }: ModuleInstallation,
): Diagnostic {
  const module = `${formatModuleSource(source)} ${version}`;
  if (problem.kind === "invalid" && dialect.name === "terraform") {
    const detail = `Module registry ${source.hostname} returned invalid source location "${problem.location}" for ${module}: ${problem.message}.`;
    return { severity: "error", summary: "Invalid package location from module registry", detail };
  }
  const message =
    problem.kind === "invalid"
      ? `registry returned invalid package location "${problem.location}": ${problem.message}`
      : problem.message;
  const detail = `${source.hostname} did not say where to download ${module}: ${message}`;
  return { severity: "error", summary: inaccessible, detail };
}

function noSubdirectory(directory: string, subdirectory: string): Diagnostic {
  const detail = `The package has no subdirectory ${subdirectory} (looked for at ${directory}). Check the part of the source after "//".`;
  return { severity: "error", summary: "Unreadable module subdirectory", detail };
}

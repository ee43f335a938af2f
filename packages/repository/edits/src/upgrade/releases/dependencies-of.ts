import path from "node:path";
import {
  formatModule,
  formatModuleSource,
  formatProvider,
  formatProviderForDisplay,
  formatVersion,
  isBuiltInProvider,
  parseConstraints,
  parseRegistrySource,
  type RegistryModuleSource,
  type VersionConstraint,
} from "@landform/addrs";
import type { ModuleNode } from "@landform/config";
import type { SourceRange } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import {
  embeddedProviderFor,
  gitRefOf,
  providerConstraints,
  providerRequirements,
  publicAddress,
  withPredecessorLocks,
} from "@landform/installer";
import type { Project } from "@landform/project";
import type { UnitSource } from "@landform/terragrunt";
import type { Constraint, Dependency } from "./dependency.js";

type ConstraintLocation = Pick<Constraint, "download" | "file" | "line">;

export interface DependencyOptions {
  /** Returns the version of a module that is in use. Defaults to that of the loaded module. */
  readonly versionOf?: (module: ModuleNode) => string | undefined;
  /** Maps a source range in the user's modules to the file and line to show. Defaults to the range's own. */
  readonly placeOf?: (range: SourceRange) => ConstraintLocation;
}

/** List a project's registry and Git modules, then its providers. It reads no files and sends no requests. */
export function dependenciesOf(project: Project, options: DependencyOptions = {}): readonly Dependency[] {
  const { versionOf = (module) => module.version, placeOf = locationOfRange } = options;
  const places = new Map<ModuleNode, typeof placeOf>();
  const modules: Dependency[] = [];
  const visit = (node: ModuleNode, place: typeof placeOf): void => {
    places.set(node, place);
    for (const { name, sourceAddress: source, sourceRange, versionConstraint } of node.module.moduleCalls.values()) {
      const child = node.children.get(name);
      const callPath = [...node.path, name];
      const isIndirect = place(sourceRange).download !== undefined;
      const subdirectory = source?.kind === "registry" || source?.kind === "remote" ? source.subdirectory : "";
      const common = {
        kind: "module",
        name: formatModule(callPath),
        path: callPath,
        subdirectory,
        isIndirect,
      } as const;
      if (source?.kind === "registry") {
        const { constraint: text = "", constraints: allows = [], range } = versionConstraint ?? {};
        const constraints = range ? [{ text, allows, range, ...place(range) }] : [];
        const present = (child && versionOf(child)) ?? exactVersionOf(allows);
        modules.push({ ...common, ...fromRegistry(source, project.dialect), present, constraints });
      }
      const git = source?.kind === "remote" && fromGit(source.address, sourceRange, place(sourceRange));
      if (git) modules.push({ ...common, ...git });
      if (child) visit(child, source?.kind === "local" ? place : downloadedFileLocator(child));
    }
  };
  visit(project.root, placeOf);
  return [...modules, ...providersOf(project, (node, range) => (places.get(node) ?? placeOf)(range))];
}

/** The dependency for the source of a unit or of a stack file's block. Undefined unless it is in a registry or Git. */
export function sourceDependency(
  { package: wanted, range, subdirectory = "" }: Pick<UnitSource, "package" | "range"> & Partial<UnitSource>,
  dialect: Dialect,
  name = "source",
): Dependency | undefined {
  if (wanted.kind === "local" || range === undefined) return undefined;
  const common = { kind: "source", name, path: [], subdirectory, isIndirect: false } as const;
  if (wanted.kind === "remote") {
    const git = fromGit(wanted.address, range, locationOfRange(range));
    return git && { ...common, ...git };
  }
  const source = parseRegistrySource(wanted.address, dialect.registryHost);
  if (source.kind !== "registry" || wanted.version === undefined) return undefined;
  const allows = parseConstraints(wanted.version) ?? [];
  const constraints = [{ text: `version=${wanted.version}`, allows, range, ...locationOfRange(range) }];
  return { ...common, ...fromRegistry(source, dialect), present: exactVersionOf(allows), constraints };
}

function providersOf(
  project: Project,
  place: (node: ModuleNode, range: SourceRange) => ConstraintLocation,
): readonly Dependency[] {
  const { root, dialect, providerSetup } = project;
  const locks = withPredecessorLocks(project.lockFile, dialect).value;
  return [...providerRequirements(root).values()]
    .filter(({ provider }) => !isBuiltInProvider(provider) && !embeddedProviderFor(provider, providerSetup.own))
    .map(({ provider }) => {
      const constraints = providerConstraints(root, provider).map(
        ({ node, text, allows, range }): Constraint => ({ text, allows, range, ...place(node, range) }),
      );
      const name = formatProviderForDisplay(provider, dialect.registryHost);
      const locked = locks.get(formatProvider(provider))?.version;
      const present = locked ?? exactVersionOf(constraints.flatMap(({ allows = [] }) => allows));
      const fetchedFrom = { kind: "provider", provider } as const;
      return {
        kind: "provider",
        name,
        path: [],
        address: name,
        subdirectory: "",
        fetchedFrom,
        present,
        constraints,
        isIndirect: false,
      };
    });
}

function fromRegistry(
  source: RegistryModuleSource,
  { registryHost }: Dialect,
): Pick<Dependency, "address" | "fetchedFrom"> {
  return { address: formatModuleSource(source, registryHost), fetchedFrom: { kind: "registry", source } };
}

/** The dependency members for a Git source with a `ref`. Undefined for any other source. */
function fromGit(
  address: string,
  range: SourceRange,
  place: ConstraintLocation,
): Pick<Dependency, "address" | "fetchedFrom" | "present" | "constraints"> | undefined {
  const ref = gitRefOf(address);
  if (!ref) return undefined;
  return {
    address: publicAddress(address).replace(/\?.*/, ""),
    fetchedFrom: { kind: "git", address },
    present: ref,
    constraints: [{ text: `ref=${ref}`, allows: undefined, range, ...place }],
  };
}

function exactVersionOf(constraints: readonly VersionConstraint[]): string | undefined {
  const exact = constraints.find(({ operator }) => operator === "=");
  return exact && formatVersion(exact.version);
}

export function locationOfRange({ filename, start }: SourceRange): ConstraintLocation {
  return { download: undefined, file: path.resolve(filename), line: start.line };
}

function downloadedFileLocator({ path: callPath, module }: ModuleNode): (range: SourceRange) => ConstraintLocation {
  return ({ filename, start }) => ({
    download: formatModule(callPath),
    file: path.relative(module.directory, filename),
    line: start.line,
  });
}

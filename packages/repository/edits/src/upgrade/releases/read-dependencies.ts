import { existsSync } from "node:fs";
import path from "node:path";
import { formatModule } from "@landform/addrs";
import { type Diagnostic, DiagnosticList, hasErrors, type SourceRange } from "@landform/diagnostics";
import { loadCliConfig, lockFileName, readLockFile, type SharedDownloads } from "@landform/installer";
import { fetchUnitSource, type ModuleFetcher, openUninitialized, type Root, rootError } from "@landform/multi-root";
import { chooseDialect, openModuleInstaller, type Project } from "@landform/project";
import { sketchRoot } from "@landform/repository/picture";
import type { UnitSource } from "@landform/terragrunt";
import { type DependencyOptions, dependenciesOf, locationOfRange, sourceDependency } from "./dependencies-of.js";
import type { Dependency } from "./dependency.js";

export interface ReadOptions {
  /** An absolute temporary directory for this root, into which missing modules are downloaded. */
  readonly scratch: string;
  readonly downloads: SharedDownloads;
  /** The value of `-dialect`, used for Terragrunt units. Other roots have already chosen their dialect. */
  readonly askedDialect?: string | undefined;
  readonly signal?: AbortSignal | undefined;
}

export interface RootDependencies {
  /** The loaded project. Undefined for a unit whose source cannot be determined. */
  readonly project: Project | undefined;
  readonly dependencies: readonly Dependency[];
  readonly diagnostics: readonly Diagnostic[];
  /** The download errors, by the name of the dependency. */
  readonly unfetched?: ReadonlyMap<string, readonly Diagnostic[]>;
}

/**
 * The dependencies of a root, which need not be initialized. Modules that are not installed are fetched into a temporary directory, because
 * their constraints count too.
 */
export async function readDependencies(root: Root, options: ReadOptions): Promise<RootDependencies> {
  if (root.unit) return readUnit(root, root.unit, options);
  const { fetcher, versionOf, unfetched } = await createTemporaryModuleFetcher(root, options);
  const { project } = await openUninitialized(root, fetcher);
  const dependencies = dependenciesOf(project, { versionOf });
  return { project, dependencies, diagnostics: project.loadErrors.filter(isRelevantLoadError), unfetched };
}

async function readUnit(given: Root, unit: NonNullable<Root["unit"]>, options: ReadOptions): Promise<RootDependencies> {
  const { source, directory, generatedBy = [] } = unit;
  if (source === undefined) {
    const problems = hasErrors(unit.unprepared ?? []) ? (unit.unprepared ?? []) : [unknownSourceWarning(given.name)];
    return { project: undefined, dependencies: [], diagnostics: problems };
  }
  const { env = {} } = given.options;
  const program = unit.described?.tool ?? "landform";
  const { dialect } = await chooseDialect({ asked: options.askedDialect, program, directory, env });
  const { value: cliConfig } = await loadCliConfig(env, dialect, directory);
  const root = { ...given, options: { ...given.options, dialect, cliConfig } };
  const { fetcher, versionOf, unfetched } = await createTemporaryModuleFetcher(root, options);
  const sketched = (await sketchRoot(root, fetcher))?.project;
  if (sketched === undefined)
    return { project: undefined, dependencies: [], diagnostics: [unknownSourceWarning(given.name)] };
  // Read the unit's own lock file, because the one in its working copy may be missing or outdated.
  const project = { ...sketched, lockFile: (await readLockFile(path.join(directory, lockFileName))).value };
  const placeOf = (range: SourceRange) => locationInUnit(range, source, unit);
  const dependencies = [
    // Use the dialect of the `given` root, because all units' sources are downloaded in the same dialect.
    ...generatedBy.flatMap(
      (block) => sourceDependency(block, given.options.dialect, `${block.kind}.${block.name}`) ?? [],
    ),
    ...[sourceDependency(source, given.options.dialect) ?? []].flat(),
    ...dependenciesOf(project, { versionOf, placeOf }),
  ];
  const diagnostics = unfetched.has("source") ? [] : project.loadErrors.filter(isRelevantLoadError);
  return { project, dependencies, diagnostics, unfetched };
}

async function createTemporaryModuleFetcher({ options }: Root, read: ReadOptions) {
  const { scratch, downloads, signal } = read;
  const own = { folder: scratch, installed: new Map(), mayFetch: true, downloads, signal };
  const installer = await openModuleInstaller({ ...options, ...own });
  const locks = installer.locks;
  const fetched = new Set<string>();
  const unfetched = new Map<string, readonly Diagnostic[]>();
  const fetcher: ModuleFetcher = {
    async resolve(request) {
      fetched.add(request.path.join("."));
      const diags = new DiagnosticList();
      const found = await installer.resolveModule(request, diags);
      if (found === undefined) unfetched.set(formatModule(request.path), diags.items);
      return found;
    },
    async fetchSource({ package: wanted, range }, hosts) {
      if (wanted.kind === "local") return wanted.directory;
      const found = await fetchUnitSource(path.join(scratch, ".source"), wanted, { ...hosts, downloads });
      if (typeof found === "string") return found;
      const detail = `${found.message}. Check the address and your access to it.`;
      unfetched.set("source", [rootError("Failed to get the unit's source", detail, range)]);
      return undefined;
    },
  };
  const versionOf: NonNullable<DependencyOptions["versionOf"]> = ({ path: callPath, version }) =>
    fetched.has(callPath.join(".")) && locks?.get(callPath.join("."))?.version !== version ? undefined : version;
  return { fetcher, versionOf, unfetched };
}

/** Map a range in a unit's working copy back to the file that it was copied or generated from. */
function locationInUnit(range: SourceRange, source: UnitSource, { directory, described }: NonNullable<Root["unit"]>) {
  const place = locationOfRange(range);
  const name = path.relative(source.workingDirectory, place.file);
  const generated = described?.settings?.generated.findLast((file) => path.normalize(file.path) === name);
  if (generated !== undefined && generated.ifDisabled === undefined) return locationOfRange(generated.range);
  if (existsSync(path.join(directory, name))) return { ...place, file: path.join(directory, name) };
  if (source.package.kind !== "local") return { ...place, download: "source", file: name };
  return { ...place, file: path.join(source.package.directory, source.subdirectory, name) };
}

/** Whether a load error matters for listing dependencies. An unmet `required_version` does not. */
function isRelevantLoadError({ severity, extra }: Diagnostic): boolean {
  return severity === "error" && extra?.kind !== "requiredVersion";
}

function unknownSourceWarning(name: string): Diagnostic {
  const detail = `The source of ${name} depends on a program, on credentials or on another unit, so its releases are not listed.`;
  return { severity: "warning", summary: "Unit's source is not known", detail };
}

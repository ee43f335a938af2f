import { mkdtemp, realpath } from "node:fs/promises";
import path from "node:path";
import type { Value } from "@landform/cty";
import { type Diagnostic, DiagnosticList, type SourceLookup, type SourceRange } from "@landform/diagnostics";
import {
  type DataDirectory,
  dataDirectoryOf,
  type LockFile,
  lockFileName,
  parseLockFile,
  type SharedDownloads,
  usualModulesFolder,
} from "@landform/installer";
import { currentWorkspace, type Project, type ProjectOptions, type RequestOptions } from "@landform/project";
import { PlanWatch, type UnsavedFiles, WatchedDisk, type WatchedPlan } from "@landform/project/watch";
import { decodeText, mergeEnvironments, withSlashes } from "@landform/system";
import { inputText } from "@landform/terragrunt";
import { ScratchDirectory } from "../../files/scratch-directory.js";
import { nodesOf } from "../../module-tree.js";
import { type InstalledModules, installModules } from "./install-modules.js";
import { installProviders, type Selection } from "./install-providers.js";
import type { MissingSource, OriginalRange, ReadyRoot, UpgradeRoot } from "./upgrade-root.js";

export interface SnapshotOptions {
  readonly root: UpgradeRoot;
  /** The command's directory. File names are shown relative to it. */
  readonly directory: string;
  /** A temporary directory, which the caller must remove. */
  readonly temporary: string;
  /** The download cache that all snapshots share. */
  readonly downloads: SharedDownloads;
  readonly parallelism?: number | undefined;
  /** The value of `path.cwd`. */
  readonly originalDirectory?: string | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** The errors of a root that could not be opened. */
export interface OpenFailure {
  readonly diagnostics: readonly Diagnostic[];
  readonly sources: SourceLookup | undefined;
  readonly missing?: MissingSource | undefined;
}

type Parts = Pick<UpgradeSnapshot, "root" | "scratch" | "modules" | "files"> & Pick<OpenFailure, "sources">;

/**
 * A root before or after an upgrade, with any missing modules and providers installed in a temporary directory. Call
 * `open`, then `installProviders`, then `plan` as often as needed, and finally `close`.
 */
export class UpgradeSnapshot {
  readonly root: ReadyRoot;
  readonly scratch: ScratchDirectory;
  /** The file contents that replace those on disk. */
  readonly files: UnsavedFiles;
  /** The root's real data directory, as `init` left it. */
  readonly usual: DataDirectory;
  readonly modules: InstalledModules;
  readonly #options: SnapshotOptions;
  readonly #otherSources: SourceLookup | undefined;
  #project: ProjectOptions;
  /** Whether the project runs in the scratch directory instead of its real one. */
  #isMirrored: boolean;
  #watch: PlanWatch | undefined;
  #inputs: ReadonlyMap<string, Value> = new Map();
  #last: WatchedPlan | undefined;
  #directories: ReadonlySet<string> | undefined;
  #isFinished = false;

  private constructor({ root, scratch, modules, files, sources }: Parts, options: SnapshotOptions) {
    this.files = files;
    this.root = root;
    this.scratch = scratch;
    this.usual = dataDirectoryOf(root.usualDirectory, root.options.env ?? {});
    this.modules = modules;
    this.#options = options;
    this.#otherSources = sources;
    this.#project = root.options;
    this.#isMirrored = scratch.has(root.options.directory);
  }

  /** Load the root as it would be with `files`, and install its modules. */
  static async open(files: UnsavedFiles, options: SnapshotOptions): Promise<UpgradeSnapshot | OpenFailure> {
    const scratch = new ScratchDirectory(await realpath(await mkdtemp(path.join(options.temporary, "snapshot-"))));
    const diags = new DiagnosticList();
    const { value: root, sources, missing } = await options.root.open(files, scratch, diags, options.downloads);
    if (root === undefined) return { diagnostics: diags.items, sources, missing };
    const { directory, env = {} } = root.options;
    const lockText = files.get(path.join(options.root.directory, lockFileName));
    const locks = lockText && parseLockFile(decodeText(lockText), lockFileName).value;
    const project: ProjectOptions = {
      ...root.options,
      workspace: await currentWorkspace(env, directory),
      readOnlyBackend: true,
      disk: new WatchedDisk(undefined, withScratchCopies(files, root, scratch, scratch.has(directory))).files,
      aside: { providersDirectory: scratch.providers, ...(locks && { locks }) },
    };
    const folder = scratch.scratchPathOf(path.dirname(dataDirectoryOf(root.usualDirectory, env).modulesManifest));
    const modules = await installModules(project, { ...options, folder });
    return new UpgradeSnapshot({ root, scratch, modules, files, sources }, options);
  }

  get project(): Project {
    return this.modules.project;
  }

  /** The source texts for showing diagnostics, by the file names in their ranges. */
  get sources(): SourceLookup {
    const own = this.#last?.sources ?? this.project.lookup;
    const others = this.#otherSources;
    const lookupOf = (file: string): SourceLookup => (others?.source(file) ? others : own);
    return {
      source: (file) => lookupOf(file).source(file),
      blockContext: (file, byte) => lookupOf(file).blockContext?.(file, byte),
      hasSecret: (file, first, last) => lookupOf(file).hasSecret?.(file, first, last) === true,
    };
  }

  /** The name under which to show a file: its path in the user's repository, or where `init` would install it. */
  shownName(file: string): string {
    const whole = path.resolve(this.#project.directory ?? ".", file);
    const original = this.#originalOf(whole);
    if (original && !original.isGenerated)
      return withSlashes(path.relative(this.#options.directory, original.range.filename));
    const name = withSlashes(path.relative(this.root.usualDirectory, this.scratch.realPathOf(whole)));
    return this.root.unit ? `(source)/${name}` : name;
  }

  /** Replace the scratch directory's paths in `text` with the paths that the files will have after `init`. */
  withShownPaths(text: string): string {
    const paths = new RegExp(
      `(?:(?:\\.\\./)+|/)${RegExp.escape(withSlashes(this.scratch.top).slice(1))}[^\\s"',:]*`,
      "g",
    );
    return text.replace(paths, (found) => this.shownName(found));
  }

  /** Whether the root depends on one of the user's files, which need not exist yet. */
  reads(file: string): boolean {
    this.#directories ??= new Set([
      this.#options.root.directory,
      ...[...this.project.sources.keys()].flatMap((name) => {
        const original = this.#originalOf(name);
        return original && !original.isGenerated ? path.dirname(original.range.filename) : [];
      }),
      ...nodesOf(this.project.root).map(({ module }) => this.scratch.realPathOf(module.directory)),
    ]);
    if (this.#directories.has(path.dirname(file)) || this.root.unit?.filesRead.includes(file)) return true;
    return (
      this.root.options.variables?.some((each) => each.kind === "file" && path.resolve(each.path) === file) === true
    );
  }

  /**
   * The file that should get the `moved` blocks for a module call. Undefined if the calling module cannot be edited.
   */
  fileForMovedBlocks({ filename }: SourceRange): string | undefined {
    const original = this.#originalOf(filename);
    if (original === undefined) return undefined;
    if (original.isGenerated) return this.root.movedFile;
    const directory = path.dirname(this.root.unit ? original.range.filename : this.scratch.realPathOf(filename));
    if (directory === this.root.unit?.directory) return this.root.movedFile;
    const isHidden = this.project.sources.has(path.join(path.dirname(filename), "moved.tofu"));
    return path.join(directory, isHidden ? "moved.tofu" : "moved.tf");
  }

  #originalOf(file: string): OriginalRange | undefined {
    const position = { line: 1, column: 1, byte: 0 };
    return this.root.originalOf({ filename: file, start: position, end: position });
  }

  /** Install the root's providers with the releases in `selections`. Returns the locks, or undefined after errors. */
  async installProviders(selections: readonly Selection[], diags: DiagnosticList): Promise<LockFile | undefined> {
    const { scratch, usual, root, project } = this;
    const { signal, downloads, originalDirectory: launchDirectory = root.usualDirectory } = this.#options;
    const locks = await installProviders(
      root.complete(project),
      { selections, usual, launchDirectory, downloads, signal },
      diags,
    );
    if (locks === undefined) return undefined;
    const isMirrored = this.#isMirrored || this.#usesPathModule();
    if (isMirrored && !this.#isMirrored)
      await scratch.mirror([root.usualDirectory, path.dirname(usual.modulesManifest), usualModulesFolder(usual)]);
    this.#isMirrored = isMirrored;
    const place = isMirrored ? scratch.scratchPathOf : (file: string) => file;
    const records = [...this.modules.records].map(
      ([key, each]) => [key, { ...each, directory: place(each.directory) }] as const,
    );
    const installed = { modules: new Map(records), locks, providersDirectory: scratch.providers };
    this.#project = { ...root.options, directory: place(root.options.directory), aside: installed };
    return locks;
  }

  /** Plan the root with `files`, and with `inputs` added to a unit's own. Returns undefined if interrupted. */
  async plan(files: UnsavedFiles, inputs: ReadonlyMap<string, Value> = new Map()): Promise<WatchedPlan | undefined> {
    const { signal } = this.#options;
    if (signal?.aborted) return undefined;
    this.#inputs = inputs;
    this.#watch ??= this.#createWatch();
    signal?.addEventListener("abort", this.stopProviders);
    this.#last = await this.#watch.plan(withScratchCopies(files, this.root, this.scratch, this.#isMirrored));
    signal?.removeEventListener("abort", this.stopProviders);
    return this.#last;
  }

  readonly stopProviders = async (): Promise<void> => {
    const watch = this.#watch;
    this.#watch = undefined;
    await watch?.close();
  };

  /** Stop the providers and run a unit's final hooks. Returns the errors of those hooks. */
  async close(): Promise<readonly Diagnostic[]> {
    await this.stopProviders();
    const wasFinished = this.#isFinished;
    this.#isFinished = true;
    return wasFinished ? [] : ((await this.root.finish?.(this.#last?.diagnostics ?? [])) ?? []);
  }

  /**
   * Whether a downloaded module uses `path.module`. If so, the plan must run in the scratch directory, so that the
   * value is the same as after a real `init`.
   */
  #usesPathModule(): boolean {
    const mentionsPath = ([file, text]: readonly [string, Uint8Array]): boolean =>
      this.scratch.has(file) && Buffer.from(text.buffer, text.byteOffset, text.length).includes("path.module");
    return [...this.project.sources].some(mentionsPath);
  }

  #createWatch(): PlanWatch {
    const {
      complete,
      request,
      secrets = [],
      usualDirectory,
      unit,
      givenValues = new Map(),
      optionalVariables = [],
    } = this.root;
    const { parallelism, originalDirectory = usualDirectory } = this.#options;
    const options: RequestOptions = { ...request, ...(parallelism !== undefined && { parallelism }) };
    return new PlanWatch({
      project: async () => ({
        project: withInputs(this.#project, this.#inputs),
        diagnostics: [],
        complete,
        secrets,
        givenValues,
        optionalVariables,
      }),
      options,
      prepare: async (project) => ({ project, originalDirectory: unit ? usualDirectory : originalDirectory }),
    });
  }
}

/** The edited files, plus copies under their scratch paths if the project runs in the scratch directory. */
function withScratchCopies(
  files: UnsavedFiles,
  { copyOf }: ReadyRoot,
  scratch: ScratchDirectory,
  isMirrored: boolean,
): UnsavedFiles {
  if (!isMirrored) return files;
  return new Map([
    ...files,
    ...[...files].map(([file, content]) => [scratch.scratchPathOf(copyOf(file)), content] as const),
  ]);
}

/**
 * Add inputs to a project as Terragrunt passes them: nulls in a variable file, and other values as `TF_VAR_` variables.
 */
function withInputs(options: ProjectOptions, inputs: ReadonlyMap<string, Value>): ProjectOptions {
  if (inputs.size === 0) return options;
  const texts = [...inputs].map(([name, value]) => [name, inputText(value)] as const);
  const env = Object.fromEntries(texts.map(([name, text]) => [`TF_VAR_${name}`, text]));
  const nulls = texts.flatMap(([name, text]) => (text === undefined ? `${name} = null\n` : []));
  const file = { kind: "file", path: "inputs.tfvars", content: Buffer.from(nulls.join("")) } as const;
  return {
    ...options,
    env: mergeEnvironments(options.env ?? {}, env),
    variables: [file, ...(options.variables ?? [])],
  };
}

import path from "node:path";
import { type Environment, isConfigurationFile } from "@landform/analysis";
import { DiagnosticList, memoize } from "@landform/diagnostics";
import type { VariableOption } from "@landform/project";
import {
  type EnvironmentVariant,
  formatRootBlock,
  namedVariableFiles,
  type Repository,
  rootsFileName,
} from "@landform/repository";
import { type FileUser, findFileUsers, findOutputUsers, Picture, type RootSource } from "@landform/repository/picture";
import { isAtOrBelow, readRootsFile } from "@landform/repository/roots";
import { mergeEnvironments, withSlashes } from "@landform/system";
import type { Reached } from "./reached.js";

/** An environment of the picture, or a variant of one. `variables` are set for a run of the command, which has them all. */
export type Candidate = EnvironmentVariant & { readonly variables?: readonly VariableOption[] };

/** How an environment uses a file. */
export type FileUse =
  /** The file is part of its configuration, its variables or its Terragrunt files. */
  | { readonly kind: "settings" }
  /** A function or a called module reads the file, so evaluating the environment has to read it too. */
  | { readonly kind: "evaluated" }
  /** A provider or a program reads the file, or could. No evaluation shows what an edit does. */
  | ({ readonly kind: "opaque" } & Pick<Reached, "doubt" | "rootBlocks">);

interface Sight {
  readonly top: string;
  readonly repository: Repository;
  readonly picture: Picture;
  readonly environments: ReadonlyMap<string, Environment>;
  /** The variable files that are given for all roots. */
  readonly sharedFiles: readonly string[];
}

/** Answers from the picture which environments use a file or an output, including variants that the picture lacks. */
export class FileUses {
  /** The environments of the picture. */
  readonly listed: readonly Candidate[];
  readonly #sight: Sight;
  readonly #candidates: readonly Candidate[];
  readonly #uses = new Map<string, Promise<ReadonlyMap<Candidate, FileUse>>>();

  private constructor(sight: Sight, variants: readonly Candidate[]) {
    const { picture, environments } = sight;
    this.#sight = sight;
    this.listed = [...picture.roots.keys()].map((name) => ({
      name,
      base: name,
      workspace: environments.get(name)?.workspace,
    }));
    this.#candidates = [...this.listed, ...variants];
  }

  static async open(
    top: string,
    repository: Repository,
    variants: readonly Candidate[] = [],
    sharedFiles: readonly string[] = [],
  ): Promise<FileUses> {
    const environments = new Map((await repository.environments()).map((each) => [each.name, each]));
    return new FileUses({ top, repository, picture: await repository.picture(), environments, sharedFiles }, variants);
  }

  /** The environments and variants that use `file`, or could. */
  usersOf(file: string): Promise<ReadonlyMap<Candidate, FileUse>> {
    const finding = this.#uses.get(file) ?? this.#findUsers(file);
    this.#uses.set(file, finding);
    return finding;
  }

  /** The directory in which a command for the environment is typed. */
  directoryOf({ base }: Candidate): string {
    const root = this.#sight.picture.roots.get(base);
    return path.resolve(root?.unit?.directory ?? root?.options.directory ?? this.#sight.top);
  }

  /** The environment as a root of a picture. Undefined if the picture lacks its base. */
  readonly sourceOf = memoize(async (candidate: Candidate): Promise<RootSource | undefined> => {
    const root = this.#sight.picture.roots.get(candidate.base);
    if (root === undefined || this.listed.includes(candidate)) return root;
    await root.chooseDialect?.();
    const { options, unit } = root;
    // An unknown workspace must not be taken for the selected one, whose files are those of the command itself.
    const { workspace = "default", files } = candidate;
    const fromRootsFile = (options.variables ?? []).filter((each) => each.kind === "file" && each.content);
    const named = files && [...files.map((file) => ({ kind: "file", path: file }) as const), ...fromRootsFile];
    const variables = candidate.variables ?? named;
    const given = unit && {
      env: mergeEnvironments(unit.given.env, { TF_WORKSPACE: workspace }),
      variables: variables ?? unit.given.variables,
    };
    return {
      ...root,
      name: `${root.name} (variant ${this.#candidates.indexOf(candidate)})`,
      options: { ...options, workspace, ...(variables && { variables }) },
      ...(unit && given && { unit: { ...unit, given } }),
    };
  });

  /**
   * The environments that take one of these outputs of `candidate`, and in turn those that take any of theirs. By default
   * all its outputs count.
   */
  async usersOfOutputs(candidate: Candidate, outputs?: readonly string[]): Promise<readonly Reached[]> {
    const { picture, name } = await this.#pictureWith(candidate);
    const outputsOf = async (root: string): Promise<readonly string[]> => [
      ...((await picture.load(root))?.project.root.module.outputs.keys() ?? []),
    ];
    const found = new Map<string, Reached>([[name, { name }]]);
    for (const source of found.keys()) {
      const changed = (source === name ? outputs : undefined) ?? (await outputsOf(source));
      const indirect = source === name ? undefined : `it reads outputs of ${source}`;
      for (const user of changed.length > 0 ? await findOutputUsers(picture, source, changed) : []) {
        if (found.has(user.name)) continue;
        const reader = picture.roots.get(user.name);
        const rootBlocks = user.doubt && reader && !reader.unit ? [this.#dependencyBlock(reader, candidate)] : [];
        found.set(user.name, { name: user.name, doubt: user.doubt ?? indirect, rootBlocks });
      }
    }
    return [...found.values()].slice(1);
  }

  /** A picture in which `candidate` stands for all variable files of its root, under the name that other roots use for it. */
  readonly #pictureWith = memoize(async (candidate: Candidate) => {
    const { picture, top } = this.#sight;
    const source = await this.sourceOf(candidate);
    const nameOf = ({ unit, options, settings: { instance } }: RootSource): string =>
      (withSlashes(path.relative(top, unit?.directory ?? options.directory)) || ".") + (instance ? `@${instance}` : "");
    const name = source ? nameOf(source) : candidate.base;
    if (source === undefined || source.name === name) return { picture, name };
    const others = [...picture.roots.values()].filter((root) => nameOf(root) !== name);
    return { picture: new Picture([...others, { ...source, name }], { scanner: picture.scanner }), name };
  });

  /** A root that names its dependencies is taken to read no other root's outputs. */
  #dependencyBlock({ options }: RootSource, source: Candidate) {
    const { file } = formatRootBlock(path.resolve(options.directory), {});
    const name = withSlashes(path.relative(path.dirname(file), this.directoryOf(source))) || ".";
    return formatRootBlock(path.resolve(options.directory), { depends_on: [name] });
  }

  async #findUsers(file: string): Promise<ReadonlyMap<Candidate, FileUse>> {
    const { top, picture, repository } = this.#sight;
    const sources = await Promise.all(this.#candidates.map((each) => this.sourceOf(each)));
    const changes = { top: this.#real(top), files: [this.#real(file)], needsName: true };
    const present = sources.filter((each) => each !== undefined);
    const users = new Map((await findFileUsers(picture, changes, present)).users.map((user) => [user.name, user]));
    const readers = new Set((await repository.readersOf(file)).map(({ name }) => name));
    const withValues = new Set(this.#candidates.filter((each) => this.#takesValuesFrom(each, file)));
    const isCode = isConfigurationFile(file) || withValues.size > 0 || path.basename(file) === rootsFileName;
    const role = isCode ? "code" : readers.size > 0 ? "settings" : "data";
    const uses = new Map<Candidate, FileUse>();
    for (const [index, candidate] of this.#candidates.entries()) {
      const source = sources[index];
      if (source === undefined || this.#isOnlyLinkTarget(file, candidate)) continue;
      const isPart =
        withValues.has(candidate) ||
        (readers.has(candidate.base) && !this.#replacesFile(candidate, file)) ||
        (file.endsWith(".lock.hcl") && path.dirname(file) === this.directoryOf(candidate));
      const use = await this.#useBy(source, users.get(source.name), { file, role, isPart });
      if (use !== undefined) uses.set(candidate, use);
    }
    return uses;
  }

  async #useBy(source: RootSource, user: FileUser | undefined, { file, role, isPart }: Role) {
    if (user === undefined && !isPart) return undefined;
    const reads = await this.#sight.picture.filesOf(source);
    if (reads.isIncomplete) return { kind: "opaque", doubt: reads.doubt } as const;
    // Any text that reaches a provider may happen to name a directory, so code and settings count only by their own path.
    const isInPassedPath = user?.isPassedOn === true;
    const isPassed =
      role === "data" ? isInPassedPath : reads.mentions.has(file) || reads.mentions.has(this.#real(file));
    if (isPassed) return { kind: "opaque" } as const;
    const doubt = { code: undefined, settings: user?.doubt, data: reads.doubt }[role];
    if (doubt !== undefined) {
      const directory = path.resolve(source.unit?.directory ?? source.options.directory);
      return { kind: "opaque", doubt, rootBlocks: [formatRootBlock(directory, { reads: [] })] } as const;
    }
    if (isPart || isInPassedPath) return { kind: "settings" } as const;
    return user?.doubt === undefined ? ({ kind: "evaluated" } as const) : undefined;
  }

  #takesValuesFrom(candidate: Candidate, file: string): boolean {
    const { environments, sharedFiles } = this.#sight;
    const ofBase = (environments.get(candidate.base)?.variableFiles ?? []).map((each) => path.resolve(each.path));
    const kept = ofBase.filter((each) => !this.#replacesFile(candidate, each));
    const real = this.#real(file);
    return [...kept, ...(candidate.files ?? []), ...sharedFiles].some((each) => this.#real(each) === real);
  }

  /** Whether `file` is a variable file of the base environment, in whose place the variant has its own. */
  #replacesFile({ base, files }: Candidate, file: string): boolean {
    const environment = this.#sight.environments.get(base);
    if (files === undefined || environment === undefined || environment.definedBy === "unit") return false;
    return namedVariableFiles(environment).includes(file);
  }

  /** Whether the directory is no root, and only holds `file` as the target of links. The roots file must exclude it. */
  #isOnlyLinkTarget(file: string, candidate: Candidate): boolean {
    const { top, repository } = this.#sight;
    const directory = this.directoryOf(candidate);
    if (directory !== path.dirname(file) || !repository.isLinked(file)) return false;
    const name = withSlashes(path.relative(top, directory));
    return readRootsFile(top, new DiagnosticList()).exclude.some((pattern) => isAtOrBelow(name, pattern));
  }

  #real(file: string): string {
    return this.#sight.picture.tree.follow(file).target;
  }
}

interface Role {
  readonly file: string;
  /** "code" is configuration and variable files. "settings" is what units and the roots file are computed from. */
  readonly role: "code" | "settings" | "data";
  /** Whether the file is among the code or settings of the environment in question. */
  readonly isPart: boolean;
}

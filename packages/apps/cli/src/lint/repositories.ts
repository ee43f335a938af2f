import { lstatSync, realpathSync } from "node:fs";
import path from "node:path";
import type { Environment } from "@landform/analysis";
import type { Diagnostic } from "@landform/diagnostics";
import type { LintContext } from "@landform/lint";
import { openRepository, type Repository, repositoryTop } from "@landform/repository";
import { ancestorsOf, findGitTop, isWithin, withSlashes } from "@landform/system";
import { linkedFiles } from "./find-modules.js";

export interface ModuleSurroundings
  extends Pick<LintContext, "isFragment" | "isShared" | "mayBeUsedRemotely" | "undeclaredReads"> {
  readonly environments: readonly Environment[];
}

/** The repositories that the modules of one pass are in. Each is searched once. */
export class Repositories {
  readonly #opened = new Map<string, Repository>();
  readonly #units = new Map<Repository, ReadonlyMap<string | undefined, readonly Environment[]>>();
  readonly #remoteUses = new Map<Repository, Awaited<ReturnType<Repository["remoteUseTest"]>>>();
  readonly #linkTargets = new Map<string, ReadonlySet<string>>();

  /** What the repository says about the module in `directory`. Paths are absolute if `directory` is, and else relative. */
  async around(directory: string): Promise<ModuleSurroundings> {
    const top = topFor(directory);
    const repository = this.#open(top, path.isAbsolute(directory));
    const isShared = (file: string): boolean => {
      if (!this.#linkTargets.has(top)) this.#linkTargets.set(top, linkedFiles(top));
      return lstatSync(file).isSymbolicLink() || this.#linkTargets.get(top)?.has(realpathSync(file)) === true;
    };
    const environments = await repository.ownEnvironmentsOf(directory);
    const undeclaredReads = await repository.undeclaredReadsIn(directory);
    const remoteUse = this.#remoteUses.get(repository) ?? (await repository.remoteUseTest());
    this.#remoteUses.set(repository, remoteUse);
    const mayBeUsedRemotely = (address: string): boolean => remoteUse(path.resolve(directory), address);
    const isFragment = await repository.isAddedToUnits(directory);
    return { environments, isFragment, isShared, mayBeUsedRemotely, undeclaredReads };
  }

  /** The errors of a Terragrunt file, and the units that it describes. */
  async ofTerragruntFile(file: string): Promise<{ problems: readonly Diagnostic[]; units: readonly Environment[] }> {
    const directory = path.posix.dirname(file);
    const repository = this.#open(topFor(directory), path.isAbsolute(directory));
    const units = this.#units.get(repository) ?? Map.groupBy(await repository.environments(), unitDirectoryOf);
    this.#units.set(repository, units);
    const problems = await repository.checkTerragruntFile(file, { hidesEnvironment: true });
    return { problems, units: units.get(directory) ?? [] };
  }

  #open(top: string, isAbsolute: boolean): Repository {
    const key = `${isAbsolute} ${top}`;
    const spell = (file: string): string => withSlashes(isAbsolute ? file : path.relative(".", file) || ".");
    // Without environment variables, one commit has the same findings on every machine.
    const repository = this.#opened.get(key) ?? openRepository({ directory: top, env: {}, spell });
    this.#opened.set(key, repository);
    return repository;
  }
}

/** The directory that has a unit's file. */
function unitDirectoryOf({ definedBy, template, directory }: Environment): string | undefined {
  return definedBy === "unit" ? (template ?? directory) : undefined;
}

/** Without Git, the working directory stands for the repository. */
function topFor(directory: string): string {
  const [module, working] = [path.resolve(directory), path.resolve(".")];
  const top = findGitTop(module) ?? repositoryTop(isWithin(module, working) ? working : module);
  // A search from the top does not enter these directories.
  const isSkipped = (each: string): boolean => path.basename(each).startsWith(".") || lstatSync(each).isSymbolicLink();
  return ancestorsOf(module).find((each) => each === top || isSkipped(each)) ?? top;
}

import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import path from "node:path";
import type { State } from "@landform/state";
import type { Unit } from "@landform/terragrunt";
import type { Root } from "./root.js";
import { rootsFileName } from "./roots-file.js";
import { storedReads } from "./stored-reads.js";

/**
 * How another root's secret could have entered a state, whatever the links are today. A state records which objects have
 * used a data source, but not what its variables were. Undefined if there is no way, or no secret. `unseen`: the tree's files
 * show no secret, but a source or state that is elsewhere could have one.
 */
export type Exposure = (state: State) => "variables" | "reads" | "unseen" | undefined;

/** Searches the files of a tree of roots for signs of sensitive outputs. It searches on demand, and only once. */
export class TreeSecrets {
  readonly #base: string | undefined;
  readonly #owners = new Map<string, readonly string[]>();

  /** `base` is the directory of a command on many roots. */
  constructor(base: string | undefined) {
    this.#base = base === undefined ? undefined : path.resolve(base);
  }

  ofRoot({ unit, options: { directory }, settings }: Root): Exposure {
    if (unit?.described) return this.ofUnit(unit.described);
    const base = this.#base ?? path.resolve(directory);
    const own = settings.instance === undefined ? path.resolve(directory) : undefined;
    return (state) => {
      const isWirable = existsSync(path.join(base, rootsFileName));
      if (!isWirable && storedReads(state).length === 0) return undefined;
      if (!this.#hasOthers(repositoryOf(base) ?? base, own, "declared")) return undefined;
      return isWirable ? "variables" : "reads";
    };
  }

  ofUnit(unit: Unit): Exposure {
    let top: string | undefined;
    return () => {
      top ??= repositoryOf(unit.directory) ?? surroundingsOf(unit, this.#base);
      if (this.#hasOthers(top, unit.directory, "declared")) return "variables";
      return this.#hasOthers(top, unit.directory, "possible") ? "unseen" : undefined;
    };
  }

  #hasOthers(top: string, own: string | undefined, signs: Signs): boolean {
    const key = `${signs} ${top}`;
    const owners = this.#owners.get(key) ?? ownersOfSecrets(top, signs);
    this.#owners.set(key, owners);
    return owners.some((owner) => owner !== own);
  }
}

/** With `possible`, a source or state that is elsewhere counts too. */
type Signs = "declared" | "possible";

const searchedFile = /\.(?:tf|tofu|hcl)(?:\.json|\.ts)?$|\.tfstate(?:\.backup)?$/;
const skippedDirectory = /^(?:\.git|\.terraform|node_modules)$/;
const sensitiveFlag = /\bsensitive"?\s*[=:]\s*(?!\s|false)/;
const remoteState = /\bbackend\\?"?\s*[=:]?\s*(?:\\?"(?!local\b)[\w$]|local\.)|\bcloud\s*\{/;
const remoteSource = /::|:\/\/|\bgit@|\b(?:github\.com|bitbucket\.org)\//;

/** A larger tree is taken to have secrets. */
const mostDirectories = 20_000;

/** Up to two directories with a sign of a secret, which is enough to find one that is not a given root's. */
function ownersOfSecrets(top: string, signs: Signs): readonly string[] {
  const owners = new Set<string>();
  const directories = [top];
  for (const directory of directories) {
    const owner = directory.replace(/[\\/]\.terragrunt-cache(?:[\\/].*)?$/, "");
    try {
      for (const entry of readdirSync(directory, { withFileTypes: true })) {
        const file = path.join(directory, entry.name);
        if (entry.isDirectory()) {
          if (!skippedDirectory.test(entry.name)) directories.push(file);
        } else if (searchedFile.test(entry.name) && hasSign(file, signs, owner !== directory)) owners.add(owner);
      }
    } catch {
      // What cannot be read may have one.
      owners.add(owner);
    }
    if (directories.length > mostDirectories) return [...owners, ""];
    if (owners.size > 1) break;
  }
  return [...owners];
}

function hasSign(file: string, signs: Signs, isCopy: boolean): boolean {
  const isState = /\.tfstate(?:\.backup)?$/.test(file);
  if (isCopy && !isState) return false;
  const text = readFileSync(file, "latin1");
  const start = text.indexOf("output");
  if (start >= 0 && sensitiveFlag.test(text.slice(start))) return true;
  if (signs === "declared") return false;
  if (isState) return text.includes('"encrypted_data"');
  const isOfTerragrunt = /\.hcl(?:\.json)?$/.test(file) && !file.endsWith(".terraform.lock.hcl");
  return remoteState.test(text) || (isOfTerragrunt && remoteSource.test(text));
}

function repositoryOf(directory: string): string | undefined {
  if (existsSync(path.join(directory, ".git"))) return directory;
  const parent = path.dirname(directory);
  return parent === directory ? undefined : repositoryOf(parent);
}

/** The nearest directory that holds a unit's neighbours, its dependencies and the files that it includes. */
function surroundingsOf({ directory, dependencies, filesRead }: Unit, base: string | undefined): string {
  const parent = path.dirname(directory);
  // The sticky bit marks a directory that strangers share, such as /tmp.
  let top = base ?? ((statSync(parent).mode & 0o1000) === 0 ? parent : directory);
  const included = filesRead.filter((file) => file.endsWith(".hcl") && existsSync(file));
  for (const file of [...included, ...dependencies.map((each) => each.file)])
    while (path.relative(top, file).split(path.sep)[0] === "..") top = path.dirname(top);
  return top;
}

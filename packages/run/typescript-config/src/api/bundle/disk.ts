// A build asks about the disk only through `Disk`, so its archive is valid for as long as every answer stays the same.

import { readdirSync, readFileSync, realpathSync, statSync } from "node:fs";
import path from "node:path";
import { ancestorsOf } from "@landform/system";
import { compilerOptionsIn } from "@landform/typescript-loader";
import { resolveInNode, resolveSource } from "./resolve.js";

export type Manifest = Readonly<Record<string, unknown>>;
/** Each question's name and arguments, joined by null characters, with its answer. */
export type Answers = readonly (readonly [question: string, answer: unknown])[];

const privateName =
  /^\.(?:env(?:rc|\..*)?|terraform.*|terragrunt-cache|git|npmrc|aws|ssh|DS_Store)$|\.env$|\.tfstate\b|\.tfvars(?:\.json)?$|\btfplan\b/;

/** Whether a file or directory may hold secrets, belongs to one machine, or is part of the configuration. */
export function isPrivate(name: string): boolean {
  return /^node_modules$|\.tf(?:\.ts|\.json)?$/.test(name) || (privateName.test(name) && !/\.[cm]?[jt]s$/.test(name));
}

/** Whether `file` is `directory` or below it. */
export function isWithin(directory: string, file: string): boolean {
  return path.join(file, path.sep).startsWith(path.join(directory, path.sep));
}

/** "none", "directory", or for a file a text that changes with each write. */
export function stamp(file: string): string {
  try {
    const stats = statSync(file);
    return stats.isFile() ? [stats.mode, stats.size, stats.ctimeMs].join() : stats.isDirectory() ? "directory" : "none";
  } catch {
    return "none";
  }
}

/** Relative paths with forward slashes; that of an empty directory ends in one. Links are followed, except in a circle. */
function list(directory: string, owner: "user" | "package", prefix = "", above: readonly string[] = []): string[] {
  const real = realpathSync(path.join(directory, prefix));
  if (above.some((each) => isWithin(real, each))) return [];
  const names = readdirSync(real).flatMap((name) => {
    if (owner === "user" ? isPrivate(name) : /^node_modules$|(?:^|\/)\.(?:git|DS_Store)$/.test(prefix + name))
      return [];
    const found = stamp(path.join(real, name));
    if (found === "directory") return list(directory, owner, `${prefix}${name}/`, [...above, real]);
    return found === "none" ? [] : prefix + name;
  });
  return names.length > 0 || prefix === "" ? names.sort() : [prefix];
}

const real = (file: string): string => realpathSync(file);
const questions = { stamp, list, real, compilerOptionsIn, resolveSource, resolveInNode };

export class Disk {
  readonly answers = new Map<string, unknown>();
  readonly #contents = new Map<string, Buffer>();

  ask<Name extends keyof typeof questions>(name: Name, ...args: Parameters<(typeof questions)[Name]>) {
    const question = [name, ...args].join("\0");
    if (!this.answers.has(question)) this.answers.set(question, answerTo(question));
    return this.answers.get(question) as ReturnType<(typeof questions)[Name]>;
  }

  /** The files that were asked about, and the directories that were listed. */
  paths(): ReadonlySet<string> {
    const paths = [...this.answers].flatMap(([question, answer]) => {
      const [name, file = ""] = question.split("\0");
      if (name === "list" && Array.isArray(answer))
        return [file, ...answer.map((each) => path.join(file, path.dirname(each)))];
      return name === "stamp" && answer !== "directory" ? [file] : [];
    });
    return new Set(paths);
  }

  isFile = (file: string): boolean => !["none", "directory"].includes(this.ask("stamp", file));
  isExecutable = (file: string): boolean => (Number.parseInt(this.ask("stamp", file), 10) & 0o100) !== 0;

  read(file: string): Buffer {
    this.ask("stamp", file);
    const content = this.#contents.get(file) ?? readFileSync(file);
    this.#contents.set(file, content);
    return content;
  }

  /** The `package.json` of a directory. Empty if there is none. */
  manifest(directory: string | undefined): Manifest {
    const file = directory && path.join(directory, "package.json");
    return file && this.isFile(file) ? Object(JSON.parse(String(this.read(file)).trim())) : {};
  }

  /** The directory of the `package.json` that counts for `file`. */
  scopeOf(file: string): string | undefined {
    const isLimit = (each: string): boolean => path.basename(each) === "node_modules";
    const found = ancestorsOf(path.dirname(file)).find((each) => isLimit(each) || this.isFile(`${each}/package.json`));
    return found === undefined || isLimit(found) ? undefined : found;
  }

  /** The real directory of the package that code in `directory` gets by that name. */
  findPackage(name: string, directory: string): string | undefined {
    const places = ancestorsOf(directory).map((each) => path.join(each, "node_modules", name));
    const found = places.find((each) => this.ask("stamp", each) === "directory");
    return found && this.ask("real", found);
  }
}

/** Whether the disk still gives these answers. Throws if a directory is gone. */
export function isCurrent(answers: Answers): boolean {
  return answers.every(([question, answer]) => JSON.stringify(answerTo(question) ?? null) === JSON.stringify(answer));
}

function answerTo(question: string): unknown {
  const [name = "", ...args] = question.split("\0");
  return Reflect.get(questions, name)(...args);
}

import { readFileSync, statSync } from "node:fs";
import path from "node:path";
import { parseFile } from "@landform/config";
import type { Value } from "@landform/cty";
import type { SourceRange } from "@landform/diagnostics";
import { type Body, isScriptFile } from "@landform/hcl";
import type { PlanToReview, Project, ProjectPlan } from "@landform/project";
import { withSlashes } from "@landform/system";
import type { Unit } from "@landform/terragrunt";
import { ancestorsOf, isWithin } from "../changes/file-tree.js";
import { textOfFile } from "../changes/script-reads.js";
import { type CommittedFiles, realPathOf } from "./committed-files.js";

const callOfJob =
  /\b(?:get_(?:env|aws_\w+|platform|terraform_command|terraform_cli_args)|run_cmd|sops_decrypt_file|timestamp|uuid|bcrypt)\s*\(/;
const longestPath = 1024;

/**
 * The part of a root that the commit decides. What the job supplies is left out: it may be secret, and jobs that plan
 * have other credentials than those that apply.
 */
export class RootCode {
  /** Its functions read only committed files. */
  readonly project: Project;
  readonly #inputs: ProjectPlan["origin"]["inputs"];
  readonly #files: CommittedFiles;
  readonly #unit: Unit | undefined;
  /** It is a unit that evaluates alike in every job. */
  readonly #isFixedUnit: boolean;
  readonly #directory: string;
  /** The directories of its modules, and those above them. */
  readonly #aroundCode: ReadonlySet<string>;
  readonly #origins = new Map<string, boolean | string>();

  constructor({ project, plan }: PlanToReview, unit: Unit | undefined, files: CommittedFiles) {
    this.#inputs = plan.origin.inputs;
    this.#files = files;
    this.#unit = unit;
    this.#isFixedUnit = unit?.filesRead.every((file) => isFixed(file, files)) === true;
    this.#directory = realPathOf(project.directory);
    const directories = new Set([...project.sources.keys()].map((file) => path.dirname(file)));
    const originals = [project.directory, ...directories].flatMap((each) => this.#originals(each));
    this.#aroundCode = new Set(originals.map(realPathOf).flatMap(ancestorsOf));
    const { files: all } = project.functionAccess;
    const read: typeof all.read = (file, limit) =>
      all.read(this.#originals(file).some((each) => files.has(each)) ? file : "", limit);
    this.project = { ...project, functionAccess: { ...project.functionAccess, files: { ...all, read } } };
  }

  /** The value of a root variable, if a committed file has set it. `default` if nothing has. */
  input(name: string): Value | "default" | undefined {
    const variable = this.project.root.module.variables.get(name);
    if (variable === undefined || variable.sensitive || variable.ephemeral) return undefined;
    const { value, range } = this.#inputs?.get(name) ?? {};
    if (range) return this.#originals(range.filename).some((file) => this.#files.has(file)) ? value : undefined;
    const ofUnit = this.#unit?.inputs?.get(name);
    if (ofUnit !== undefined) return this.#isFixedUnit ? ofUnit : undefined;
    // A job may override a default, and the other job need not.
    return "default";
  }

  /** Whether a place in the configuration is the same in every job. */
  isCommitted({ filename }: SourceRange): boolean {
    return this.#originOf(filename) === true;
  }

  /** The text of a place. For a file of the job it is that of the block which generates it, if any. */
  textAt({ filename, start, end }: SourceRange): string {
    const origin = this.#originOf(filename);
    if (origin !== true) return origin || "";
    const bytes = this.project.sources.get(filename)?.subarray(start.byte, end.byte);
    return Buffer.from(bytes ?? [])
      .toString()
      .replace(/\s+/g, " ");
  }

  /** `text` without the place of the checkout. */
  portable(text: string): string {
    const places = [this.#directory, this.#files.top].flatMap((place) => [place, withSlashes(place)]);
    return places.reduce((rest, place) => rest.replaceAll(place, "\0"), text);
  }

  /** The digests of the committed files and directories that `texts` name. A directory around the code is no input. */
  filesNamedBy(texts: readonly string[]): readonly string[] {
    return [...new Set(texts)].flatMap((text) => {
      if (text === "" || text.length > longestPath || /[\0\n]/.test(text)) return [];
      const file = path.resolve(this.#directory, text.replace(/^fileb?:\/\//, ""));
      return this.#originals(file)
        .map(realPathOf)
        .filter((each) => (/[/\\]/.test(text) ? !this.#aroundCode.has(each) : this.#files.has(each)))
        .flatMap((each) => this.#files.digestOf(each) ?? []);
    });
  }

  /** What the hooks of a unit's apply run. */
  hooks(): readonly string[] {
    return (this.#unit?.settings?.hooks ?? [])
      .filter(({ commands }) => commands.includes("apply"))
      .flatMap(({ execute, range }) => [
        this.#blockAt(range),
        ...(this.#isFixedUnit ? execute.map((word) => this.portable(word)) : []),
        ...this.filesNamedBy(execute.flatMap(wordsOf)),
      ]);
  }

  #originOf(filename: string): boolean | string {
    const origin = this.#origins.get(filename) ?? this.#findOrigin(realPathOf(filename));
    this.#origins.set(filename, origin);
    return origin;
  }

  #findOrigin(file: string): boolean | string {
    // A program can turn any value of the job into a literal.
    if (isScriptFile(file)) return false;
    const unit = this.#unit;
    const generated = unit?.settings?.generated.find((each) => path.resolve(this.#directory, each.path) === file);
    if (generated !== undefined) return this.#isFixedUnit || this.#blockAt(generated.range);
    const downloads = realPathOf(path.dirname(this.project.dataDirectory.modulesManifest));
    if (isWithin(file, downloads) || (unit && unit.source.package.kind !== "local")) return true;
    return this.#originals(file).some((each) => this.#files.has(each));
  }

  /** The source of the Terragrunt block or attribute that starts at a place, or else of its whole file. */
  #blockAt({ filename, start }: SourceRange): string {
    if (!this.#files.has(filename)) return "";
    const bytes = readFileSync(filename);
    const [from, to] = spanAt(parseFile(bytes, filename).value, start.byte) ?? [];
    return bytes.subarray(from, to).toString().replace(/\s+/g, " ");
  }

  /** `file`, and where a unit's working copy may have it from. */
  #originals(file: string): readonly string[] {
    if (this.#unit === undefined) return [file];
    const { directory, source } = this.#unit;
    if (!isWithin(path.resolve(file), path.resolve(source.copyDirectory))) return [file];
    const ofPackage =
      source.package.kind === "local"
        ? [path.join(source.package.directory, path.relative(source.copyDirectory, file))]
        : [];
    return [path.join(directory, path.relative(source.workingDirectory, file)), ...ofPackage];
  }
}

/** A command, and each of its words. */
export function wordsOf(text: string): readonly string[] {
  return [text, ...text.split(/[\s"'=;,()]+/)];
}

/** The bytes of the innermost block around `byte`. At the top level, an attribute will do. */
function spanAt(body: Body, byte: number, isTop = true): readonly [number, number] | undefined {
  if (body.kind !== "native") return undefined;
  for (const { headerRange, closeBraceRange, body: inner } of body.blocks) {
    const [from, to] = [headerRange.start.byte, closeBraceRange.end.byte];
    if (from <= byte && byte < to) return spanAt(inner, byte, false) ?? [from, to];
  }
  const { range } = [...body.attributes.values()].findLast((each) => each.range.start.byte <= byte) ?? {};
  return isTop && range ? [range.start.byte, range.end.byte] : undefined;
}

function isFixed(file: string, files: CommittedFiles): boolean {
  if (statSync(file, { throwIfNoEntry: false })?.isFile() !== true) return true;
  return files.has(file) && !callOfJob.test(textOfFile(file));
}

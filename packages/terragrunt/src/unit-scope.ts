import { existsSync, statSync } from "node:fs";
import path from "node:path";
import {
  convert,
  dynamicNull,
  dynamicUnknown,
  emptyObjectValue,
  isConversionError,
  objectValue,
  stringValue,
  type Value,
} from "@landform/cty";
import type { Diagnostic, SourceRange } from "@landform/diagnostics";
import { type Expression, evaluate, type ResolvedReference, type Scope, type ScopeReference } from "@landform/hcl";
import { resolveAsStored } from "@landform/system";
import { languageRelease } from "./built-ins.js";
import { type BlockSyntax, type Config, type ConfigFile, evaluateConfig, evaluateSection } from "./config-file.js";
import { configValue, renderedValue, sectionValue } from "./config-value.js";
import type { Evaluation } from "./evaluation.js";
import { unitFunctions } from "./functions.js";
import { type BlockType, valuesFileName } from "./language.js";
import { mergeConfigs, mergeDeep, mergeSections, mergeShallow } from "./merge-configs.js";
import { flagIn, isSettled, membersOf, reportNotKnown, type Section, textIn, textsIn, unitError } from "./section.js";
import { maySkipReads } from "./skipped-reads.js";
import { stackValue } from "./stack-file.js";
import type { Mocks, UnitDependency, UnitSource } from "./unit.js";
import { unitSource } from "./unit-source.js";

export interface Include {
  readonly label: string;
  readonly file: ConfigFile;
  readonly isExposed: boolean;
  readonly strategy: string;
}

/** The members of a root name such as `local`, each evaluated when it is first needed. */
type Members = ReadonlyMap<string, () => Value>;

/** A configuration file with the files that it includes, during one pass. */
export class UnitScope {
  readonly file: ConfigFile;
  readonly directory: string;
  readonly evaluation: Evaluation;
  /** The units that this file, or one that it reads, depends on. Complete after `config`. */
  readonly dependencies: UnitDependency[];
  /** The files that are reading this one. */
  readonly #readers: readonly string[];
  readonly #results = new Map<string, Value | "running">();
  readonly #scopes = new Map<ConfigFile, Scope>();
  readonly #configs = new Map<ConfigFile, Config>();
  #includes: readonly Include[] | undefined;

  constructor(file: ConfigFile, evaluation: Evaluation, reader?: UnitScope) {
    this.file = file;
    this.directory = path.dirname(file.path);
    this.evaluation = evaluation;
    this.dependencies = reader?.dependencies ?? [];
    this.#readers = reader ? [...reader.#readers, reader.file.path] : [];
  }

  get includes(): readonly Include[] {
    if (this.#includes !== undefined) return this.#includes;
    this.#includes = [];
    this.#includes = blocksOf(this.file, "include").flatMap((block) => this.#include(block));
    return this.#includes;
  }

  /** Evaluate everything, and merge it. */
  config(): Config {
    for (const file of [...this.includes.map((each) => each.file), this.file]) all(this.#locals(file));
    all(this.#dependencyValues(this.mergedFiles()));
    const own = this.#configOf(this.file);
    for (const file of [...this.includes.map((each) => each.file), this.file])
      if (maySkipReads(file, this.scopeOf(file))) this.evaluation.noteUnknownPath();
    return this.#merged().reduceRight(
      (child, { file, strategy }) => mergeConfigs(this.#configOf(file), child, strategy === "deep"),
      own,
    );
  }

  /** The units that this one depends on. It evaluates nothing but their paths and what those refer to. */
  edges(): readonly UnitDependency[] {
    const { diags } = this.evaluation;
    const files = this.mergedFiles();
    const waits = files.flatMap((file) =>
      blocksOf(file, "dependencies").map((block) => evaluateSection(block, this.scopeOf(file), diags)),
    );
    const labels = new Set(files.flatMap((file) => blocksOf(file, "dependency").map(({ label }) => label)));
    const reads = [...labels]
      .flatMap((label) => this.#mergedSection("dependency", label, files, ["config_path", "enabled"]) ?? [])
      .filter((section) => flagIn(section, "enabled") !== false);
    return [...waits, ...reads].flatMap((section) => {
      const { range } = section;
      if (!isSettled(section)) reportNotKnown("A dependency", range, diags);
      const paths = [textsIn(section, "paths"), textIn(section, "config_path") || []].flat();
      return paths.map((each) => ({ file: this.configFileAt(each), range }));
    });
  }

  /** The configuration file that a path to a file or to a unit's directory means. */
  configFileAt(given: string): string {
    const target = resolveAsStored(this.directory, given);
    if (existsSync(target) ? !statSync(target).isDirectory() : target.endsWith(".hcl")) return target;
    const json = path.join(target, "terragrunt.hcl.json");
    return existsSync(json) ? json : path.join(target, "terragrunt.hcl");
  }

  /** The value of `read_terragrunt_config`. Undefined if the file is already being read. */
  read(file: string): Value | undefined {
    if ([...this.#readers, this.file.path].includes(file)) return undefined;
    return this.#once(`the configuration ${file}`, undefined, () => {
      if (path.basename(file) === valuesFileName) return this.#loadValues(file);
      const loaded = this.evaluation.load(file);
      if (loaded === undefined) return dynamicUnknown;
      const other = new UnitScope(loaded, this.evaluation, this);
      if (loaded.top.type === "stack_file") return stackValue(other.config(), all(other.#locals(loaded)));
      return other.#valueOf(other.config(), loaded, other.mergedFiles());
    });
  }

  /** The `inputs` arguments of the merged files, in rising precedence. */
  inputExpressions(): readonly Expression[] {
    return this.mergedFiles().flatMap(({ top }) => top.attributes.get("inputs")?.expression ?? []);
  }

  /** The merged `config` as `render` shows it. */
  rendered(config: Config): Value {
    const files = this.mergedFiles();
    const features = [...this.#features(files).keys()].flatMap((label) => {
      const section = this.#mergedSection("feature", label, files);
      return section ? [[label, section] as const] : [];
    });
    return renderedValue(new Map([...config, ["feature", new Map(features)]]), this.#valueOf(config, this.file, files));
  }

  /** The source, for which nothing else is evaluated but `download_dir`. Undefined if it is not known. */
  source(): UnitSource | undefined {
    const { diags } = this.evaluation;
    const last = (name: string, blocks: (file: ConfigFile) => readonly BlockSyntax[]): Section | undefined =>
      this.mergedFiles()
        .flatMap((file) => blocks(file).map((block) => evaluateSection(block, this.scopeOf(file), diags, [name])))
        .findLast(({ values }) => values.has(name));
    const terraform = last("source", (file) => blocksOf(file, "terraform"));
    const top = last("download_dir", (file) => [file.top]);
    if (!isSettled(terraform) || !isSettled(top)) return undefined;
    return unitSource(this.directory, terraform, textIn(top, "download_dir"), this.evaluation);
  }

  /** The value of `get_working_dir`. */
  workingDirectory(): Value {
    return this.#once("get_working_dir()", undefined, () => {
      const source = this.source();
      return source ? stringValue(source.workingDirectory) : dynamicUnknown;
    });
  }

  #include(block: BlockSyntax): readonly Include[] {
    const { diags, load } = this.evaluation;
    const section = evaluateSection(block, this.scopeOf(this.file), diags);
    const given = textIn(section, "path");
    if (!isSettled(section)) reportNotKnown("An include block", block.range, diags);
    const file = given === undefined ? undefined : load(path.resolve(this.directory, given), block.range);
    if (file === undefined) return [];
    const [nested] = blocksOf(file, "include");
    if (nested !== undefined) {
      const detail = `${this.file.path} includes this file, so it cannot include another. Only one level is allowed.`;
      diags.add(unitError("Nested include", detail, nested.range));
      return [];
    }
    const strategy = textIn(section, "merge_strategy") ?? "shallow";
    return [{ label: block.label, file, isExposed: flagIn(section, "expose") === true, strategy }];
  }

  #merged(): readonly Include[] {
    return this.includes.filter(({ strategy }) => strategy !== "no_merge");
  }

  /** The files that are merged into the configuration, in rising precedence. */
  mergedFiles(): readonly ConfigFile[] {
    return [...this.#merged().map(({ file }) => file), this.file];
  }

  #configOf(file: ConfigFile): Config {
    this.#once(`the content of ${file.path}`, file.top.range, () => {
      this.#configs.set(file, evaluateConfig(file, this.scopeOf(file), this.evaluation.diags));
      return dynamicNull;
    });
    return this.#configs.get(file) ?? new Map();
  }

  scopeOf(file: ConfigFile): Scope {
    const scope = this.#scopes.get(file) ?? {
      dialect: languageRelease,
      functions: unitFunctions(this, file),
      resolve: (reference: ScopeReference) => this.#resolve(reference, file),
    };
    this.#scopes.set(file, scope);
    return scope;
  }

  #resolve({ root, steps }: ScopeReference, file: ConfigFile): ResolvedReference | undefined {
    const names = steps.map((step) => (step.kind === "attribute" ? step.name : undefined));
    const files = (): readonly ConfigFile[] => (this.mergedFiles().includes(file) ? this.mergedFiles() : [file]);
    if (root === "local") return member(this.#locals(file), names[0], 0);
    if (root === "dependency" && names[1] === "inputs") this.evaluation.diags.add(dependencyInputsError(file));
    if (root === "dependency") return member(this.#dependencyResults(files()), names[0], 0);
    if (root === "feature") return member(this.#features(files()), names[0], 0);
    if (root === "values") return this.#values();
    return root === "include" && file === this.file ? this.#exposed(names) : undefined;
  }

  /** An include's locals can be read without the rest of it, which may depend on the including file. */
  #exposed(names: readonly (string | undefined)[]): ResolvedReference | undefined {
    const exposed = this.includes.filter(({ isExposed }) => isExposed);
    const toValue = ({ file }: Include): Value => this.#valueOf(this.#configOf(file), file, [file]);
    const bare = exposed.find(({ label }) => label === "" && this.includes.length === 1);
    const named = bare ?? exposed.find(({ label }) => label === names[0]);
    const taken = bare ? 0 : 1;
    if (named === undefined)
      return { value: objectValue(new Map(exposed.map((each) => [each.label, toValue(each)]))), stepsTaken: 0 };
    if (names[taken] === "locals") return member(this.#locals(named.file), names[taken + 1], taken + 1);
    return { value: toValue(named), stepsTaken: taken };
  }

  #valueOf(config: Config, file: ConfigFile, files: readonly ConfigFile[]): Value {
    return configValue(config, {
      locals: file.locals.size === 0 ? dynamicNull : all(this.#locals(file)),
      dependency: all(this.#dependencyValues(files)),
      feature: all(this.#features(files)),
    });
  }

  #locals(file: ConfigFile): Members {
    const evaluated = [...file.locals.values()].map(({ name, nameRange, expression }) => {
      const compute = (): Value => evaluate(expression, this.scopeOf(file), this.evaluation.diags);
      return [name, () => this.#once(`local.${name} of ${file.path}`, nameRange, compute)] as const;
    });
    return new Map(evaluated);
  }

  #values(): ResolvedReference | undefined {
    const file = path.join(this.directory, valuesFileName);
    const value = this.#once(file, undefined, () => this.#loadValues(file));
    return value.kind === "null" ? undefined : { value, stepsTaken: 0 };
  }

  /** A file of values can call functions, but has nothing to refer to. Null if there is no such file. */
  #loadValues(file: string): Value {
    return this.evaluation.loadValues(file, { ...this.scopeOf(this.file), resolve: () => undefined }) ?? dynamicNull;
  }

  /** The blocks of one type in `files`, merged by label. */
  #labelled(
    type: BlockType,
    files: readonly ConfigFile[],
    toValue: (section: Section, label: string) => Value,
  ): Members {
    const found = files.flatMap((file) => blocksOf(file, type).map((block) => ({ file, block })));
    const compute = (label: string): Value => {
      const same = found.filter(({ block }) => block.label === label);
      const key = `${type}.${label} of ${same.map(({ file }) => file.path).join(" and ")}`;
      return this.#once(key, same[0]?.block.range, () => {
        const merged = this.#mergedSection(type, label, files);
        return merged ? toValue(merged, label) : dynamicUnknown;
      });
    };
    return new Map(found.map(({ block: { label } }) => [label, () => compute(label)]));
  }

  /** Evaluate the blocks of `files` that have this type and label, or only their arguments `names`, and merge them. */
  #mergedSection(
    type: BlockType,
    label: string,
    files: readonly ConfigFile[],
    names?: readonly string[],
  ): Section | undefined {
    let merged: Section | undefined;
    for (const file of files.toReversed()) {
      const block = blocksOf(file, type).find((each) => each.label === label);
      if (block === undefined) continue;
      const section = evaluateSection(block, this.scopeOf(file), this.evaluation.diags, names);
      const isDeep = this.includes.some((each) => each.file === file && each.strategy === "deep");
      merged = merged ? mergeSections(type, section, merged, isDeep) : section;
    }
    return merged;
  }

  #features(files: readonly ConfigFile[]): Members {
    const { env, diags } = this.evaluation;
    return this.#labelled("feature", files, ({ values, range }, name) => {
      const usual = values.get("default") ?? dynamicUnknown;
      const given = env.TG_FEATURE?.split(",").findLast((pair) => pair.trim().startsWith(`${name}=`));
      const value = given === undefined ? usual : convert(stringValue(given.trim().slice(name.length + 1)), usual.type);
      if (!isConversionError(value))
        return objectValue(
          new Map([
            ["name", stringValue(name)],
            ["value", value],
          ]),
        );
      diags.add(unitError("Unsuitable value", `TG_FEATURE gives "${name}" another type than its default.`, range));
      return dynamicUnknown;
    });
  }

  #dependencyValues(files: readonly ConfigFile[]): Members {
    return this.#labelled("dependency", files, (section, label) => {
      const members = new Map(membersOf(sectionValue("dependency", section, label)));
      return objectValue(members.set("outputs", this.#outputs(section) ?? dynamicNull));
    });
  }

  /**
   * The members of `dependency`. The block's own arguments are not among them: only `read_terragrunt_config` and an
   * exposed `include` show those.
   */
  #dependencyResults(files: readonly ConfigFile[]): Members {
    const result = (block: Value): Value => {
      const members = membersOf(block);
      const [outputs, enabled] = [members?.get("outputs"), members?.get("enabled")];
      if (outputs === undefined) return block;
      const isDisabled = enabled?.kind === "known" && enabled.raw === false;
      return objectValue({ ...(!isDisabled && { inputs: dynamicNull }), ...(outputs.kind !== "null" && { outputs }) });
    };
    return new Map([...this.#dependencyValues(files)].map(([label, block]) => [label, () => result(block())]));
  }

  /** The outputs of a `dependency` block. Undefined if it reads no outputs and has no mocks. */
  #outputs(section: Section): Value | undefined {
    const { diags, command, outputsOf } = this.evaluation;
    const { range } = section;
    const given = textIn(section, "config_path");
    const isEnabled = flagIn(section, "enabled") !== false;
    if (!isSettled(section, "config_path", "enabled", "skip_outputs")) reportNotKnown("A dependency", range, diags);
    else if (!given && isEnabled)
      diags.add(unitError("Missing required argument", 'A "dependency" block needs "config_path".', range));
    const mocks = mocksOf(section, command);
    const onlyMocks = (given: Mocks | undefined) => given && outputsOf({ file: undefined, range }, given);
    const constants = section.values.get("mock_outputs");
    // A disabled block has its mocks in every command.
    if (!isEnabled) return onlyMocks(constants && { fill: () => constants });
    if (!given) return dynamicUnknown;
    const dependency = { file: this.configFileAt(given), range };
    this.dependencies.push(dependency);
    return flagIn(section, "skip_outputs") ? onlyMocks(mocks) : outputsOf(dependency, mocks);
  }

  #once(name: string, range: SourceRange | undefined, compute: () => Value): Value {
    const known = this.#results.get(name);
    if (known === "running") {
      this.evaluation.diags.add(unitError("Cycle", `The value of ${name} depends on itself.`, range));
      return dynamicUnknown;
    }
    if (known !== undefined) return known;
    this.#results.set(name, "running");
    const value = compute();
    this.#results.set(name, value);
    return value;
  }
}

/** Terragrunt refuses `dependency.NAME.inputs`, even inside `try`. */
function dependencyInputsError(file: ConfigFile): Diagnostic {
  const detail = `${file.path} reads the inputs of a dependency, which Terragrunt 1.0 has removed. Use its outputs.`;
  return unitError("Unsupported attribute", detail);
}

function blocksOf(file: ConfigFile, type: BlockType): readonly BlockSyntax[] {
  return file.top.blocks.filter((block) => block.type === type);
}

function member(members: Members, name: string | undefined, stepsBefore: number): ResolvedReference {
  if (name === undefined) return { value: all(members), stepsTaken: stepsBefore };
  const value = members.get(name)?.();
  return value ? { value, stepsTaken: stepsBefore + 1 } : { value: emptyObjectValue, stepsTaken: stepsBefore };
}

function all(members: Members): Value {
  return objectValue(new Map([...members].map(([name, compute]) => [name, compute()])));
}

function mocksOf(section: Section, command: string): Mocks | undefined {
  const mocks = section.values.get("mock_outputs");
  const commands = textsIn(section, "mock_outputs_allowed_terraform_commands");
  const isAllowed = commands.length === 0 || commands.includes(command) || command === "render";
  if (mocks === undefined || !isAllowed) return undefined;
  const strategy =
    textIn(section, "mock_outputs_merge_strategy_with_state") ??
    (flagIn(section, "mock_outputs_merge_with_state") ? "shallow" : "no_merge");
  return {
    reachApply: commands.length === 0 || commands.includes("apply"),
    fill(stored) {
      if (membersOf(stored)?.size === 0) return mocks;
      if (strategy === "no_merge") return stored;
      return strategy === "shallow" ? mergeShallow(mocks, stored) : mergeDeep(mocks, stored, false);
    },
  };
}

import { realpathSync } from "node:fs";
import path from "node:path";
import { type AnalyzedModule, KeptFiles, type SourceFile } from "@landform/analysis";
import { type ConfigFiles, nodeConfigFiles } from "@landform/config";
import {
  type Diagnostic,
  DiagnosticList,
  fileProblem,
  hasErrors,
  type SourceLookup,
  type SourceRange,
  withoutRepeats,
} from "@landform/diagnostics";
import { type Dialect, dialects, hasFeature } from "@landform/dialect";
import { sourceLookup, touches } from "@landform/hcl";
import { fixModule, type LintSettings, lintModule, mayShowSecret, readLintSettings } from "@landform/lint";
import { analyzeDirectory, type ChooseDialectOptions } from "@landform/project";
import { encodeLike, replaceFile } from "@landform/system";
import type { CommandContext } from "../command.js";
import { findModules, linkedFiles, type ModuleSearch, repositoryOf } from "./find-modules.js";

export interface LintRequest extends ModuleSearch {
  readonly fix: boolean;
}

export interface LintResult {
  readonly findings: readonly Diagnostic[];
  /** What is wrong with the paths, the settings, or the files of a module. */
  readonly problems: readonly Diagnostic[];
  /** The files that were changed. Undefined without `fix`. */
  readonly fixed: readonly string[] | undefined;
  readonly sources: SourceLookup;
}

/** Check the modules once, as they are on the disk now. One module's errors do not stop the others. */
export async function lintPass(
  context: CommandContext,
  request: LintRequest,
  files = nodeConfigFiles,
): Promise<LintResult> {
  const pass = new Pass(context, files);
  const directories = findModules(request, pass.problems);
  // All fixes come first, because a module's findings may depend on the files of others.
  for (const directory of request.fix ? directories : []) await pass.fix(directory);
  const findings: Diagnostic[] = [];
  for (const directory of directories) findings.push(...(await pass.check(directory)));
  const lookup = sourceLookup(pass.sources);
  const hasSecret: SourceLookup["hasSecret"] = (name, first, last) => {
    const found = pass.variableFiles.get(name);
    return found
      ? mayShowSecret(found.module, found.file, first, last)
      : lookup.hasSecret?.(name, first, last) === true;
  };
  return {
    findings: withoutRepeats(findings),
    problems: withoutRepeats(pass.problems.items),
    fixed: request.fix ? pass.fixed : undefined,
    sources: { ...lookup, hasSecret },
  };
}

interface OpenModule {
  readonly module: AnalyzedModule;
  readonly settings: LintSettings;
  readonly problems: readonly Diagnostic[];
}

/** What the modules of one pass share, so that each file is read and parsed once. */
class Pass {
  readonly problems = new DiagnosticList();
  readonly sources = new Map<string, Uint8Array>();
  readonly variableFiles = new Map<string, { readonly module: AnalyzedModule; readonly file: SourceFile }>();
  readonly fixed: string[] = [];
  readonly #context: CommandContext;
  readonly #files: KeptFiles;
  readonly #searches: ChooseDialectOptions["searches"] = new Map();
  readonly #links = new Map<string, ReadonlySet<string>>();

  constructor(context: CommandContext, files: ConfigFiles) {
    this.#files = new KeptFiles(files);
    this.#context = context;
  }

  async check(directory: string): Promise<readonly Diagnostic[]> {
    const opened = await this.#open(directory);
    if (opened === undefined) return [];
    const { module, settings, problems } = opened;
    this.problems.addAll(problems);
    for (const [name, source] of module.sources) this.sources.set(name, source);
    for (const file of module.variableFiles) {
      this.sources.set(file.path, file.source);
      this.variableFiles.set(file.path, { module, file });
    }
    return module.files.some(({ syntaxProblems }) => hasErrors(syntaxProblems)) ? [] : lintModule(module, settings);
  }

  async fix(directory: string): Promise<void> {
    const opened = await this.#open(directory);
    if (opened === undefined || opened.problems.length > 0) return;
    const { module, settings } = opened;
    const files = this.#files;
    const analyze = async (given: ConfigFiles) =>
      given === files ? module : this.#analyze(directory, module.surroundings.dialect, given);
    const isShared = (file: string): boolean => this.#isShared(file, directory);
    for (const [file, text] of await fixModule({ files, settings, analyze, isShared })) {
      try {
        await replaceFile(file, encodeLike((await files.read(file)) ?? text, text));
        this.fixed.push(file);
      } catch (error) {
        this.problems.add({ severity: "error", summary: `Failed to write ${file}`, detail: fileProblem(error, file) });
      }
      files.forget(file);
    }
  }

  #isShared(file: string, directory: string): boolean {
    const top = repositoryOf(directory) ?? ".";
    const links = this.#links.get(top) ?? linkedFiles(top);
    this.#links.set(top, links);
    return links.has(realpathSync(file));
  }

  async #open(directory: string): Promise<OpenModule | undefined> {
    const { value: settings, diagnostics, sources } = await readLintSettings(directory, this.#files);
    this.problems.addAll(diagnostics);
    for (const [name, source] of sources) this.sources.set(name, source);
    if (hasErrors(diagnostics)) return undefined;
    const module = await this.#analyze(directory, await this.#dialectOf(directory), this.#files);
    return { module, settings, problems: ownProblems(module) };
  }

  #analyze(directory: string, dialect: Dialect, files: ConfigFiles): Promise<AnalyzedModule> {
    return analyzeDirectory(directory, { dialect, files, env: this.#context.env });
  }

  /** A pin of a release that landform cannot act as is no obstacle here, and `.tofu` files are read unless asked not to. */
  async #dialectOf(directory: string): Promise<Dialect> {
    const { asked, choose } = this.#context.dialectChooser;
    const { dialect } =
      directory === "."
        ? this.#context
        : await choose({ directory: path.resolve(directory), searches: this.#searches });
    const hasTofuFiles = (await this.#files.list(directory))?.some((name) => /\.tofu(?:\.json)?$/.test(name));
    return hasTofuFiles && dialect.name !== "tofu" && asked === undefined ? dialects.tofu : dialect;
  }
}

/**
 * What is wrong with a module's own files. It does not matter here which release the module requires, or that the source of a
 * call needs a variable.
 */
function ownProblems({ diagnostics, directory, files, root, surroundings }: AnalyzedModule): readonly Diagnostic[] {
  const calls = hasFeature(surroundings.dialect, "moduleSourceVariables") ? [...root.module.moduleCalls.values()] : [];
  const unknownSources = calls.flatMap(({ source, sourceRange }) => (source === "" ? [sourceRange] : []));
  const isOwn = ({ filename, start }: SourceRange): boolean =>
    path.posix.dirname(filename) === directory &&
    !unknownSources.some((range) => range.filename === filename && touches(range, start.byte));
  const errors = diagnostics.filter(
    ({ severity, subject, extra }) =>
      severity === "error" &&
      extra?.kind !== "requiredVersion" &&
      extra?.kind !== "missingInput" &&
      (subject === undefined || isOwn(subject)),
  );
  // OpenTofu's loader hides the syntax errors of a module that requires another release.
  return [...files.flatMap(({ syntaxProblems }) => syntaxProblems), ...errors];
}

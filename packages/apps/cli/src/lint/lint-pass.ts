import path from "node:path";
import { type AnalyzedModule, type Environment, isConfigurationFile, needsConstant } from "@landform/analysis";
import { type ConfigFiles, nodeConfigFiles } from "@landform/config";
import {
  addToGroup,
  type Diagnostic,
  DiagnosticList,
  fileProblem,
  hasErrors,
  type SourceLookup,
  type SourceRange,
  withoutRepeats,
} from "@landform/diagnostics";
import { dialects, hasFeature, withFeatures } from "@landform/dialect";
import { sourceLookup, touches } from "@landform/hcl";
import {
  acceptFindings,
  fixModule,
  hasSecretFormat,
  isSecretName,
  lintModule,
  loadContext,
  mayShowSecret,
  missingValue,
  readLintSettings,
  valueFiles,
} from "@landform/lint";
import { analyzeDirectory, type ChooseDialectOptions } from "@landform/project";
import { encodeLike, replaceFile } from "@landform/system";
import type { CommandContext } from "../command.js";
import { findModules, type ModuleSearch } from "./find-modules.js";
import { keptFiles } from "./kept-files.js";
import { Repositories } from "./repositories.js";
import { type AcceptedModule, type WrittenBaseline, writeBaselines } from "./write-baselines.js";

export interface LintRequest extends ModuleSearch {
  readonly fix: boolean;
  readonly updatesBaseline: boolean;
  readonly ignoresBaseline: boolean;
  /** Called for each variable file, unit or roots file that gives a module values. */
  readonly onValueFile?: (file: string) => void;
}

export interface LintResult {
  readonly findings: readonly Diagnostic[];
  /** What is wrong with the paths, the settings, or the files of a module. */
  readonly problems: readonly Diagnostic[];
  /** The files that were changed. Undefined without `fix`. */
  readonly fixed: readonly string[] | undefined;
  readonly baselines: readonly WrittenBaseline[];
  readonly sources: SourceLookup;
}

/** Check the modules once, as they are on the disk now. One module's errors do not stop the others. */
export async function lintPass(
  context: CommandContext,
  request: LintRequest,
  files = nodeConfigFiles,
): Promise<LintResult> {
  const problems = new DiagnosticList();
  const { modules: directories, terragruntFiles } = findModules(request, problems);
  const pass: Pass = {
    context,
    request,
    problems,
    files: keptFiles(files),
    sources: new Map(),
    searches: new Map(),
    repositories: new Repositories(),
    pastCallLimit: new Set(),
  };
  // All fixes come first, because a module's findings may depend on the files of others.
  const fixed = request.fix
    ? await fixModules(directories, { ...pass, files: keptFiles(files), repositories: new Repositories() }, files)
    : undefined;
  const findings: Diagnostic[] = [];
  const accepted: AcceptedModule[] = [];
  /** For each file that gives values, whether lines of it may be secret to each of the modules that read it. */
  const secretTests = new Map<string, ((first: number, last: number) => boolean)[]>();
  const { unitsByModule, unitErrors } = await checkUnits(terragruntFiles, pass);
  for (const directory of new Set([...directories, ...unitsByModule.keys()])) {
    // A module that was not asked for is read only to check the inputs of its units.
    const onlyUnits = directories.includes(directory) ? undefined : unitsByModule.get(directory);
    const opened = await open(directory, pass, request.updatesBaseline ? undefined : onlyUnits);
    if (opened === undefined) continue;
    const { module, settings, lintContext, baselineFile } = opened;
    const errors = ownProblems(module);
    if (onlyUnits === undefined) problems.addAll(errors);
    for (const [name, source] of module.sources) pass.sources.set(name, source);
    for (const [name, file] of valueFiles(module, lintContext)) {
      pass.sources.set(name, file.source);
      addToGroup(secretTests, name, (first, last) => mayShowSecret(module, lintContext, file, first, last));
      request.onValueFile?.(name);
    }
    if (module.files.some(({ syntaxProblems }) => hasErrors(syntaxProblems))) continue;
    if (request.updatesBaseline) {
      accepted.push({ directory, baselineFile, accepted: acceptFindings(module, settings, lintContext) });
      continue;
    }
    const isOfUnit = ({ code, subject }: Diagnostic): boolean =>
      code === missingValue.id || path.posix.dirname(subject?.filename ?? "") !== directory;
    const found = lintModule(module, settings, lintContext).filter((each) => !onlyUnits || isOfUnit(each));
    // `-fix` leaves a module with errors alone, so its findings must not promise a fix.
    findings.push(...(errors.length === 0 ? found : found.map(({ fix, ...finding }) => finding)));
  }
  const baselines = await writeBaselines(accepted, problems);
  const lookup = sourceLookup(pass.sources);
  const hasSecret: SourceLookup["hasSecret"] = (name, first, last) => {
    const isDeclaredSecret = lookup.hasSecret?.(name, first, last) === true;
    const hasUnitError = unitErrors.some(
      ({ filename, start }) => filename === name && first <= start.line && start.line <= last,
    );
    // An input with an error has no value, which the modules' tests would take for a possible secret.
    if (hasUnitError) return isDeclaredSecret || looksSecret(pass.sources.get(name), first, last);
    return secretTests.get(name)?.some((test) => test(first, last)) ?? isDeclaredSecret;
  };
  const sources = { ...lookup, hasSecret };
  return { findings: withoutRepeats(findings), problems: withoutRepeats(problems.items), fixed, baselines, sources };
}

/** Whether these lines of a file assign something to a name such as `password`, or have a token of a known format. */
function looksSecret(source: Uint8Array | undefined, first: number, last: number): boolean {
  const text = new TextDecoder()
    .decode(source)
    .split("\n")
    .slice(first - 1, last)
    .join("\n");
  const assigned = [...text.matchAll(/([\w-]+)"?\s*[=:]/g)].map(([, name = ""]) => name);
  return hasSecretFormat(text) || assigned.some((name) => isSecretName(name) || /secret|passw/i.test(name));
}

/** What the modules of one pass share. */
interface Pass {
  readonly context: CommandContext;
  readonly request: LintRequest;
  readonly problems: DiagnosticList;
  readonly sources: Map<string, Uint8Array>;
  readonly searches: NonNullable<ChooseDialectOptions["searches"]>;
  readonly repositories: Repositories;
  /** The real paths of the large modules that a module with too many calls leads to. Its error stands for them. */
  readonly pastCallLimit: Set<string>;
  files: ConfigFiles;
}

/**
 * Report the errors of Terragrunt's files. Returns where those are, and the units by the local modules that they run.
 */
async function checkUnits(terragruntFiles: readonly string[], pass: Pass) {
  const unitsByModule = new Map<string, Environment[]>();
  const unitErrors: SourceRange[] = [];
  for (const file of terragruntFiles) {
    pass.request.onValueFile?.(file);
    const { problems, units } = await pass.repositories.ofTerragruntFile(file);
    // A file that is not committed, such as one with secrets, may be missing here.
    const errors = problems.filter(({ functionCall }) => functionCall === undefined);
    pass.problems.addAll(errors);
    unitErrors.push(...errors.flatMap(({ subject }) => subject ?? []));
    for (const name of errors.flatMap(({ subject }) => subject?.filename ?? [])) {
      const source = await pass.files.read(name);
      if (source !== undefined) pass.sources.set(name, source);
    }
    for (const unit of units)
      if ((await pass.files.list(unit.moduleDirectory))?.some(isConfigurationFile))
        addToGroup(unitsByModule, unit.moduleDirectory, unit);
  }
  return { unitsByModule, unitErrors };
}

/** Returns the files that were changed. */
async function fixModules(directories: readonly string[], pass: Pass, disk: ConfigFiles): Promise<readonly string[]> {
  const fixed: string[] = [];
  for (const directory of directories) {
    const opened = await open(directory, pass);
    if (opened === undefined || ownProblems(opened.module).length > 0) continue;
    for (const [file, text] of await fixModule({ ...opened, ...opened.lintContext, files: pass.files })) {
      try {
        await replaceFile(file, encodeLike((await disk.read(file)) ?? text, text));
        fixed.push(file);
      } catch (error) {
        pass.problems.add({ severity: "error", summary: `Failed to write ${file}`, detail: fileProblem(error, file) });
      }
      pass.files = keptFiles(disk);
    }
  }
  return fixed;
}

/** A pin of a release that landform cannot act as is no obstacle here, and `.tofu` files are read unless asked not to. */
async function open(directory: string, pass: Pass, onlyUnits?: readonly Environment[]) {
  const { context, request, problems, files, sources, searches, repositories, pastCallLimit } = pass;
  if (pastCallLimit.size > 0 && pastCallLimit.has((await files.realPath?.(directory)) ?? directory)) return undefined;
  const { value, diagnostics, sources: own, baselineFile } = await readLintSettings(directory, files);
  problems.addAll(diagnostics);
  for (const [name, source] of own) sources.set(name, source);
  if (hasErrors(diagnostics)) return undefined;
  const { asked, choose } = context.dialectChooser;
  const chosen = directory === "." ? context : await choose({ directory: path.resolve(directory), searches });
  const hasTofuFiles = (await files.list(directory))?.some((name) => /\.tofu(?:\.json)?$/.test(name));
  const dialect =
    hasTofuFiles && chosen.dialect.name !== "tofu" && asked === undefined
      ? withFeatures(dialects.tofu, chosen.dialect.features)
      : chosen.dialect;
  const analyze = (given: ConfigFiles, environment?: Pick<Environment, "extraFiles">) =>
    analyzeDirectory(directory, { dialect, files: given, env: context.env, environment });
  const around = await repositories.around(directory);
  const loaded = await loadContext(onlyUnits ?? around.environments, {
    ...around,
    files,
    analyze: (extra) => analyze(files, extra),
  });
  const lintContext = { ...around, ...loaded };
  const settings = request.ignoresBaseline || request.updatesBaseline ? { ...value, accepted: undefined } : value;
  const module = await analyze(files);
  for (const problem of module.diagnostics) {
    if (problem.extra?.kind !== "tooManyCalls") continue;
    problems.add(problem);
    for (const [name, source] of module.sources) sources.set(name, source);
    for (const each of problem.extra.largeModules) pastCallLimit.add(each);
    return undefined;
  }
  return { settings, baselineFile, analyze, lintContext, module };
}

/**
 * What is wrong with a module's own files. It does not matter here which release the module requires, that the source of a
 * call needs a variable, or that a called module is not there yet.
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
      extra?.kind !== "missingModule" &&
      (subject === undefined || isOwn(subject)),
  );
  // OpenTofu's loader hides the syntax errors of a module that requires another release.
  return [
    ...files.flatMap(({ syntaxProblems }) => syntaxProblems),
    ...errors.filter((error) => !needsConstant(error, root)),
  ];
}

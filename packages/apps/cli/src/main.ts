import path from "node:path";
import process from "node:process";
import { codeOf, fileProblem } from "@landform/diagnostics";
import { workingDirectory } from "@landform/diagnostics/node";
import { hasFeature, isOwnName } from "@landform/dialect";
import type { EmbeddedProvider } from "@landform/installer";
import { homeDirectory, landformVersion, mergeEnvironments, type ProcessEnvironment } from "@landform/system";
import { environmentArguments } from "./arguments/environment-arguments.js";
import { type GlobalOptions, parseGlobalOptions } from "./arguments/global-options.js";
import { withHelpAsOption } from "./arguments/help-command.js";
import { formatArguments } from "./arguments/loggable-arguments.js";
import { intendedPlanFile } from "./arguments/plan-output.js";
import { takeTofuViewFlags, takeViewFlags, usualView, type ViewFlags } from "./arguments/view-flags.js";
import type { CommandContext, DialectChooser } from "./command.js";
import { commandNamed, commands, isFamily } from "./commands/index.js";
import { completionLine } from "./completion/completion-line.js";
import { dialectForCommand } from "./dialect.js";
import { outputWasLost } from "./direct-writer.js";
import { dispatch } from "./dispatch.js";
import { openLogging } from "./logging.js";
import { readCliConfig } from "./read-cli-config.js";
import { placeOfCommand, placeRootOption, withTypedTarget } from "./root-option.js";
import { outputWritten, processTerminal, type Terminal } from "./terminal.js";
import { mayBeTerragruntSyntax } from "./terragrunt-syntax/detect.js";
import type { Translation } from "./terragrunt-syntax/translate.js";
import { reportCrash } from "./views/crash.js";

/** For programs that bring the command line providers of their own, and for tests. */
export interface MainOptions {
  readonly providers?: readonly EmbeddedProvider[];
  /** This process's standard streams when not given. */
  readonly openTerminal?: typeof processTerminal;
}

/** Run one command line; resolves to the exit code and never rejects. `argv` as Node gives it. */
export async function main(
  argv: readonly string[],
  env: ProcessEnvironment,
  options: MainOptions = {},
): Promise<number> {
  // Node's warnings are about our code and our libraries, so users see them only with --trace-warnings.
  if (!Reflect.get(process, "traceProcessWarnings")) process.removeAllListeners("warning");
  try {
    const executable = path.resolve(argv[1] ?? "landform");
    const line = mayBeTerragruntSyntax(path.basename(executable), argv.slice(2), env)
      ? await (await import("./groups/terragrunt-syntax.js")).translateTerragrunt(argv.slice(2), env)
      : { argv: argv.slice(2), env };
    const code = await run(executable, line, options);
    return outputWasLost() ? 1 : code;
  } catch (error) {
    reportCrash(error);
    return 1;
  } finally {
    await outputWritten();
  }
}

async function run(
  executable: string,
  { argv: typed, env: givenEnv, error: untranslated, nothingToRun, unitCommand }: Translation,
  { providers = [], openTerminal = processTerminal }: MainOptions,
): Promise<number> {
  const program = path.basename(executable);
  const argv = withHelpAsOption(typed, program);
  const typing = completionLine(givenEnv);
  const given = readCommandLine(typing ? withHelpAsOption(typing.words, program) : argv, givenEnv);
  const view = takeViewFlags(given.rest);
  const opened = openTerminal({ color: wantsColor(view, givenEnv) });
  // Nothing but answers may be read by a shell.
  const terminal: Terminal = typing === undefined ? opened : silent(opened);
  const discardsPlan = async (rootDirectory?: string): Promise<boolean> => {
    const planFile = typing === undefined ? intendedPlanFile(argv, givenEnv, rootDirectory) : undefined;
    return planFile === undefined || (await import("./discard-older-plan.js")).discardOlderPlan(planFile, terminal);
  };
  // This comes first, so that no failure leaves an older plan for a pipeline to apply.
  if (!(await discardsPlan())) return 1;
  const originalDirectory = launchDirectory(terminal);
  if (originalDirectory === undefined) return 1;
  if (untranslated !== undefined || given.error !== undefined) {
    terminal.err(`${untranslated ?? given.error}\n`);
    return 1;
  }
  if (nothingToRun !== undefined) {
    terminal.err(`${nothingToRun}\n`);
    return 0;
  }
  if (given.autocomplete !== undefined) return changeCompletion(given.autocomplete, { program, executable }, terminal);
  const start = path.resolve(originalDirectory, given.chdir ?? ".");
  const { directory, env, options, environment, failure } = await placeOfCommand(
    { ...given, rest: view.rest },
    start,
    withModuleCacheFrom(originalDirectory, givenEnv),
  );
  if (environment !== undefined && !(await discardsPlan(directory))) return 1;
  const chooseDialect: DialectChooser["choose"] = async (other) => {
    const { variables, siblings } = environment ?? {};
    const place = { program, env, directory, variables, siblings, ...other };
    const chosen = await dialectForCommand({ ...options, help: options.help || typing !== undefined }, place);
    return { ...chosen, dialect: withTypedTarget(chosen.dialect, options) };
  };
  const choice = await chooseDialect();
  const { dialect } = choice;
  const { rest, error, ...shown } = hasFeature(dialect, "viewOptions")
    ? takeTofuViewFlags(options.rest)
    : { ...usualView, rest: options.rest };
  const { log, pluginLog } = openLogging(env, terminal.err);
  log.info?.(`${dialect.productName} version: ${dialect.version}`);
  log.debug?.(`landform version: ${landformVersion}`);
  log.info?.(`Node.js version: ${process.version}`);
  log.info?.(`CLI args: ${formatArguments([program, ...argv])}`);
  const cliConfig = await readCliConfig(env, dialect, terminal);
  log.debug?.(cliConfig === undefined ? "There is no CLI configuration" : "The CLI configuration has been read");
  log.info?.(`CLI command args: ${formatArguments(options.rest)}`);
  // Only now: the paths of the log and the CLI configuration are relative to where the program was started.
  if (options.chdir !== undefined && !changeDirectory(options.chdir, terminal) && typing === undefined) return 1;
  if (environment !== undefined && !changeDirectory(directory, terminal)) return 1;
  const context: CommandContext = {
    dialect,
    dialectReason: choice.reason,
    dialectChooser: { asked: options.dialect, warning: choice.warning, choose: chooseDialect },
    loadMultiRootChecks: () => import("./groups/all-roots.js"),
    program,
    terminal,
    env,
    forProjects: { providers, pluginLog },
    originalDirectory,
    typedArguments: parseGlobalOptions(argv).rest.slice(1),
    log,
    compactWarnings: view.compactWarnings,
    ...shown,
    showSensitive: false,
    spacedDiagnostics: false,
    ...(cliConfig && { cliConfig }),
    ...(environment && { environment }),
    ...(unitCommand && { unitCommand }),
  };
  if (failure !== undefined && typing === undefined) {
    (await import("./views/report.js")).report(context, failure.diagnostics, failure);
    return 1;
  }
  if (choice.diagnostics.length > 0) {
    const { reportChoice } = await import("./views/report-choice.js");
    return reportChoice(context, choice);
  }
  if (error !== undefined) {
    const { reportError } = await import("./views/report.js");
    return reportError(context, "Invalid argument", error);
  }
  if (typing === undefined) return dispatch(context, { ...options, rest });
  const { completeWords } = await import("./groups/shell.js");
  const asksHelp = options.help && isOwnName(program);
  const answers = await completeWords({ commands, words: options.rest, last: typing.last, start, asksHelp }, context);
  opened.out(answers.map((answer) => `${typing.format(answer)}\n`).join(""));
  return 0;
}

function silent(terminal: Terminal): Terminal {
  const nothing = (): void => {};
  return { ...terminal, out: nothing, err: nothing, interactive: false };
}

async function changeCompletion(
  action: "install" | "uninstall",
  completed: { readonly program: string; readonly executable: string },
  { err }: Terminal,
): Promise<number> {
  const { changeShells } = await import("./groups/shell.js");
  const problems = await changeShells(action, completed, homeDirectory());
  if (problems.length === 0) return 0;
  err(`Error executing CLI: ${problems.join("\n")}\n`);
  return 1;
}

/** With the arguments that the environment adds. Without a command among `argv`, they may name it. */
function readCommandLine(argv: readonly string[], env: ProcessEnvironment): GlobalOptions {
  const options = parseGlobalOptions(argv);
  if (options.error !== undefined) return options;
  const command = options.version ? [] : commandPath(options.rest);
  const added = environmentArguments(command, env);
  if ("error" in added) return { ...options, error: added.error };
  if (command.length === 0) return parseGlobalOptions([...added.words, ...argv]);
  const rest = [...command, ...added.words, ...options.rest.slice(command.length)];
  return placeRootOption({ ...options, rest }, command.length);
}

/** The words at the start of `rest` that name a command: two for a member of a family. */
function commandPath([name, member]: readonly string[]): readonly string[] {
  if (name === undefined) return [];
  const found = commandNamed(name);
  const isMember =
    found !== undefined && isFamily(found) && member !== undefined && Object.hasOwn(found.members, member);
  return isMember ? [name, member] : [name];
}

/** Like the reference tools, colours stay on in pipes: CI systems show them. `NO_COLOR` turns them off for good. */
function wantsColor({ noColor }: ViewFlags, env: ProcessEnvironment): boolean {
  return !noColor && (env.NO_COLOR ?? "") === "";
}

/** A relative cache starts where the program was started, so that all roots and units have the same one. */
function withModuleCacheFrom(directory: string, env: ProcessEnvironment): ProcessEnvironment {
  const cache = env.LANDFORM_MODULE_CACHE_DIR;
  if (!cache || path.isAbsolute(cache)) return env;
  return mergeEnvironments(env, { LANDFORM_MODULE_CACHE_DIR: path.resolve(directory, cache) });
}

/** Undefined, after saying so, if the directory has been removed. */
function launchDirectory(terminal: Terminal): string | undefined {
  try {
    return workingDirectory();
  } catch (error) {
    terminal.err(`Failed to determine current working directory: ${fileProblem(error)}\n`);
    return undefined;
  }
}

function changeDirectory(directory: string, terminal: Terminal): boolean {
  try {
    process.chdir(directory);
    return true;
  } catch (error) {
    const reason = codeOf(error) === "ENOTDIR" ? "not a directory" : "no such file or directory";
    terminal.err(`Error handling -chdir option: chdir ${directory}: ${reason}\n`);
    return false;
  }
}

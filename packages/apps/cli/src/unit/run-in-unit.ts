import { statSync } from "node:fs";
import path from "node:path";
import process from "node:process";
import type { Diagnostic } from "@landform/diagnostics";
import { withTarget } from "@landform/dialect";
import { openUnit, type UnitNeeds, type UsedErrorRule, unitPreparerForWatch } from "@landform/multi-root";
import { isReadOnlyMode, takeFlags } from "@landform/system";
import { operandsLast } from "@landform/terragrunt";
import { commandForUnits } from "../arguments/command-for-units.js";
import { countPreset } from "../arguments/environment-arguments.js";
import { takeSwitch, takeViewFlags } from "../arguments/view-flags.js";
import type { Command, CommandContext } from "../command.js";
import { hasTrait } from "../command-traits.js";
import { discardOlderPlan } from "../discard-older-plan.js";
import { projectOptions } from "../project-options.js";
import { RunReport } from "../run-report.js";
import { report } from "../views/report.js";
import { checkDependents } from "./check-dependents.js";

type UnitOptions = Parameters<typeof openUnit>[2];

/** `runAsUnit`, with the report that `--report-file` asks for. */
export async function runInUnit(
  file: string,
  name: string,
  run: Command["run"],
  context: CommandContext,
  args: readonly string[],
): Promise<number> {
  const { TG_REPORT_FILE: reportFile, TG_REPORT_FORMAT: format = "" } = context.env;
  if (!reportFile) return runAsUnit({ file }, name, run, context, args);
  const target = path.resolve(reportFile);
  const unit = path.basename(path.dirname(file));
  const results = new RunReport(commandForUnits({ command: name, args }).command.split("_"));
  results.note(unit, "started");
  const onErrorRule = (directory: string, rule: UsedErrorRule): void => {
    if (directory === path.dirname(file)) results.noteErrorRule(unit, rule);
  };
  const exitCode = await runAsUnit({ file, onErrorRule }, name, run, context, args);
  if (hasFailed(exitCode, name)) results.fail(unit, `Exit code ${exitCode}`);
  else results.note(unit, "done");
  return report(context, await results.write(target, format)) ? 1 : exitCode;
}

function hasFailed(exitCode: number, command: string): boolean {
  return exitCode !== 0 && !(exitCode === 2 && command === "plan");
}

/** Run a command as Terragrunt would: in the unit's working directory, with its inputs, arguments and hooks. */
async function runAsUnit(
  { file, ...listeners }: { readonly file: string } & Pick<UnitOptions, "onErrorRule">,
  name: string,
  run: Command["run"],
  context: CommandContext,
  args: readonly string[],
): Promise<number> {
  const { terminal, env, program, log, cliConfig, dialectChooser } = context;
  const [command = name, ...member] = name.split("_");
  const { providers = [], pluginLog, onNotice } = await projectOptions(context);
  const planFile = command === "plan" ? takeFlags(args, ["out"]).taken.at(-1)?.value : undefined;
  const needs: UnitNeeds = {
    ...needsOf(command, args, planFile),
    showsState: hidesStoredSecrets(name, args, context),
    ...(command === "adopt" && { argumentsOf: "plan" }),
    onDirectory: async (directory) => !planFile || discardOlderPlan(path.resolve(directory, planFile), terminal),
  };
  const options: UnitOptions = {
    ...listeners,
    ...commandForUnits({ command, args: context.typedArguments ?? [...member, ...args] }, args),
    env,
    dialect: context.dialect,
    askedDialect: dialectChooser.asked,
    program,
    cliConfig,
    project: () => ({ providers, log, ...(pluginLog && { pluginLog }), ...(onNotice && { onNotice }) }),
    // Standard output may be a document.
    print: (_, text) => terminal.err(text),
  };
  // Terragrunt puts its arguments on the command line, where they override those of TF_CLI_ARGS.
  const preset = countPreset([command, ...member], env, args);
  if (command === "drift" || (command === "plan" && takeSwitch(args, "watch").value === true)) {
    const presetVariables = takeFlags(args.slice(0, preset), ["var", "var-file"]).taken.length;
    const rounds: CommandContext["unitRounds"] = (variables) =>
      unitPreparerForWatch(file, { ...options, command: "plan", presetVariables }, variables);
    return run({ ...context, unitDirectory: path.dirname(file), unitRounds: rounds }, args);
  }
  const isDestroying = options.command === "destroy";
  if (isDestroying && !(await checkDependents(file, context, args))) return 1;
  const opening = await openUnit(file, needs, options);
  const { value: unit, sources } = opening;
  const aside = { ...context, printsDocument: true };
  report(aside, opening.diagnostics, { sources });
  if (unit === undefined) return opening.isExcluded ? 0 : 1;

  const { directory, dialect, otherStates, stateReads, secretVariables, environmentPlaces } = unit.options;
  const writesToCopy =
    command === "moves" && takeSwitch(args, "write").value === true && directory !== path.dirname(file);
  if (writesToCopy && report(aside, [writingToCopy])) return 1;
  process.chdir(directory);
  const extra = takeViewFlags(usableArguments(command, args, unit.args));
  const merged = args.toSpliced(preset, 0, ...extra.rest);
  // The extra arguments may end in a saved plan.
  const allArguments = hasTrait(name, "takesPlan") && extra.rest.length > 0 ? operandsLast(merged) : merged;
  let printed = "";
  const own = withTarget(dialect, context.dialect.target);
  const inner: CommandContext = {
    ...context,
    dialect: own,
    dialectReason: unit.dialectReason,
    dialectChooser: {
      ...dialectChooser,
      choose: () => Promise.resolve({ dialect: own, reason: unit.dialectReason, diagnostics: [] }),
    },
    env: unit.options.env ?? env,
    forProjects: {
      ...context.forProjects,
      lockDirectory: unit.options.lockDirectory,
      ...(otherStates && { otherStates }),
      ...(stateReads && { stateReads }),
      ...(secretVariables && { secretVariables }),
      ...(environmentPlaces && { environmentPlaces }),
    },
    originalDirectory: directory,
    unitDirectory: path.dirname(file),
    compactWarnings: context.compactWarnings || extra.compactWarnings,
    secrets: unit.secrets,
    terminal: {
      ...terminal,
      err(text) {
        printed += text;
        terminal.err(text);
      },
    },
  };
  const attempt = async () => {
    printed = "";
    const exitCode = await run(inner, allArguments);
    return { exitCode, failure: hasFailed(exitCode, command) ? printed : undefined };
  };
  const { value, diagnostics } = await unit.run(attempt, interruptSignal());
  report(aside, diagnostics, { sources });
  return value;
}

/** Whether the command must know which stored values come from the secrets of dependencies. */
function hidesStoredSecrets(name: string, args: readonly string[], { env }: CommandContext): boolean {
  if (isReadOnlyMode(env)) return hasTrait(name, "printsState");
  return hasTrait(name, "formatsState") && takeSwitch(args, "json").value !== true;
}

/** Notes an interrupt, which no error rule may retry or ignore. It still ends a command that does not handle it. */
function interruptSignal(): AbortSignal {
  const controller = new AbortController();
  for (const signal of ["SIGINT", "SIGTERM"] as const)
    process.prependOnceListener(signal, () => {
      controller.abort();
      if (process.listenerCount(signal) === 0) process.kill(process.pid, signal);
    });
  return controller.signal;
}

const writingToCopy: Diagnostic = {
  severity: "error",
  summary: "Cannot write to a copy of the module",
  detail:
    "This unit runs in a copy of its source. Leave out -write, and put the blocks into the module itself, or into a new .tf file beside terragrunt.hcl.",
};

function needsOf(
  command: string,
  args: readonly string[],
  planFile: string | undefined,
): Pick<UnitNeeds, "inputs" | "destroys"> {
  // A saved plan can be applied without the unit's configuration being asked again.
  const canBeApplied = (all: readonly string[]): boolean =>
    command === "apply" || takeFlags(all, ["out"]).taken.length > 0;
  const destroys: UnitNeeds["destroys"] = (extra) => {
    const all = [...extra, ...args];
    return command === "destroy" || (takeSwitch(all, "destroy").value === true && canBeApplied(all));
  };
  if (destroys([]) || hasTrait(command, "mockedInputs") || (command === "plan" && !planFile))
    return { inputs: "mocked", destroys };
  return { inputs: hasTrait(command, "realInputs") ? "real" : "none", destroys };
}

function appliesSavedPlan(args: readonly string[]): boolean {
  const last = args.at(-1) ?? "-";
  const isValue = /^--?(?:var-file|state|state-out|backup|policy|policies)$/.test(args.at(-2) ?? "");
  return !last.startsWith("-") && !isValue && statSync(last, { throwIfNoEntry: false })?.isFile() === true;
}

/** Of a unit's `extra` arguments, a saved plan takes no variables, and `adopt` takes nothing else. */
function usableArguments(command: string, args: readonly string[], extra: readonly string[]): readonly string[] {
  const { taken, rest } = takeFlags(extra, ["var", "var-file"]);
  if (command === "adopt") return taken.map(({ name, value }) => `-${name}=${value}`);
  return command === "apply" && appliesSavedPlan(args) ? rest : extra;
}

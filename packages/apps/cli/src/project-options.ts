import process from "node:process";
import { currentWorkspace, type ProjectOptions } from "@landform/project";
import { isBelowRootsFile } from "@landform/system";
import type { CommandContext } from "./command.js";
import type { Terminal } from "./terminal.js";
import { showNotice } from "./views/report.js";

/** How a command opens the project in the working directory. */
export async function projectOptions(context: CommandContext): Promise<ProjectOptions> {
  const { dialect, env, terminal, cliConfig, variables, log, forProjects, rootDirectory = "." } = context;
  const { pluginLog } = forProjects;
  return {
    ...forProjects,
    dialect,
    directory: rootDirectory,
    env,
    workspace: await currentWorkspace(env, rootDirectory),
    log,
    async findStage(run) {
      const { environment } = context;
      const mayBeStage = environment ? environment.root.settings.isStage : isBelowRootsFile(run.directory);
      return mayBeStage ? (await context.loadMultiRootChecks()).findStage(run) : undefined;
    },
    showSensitive: context.showSensitive,
    onNotice: showNotice({ ...context, printsDocument: true }),
    ...(pluginLog && { pluginLog: { ...pluginLog, crashed: (report: string) => printOnExit(report, terminal) } }),
    ...(cliConfig && { cliConfig }),
    ...(variables && { variables }),
  };
}

let hasCrashReport = false;

/** The report follows the errors of the calls that failed. A provider that is started again gets no second one. */
function printOnExit(report: string, { err }: Terminal): void {
  if (!hasCrashReport) process.once("exit", () => err(`\n${report}\n`));
  hasCrashReport = true;
}

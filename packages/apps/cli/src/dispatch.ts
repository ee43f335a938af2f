import type { Diagnostic } from "@landform/diagnostics";
import { commandOf, hasFeature, isLaterThanKnown, isOwnName, laterThanKnownText, ownNameOf } from "@landform/dialect";
import { currentWorkspace, isWorkspaceName } from "@landform/project";
import { isReadOnlyMode } from "@landform/system";
import type { GlobalOptions } from "./arguments/global-options.js";
import { similarCommand } from "./arguments/similar-command.js";
import type { CommandContext } from "./command.js";
import { hasTrait } from "./command-traits.js";
import { renderCommandList, renderCommandsByTask, renderFamily, renderFirstPage } from "./commands/command-list.js";
import { type CommandEntry, type CommandFamily, commandNamed, commands, isFamily } from "./commands/index.js";
import { plainCommandContext } from "./plain-environment.js";
import { refusedOption } from "./refused-options.js";
import { allRootsCommand, withSharedOptions } from "./shared-options.js";
import { stacksFolderError } from "./stacks-folder.js";
import { unitFileFor } from "./unit/unit-file.js";
import { renderUsage } from "./views/usage.js";
import { withJsonLog } from "./with-json-log.js";
import { onlyReadsState, writingCommandRefusal } from "./writing-commands.js";

/** Run the command that `options` name, or list the commands. Returns the exit code. */
export async function dispatch(context: CommandContext, options: GlobalOptions): Promise<number> {
  const { terminal, program } = context;
  const [name, ...rest] = options.version ? ["version", ...options.rest] : options.rest;
  if (name === undefined) {
    const hasOwnName = ownNameOf(context.dialect) === "landform";
    terminal.out(hasOwnName ? renderFirstPage(program) : renderCommandList(program));
    return options.help ? 0 : 127;
  }
  if (name === "all" && options.help && isOwnName(program)) {
    terminal.out(renderCommandsByTask(program));
    return 0;
  }
  const found = commandNamed(name);
  if (found === undefined) {
    terminal.err(unknownCommand(name, context));
    return 1;
  }
  if (options.hasStrayFlags) {
    const help = isFamily(found)
      ? renderFamily(name, found, program)
      : renderUsage((await found.load()).usage, program);
    terminal.err(`${strayFlags}\n${help}`);
    return 1;
  }
  if (!isFamily(found)) return runCommand(found, name, rest, options.help, context);
  if (found.isOld === true) await warnOfOldName(context);
  const [given, ...memberArgs] = rest;
  const member = memberName(found, given, context);
  const entry = member !== undefined && Object.hasOwn(found.members, member) ? found.members[member] : undefined;
  if (entry !== undefined) return runCommand(entry, `${name}_${member}`, memberArgs, options.help, context);
  const asksHelp = options.help || (member !== undefined && /^--?(help|h)$/.test(member));
  if (found.load !== undefined && (!asksHelp || found.hasOwnHelp || /^--?all$/.test(member ?? "")))
    return runCommand({ load: found.load }, name, rest, options.help, context);
  if (member !== undefined && !asksHelp) terminal.err(memberSuggestion(name, member, found));
  terminal.out(renderFamily(name, found, program));
  return asksHelp ? 0 : 1;
}

function memberName(
  { aliases = {} }: CommandFamily,
  given: string | undefined,
  { dialect }: CommandContext,
): string | undefined {
  const isAlias = hasFeature(dialect, "commandAliases") && given !== undefined && Object.hasOwn(aliases, given);
  return isAlias ? aliases[given] : given;
}

async function warnOfOldName(context: CommandContext): Promise<void> {
  const { warnOfEnv } = await import("./views/deprecated-commands.js");
  warnOfEnv(context);
}

async function runCommand(
  entry: Pick<CommandEntry, "load">,
  name: string,
  args: readonly string[],
  help: boolean,
  context: CommandContext,
): Promise<number> {
  const asksHelp = help || args.some((argument) => /^--?(help|h)$/.test(argument));
  const writing = isReadOnlyMode(context.env) && !asksHelp ? writingCommandRefusal(name, args) : undefined;
  if (writing !== undefined) {
    const view = hasTrait(name, "applies") ? await withJsonLog(context, args) : context;
    return (await import("./views/report.js")).reportError(view, writing.summary, writing.detail);
  }
  const all = await allRootsCommand(name, args, (inner, own) => runCommand(entry, name, own, false, inner));
  const command = all ?? withSharedOptions(await entry.load(), name, context.dialect);
  if (asksHelp) {
    context.terminal.out(renderUsage(command.usage, context.program));
    return 0;
  }
  const refusal = refusedOption(args, context);
  if (refusal !== undefined)
    return (await import("./views/report.js")).reportError(context, refusal.summary, refusal.detail);
  const isHere = context.rootDirectory === undefined;
  const problem =
    (await workspaceNameError(name, context)) ??
    (all || !isHere ? undefined : await stacksFolderError(name, args, context));
  if (problem !== undefined)
    return (await import("./views/report.js")).reportError(context, problem.summary, problem.detail);
  if (hasTrait(name, "notesLaterRelease") && isLaterThanKnown(context.dialect))
    context.terminal.err(`${laterThanKnownText(context.dialect)}\n`);
  const own = { ...context, spacedDiagnostics: hasTrait(name, "spaced"), printsDocument: hasTrait(name, "document") };
  const unitFile = isHere ? unitFileFor(name, args, context) : undefined;
  const run = async (given: CommandContext): Promise<number> => {
    const { environment } = given;
    if (environment !== undefined && !hasTrait(name, "opensEnvironment")) {
      const { isEnvironmentRefused, runInEnvironment, showOverridesOfEnvironment } = await import(
        "./groups/all-roots.js"
      );
      await showOverridesOfEnvironment(given, environment, name);
      if (await isEnvironmentRefused(environment, name, given)) return 1;
      if (unitFile === undefined)
        return runInEnvironment(environment, name, (inner) => command.run(inner, args), forStage(name, args, given));
    }
    if (unitFile === undefined) {
      const inner = all || !isHere ? given : await plainCommandContext(name, args, given);
      return inner === undefined ? 1 : command.run(inner, args);
    }
    const { runInUnit } = await import("./groups/unit.js");
    // Which options the command has depends on the unit's dialect.
    const loaded = await entry.load();
    return runInUnit(
      unitFile,
      name,
      (inner, all) => withSharedOptions(loaded, name, inner.dialect).run(inner, all),
      given,
      args,
    );
  };
  if (!asksForTraces(context.env)) return run(own);
  const { withTrace } = await import("./tracing.js");
  return withTrace(own, name.replace("_", " "), run);
}

/** Opening a state can create its workspace, so a command that only reads could bring back a destroyed stage. */
function forStage(name: string, args: readonly string[], context: CommandContext): CommandContext {
  const isStage = context.environment?.root.settings.isStage === true;
  if (!isStage || !onlyReadsState(name, args)) return context;
  return { ...context, forProjects: { ...context.forProjects, readOnlyBackend: true } };
}

async function workspaceNameError(name: string, { env, dialect }: CommandContext): Promise<Diagnostic | undefined> {
  if (hasTrait(name, "standalone")) return undefined;
  const isFromVariable = Boolean(env.TF_WORKSPACE);
  const checksSelection = hasFeature(dialect, "selectedWorkspaceChecked") && !hasTrait(name, "selectsWorkspace");
  if (!isFromVariable && !checksSelection) return undefined;
  const workspace = await currentWorkspace(env);
  if (isWorkspaceName(workspace)) return undefined;
  const advice = isFromVariable
    ? "Use letters, digits, hyphens and underscores."
    : `Select another with "${commandOf(dialect)} workspace select NAME".`;
  return {
    severity: "error",
    summary: isFromVariable ? "Invalid workspace name set using TF_WORKSPACE" : "Invalid workspace name",
    detail: `${JSON.stringify(workspace)} cannot name a workspace. ${advice}`,
  };
}

function asksForTraces({ OTEL_TRACES_EXPORTER = "", OTEL_SDK_DISABLED = "" }: CommandContext["env"]): boolean {
  return OTEL_TRACES_EXPORTER.split(",").some((name) => name.trim() === "otlp") && !/^true$/i.test(OTEL_SDK_DISABLED);
}

const strayFlags =
  "Invalid flags before the subcommand. Only global options such as -chdir go\nthere: move the others after it.\n";

function memberSuggestion(name: string, member: string, { members }: CommandFamily): string {
  const nearest = similarCommand(member, Object.keys(members));
  return nearest === undefined ? "" : `There is no command "${name} ${member}". Did you mean "${name} ${nearest}"?\n\n`;
}

function unknownCommand(name: string, { dialect, program }: CommandContext): string {
  const nearest = similarCommand(name, [...Object.keys(commands), ...(isOwnName(program) ? ["help"] : [])]);
  const suggestion = nearest === undefined ? "" : ` Did you mean "${nearest}"?`;
  return `${ownNameOf(dialect)} has no command named "${name}".${suggestion}\n\nFor the list of commands, run:\n  ${program} -help\n\n`;
}

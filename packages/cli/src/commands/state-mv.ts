import { parseTarget, type Target } from "@landform/addrs";
import { DiagnosticList, quoted } from "@landform/diagnostics";
import { isMoveRefusal, type MovedInState, moveInState } from "@landform/state";
import type { StateSession } from "landform";
import { type FlagValues, flag, parseFlags } from "../arguments/flags.js";
import { remoteVersionOption, stateFlags, stateOptions } from "../arguments/operation-flags.js";
import type { Command, CommandContext } from "../command.js";
import {
  changeState,
  projectOfThisVersion,
  type StateToChange,
  saveChanged,
  withStateToChange,
} from "../operations/change-state.js";
import { report } from "../views/report.js";
import { type Message, sentence, tell } from "../views/tell.js";
import { usageError, wrongArguments } from "../views/usage-error.js";
import { withJsonOption } from "../views/with-json-log.js";

const flags = {
  ...stateFlags,
  "backup-out": flag.optionalString(),
  "dry-run": flag.bool(),
  "ignore-remote-version": flag.bool(),
};

export const stateMv: Command = withJsonOption({
  usage: {
    synopsis: "state mv [options] SOURCE DESTINATION",
    summary: "Move an item in the state",
    description: [
      "Changes the address of a module, resource or instance in the state, for example after its block was renamed. Does not change any infrastructure.",
      "The previous state is saved in a timestamped backup file. To apply a rename for every user of a configuration, write a moved block instead.",
    ],
    options: [
      { flag: "-dry-run", text: "Show what would be moved, without changing the state." },
      remoteVersionOption,
      ...stateOptions.filter(({ flag: name }) => !name.startsWith("-state-out")),
      { flag: "-state-out=path", text: "Move to the state in another file (local state only)." },
      { flag: "-backup-out=path", text: "The backup path for the destination state." },
    ],
  },
  async run(context, argv) {
    const parsed = parseFlags(argv, flags);
    if (parsed.error !== undefined) return usageError(context, stateMv.usage, parsed.error);
    const [from, to, ...extra] = parsed.args;
    if (from === undefined || to === undefined || extra.length > 0) {
      return wrongArguments(context, stateMv.usage, "Exactly two arguments expected.");
    }
    const diags = new DiagnosticList();
    const [source, destination] = [parseTarget(from, diags), parseTarget(to, diags)];
    if (report(context, diags.items) || source === undefined || destination === undefined) return 1;
    if (!(await canBackUp(context, parsed.flags))) return 1;
    const { "state-out": stateOut, "backup-out": backupOut, "dry-run": dryRun, ...common } = parsed.flags;
    const move = { source, destination, dryRun };
    if (stateOut === undefined) return moveWithin(context, common, move);
    const other = { ...common, state: stateOut, backup: backupOut };
    return withStateToChange(context, common, "state-mv", (session) =>
      withStateToChange(context, other, "state-mv", (target) => moveBetween(context, session, target, move), {
        mayBeAbsent: true,
      }),
    );
  },
});

/** No backup of a remote state is written, so asking for one is an error. False after errors, which were shown. */
async function canBackUp(context: CommandContext, values: FlagValues<typeof flags>): Promise<boolean> {
  const given = (["backup", "backup-out"] as const).filter((name) => (values[name] ?? "-") !== "-");
  if (given.length === 0 || values.state !== undefined) return true;
  const module = (await projectOfThisVersion(context))?.root.module;
  if (module === undefined) return false;
  if (module.cloud === undefined && (module.backend?.type ?? "local") === "local") return true;
  const summary = `Invalid command line options: ${given.map((name) => `-${name}`).join(", ")}`;
  const detail =
    "Command line options -backup and -backup-out are legacy options that operate on a local state file only. You must specify a local state file with the -state option or switch to the local backend.";
  return !report(context, [{ severity: "error", summary, detail }]);
}

interface Move {
  readonly source: Target;
  readonly destination: Target;
  readonly dryRun: boolean;
}

function moveWithin(
  context: CommandContext,
  common: StateToChange,
  { source, destination, dryRun }: Move,
): Promise<number> {
  return changeState(context, common, "state-mv", (state) => {
    const result = moveInState({ from: state, to: state }, source, destination);
    if (isMoveRefusal(result)) return { diagnostics: result.diagnostics };
    const messages = describe(result, dryRun);
    return dryRun ? { messages, diagnostics: [] } : { state: result.to, messages, diagnostics: [] };
  });
}

/** The objects are where they go before they are gone from where they were. */
async function moveBetween(
  context: CommandContext,
  from: StateSession,
  to: StateSession,
  { source, destination, dryRun }: Move,
): Promise<number> {
  const states = { from: from.manager.state, to: to.manager.state };
  const result = moveInState(states, source, destination);
  if (isMoveRefusal(result)) return report(context, result.diagnostics) ? 1 : 0;
  if (!dryRun) {
    if (!(await saveChanged(context, to, result.to)) || !(await saveChanged(context, from, result.from))) return 1;
  }
  for (const message of describe(result, dryRun)) tell(context, message);
  return 0;
}

function describe({ moves }: MovedInState, dryRun: boolean): readonly Message[] {
  const verb = dryRun ? "Would move" : "Move";
  const each = moves.map(({ from, to }) => sentence(`${verb} ${quoted(from)} to ${quoted(to)}`));
  const line = `Successfully moved ${moves.length} object(s)`;
  return dryRun ? each : [...each, { text: `${line}.\n`, line }];
}

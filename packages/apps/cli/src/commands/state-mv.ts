import { parseTarget } from "@landform/addrs";
import { DiagnosticList, quoted } from "@landform/diagnostics";
import { hideKeys, type Move, moveObjects, type Project, type StateSession } from "@landform/project";
import type { MovedInState } from "@landform/state";
import { type FlagValues, flag, parseFlags } from "@landform/system";
import { remoteVersionOption, stateFlags, stateOptions } from "../arguments/operation-flags.js";
import type { Command, CommandContext } from "../command.js";
import { openProjectForStateEdit, withStateToChange } from "../operations/change-state.js";
import { type Message, sentence, showMessage } from "../views/message.js";
import { report } from "../views/report.js";
import { usageError, wrongArguments } from "../views/usage-error.js";
import { withJsonOption } from "../with-json-log.js";

const flags = {
  ...stateFlags,
  "backup-out": flag.optionalString(),
  "dry-run": flag.bool(),
  "ignore-remote-version": flag.bool(),
};

export const stateMv: Command = withJsonOption({
  usage: {
    synopsis: "state mv [options] [ROOT:]SOURCE [ROOT:]DESTINATION",
    summary: "Move an item in the state",
    description: [
      "Changes the address of a module, resource or instance in the state, for example after its block was renamed. Does not change any infrastructure.",
      "The previous state is kept, and the command that restores it is printed. To apply a rename for every user of a configuration, write a moved block instead.",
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
    const { "state-out": stateOut, "backup-out": backupOut, ...common } = parsed.flags;
    const dryRun = common["dry-run"];
    const files = { stateFile: common.state, destinationFile: stateOut };
    const move = (project: Project): Move => ({ source, destination, dryRun, owners: { project, ...files } });
    if (stateOut === undefined)
      return withStateToChange(context, common, "state-mv", (session, project) =>
        moveBetween(context, session, session, move(project)),
      );
    const other = { ...common, state: stateOut, backup: backupOut };
    return withStateToChange(context, common, "state-mv", (session, project) =>
      withStateToChange(context, other, "state-mv", (target) => moveBetween(context, session, target, move(project)), {
        mayBeAbsent: true,
      }),
    );
  },
});

/** A remote state has no separate destination to back up, so asking for that is an error. False after errors, which were shown. */
async function canBackUp(context: CommandContext, values: FlagValues<typeof flags>): Promise<boolean> {
  if ((values["backup-out"] ?? "-") === "-" || (values.state ?? values["state-out"]) !== undefined) return true;
  const module = (await openProjectForStateEdit(context))?.root.module;
  if (module === undefined) return false;
  if (module.cloud === undefined && (module.backend?.type ?? "local") === "local") return true;
  const summary = "Invalid command line options: -backup-out";
  const detail =
    "There is no destination file to back up. Use -backup for this backend's state, or name a file with -state-out.";
  return !report(context, [{ severity: "error", summary, detail }]);
}

async function moveBetween(context: CommandContext, from: StateSession, to: StateSession, move: Move): Promise<number> {
  const result = await moveObjects(from, to, move);
  const shown = (text: string): string => (move.owners ? hideKeys(text, move.owners.project) : text);
  const diagnostics = result.diagnostics.map((each) => ({ ...each, detail: shown(each.detail) }));
  if (report(context, diagnostics)) return 1;
  for (const message of describe(result, move.dryRun)) showMessage(context, message);
  return 0;
}

function describe({ moves }: Pick<MovedInState, "moves">, dryRun: boolean): readonly Message[] {
  const verb = dryRun ? "Would move" : "Move";
  const each = moves.map(({ from, to }) => sentence(`${verb} ${quoted(from)} to ${quoted(to)}`));
  const line = `Successfully moved ${moves.length} object(s)`;
  return dryRun ? each : [...each, { text: `${line}.\n`, line }];
}

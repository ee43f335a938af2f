import { type AddressPattern, isPattern, parsePattern } from "@landform/addrs";
import { type Diagnostic, DiagnosticList, type WithDiagnostics } from "@landform/diagnostics";
import { commandFor } from "@landform/dialect";
import {
  adoptPending,
  describeCreates,
  describeObjects,
  discardAddresses,
  discardPending,
  findPending,
  type PendingRecovery,
  type Project,
  type StateSession,
} from "@landform/project";
import { unconfirmedObjects } from "@landform/state";
import { flag, parseFlags } from "@landform/system";
import { remoteVersionOption, stateFlags, stateOptions } from "../arguments/operation-flags.js";
import type { Command, CommandContext } from "../command.js";
import { withStateToChange } from "../operations/change-state.js";
import { deleteCopies, restore, showCopies } from "../operations/state-copies.js";
import { sentence, showMessage } from "../views/message.js";
import { report } from "../views/report.js";
import { usageError, wrongArguments } from "../views/usage-error.js";
import { withJsonOption } from "../with-json-log.js";

const { "state-out": _, ...ownStateFlags } = stateFlags;
const flags = {
  ...ownStateFlags,
  adopt: flag.bool(),
  discard: flag.bool(),
  restore: flag.optionalString(),
  "dry-run": flag.bool(),
  "auto-approve": flag.bool(),
  "ignore-remote-version": flag.bool(),
};

export const stateRecover: Command = withJsonOption({
  usage: {
    synopsis: "state recover [options] [ADDRESS... | ID...]",
    summary: "Restore an earlier state, or resolve interrupted runs",
    description: [
      'Lists what an interrupted apply changed but did not save in the state, and the backup copies that commands such as "state rm" have kept. Without options it takes no lock and changes nothing.',
      "The next plan saves an interrupted apply's changes by itself if nobody has written the state since. Otherwise its objects may have been deleted or moved elsewhere, so you decide with -adopt or -discard.",
      'An ADDRESS can also be a module, a resource or a pattern, as in "state list".',
    ],
    options: [
      { flag: "-adopt", text: "Add the listed objects to the state: those at the given addresses, or else all." },
      {
        flag: "-discard",
        text: 'Stop reporting interrupted applies: save the finished changes that the next plan would save, and forget the rest. No infrastructure is changed. With addresses, forget only the records of those objects, or accept them as they are if an apply found them different from its plan. With the IDs of backup copies, delete those copies instead. "-discard copies" deletes all of them.',
      },
      {
        flag: "-restore=VERSION",
        text: 'Replace the state, even a damaged one, and show which addresses change. VERSION is a serial or an ID from "state history", the ID of a copy, or a file.',
      },
      {
        flag: "-auto-approve",
        text: "With -restore, do not ask before objects are forgotten or a damaged state is replaced.",
      },
      { flag: "-dry-run", text: "With -restore, only show what would change." },
      remoteVersionOption,
      ...stateOptions.filter((option) => !option.flag.startsWith("-state-out")),
    ],
  },
  async run(context, argv) {
    const { usage } = stateRecover;
    const parsed = parseFlags(argv, flags);
    if (parsed.error !== undefined) return usageError(context, usage, parsed.error);
    const { adopt, discard, restore: id, "dry-run": dryRun, "auto-approve": isApproved } = parsed.flags;
    if (adopt && discard) return wrongArguments(context, usage, "Give either -adopt or -discard.");
    if (id !== undefined && (adopt || discard))
      return wrongArguments(context, usage, "Give -restore without -adopt or -discard.");
    if (id === undefined && dryRun) return wrongArguments(context, usage, "-dry-run needs -restore.");
    if (id === undefined && isApproved) return wrongArguments(context, usage, "-auto-approve needs -restore.");
    const areCopies = discard && !parsed.args.some(isAddress);
    if (!adopt && !discard && parsed.args.length > 0)
      return wrongArguments(context, usage, "Only -adopt and -discard take addresses.");
    if (discard && !areCopies && !parsed.args.every(isAddress))
      return wrongArguments(context, usage, "Give -discard either addresses or the IDs of copies.");
    if (id !== undefined) {
      const use = (session: StateSession, project: Project) =>
        restore(context, session, project, { name: id, dryRun, isApproved });
      return withStateToChange(context, parsed.flags, "state-restore", use, { mayBeAbsent: true });
    }
    const diags = new DiagnosticList();
    const patterns = (areCopies ? [] : parsed.args).flatMap((text) => parsePattern(text, diags) ?? []);
    if (report(context, diags.items)) return 1;
    const use = async (session: StateSession, project: Project) => {
      if (adopt) return adoptObjects(context, session, project, patterns);
      if (!discard) return showAll(context, session, project);
      if (parsed.args.length === 0) return discardAll(context, session);
      if (patterns.length > 0) return discardSome(context, session, patterns);
      return deleteCopies(context, session, parsed.args.includes("copies") ? undefined : parsed.args);
    };
    const { "ignore-remote-version": _, ...reading } = parsed.flags;
    const access = adopt || discard ? parsed.flags : { ...reading, lock: false, "dry-run": true };
    return withStateToChange(context, access, "state-resolve", use, { mayBeAbsent: true });
  },
});

/** The ID of a copy has neither a dot nor a star. */
function isAddress(text: string): boolean {
  return text.includes(".") || isPattern(text);
}

async function showAll(context: CommandContext, session: StateSession, project: Project): Promise<number> {
  if (session.manager.damage !== undefined) {
    const { damageWarnings } = await import("@landform/project/history");
    report(context, damageWarnings(project, session));
    await showCopies(context, session, false);
    return 0;
  }
  const pending = await findPending(session);
  const code = show(context, session, project, pending);
  await showCopies(context, session, isDenied(pending.diagnostics));
  return code;
}

function isDenied(diagnostics: readonly Diagnostic[]): boolean {
  return diagnostics.some(({ extra }) => extra?.kind === "journalDenied");
}

function show(
  context: CommandContext,
  session: StateSession,
  project: Project,
  { value, diagnostics }: WithDiagnostics<PendingRecovery | undefined>,
): number {
  if (report(context, diagnostics) || value === undefined) return 1;
  const { recoverable, objects, unknown } = value;
  const heading = session.declinesRecovery
    ? "The state lacks the changes of these objects. With recovery = false a plan may miss them, so add them now:"
    : "An interrupted apply finished its changes to these objects, but did not save them in the state. The next plan or apply saves them by itself:";
  const paragraphs = [
    ...listed(heading, recoverable),
    ...(objects.length === 0
      ? []
      : ["The state may have changed since a run was interrupted.", ...describeObjects(objects)]),
    ...describeCreates(unknown, project.root),
  ];
  const isComplete = !isDenied(diagnostics);
  const none = isComplete
    ? nothing
    : "The state itself and this machine record no interrupted run, but the backend could not be checked for one.";
  const unconfirmed = [...unconfirmedObjects(session.manager.state).keys()];
  const parts = [
    ...paragraphs,
    ...nextSteps(value, commandFor(project.dialect.target)),
    ...listed(
      'An apply read these objects back, and found them missing or different from what it had applied. Repair them, or accept each as it is with "state recover -discard ADDRESS":',
      unconfirmed,
    ),
  ];
  const text = parts.length === 0 ? none : parts.join("\n\n");
  const pending = objects.map(({ address, id, conflict, importBlock }) => ({
    address,
    id,
    conflict,
    import_block: importBlock,
  }));
  const fields = {
    type: "pending_recovery",
    recoverable,
    objects: pending,
    unknown,
    ...(unconfirmed.length > 0 && { unconfirmed }),
    complete: isComplete,
  };
  showMessage(context, { text: `${text}\n`, line: { level: "info", message: text, fields } });
  return 0;
}

/** The commands that settle what is pending, each below its purpose. */
function nextSteps({ recoverable, objects, unknown }: PendingRecovery, command: string): readonly string[] {
  const step = (purpose: string, args: string): string => `${purpose}\n  ${command} ${args}`;
  const canAdopt = recoverable.length > 0 || objects.some(({ conflict }) => conflict === undefined);
  const steps = canAdopt
    ? [step("To save the recorded changes in the state now, which changes no infrastructure:", "state recover -adopt")]
    : [];
  if (objects.length + unknown.length > 0)
    steps.push(
      step(
        "If an object does not exist, or does not belong in this state, take it off the list. That changes no infrastructure:",
        "state recover -discard ADDRESS",
      ),
    );
  return steps;
}

async function adoptObjects(
  context: CommandContext,
  session: StateSession,
  project: Project,
  patterns: readonly AddressPattern[],
) {
  const { value, diagnostics } = await adoptPending(session, patterns.length === 0 ? undefined : patterns);
  if (report(context, diagnostics) || value === undefined) return 1;
  for (const address of value) showMessage(context, sentence(`Adopted ${address}`));
  return show(context, session, project, await findPending(session));
}

async function discardSome(
  context: CommandContext,
  session: StateSession,
  patterns: readonly AddressPattern[],
): Promise<number> {
  const { value, diagnostics } = await discardAddresses(session, patterns);
  if (report(context, diagnostics) || value === undefined) return 1;
  showDiscarded(context, value.recovered, value.addresses);
  return 0;
}

async function discardAll(context: CommandContext, session: StateSession): Promise<number> {
  const { value, diagnostics } = await discardPending(session);
  if (report(context, diagnostics) || value === undefined) return 1;
  const objects = value.objects.map(({ address, id }) =>
    id === undefined ? address : `${address} (id ${JSON.stringify(id)})`,
  );
  const unknown = value.unknown.map(({ address, action }) => `${address} (${action})`);
  showDiscarded(context, value.recoverable, [...objects, ...unknown]);
  return 0;
}

function showDiscarded(context: CommandContext, recovered: readonly string[], discarded: readonly string[]): void {
  const lines = [
    ...recovered.map((address) => `Added the finished change of ${address} to the state`),
    ...discarded.map((name) => `Discarded the record of ${name}`),
  ];
  for (const line of lines.length === 0 ? [nothing] : lines) showMessage(context, sentence(line));
}

const nothing = "Nothing is pending from an interrupted apply.";

function listed(heading: string, items: readonly string[]): readonly string[] {
  return items.length === 0 ? [] : [[heading, ...items.map((item) => `  - ${item}`)].join("\n")];
}

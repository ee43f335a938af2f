// The commands that read-only mode refuses by name, before any plan or hook. The guards of backends, providers and
// clients stop every other write.

import type { Diagnostic } from "@landform/diagnostics";
import { readOnlyRefusal, takeFlags } from "@landform/system";
import { takeSwitch } from "./arguments/view-flags.js";
import { type CommandWith, hasTrait } from "./command-traits.js";

interface WritingCommand {
  /** Completes "which …". */
  readonly effect: string;
  readonly advice?: string;
  /** Whether these arguments make it only read. */
  readonly onlyReads?: (args: readonly string[]) => boolean;
}

/** The error for a command, such as `state_rm`, that would write with these arguments. */
export function writingCommandRefusal(name: string, args: readonly string[]): Diagnostic | undefined {
  const command = name.replace(/^env_/, "workspace_");
  const found = writingCommands.get(command);
  if (found === undefined || found.onlyReads?.(args) === true) return undefined;
  return readOnlyRefusal(`run "${command.replace("_", " ")}", which ${found.effect}`, found.advice);
}

/** Whether a command changes neither a state nor its workspace with these arguments. */
export function onlyReadsState(name: string, args: readonly string[]): boolean {
  const neverWrites = hasTrait(name, "noState") || hasTrait(name, "readsState") || hasTrait(name, "leavesState");
  return neverWrites || writingCommands.get(name)?.onlyReads?.(args) === true;
}

function isOn(args: readonly string[], name: string): boolean {
  return takeSwitch(args, name).value === true;
}

function onlyListsRecovery(args: readonly string[]): boolean {
  const restores = takeFlags(args, ["restore"]).taken.length > 0 && !isOn(args, "dry-run");
  return !restores && !isOn(args, "adopt") && !isOn(args, "discard");
}

function onlyListsLocks(args: readonly string[]): boolean {
  return takeFlags(args, ["freeze"]).taken.length === 0 && !isOn(args, "thaw");
}

const editsState = { effect: "changes the state" };
const hasDryRun = {
  advice: "To see what it would do, add -dry-run.",
  onlyReads: (args: readonly string[]) => isOn(args, "dry-run"),
};
const writesToForge = { effect: "writes to the forge", advice: 'To see the changes here, run "plan -all".' };
const servesApplies = { effect: "applies and stores what others send it", advice: "Start it without the variable." };

const writingCommands: ReadonlyMap<string, WritingCommand> = new Map(
  Object.entries<WritingCommand>({
    apply: { effect: "changes objects", advice: 'To see the changes, run "plan".' },
    destroy: { effect: "destroys objects", advice: 'To see which, run "plan -destroy".' },
    refresh: { ...editsState, advice: 'To see what has changed, run "plan -refresh-only".' },
    import: { ...editsState, advice: 'Write an import block, and run "plan".' },
    taint: { ...editsState, advice: 'To see the replacement, run "plan -replace=ADDRESS".' },
    untaint: editsState,
    "force-unlock": { effect: "removes a lock" },
    state_locks: { effect: "changes a lock with these options", onlyReads: onlyListsLocks },
    state_mv: { ...editsState, ...hasDryRun },
    state_rm: { ...editsState, ...hasDryRun },
    state_push: editsState,
    "state_replace-provider": editsState,
    state_recover: { effect: "changes the state or its copies with these options", onlyReads: onlyListsRecovery },
    workspace_new: { effect: "creates a workspace" },
    workspace_delete: { effect: "deletes a state" },
    backend_bootstrap: { effect: "creates or changes a bucket" },
    backend_migrate: { effect: "moves a state" },
    ci_apply: { effect: "changes objects" },
    ci_plan: writesToForge,
    ci_replan: writesToForge,
    ci_drift: { ...writesToForge, advice: 'To see the drift here, run "drift -all".' },
    migrate: { effect: "changes a server", ...hasDryRun },
    providers_test: { effect: "creates and destroys objects" },
    server: servesApplies,
    worker: servesApplies,
    "worker-job": servesApplies,
  } satisfies Record<CommandWith<"writes">, WritingCommand>),
);

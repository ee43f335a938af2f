import { formatAbsResourceInstance } from "@landform/addrs";
import { reasonOf } from "@landform/backends";
import type { ModuleNode } from "@landform/config";
import type { Diagnostic, UnknownOutcome } from "@landform/diagnostics";
import { journaledName, mayHaveCreated, type OpenOperation, type State } from "@landform/state";
import { repeatRiskAt } from "./repeat-risk.js";

/** After a recovery. `wasChanged`: it added something to the state. */
export function interrupted(
  wasChanged: boolean,
  open: readonly OpenOperation[],
  state: State,
  config: ModuleNode | undefined,
): Diagnostic {
  const parts: string[] = [];
  if (wasChanged)
    parts.push(
      "An earlier apply stopped before it could save the state. It had logged each change that it finished, and this command has recovered those changes from that log.",
    );
  const created = open.filter((operation) => mayHaveCreated(operation, state));
  const others = open.filter((operation) => !mayHaveCreated(operation, state));
  if (created.length > 0)
    parts.push(
      ...describeCreates(created.map(unknownOutcome), config),
      '"landform state recover -discard ADDRESS" takes one off this list, once you have checked it. That changes no infrastructure.',
    );
  if (others.length > 0)
    parts.push(
      `These operations were still running when the apply stopped. A plan that refreshes their objects shows what is left to do:\n${listOperations(others)}`,
    );
  return warning(parts.join("\n\n"), open);
}

/** Paragraphs that list `creates` by the risk of repeating them, each with what to do. */
export function describeCreates(creates: readonly UnknownOutcome[], config: ModuleNode | undefined): readonly string[] {
  const groups = Object.groupBy(creates, ({ address }) => repeatRiskAt(address, config));
  const { duplicate = [], sideEffect = [], none = [] } = groups;
  const section = (group: readonly UnknownOutcome[], heading: string, ...advice: readonly string[]) => {
    const lines = group.map(({ address, action }) => `  - ${address} (${action})`);
    return lines.length === 0 ? [] : [[heading, ...lines].join("\n"), ...advice];
  };
  return [
    ...section(
      duplicate,
      "These objects may have been created, but are not in the state:",
      "Look for them before you apply: import those that are there, or delete them by hand. Otherwise they could be created twice.",
    ),
    ...(duplicate.some(({ action }) => action === "replace")
      ? ["For a replacement, the state has another object at that address. Look for a second one beside it."]
      : []),
    ...section(
      sideEffect,
      "These objects may have been created, and their provisioners or actions may have run:",
      "Check what those have done before you apply. Otherwise they could run twice.",
    ),
    ...section(none, "These objects may have been created, but cannot exist twice, so an apply can create them again:"),
  ];
}

/** About a journal that was not recovered, because the run that writes it may still be under way. */
export function unreadJournal(severity: Diagnostic["severity"]): Diagnostic {
  const detail =
    "An apply is still running or was interrupted, so its last changes may not be in the state yet. If no apply is running, run a plan: it adds those changes to the state, or lists the ones that need your decision.";
  return { severity, summary: "The state may be incomplete", detail };
}

export const incompleteJournal: Diagnostic = {
  severity: "warning",
  summary: "The journal of an interrupted run is incomplete",
  detail:
    "An apply logs each change in a journal, so that the state can be completed if it is killed. Part of the journal is cut off or damaged, for example by a full disk. That run may have changed objects that are neither in the state nor named here. Compare the next plan with what exists before you apply it.",
  extra: { kind: "journalFailure" },
};

/** A journal is in side objects that this run's credentials may not list. */
export function hiddenJournal(problem: string): Diagnostic {
  const detail = `The last changes of an interrupted apply are in its journal, which the backend stores next to the state. These credentials may not read it: ${problem}\n\nBefore you apply, run a plan with the credentials of that run. Otherwise its last objects are created again.`;
  return { ...incompleteJournal, detail };
}

/** The side objects may not be listed or read, so it is unknown what they hold. */
export function deniedJournal(problem: string, remedy = "Use credentials that may list and read them."): Diagnostic {
  const detail = `These credentials may not list or read the files that landform stores next to the state in the backend: ${problem}\n\nThey may hold copies of the state, and the journal of an interrupted apply, whose objects would be created again. ${remedy}`;
  return {
    severity: "warning",
    summary: "Cannot check for interrupted runs",
    detail,
    extra: { kind: "journalDenied" },
  };
}

export function isDeniedJournal({ extra }: Diagnostic): boolean {
  return extra?.kind === "journalDenied";
}

export function undecryptable(place: string, problem: string): Diagnostic {
  return warning(
    `The last changes of an interrupted apply may not be in the state. They are recorded in ${place}, which can't be read: ${problem}.`,
    [],
  );
}

/** A journal that the next apply would replace or ignore, and so create its objects a second time. */
export function unusableJournal(place: string, problem: string): Diagnostic {
  return {
    severity: "warning",
    summary: "The journal of an interrupted run cannot be read",
    detail: `An interrupted apply may have created objects that the state lacks. Its journal, the log of its changes, is in ${place}, but ${problem}. Run a plan with the credentials and the version of landform that wrote it. Or import those objects, and delete the journal.`,
    extra: { kind: "unusableJournal" },
  };
}

export function ofOtherBackend(operations: readonly OpenOperation[]): Diagnostic {
  const detail = `The interrupted apply used another backend configuration, so its changes have not been added to this state. To save them, initialize that configuration again and run a plan. After an apply here, only "state recover" can add the objects of these operations:\n${listOperations(operations)}`;
  return warning(detail, operations);
}

/** After a recovery in memory. `refusal` is the error of the write, if one was tried. */
export function notStored(refusal: Diagnostic | undefined): Diagnostic {
  const reason =
    refusal === undefined
      ? "Without a lock, an apply that is still running cannot be told from one that was interrupted."
      : `The state could not be written: ${reasonOf(refusal)}`;
  const detail = `${reason}\n\nAnother apply has made changes that the stored state lacks. This command takes them into account, from that apply's journal, and leaves the stored state as it is. The next apply saves the recovered changes.`;
  return { severity: "warning", summary: "The state may be incomplete", detail };
}

export function warning(detail: string, open: readonly OpenOperation[]): Diagnostic {
  const extra = { kind: "interruptedRun", unknown: open.map(unknownOutcome) } as const;
  return { severity: "warning", summary: "An earlier run was interrupted", detail, extra };
}

export function unknownOutcome({ address, deposedKey, action }: OpenOperation): UnknownOutcome {
  return { address: formatAbsResourceInstance(address), action, ...(deposedKey !== undefined && { deposedKey }) };
}

export function listOperations(operations: readonly OpenOperation[]): string {
  return operations.map((operation) => `  - ${journaledName(operation)} (${operation.action})`).join("\n");
}

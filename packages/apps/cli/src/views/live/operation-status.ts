import { formatAbsResourceInstance } from "@landform/addrs";
import { escapeLine, formatCount } from "@landform/diagnostics";
import type { EngineEvent, ResourceEvent } from "@landform/engine";
import type { Plan } from "@landform/plan";
import { actionInProgress, formatSeconds } from "@landform/project";
import type { State } from "@landform/state";
import { progressBar } from "./status-area.js";

/** What a status counts: the objects that a plan refreshes, or the steps of an apply. */
export type Operation =
  /** `state` is given if all of its objects will be refreshed. */
  { readonly kind: "plan"; readonly state: State | undefined } | { readonly kind: "apply"; readonly plan: Plan };

export interface OperationStatus {
  readonly onEvent: (event: EngineEvent) => void;
  readonly lines: () => readonly string[];
}

const mostListed = 5;

/** How much of an operation is done, and what has been running longest. */
export function operationStatus(operation: Operation, now: () => number = Date.now): OperationStatus {
  const total = operation.kind === "plan" ? objectsIn(operation.state) : stepsOf(operation.plan);
  const started = now();
  const running = new Map<string, { readonly text: string; readonly since: number }>();
  const counts = { events: 0, done: 0, failed: 0, localCommands: 0 };
  let wave: string | undefined;
  return {
    onEvent(event) {
      if (event.kind === "waveStart") {
        wave = `wave ${formatCount(event.number)} of ${formatCount(event.count)} of ${escapeLine(event.label)}`;
        return;
      }
      if ("invocation" in event) return;
      counts.events++;
      if ("provisioner" in event && event.provisioner === "local-exec" && event.kind !== "provisionOutput")
        counts.localCommands += event.kind === "provisionStart" ? 1 : -1;
      if (event.kind === "decided") counts.done += stepsSaved(event);
      const verb = verbOf(event);
      if (verb === undefined) return;
      const text = `${verb} ${escapeLine(formatAbsResourceInstance(event.address))}`;
      const key = `${text} ${("deposedKey" in event && event.deposedKey) || ""}`;
      if (event.kind.endsWith("Start")) running.set(key, { text, since: now() });
      else running.delete(key);
      if (event.kind === "applyFailed") counts.failed++;
      if (event.kind === "refreshDone" || (event.kind === "applyDone" && event.action !== "read")) counts.done++;
    },
    lines() {
      // A provider's sign-in or a local command may be asking for a password on this terminal.
      if (counts.events === 0 || counts.localCommands > 0) return [];
      const { done, failed } = counts;
      const amount =
        done <= total && total > 0
          ? `${progressBar(done, total)} ${formatCount(done)} of ${formatCount(total)}`
          : formatCount(done);
      const facts = [
        operation.kind === "plan" ? `Planning: ${amount} refreshed` : `Applying: ${amount} done`,
        ...(wave === undefined ? [] : [wave]),
        ...(failed > 0 ? [`${formatCount(failed)} failed`] : []),
        `${formatCount(running.size)} running`,
        formatSeconds(now() - started),
      ];
      const longest = [...running.values()].slice(0, mostListed);
      return [
        "",
        facts.join(", "),
        ...longest.map(({ text, since }) => `${formatSeconds(now() - since).padStart(7)}  ${text}`),
      ];
    },
  };
}

/** Defined for the events that start or end a provider call. */
function verbOf(event: ResourceEvent): string | undefined {
  switch (event.kind) {
    case "refreshStart":
    case "refreshDone":
      return "Refreshing";
    case "readStart":
    case "readDone":
      return "Reading";
    case "applyStart":
    case "applyDone":
    case "applyFailed":
      return actionInProgress(event.action);
    default:
      return undefined;
  }
}

/** The steps that the total counts and the apply does not take. */
function stepsSaved({ planned, outcome }: Extract<ResourceEvent, { readonly kind: "decided" }>): number {
  const steps = { replace: 2, create: 1, update: 1, forget: 0, keep: 0 };
  return steps[planned] - steps[outcome];
}

function objectsIn(state: State | undefined): number {
  return [...(state?.resources.values() ?? [])]
    .filter(({ resource }) => resource.mode === "managed")
    .flatMap(({ instances }) => [...instances.values()])
    .reduce((sum, { current, deposed }) => sum + Number(current !== undefined) + deposed.size, 0);
}

/** A replacement is two steps, as in the plan's totals. */
function stepsOf({ changes }: Plan): number {
  return changes
    .filter(({ address }) => address.resource.mode === "managed")
    .flatMap(({ change }) => change.action.split("-then-"))
    .filter((step) => step === "create" || step === "update" || step === "delete").length;
}

import type { RunAction } from "../database/schema.js";
import type { RunEvent } from "../store/run-events.js";
import type { Run } from "../store/runs.js";
import { formatDuration, statuses } from "./describe.js";

/** Where a run has been executed, and how long that took without its waits. `events` has the oldest first. */
export function runFacts({ poolNames, workerIds }: Run, events: readonly RunEvent[]): string {
  const facts = [
    ["Pool", poolNames.join(", ")],
    ["Worker", workerIds.join(", ")],
    ["Plan", timeIn("planning", events)],
    ["Apply", timeIn("applying", events)],
  ];
  return facts.flatMap(([label, text]) => (text ? `${label}: ${text}` : [])).join(" · ");
}

/** Empty until the run has left that status. */
function timeIn(status: RunAction, events: readonly RunEvent[]): string {
  const steps = events.filter(({ action }) => Object.hasOwn(statuses, action));
  const spans = steps.flatMap(({ action, createdAt }, index) => {
    const end = steps[index + 1]?.createdAt;
    return action === status && end !== undefined ? end.getTime() - createdAt.getTime() : [];
  });
  return spans.length === 0
    ? ""
    : formatDuration(
        Math.max(
          1000,
          spans.reduce((sum, span) => sum + span),
        ),
      );
}
